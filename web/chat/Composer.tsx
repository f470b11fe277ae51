import { Paperclip, SendHorizontal } from 'lucide-react';
import {
  type KeyboardEvent,
  type Ref,
  useEffect,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import type { ConversationRef } from '../../adapters/web/wire.ts';
import { listPickerEndings } from '../../src/chat/attachments.ts';
import { CHAT_DRAWING_FILES } from '../../src/drawings/formats.ts';
import { showErrorToast } from '../components/ErrorMessage.tsx';
import { useDraft } from '../lib/drafts.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { useSession } from '../lib/session.ts';
import { showToast } from '../lib/toasts.ts';
import { AttachedFile, readAttachment, takeChosenFiles } from './attachments.tsx';
import {
  type CommandUsage,
  type CompletionSuggestion,
  describeOption,
  findCommandForFile,
  getCommandCompletions,
} from './completions.ts';
import { ActionButton } from './MessageBlock.tsx';
import { formatChannelTitle, getChatDraftName, isPrivateChannel } from './store.ts';
import type { Attachments } from './unsent-messages.ts';
import { useSuggestions } from './useSuggestions.ts';

export interface ComposerHandle {
  /** Appends text to the draft, for the user to edit. */
  insertText(text: string): void;
  /** Sends the draft, if there is one. It resolves to false if the draft was refused. */
  send(): Promise<boolean>;
  /** Attaches a file to the command being typed. If the draft is empty, it starts a command that accepts the file. */
  attach(files: readonly File[]): void;
}

/** Takes the place of Send, and does more once the draft has been sent. */
export interface SendAction {
  readonly label: string;
  readonly needsDraft: boolean;
  /** `text` is empty if the button was pressed without a draft. */
  onSent(text: string): unknown;
}

interface ComposerProps {
  readonly ref: Ref<ComposerHandle>;
  readonly conversation: ConversationRef;
  readonly draftName?: string;
  readonly autoFocus?: boolean;
  /** Replaces the default, which mentions commands. */
  readonly placeholder?: string;
  /** Whether an ordinary message can have a drawing's file, as it can in an interview. */
  readonly acceptsDrawings?: boolean;
  readonly sendAction?: SendAction;
  onSend(text: string, files?: Attachments): Promise<boolean>;
}

const DRAWING_CAPTION = 'Here is my drawing.';

/** The message box. It follows the WAI-ARIA combobox pattern to suggest commands and their options. */
export function Composer({
  ref,
  conversation,
  draftName = getChatDraftName(conversation),
  autoFocus,
  placeholder,
  acceptsDrawings,
  sendAction,
  onSend,
}: ComposerProps) {
  const { commands } = useSession();
  const id = useId();
  const isWide = useIsWideScreen();
  const input = useRef<HTMLTextAreaElement>(null);
  const filePicker = useRef<HTMLInputElement>(null);
  const [text = '', setDraft] = useDraft(draftName);
  // A thread may be deleted, as with a story's practice rounds, so what was sent there isn't stored.
  const [storedLastSent, transientLastSent] = [useDraft('chat/last-sent'), useState<string>()];
  const [lastSent, setLastSent] = conversation.thread ? transientLastSent : storedLastSent;
  const [caret, setCaret] = useState(text.length);
  const [file, setFile] = useState<File>();
  const [isSuggesting, setSuggesting] = useState(false);
  /** The suggestion that the user moved to with the arrow keys. Null stands for the text as typed. */
  const [chosen, setChosen] = useState<string | null>();

  const completions = getCommandCompletions(text, caret, commands);
  const suggestions = useSuggestions(completions, conversation, isSuggesting);
  const activeIndex = suggestions.findIndex(({ insertText, isPreselected }, i) =>
    chosen === undefined ? i === 0 && isPreselected : insertText === chosen,
  );
  const findFileOption = (line: string) =>
    acceptsDrawings && !line.startsWith('/')
      ? { name: 'file', accepts: CHAT_DRAWING_FILES }
      : getCommandCompletions(`${line.split('\n')[0]} `, Number.POSITIVE_INFINITY, commands)
          .usage?.options.map(({ option }) => option)
          .find(({ type }) => type === 'file');
  const fileOption = findFileOption(text);

  function updateText(value: string, newCaret: number) {
    setDraft(value || undefined);
    setCaret(newCaret);
    setChosen(undefined);
    setSuggesting(true);
  }

  function replaceText(beforeCaret: string, afterCaret = '') {
    flushSync(() => updateText(beforeCaret + afterCaret, beforeCaret.length));
    input.current?.focus();
    input.current?.setSelectionRange(beforeCaret.length, beforeCaret.length);
  }

  const accept = ({ insertText }: CompletionSuggestion) =>
    replaceText(text.slice(0, completions.replaceFromIndex) + insertText, text.slice(caret));

  function attach(files: readonly File[]) {
    const [first] = files;
    if (!first) return;
    const opening =
      text.trim() === '' && (acceptsDrawings ? DRAWING_CAPTION : findCommandForFile(first.name, commands));
    if (opening) replaceText(`${opening} `);
    const option = findFileOption(opening || text);
    if (!option) explainUnusedFile(first);
    else if (!option.accepts) setFile(first);
    else readAttachment(files, option.accepts).then(setFile, showErrorToast);
    input.current?.focus();
  }

  async function send() {
    if (text.trim() === '') return true;
    if (file && !fileOption) {
      explainUnusedFile(file);
      return false;
    }
    const sent = onSend(text.trim(), file && fileOption && { [fileOption.name]: file });
    setLastSent(text.trim());
    setFile(undefined);
    replaceText('');
    return sent;
  }

  async function submit() {
    // A file on its own isn't an answer.
    const isOnlyFile = file !== undefined && ['', DRAWING_CAPTION].includes(text.trim());
    if ((await send()) && !isOnlyFile) await sendAction?.onSent(text.trim());
  }

  function handleKey(event: KeyboardEvent) {
    const { key, shiftKey, ctrlKey, metaKey, altKey, nativeEvent } = event;
    if (nativeEvent.isComposing || shiftKey || ctrlKey || metaKey || altKey) return;
    const active = suggestions[activeIndex];
    const isOpen = suggestions.length > 0;
    if (active && (key === 'Enter' || key === 'Tab')) accept(active);
    else if (key === 'Enter') {
      // A stray Enter must not finish an answer that hasn't been given.
      if (text.trim()) void submit();
    } else if (isOpen && key === 'Escape') setSuggesting(false);
    else if (isOpen && key === 'ArrowDown') setChosen(suggestions[activeIndex + 1]?.insertText ?? null);
    else if (isOpen && key === 'ArrowUp')
      setChosen((active ? suggestions[activeIndex - 1] : suggestions.at(-1))?.insertText ?? null);
    else if (key === 'ArrowUp' && text === '' && lastSent) replaceText(lastSent);
    else return;
    event.preventDefault();
  }

  useImperativeHandle(ref, () => ({
    attach,
    send,
    insertText: (addition) => replaceText(text ? `${text} ${addition}` : addition),
  }));

  useEffect(() => {
    // A thread can open by itself while the user is typing elsewhere, and must not take the rest of their sentence.
    const isTyping = document.querySelector<HTMLTextAreaElement>('textarea:focus')?.value;
    if (autoFocus && !isTyping) input.current?.focus();
  }, [autoFocus]);

  useLayoutEffect(() => {
    const box = input.current;
    if (!box) return;
    box.style.height = '';
    if (text && box.scrollHeight > 0) box.style.height = `${box.scrollHeight}px`;
  }, [text]);

  useEffect(() => {
    document.getElementById(`${id}-${activeIndex}`)?.scrollIntoView({ block: 'nearest' });
  }, [id, activeIndex]);

  const { channel, thread } = conversation;
  const action = thread
    ? 'Reply'
    : `Message ${isPrivateChannel(channel) ? 'Quorum' : formatChannelTitle(channel)}`;
  return (
    <div className="composer">
      <div id={`${id}-list`} role="listbox" aria-label="Suggestions" hidden={suggestions.length === 0}>
        {suggestions.map((suggestion, i) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/useFocusableInteractive: The message box keeps the focus and handles the keys.
          <div
            key={i}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === activeIndex}
            onPointerDown={(event) => event.preventDefault()}
            onClick={() => accept(suggestion)}
          >
            <b>{suggestion.label}</b> <span className="hint">{suggestion.detail}</span>
          </div>
        ))}
      </div>
      <div id={`${id}-usage`}>{completions.usage && <UsageHint {...completions.usage} />}</div>
      {file && <AttachedFile file={file} onRemove={() => setFile(undefined)} />}
      <div className="input-row">
        {fileOption && (
          <button
            type="button"
            className="ghost"
            aria-label="Attach a file"
            onClick={() => filePicker.current?.click()}
          >
            <Paperclip />
          </button>
        )}
        <textarea
          ref={input}
          rows={1}
          dir="auto"
          value={text}
          placeholder={placeholder ?? `${action}, or type /${isWide ? ' for commands' : ''}`}
          enterKeyHint="send"
          autoComplete="off"
          role="combobox"
          aria-label={thread ? 'Reply in this thread' : action}
          aria-autocomplete="list"
          aria-expanded={suggestions.length > 0}
          aria-controls={`${id}-list`}
          aria-activedescendant={activeIndex < 0 ? undefined : `${id}-${activeIndex}`}
          aria-describedby={`${id}-usage`}
          onChange={({ target }) => updateText(target.value, target.selectionStart)}
          onSelect={({ currentTarget }) => setCaret(currentTarget.selectionStart)}
          onKeyDown={handleKey}
          onFocus={() => setSuggesting(true)}
          onBlur={() => setSuggesting(false)}
        />
        {sendAction?.needsDraft && !text.trim() ? (
          <button type="button" disabled>
            {sendAction.label}
          </button>
        ) : sendAction ? (
          <ActionButton className="primary" onActivate={submit}>
            {sendAction.label}
          </ActionButton>
        ) : (
          <button
            type="button"
            className={text.trim() ? 'primary' : 'ghost'}
            aria-label="Send"
            onClick={send}
          >
            <SendHorizontal />
          </button>
        )}
      </div>
      <input
        ref={filePicker}
        type="file"
        hidden
        accept={fileOption?.accepts && listPickerEndings(fileOption.accepts)?.join(',')}
        onChange={({ target }) => attach(takeChosenFiles(target))}
      />
    </div>
  );
}

const explainUnusedFile = ({ name }: File) =>
  showToast(
    `To attach ${name}, first type a command that accepts this kind of file. Your draft has been kept.`,
  );

function UsageHint({ command, options, help }: CommandUsage) {
  return (
    <div className="usage">
      <code>
        <b>{command}</b>
        {options.map(({ option, state }) => (
          <span key={option.name} data-state={state} title={describeOption(option)}>
            {option.required ? option.name : `${option.name}?`}
          </span>
        ))}
      </code>
      <p>{help}</p>
    </div>
  );
}
