/**
 * Records answers. Each one adds a row to the review log and updates its card and the day's activity.
 * A group of answers from different learners needs no more statements than a single answer, and the result is the same
 * as if they had been recorded one after another.
 */

import { DAY_MS } from '@quorum/util';
import { getTableColumns, sql } from 'drizzle-orm';
import { lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  buildBatchTableSql,
  fetchFirstRowOrThrow,
  inlineSqlNumber,
  insertBatchInto,
  pipelineQueries,
  prepareBatchQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import type { EarlierCredit, PointRule } from '../../leaderboard/index.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import type {
  AnswerGradeAndPoints,
  FsrsCardState,
  NewAnswer,
  PriorAnswerState,
  Review,
} from '../rules/answer-log.ts';
import { addToDailyActivity } from './activity.ts';
import { cardTables, saveCards } from './cards.ts';
import { rowToReview, selectReview } from './reviews.ts';

/** Limits span a week, and a weekly post can be answered a week after the time that its points count for. */
const RECENT_CREDITS_MS = 15 * DAY_MS;

/** An answer, and the function that decides its grade, card and points, given the learner's recent credits in its scope. */
export type AnswerSubmission = readonly [
  NewAnswer,
  (history: PriorAnswerState, earlier: readonly EarlierCredit[]) => AnswerGradeAndPoints,
];

export interface RecordAnswerResult {
  readonly review: Review;
  readonly isNew: boolean;
}

interface NewReview {
  readonly review: Omit<Review, 'id'>;
  readonly card?: FsrsCardState;
}

/** Either a review to insert, or the ID of the review that already records the same answer. */
type Outcome = NewReview | number;

const isNewReview = (outcome: Outcome) => typeof outcome !== 'number';

/** Records a group of answers and returns a result for each, in the same order. */
export async function recordAnswers(
  tx: Transaction,
  submissions: readonly AnswerSubmission[],
): Promise<RecordAnswerResult[]> {
  const answers = submissions.map(([answer]) => answer);
  const [firstBatch = [], ...laterBatches] = splitIntoIndependentBatches(submissions);
  const [, firstOutcomes] = await pipelineQueries([
    lockLearners(
      tx,
      answers.map(({ learner }) => learner),
    ),
    decideOutcomes(tx, firstBatch),
  ]);
  const results = await writeOutcomes(tx, firstOutcomes);
  for (const batch of laterBatches)
    results.push(...(await writeOutcomes(tx, await decideOutcomes(tx, batch))));
  return results;
}

/** Starts a new batch wherever a learner, event or session item repeats, because that answer must see the earlier one. */
function splitIntoIndependentBatches(submissions: readonly AnswerSubmission[]): AnswerSubmission[][] {
  let batch: AnswerSubmission[] = [];
  const batches = [batch];
  const keysInBatch = new Set<number | string>();
  for (const submission of submissions) {
    const [{ learner, eventKey, session, position }] = submission;
    const keys = [learner, eventKey, ...(session === undefined ? [] : [`${session} ${position}`])];
    if (keys.some((key) => keysInBatch.has(key))) {
      batch = [];
      batches.push(batch);
      keysInBatch.clear();
    }
    for (const key of keys) keysInBatch.add(key);
    batch.push(submission);
  }
  return batches;
}

const parseCredits = (text: string): EarlierCredit[] =>
  text.split(',').map((credit) => {
    const [pointRule, creditedAt, points] = credit.split(' ');
    return { pointRule: pointRule as PointRule, creditedAt: Number(creditedAt), points: Number(points) };
  });

/** Selects everything that the outcome of each answer depends on. */
const selectContexts = prepareBatchQuery((db) => {
  const { cards } = cardTables(db);
  const { reviews } = reviewTables(db);
  const { learner, question, eventKey, session, position, scope, at } = reviews;
  const columns = { ordinal: position, learner, question, eventKey, session, position, scope, at };
  const { learner: _learner, question: _question, topic: _topic, ...card } = getTableColumns(cards);
  return db
    .select({
      index: sql`batch.ordinal`.mapWith(Number),
      existingId: sql`coalesce((select id from reviews where "eventKey" = batch."eventKey"),
        (select id from reviews where session = batch.session and position = batch.position))`.mapWith(
        (id): number | null => Number(id),
      ),
      card,
      // This is null if the question was never answered. `id + 0` keeps Postgres from scanning the log in key order.
      wasLastUndone: sql`(select "undoneAt" is not null from reviews
        where learner = batch.learner and question = batch.question order by id + 0 desc limit 1)`.mapWith(
        Boolean,
      ),
      credits:
        sql`(select string_agg("pointRule" || ' ' || "creditedAt" || ' ' || case when "undoneAt" is null then points else 0 end, ',')
        from reviews where learner = batch.learner and at > batch.at - ${inlineSqlNumber(RECENT_CREDITS_MS)}
          and scope = batch.scope and "pointRule" is not null)`.mapWith((text): EarlierCredit[] | null =>
          parseCredits(text),
        ),
    })
    .from(buildBatchTableSql(db, columns))
    .leftJoin(cards, sql`cards.learner = batch.learner and cards.question = batch.question`);
});

async function decideOutcomes(tx: Transaction, batch: readonly AnswerSubmission[]): Promise<Outcome[]> {
  const rows = await selectContexts(
    tx,
    batch.map(([answer], ordinal) => ({ ...answer, ordinal })),
  );
  const contexts = new Map(rows.map((row) => [row.index, row]));
  return batch.map(([answer, decide], index) => {
    const context = contexts.get(index);
    if (!context) throw new Error('the context of an answer is missing');
    if (context.existingId !== null) return context.existingId;
    const prior = {
      card: context.card ?? undefined,
      isFirstAttempt: context.wasLastUndone === null,
      wasUndone: context.wasLastUndone === true,
    };
    const { card, grade, points, pointRule, creditedAt = answer.at } = decide(prior, context.credits ?? []);
    const review = {
      ...answer,
      grade,
      derivedGrade: grade,
      points,
      ...(points > 0 && { pointRule, creditedAt }),
      ...(prior.card && { cardBefore: prior.card }),
    };
    return { review, card };
  });
}

const insertReviews = prepareBatchQuery((db) => {
  const { reviews } = reviewTables(db);
  return insertBatchInto(db, reviews).returning({ id: reviews.id, learner: reviews.learner });
});

async function writeOutcomes(tx: Transaction, outcomes: readonly Outcome[]): Promise<RecordAnswerResult[]> {
  const newReviews = outcomes.filter(isNewReview);
  const rows = newReviews.map(({ review }) => ({
    ...review,
    channel: review.channel ?? '',
    undoneAt: null,
  }));
  const cards = newReviews.flatMap(({ review: { learner, question, topic }, card }) =>
    card ? [{ ...card, learner, question, topic }] : [],
  );
  const [inserted] = await pipelineQueries([
    insertReviews(tx, rows),
    saveCards(tx, cards),
    addToDailyActivity(tx, rows),
  ]);
  // A batch has at most one answer per learner.
  const idsByLearner = new Map(inserted.map(({ learner, id }) => [learner, id]));
  return pipelineQueries(
    outcomes.map(async (outcome) => {
      if (!isNewReview(outcome))
        return {
          review: rowToReview(await fetchFirstRowOrThrow(selectReview(tx, { id: outcome }))),
          isNew: false,
        };
      const id = idsByLearner.get(outcome.review.learner);
      if (id === undefined) throw new Error('a review was not inserted');
      return { review: { ...outcome.review, id }, isNew: true };
    }),
  );
}
