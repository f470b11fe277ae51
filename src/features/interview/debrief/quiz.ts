/** The optional quiz after a debrief: the rubric's checks, and then what-ifs about the design. Nothing is recorded. */

import { createRandomStream, shuffleList } from '@quorum/sim';
import { sortBy } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { hashDraftText } from '../../../bot/form-drafts.ts';
import { createContinueButton } from '../../../bot/links.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { breakLinks } from '../../design/index.ts';
import { type MockPress, mockInterviewActions } from '../actions.ts';
import type { QuizMove, QuizStep } from '../api.ts';
import { probeDesignJob } from '../jobs.ts';
import { listPointResults } from '../rules/point-results.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadFinishedInterview, requireInterviewProblem } from '../store/rounds.ts';
import { findLatestSubmission } from '../whiteboard/submission.ts';

interface QuizQuestion {
  readonly prompt: string;
  readonly options: readonly string[];
  readonly answerIndex: number;
  readonly explanation: string;
  /** What is wrong with a wrong option, by its text. */
  readonly objections?: Readonly<Record<string, string>>;
}

const CHECK_COUNT = 5;

/** The checks on missed points come first, then those on false beliefs, and then what the interview didn't cover. */
function listChecks(record: InterviewRecord): QuizQuestion[] {
  const { id, state } = record;
  const problem = requireInterviewProblem(record);
  const outcomes = new Map(listPointResults(state, problem).map(({ point, outcome }) => [point.id, outcome]));
  const points = shuffleList(
    problem.rubric.points.filter(({ level }) => level <= state.level),
    createRandomStream(id, 'quiz'),
  );
  const ordered = sortBy(points, [
    (point) => outcomes.get(point.id) !== 'missed',
    (point) => point.weight !== 'misconception',
    (point) => outcomes.get(point.id) === 'made',
  ]);
  return ordered.flatMap(({ id: pointId, check }) => {
    if (!check) return [];
    const { question, correct, wrong, explanation } = check;
    const options = shuffleList(
      [correct, ...wrong.map(({ option }) => option)],
      createRandomStream(id, pointId),
    );
    const objections = Object.fromEntries(wrong.map(({ option, why }) => [option, why]));
    return { prompt: question, options, answerIndex: options.indexOf(correct), explanation, objections };
  });
}

async function findQuestion(
  record: InterviewRecord,
  index: number,
  context: InterviewContext,
): Promise<QuizQuestion | undefined> {
  if (index < CHECK_COUNT) return listChecks(record)[index];
  const submission = await findLatestSubmission(record, context);
  if (!submission) return undefined;
  const input = {
    problemId: submission.problem,
    followUp: submission.followUp,
    text: submission.text,
    seed: record.id,
  };
  const whatIfs = await context.workers.run(probeDesignJob, input).catch((error: unknown) => {
    if (error instanceof JobTimeoutError) return [];
    throw error;
  });
  return whatIfs[index - CHECK_COUNT];
}

function explainChoice(
  { options, answerIndex, explanation, objections }: QuizQuestion,
  option: number,
): string {
  if (option === answerIndex) return `**Correct.** ${explanation}`;
  const objection = objections?.[options[option] ?? ''] ?? [];
  return ['**Not quite.**', objection, `The answer is ${OPTION_LETTERS[answerIndex]}.`, explanation]
    .flat()
    .join(' ');
}

/**
 * Returns the first question or, given a choice, its result and the question after it.
 *
 * @throws UserError if the question that was answered has changed, as it can when ticks do.
 */
export async function playQuizMove(
  { interviewId, index, questionHash, option }: QuizMove,
  context: InterviewContext,
): Promise<QuizStep> {
  const record = await loadFinishedInterview(interviewId, context);
  let result: string | undefined;
  if (option !== undefined) {
    const answered = await findQuestion(record, index, context);
    if (!answered || hashDraftText(answered.prompt) !== questionHash)
      throw new UserError('This question has expired. Start the quiz again from your debrief.');
    result = breakLinks(explainChoice(answered, option));
  }
  const nextIndex = result ? index + 1 : index;
  const next = await findQuestion(record, nextIndex, context);
  const question = next && {
    prompt: breakLinks(next.prompt),
    options: next.options.map((one, i) => breakLinks(`**${OPTION_LETTERS[i]}.** ${one}`)),
    move: { interviewId, index: nextIndex, questionHash: hashDraftText(next.prompt) },
  };
  return { result, question };
}

export async function showQuiz({ args }: MockPress<'quiz'>, context: InterviewContext): Promise<Reply> {
  const { result, question } = await playQuizMove(args, context);
  const opening = result ? [text(result)] : [];
  if (!question)
    return privateReply(...opening, text('That’s the end of the quiz.'), buttons(createContinueButton()));
  const { prompt, options, move } = question;
  const choices = options.map((_, option) => ({
    action: mockInterviewActions.quiz.id({ ...move, option }),
    label: OPTION_LETTERS.charAt(option),
  }));
  return privateReply(...opening, text(prompt), text(options.join('\n')), buttons(...choices));
}
