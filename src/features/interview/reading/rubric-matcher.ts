/**
 * Finds the rubric points that a message mentions. It cannot tell whether what was said is true.
 *
 * Each sentence is scored against each point's text, examples, alternatives, term and advice.
 * Measure any change with `npm run -s eval -- rubric`.
 */

import { sum } from 'es-toolkit/math';
import type { InterviewStageId, Problem, RubricPoint } from '../../../content/problems/index.ts';
import type { MatchingMethod } from '../interview.ts';
import { type CandidateSentence, splitSentences } from './sentences.ts';
import {
  type Comparison,
  computeScore,
  createTopicComparer,
  listExamples,
  type TextVectors,
} from './similarity.ts';

export interface MatchingContext {
  readonly stage: InterviewStageId;
  /** The id of the rubric point that the interviewer has just asked about. */
  readonly askedPoint?: string;
}

export interface RubricMatches {
  readonly method: MatchingMethod;
  /** The points and misconceptions that the message mentions, each with the whole sentence that does so best. */
  readonly mentions: readonly { readonly point: string; readonly quote: string }[];
  /** The ids of those points and of any others that it may cover, so that the feedback does not call them missing. */
  readonly possiblyCoveredPoints: readonly string[];
}

/**
 * A logistic regression for each method, fitted on labeled candidate messages and public write-ups. Synonyms,
 * bigrams and negation were tried as features and added nothing.
 */
const WEIGHTS = {
  embeddings: {
    bias: -9.6,
    passageKeywords: 3,
    keywordLead: 2.3,
    exampleCoverage: 2.4,
    sentenceMeaning: 3.8,
    passageMeaning: 4.3,
    context: 1.6,
  },
  keywords: {
    bias: -7.3,
    passageKeywords: 3.7,
    keywordLead: 2.8,
    exampleCoverage: 4.3,
    sentenceMeaning: 0,
    passageMeaning: 0,
    context: 1.9,
  },
} as const;
/** These scores are log-odds. The first balances recall and precision, and the second keeps 95% of made points. */
const MIN_MENTION_SCORE = { embeddings: -0.9, keywords: -1.4 } as const;
const MIN_TOUCH_SCORE = -4.3;

/** People spread a point over several sentences, so a sentence is read within a passage of up to this length. */
const MAX_PASSAGE_WORDS = 100;
/** Only the longest sentences of a message are read, which bounds the work. */
const MAX_SENTENCES = 120;
/** A sentence that seems to mention more points than this is a heap of keywords. */
const MAX_POINTS_PER_SENTENCE = 8;
/** A filler such as "Got it." shares its passage's score, but makes no point. */
const MIN_QUOTE_WORDS = 3;
/** Naming a point's term gives about this much example coverage. */
const MIN_TERM_COVERAGE = 0.4;
/** A sentence that names several terms, with no more than this many words for each, is a list of buzzwords. */
const MAX_WORDS_PER_BUZZWORD = 3;

interface PointTopic {
  readonly point: RubricPoint;
  readonly examples: readonly string[];
}

const listPointTopics = ({ rubric }: Problem): PointTopic[] =>
  rubric.points
    .filter(({ stage }) => stage !== 'clarify')
    .map((point) => ({
      point,
      // A misconception's term and advice describe the truth rather than the false belief.
      examples: [
        point.text,
        ...point.examples,
        ...point.alternatives,
        ...(point.weight === 'misconception' ? [] : [point.term, point.advice]),
      ],
    }));
const compareWithPoints = createTopicComparer(listPointTopics);

/** Lists the texts whose vectors `matchRubricPoints` needs in order to match a message by meaning. */
export const listRubricTexts = (message: string, problem: Problem): string[] => [
  ...listExamples(listPointTopics(problem)),
  ...splitPassages(message).flatMap((passage) => [
    joinSentences(passage),
    ...passage.map(({ text }) => text),
  ]),
];

/** Matches every point outside the `clarify` stage, whose points are matched through the fact sheet instead. */
export function matchRubricPoints(
  message: string,
  problem: Problem,
  context: MatchingContext,
  vectors?: TextVectors,
): RubricMatches {
  const comparison = compareWithPoints(problem, vectors);
  const { method } = comparison;
  const matches = splitPassages(message)
    .flatMap((passage) => measureEvidence(passage, comparison, context))
    .flatMap((evidence) => classifySentence(evidence, method))
    .sort((a, b) => b.score - a.score);
  return {
    method,
    mentions: problem.rubric.points.flatMap((point) => {
      const best = matches.find((match) => match.point === point && match.isMention);
      return best ? { point: point.id, quote: best.sentence.text } : [];
    }),
    possiblyCoveredPoints: [...new Set(matches.map(({ point }) => point.id))],
  };
}

type SentenceEvidence = ReturnType<typeof measureEvidence>[number];

/** Returns the points that a sentence touches, and says which of them it mentions. */
function classifySentence({ sentence, evidence }: SentenceEvidence, method: MatchingMethod) {
  const touched = evidence
    .map(({ point, features }) => ({ point, sentence, score: computeScore(features, WEIGHTS[method]) }))
    .filter(({ score }) => score >= MIN_TOUCH_SCORE)
    .sort((a, b) => b.score - a.score);
  const likely = touched.filter(({ score }) => score >= MIN_MENTION_SCORE[method]);
  // A false belief shares its vocabulary with the point that it gets wrong, so only the closer one counts.
  const mentioned =
    likely[0]?.point.weight === 'misconception'
      ? likely.slice(0, 1)
      : likely.filter(({ point }) => point.weight !== 'misconception');
  const termCount = evidence.filter(({ features }) => features.exampleCoverage >= MIN_TERM_COVERAGE).length;
  const isBuzzwords = termCount > 1 && sentence.wordCount <= termCount * MAX_WORDS_PER_BUZZWORD;
  const isQuotable =
    sentence.isClaim &&
    sentence.wordCount >= MIN_QUOTE_WORDS &&
    !isBuzzwords &&
    mentioned.length <= MAX_POINTS_PER_SENTENCE;
  return touched.map((match) => ({ ...match, isMention: isQuotable && mentioned.includes(match) }));
}

const joinSentences = (passage: readonly CandidateSentence[]): string =>
  passage.map(({ text }) => text).join(' ');

/** Claims and other sentences get separate passages, so that a list of terms lends no weight to a claim. */
function splitPassages(message: string): CandidateSentence[][] {
  const all = splitSentences(message);
  const longest = new Set(all.toSorted((a, b) => b.wordCount - a.wordCount).slice(0, MAX_SENTENCES));
  return [true, false].flatMap((isClaim) => {
    const passages: CandidateSentence[][] = [];
    for (const sentence of all.filter((one) => longest.has(one) && one.isClaim === isClaim)) {
      const last = passages.at(-1);
      if (last && sum([...last, sentence].map(({ wordCount }) => wordCount)) <= MAX_PASSAGE_WORDS)
        last.push(sentence);
      else passages.push([sentence]);
    }
    return passages;
  });
}

/** Returns the regression's features for each sentence of a passage and each point. */
function measureEvidence(
  passage: readonly CandidateSentence[],
  { compare }: Comparison<PointTopic>,
  context: MatchingContext,
) {
  const passageSimilarities = compare(joinSentences(passage));
  return passage.map((sentence) => {
    const similarities = compare(sentence.text);
    const [best = 0, runnerUp = 0] = similarities.map(({ keywords }) => keywords).sort((a, b) => b - a);
    const evidence = similarities.map(
      ({ topic: { point }, keywords, exampleCoverage, centralMeaning }, i) => ({
        point,
        features: {
          passageKeywords: passageSimilarities[i]?.keywords ?? 0,
          // This is negative if the sentence has more keywords of another point.
          keywordLead: keywords - (keywords === best ? runnerUp : best),
          exampleCoverage,
          sentenceMeaning: centralMeaning,
          passageMeaning: passageSimilarities[i]?.centralMeaning ?? 0,
          context: rateContext(point, context),
        },
      }),
    );
    return { sentence, evidence };
  });
}

/** Candidates describe their API, data model and design in any order. */
const DESIGN_STAGES: readonly InterviewStageId[] = ['api', 'data', 'design'];

/** Rates how much the conversation leads one to expect a point, from -1 to 2. The 2 is a guess, not fitted. */
function rateContext(point: RubricPoint, { stage, askedPoint }: MatchingContext): number {
  if (point.id === askedPoint) return 2;
  if (point.stage === stage || [point.stage, stage].every((one) => DESIGN_STAGES.includes(one))) return 1;
  return stage === 'clarify' ? -1 : 0;
}
