/** Reads a candidate's message before the state machine sees it, because matching by meaning is asynchronous. */

import type { Problem } from '../../../content/problems/index.ts';
import type { EmbeddingModel } from '../../../infra/embeddings/index.ts';
import type { LanguageModel } from '../../../infra/llm/index.ts';
import { detectIntent } from '../conversation/intents.ts';
import { formatOpenQuestion } from '../conversation/questions.ts';
import { getQuestionPointId, type InterviewState, isPointChecked } from '../interview.ts';
import {
  type ClarifyingQuestion,
  compareWithFacts,
  findClarifyingQuestions,
} from './clarifying-questions.ts';
import { type MessageReview, reviewMessage } from './llm-judge.ts';
import { compareWithPoints, matchRubricPoints, type RubricMatches } from './rubric-matcher.ts';

export interface MessageReading extends RubricMatches {
  readonly questions: readonly ClarifyingQuestion[];
  /** The name of the language model that was asked to review the message. */
  readonly model?: string;
  /** It is absent if no model was asked, or if it was slow, failed or gave a malformed reply. */
  readonly review?: MessageReview;
}

export interface ReadingModels {
  readonly embeddings?: EmbeddingModel;
  readonly model?: LanguageModel;
}

/** A shorter message, such as a letter or a number, has nothing for a language model to judge. */
const MIN_REVIEWED_LENGTH = 20;

/** Finds the rubric points and clarifying questions in a message. A missing or failing model is never an error. */
export async function readCandidateMessage(
  message: string,
  interview: InterviewState,
  problem: Problem,
  { embeddings, model }: ReadingModels,
): Promise<MessageReading> {
  const { stage, open } = interview;
  const intent = detectIntent(message);
  const isSteering = intent === 'rephrase' || intent === 'defer';
  // A story from the candidate's past says nothing about this design.
  const text = isSteering || open?.about === 'principle' ? '' : message;
  const context = { stage, askedPoint: getQuestionPointId(open) };
  // People who conduct an interview are its judges, and have not agreed to have it sent to a model.
  const judge = !interview.by && text.length >= MIN_REVIEWED_LENGTH ? model : undefined;
  const [matches, questions, review] = await Promise.all([
    matchRubricPoints(text, problem, context, embeddings),
    findClarifyingQuestions(text, problem, context, embeddings),
    judge &&
      reviewMessage(judge, {
        message,
        problem,
        question: formatOpenQuestion(interview, problem),
        points: listOpenPoints(interview, problem),
      }),
  ]);
  return { ...matches, questions, model: judge?.name, review };
}

/** Embeds a problem's examples in the background, so that the first reply does not have to wait for them. */
export function warmUpMatching(problem: Problem, { embeddings }: ReadingModels): void {
  if (embeddings)
    void Promise.allSettled([
      compareWithFacts([], problem, embeddings),
      compareWithPoints([], problem, embeddings),
    ]);
}

/** A point stays open until code has verified it or the model has judged it as made. */
const listOpenPoints = (interview: InterviewState, { rubric }: Problem) =>
  rubric.points.filter(
    ({ id, stage }) =>
      stage !== 'clarify' &&
      !isPointChecked(interview, id) &&
      !interview.modelReview?.judgments.some(({ point, verdict }) => point === id && verdict === 'made'),
  );
