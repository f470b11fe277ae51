/** Reads rows of the review log, from which all other practice data is derived. */

import { equalsPlaceholder, omitNulls, prepareQuery, type RowOf } from '../../../infra/db/sql/index.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import type { Review } from '../rules/answer-log.ts';

export type ReviewRow = RowOf<typeof reviewTables, 'reviews'>;

export const selectReview = prepareQuery((db) => {
  const { reviews } = reviewTables(db);
  return db.select().from(reviews).where(equalsPlaceholder(reviews.id));
});

export const rowToReview = (row: ReviewRow): Review => ({
  // The boards have no use for grades and cards, so the table leaves their types to this feature.
  ...omitNulls({
    ...(row as ReviewRow & Pick<Review, 'grade' | 'derivedGrade' | 'cardBefore'>),
    channel: row.channel || null,
  }),
  // Null is a valid response, so this property is never omitted.
  response: row.response,
});
