import type { ConversationRef } from '../../adapters/web/wire.ts';
import { Avatar } from './Message.tsx';
import { removeFromOutbox, useOutbox } from './outbox.ts';
import { isSameConversation, useChatStore } from './store.ts';

interface PendingMessagesProps {
  readonly conversation: ConversationRef;
  /** Receives the text of a rejected message that the user wants to correct. */
  onEdit(text: string): void;
}

/** Shows the user's unsent messages, and whether the bot is working on a new reply. */
export function PendingMessages({ conversation, onEdit }: PendingMessagesProps) {
  const { entries } = useOutbox();
  const isOnline = useChatStore((state) => state.isOnline);
  const isBotWorking = useChatStore((state) =>
    state.repliesInProgress.some((reply) => !reply.message && isSameConversation(reply, conversation)),
  );
  return (
    <>
      {entries.map(({ event, rejection }) => {
        if (event.kind !== 'write' || !isSameConversation(event, conversation)) return null;
        const discard = () => removeFromOutbox(event.id);
        const edit = () => {
          discard();
          onEdit(event.text);
        };
        return (
          <div key={event.id} className="pending">
            <p dir="auto">{event.text}</p>
            {rejection ? (
              <div className="toolbar">
                <p className="error-text" role="alert">
                  Not sent. {rejection}
                </p>
                <button type="button" onClick={edit}>
                  Edit
                </button>
                <button type="button" onClick={discard}>
                  Discard
                </button>
              </div>
            ) : (
              <p className="hint">{isOnline ? 'Sending…' : "This will be sent when you're back online."}</p>
            )}
          </div>
        );
      })}
      <div role="status" className="reply-status">
        {isBotWorking && (
          <p className="working">
            <Avatar id="quorum" name="Quorum" bot />
            <span>Quorum is working on it…</span>
          </p>
        )}
      </div>
    </>
  );
}
