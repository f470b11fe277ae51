/**
 * Decides whether the course covers a question, by weighing the evidence for a lesson against the evidence for another
 * subject. Words that are neither, such as small talk, have little effect.
 */

interface WordUsage {
  readonly keyness: number;
  readonly passageCount: number;
  /** Per million spoken words. */
  readonly everydayRate: number;
}

interface RelevanceEvidence {
  /** The words of the question that the course uses. */
  readonly words: readonly WordUsage[];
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
 * below zero, because declining a real question is worse than offering titles for a stray one.
 */
const REGRESSIONS = {
  keywords: {
    intercept: -7.03,
    passage: 2.06,
    vocabulary: 0.68,
    termWords: 1.52,
    otherTerms: -3.28,
    jargon: 0.14,
    rareWords: 0.9,
    fillerWords: 0.55,
    similarity: 0,
    minLogOdds: -0.95,
  },
  meaning: {
    intercept: -10.43,
    passage: 1.44,
    vocabulary: 0.46,
    termWords: 1.19,
    otherTerms: -2.84,
    jargon: 0.09,
    rareWords: 1.17,
    fillerWords: 0.65,
    similarity: 12.49,
    minLogOdds: -0.8,
  },
};
const MIN_CLOSE_LOG_ODDS = 1;
/** A long question can list its whole tech stack and still be on topic. */
const MAX_OTHER_TERMS = 2;

const isJargon = ({ everydayRate }: WordUsage) => everydayRate < 1;
const isRare = ({ passageCount, everydayRate }: WordUsage) => passageCount < 6 && everydayRate < 30;
const isFiller = ({ keyness, everydayRate }: WordUsage) => keyness < 0 && everydayRate > 100;

/** A `loose` match needs a better answer than a `close` one before that answer is quoted. */
export function rateRelevance(evidence: RelevanceEvidence): 'close' | 'loose' | 'none' {
  const weights = evidence.similarity === undefined ? REGRESSIONS.keywords : REGRESSIONS.meaning;
  const logOdds =
    weights.intercept +
    weights.passage * Math.log1p(evidence.passageScore) +
    // Rare words and filler lower the passage's score, because no passage has them all. These two make up for that.
    weights.rareWords * evidence.words.filter(isRare).length +
    weights.fillerWords * evidence.words.filter(isFiller).length +
    weights.jargon * Math.max(0, ...evidence.words.filter(isJargon).map(({ keyness }) => keyness)) +
    weights.vocabulary * evidence.vocabulary +
    weights.termWords * evidence.termWords +
    weights.otherTerms * Math.min(evidence.otherTerms, MAX_OTHER_TERMS) +
    weights.similarity * (evidence.similarity ?? 0);
  if (logOdds >= MIN_CLOSE_LOG_ODDS) return 'close';
  return logOdds >= weights.minLogOdds ? 'loose' : 'none';
}
