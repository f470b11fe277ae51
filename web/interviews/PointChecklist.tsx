/** Chat needs a numbered list, a menu and a button for the candidate to tick their points. The room makes them one form. */
import { type ReactNode, use, useState } from 'react';
import type {
  RichTextElement,
  RichTextNode,
  WebChatMessage,
  WebMessageBlock,
} from '../../adapters/web/wire.ts';
import { ActionButton, type BlockOf, MessageActionsContext } from '../chat/MessageBlock.tsx';
import { RichText } from '../components/RichText.tsx';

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
export function renderChecklistBlock(block: WebMessageBlock, message: WebChatMessage): ReactNode {
  const checklist = findChecklist(message);
  if (block === checklist?.menu)
    return <PointChecklist key={block.action} {...checklist} message={message} />;
  return block === checklist?.list || block === checklist?.noneRow ? null : undefined;
}

function PointChecklist({ menu, noneRow, list, message }: Checklist & { readonly message: WebChatMessage }) {
  const actions = use(MessageActionsContext);
  const items = listNumberedItems(list);
  const [values, setValues] = useState<string[]>([]);
  const save = () =>
    values.length > 0
      ? actions?.activate(message, menu.action, values)
      : actions?.activate(message, noneRow.buttons[0]?.action ?? menu.action);
  return (
    <fieldset className="points" aria-label={menu.placeholder}>
      <div className="prose">
        <RichText nodes={list?.words.filter((node) => !isNumberedList(node)) ?? []} />
      </div>
      {menu.options.map(({ value, label }, i) => (
        <label key={value}>
          <input
            type="checkbox"
            checked={values.includes(value)}
            onChange={({ target }) =>
              setValues(target.checked ? [...values, value] : values.filter((other) => other !== value))
            }
          />
          <span className="prose">
            <RichText nodes={items[i]?.has ?? [label]} />
          </span>
        </label>
      ))}
      <ActionButton className={values.length > 0 ? 'primary' : undefined} onActivate={save}>
        {values.length > 0 ? 'Continue' : 'None of these'}
      </ActionButton>
    </fieldset>
  );
}
