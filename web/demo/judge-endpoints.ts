/** Answers the problem page's endpoints with the app's own judge and rules, and with the browser's storage. */
import { listProblemHints } from '@quorum/judge/hints';
import { MAX_FOLLOW_UPS } from '@quorum/judge/problem';
import { createTimeoutVerdict, type Verdict } from '@quorum/judge/verdict';
import { getElementOrThrow } from '@quorum/util';
import type {
  AttackApi,
  DesignSubmission,
  JudgeApi,
  JudgeTarget,
  JudgingProgress,
  OwnProblemsApi,
  ProblemStatus,
} from '../../src/features/design/api.ts';
import {
  buildProblemDetails,
  explainSharedRefusal,
  findSolution,
  getRecheckState,
  getShownVerdict,
  isOwnProblemId,
  type ProblemContent,
  selectKeptSubmissions,
  summarizeSpecification,
} from '../../src/features/design/browser.ts';
import type { PuzzlesApi } from '../../src/features/puzzles/api.ts';
import type { LocalEndpoints } from '../lib/api.ts';
import { getTheme } from '../lib/theme.ts';
import { embedFonts, readPublished } from './files.ts';
import { describeOwnership, getSource, ownProblemEndpoints, readOwnContent } from './own-problems.ts';
import { readOwnProblems, readSubmissions, writeSubmissions } from './progress.ts';
import { puzzleEndpoints } from './puzzle-endpoints.ts';
import { loadSpecification } from './specification.ts';
import { runInWorker } from './worker-client.ts';

export const judgeEndpoints: LocalEndpoints<
  Omit<JudgeApi, 'design/dispute'> & OwnProblemsApi & AttackApi & PuzzlesApi
> = {
  ...ownProblemEndpoints,
  ...puzzleEndpoints,
  'design/problems': async () => ({
    problems: (await listProblems()).map((summary) => ({
      ...summary,
      status: getStatus({ problem: summary.id, followUp: 0 }),
      recheckState: readRecheckState({ problem: summary.id, followUp: 0 }),
      startedFollowUps: listStartedTargets(summary.id)
        .filter(({ followUp }) => followUp > 0)
        .map((one) => ({
          followUp: one.followUp,
          status: getStatus(one),
          recheckState: readRecheckState(one),
        })),
    })),
  }),
  async 'design/problem'(target) {
    const [content, specification] = await Promise.all([
      readContent(target),
      loadSpecification(getSource(target)),
    ]);
    return {
      ...buildProblemDetails(
        { ...content, summary: summarizeSpecification(specification) },
        readSubmissions(target),
        getStatus,
      ),
      own: describeOwnership(target),
    };
  },
  async 'design/submit'({ text, ...target }, onProgress) {
    const problemVersion = describeOwnership(target)?.version;
    const verdict = await judge(target, text, onProgress);
    const submissions = readSubmissions(target);
    const at = Date.now();
    const submission: DesignSubmission = {
      ...target,
      // An id must be unique across problems, and the time is that without a counter that could be damaged.
      id: at,
      at,
      text,
      verdict,
      problemVersion,
      isDisputed: false,
    };
    const kept = selectKeptSubmissions([submission, ...submissions].reverse(), (one) => ({
      ...one,
      isAccepted: isAccepted(one),
    }));
    writeSubmissions(target, kept.reverse());
    return describeSubmission(submission);
  },
  // The worker runs one job at a time, so judging only one solution lets a submission come in between.
  async 'design/recheck'({ target }) {
    const pending = (target ? [target] : await listTargets()).find(
      (one) => readRecheckState(one) === 'pending',
    );
    const solution = pending && findSolution(readSubmissions(pending));
    if (!solution) return {};
    const recheck = await judge(pending, solution.text);
    writeSubmissions(
      pending,
      readSubmissions(pending).map((one) => (one.id === solution.id ? { ...one, recheck } : one)),
    );
    return {};
  },
  async 'design/stress'(input) {
    const result = await runInWorker('stress', { ...input, ...getSource(input) });
    if (!result) throw new Error('The stress test ran out of time. Simplify the design, and try again.');
    return result;
  },
  async 'design/attack'({ id, moves }) {
    const submission = await requireSubmission(id);
    const { scenario } = getShownVerdict(submission);
    if (!scenario || submission.problemVersion !== describeOwnership(submission)?.version) return {};
    return {
      attack: await runInWorker('attack', {
        ...getSource(submission),
        text: submission.text,
        scenario,
        moves,
      }),
    };
  },
  'design/submission': async ({ id }) => describeSubmission(await requireSubmission(id)),
  'design/hint': async ({ index, test, ...target }) => ({
    hint: getElementOrThrow(
      listProblemHints((await loadSpecification(getSource(target))).hints, test),
      index,
    ),
  }),
  // The demo has no group.
  'design/reserved': async () => ({ isReserved: false }),
  'design/answer': async (target) => ({ designs: (await readContent(target)).answers }),
  async 'design/shared'({ text, ...target }) {
    const { followUpNames } = await readContent({ ...target, followUp: 0 });
    if (target.followUp > followUpNames.length) throw new Error('This problem has no such follow-up.');
    const verdict = await judge(target, text);
    const refusal = explainSharedRefusal(verdict);
    if (refusal) throw new Error(refusal);
    return { verdict, diagram: await drawCounterexample(verdict) };
  },
  async 'design/listed'(input) {
    const design = await readPublished<ProblemContent['answers'][number]>('design/listed', input);
    const verdict = await judge({ problem: input.problem, followUp: 0 }, design.text);
    return { ...design, verdict, diagram: await drawCounterexample(verdict) };
  },
};

const listProblems = async () =>
  (await readPublished<JudgeApi['design/problems']['output']>('design/problems')).problems;

const listStartedTargets = (problem: string): JudgeTarget[] =>
  Array.from({ length: MAX_FOLLOW_UPS + 1 }, (_, followUp) => ({ problem, followUp })).filter(
    (target) => readSubmissions(target).length > 0,
  );

const listTargets = async () => (await listProblems()).flatMap(({ id }) => listStartedTargets(id));

async function requireSubmission(id: number): Promise<DesignSubmission> {
  const targets = [
    ...(await listTargets()),
    ...readOwnProblems().flatMap((one) => listStartedTargets(one.id)),
  ];
  const submission = targets.flatMap(readSubmissions).find((one) => one.id === id);
  if (!submission) throw new Error('That submission is no longer kept.');
  return submission;
}

const readRecheckState = (target: JudgeTarget) => getRecheckState(findSolution(readSubmissions(target)));

const readContent = async (target: JudgeTarget) =>
  isOwnProblemId(target.problem)
    ? readOwnContent(target)
    : readPublished<ProblemContent>('design/content', target);

const isAccepted = ({ verdict }: DesignSubmission) => verdict.verdict === 'accepted';

function getStatus(target: JudgeTarget): ProblemStatus {
  const submissions = readSubmissions(target);
  if (submissions.length === 0 || isOwnProblemId(target.problem)) return 'not-started';
  return submissions.some(isAccepted) ? 'solved' : 'attempted';
}

const judge = async (
  target: JudgeTarget,
  text: string,
  onProgress?: (update: JudgingProgress) => void,
): Promise<Verdict> =>
  (await runInWorker(
    'judge',
    {
      ...getSource(target),
      text,
      answers: (await readContent(target)).answers,
    },
    onProgress,
  )) ?? createTimeoutVerdict((await loadSpecification(getSource(target))).notJudged);

const describeSubmission = async (submission: DesignSubmission) => ({
  submission,
  status: getStatus(submission),
  diagram: await drawCounterexample(getShownVerdict(submission)),
});

async function drawCounterexample(verdict: Verdict) {
  // The verdict lists the same steps as text, so it is still worth showing if its diagram fails to download.
  const diagram = await runInWorker('draw', { verdict, theme: getTheme() }).catch(() => undefined);
  return diagram && embedFonts(diagram);
}
