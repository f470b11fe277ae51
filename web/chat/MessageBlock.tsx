import { FileText } from 'lucide-react';
import {
  type ComponentProps,
  type CSSProperties,
  createContext,
  type ReactNode,
  type SyntheticEvent,
  use,
  useRef,
  useState,
} from 'react';
import { Link } from 'wouter';
import type {
  RichTextElement,
  RichTextNode,
  WebChatMessage,
  WebMessageBlock,
} from '../../adapters/web/wire.ts';
import { findCommandInLine, isClickableCommand } from '../../src/chat/command-links.ts';
import type { Button, SelectOption } from '../../src/chat/index.ts';
import { Dialog } from '../components/Dialog.tsx';
import { RichText, RichTextOverride } from '../components/RichText.tsx';
import { RETRY_DELAYS_MS } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { MAX_INLINE_OPTIONS, OptionGroup, OptionText } from './options.tsx';

/** What a message's controls can ask of the conversation around them. */
export interface MessageActions {
  /** Presses a button or, with `values`, chooses from a menu. It resolves when the server has responded. */
  activate(message: WebChatMessage, action: string, values?: readonly string[]): Promise<void>;
  send(text: string): void;
  /** Sends what is in the message box, if anything. It resolves to false if that was refused. */
  sendDraft?(): Promise<boolean>;
  insertText(text: string): void;
}

export const MessageActionsContext = createContext<MessageActions | undefined>(undefined);

/** Draws some blocks in another way. It returns undefined for the others, and null to leave one out. */
export const MessageBlockOverride = createContext<
  (block: WebMessageBlock, message: WebChatMessage) => ReactNode
>(() => undefined);

export type BlockOf<Kind> = Extract<WebMessageBlock, { readonly kind: Kind }>;

export const listButtons = ({ blocks }: Pick<WebChatMessage, 'blocks'>) =>
  blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []));

/**
 * An edit can move a button while someone is pressing it, so its position must not identify it. Nor can its action,
 * which changes at every step for a button such as Next, and would cost it the focus. Labels can repeat.
 */
function getButtonKey({ buttons }: BlockOf<'buttons'>, index: number): string {
  const label = buttons[index]?.label;
  return `${buttons.slice(0, index).filter((earlier) => earlier.label === label).length} ${label}`;
}

/** A button that finishes an answer first sends what is in the message box, and does nothing if that is refused. */
export async function pressButton(
  message: WebChatMessage,
  { action, role }: Pick<Button, 'action' | 'role'>,
  actions: MessageActions,
): Promise<void> {
  const finishesAnswer = role === 'done' || role === 'send' || role === 'send-or-skip';
  if (!finishesAnswer || (await actions.sendDraft?.()) !== false) await actions.activate(message, action);
}

interface BlockProps<Block = WebMessageBlock> {
  readonly block: Block;
  readonly message: WebChatMessage;
}

export function MessageBlock({ block, message }: BlockProps) {
  const actions = use(MessageActionsContext);
  const override = use(MessageBlockOverride)(block, message);
  if (override !== undefined) return override;
  switch (block.kind) {
    case 'text':
    case 'aside':
      return (
        <div className={block.kind === 'aside' ? 'prose hint' : 'prose'}>
          {message.from.bot ? <TextWithCommands nodes={block.words} /> : <RichText nodes={block.words} />}
        </div>
      );
    case 'heading':
      return <h3 dir="auto">{block.text}</h3>;
    case 'code':
      return (
        <div className="prose" data-language={block.language}>
          <RichText nodes={[{ tag: 'pre', has: [block.source] }]} />
        </div>
      );
    case 'image':
      return <ZoomableImage key={block.url} {...block} />;
    case 'file':
      return (
        <a className="button file" href={`.${block.url}`} download={block.name}>
          <FileText />
          <span dir="auto">{block.title ?? block.name}</span>
          <span className="hint">{formatFileSize(block.size)}</span>
        </a>
      );
    case 'buttons':
      return (
        <div className="toolbar buttons" data-moves={block.buttons.every(({ role }) => role === 'move')}>
          {block.buttons.map(({ action, label, style, disabled, role, path }, i) =>
            path ? (
              <Link key={path} className={`button ${style ?? ''}`} href={`/${path}`}>
                {label}
              </Link>
            ) : (
              <ActionButton
                key={getButtonKey(block, i)}
                className={style}
                disabled={disabled}
                onActivate={() => actions && pressButton(message, { action, role }, actions)}
              >
                {label}
              </ActionButton>
            ),
          )}
        </div>
      );
    case 'select':
      // The key clears the selection when an edit replaces the menu.
      return (
        <SelectMenu
          key={block.action}
          menu={block}
          isCompact={block.role === 'compact-menu'}
          onChoose={(values) => actions?.activate(message, block.action, values)}
        />
      );
  }
}

/** Makes the commands that the bot mentions clickable. A command with placeholders goes to the message box. */
function TextWithCommands({ nodes }: { readonly nodes: readonly RichTextNode[] }) {
  const { commands } = useSession();
  const actions = use(MessageActionsContext);
  const renderCommand = ({ tag, has: [line] = [] }: RichTextElement) => {
    if (tag !== 'code' || typeof line !== 'string' || !findCommandInLine(line, commands)) return undefined;
    const isComplete = isClickableCommand(line, commands);
    const activate = () => (isComplete ? actions?.send : actions?.insertText)?.(line.replace(/[[<…].*/, ''));
    return (
      // biome-ignore lint/a11y/useSemanticElements: A button element cannot wrap across lines with the text around it.
      <code
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: It stands in for a button, and takes the focus and the keys as one does.
        role="button"
        tabIndex={0}
        title={isComplete ? 'Run this command' : 'Copy to the message box'}
        onClick={({ detail }) => detail <= 1 && activate()}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' && event.key !== ' ') return;
          event.preventDefault();
          activate();
        }}
      >
        {line}
      </code>
    );
  };
  return (
    <RichTextOverride value={renderCommand}>
      <RichText nodes={nodes} />
    </RichTextOverride>
  );
}

/** A button that ignores clicks while its previous one is on the way to the server. */
export function ActionButton({ onActivate, ...props }: ComponentProps<'button'> & { onActivate(): unknown }) {
  const [isBusy, setBusy] = useState(false);
  const activate = async () => {
    if (isBusy) return;
    setBusy(true);
    await onActivate();
    setBusy(false);
  };
  return <button type="button" aria-busy={isBusy || undefined} onClick={activate} {...props} />;
}

interface SelectMenuProps {
  readonly menu: BlockOf<'select'>;
  /** Keeps even a short list of options in a dropdown. */
  readonly isCompact?: boolean;
  onChoose(values: readonly SelectOption['value'][]): unknown;
}

function SelectMenu({
  menu: { options, placeholder, min = 1, max = 1 },
  isCompact,
  onChoose,
}: SelectMenuProps) {
  const [selection, setSelection] = useState<readonly string[]>([]);
  const values = selection.filter((value) => options.some((option) => option.value === value));
  if (max === 1 && !isCompact && options.length <= MAX_INLINE_OPTIONS)
    return (
      <fieldset className="options" aria-label={placeholder}>
        {options.map((option) => (
          <ActionButton
            key={option.value}
            className="option"
            data-value={option.value}
            onActivate={() => onChoose([option.value])}
          >
            <OptionText {...option} />
          </ActionButton>
        ))}
      </fieldset>
    );
  // Even a dropdown needs the Submit button, because arrow keys change a closed one at every step.
  return (
    <fieldset className={max > 1 ? 'options' : 'options dropdown'}>
      {max > 1 ? (
        <>
          <legend>{placeholder}</legend>
          <OptionGroup type="checkbox" options={options} values={values} onChange={setSelection} />
        </>
      ) : (
        <select
          aria-label={placeholder}
          value={values[0] ?? ''}
          onChange={({ target }) => setSelection([target.value])}
        >
          <option value="">{placeholder}</option>
          {options.map(({ value, label, description }) => (
            <option key={value} value={value}>
              {description ? `${label} · ${description}` : label}
            </option>
          ))}
        </select>
      )}
      <ActionButton
        className={values.length < min ? undefined : 'primary'}
        disabled={values.length < min || values.length > max}
        onActivate={() => onChoose(values)}
      >
        Submit
      </ActionButton>
    </fieldset>
  );
}

function ZoomableImage({ url, alt, name, title = name, width, height }: BlockOf<'image'>) {
  const [isOpen, setOpen] = useState(false);
  const [isActualSize, setActualSize] = useState(false);
  const failureCount = useRef(0);
  const src = `.${url}`;
  const retry = ({ currentTarget }: SyntheticEvent) => {
    const delayMs = RETRY_DELAYS_MS[failureCount.current++];
    if (delayMs) setTimeout(() => currentTarget.setAttribute('src', src), delayMs);
  };
  const image = (
    <img {...{ src, width, height }} alt={alt} data-name={name} decoding="async" onError={retry} />
  );
  return (
    <figure style={{ '--aspect-ratio': width && height && width / height } as CSSProperties}>
      <button type="button" aria-label={`Open image: ${title}`} onClick={() => setOpen(true)}>
        {image}
      </button>
      <details className="hint">
        <summary>Text description</summary>
        <p>{alt}</p>
      </details>
      {isOpen && (
        <Dialog title={title} className="image-viewer" closesOnBackdrop onClose={() => setOpen(false)}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
          <section aria-label="Scrollable image" tabIndex={0} data-actual-size={isActualSize}>
            {image}
            <p className="hint">{alt}</p>
          </section>
          <footer className="toolbar">
            <button type="button" aria-pressed={isActualSize} onClick={() => setActualSize(!isActualSize)}>
              Actual size
            </button>
            <a className="button" href={src} download={name}>
              Download
            </a>
          </footer>
        </Dialog>
      )}
    </figure>
  );
}

function formatFileSize(bytes: number): string {
  if (bytes < 1024) return `${bytes} B`;
  return bytes < 1024 ** 2 ? `${Math.round(bytes / 1024)} KB` : `${(bytes / 1024 ** 2).toFixed(1)} MB`;
}
