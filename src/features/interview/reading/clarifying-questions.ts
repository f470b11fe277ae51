/**
 * Finds the clarifying questions in a message, and the facts that answer them. Measure any change with
 * `npm run -s eval -- questions`.
 */

import type { InterviewStageId, Problem } from '../../../content/problems/index.ts';
import { tokenizeWords } from '../../../content/questions/index.ts';
import { type FactRequest, findFactRequests } from './fact-requests.ts';
import {
  type Comparison,
  computeScore,
  createTopicComparer,
  listExamples,
  type TextVectors,
} from './similarity.ts';

interface MatchingContext {
  readonly stage: InterviewStageId;
}

export interface ClarifyingQuestion {
  readonly quote: string;
  /** The ids of the facts that answer it. The list is empty if the fact sheet has no answer. */
  readonly factIds: readonly string[];
  /** True for a note or an assumption, which only touches on the facts. */
  readonly isRemark?: true;
}

/** The weights are tuned on labeled questions. A fact that scores below zero does not answer the question. */
const WEIGHTS = {
  embeddings: {
    bias: -6.7,
    keywords: 0.7,
    exampleCoverage: 0,
    textCoverage: 3.6,
    nearestMeaning: 7.5,
    centralMeaning: 7.5,
  },
  keywords: {
    bias: -3.2,
    keywords: 2.5,
    exampleCoverage: 4,
    textCoverage: 4.2,
    nearestMeaning: 0,
    centralMeaning: 0,
  },
} as const;
/** Answering something that was not a question is worse than missing it, so a remark needs a closer match. */
const MIN_REMARK_SCORE = 1.5;
/** A second fact is added if it scores nearly as well as the first. */
const MAX_RUNNER_UP_GAP = 0.7;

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
  /** The fact's id, which an off-topic group does not have. */
  readonly id?: string;
  readonly examples: readonly string[];
}

/** A fact's id is an example too, because it is the usual name of the topic, which the questions often only paraphrase. */
const listFactTopics = ({ factSheet }: Problem): FactTopic[] => [
  ...factSheet.facts.map(({ id, questions, answer }) => ({
    id,
    examples: [...questions, answer, id.replaceAll('-', ' ')],
  })),
  ...OFF_TOPIC_EXAMPLES.map((examples) => ({ examples })),
];
const compareWithFacts = createTopicComparer(listFactTopics);

export const listFactExamples = (problem: Problem): string[] => listExamples(listFactTopics(problem));

/** Lists the texts whose vectors `findClarifyingQuestions` needs in order to match a message by meaning. */
export function listFactTexts(message: string, problem: Problem, { stage }: MatchingContext): string[] {
  const quotes = findFactRequests(message, stage).map(({ quote }) => quote);
  return quotes.length === 0 ? [] : [...listFactExamples(problem), ...quotes];
}

/** Returns the questions in order, each with at most two facts. `fact-requests.ts` says what counts as a question. */
export function findClarifyingQuestions(
  message: string,
  problem: Problem,
  { stage }: MatchingContext,
  vectors?: TextVectors,
): ClarifyingQuestion[] {
  const requests = findFactRequests(message, stage);
  if (requests.length === 0) return [];
  const comparison = compareWithFacts(problem, vectors);
  const questions: ClarifyingQuestion[] = [];
  for (const request of requests) {
    const factIds = chooseFacts(request, comparison);
    const hasNewFact = factIds.some((id) => !questions.some((earlier) => earlier.factIds.includes(id)));
    if (request.isQuestion) questions.push({ quote: request.quote, factIds });
    else if (hasNewFact) questions.push({ quote: request.quote, factIds, isRemark: true });
  }
  return questions;
}

const normalize = (text: string): string =>
  tokenizeWords(text)
    .map(({ stem }) => stem)
    .join(' ');

function chooseFacts(
  { quote, isQuestion }: FactRequest,
  { method, compare }: Comparison<FactTopic>,
): string[] {
  const ranked = compare(quote)
    .map(({ topic, ...features }) => ({ ...topic, score: computeScore(features, WEIGHTS[method]) }))
    .filter(({ score }) => score >= (isQuestion ? 0 : MIN_REMARK_SCORE))
    .sort((a, b) => b.score - a.score);
  const [best] = ranked;
  if (!best?.id) return [];
  // A question that the fact sheet lists word for word gets exactly the facts that list it.
  const wording = normalize(quote);
  const listing = ranked.filter(({ examples }) => examples.some((one) => normalize(one) === wording));
  const chosen =
    listing.length > 0 ? listing : ranked.filter(({ score }) => best.score - score <= MAX_RUNNER_UP_GAP);
  return chosen.slice(0, 2).flatMap(({ id }) => id ?? []);
}
