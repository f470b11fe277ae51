/** Starts a behavioral round, or the stories of an Amazon round. */

import { formatTruncatedInlineCode, getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import { type Reply, reply, text } from '../../../chat/index.ts';
import type { Principle } from '../../../content/behavioral-questions.ts';
import { LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import type { SavedStory } from '../api.ts';
import { createCardThread, syncRoundCard } from '../card/sync.ts';
import {
  assertThreadIsFree,
  claimThread,
  createInterviewThread,
  findListeningLimit,
  isSameConversation,
} from '../card/thread.ts';
import { chooseLevel } from '../rules/agenda.ts';
import { createRound, isRoundOver, nameRound } from '../rules/behavioral.ts';
import { searchPrinciples, toPrincipleSlug } from '../rules/behavioral-questions.ts';
import type { RoundSetup } from '../rules/lobby.ts';
import type { InterviewContext } from '../services.ts';
import { buildOpeningBlocks, buildPromptBlocks } from '../views/behavioral.ts';
import { listPastRounds } from '../views/behavioral-history.ts';
import { formatRequesterName } from '../views/names.ts';
import { recordPresence } from './attendance.ts';
import { closeStories } from './conclude.ts';
import { offerRunningInterview } from './start-design.ts';

interface BehavioralStartOptions {
  readonly principle?: string | undefined;
  readonly savedStory?: SavedStory;
  /** The learner id of the person who asks the questions. */
  readonly partner?: number | undefined;
  readonly level?: number | undefined;
  /** These three are for an Amazon round: the id of its problem, any question of the candidate's own, and the rest of its panel. */
  readonly problem?: string;
  readonly question?: string;
  readonly otherInterviewers?: readonly number[];
}

/** Stores a new round. An unfinished earlier one is ended, so that it is never in the way, and `notice` then says so. */
export async function saveNewRound(options: BehavioralStartOptions, context: InterviewContext) {
  const { store, learner, channelRef, eventKey, random } = context;
  const principle = options.principle === undefined ? undefined : requirePrinciple(options.principle);
  await assertThreadIsFree(learner.id, context);
  const interview = await store.interviews.findActive(learner.id);
  if (
    interview &&
    (channelRef.isDirect || channelRef.thread !== undefined) &&
    isSameConversation(interview.channelRef, channelRef)
  )
    throw new UserError('Your system design interview is still running here. Press *End interview* first.');

  const { partner, problem, question, otherInterviewers, savedStory } = options;
  const listeningLimit = await findListeningLimit(context);
  const now = context.now();
  const past = await listPastRounds(context);
  const level = chooseLevel(options.level, learner);
  const pastRounds = past.map(({ state }) => state);
  const modelNotice = partner === undefined ? context.interviewerModel?.notice : undefined;
  const daysUntilInterview = learner.interviewDate
    ? countDaysBetween(getLearnerStudyDate(learner, now), learner.interviewDate)
    : undefined;
  const state = createRound(
    { level, principle, savedStory, pastRounds, daysUntilInterview, modelNotice, problem, question, random },
    eventKey,
    now,
  );
  const cardPosts = channelRef.isDirect
    ? undefined
    : { opening: buildOpeningBlocks({ state, channelRef }, listeningLimit, partner !== undefined) };
  const round = await store.transaction(async () => {
    const created = await store.behavioralRounds.create(
      {
        learner: learner.id,
        channelRef,
        state: { ...state, cardPosts, otherInterviewers, listeningLimit },
        at: now,
      },
      eventKey,
    );
    await claimThread(created, context);
    if (partner !== undefined) await store.behavioralRounds.addPartner(created.id, partner, now);
    await recordPresence((await store.behavioralRounds.get(created.id)) ?? created, context);
    for (const { id } of await store.behavioralRounds.listActive(learner.id))
      if (id !== created.id) await closeStories(id, context);
    return created;
  });
  const previous = past.find((other) => other.id !== round.id);
  if (previous?.state.cardPosts) await syncRoundCard(previous, context);
  const notice =
    previous && !isRoundOver(previous.state, now)
      ? [text('Your previous round has ended, and you can assess its stories in `/mock history`.')]
      : [];
  return { round, notice };
}

/** Starts a round where it was requested. */
export async function startBehavioralRound(
  options: BehavioralStartOptions,
  context: InterviewContext,
): Promise<Reply> {
  const { round, notice } = await saveNewRound(options, context);
  const { cardPosts, listeningLimit } = round.state;
  const { title, withArticle } = nameRound(round.state);
  const buildOpening = (limit: ListeningLimit | undefined) => [
    ...buildOpeningBlocks(round, limit),
    ...buildPromptBlocks(round, context),
  ];
  return {
    ...reply(text(`${formatRequesterName(context)} started ${withArticle}.`), ...notice),
    thread: cardPosts
      ? await createCardThread(round, title, context)
      : createInterviewThread(round, { title, listeningLimit, buildOpening }, context),
  };
}

/** @throws UserError unless the query matches exactly one principle. */
export function requirePrinciple(query: string): Principle {
  const matches = searchPrinciples(query);
  if (matches.length === 1) return getElementOrThrow(matches, 0);
  throw new UserError(
    `${formatTruncatedInlineCode(query)} doesn’t name one Leadership Principle. Choose from: ${LEADERSHIP_PRINCIPLES.map(toPrincipleSlug).join(', ')}.`,
  );
}

/**
 * An Amazon round is a behavioral round of two stories, followed in the same thread by a 30-minute design. The design is
 * created only when the stories end, so that its clock starts then, and an abandoned round leaves nothing waiting.
 *
 * @returns A reply that has no thread if another interview would be in the design's way.
 */
export async function startAmazonRound(
  setup: Pick<RoundSetup, 'level' | 'problem' | 'question' | 'principle'>,
  [partner, ...otherInterviewers]: readonly number[],
  context: InterviewContext,
): Promise<Reply> {
  if (await context.store.interviews.findActive(context.learner.id)) return offerRunningInterview(context);
  return startBehavioralRound({ ...setup, partner, otherInterviewers }, context);
}
