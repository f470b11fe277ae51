/** Loads what a channel's post shows, whether it has a question or a puzzle. */

import { compact } from 'es-toolkit';
import { createInterviewEachOtherButton, createUnitButton, crossFeatureActions } from '../../../bot/links.ts';
import { type Button, buttons, formatTimeTag, type MessageBlock, text } from '../../../chat/index.ts';
import { findUnit, PREDICTION_SLOT } from '../../../content/syllabus.ts';
import { DESIGN_REVIEW_SLOT } from '../../season/index.ts';
import { createReadButton, dailyActions } from '../actions.ts';
import { type DailyPost, getPostedPuzzle } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';
import { findReadablePost, getPostedQuestion, type MemberViewContext } from './find-post.ts';
import { buildPuzzleBlocks } from './puzzle.ts';
import {
  buildOwnAnswerButton,
  buildPostedQuestionBlocks,
  buildSolutionButton,
  buildWithdrawnPostBlocks,
  type PostFrame,
} from './question.ts';
import { buildTeamPost } from './team-questions/post.ts';

type PostViewServices = Pick<DailyViewServices, 'store' | 'learning' | 'workers' | 'scenarios'>;

/** Returns phrases such as `4 played` and `2 wrote answers`, without those that would count nobody. */
async function describeTurnout({ id, messageId }: DailyPost, { store }: PostViewServices): Promise<string[]> {
  if (messageId === undefined) return [];
  const [playerCount, writerCount] = await Promise.all([
    store.dailyPosts.countAnswers(id),
    store.discussions.countShared(id),
  ]);
  return compact([
    playerCount > 0 && `${playerCount} played`,
    writerCount > 0 && `${writerCount} wrote ${writerCount === 1 ? 'an answer' : 'answers'}`,
  ]);
}

export async function buildOpenPost(post: DailyPost, services: PostViewServices): Promise<MessageBlock[]> {
  if (post.teamQuestion) return buildTeamPost(post, await describeTurnout(post, services), services);
  const [turnout, previous, schedule] = await Promise.all([
    describeTurnout(post, services),
    services.store.dailyPosts.findPrevious(post.schedule, post.day),
    services.store.schedules.get(post.schedule),
  ]);
  const { closesAt = post.at } = post;
  // Members expect a question to stay open until the next one.
  const isClosingEarly = closesAt < (schedule?.nextDueAt ?? Number.POSITIVE_INFINITY);
  const frame = {
    isOpen: true,
    status: compact([
      'Play privately',
      !post.rewardsTakingPart && 'right answers count, so the board shows them',
      ...turnout,
      isClosingEarly && `closes ${formatTimeTag(closesAt)}`,
    ]).join(' · '),
    otherButtons: compact([
      previous && { action: dailyActions.previous.id({ postId: previous.id }), label: 'Previous' },
      buildUnitButton(post),
    ]),
  };
  return buildFramedPost(post, frame, services);
}

export async function buildClosedPost(post: DailyPost, services: PostViewServices): Promise<MessageBlock[]> {
  if (post.teamQuestion) return buildTeamPost(post, await describeTurnout(post, services), services);
  // Not every post gets a thread, so this button doesn't depend on one.
  const hasAnswers = (await services.store.discussions.countShared(post.id)) > 0;
  const frame = {
    isOpen: false,
    status: ['Closed', ...(await describeTurnout(post, services))].join(' · '),
    otherButtons: compact([
      buildSolutionButton(post),
      hasAnswers && createReadButton(post.id),
      buildUnitButton(post),
    ]),
  };
  return buildFramedPost(post, frame, services);
}

async function buildFramedPost(
  post: DailyPost,
  frame: PostFrame,
  services: PostViewServices,
): Promise<MessageBlock[]> {
  const puzzle = getPostedPuzzle(post);
  if (puzzle) return buildPuzzleBlocks(post, puzzle, frame);
  const question = await getPostedQuestion(post, services.learning);
  if (!question) return buildWithdrawnPostBlocks(post);
  return buildPostedQuestionBlocks(post, question, frame, services);
}

/**
 * Builds the newest open post that a member can read in the request's workspace, or no blocks if there is none. Its
 * buttons also work from a direct message or Slack's Home tab, and once the member has played, one
 * button for their result replaces them.
 */
export async function buildTodaysPostBlocks(context: MemberViewContext): Promise<MessageBlock[]> {
  const { post } = (await findReadablePost(context)) ?? {};
  if (!post) return [];
  const blocks = await buildOpenPost(post, context);
  if (!(await context.store.dailyPosts.findAnswer(post.id, context.learner.id))) return blocks;
  return [
    ...blocks.filter(({ kind }) => kind !== 'buttons' && kind !== 'select'),
    buttons(buildOwnAnswerButton(post)),
  ];
}

/** Builds an open post as its channel sees it. */
export const buildChannelPost = async (
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyViewServices,
): Promise<MessageBlock[]> => [
  ...(schedule.mention === undefined
    ? []
    : [{ kind: 'mention', users: [], group: schedule.mention } as const]),
  ...(await buildOpenPost(post, services)),
];

/** Builds the button that leads from a question to the rest of its unit, or returns `undefined` outside a season. */
function buildUnitButton({ season }: DailyPost): Button | undefined {
  const unit = season && findUnit(season.unitId);
  if (!unit) return undefined;
  if (season.slot === PREDICTION_SLOT) return createInterviewEachOtherButton(unit.secondProblem);
  return season.slot === DESIGN_REVIEW_SLOT
    ? { action: crossFeatureActions.mock.sketch.id({ problemId: unit.problem }), label: 'Sketch it' }
    : createUnitButton(unit.id);
}

/** Tells an organizer that the schedule's open post is gone. */
export const buildDeletionWarning = ({ id }: DailySchedule): MessageBlock[] => [
  text(
    '⚠ **Someone deleted the open post.** Its answers are kept, and members can still play it with `/daily`.',
  ),
  buttons({ action: dailyActions.repost.id({ scheduleId: id }), label: 'Post it again' }),
];
