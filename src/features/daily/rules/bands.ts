/**
 * Says how a group did in a unit, without letting any member work out another's answer.
 *
 * Assume that a member knows their own answers, who played each post, and the splits. A band that needed all the other
 * answers to be right would give them away. Its limits therefore depend only on who played, and keep a margin: whatever a
 * member answered, any other answer could have been right or wrong.
 */

import { sumBy } from 'es-toolkit';
import { type AnswerSplit, FIRST_BATCH_SIZE } from './split.ts';

/** A unit is `unknown` if it had too few answers to keep them private. */
export type UnitBand = 'weak' | 'mixed' | 'strong' | 'unknown';

interface Answer {
  readonly learner: number;
  readonly isRight: boolean;
}

export interface PostResults {
  readonly split?: AnswerSplit | undefined;
  /** The answers that its split doesn't include. */
  readonly others: readonly Answer[];
}

/** The most right answers that are weak, and the fewest that are strong. */
type Limits = Readonly<Record<'weak' | 'strong', number>>;

const getUsualLimits = (total: number): Limits => ({
  weak: Math.floor((total * 4) / 10),
  strong: Math.ceil((total * 7) / 10),
});

const toBand = (rightCount: number, { weak, strong }: Limits): UnitBand =>
  rightCount <= weak ? 'weak' : rightCount >= strong ? 'strong' : 'mixed';

/** A member with many more answers than the rest leaves no margin, so this tries again with fewer of each member's. */
function decideFromOthers(posts: readonly PostResults[]): UnitBand | undefined {
  // A full batch that got no split was nearly unanimous, so its answers can only be different together.
  const margin = Math.max(
    ...posts.map(({ others: { length } }) => (length >= FIRST_BATCH_SIZE ? length - 2 : 1)),
  );
  const answers = posts.flatMap(({ others }) => others);
  const byMember = [...Map.groupBy(answers, ({ learner }) => learner).values()];
  for (let most = Math.max(...byMember.map(({ length }) => length)); most > 0; most--) {
    const counted = byMember.flatMap((own) => own.slice(-most));
    const usual = getUsualLimits(counted.length);
    const weak = Math.max(usual.weak, most + margin);
    const strong = Math.min(usual.strong, counted.length - most - margin);
    const middleWidth = strong - weak - 1;
    if (middleWidth === 0 || middleWidth >= margin)
      return toBand(counted.filter(({ isRight }) => isRight).length, { weak, strong });
  }
  return undefined;
}

/** Uses the splits or the other answers, whichever are more. With both, a member could subtract the splits. */
export function decideBand(posts: readonly PostResults[]): UnitBand {
  const splits = posts.flatMap(({ split }) => split ?? []);
  const total = sumBy(splits, (split) => split.total);
  const fromSplits =
    total > 0
      ? toBand(
          sumBy(splits, ({ correct }) => correct),
          getUsualLimits(total),
        )
      : 'unknown';
  return total >= sumBy(posts, ({ others }) => others.length)
    ? fromSplits
    : (decideFromOthers(posts) ?? fromSplits);
}
