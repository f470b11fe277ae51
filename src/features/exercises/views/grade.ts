/**
 * Renders the single message that follows a submission: accepted, in progress, graded, and stepped through.
 */

import { formatVirtualTime, type RunSummary, validateAndResolveRunConfig } from '@quorum/sim';
import {
  escapeMarkdown,
  formatApproximateDuration,
  formatCountWithNoun,
  formatTimeLeft,
  getElementOrThrow,
  InvalidInputError,
  truncateAtWord,
} from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { createContinueButton } from '../../../bot/links.ts';
import { buildRatingPrompt } from '../../../bot/rating.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import {
  type CodingExercise,
  type GradingLimits,
  type GradingProgress,
  loadExercise,
  type RenderedGradingViolation,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import type { SubmissionLanguage } from '../../../grader/language.ts';
import { PUBLISHED_SOLUTION_NOTICE } from '../../../grader/published-notice.ts';
import { buildGradeReport, describeViolation } from '../../../grader/report.ts';
import type { GradeReport, GradingProblem } from '../../../grader/report-types.ts';
import { formatRunTrace, type RunTraceLine } from '../../../grader/run-trace.ts';
import { formatStackFrame } from '../../../grader/stack-trace.ts';
import { buildRunStepButtons, formatRunAltText } from '../../run-view/index.ts';
import { exerciseActions } from '../actions.ts';
import { type ExerciseAttempt, MAX_SAVED_FAILED_RUNS, type ScoredAttempt } from '../rules/attempts.ts';
import type { ExerciseViewServices } from '../services.ts';
import {
  createHintButton,
  createLessonButton,
  createRunButton,
  createSubmitButton,
  renderExerciseStage,
} from './exercise.ts';

/** Earlier faults beyond this many are only counted. */
const MAX_LISTED_FAULTS = 5;
const PROGRESS_BAR_WIDTH = 10;
const MAX_LISTED_FRAMES = 6;
/** A reply is stored until it is delivered, and an assistant reads the whole file, so a longer trace keeps only its end. */
const MAX_TRACE_FILE_BYTES = 500_000;

interface FailureEvidence {
  /** It is empty if no run failed. */
  readonly trace: readonly RunTraceLine[];
  /** The name of the submitted file. */
  readonly fileName: string;
}

export const describeGradingLimits = ({ seeds, budgetMs }: GradingLimits): string =>
  `${formatCountWithNoun(seeds, 'run')} with injected faults, using up to ${formatApproximateDuration(budgetMs)} of CPU time`;

export const renderGradingStarted = (
  { title }: CodingExercise,
  limits: GradingLimits,
  otherCount: number,
): MessageBlock[] => [
  heading(`${title}: running tests`),
  text(
    `Your solution is being tested in ${describeGradingLimits(limits)}.${otherCount > 0 ? ` It is sharing the grader with ${formatCountWithNoun(otherCount, 'other submission')}.` : ''} Any failure will appear here as soon as it is found.`,
  ),
];

export function renderGradingProgress(
  exercise: CodingExercise,
  { gradeSoFar, remainingMs }: GradingProgress,
  source: string,
): MessageBlock[] {
  const report = buildGradeReport(exercise, gradeSoFar, { source });
  const timeLeft = remainingMs === undefined ? '' : ` ${formatTimeLeft(remainingMs)}`;
  if (!report.problem)
    return [
      heading(`${exercise.title}: running tests`),
      renderStages(report),
      footnote(`All checks have passed so far.${timeLeft}`),
    ];
  return [
    ...renderProblem(exercise, gradeSoFar, report.problem),
    renderStages(report),
    footnote(
      `The remaining tests are still running.${timeLeft} A stage is complete when all of its runs pass. Choose Cancel to stop and keep the results so far.`,
    ),
  ];
}

export function renderGrade(
  exercise: CodingExercise,
  grade: SubmissionGrade,
  source: string,
  scored: ScoredAttempt,
  evidence: FailureEvidence,
): MessageBlock[] {
  const { attempt, attemptNumber, points, hasUnlockedStage, keptPassNotice } = scored;
  const ratingPrompt = buildRatingPrompt('How useful was this exercise?', (stars) =>
    exerciseActions.rate.id({ exerciseId: exercise.id, stars }),
  );
  const earned = points > 0 ? [`**+${points} points.** ${scored.pointsNotice ?? ''}`.trim()] : [];
  const report = buildGradeReport(exercise, grade, { source, fileName: evidence.fileName });
  const { problem } = report;
  if (!problem)
    return [
      heading(`${exercise.title}: solved`),
      text(
        [
          `Your solution passed ${grade.skippedChecks ? 'every check that ran' : 'all checks'} in ${formatCountWithNoun(grade.seeds, 'run')} on attempt ${attemptNumber}.`,
          ...earned,
        ].join(' '),
      ),
      renderStages(report),
      buttons(
        createContinueButton(),
        { action: exerciseActions.list.id(), label: 'More exercises' },
        createLessonButton(exercise),
      ),
      ...ratingPrompt,
    ];
  const { summary } = grade.failure ?? {};
  const reviewNotes =
    attempt.reviewQuestionIds.length > 0 ? ['Related questions were added to `/review`'] : [];
  // The learner could not read the stage that failed, so the news is the pass and the next task.
  if (hasUnlockedStage) {
    const passedCount = grade.done.length;
    return [
      heading(`${exercise.title}: ${passedCount} of ${exercise.stages.length} stages passed`),
      renderStages({ ...report, stages: report.stages.slice(0, passedCount) }),
      text([...earned, `Stage ${passedCount + 1} is unlocked.`].join(' ')),
      ...renderExerciseStage(exercise, getElementOrThrow(exercise.stages, passedCount).id),
      footnote(
        [
          `Attempt ${attemptNumber}`,
          ...(summary ? [`See what your code does in the new stage: \`/exercise show ${attempt.id}\``] : []),
          ...reviewNotes,
        ].join(' · '),
      ),
    ];
  }
  const footnoteParts = [
    `Attempt ${attemptNumber}`,
    ...(summary ? [formatReopenHint(attempt)] : []),
    ...reviewNotes,
  ];
  return [
    ...renderProblem(exercise, grade, problem),
    ...renderEvidence(exercise, problem, evidence),
    renderStages(report),
    ...earned.map((line) => text(line)),
    ...(keptPassNotice ? [text(keptPassNotice)] : []),
    footnote(footnoteParts.join(' · ')),
    ...(summary ? [renderStepButtons(summary, attempt)] : []),
    renderNextSteps(exercise, grade.stage),
    // Learners who fail are asked too, because asking only those who succeed would inflate the ratings.
    ...(attemptNumber % 3 === 0 ? ratingPrompt : []),
  ];
}

export function renderExampleRun(
  exercise: CodingExercise,
  source: string,
  example: { stageNumber: number; grade: SubmissionGrade; trace: readonly RunTraceLine[] },
): MessageBlock[] {
  const { stageNumber, grade, trace } = example;
  const { problem } = buildGradeReport(exercise, grade, { source });
  return [
    ...(problem
      ? renderProblem(exercise, grade, problem)
      : [heading(`${exercise.title}: the example passed`)]),
    ...(trace.length > 0 ? [renderTraceFile(exercise.id, trace)] : []),
    footnote(
      `This was one run of stage ${stageNumber}, and it wasn’t recorded. Submit to test your code in all runs.`,
    ),
    buttons(createSubmitButton(exercise.id), createRunButton(exercise.id)),
  ];
}

function renderEvidence(
  { id }: CodingExercise,
  { run, stack }: GradingProblem,
  { trace, fileName }: FailureEvidence,
): MessageBlock[] {
  if (!run) return [];
  const { stage, seed } = run;
  const frames = stack.slice(0, MAX_LISTED_FRAMES);
  return [
    ...(frames.length > 0
      ? [code(frames.map((frame) => truncateAtWord(formatStackFrame(frame), 120)).join('\n'))]
      : []),
    ...(trace.length > 0 ? [renderTraceFile(id, trace)] : []),
    text(
      `To replay seed ${seed} on your own machine: \`quorum grade ${id} ${fileName} --stage ${stage} --seed ${seed} --trace\` (in a clone, \`quorum\` is \`npm run quorum --\`)`,
    ),
  ];
}

export const renderTraceFile = (exerciseId: string, trace: readonly RunTraceLine[]): MessageBlock => ({
  kind: 'file',
  name: `${exerciseId}-trace.txt`,
  bytes: new TextEncoder().encode(`${formatRunTrace(trace, MAX_TRACE_FILE_BYTES)}\n`),
  title: 'Trace of the run, with printed output',
});

/** Renders the grade of a solution that ships with the project, which does not count as an attempt. */
export const renderBundledSolutionGrade = (
  exercise: CodingExercise,
  grade: SubmissionGrade,
  source: string,
): MessageBlock[] => [
  heading(`${exercise.title}: the published solution passes`),
  renderStages(buildGradeReport(exercise, grade, { source })),
  text(PUBLISHED_SOLUTION_NOTICE),
  buttons(createSubmitButton(exercise.id), createLessonButton(exercise)),
];

/** Renders a saved failing run, either whole or at one step. */
export function renderFailedRunReplay(
  exercise: CodingExercise,
  attempt: ExerciseAttempt,
  rendered: RenderedGradingViolation,
): MessageBlock[] {
  const { summary } = rendered;
  const { step, verdicts } = summary;
  const stage = exercise.stages[attempt.passedStageIds.length] ?? getElementOrThrow(exercise.stages, 0);
  return [
    ...renderViolation(
      exercise,
      describeViolation(exercise, { ...getElementOrThrow(verdicts, 0), ...rendered }),
      rendered,
    ),
    ...(step ? [text(`▶ **${formatVirtualTime(step.at)}** ${sanitizeSubmissionText(step.text, 300)}.`)] : []),
    footnote(
      `${attempt.passedRunCount} of ${formatCountWithNoun(attempt.runCount, 'run')} passed · ${formatReopenHint(attempt)}`,
    ),
    renderStepButtons(summary, attempt),
    renderNextSteps(exercise, stage.id, {
      action: exerciseActions.trace.id({ attemptId: attempt.id }),
      label: 'Get trace',
    }),
  ];
}

const renderStepButtons = (summary: RunSummary, { id }: ExerciseAttempt): MessageBlock =>
  buttons(...buildRunStepButtons(summary, (target) => exerciseActions.step.id({ attemptId: id, ...target })));

const formatReopenHint = ({ id }: ExerciseAttempt): string =>
  `Share this run without your code: \`/exercise show ${id}\``;

const renderNextSteps = (exercise: CodingExercise, stage: string, ...extraButtons: Button[]): MessageBlock =>
  buttons(
    createSubmitButton(exercise.id),
    {
      action: exerciseActions.stage.id({ exerciseId: exercise.id, stageId: stage }),
      label: 'Show requirements',
    },
    createHintButton(exercise, stage),
    createLessonButton(exercise),
    ...extraButtons,
  );

/** Reduces text that a submission partly controls to one line without markup. */
const sanitizeSubmissionText = (untrusted: string, maxLength: number): string =>
  escapeMarkdown(truncateAtWord(untrusted.replace(/[\s\p{Cc}]+/gu, ' '), maxLength));

const renderProblemHeading = (exercise: CodingExercise, { title }: GradingProblem): MessageBlock =>
  heading(`${exercise.title}: ${title.charAt(0).toLowerCase()}${title.slice(1)}`);

function renderProblem(
  exercise: CodingExercise,
  { failure }: SubmissionGrade,
  problem: GradingProblem,
): MessageBlock[] {
  if (failure) return renderViolation(exercise, problem, failure);
  const { locationPrefix, detail, codeExcerpt } = problem;
  return [
    renderProblemHeading(exercise, problem),
    text(`${escapeMarkdown(locationPrefix)}${truncateAtWord(detail, 700)}`),
    ...(codeExcerpt ? [code(codeExcerpt)] : []),
  ];
}

function renderViolation(
  exercise: CodingExercise,
  problem: GradingProblem,
  { picture: bytes, summary }: Partial<RenderedGradingViolation>,
): MessageBlock[] {
  const { detail, notes, faults } = problem;
  const blocks = [renderProblemHeading(exercise, problem), text(sanitizeSubmissionText(detail, 400))];
  if (bytes && summary)
    blocks.push({
      kind: 'image',
      name: `${exercise.id}.png`,
      bytes,
      mime: 'image/png',
      alt: formatRunAltText(summary),
      title: truncateAtWord(summary.headline, 120),
    });
  blocks.push(...notes.map((note) => text(note)));
  const omittedText =
    faults.length > MAX_LISTED_FAULTS
      ? ` (${formatCountWithNoun(faults.length - MAX_LISTED_FAULTS, 'earlier fault')} not shown)`
      : '';
  // A fault can name one of the submission's message types.
  const listed = faults.slice(-MAX_LISTED_FAULTS).map((fault) => sanitizeSubmissionText(fault, 160));
  if (faults.length > 0)
    blocks.push(text([`Faults that trigger the failure${omittedText}:`, ...listed].join('\n- ')));
  return blocks;
}

function renderStages(report: GradeReport): MessageBlock {
  if (!report.stages.some(({ runs }) => runs?.completed))
    return text('No runs were completed, so there are no test results yet.');
  const lines = report.stages.map(({ title, runs }) => {
    if (!runs) return `🔒 ${title}`;
    const { passed, completed, total } = runs;
    if (passed === total) return `✓ ${title}: ${formatCountWithNoun(total, 'run')}`;
    if (passed < completed)
      return `✗ **${title}**: ${passed} of ${formatCountWithNoun(completed, 'run')} passed`;
    return `${'▰'.repeat((PROGRESS_BAR_WIDTH * completed) / total).padEnd(PROGRESS_BAR_WIDTH, '▱')} ${title}: ${completed} of ${formatCountWithNoun(total, 'run')}`;
  });
  return text([...lines, ...report.warnings.map((warning) => `⚠ ${warning}`)].join('\n'));
}

export const ERASED_DURING_GRADING_NOTICE =
  'You erased your data while the tests were running, so this result wasn’t saved.';

export const NOT_REPRODUCIBLE_MESSAGE =
  'That failure could not be reproduced. Either the exercise’s tests have changed since then or the solution is nondeterministic. Earlier passes and points are not affected. Submit the code again for a current result.';

/** @throws UserError if the run is no longer saved, or this server can no longer reproduce it. */
export async function loadFailedRun(id: string, { store, grading }: ExerciseViewServices) {
  const attempt = await store.exerciseAttempts.get(id);
  if (!attempt?.reproCase || attempt.violatedProperty === null)
    throw new UserError(
      `That run is no longer available. Only a learner’s last ${MAX_SAVED_FAILED_RUNS} failing runs are saved for each exercise. Submit the same file again to reproduce it.`,
    );
  const exercise = await loadExercise(attempt.exercise);
  const { reproCase } = attempt;
  const property = attempt.violatedProperty;
  const language = attempt.language as SubmissionLanguage;
  if (language === 'java' && (await grading.getJavaUnavailableReason()))
    throw new UserError(
      'This server can no longer run Java. Use `quorum grade` to reproduce the run locally.',
    );
  try {
    validateAndResolveRunConfig(exercise.grader.scenario, reproCase.runConfig);
  } catch (error) {
    // The run names a preset, setting or node that the exercise no longer has.
    throw error instanceof InvalidInputError ? new UserError(NOT_REPRODUCIBLE_MESSAGE) : error;
  }
  return {
    exercise,
    attempt,
    code: { exercise: exercise.id, source: reproCase.source, language },
    run: { runConfig: reproCase.runConfig, property },
  };
}
