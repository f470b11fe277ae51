/** What ends before something new begins: a channel's open post, a unit, and a season that has reached its date. */

import {
  fromStoredResponse,
  getQuestionKindHandler,
  scoreResponse,
} from '../../../content/questions/index.ts';
import { DESIGN_REVIEW_SLOT, type SeasonPost } from '../../season/index.ts';
import { decideBand, type PostResults } from '../rules/bands.ts';
import { type DailyPost, isPostOpen } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyPostingServices } from '../services.ts';
import { findFinale } from '../views/due-time.ts';
import { finale } from '../views/finale.ts';
import { getPostedQuestion } from '../views/find-post.ts';
import { gradeLeftoverAnswers } from './grading.ts';
import { updateSplit } from './split.ts';

/** A channel has one open question, so a post that comes early ends the previous one. Returns that as it was. */
export async function closePreviousPost(
  { schedule, day }: Pick<DailyPost, 'schedule' | 'day'>,
  services: DailyPostingServices,
): Promise<DailyPost | undefined> {
  const { store, now } = services;
  const previous = await store.dailyPosts.findPrevious(schedule, day);
  if (!previous) return undefined;
  if (isPostOpen(previous, now())) await store.dailyPosts.setClosingTime(previous.id, now());
  if (previous.revealedAt === undefined) await gradeLeftoverAnswers(previous, services);
  return previous;
}

/** A puzzle, or a question that code can't grade, has no results. */
async function settleResults(post: DailyPost, services: DailyPostingServices): Promise<PostResults> {
  const { store, learning } = services;
  const question = await getPostedQuestion(post, learning);
  if (!question || getQuestionKindHandler(question).manualGrading) return { others: [] };
  const split = await updateSplit(post, services);
  const others = (await store.dailyPosts.listOutsideSplit(post.id)).flatMap(
    ({ learner, response: stored }) => {
      const response = fromStoredResponse(question, stored);
      if (response.kind === 'removed-option') return [];
      return { learner, isRight: scoreResponse(question, response).outcome === 'right' };
    },
  );
  return { split, others };
}

/**
 * Gives a band to each unit of a schedule's season that has ended without one.
 *
 * @param next The post that is about to be sent. It continues its unit if the season has only moved.
 */
export async function settleUnitBands(
  { id, channelRef }: DailySchedule,
  next: SeasonPost | undefined,
  services: DailyPostingServices,
): Promise<void> {
  const { seasons, dailyPosts } = services.store;
  const startedAt = (await seasons.findBySchedule(id))?.startedAt;
  if (startedAt === undefined) return;
  const posts = await dailyPosts.listSince(channelRef, startedAt);
  for (const [unitId, own] of Map.groupBy(posts, ({ season }) => season?.unitId)) {
    const last = own.at(-1);
    if (!unitId || !last || last.unitBand || (unitId === next?.unitId && !next.isFirst)) continue;
    // A spare day's question is about something else.
    const asked = own.filter(({ season }) => season && season.slot <= DESIGN_REVIEW_SLOT);
    const results = await Promise.all(asked.map((post) => settleResults(post, services)));
    await dailyPosts.setUnitBand(last.id, decideBand(results));
  }
}

/** Stops a schedule whose season has reached its date, and enqueues the finale. Returns whether it had. */
export async function endSeasonIfDue(
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<boolean> {
  const { store, now } = services;
  const { id, channelRef } = schedule;
  const due = await findFinale(schedule, services);
  if (!due || due.at > now()) return false;
  await closePreviousPost({ schedule: id, day: due.day }, services);
  await settleUnitBands(schedule, undefined, services);
  await store.transaction(async () => {
    if (!(await store.schedules.stopIfRunning(id, now()))) return;
    const details = await store.seasons.end(id, now());
    if (details)
      await store.outbox.enqueue({
        kind: finale.name,
        subject: id,
        occasion: String(details.to),
        place: channelRef,
        details,
      });
  });
  return true;
}
