import { formatUtcDateTime, type MessageBlock, toPlainText } from '../../../src/chat/index.ts';
import { listMentions } from '../../../src/chat/mentions.ts';
import type { ChatMessage } from './chat.ts';
import type { Member } from './member.ts';

/** Formats a member's channel, with each thread indented under its message, and then their direct messages. */
export function formatTranscript({ user, channelRef: home, messages }: Member): string {
  const formatMessage = (message: ChatMessage): string => {
    const { at, author, onlyFor, edits, notified, blocks, threadTitle, messageId } = message;
    const missed = [message.reply, ...edits].flatMap(listMentions).filter((id) => !notified.includes(id));
    const header = [
      author ?? 'Quorum',
      `${new Date(at).toUTCString().slice(0, 3)} ${formatUtcDateTime(at)}`,
      onlyFor && 'only you can see this',
      edits.length > 0 && 'edited',
      notified.length > 0 && `notified ${notified.join(', ')}`,
      missed.length > 0 && `mentioned ${[...new Set(missed)].join(', ')} without a notification`,
    ];
    const replies = messages.filter((one) => one.channelRef.thread === messageId).map(formatMessage);
    const thread = [threadTitle ? `Thread: ${threadTitle}` : 'Thread', ...replies]
      .join('\n\n')
      .replace(/^/gm, '    | ');
    return [
      `--- ${header.filter(Boolean).join(' · ')}`,
      ...blocks.map(formatBlock),
      ...(threadTitle || replies.length > 0 ? [thread] : []),
    ].join('\n');
  };
  const roots = messages.filter(
    ({ channelRef }) => !messages.some((one) => one.messageId === channelRef.thread),
  );
  const direct = roots.filter(({ channelRef }) => channelRef.isDirect);
  const parts = [
    `=== #${home.channel} on ${home.platform}, as ${user.name} finds it`,
    ...roots.filter((one) => !direct.includes(one)).map(formatMessage),
    ...(direct.length > 0 ? ['=== Direct messages', ...direct.map(formatMessage)] : []),
  ];
  return `${parts.join('\n\n').replace(/ +$/gm, '')}\n`;
}

function formatBlock(block: MessageBlock): string {
  const plain = toPlainText([block]);
  if (block.kind === 'buttons')
    return block.buttons.map(({ label, disabled }) => `[${label}${disabled ? ' (disabled)' : ''}]`).join(' ');
  if (block.kind === 'image' || block.kind === 'file') return `<${block.kind}: ${plain}>`;
  if (block.kind === 'mention' && block.group) return `${plain} @${block.group}`.trim();
  return block.kind === 'heading' ? `# ${plain}` : plain;
}
