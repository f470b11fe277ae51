/** Replies to messages that contain no known command. */
import { computeEditDistance, findClosestMatch, formatTruncatedInlineCode } from '@quorum/util';
import { buttons, type Reply, reply, text } from '../chat/index.ts';
import type { Command } from './command.ts';
import { ROUTINE_BUTTON } from './links.ts';

const GREETING = reply(
  text('Hello! Ask me about system design, or see how it all works.'),
  buttons(ROUTINE_BUTTON),
);
const GREETING_PATTERN =
  /^(?:hi|hey|hello|hola|yo|thanks|thank you|good (?:morning|afternoon|evening))(?: there| all| everyone| quorum(?=[,.!]|$)| a lot)?\b[\s,.!?]*|^start$/i;
const THANKS_PATTERN =
  /\b(?:thanks|thank you|thx|ty|cheers)\b|^(?:(?:ok|okay|great|cool|nice|perfect|got it)\W*)+$/i;
/** Thanks can also come with the next request. */
const REQUEST_PATTERN = /\?|\b(?:what|why|how|explain|can|please|me)\b/i;
const FAREWELL_PATTERN = /^(?:(?:good ?)?bye|good night|see you(?: later| tomorrow)?)\W*$/i;

const MAX_SMALL_TALK_LENGTH = 200;

/** Returns `undefined` if the message is more than a greeting, thanks or a goodbye. */
export function replyToSmallTalk(message: string): Reply | undefined {
  if (message.length > MAX_SMALL_TALK_LENGTH) return undefined;
  if (THANKS_PATTERN.test(message) && !REQUEST_PATTERN.test(message)) return reply(text('Glad to help!'));
  if (FAREWELL_PATTERN.test(message)) return reply(text('See you next time!'));
  return /^(?:how are you\W*)?$/i.test(stripGreeting(message)) ? GREETING : undefined;
}

export const stripGreeting = (message: string): string => message.trim().replace(GREETING_PATTERN, '');

export function formatUnknownCommandMessage(
  typed: string,
  commands: readonly Pick<Command, 'name' | 'synonyms'>[],
): string {
  const word = typed.slice(0, 40).toLowerCase();
  const suggestion =
    commands.find(({ synonyms }) => synonyms?.some((synonym) => computeEditDistance(word, synonym) <= 1))
      ?.name ??
    findClosestMatch(
      word,
      commands.map(({ name }) => name),
    );
  return `Unknown command ${formatTruncatedInlineCode(typed)}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Use \`/help\` to see all commands.`;
}
