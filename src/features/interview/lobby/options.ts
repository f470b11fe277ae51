/** Reads the options of `/mock start`. Typed without their names, they arrive by position, so any can hold a mention. */

import { escapeMarkdown } from '@quorum/util';
import { assertBotCanJoin, canBeNotified } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { findProblemByName, INTERVIEW_LEVELS, type InterviewLevel } from '../../../content/problems/index.ts';
import { requirePrinciple } from '../flows/start-behavioral.ts';
import type { RoundSetup } from '../rules/lobby.ts';
import { MAX_INTERVIEWERS } from '../rules/participants.ts';
import { findRoundKind, type RoundKind } from '../rules/round-kinds.ts';
import type { InterviewContext } from '../services.ts';
import { createOwnQuestion, findProblemChoice } from '../views/general-problems.ts';
import { assertCanHostInterview } from './post-card.ts';

export interface StartOptions {
  readonly round?: string;
  readonly problem?: string;
  readonly question?: string;
  readonly level?: number;
  readonly principle?: string;
  /** The interviewers, as mentions or names. */
  readonly with?: string;
}

const USAGE =
  'Use `round` (design, behavioral or amazon), `problem`, `question`, `level`, `principle` or `with`. Whoever joins the card decides the format.';

/** Separates the kind of round from the subject. A problem's whole name comes first, so `amazon locker` names no round. */
function splitRound(phrase: string): { round?: RoundKind; subject: string } {
  if (phrase === '' || findProblemByName(phrase)) return { subject: phrase };
  const words = phrase.split(/\s+/);
  const leading = findRoundKind(words[0]);
  const saysRound = /^amazon\s+(?:round|interview)(?:\s|$)/i.test(phrase);
  const rest = words.slice(saysRound ? 2 : 1).join(' ');
  // Amazon also begins the names of its products, so `amazon wish list` is a question.
  if (leading === 'amazon' && rest && !saysRound && !findProblemByName(rest)) return { subject: phrase };
  if (leading) return { round: leading, subject: rest };
  // `chat amazon` names a round, but `a wish list for Amazon` doesn't.
  const trailing = words.length === 2 ? findRoundKind(words[1]) : undefined;
  return { round: trailing, subject: (trailing && words[0]) ?? phrase };
}

const LEVEL_PATTERNS: Readonly<Record<InterviewLevel, string>> = {
  3: 'sde ?ii|sde2',
  4: 'senior(?: sde)?|sde ?iii|sde3',
  5: 'principal(?: sde)?',
};

/** Separates a level's name from the end of a phrase. Earlier in it, as in `senior care app`, the word is part of the subject. */
function splitLevel(phrase: string): { level?: InterviewLevel; rest: string } {
  for (const level of INTERVIEW_LEVELS) {
    const start = phrase.search(
      new RegExp(`(?:^| )(?:at (?:the )?)?(?:${LEVEL_PATTERNS[level]})(?: level)?$`, 'i'),
    );
    if (start >= 0) return { level, rest: phrase.slice(0, start) };
  }
  return { rest: phrase };
}

function splitAtMention(value = ''): [words: string, people: string] {
  const index = value.search(MENTION_PATTERN);
  if (index < 0) return [value.trim(), ''];
  const before = value
    .slice(0, index)
    .trim()
    .replace(/(?:^|\s)with$/i, '');
  const tokens = value.slice(index).split(/\s+/);
  const end = tokens.findLastIndex((token) => token.search(MENTION_PATTERN) >= 0) + 1;
  const after = tokens.slice(end).join(' ');
  // A name in the web app can have a space, as in `/mock start @Ben Ali`.
  const isSurname = tokens[end - 1]?.startsWith('@') && !findProblemByName(after) && !splitRound(after).round;
  return isSurname || end === 0
    ? [before, tokens.join(' ')]
    : [`${before} ${after}`.trim(), tokens.slice(0, end).join(' ')];
}

/**
 * Returns the kind of round, the problem, the level, the principle's name and the text that names people. Text that names no
 * problem becomes an undecided question, for which the card offers the nearest problems.
 *
 * @throws UserError if an option or a principle is unknown, or doesn't suit the kind of round.
 */
export async function parseStartOptions(
  options: StartOptions,
  context: InterviewContext,
): Promise<
  Pick<RoundSetup, 'round'> &
    Partial<Pick<RoundSetup, 'problem' | 'level' | 'question' | 'isUndecided' | 'principle'>> & {
      people: string;
    }
> {
  const unknown =
    /(?:^|\s)(\w{1,40})=/.exec(options.with ?? '') ?? /^(solo|pair|panel)(?:\s|$)/i.exec(options.round ?? '');
  if (unknown) throw new UserError(`/mock start has no option \`${unknown[1]}\`. ${USAGE}`);

  const [first, firstPeople] = splitAtMention(options.round);
  const [second, secondPeople] = splitAtMention(options.problem);
  const [principle, thirdPeople] = splitAtMention(options.principle);
  // A question can have an @ of its own, so only `with` introduces people there.
  const [question, lastPeople] = new RegExp(` with (?:${MENTION_PATTERN.source})`).test(
    options.question ?? '',
  )
    ? splitAtMention(options.question)
    : [options.question?.trim()];
  const people = [
    firstPeople,
    secondPeople,
    thirdPeople,
    lastPeople,
    options.with?.replace(/^with\s/i, ''),
  ].join(' ');
  const [head, tail] = [splitLevel(first), splitLevel(second)];
  const { round = principle ? 'behavioral' : 'design', subject: start } = splitRound(head.rest);
  const subject = `${start} ${tail.rest}`.trim();

  if (principle && (round === 'design' || (round === 'behavioral' && subject)))
    throw new UserError(
      '`principle` is only for behavioral rounds and Amazon rounds, as in `/mock start round=behavioral principle=ownership`.',
    );
  if (question && (subject || round === 'behavioral'))
    throw new UserError(
      '`question` takes the place of `problem` in a design or Amazon round, as in `/mock start question=Design online chess`.',
    );
  const principleQuery = round === 'behavioral' ? principle || subject : principle;
  const named = {
    round,
    level: INTERVIEW_LEVELS.find((one) => one === options.level) ?? tail.level ?? head.level,
    people,
    principle: principleQuery ? requirePrinciple(principleQuery).name : undefined,
  };
  if (question) return { ...named, ...createOwnQuestion(question) };
  if (!subject || round === 'behavioral') return named;
  const choice = await findProblemChoice(subject, context);
  return choice ? { ...named, ...choice } : { ...named, ...createOwnQuestion(subject), isUndecided: true };
}

/** Discord sends `<@id>`, and Slack's adapter a bare id. In the web app, people type names, which can contain spaces. */
const MENTION_PATTERN = /<@!?(\w+)>|\b([UW](?=[A-Z]*\d|[A-Z]{8})[A-Z\d]{5,})\b|@/;

const splitPeople = (input: string): string[] =>
  input
    .replace(/\s+/g, ' ')
    .split(/,| and /)
    .flatMap((part) => part.split(MENTION_PATTERN))
    .flatMap((part) => part?.trim() || []);

/**
 * Returns the learner ids of the people that `/mock start` names.
 *
 * @throws UserError if there are more than `maxCount`, or one of them is the candidate or isn't in the channel.
 */
export async function resolveNamedPeople(
  input: string,
  maxCount: number,
  context: InterviewContext,
): Promise<number[]> {
  const { channelRef, messenger, store, learner, now } = context;
  const names = [...new Set(splitPeople(input))];
  if (names.length === 0) return [];
  assertBotCanJoin(channelRef);
  if (channelRef.isDirect || channelRef.isBotAbsent)
    throw new UserError('To practice with others, start the interview in a channel that I’ve been added to.');
  if (names.length > maxCount)
    throw new UserError(
      `That’s too many people. A behavioral round takes one interviewer, and other rounds take up to ${MAX_INTERVIEWERS}.`,
    );
  await assertCanHostInterview(context);
  const { platform, workspaceId } = channelRef;
  const ids = new Set<number>();
  for (const name of names) {
    const member = await messenger(platform)?.findMember?.(name, channelRef);
    const user = member && { platform, workspaceId, id: member.id, name: member.name };
    const shownName = `**${escapeMarkdown((user?.name ?? name).slice(0, 40))}**`;
    if (!user)
      throw new UserError(
        `I can’t find ${shownName} here. Mention each person with @, or name nobody and let them press *Join*.`,
      );
    if (!(await canBeNotified(user, channelRef, context)))
      throw new UserError(
        `${shownName} isn’t in this ${channelRef.thread ? 'conversation' : 'channel'}, so my invitation wouldn’t reach them. Add them to it, and then try again.`,
      );
    ids.add((await store.learners.getOrCreate(user, now())).id);
  }
  if (ids.has(learner.id)) throw new UserError('You are the candidate, so name only your interviewers.');
  return [...ids];
}
