/**
 * Finds the clarifying questions in a message, and the facts that answer them. Measure any change with
 * `npm run -s eval -- questions`.
 */

import type { Problem } from '../../../content/problems/index.ts';
import { tokenizeWords } from '../../../content/questions/index.ts';
import { type FactRequest, findFactRequests } from './fact-requests.ts';
import {
  type Comparison,
  computeScore,
  createTopicComparer,
  listExamples,
  type TextVectors,
} from './similarity.ts';

export interface ClarifyingQuestion {
  readonly quote: string;
  /** The ids of the facts that answer it. The list is empty if the fact sheet has no answer. */
  readonly factIds: readonly string[];
  /** If no fact answers it, the ids of those that came close, for the candidate to choose from. */
  readonly nearbyFactIds?: readonly string[];
  /** True for a note or an assumption, which only touches on the facts. */
  readonly isRemark?: true;
}

/** The weights are tuned on labeled questions. A fact that scores below zero does not answer the question. */
const WEIGHTS = {
  embeddings: {
    bias: -15.5,
    keywords: 1.1,
    exampleCoverage: 5.3,
    textCoverage: 6.6,
    nearestMeaning: 12.3,
    centralMeaning: 5.9,
  },
  keywords: {
    bias: -6.9,
    keywords: 5.5,
    exampleCoverage: 9,
    textCoverage: 3.5,
    nearestMeaning: 0,
    centralMeaning: 0,
  },
} as const;
/**
 * Two kinds of text need a closer match. Answering a remark, which was not a question, is worse than missing it. And
 * there is no end to the features that someone can ask about, so the sheet often has their words but not their answer.
 */
const MIN_CLOSE_SCORE = 1.5;
/** Matches a question about what someone can do, such as “Can a guest bring a pet?” */
const FEATURE_QUESTION =
  /(?:^|[,:] |\b(?:and|also|so) )(?:can|could|may) (?!(?:we|i|you|it|there)\b)|(?<!\b(?:we|i) (?:be )?)\b(?:able|allowed|possible) to\b/i;
/** Words that are scattered over a fact's examples can add up to a good score, although no example says what was asked. */
const MIN_EXAMPLE_COVERAGE = 0.24;
/** A second fact is added if it scores nearly as well as the first. */
const MAX_RUNNER_UP_GAP = 0.7;
/** Keywords can't tell a paraphrase from a coincidence, so a weaker match is offered by its subject instead of being told. */
const MIN_NEARBY_SCORE = -3.5;
const MAX_NEARBY_FACTS = 3;

/** These compete with the facts, so that small talk and requests for the solution get no fact. */
const OFF_TOPIC_EXAMPLES = [
  [
    'What is the correct answer?',
    'Is my answer right?',
    'Can you tell me the solution?',
    'How would you design or solve this yourself?',
    'Which architecture would you choose?',
    'What should I say or pick?',
    'Please show me an ideal diagram.',
    'Can you write or draw it for me?',
    'Can I get a hint?',
  ],
  [
    'How am I doing?',
    'Did I pass the interview?',
    'What is my score?',
    'How much time do we have left?',
    'What happens in the next round?',
    'Can I ask a few questions?',
    'Can we take a break?',
    'Can you see my screen or hear me?',
  ],
  [
    'Hi, how are you today?',
    'What is your name?',
    'Are you a bot?',
    'What is the weather like?',
    'What is your favorite food, movie or joke?',
    'Do you like your job?',
    'Which editor do you prefer?',
    'What is the salary?',
    'Who won the game?',
  ],
  [
    'OK, thanks.',
    'Got it, that makes sense.',
    'Sorry, one moment.',
    'Let me think.',
    'Great, that helps.',
    'Hello.',
    'I have some questions first.',
    'I feel nervous.',
  ],
];

interface FactTopic {
  /** The fact's id, which a group of off-topic or unspecified subjects does not have. */
  readonly id?: string;
  readonly examples: readonly string[];
}

/** A fact's id is an example too, because it is the usual name of the topic, which the questions often only paraphrase. */
const listFactTopics = ({ factSheet }: Problem): FactTopic[] => [
  ...factSheet.facts.map(({ id, questions, keywords, answer }) => ({
    id,
    examples: [answer, ...questions, ...keywords, id.replaceAll('-', ' ')],
  })),
  ...[...OFF_TOPIC_EXAMPLES, factSheet.unspecified]
    .filter(({ length }) => length > 0)
    .map((examples) => ({ examples })),
];
const compareWithFacts = createTopicComparer(listFactTopics);

export const listFactExamples = (problem: Problem): string[] => listExamples(listFactTopics(problem));

/** Lists the texts whose vectors `findClarifyingQuestions` needs in order to match a message by meaning. */
export function listFactTexts(message: string, problem: Problem): string[] {
  const quotes = findFactRequests(message).map(({ quote }) => quote);
  return quotes.length === 0 ? [] : [...listFactExamples(problem), ...quotes];
}

/** Returns the questions in order, each with at most two facts. `fact-requests.ts` says what counts as a question. */
export function findClarifyingQuestions(
  message: string,
  problem: Problem,
  vectors?: TextVectors,
): ClarifyingQuestion[] {
  const requests = findFactRequests(message);
  if (requests.length === 0) return [];
  const comparison = compareWithFacts(problem, vectors);
  const questions: ClarifyingQuestion[] = [];
  for (const request of requests) {
    const ranked = rankFacts(request.quote, comparison);
    const factIds = chooseFacts(request, ranked);
    const nearbyFactIds = factIds.length > 0 ? [] : listNearbyFacts(ranked);
    const hasNewFact = factIds.some((id) => !questions.some((earlier) => earlier.factIds.includes(id)));
    if (request.isQuestion) questions.push({ quote: request.quote, factIds, nearbyFactIds });
    else if (hasNewFact) questions.push({ quote: request.quote, factIds, isRemark: true });
  }
  return questions;
}

const normalize = (text: string): string =>
  tokenizeWords(text)
    .map(({ stem }) => stem)
    .join(' ');

type RankedFact = FactTopic & { readonly score: number; readonly isScattered: boolean };

const rankFacts = (quote: string, { method, compare }: Comparison<FactTopic>): RankedFact[] =>
  compare(quote)
    .map(({ topic, ...features }) => ({
      ...topic,
      score: computeScore(features, WEIGHTS[method]),
      isScattered: method === 'keywords' && features.exampleCoverage < MIN_EXAMPLE_COVERAGE,
    }))
    .filter(({ score }) => score >= MIN_NEARBY_SCORE)
    .sort((a, b) => b.score - a.score);

function chooseFacts({ quote, isQuestion }: FactRequest, ranked: readonly RankedFact[]): string[] {
  const [best] = ranked;
  if (!best?.id) return [];
  // A question that the fact sheet lists word for word gets exactly the facts that list it.
  const wording = normalize(quote);
  const listing = ranked.filter(({ examples }) => examples.some((one) => normalize(one) === wording));
  const needsCloseMatch = !isQuestion || FEATURE_QUESTION.test(quote);
  const minScore = Math.max(needsCloseMatch ? MIN_CLOSE_SCORE : 0, best.score - MAX_RUNNER_UP_GAP);
  const chosen =
    listing.length > 0
      ? listing
      : ranked.filter(({ score, isScattered }) => score >= minScore && !isScattered);
  return chosen.slice(0, 2).flatMap(({ id }) => id ?? []);
}

const listNearbyFacts = (ranked: readonly RankedFact[]): string[] =>
  ranked.slice(0, MAX_NEARBY_FACTS).flatMap(({ id }) => id ?? []);
