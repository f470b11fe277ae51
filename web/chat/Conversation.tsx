import './conversation.css';
import { ArrowDown, WifiOff } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { ConversationRef, SignedForm, WebChatMessage } from '../../adapters/web/wire.ts';
import { showErrorToast } from '../components/ErrorMessage.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { useFileDrop } from './attachments.tsx';
import { Composer, type ComposerHandle, type SendAction } from './Composer.tsx';
import { Confirmation, findConfirmButton } from './Confirmation.tsx';
import { reconnectNow } from './event-stream.ts';
import { FormDialog } from './FormDialog.tsx';
import { Message } from './Message.tsx';
import { type MessageActions, MessageActionsContext } from './MessageBlock.tsx';
import { sendChatMessage, sendControlEvent } from './outbox.ts';
import { PendingMessages } from './PendingMessages.tsx';
import { getConversationKey, useChatStore } from './store.ts';
import type { Attachments } from './unsent-messages.ts';
import { useAutoScroll } from './useAutoScroll.ts';
import { loadHistory, useMarkAsOpen, useMessages } from './useMessages.ts';

interface ConversationProps {
  readonly conversation: ConversationRef;
  /** Appears above the messages. */
  readonly header?: ReactNode;
  /** Appears below the messages. */
  readonly footer?: ReactNode;
  /** Moves the focus to the message box whenever this becomes true. */
  readonly autoFocus?: boolean;
  /** Opens at the first message instead of the last, for a conversation that is over. */
  readonly opensAtStart?: boolean;
  /** Shows the messages as a transcript, without avatars, times or hints about commands. */
  readonly isTranscript?: boolean;
  /** Whether an ordinary message can have a drawing's file. */
  readonly acceptsDrawings?: boolean;
  /** Names the message box's draft, which by default belongs to the conversation. */
  readonly draftName?: string;
  /** Takes the place of the message box. */
  readonly closedNotice?: ReactNode;
  /** Appears above the message box, and can render the blocks of messages. */
  renderControls?(messages: readonly WebChatMessage[]): ReactNode;
  findSendAction?(messages: readonly WebChatMessage[], actions: MessageActions): SendAction | undefined;
  /** Checks whether a new message must come into view even if the user is reading an earlier one. */
  isUrgent?(message: WebChatMessage): boolean;
  /** Chooses the messages and blocks to show. A message that it changes must keep its identity between calls. */
  filterMessages?(messages: readonly WebChatMessage[]): readonly WebChatMessage[];
}

/** How long a browser may take to report changes to a screen reader. */
const ANNOUNCEMENT_DELAY_MS = 200;

/** A channel or a thread, with its messages, their controls and a message box. It fills its container. */
export function Conversation(props: ConversationProps) {
  return <ConversationView key={getConversationKey(props.conversation)} {...props} />;
}

function ConversationView({
  conversation,
  header,
  footer,
  autoFocus,
  opensAtStart,
  isTranscript,
  acceptsDrawings,
  draftName,
  closedNotice,
  renderControls,
  findSendAction,
  isUrgent,
  filterMessages,
}: ConversationProps) {
  const { messages, history, error } = useMessages(conversation);
  const repliesInProgress = useChatStore((state) => state.repliesInProgress);
  const scroll = useAutoScroll(messages, { prefersEnd: Boolean(footer), opensAtStart, isUrgent });
  const composer = useRef<ComposerHandle>(null);
  const dropProps = useFileDrop((files) => composer.current?.attach(files));
  const [form, setForm] = useState<SignedForm>();

  useMarkAsOpen(conversation);

  // Screen readers announce new messages, but must stay silent while a page of history is added.
  const [renderedHistory, setRenderedHistory] = useState<typeof history>();
  useEffect(() => {
    const timer = setTimeout(() => setRenderedHistory(history), ANNOUNCEMENT_DELAY_MS);
    return () => clearTimeout(timer);
  }, [history]);

  const send = (text: string, files?: Attachments) => {
    scroll.scrollToEnd();
    return sendChatMessage(conversation, text, files);
  };
  // The conversation never changes, and a stable value keeps every message from rendering again on each update.
  const [actions] = useState<MessageActions>(() => ({
    send,
    sendDraft: async () => composer.current?.send() ?? true,
    insertText: (text) => composer.current?.insertText(text),
    async activate(message: WebChatMessage, action, values) {
      scroll.awaitEdit(message, action);
      const opened = await sendControlEvent(message, action, values);
      if (opened) setForm(opened);
    },
  }));
  const shownMessages = (filterMessages?.(messages) ?? messages).filter((one) => !findConfirmButton(one));
  const loadEarlier = () =>
    scroll.keepPosition(() => loadHistory(conversation, history?.oldestSeq)).catch(showErrorToast);

  return (
    <div className={isTranscript ? 'conversation transcript' : 'conversation'} {...dropProps}>
      <OfflineBanner />
      <div className="message-list">
        <div className="scroller" tabIndex={-1} {...scroll.scrollerProps}>
          <div>
            {header}
            {!history && <LoadingOrError error={error} />}
            {Boolean(history?.oldestSeq) && (
              <button type="button" className="load-earlier" onClick={loadEarlier}>
                Load earlier messages
              </button>
            )}
            <MessageActionsContext value={actions}>
              <div
                role="log"
                aria-label={conversation.thread ? 'Thread' : 'Messages'}
                aria-live={history && history === renderedHistory ? 'polite' : 'off'}
              >
                {shownMessages.map((message, i) => (
                  <Message
                    key={message.id}
                    message={message}
                    previousMessage={shownMessages[i - 1]}
                    openThreadId={conversation.thread}
                    isBusy={repliesInProgress.some((reply) => reply.message === message.id)}
                  />
                ))}
              </div>
            </MessageActionsContext>
            {footer}
            <PendingMessages conversation={conversation} onEdit={actions.insertText} />
          </div>
        </div>
        {scroll.hasUnseen && (
          <button type="button" className="primary new-messages" onClick={scroll.scrollToEnd}>
            <ArrowDown />
            New messages
          </button>
        )}
      </div>
      <MessageActionsContext value={actions}>{renderControls?.(messages)}</MessageActionsContext>
      {closedNotice || (
        <Composer
          draftName={draftName}
          ref={composer}
          conversation={conversation}
          autoFocus={autoFocus}
          placeholder={isTranscript ? 'Type your reply' : undefined}
          sendAction={findSendAction?.(messages, actions)}
          acceptsDrawings={acceptsDrawings}
          onSend={send}
        />
      )}
      <Confirmation messages={messages} actions={actions} />
      {form && <FormDialog signedForm={form} onClose={() => setForm(undefined)} />}
    </div>
  );
}

/** The live region is always rendered, because screen readers announce only changes to an existing one. */
function OfflineBanner() {
  const isOnline = useChatStore((state) => state.isOnline);
  const [wasOffline, setWasOffline] = useState(false);
  if (!isOnline && !wasOffline) setWasOffline(true);
  return (
    <div role="status" className="connection-status">
      {isOnline ? (
        <span className="sr-only">{wasOffline && 'Reconnected.'}</span>
      ) : (
        <div className="callout warning">
          <WifiOff />
          <p>Connection lost. Your messages will be sent when you're back online.</p>
          <button type="button" onClick={reconnectNow}>
            Retry now
          </button>
        </div>
      )}
    </div>
  );
}
