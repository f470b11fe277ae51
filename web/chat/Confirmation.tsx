import { create } from 'zustand';
import type { WebChatMessage } from '../../adapters/web/wire.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { listButtons, type MessageActions, pressButton } from './MessageBlock.tsx';
import { isReplyToOwnEvent } from './outbox.ts';

/** This outlives the conversation, so that coming back to it doesn't ask again. */
const useAnsweredIds = create<Readonly<Record<string, true>>>(() => ({}));

export const findConfirmButton = (message: WebChatMessage) =>
  listButtons(message).find(({ confirmation }) => confirmation);

interface ConfirmationProps {
  readonly messages: readonly WebChatMessage[];
  readonly actions: MessageActions;
}

/** Shows the bot's request for confirmation as a dialog, only in the tab that prompted it. */
export function Confirmation({ messages, actions }: ConfirmationProps) {
  const answeredIds = useAnsweredIds();
  const message = messages.findLast((one) => isReplyToOwnEvent(one) && findConfirmButton(one));
  const button = message && findConfirmButton(message);
  if (!message || !button?.confirmation || answeredIds[message.id]) return null;
  return (
    <ConfirmDialog
      title={button.confirmation.question}
      confirmLabel={button.label}
      onConfirm={() => pressButton(message, button, actions)}
      onClose={() => useAnsweredIds.setState({ [message.id]: true })}
    >
      {button.confirmation.consequence}
    </ConfirmDialog>
  );
}
