/** Replies to messages that contain no known command. */
import { computeEditDistance, findClosestMatch } from '@quorum/util';
import type { Command } from './command.ts';

const GREETING_MESSAGE =
  'Hello! Use `/plan` to get a study plan or `/learn` to browse the lessons. You can also tell me when your interview is, ask for a quiz or a mock interview, or ask a question such as *Can a Raft leader return stale data?* Use `/help` to see all commands.';
const GREETING_PATTERN =
  /^(?:hi|hey|hello|hola|yo|thanks|thank you|good (?:morning|afternoon|evening))(?: there| all| everyone| quorum(?=[,.!]|$)| a lot)?\b[\s,.!]*|^start$/i;
const THANKS_PATTERN =
  /^(?:(?:ok|okay|great|cool|nice|perfect|got it)\W*)*(?:(?:many )?(?:thanks|thank you|thx|ty|cheers)(?: a lot| so much| very much| again| for [\w ]{1,20})?\W*(?:that (?:helps|helped|was helpful)\W*)?)?$/i;
const FAREWELL_PATTERN = /^(?:(?:good ?)?bye|good night|see you(?: later| tomorrow)?)\W*$/i;

const MAX_SMALL_TALK_LENGTH = 200;

/** Returns `undefined` if the message is more than a greeting, thanks or a goodbye. */
export function replyToSmallTalk(message: string): string | undefined {
  if (message.length > MAX_SMALL_TALK_LENGTH) return undefined;
  if (message !== '' && THANKS_PATTERN.test(message))
    return 'Glad to help! Ask me anything else, or use `/plan` to see what’s next.';
  if (FAREWELL_PATTERN.test(message)) return 'See you next time!';
  return /^(?:how are you\W*)?$/i.test(stripGreeting(message)) ? GREETING_MESSAGE : undefined;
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
  return `Unknown command \`${typed.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Use \`/help\` to see all commands.`;
}
