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
  /** Without this row, the menu's last option stands for none. */
  readonly noneRow?: BlockOf<'buttons'>;
  /** It is absent if the menu is only being repeated, as after a pause. */
  readonly list?: BlockOf<'text'>;
}

const isNumberedList = (node: RichTextNode): node is RichTextElement =>
  typeof node === 'object' && node.tag === 'ol';

const listNumberedItems = (list: Checklist['list']): RichTextElement[] =>
  list?.words.find(isNumberedList)?.has?.filter((item) => typeof item === 'object') ?? [];

const listPoints = ({ menu, noneRow }: Checklist) => (noneRow ? menu.options : menu.options.slice(0, -1));

export function findChecklist({ blocks }: WebChatMessage): Checklist | undefined {
  const index = blocks.findIndex(({ role }) => role === 'assessment' || role === 'reassessment');
  const [list, menu, next] = [blocks[index - 1], blocks[index], blocks[index + 1]];
  if (menu?.kind !== 'select') return undefined;
  const checklist = { menu, noneRow: next?.kind === 'buttons' ? next : undefined };
  return list?.kind === 'text' && listNumberedItems(list).length === listPoints(checklist).length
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
  const items = listNumberedItems(list).map(splitMark);
  const [values, setValues] = useState(
    menu.ticked ?? menu.options.flatMap(({ value }, i) => (items[i]?.isMade ? value : [])),
  );
  function save() {
    if (values.length > 0) return actions?.activate(message, menu.action, values);
    const noneButton = noneRow?.buttons[0];
    if (noneButton) return actions?.activate(message, noneButton.action);
    return actions?.activate(
      message,
      menu.action,
      menu.options.slice(-1).map(({ value }) => value),
    );
  }
  const saveLabel = menu.role === 'assessment' ? 'Continue' : 'Save';
  return (
    <fieldset className="points" aria-label={menu.placeholder}>
      <div className="prose">
        <RichText nodes={list?.words.filter((node) => !isNumberedList(node)) ?? []} />
      </div>
      {listPoints({ menu, noneRow }).map(({ value, label }, i) => (
        <label key={value}>
          <input
            type="checkbox"
            checked={values.includes(value)}
            onChange={({ target }) =>
              setValues(target.checked ? [...values, value] : values.filter((other) => other !== value))
            }
          />
          <span className="prose">
            <RichText nodes={items[i]?.words ?? [label]} />
          </span>
        </label>
      ))}
      <ActionButton className={values.length > 0 ? 'primary' : undefined} onActivate={save}>
        {values.length > 0 ? saveLabel : 'None of these'}
      </ActionButton>
    </fieldset>
  );
}

/** After the interview, a point starts with the mark that it got, which its checkbox shows instead. */
function splitMark({ has: [first = '', ...rest] = [] }: RichTextElement) {
  if (typeof first !== 'string') return { isMade: false, words: [first, ...rest] };
  return { isMade: first.startsWith('✓'), words: [first.replace(/^[✓✗] /, ''), ...rest] };
}
