import { buttons, type MessageBlock, text } from '../../../chat/index.ts';

/** Asks before ending an interview or a round. `action` ends it. */
export function buildEndQuestion(question: string, action: string): MessageBlock[] {
  const consequence = 'It can’t be resumed.';
  return [
    text(`${question} ${consequence} To keep going, ignore this message.`),
    buttons({ action, label: 'End now', style: 'danger', confirmation: { question, consequence } }),
  ];
}
