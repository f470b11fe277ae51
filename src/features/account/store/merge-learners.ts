import { and, eq, getTableColumns, inArray, ne, sql } from 'drizzle-orm';
import type { PgTable } from 'drizzle-orm/pg-core';
import {
  type LearnerRow,
  learnerTables,
  selectLearner,
  updateLearner,
} from '../../../infra/db/repositories/learners.ts';
import {
  fetchFirstRow,
  listUniqueKeys,
  lockRowsForDelete,
  pipelineQueries,
  type TableGroup,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { withdrawThreadAnswers } from '../../daily/store/discussions.ts';
import { markLearnerPostsStale } from '../../daily/store/stale-messages.ts';
import { teamQuestionTables } from '../../daily/store/team-questions.ts';
import { mergeBugHuntSolutions } from '../../exercises/store/bug-hunt-solutions.ts';
import { interviewPreferences } from '../../interview/rules/preferences.ts';
import { markLearnerCardsStale } from '../../interview/store/lobbies.ts';
import { mergeWithinLimits, reducePoints } from '../../leaderboard/store/merge.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import type { ReplayedCardHistory, Review } from '../../practice/rules/answer-log.ts';
import { rebuildDailyActivity } from '../../practice/store/activity.ts';
import { cardTables, deleteCard, saveCards } from '../../practice/store/cards.ts';
import { rowToReview } from '../../practice/store/reviews.ts';
import { preparePuzzlePlayMerge } from '../../puzzles/store/plays.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import { assistantTokenTables } from './assistant-tokens.ts';
import { guestSessionTables } from './guest-sessions.ts';
import { mergeWebMembers } from './merge-web-members.ts';
import { deleteRepliesThatMayName } from './privacy.ts';
import { recomputeAnswerDates } from './recount.ts';

/** The source learner is merged into the target and then deleted. */
interface LearnerMergePair {
  readonly targetId: number;
  readonly sourceId: number;
}

/** What every feature has declared. `src/app/store` collects it. */
export interface MergeRules {
  readonly allTables: TableGroup;
  mergePreferences(target: LearnerRow, source: LearnerRow): LearnerRow['preferences'];
}

/** Recomputes a question's card and points from its reviews. */
export type Replay = (reviews: readonly Review[]) => ReplayedCardHistory;

/**
 * Merges two learners, with all of their data, into one. Every table with a `learner` column goes through
 * `reassignRows`, so only one that needs another rule is named here.
 *
 * @returns False if either of them no longer exists.
 */
export async function mergeLearners(
  tx: Transaction,
  { allTables, mergePreferences }: MergeRules,
  pair: LearnerMergePair,
  replay: Replay,
  toLocalDate: (timezone: string, at: number) => string,
): Promise<boolean> {
  const { learners } = learnerTables(tx);
  const { targetId, sourceId } = pair;
  const ids = [targetId, sourceId];
  await lockRowsForDelete(tx, learners.id, ids);
  const [target, source] = await pipelineQueries(ids.map((id) => fetchFirstRow(selectLearner(tx, { id }))));
  if (!target || !source) return false;
  const timezone = target.timezone ?? source.timezone;
  for (const learner of [target, source]) {
    if (learner.timezone === null && timezone !== null)
      await recomputeAnswerDates(tx, learner.id, (at) => toLocalDate(timezone, at));
    await markLearnerPostsStale(tx, learner.id);
    await markLearnerCardsStale(tx, learner.id);
  }

  // A session or token from before the merge must not open the other account's history.
  const { guestSessions } = guestSessionTables(tx);
  await tx.delete(guestSessions).where(inArray(guestSessions.learner, ids));
  const { assistantTokens } = assistantTokenTables(tx);
  await tx.delete(assistantTokens).where(inArray(assistantTokens.learner, ids));

  await mergeWithinLimits(tx, ids, () => mergeReviewLogs(tx, pair, replay));
  // A question stays suppressed if either learner has suppressed it.
  await tx.execute(sql`update question_reports set "isSetAside" = 1 where learner = ${targetId}
    and question in (select question from question_reports where learner = ${sourceId} and "isSetAside" = 1)`);
  // If both answered the same daily question, the graded answer wins, or else the earlier one.
  await tx.execute(sql`delete from daily_answers where learner in ${ids} and exists (
    select 1 from daily_answers other
    where other."postId" = daily_answers."postId" and other.learner in ${ids} and other.learner <> daily_answers.learner
      and (other.session is null, other.at, other.learner) < (daily_answers.session is null, daily_answers.at, daily_answers.learner))`);
  await preparePuzzlePlayMerge(tx, targetId, sourceId);
  await mergeBugHuntSolutions(tx, targetId, sourceId);
  await tx.execute(sql`insert into design_answer_views (learner, problem, "followUp", at)
    select ${targetId}, problem, "followUp", at from design_answer_views where learner = ${sourceId}
    on conflict (learner, problem, "followUp") do update set at = excluded.at where excluded.at > design_answer_views.at`);
  await tx.execute(sql`insert into page_views (learner, lesson, page, at, "firstAt")
    select ${targetId}, lesson, page, at, "firstAt" from page_views where learner = ${sourceId}
    on conflict (learner, lesson, page) do update
    set at = excluded.at, "firstAt" = coalesce(page_views."firstAt", page_views.at) where excluded.at > page_views.at`);
  await tx.execute(sql`insert into learner_model_usage (learner, counter, tokens, "noticeEvent", at)
    select ${targetId}, counter, tokens, "noticeEvent", at from learner_model_usage where learner = ${sourceId}
    on conflict (learner, counter) do update set tokens = learner_model_usage.tokens + excluded.tokens`);
  const { teamQuestions } = teamQuestionTables(tx);
  await tx.update(teamQuestions).set({ author: targetId }).where(eq(teamQuestions.author, sourceId));
  await mergeSchedules(tx, pair);
  await mergeWebMembers(tx, allTables, targetId, sourceId);

  for (const table of Object.values(allTables(tx)))
    if ('learner' in getTableColumns(table)) await reassignRows(tx, table, pair);
  await saveDisplacedTexts(tx, target, source);
  await rebuildDailyActivity(tx, targetId);

  await updateLearner(tx, targetId, {
    timezone,
    // A learner who asked to be hidden on one platform is hidden on all of them.
    hidden: target.hidden || source.hidden,
    interviewDate: target.interviewDate ?? source.interviewDate,
    easyDays: target.easyDays.length > 0 ? target.easyDays : source.easyDays,
    createdAt: Math.min(target.createdAt, source.createdAt),
    preferences: mergePreferences(target, source),
  });
  if (target.hidden !== source.hidden) {
    await deleteRepliesThatMayName(tx, targetId, ['share']);
    await withdrawThreadAnswers(tx, targetId);
  }
  await tx.delete(learners).where(eq(learners.id, sourceId));
  return true;
}

/** Gives the source's rows to the target. Where the target already has a row with the same unique key, that row wins. */
async function reassignRows(
  tx: Transaction,
  table: PgTable,
  { targetId, sourceId }: LearnerMergePair,
): Promise<void> {
  const freeKeyConditions = listUniqueKeys(tx, table)
    .filter(({ columns }) => columns.includes('learner'))
    .map(({ columns, where = sql`true` }) => {
      const key = columns.map((name) => (name === 'learner' ? sql`0` : sql.identifier(name)));
      const takenKeys = sql`select ${sql.join(key, sql`, `)} from ${table} where learner = ${targetId} and (${where})`;
      // A key with a null in it conflicts with nothing, and comparing it gives null rather than false.
      return sql`((${where}) and ${key} in (${takenKeys})) is not true`;
    });
  await tx.execute(
    sql`update ${table} set learner = ${targetId} where ${and(sql`learner = ${sourceId}`, ...freeKeyConditions)}`,
  );
}

/** Where both learners have a focus, or wrote about the same post or question, the source's text becomes a draft of the target's. */
async function saveDisplacedTexts(tx: Transaction, target: LearnerRow, source: LearnerRow): Promise<void> {
  const [targetId, sourceId] = [target.id, source.id];
  const [keptFocus, focus = keptFocus] = [
    interviewPreferences.of(target).focus,
    interviewPreferences.of(source).focus,
  ];
  const displacedFocus = keptFocus && focus !== keptFocus ? focus : '';
  await tx.execute(sql`insert into drafts (learner, name, version, at, size, text)
    select ${targetId}, name, ${`linked-${sourceId}`}, at, length(text), text from (
      select 'linked/answer/' || "postId" as name, at, text from written_answers where learner = ${sourceId}
      union all
      select 'linked/report/' || question, at, note from question_reports where learner = ${sourceId}
      union all
      select 'linked/focus', "createdAt", cast(${displacedFocus} as text) from learners where id = ${sourceId}
    ) displaced where text <> ''
    on conflict do nothing`);
}

async function mergeReviewLogs(tx: Transaction, pair: LearnerMergePair, replay: Replay): Promise<void> {
  const { reviews } = reviewTables(tx);
  const { cards } = cardTables(tx);
  const selectQuestions = (learner: number) =>
    tx.select({ question: reviews.question }).from(reviews).where(eq(reviews.learner, learner));
  const answeredByBoth = await selectQuestions(pair.targetId).intersect(selectQuestions(pair.sourceId));
  for (const table of [reviews, cards]) await reassignRows(tx, table, pair);
  await pipelineQueries(
    answeredByBoth.map(({ question }) => replayQuestion(tx, pair.targetId, question, replay)),
  );
}

/** Recomputes a question's points, its card and the state that an undo restores, from the merged log. */
async function replayQuestion(
  tx: Transaction,
  learner: number,
  question: string,
  replay: Replay,
): Promise<void> {
  const { reviews } = reviewTables(tx);
  const rows = await tx
    .select()
    .from(reviews)
    .where(and(eq(reviews.learner, learner), eq(reviews.question, question)))
    // `id + 0` keeps Postgres from scanning the whole log in primary key order.
    .orderBy(sql`id + 0`);
  const { card, reviews: replayed } = replay(rows.map(rowToReview));
  for (const { id, points, cardBefore = null } of replayed) {
    await tx.update(reviews).set({ cardBefore }).where(eq(reviews.id, id));
    await reducePoints(tx, id, points);
  }
  const latest = rows.at(-1);
  if (card && latest) await saveCards(tx, [{ ...card, learner, question, topic: latest.topic }]);
  else await deleteCard(tx, learner, question);
}

/** Keeps one personal schedule of each kind. A running one is preferred, and then the target's. */
async function mergeSchedules(tx: Transaction, { targetId, sourceId }: LearnerMergePair): Promise<void> {
  const { schedules } = scheduleTables(tx);
  for (const kind of ['personal', 'reminder'] as const) {
    const belongsToEither = inArray(schedules.targetKey, [`${kind} ${targetId}`, `${kind} ${sourceId}`]);
    const rows = await tx.select().from(schedules).where(belongsToEither).orderBy(schedules.owner);
    const survivor = rows.find(({ nextDueAt }) => nextDueAt !== null) ?? rows[0];
    if (!survivor) continue;
    await tx.delete(schedules).where(and(belongsToEither, ne(schedules.id, survivor.id)));
    await tx
      .update(schedules)
      .set({ owner: targetId, targetKey: `${kind} ${targetId}` })
      .where(belongsToEither);
  }
  await tx.update(schedules).set({ creator: targetId }).where(eq(schedules.creator, sourceId));
}
