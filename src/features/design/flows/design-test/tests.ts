/**
 * The steps of Test my design, which chat and the web app both call. Saving the words and running them are separate
 * steps, so a model that fails loses nothing, and running again asks only for what is missing.
 */
import { isTimeoutVerdict } from '@quorum/judge/verdict';
import { DAY_MS, formatThousands, unescapeMarkdown } from '@quorum/util';
import { assertSenderCan } from '../../../../bot/assistant-policy.ts';
import { UserError } from '../../../../bot/command.ts';
import { getCurrentRequester } from '../../../../chat/request-context.ts';
import { findInterviewProblem } from '../../../../content/problems/index.ts';
import { listJudgedProblemIds } from '../../../../content/problems/judged.ts';
import { hasDrawing } from '../../../../drawings/recognize.ts';
import { USAGE_LIMIT_TEXT } from '../../../../infra/llm/token-budget.ts';
import { recordPractice } from '../../../practice/index.ts';
import type { DesignTest, JudgeTarget, PendingTranslation, TestStage } from '../../api.ts';
import { describeCanvasesJob } from '../../jobs.ts';
import {
  canReadBack,
  type DesignRun,
  findAskedAssumption,
  getOutcome,
} from '../../rules/design-test/finding.ts';
import { createTestSubject, type TestSubject } from '../../rules/design-test/prompts.ts';
import { MAX_WORDS_LENGTH } from '../../rules/design-test/wording.ts';
import {
  type DesignNotes,
  type DesignWords,
  listSentences,
  listTexts,
} from '../../rules/design-test/words.ts';
import type { ResolvedTarget } from '../../rules/targets.ts';
import type { DesignTestContext } from '../../services.ts';
import type { StoredTest } from '../../store/design-tests.ts';
import { assertNotInterviewedOn } from '../../views/access.ts';
import { describeTest } from '../../views/design-test/describe.ts';
import { refreshUnlockedTarget } from '../targets.ts';
import { findStartingDesign } from '../translation.ts';
import { type ModelFailure, requestOpinion, requestRun } from './run.ts';

/** A test with its problem. There is no `target` if the judge doesn't have the problem. */
export interface OpenTest {
  readonly stored: StoredTest;
  readonly subject: TestSubject;
  readonly target?: ResolvedTarget | undefined;
}

/** @throws UserError for an assistant, during an exam, or if the problem is locked, unknown or being interviewed on. */
async function resolveSubject(
  request: JudgeTarget,
  question: string | undefined,
  context: DesignTestContext,
): Promise<Omit<OpenTest, 'stored'>> {
  const { store, learner, now } = context;
  assertSenderCan('use-language-model', context);
  if (await store.exams.isTakingExam(learner.id, now()))
    throw new UserError('Test my design is unavailable during an exam. It comes back once you finish.');
  const problem = findInterviewProblem({ problem: request.problem, question });
  if (problem && !listJudgedProblemIds().includes(problem.id)) {
    if (!problem.general) await assertNotInterviewedOn(problem.id, context);
    return {
      subject: {
        title: problem.title,
        prompt: unescapeMarkdown(problem.prompt),
        rubric: problem.rubric.points,
      },
    };
  }
  const target = await refreshUnlockedTarget(request, context);
  return { target, subject: createTestSubject(problem, target) };
}

/** @throws UserError if the test is someone else's, or like `resolveSubject`. */
export async function openTest(id: number, context: DesignTestContext): Promise<OpenTest> {
  const stored = await context.store.designTests.get(context.learner.id, id);
  if (!stored) throw new UserError('That test isn’t yours or no longer exists.');
  return { stored, ...(await resolveSubject(stored, stored.words.question, context)) };
}

function assertWithinLimit(words: DesignWords): void {
  if (listTexts(words).join('').length > MAX_WORDS_LENGTH)
    throw new UserError(
      `A test can have ${formatThousands(MAX_WORDS_LENGTH)} characters in all${words.answers.length > 0 ? ', with its answers. Start a new one from a shorter description' : '. Shorten your notes'}.`,
    );
}

/**
 * Saves notes for testing, and sends them nowhere.
 *
 * @returns The ID of their test, which is the latest one if these notes have been tested before.
 * @throws UserError if they are empty or too long, or like `resolveSubject`.
 */
export async function startTest(
  request: JudgeTarget,
  notes: DesignNotes,
  context: DesignTestContext,
): Promise<number> {
  const { store, learner, now } = context;
  const { target } = await resolveSubject(request, notes.question, context);
  const texts: string[] = [];
  for (const typed of notes.texts) {
    const text = hasDrawing(typed) ? await context.workers.run(describeCanvasesJob, typed) : typed;
    if (text.trim() !== '') texts.push(text.replaceAll('\r\n', '\n').trim());
  }
  const baseDesign = target && (await findStartingDesign(target, context));
  const words = { ...notes, texts, drawing: notes.drawing || undefined, baseDesign, answers: [] };
  assertWithinLimit(words);
  if (listSentences(words).length === 0)
    throw new UserError('There is nothing to test yet. Describe your design in a few sentences.');
  const { problem, followUp } = target ?? request;
  return (
    await store.designTests.save(learner.id, { problem, followUp, at: now(), words, previousDesign: null })
  ).id;
}

/**
 * Saves a test that has the words of another and one more answer, and returns its ID.
 *
 * @throws UserError if the answer is empty or too long, or like `openTest`.
 */
export async function answerTest(id: number, answer: string, context: DesignTestContext): Promise<number> {
  const { stored } = await openTest(id, context);
  const { problem, followUp, run } = stored;
  if (answer.trim() === '') throw new UserError('The answer was empty. Write a sentence or two.');
  const question = run ? findAskedAssumption(run)?.question : undefined;
  const words = {
    ...stored.words,
    answers: [...stored.words.answers, { text: answer.trim(), ...(question && { question }) }],
  };
  assertWithinLimit(words);
  const previousDesign = run?.written.text ?? stored.previousDesign;
  const test = { problem, followUp, at: context.now(), words, previousDesign };
  return (await context.store.designTests.save(context.learner.id, test)).id;
}

const JUDGE_TIMEOUT_TEXT = 'The judge ran out of time, so your design wasn’t run.';

/** Keeps a run, which counts as practice. Returns the reason if it isn't worth keeping. */
export async function saveRun(
  stored: StoredTest,
  run: DesignRun,
  context: DesignTestContext,
): Promise<string | undefined> {
  if (isTimeoutVerdict(run.verdict)) return JUDGE_TIMEOUT_TEXT;
  const { store, now } = context;
  await store.transaction(async () => {
    const result = { run, outcome: getOutcome(run) ?? null, at: now() };
    if (!(await store.designTests.saveRun(stored, result))) return;
    await recordPractice(context, now());
    // The member has seen the opinion of an earlier try, which may have given the answer away.
    if (stored.opinion) await store.designTests.savePrediction(stored, '');
  });
  return undefined;
}

const describeFailure = (failure: ModelFailure, what: string): string =>
  failure === 'over-budget'
    ? `${USAGE_LIMIT_TEXT}, which resets at midnight UTC.`
    : `The language model couldn’t ${what}.`;

/** A second press would pay for the same requests again. */
const runningIds = new Set<number>();

/**
 * Asks the operator's model for the run and the opinion that a test lacks. The member must have been told of the model.
 *
 * @throws UserError if there is no model or the test is running, or like `openTest`. InvalidInputError if the judge's queue is full.
 */
export async function runTest(
  id: number,
  context: DesignTestContext,
  onStage: (stage: TestStage) => void,
): Promise<DesignTest> {
  const { translatorModel: model, store, learner, now } = context;
  const { stored, subject, target } = await openTest(id, context);
  if (!model)
    throw new UserError('This server has no language model. Copy the prompt for a chatbot instead.');
  if (runningIds.has(id)) throw new UserError('That test is already running. Its result is on its way.');
  const { words, previousDesign } = stored;
  const account = { learner: learner.id, interviewKey: `translation:${Math.floor(now() / DAY_MS)}` };
  const access = { model, account, signal: getCurrentRequester().signal };
  const needsRun = target !== undefined && !stored.run;
  if (needsRun || !stored.opinion) onStage(needsRun ? 'writing' : 'reading');
  async function addRun() {
    if (!needsRun) return undefined;
    const request = { target, words, previousDesign: previousDesign ?? undefined, onStage };
    const run = await requestRun(access, subject, request, context);
    return typeof run === 'string'
      ? describeFailure(run, 'write your design down')
      : saveRun(stored, run, context);
  }
  async function addOpinion() {
    if (stored.opinion) return undefined;
    const points = await requestOpinion(access, subject, words);
    if (typeof points === 'string') return describeFailure(points, 'give its opinion');
    await store.designTests.saveOpinion(stored, { model: access.model.name, points });
    return undefined;
  }
  runningIds.add(id);
  const parts = [addRun(), addOpinion()];
  // Neither may outlive the request if the other throws.
  await Promise.allSettled(parts);
  runningIds.delete(id);
  return presentTest(id, context, (await Promise.all(parts)).find(Boolean));
}

/** @throws UserError like `openTest`. */
export async function presentTest(
  id: number,
  context: DesignTestContext,
  failure?: string,
): Promise<DesignTest> {
  const open = await openTest(id, context);
  const test = describeTest(open, failure, context);
  if (test.answers.length > 0) return test;
  const answered = await context.store.designTests.findAnsweredBefore(open.stored);
  if (!answered) return test;
  return { ...test, answeredTest: { id: answered.id, answerCount: answered.words.answers.length } };
}

/** @param prediction It is empty if the member skips the question. */
export async function savePrediction(
  id: number,
  prediction: string,
  context: DesignTestContext,
): Promise<DesignTest> {
  const { stored } = await openTest(id, context);
  // An old Skip button must not erase what the member wrote.
  if (stored.run && !stored.prediction)
    await context.store.designTests.savePrediction(stored, prediction.trim());
  return presentTest(id, context);
}

/**
 * Turns a test's design into a readback that can be confirmed, like any other translation.
 *
 * @throws UserError if anything failed or was assumed, or like `openTest`.
 */
export async function startReadback(id: number, context: DesignTestContext): Promise<PendingTranslation> {
  const { stored } = await openTest(id, context);
  if (!stored.run || !canReadBack(stored.run))
    throw new UserError('A design can be accepted only once nothing fails and nothing is assumed.');
  const { text: design, readback, untested, remarks } = stored.run.written;
  const review = {
    kind: 'readback',
    ...readback,
    decisions: [],
    areQuotesVerified: true,
    untested,
    remarks,
  } as const;
  return {
    id: await context.store.designTranslations.replace(context.learner.id, stored, {
      design,
      review,
      testId: id,
    }),
    review,
  };
}
