/**
 * Finds signs of cheating that an administrator may want to ask about. Flags are computed on demand, are
 * never stored, and never affect a result.
 */
import { setImmediate } from 'node:timers/promises';
import { isEarlyRetake } from './eligibility.ts';
import { EXAM_RULES } from './item-selection.ts';
import type { ExamAttempt } from './records.ts';

/**
 * This is three times the adult silent reading speed of 238 words per minute (Brysbaert 2019, "How many words
 * do we read per minute?").
 */
const MAX_WORDS_PER_SECOND = 12;
const MIN_FAST_ANSWERS = 5;
/**
 * Texts are compared by runs of consecutive words (shingles). Texts with fewer than `MIN_SHINGLES` of them
 * may match by chance.
 */
const SHINGLE_WORDS = 4;
const MIN_SHINGLES = 15;
const SIMILARITY_THRESHOLD = 0.6;

export interface SuspectedCheatingFlag {
  readonly learnerId: number;
  readonly occurredAt: number;
  readonly reason: string;
  /** The learner who wrote the similar text first. */
  readonly originalAuthorId?: number;
}

/** Fast answers that are mostly wrong mean that the candidate gave up, so they are not flagged. */
export function flagFastAnswers({ learner, at, items }: ExamAttempt): SuspectedCheatingFlag[] {
  const fast = items.filter(
    (item) => item.answer && item.answer.at - item.at < (1000 * item.wordCount) / MAX_WORDS_PER_SECOND,
  );
  const correctCount = fast.filter(({ answer }) => answer?.right).length;
  if (correctCount < MIN_FAST_ANSWERS || correctCount < 0.6 * fast.length) return [];
  return [
    {
      learnerId: learner,
      occurredAt: at,
      reason: `${fast.length} of ${items.length} answers were submitted faster than the question could be read, and ${correctCount} of them were correct`,
    },
  ];
}

/** Flags an attempt that skipped a waiting period in a way that this workspace did not approve. */
export function flagEarlyRetake(
  attempt: ExamAttempt,
  history: readonly ExamAttempt[],
  scope: string,
): SuspectedCheatingFlag[] {
  const { learner, at } = attempt;
  if (isEarlyRetake(attempt, history))
    return [
      {
        learnerId: learner,
        occurredAt: at,
        reason: 'the exam was retaken on a linked account during the waiting period',
      },
    ];
  const previous = history.find((one) => one.at < at);
  return previous?.cooldownWaiver === 'reset' &&
    previous.scope !== scope &&
    !previous.isUnmanaged &&
    at < previous.at + EXAM_RULES.cooldownMs
    ? [
        {
          learnerId: learner,
          occurredAt: at,
          reason: 'the exam was retaken early after a reset in another server or workspace',
        },
      ]
    : [];
}

function toShingles(text: string): Set<string> {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return new Set(words.slice(SHINGLE_WORDS - 1).map((_, i) => words.slice(i, i + SHINGLE_WORDS).join(' ')));
}

/** Returns the fraction of the shorter text that also occurs in the other (containment, Broder 1997). */
function computeContainment(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  const smallerSize = Math.min(a.size, b.size);
  return smallerSize < MIN_SHINGLES ? 0 : [...a].filter((one) => b.has(one)).length / smallerSize;
}

interface WrittenAnswer {
  readonly learner: number;
  readonly question: string;
  readonly at: number;
  readonly text: string;
}

/** Flags the answers that closely match another learner's earlier one, yielding to the event loop after each. */
export async function flagCopiedAnswers(answers: readonly WrittenAnswer[]): Promise<SuspectedCheatingFlag[]> {
  const flags: SuspectedCheatingFlag[] = [];
  const texts = answers.toSorted((a, b) => a.question.localeCompare(b.question) || a.at - b.at);
  let earlier: { learner: number; question: string; shingles: Set<string> }[] = [];
  for (const { learner, question, at, text } of texts) {
    if (earlier[0]?.question !== question) earlier = [];
    const shingles = toShingles(text);
    const original = earlier.find(
      (one) => computeContainment(one.shingles, shingles) >= SIMILARITY_THRESHOLD,
    );
    if (!original) earlier.push({ learner, question, shingles });
    else if (original.learner !== learner)
      flags.push({
        learnerId: learner,
        occurredAt: at,
        originalAuthorId: original.learner,
        reason: `the written answer to \`${question}\` closely matches an earlier answer`,
      });
    await setImmediate();
  }
  return flags;
}
