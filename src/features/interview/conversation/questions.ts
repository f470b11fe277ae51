/** Words the interviewer's questions. */

import type { Probe } from '@quorum/judge/probes';
import { createRandomStream, shuffleList } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';
import {
  type ChoiceQuestion,
  getQuestionKey,
  type InterviewState,
  isPractice,
  type OpenInterviewQuestion,
} from '../interview.ts';
import { type EstimateVariant, varyEstimate } from '../retakes.ts';
import { findRubricPoint, INTERVIEW_STAGES } from '../stages.ts';

const FAULT_PREDICTION_PROMPT = 'What happens next, and what do users experience?';

/** The parts of the state that determine how the open question is worded. */
export type QuestionContext = Pick<
  InterviewState,
  'stage' | 'seed' | 'openQuestion' | 'faultRun' | 'probes' | 'followUpChange' | 'conductor'
>;

export const findOpenProbe = ({ openQuestion, probes }: QuestionContext): Probe | undefined =>
  probes?.find(({ id }) => openQuestion?.kind === 'probe' && id === openQuestion.probe);

/** Returns the open estimate as it is asked, which on a retake is with a changed figure. */
export function findOpenEstimate(
  { openQuestion }: QuestionContext,
  problem: Problem,
): EstimateVariant | undefined {
  if (openQuestion?.kind !== 'estimate') return undefined;
  const estimate = findRubricPoint(problem, openQuestion.point)?.estimates[openQuestion.index];
  return estimate && varyEstimate(estimate, problem, openQuestion.variant);
}

/** Returns the open question's options, or undefined if it is not a multiple-choice question. */
export function getChoiceQuestion(context: QuestionContext, problem: Problem): ChoiceQuestion | undefined {
  const { openQuestion, seed, faultRun } = context;
  const probe = findOpenProbe(context);
  if (probe)
    return {
      prompt: probe.prompt,
      options: probe.options.map((text, index) => ({ text, isCorrect: index === probe.answerIndex })),
      solution: getElementOrThrow(probe.options, probe.answerIndex),
      explanation: probe.explanation,
    };
  if (openQuestion?.kind === 'prediction') return faultRun?.question;
  const check =
    openQuestion?.kind === 'check' ? findRubricPoint(problem, openQuestion.point)?.check : undefined;
  if (!openQuestion || !check) return undefined;
  const options = [
    { text: check.correct, isCorrect: true },
    ...check.wrong.map(({ option, why }) => ({ text: option, isCorrect: false, explanation: why })),
  ];
  return {
    prompt: check.question,
    options: shuffleList(options, createRandomStream(seed, getQuestionKey(openQuestion))),
    solution: check.correct,
    explanation: check.explanation,
  };
}

export const formatChoiceQuestion = ({
  prompt,
  options,
}: {
  readonly prompt: string;
  readonly options: readonly { readonly text: string }[];
}): string =>
  // A blank line keeps the options from continuing a list that ends the prompt.
  [
    /\n\d\. .*$/.test(prompt) ? `${prompt}\n` : prompt,
    ...options.map(({ text }, i) => `**${OPTION_LETTERS[i]}.** ${text}`),
  ].join('\n');

/** Returns the open question in Markdown. With `isRephrased`, it uses other words where the question has them. */
export function formatOpenQuestion(context: QuestionContext, problem: Problem, isRephrased = false): string {
  const { openQuestion, stage, seed } = context;
  const choiceQuestion = getChoiceQuestion(context, problem);
  if (choiceQuestion) return formatChoiceQuestion(choiceQuestion);
  const wording = isRephrased ? 1 : 0;
  const opening = INTERVIEW_STAGES[stage].openingPrompts[wording];
  switch (openQuestion?.kind) {
    case 'point':
      return findRubricPoint(problem, openQuestion.point)?.followUp?.[wording] ?? opening;
    case 'estimate': {
      const { unclearAnswer } = openQuestion;
      const question = findOpenEstimate(context, problem)?.estimate.question ?? opening;
      if (!unclearAnswer) return question;
      const { options } = unclearAnswer;
      const request =
        options.length > 1 ? 'Which of these is your answer? Choose one' : 'Is this your answer? Choose it';
      return formatChoiceQuestion({
        prompt: `${question}\n${request}, or give me a single number. More than one will count as a miss.`,
        options,
      });
    }
    case 'tables':
      return isRephrased
        ? 'In your design, write one line for each kind of record, such as `table likes in dynamodb, key (photo, user)`. Leave the flows empty for now.'
        : 'What do you store, and under which keys? Enter your stores and tables. They become the start of your design, and nothing is judged yet.';
    case 'design':
      return isRephrased
        ? 'In your design, write the steps that each request takes below its `on` line. The brief has the requirements.'
        : 'Write the flow of each operation, and submit the design when you think it’s right. Checking the text for mistakes is free, but each rejection lowers what the design can earn.';
    case 'follow-up':
      return `Let’s change the requirements, even if this was out of scope before. ${context.followUpChange ?? ''}\n${isPractice(context) ? 'Ask for the design brief' : 'Press *Design brief*'} for the details, and then change your design and submit it. This can only raise your score, so skip it if time is short.`;
    case 'probe':
      // A form has only the question's kind.
      return 'Which option do you predict?';
    case 'prediction':
      return FAULT_PREDICTION_PROMPT;
    case 'twist':
      return `Let’s change the requirements. ${problem.rubric.twists[seed % problem.rubric.twists.length]}`;
    case 'principle':
      return getPrincipleQuestion(seed, problem).question;
    default:
      return opening;
  }
}

export const getPrincipleQuestion = (seed: number, { rubric: { principles } }: Problem) =>
  getElementOrThrow(principles, seed % principles.length);

/** Makes a question the open one and remembers that it was asked. */
export const openQuestion = (
  interview: InterviewState,
  openQuestion: OpenInterviewQuestion,
): InterviewState => ({
  ...interview,
  openQuestion,
  reminderCount: undefined,
  askedQuestionKeys: [...interview.askedQuestionKeys, getQuestionKey(openQuestion)],
});
