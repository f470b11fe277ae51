/** One candidate's design exam. Chat and the web app's endpoints both call these functions. */
import { createBrief, createStarter } from '@quorum/judge/notation';
import { createUnjudgedVerdict, type Verdict } from '@quorum/judge/verdict';
import { formatApproximateDuration, formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { formatTimeTag } from '../../../chat/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { recordPractice } from '../../practice/index.ts';
import type { DesignExam } from '../api.ts';
import { examBudgetJob, examJudgeJob } from '../jobs.ts';
import { createExamSpecification, DESIGN_EXAM_STATEMENT } from '../rules/design/specification.ts';
import { chooseVariantIndex, DESIGN_VARIANTS, type DesignTask } from '../rules/design/variants.ts';
import { DESIGN_WAITING_PERIOD_MS, findCurrentDesignAttempt } from '../rules/eligibility.ts';
import type { DesignAttempt } from '../rules/records.ts';
import type { ExamContext } from '../services.ts';
import { listCatalogFigures } from '../views/design.ts';

/**
 * A design can be written so that wrong sizes leave the judge undecided instead of rejecting it. Without a limit, that
 * would allow any number of guesses.
 */
const MAX_FREE_UNDECIDED = 2;

const ONE_DESIGN_RULE = `One design is graded, and the judge must accept it. If it doesn’t, you get a new task after ${formatApproximateDuration(DESIGN_WAITING_PERIOD_MS)}. There is no time limit.`;

const RULES = [
  ONE_DESIGN_RULE,
  'A design with a notation mistake, or one that fails the Paths test, is returned to you ungraded.',
  'State the instances of every service. The budget is enough to keep everything about two-thirds busy at the peak.',
];

const INTRODUCTION = [
  'Design the voting system of a talent show, in the notation of the practice problems. You get your own voting rule, load and budget when you start.',
  '',
  `- ${ONE_DESIGN_RULE}`,
  '- Once you start, the practice problems’ stress test and other design aids are off until your design is graded, or for a day at most.',
].join('\n');

/** Returns the learner's current attempt, or an introduction if they have none. It changes nothing. */
export async function loadDesignExam(context: ExamContext): Promise<DesignExam> {
  assertSenderCan('take-design-exam', context);
  const attempts = await context.store.exams.listDesignAttempts(context.learner.id);
  const attempt = findCurrentDesignAttempt(attempts, context.now());
  return attempt ? describeAttempt(attempt) : { status: 'not-started', introduction: INTRODUCTION };
}

/** Begins an attempt. If the learner has a current one, it returns that one instead. */
export async function beginDesignExam(context: ExamContext): Promise<DesignExam> {
  const current = await loadDesignExam(context);
  if (current.status !== 'not-started') return current;
  const { store, learner, workers, now, random } = context;
  const previous = (await store.exams.listDesignAttempts(learner.id)).find(({ task }) => task !== null);
  const seed = chooseVariantIndex(previous?.seed, random);
  const variant = getElementOrThrow(DESIGN_VARIANTS, seed);
  const task = { ...variant, monthlyBudget: await workers.run(examBudgetJob, variant) };
  return describeAttempt(
    await store.exams.startDesignAttempt({ learner: learner.id, at: now(), task, seed }),
  );
}

/**
 * Judges a design and, if that decides it, ends the attempt. Repeating a graded submission returns its result.
 *
 * @throws UserError if the task is not the learner's open one, or InvalidInputError if the queue is full.
 */
export async function submitExamDesign(
  taskId: number,
  text: string,
  context: ExamContext,
): Promise<DesignExam> {
  const { store, learner, eventKey, now } = context;
  assertSenderCan('take-design-exam', context);
  let attempt = findCurrentDesignAttempt(await store.exams.listDesignAttempts(learner.id), now());
  if (attempt?.task && attempt.seed === taskId && attempt.passed === null) {
    const verdict = await judgeInWorker(attempt.task, text, context);
    const isUndecided = verdict.verdict === 'not-judged';
    const at = now();
    const saveUngraded = () =>
      store.exams.saveUngradedDesign({ learner: learner.id, event: eventKey, at, text });
    if (isFreeToRetry(verdict)) {
      await saveUngraded();
      return describeUngraded(attempt, text, verdict, 'This didn’t use up your attempt.');
    }
    const open = attempt;
    attempt = await store.transaction(async () => {
      await recordPractice(context, at);
      const updated = await store.exams.updateDesignAttempt(open, at, ({ undecidedCount }) => {
        if (isUndecided && undecidedCount < MAX_FREE_UNDECIDED) return { undecidedCount: undecidedCount + 1 };
        return { at, text, verdict, passed: verdict.verdict === 'accepted' };
      });
      if (updated?.text !== text) await saveUngraded();
      return updated;
    });
    if (attempt?.seed === taskId && attempt.passed === null) return describeUndecided(attempt, text, verdict);
  }
  if (attempt?.seed === taskId && attempt.text === text) return describeAttempt(attempt);
  throw new UserError(
    'That attempt has ended, so nothing was graded. Open the design exam again to continue.',
  );
}

const isFreeToRetry = ({ verdict, test, passedTests }: Verdict): boolean =>
  test === 'Paths' || (verdict === 'not-judged' && !passedTests.includes('Races'));

async function judgeInWorker(task: DesignTask, text: string, { workers }: ExamContext): Promise<Verdict> {
  const { monthlyBudget, ...variant } = task;
  // If prices have risen since the task was given, it must still be possible to pass.
  const budget = Math.max(monthlyBudget, await workers.run(examBudgetJob, variant));
  try {
    // Tests aren't reported as they pass, because a candidate could then cancel a failing attempt.
    return await workers.run(examJudgeJob, { task: { ...variant, monthlyBudget: budget }, text });
  } catch (error) {
    if (!(error instanceof JobTimeoutError)) throw error;
    return createUnjudgedVerdict(
      'The judge ran out of time or memory. Simplify the design, or try again.',
      [],
    );
  }
}

const describeUngraded = (
  attempt: DesignAttempt,
  text: string,
  verdict: Verdict,
  notice: string,
): DesignExam => ({
  ...describeAttempt(attempt),
  submission: { text, verdict },
  notice,
});

/** The judge's arithmetic is withheld, because it would size the design for the candidate. */
function describeUndecided(
  attempt: DesignAttempt,
  text: string,
  { headline, notJudged }: Verdict,
): DesignExam {
  const freeCount = MAX_FREE_UNDECIDED - attempt.undecidedCount;
  const warning =
    freeCount > 0
      ? `That can happen ${formatCountWithNoun(freeCount, 'more time')} before it counts as not passed.`
      : 'If that happens again, it counts as not passed.';
  return describeUngraded(
    attempt,
    text,
    createUnjudgedVerdict(headline, notJudged),
    `The judge couldn’t decide, so this didn’t use up your attempt. ${warning}`,
  );
}

function describeAttempt({ at, task, seed, text, verdict, passed }: DesignAttempt): DesignExam {
  return {
    status: passed === null ? 'open' : passed ? 'passed' : 'failed',
    ...(task && { task: describeTask(seed, task) }),
    ...(verdict && { submission: { text, verdict } }),
    ...(passed === false && {
      notice: `You can try again with a new task after ${formatTimeTag(at + DESIGN_WAITING_PERIOD_MS)}.`,
    }),
  };
}

function describeTask(id: number, task: DesignTask): DesignExam['task'] {
  const brief = createBrief(createExamSpecification(task));
  return {
    id,
    statement: DESIGN_EXAM_STATEMENT,
    rules: RULES,
    brief,
    figures: listCatalogFigures(),
    starter: `api: service, 1 instance\n${createStarter(brief)}`,
  };
}
