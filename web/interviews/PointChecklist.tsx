/** Chat needs a numbered list, a menu and a button for the candidate to tick their points. The room makes them one form. */
import { xor } from 'es-toolkit/array';
import { type ReactNode, use, useRef, useState } from 'react';
import useSWR from 'swr';
import type {
  RichTextElement,
  RichTextNode,
  WebChatMessage,
  WebMessageBlock,
} from '../../adapters/web/wire.ts';
import type { InterviewRoom } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { ActionButton, type BlockOf, MessageActionsContext } from '../chat/MessageBlock.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { RichText } from '../components/RichText.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';

interface Checklist {
  readonly menu: BlockOf<'select'>;
  readonly noneRow: BlockOf<'buttons'>;
  /** It is absent if the menu is only being repeated, as after a pause. */
  readonly list?: BlockOf<'text'>;
}

const isNumberedList = (node: RichTextNode): node is RichTextElement =>
  typeof node === 'object' && node.tag === 'ol';

const listNumberedItems = (list: Checklist['list']): RichTextElement[] =>
  list?.words.find(isNumberedList)?.has?.filter((item) => typeof item === 'object') ?? [];

export function findChecklist({ blocks }: WebChatMessage): Checklist | undefined {
  const index = blocks.findIndex(({ role }) => role === 'assessment');
  const [list, menu, next] = [blocks[index - 1], blocks[index], blocks[index + 1]];
  if (menu?.kind !== 'select' || next?.kind !== 'buttons') return undefined;
  const checklist = { menu, noneRow: next };
  return list?.kind === 'text' && listNumberedItems(list).length === menu.options.length
    ? { ...checklist, list }
    : checklist;
}

/** Returns what `MessageBlockOverride` expects. */
export function renderChecklistBlock(
  block: WebMessageBlock,
  message: WebChatMessage,
  { interviewId, role }: Pick<InterviewRoom, 'role'> & { readonly interviewId?: number },
): ReactNode {
  if (interviewId === undefined) return undefined;
  const checklist = findChecklist(message);
  if (block === checklist?.menu)
    return <PointChecklist key={block.action} {...checklist} message={message} interviewId={interviewId} />;
  if (checklist && role === 'candidate' && block.role === 'strong-answer') return null;
  return block === checklist?.list || block === checklist?.noneRow ? null : undefined;
}

interface PointChecklistProps extends Checklist {
  readonly message: WebChatMessage;
  readonly interviewId: number;
}

/** Shows a tick at once, and saves one at a time, so that an earlier request can't overwrite a later one. */
function useOwnTicks(interviewId: number, menuAction: string) {
  // The room's latest poll may be older than this checklist.
  const { data: saved, isValidating } = useSWR(
    ['own ticks', menuAction],
    async () => (await interviewApi.call('mock/room', { interviewId })).ownTicks,
    { ...ALWAYS_RELOAD, revalidateOnFocus: false },
  );
  const [edited, setEdited] = useState<readonly number[]>();
  const [error, setError] = useState<unknown>();
  const queue = useRef(Promise.resolve());
  function save(indexes: readonly number[]) {
    setEdited(indexes);
    queue.current = queue.current
      .then(() => saved && interviewApi.call('mock/save-ticks', { interviewId, topic: saved.topic, indexes }))
      .then(() => setError(undefined), setError);
  }
  return { saved, indexes: edited ?? saved?.indexes ?? [], isLoading: isValidating, error, queue, save };
}

/** The answers arrive after their message, and push its points out of view. */
const revealMessage = (answers: HTMLElement | null) =>
  answers?.closest('article')?.scrollIntoView({ block: 'nearest' });

/** A long answer scrolls by itself, so that both stay in view above the points. */
function Answer({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div>
      <strong>{title}</strong>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <section aria-label={title} tabIndex={0}>
        {children}
      </section>
    </div>
  );
}

function PointChecklist({ menu, noneRow, list, message, interviewId }: PointChecklistProps) {
  const actions = use(MessageActionsContext);
  const items = listNumberedItems(list);
  const { saved, indexes, isLoading, error, queue, save } = useOwnTicks(interviewId, menu.action);
  async function moveOn() {
    await queue.current;
    if ((await actions?.sendDraft?.()) === false) return;
    return indexes.length > 0
      ? actions?.activate(message, menu.action, indexes.map(String))
      : actions?.activate(message, noneRow.buttons[0]?.action ?? menu.action);
  }
  return (
    <fieldset className="points" aria-label={menu.placeholder} disabled={isLoading}>
      {saved && (
        <div className="answers" ref={revealMessage}>
          <Answer title="You said">
            <p dir="auto">{saved.answer || <em>You gave no written answer.</em>}</p>
          </Answer>
          {saved.strongAnswer && (
            <Answer title="A strong answer">
              <Markdown source={saved.strongAnswer} />
            </Answer>
          )}
        </div>
      )}
      <div className="prose">
        <RichText nodes={list?.words.filter((node) => !isNumberedList(node)) ?? []} />
      </div>
      {menu.options.map(({ value, label }, i) => (
        <label key={value}>
          <input type="checkbox" checked={indexes.includes(i)} onChange={() => save(xor(indexes, [i]))} />
          <span className="prose">
            <RichText nodes={items[i]?.has ?? [label]} />
          </span>
        </label>
      ))}
      {error !== undefined && <ErrorMessage error={error} />}
      <ActionButton className={indexes.length > 0 ? 'primary' : undefined} onActivate={moveOn}>
        {indexes.length > 0 ? 'Continue' : 'None of these'}
      </ActionButton>
    </fieldset>
  );
}
