/** Tells a request, such as "give me a mock interview", from a question about the course's content. */

import { getUnitSeconds, SECONDS_PER_DAY } from '@quorum/util';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { findAskedCommand, findGroupCommand, findNamedFeature } from './bot-questions.ts';
import { type CourseContent, getLessonSearch } from './curriculum.ts';

export const MAX_QUESTION_LENGTH = 400;

/** `subject` is what the learner wants to work on, in their own words. It is empty if they didn't say. */
export type LearnerRequest =
  | {
      readonly kind: 'plan';
      readonly daysUntilInterview?: number;
      /** Whether the message only mentions an upcoming interview, and doesn't ask how to prepare. */
      readonly isImplied?: boolean;
    }
  | { readonly kind: 'answer' | 'behavioral' | 'start' | 'web-app' | 'whiteboard' }
  | {
      readonly kind: 'feature';
      readonly command: string;
      /** Whether the message only names the feature, and may not be asking about it. */
      readonly isImplied?: boolean;
    }
  | { readonly kind: 'design'; readonly problem: Problem }
  | {
      readonly kind:
        | 'mock'
        | 'quiz'
        | 'simulation'
        | 'exercise'
        | 'puzzle'
        | 'daily'
        | 'leaderboard'
        | 'season';
      readonly subject: string;
    };

/** The words that can come before the name of an activity, as in "could you give me another short quiz". */
const LEAD_IN =
  /^(?:(?:please|ok|okay|so|now|can|could|would|will|may|you|i|we|id|im|like|love|want|wanna|need|ready|for|to|lets|let|us|me|help|give|show|get|have|do|run|start|take|try|play|see|book|schedule|practice|got|is|are|there|a|an|the|my|some|any|another|new|quick|short|few|amazon|with) )*/;
const SUBJECT_FILLER =
  /^(?:(?:me|with|on|about|of|for|in|to|design|designing|a|an|the|some) )*|\b(?:(?:please|now|today) )+$/g;

/** Each pattern matches the name of an activity at the start of what follows the lead-in. */
const ACTIVITY_PATTERNS = [
  ['mock', /^(?:(?:mock |system design )+interviews?|mock(?= (?:on|about|for) | $)|interview(?= me | $)) /],
  ['quiz', /^(?:quiz|quizzes|test me|test my knowledge|ask me(?: \w+){0,2} questions?|flashcards) /],
  ['simulation', /^(?:simulate|simulations?|visuali[sz]e) /],
  ['exercise', /^(?:(?:coding |programming )?exercises?|coding (?:problem|challenge)s?) /],
  ['puzzle', /^(?:design review )?puzzles? /],
  ['daily', /^(?:whats |what is )?(?:the )?(?:(?:todays|daily) question|question of the day) $/],
  ['leaderboard', /^(?:our )?(?:leaderboard|standings|rank) $/],
] as const;
/** The same activities with the subject first, as in "a Raft quiz". */
const TRAILING_ACTIVITY =
  /^(?!(?:what|why|how|when|which|does) )((?:\w+ ){1,3}?)((?:mock interview|quiz|puzzle|simulation|(?:coding )?exercise) )$/;

const BEHAVIORAL_PATTERN =
  /^(?:(?:mock|interview|ask|me|on|some|a) )*(?:behaviou?ral |(?:leadership principles?|lp) (?:mock|interview|round|question))/;
const WEB_APP_PATTERN =
  /^(?:(?:how (?:do|can|to)(?: i)? |can i )?(?:open|use|access|get to|(?:sign|log) ?in(?: ?to)?)|where is|is there)(?: the| a| your)? (?:quorum )?(?:web ?app|website|(?:this |it |quorum )?in (?:a |the |my )?browser)$/;
const WHITEBOARD_PATTERN =
  /\b(?:(?:open|find|where is) (?:the|my) whiteboard|(?:is there|have|use) (?:a|the) whiteboard$|(?:share|send|attach|upload|import) my (?:drawing|diagram))\b/;
const START_PATTERN =
  /\b(?:(?:where|how) (?:do|should|can|to)(?: i)?(?: even)? (?:start|begin|get started|prepare|prep|study)(?: (?:studying|preparing|here|first))?(?: for (?:\w+ ){0,4}(?:interviews?|amazon))?$|what (?:should|do|to)(?: i)? (?:(?:study|learn)(?: first| next| today| now)?|do (?:first|next|today))$|(?:study|prep|preparation) (?:plan|schedule)\b|^(?:help me )?(?:get(?:ting)? started|(?:prepare|study)(?: for .*(?:interviews?|amazon))?)$|^(?:im|i am) new(?: here)?$)/;
const UPCOMING_INTERVIEW_PATTERN =
  /^(?:(?:my|an?|the|amazon) )*(?:interview|onsite) (?:is|in|tomorrow|next)\b|\b(?:i have|ive got|i got|my|im|i am|until|before) (?:\w+ ){0,6}(?:interview|interviewing|onsite|on site|amazon loop)\b/;
/** The course uses these often, but in a message about an interview they only say which one it is. */
const INTERVIEW_WORDS = /\b(?:system design|interview\w*|amazon|aws)\b/gi;
const DESIGN_PATTERN =
  /^(?:how (?:(?:do|would|should|can) (?:i|you|we)|to) |walk me through )?(?:design(?:ing)?|build(?:ing)?|system design (?:of|for)) (.+)/;

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');
const PERIOD_PATTERN = new RegExp(
  `\\b(in (?:about |just |only )?)?(\\d{1,3}|a|next|${NUMBER_WORDS.join('|')}) ?(day|week|month|year)s?( (?:away|from now|left|until|before|to (?:go|prepare|study)))?\\b`,
);

/** Returns `undefined` for anything else, which is then treated as a question. */
export async function recognizeRequest(
  message: string,
  content: CourseContent,
): Promise<LearnerRequest | undefined> {
  const request = matchRequest(message);
  const feature = request ? undefined : findNamedFeature(normalizeWords(message));
  if (feature && !(await (await getLessonSearch(content)).hasTechnicalTerm(feature.rest)))
    return { kind: 'feature', command: feature.command, isImplied: true };
  // In "my interview is tomorrow and I don't get Paxos", the date is only background.
  const isQuestion =
    request?.kind === 'plan' &&
    request.isImplied &&
    (await (await getLessonSearch(content)).hasTechnicalTerm(message.replace(INTERVIEW_WORDS, '')));
  return isQuestion ? undefined : request;
}

/** A question about one of these is about the member, even under a post. */
const PERSONAL_COMMANDS = new Set<string | undefined>(['settings', 'privacy', 'assess']);

/** Whether a message under a post asks for something else, as "quiz me" does and "explain this simulation" doesn't. */
export const isSeparateRequest = (message: string): boolean =>
  (matchRequest(message) !== undefined ||
    PERSONAL_COMMANDS.has(findNamedFeature(normalizeWords(message))?.command)) &&
  !/\b(?:this(?! bot| channel| server| week| season| unit)|that|why|explain|understand|answer)\b/i.test(
    message,
  );

const normalizeWords = (message: string): string =>
  (
    message
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  ).join(' ');

/** Recognizes a request by its wording alone. */
export function matchRequest(message: string): LearnerRequest | undefined {
  if (message.length > MAX_QUESTION_LENGTH) return undefined;
  const words = normalizeWords(message);
  if (/^[a-e]$/.test(words)) return { kind: 'answer' };
  // The patterns expect a space after every word, including the last.
  const wish = `${words} `.replace(LEAD_IN, '').replace(/ (?:please|pls) $/, ' ');
  const daysUntilInterview = parseDaysAhead(words);
  const isPlanning = START_PATTERN.test(words);
  const isUpcoming = UPCOMING_INTERVIEW_PATTERN.test(words) && !/\bmock\b/.test(words);
  if (daysUntilInterview !== undefined && (isPlanning || isUpcoming))
    return { kind: 'plan', daysUntilInterview, isImplied: !isPlanning };
  if (isPlanning && !/\b(?:plan|schedule|study|interviews?|amazon)\b/.test(words)) return { kind: 'start' };
  if (isPlanning || /\binterview (?:is )?(?:coming up|soon)$/.test(words))
    return { kind: 'plan', isImplied: !isPlanning };
  const groupCommand = findGroupCommand(words);
  if (groupCommand) return { kind: groupCommand, subject: /\bthis week\b/.test(words) ? 'week' : '' };
  if (WEB_APP_PATTERN.test(words)) return { kind: 'web-app' };
  if (WHITEBOARD_PATTERN.test(words)) return { kind: 'whiteboard' };
  if (BEHAVIORAL_PATTERN.test(wish)) return { kind: 'behavioral' };
  const command = findAskedCommand(words);
  // "Set up a daily puzzle" is not a request to play one.
  if (command === 'setup') return { kind: 'feature', command };
  for (const phrase of [wish, wish.replace(TRAILING_ACTIVITY, '$2$1')])
    for (const [kind, pattern] of ACTIVITY_PATTERNS)
      if (pattern.test(phrase))
        return { kind, subject: phrase.replace(pattern, '').replace(SUBJECT_FILLER, '').trim() };
  const problem = findNamedProblem(DESIGN_PATTERN.exec(wish)?.[1] ?? '');
  if (problem) return { kind: 'design', problem };
  return command === undefined ? undefined : { kind: 'feature', command };
}

/**
 * Finds the problem in a phrase such as "a chat app like WhatsApp". The whole name must match, because "a cache key" is
 * not the cache problem.
 */
export function findNamedProblem(phrase: string): Problem | undefined {
  const [name = '', example = ''] = phrase.trim().split(/ (?:like|such as) /);
  return [name, example]
    .map((part) => part.replace(/^(?:(?:an?|the|scalable) )+| (?:that|with|at|in an? interview)\b.*/g, ''))
    .flatMap((part) => [part, part.replace(/ problem$/, ''), part.replace(/s$/, '')])
    .map(getProblemCatalog().find)
    .find((problem) => problem !== undefined);
}

/** Reads "in four weeks", "10 days away" or "tomorrow". A bare period, as in "30 days of logs", doesn't count. */
function parseDaysAhead(words: string): number | undefined {
  if (/\btomorrow\b/.test(words)) return 1;
  const [, before, count = '', unit = '', after] = PERIOD_PATTERN.exec(words) ?? [];
  if (!before && !after && count !== 'next') return undefined;
  const number = NUMBER_WORDS.includes(count) ? NUMBER_WORDS.indexOf(count) : Number(count) || 1;
  return number * (getUnitSeconds(unit) / SECONDS_PER_DAY);
}
