/**
 * Decides whether the course covers a question, by weighing the evidence for a lesson against the evidence for another
 * subject. Words that are neither, such as small talk, have little effect.
 */

interface RelevanceEvidence {
  /** The keyword score of the best passage. */
  readonly passageScore: number;
  /** The highest `vocabulary` score of any lesson. */
  readonly vocabulary: number;
  /** The weighted number of words that belong to the best lesson's name or glossary terms. */
  readonly termWords: number;
  /** The weighted number of terms from subjects that the course doesn't teach. */
  readonly otherTerms: number;
  /** The cosine similarity of the closest passage. It is absent without the model. */
  readonly similarity?: number;
}

/**
 * The weights of two logistic regressions on the tuning sets in `tests/fixtures/search-queries`. Each `minLogOdds` is
 * below zero, because declining a real question is worse than answering a stray one with a warning.
 */
const REGRESSIONS = {
  keywords: {
    intercept: -5.16,
    passage: 1.78,
    vocabulary: 0.69,
    termWords: 1.48,
    otherTerms: -3.65,
    similarity: 0,
    minLogOdds: -0.9,
  },
  meaning: {
    intercept: -8.01,
    passage: 1.17,
    vocabulary: 0.54,
    termWords: 1.25,
    otherTerms: -3.21,
    similarity: 10.66,
    minLogOdds: -1.3,
  },
};
const MIN_CLOSE_LOG_ODDS = 1;
/** A long question can list its whole tech stack and still be on topic. */
const MAX_OTHER_TERMS = 2;

/** A `loose` match gets an answer with a warning. */
export function rateRelevance(evidence: RelevanceEvidence): 'close' | 'loose' | 'none' {
  const weights = evidence.similarity === undefined ? REGRESSIONS.keywords : REGRESSIONS.meaning;
  const logOdds =
    weights.intercept +
    weights.passage * Math.log1p(evidence.passageScore) +
    weights.vocabulary * evidence.vocabulary +
    weights.termWords * evidence.termWords +
    weights.otherTerms * Math.min(evidence.otherTerms, MAX_OTHER_TERMS) +
    weights.similarity * (evidence.similarity ?? 0);
  if (logOdds >= MIN_CLOSE_LOG_ODDS) return 'close';
  return logOdds >= weights.minLogOdds ? 'loose' : 'none';
}
