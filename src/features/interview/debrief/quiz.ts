/** The optional quiz after a debrief: the rubric's checks, and then what-ifs about the design. Nothing is recorded. */

import { createRandomStream, shuffleList } from '@quorum/sim';
import { sortBy } from 'es-toolkit';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { hashDraftText } from '../../../bot/form-drafts.ts';
import { createContinueButton } from '../../../bot/links.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { buildJudgeText } from '../../design/index.ts';
import { loadFinishedInterview, requireInterviewProblem } from '../access.ts';
import { type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import { findLatestSubmission } from '../design/task.ts';
import { probeDesignJob } from '../jobs.ts';
import { listPointResults } from '../running/ticks.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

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

/** Shows the first question or, given a choice, its result and the question after it. */
export async function showQuiz(
  { args: { interviewId, index, questionHash, option } }: ActionInteraction<MockInterviewActionArgs<'quiz'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadFinishedInterview(interviewId, context);
  const result: string[] = [];
  if (option !== undefined) {
    const answered = await findQuestion(record, index, context);
    if (!answered || hashDraftText(answered.prompt) !== questionHash)
      throw new UserError('This question has expired. Start the quiz again from your debrief.');
    const { options, answerIndex, explanation, objections } = answered;
    const objection = objections?.[options[option] ?? ''] ?? [];
    const verdict =
      option === answerIndex
        ? ['**Correct.**']
        : ['**Not quite.**', objection, `The answer is ${OPTION_LETTERS[answerIndex]}.`];
    result.push([...verdict.flat(), explanation].join(' '));
  }
  const nextIndex = index + result.length;
  const question = await findQuestion(record, nextIndex, context);
  if (!question)
    return privateReply(
      ...result.map(buildJudgeText),
      text('That’s the end of the quiz.'),
      buttons(createContinueButton()),
    );
  const { prompt, options } = question;
  const args = { interviewId, index: nextIndex, questionHash: hashDraftText(prompt) };
  return privateReply(
    ...[...result, prompt, options.map((one, i) => `**${OPTION_LETTERS[i]}.** ${one}`).join('\n')].map(
      buildJudgeText,
    ),
    buttons(
      ...options.map((_, i) => ({
        action: mockInterviewActions.quiz.id({ ...args, option: i }),
        label: OPTION_LETTERS.charAt(i),
        role: 'turn' as const,
      })),
    ),
  );
}
