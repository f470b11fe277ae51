/** Grades the candidate's answer to an open check. */

import type { Probe } from '@quorum/judge/probes';
import type { Problem } from '../../../content/problems/index.ts';
import { say } from '../effects.ts';
import {
  type ChoiceQuestion,
  getQuestionKey,
  type InterviewCheckResult,
  type InterviewState,
  recordCheck,
} from '../interview.ts';
import { readEstimateAnswer } from '../reading/estimates.ts';
import { findRubricPoint } from '../stages.ts';
import { findUnscoredReason } from '../submissions.ts';
import type { InterviewTransition } from '../transitions.ts';
import { parseChoice } from './intents.ts';
import { getCheckStage, getProbeStage } from './next-question.ts';
import { findOpenEstimate, findOpenProbe, formatOpenQuestion, getChoiceQuestion } from './questions.ts';
import { cleanQuote } from './record-message.ts';

type AnswerGrade = Pick<InterviewCheckResult, 'outcome' | 'answer' | 'penalty' | 'unscoredReason'> & {
  readonly feedback: string;
};

/** A question whose answer code can verify. */
export interface OpenKnowledgeCheck {
  /**
   * Returns undefined if the message contains no answer of the kind that the question needs. With `isStillOpen`, the
   * reply asks the candidate which number they meant, and nothing has been recorded.
   */
  grade(message: string): (InterviewTransition & { readonly isStillOpen?: true }) | undefined;
  skip(): InterviewTransition;
  /** Says what kind of answer the question needs. */
  readonly reminder: string;
}

const LEAD_INS: Readonly<Record<InterviewCheckResult['outcome'], string>> = {
  right: 'That’s right.',
  wrong: 'I’d challenge that.',
  skipped: 'No problem.',
  undetermined: 'I can’t tell whether that’s right, so it won’t count.',
};

/** Returns undefined if the open question is not a check. */
export function getOpenCheck(interview: InterviewState, problem: Problem): OpenKnowledgeCheck | undefined {
  const { openQuestion, stage } = interview;
  if (!openQuestion) return undefined;
  const point = 'point' in openQuestion ? findRubricPoint(problem, openQuestion.point) : undefined;
  const probe = findOpenProbe(interview);
  const record = (
    kind: InterviewCheckResult['kind'],
    title: string,
    grade: AnswerGrade,
  ): InterviewTransition => ({
    interview: recordCheck(interview, {
      key: getQuestionKey(openQuestion),
      kind,
      stage: point ? getCheckStage(interview, point) : probe ? getProbeStage(probe) : stage,
      point: point?.id,
      title,
      ...grade,
    }),
    effects: say(
      `${LEAD_INS[grade.outcome]} ${grade.feedback}${grade.unscoredReason ? `\n\nThis question isn’t scored, because it is about a ${grade.unscoredReason} design.` : ''}`,
    ),
  });

  const variant = findOpenEstimate(interview, problem);
  if (variant && openQuestion.kind === 'estimate') {
    const { estimate } = variant;
    const { unclearAnswer } = openQuestion;
    const feedback = estimate.calculation;
    const read = (message: string) =>
      readEstimateAnswer(message, estimate, variant.problem, interview.assumptions);
    return {
      grade(message) {
        const index = unclearAnswer && parseChoice(message, unclearAnswer);
        const chosen = unclearAnswer && index !== undefined && read(unclearAnswer.message)?.options[index];
        if (chosen)
          return record('estimate', estimate.name, {
            outcome: chosen.outcome,
            answer: chosen.text,
            feedback,
          });

        const reading = read(message);
        if (!reading) return undefined;
        if (reading.needsConfirmation && !unclearAnswer) {
          const options = reading.options.map(({ text }) => ({ text }));
          const asking = {
            ...interview,
            openQuestion: { ...openQuestion, unclearAnswer: { message, options } },
          };
          return { interview: asking, effects: say(formatOpenQuestion(asking, problem)), isStillOpen: true };
        }
        const answer = cleanQuote(message);
        const [only, ...others] = reading.options;
        return record(
          'estimate',
          estimate.name,
          only && others.length === 0
            ? { outcome: only.outcome, answer, feedback }
            : {
                outcome: 'wrong',
                answer,
                feedback: `I needed one number, so this counts as a miss. ${feedback}`,
              },
        );
      },
      skip: () => record('estimate', estimate.name, { outcome: 'skipped', feedback }),
      reminder: 'Give me a number with its unit, even a rough one, or say “not sure.”',
    };
  }

  const question = getChoiceQuestion(interview, problem);
  if (!question) return undefined;
  const recordChoice = (index?: number) => {
    const grade = gradeChoice(question, index);
    if (point) return record('question', point.term, grade);
    if (!probe) return record('prediction', 'failure prediction', grade);
    const unscoredReason = probe.isWhatIf && findUnscoredReason(interview);
    return record('prediction', `${probe.isWhatIf ? 'what-if: ' : ''}${probe.topic}`, {
      ...grade,
      ...(unscoredReason && { unscoredReason }),
      ...(grade.outcome === 'wrong' && { penalty: getProbePenalty(probe, index) }),
    });
  };
  return {
    grade(message) {
      const index = parseChoice(message, question);
      return index === undefined ? undefined : recordChoice(index);
    },
    skip: () => recordChoice(),
    reminder: 'Which option is that? Choose a letter.',
  };
}

/**
 * Makes guessing worth nothing on average. "It holds" is right about half of the time, however many options there are,
 * so choosing it wrongly costs a whole check.
 */
const getProbePenalty = ({ options, holdsIndex }: Probe, chosenIndex: number | undefined): number =>
  chosenIndex === holdsIndex ? 1 : 1 / (options.length - 1);

function gradeChoice(
  { options, solution, explanation }: ChoiceQuestion,
  index: number | undefined,
): AnswerGrade {
  const chosen = index === undefined ? undefined : options[index];
  if (chosen?.isCorrect) return { outcome: 'right', answer: chosen.text, feedback: explanation };
  const correction = `The answer is “${solution.replace(/\.$/, '')}.” ${explanation}`;
  return chosen
    ? {
        outcome: 'wrong',
        answer: chosen.text,
        feedback: [chosen.explanation ?? [], correction].flat().join(' '),
      }
    : { outcome: 'skipped', feedback: correction };
}
