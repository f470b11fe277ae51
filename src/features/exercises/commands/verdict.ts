/**
 * Renders the single message that follows a submission: accepted, in progress, graded, and stepped through.
 */
import { buildRatingPrompt } from '../../../bot/rating.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { formatDiagnosis } from '../../../grader/diagnosis.ts';
import {
  type CodingExercise,
  type GradingLimits,
  type GradingPropertyViolation,
  NONDETERMINISM_MESSAGE,
  type RenderedGradingViolation,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import { PUBLISHED_SOLUTION_NOTICE } from '../../../grader/published.ts';
import { formatRunTrace, type RunTraceLine } from '../../../grader/run-trace.ts';
import { formatErrorLocation } from '../../../grader/source-files.ts';
import { formatStackFrame, locateStackFrames } from '../../../grader/stack-trace.ts';
import { formatApproximateDuration, formatCountWithNoun } from '../../../lib/format.ts';
import { getElementOrThrow } from '../../../lib/invariants.ts';
import { truncateAtWord } from '../../../lib/text.ts';
import { formatVirtualTime } from '../../../sim/summary.ts';
import { buildRunStepButtons, formatRunAltText } from '../../run-view/index.ts';
import { exerciseActions } from '../actions.ts';
import type { ScoredAttempt } from '../scoring.ts';
import type { ExerciseAttempt } from '../store/exercise-attempts.ts';
import { createHintButton, createLessonButton, createSubmitButton } from './view.ts';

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

export const renderGradingProgress = (
  exercise: CodingExercise,
  gradeSoFar: SubmissionGrade,
  source: string,
): MessageBlock[] =>
  gradeSoFar.verdict === 'pass'
    ? [
        heading(`${exercise.title}: running tests`),
        renderStages(exercise, gradeSoFar),
        footnote('All checks have passed so far.'),
      ]
    : [
        ...renderProblem(exercise, gradeSoFar, source),
        renderStages(exercise, gradeSoFar),
        footnote(
          'The remaining tests are still running. A stage is complete when all of its runs pass. Choose Cancel to stop and keep the results so far.',
        ),
      ];

export function renderGrade(
  exercise: CodingExercise,
  grade: SubmissionGrade,
  source: string,
  scored: ScoredAttempt,
  evidence: FailureEvidence,
): MessageBlock[] {
  const { attempt, attemptNumber, points, hasUnlockedStage } = scored;
  const ratingPrompt = buildRatingPrompt('How useful was this exercise?', (stars) =>
    exerciseActions.rate.id({ exerciseId: exercise.id, stars }),
  );
  const earned = points > 0 ? [`**+${points} points.**`] : [];
  if (grade.verdict === 'pass')
    return [
      heading(`${exercise.title}: solved`),
      text(
        [
          `Your solution passed ${grade.skippedCheck ? 'every check that ran' : 'all checks'} in ${formatCountWithNoun(grade.seeds, 'run')} on attempt ${attemptNumber}.`,
          ...earned,
        ].join(' '),
      ),
      renderStages(exercise, grade),
      buttons(
        { action: exerciseActions.list.id(), label: 'More exercises', style: 'primary' },
        createLessonButton(exercise),
      ),
      ...ratingPrompt,
    ];
  const news = [...earned, ...(hasUnlockedStage ? [`Stage ${grade.done.length + 1} is unlocked.`] : [])];
  const { summary } = grade.failure ?? {};
  const footnoteParts = [
    `Attempt ${attemptNumber}`,
    ...(summary ? [formatReopenHint(attempt)] : []),
    ...(attempt.questions.length > 0 ? ['Related questions were added to your next `/review`'] : []),
  ];
  return [
    ...renderProblem(exercise, grade, source),
    ...renderEvidence(grade, source, evidence),
    renderStages(exercise, grade),
    ...(news.length > 0 ? [text(news.join(' '))] : []),
    footnote(footnoteParts.join(' · ')),
    ...(summary
      ? [
          buttons(
            ...buildRunStepButtons(summary, (target) =>
              exerciseActions.step.id({ attemptId: attempt.id, ...target }),
            ),
          ),
        ]
      : []),
    renderNextSteps(exercise, grade.stage),
    // Learners who fail are asked too, because asking only those who succeed would inflate the ratings.
    ...(attemptNumber % 3 === 0 ? ratingPrompt : []),
  ];
}

function renderEvidence(
  { exercise, stage, seed, stack = [] }: SubmissionGrade,
  source: string,
  { trace, fileName }: FailureEvidence,
): MessageBlock[] {
  if (seed === null) return [];
  const frames = locateStackFrames(stack.slice(0, MAX_LISTED_FRAMES), source, fileName);
  return [
    ...(frames.length > 0
      ? [code(frames.map((frame) => truncateAtWord(formatStackFrame(frame), 120)).join('\n'))]
      : []),
    ...(trace.length > 0 ? [renderTraceFile(exercise, trace)] : []),
    text(
      `To replay seed ${seed} on your own machine: \`npm run -s grade -- ${exercise} ${fileName} --stage ${stage} --seed ${seed} --trace\``,
    ),
  ];
}

export const renderTraceFile = (exerciseId: string, trace: readonly RunTraceLine[]): MessageBlock => ({
  kind: 'file',
  name: `${exerciseId}-trace.txt`,
  bytes: new TextEncoder().encode(`${formatRunTrace(trace, MAX_TRACE_FILE_BYTES)}\n`),
  title: 'Trace of the failing run, with printed output',
});

/** Renders the grade of a solution that ships with the project, which does not count as an attempt. */
export const renderBundledSolutionGrade = (
  exercise: CodingExercise,
  grade: SubmissionGrade,
): MessageBlock[] => [
  heading(`${exercise.title}: the published solution passes`),
  renderStages(exercise, grade),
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
  const stage = exercise.stages[attempt.done.length] ?? getElementOrThrow(exercise.stages, 0);
  return [
    ...renderViolation(exercise, { ...getElementOrThrow(verdicts, 0), ...rendered }),
    ...(step ? [text(`▶ **${formatVirtualTime(step.at)}** ${sanitizeSubmissionText(step.text, 300)}.`)] : []),
    footnote(
      `${attempt.passed} of ${formatCountWithNoun(attempt.seeds, 'run')} passed · ${formatReopenHint(attempt)}`,
    ),
    buttons(
      ...buildRunStepButtons(summary, (target) =>
        exerciseActions.step.id({ attemptId: attempt.id, ...target }),
      ),
    ),
    renderNextSteps(exercise, stage.id, {
      action: exerciseActions.trace.id({ attemptId: attempt.id }),
      label: 'Get trace',
    }),
  ];
}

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
  truncateAtWord(escapeDisplayName(untrusted.replace(/[\s\p{Cc}]+/gu, ' ')), maxLength);

function renderProblem(
  exercise: CodingExercise,
  { failure, detail, line, seed }: SubmissionGrade,
  source: string,
): MessageBlock[] {
  if (failure) return renderViolation(exercise, failure);
  const sourceLine = line === undefined ? undefined : source.split('\n')[line - 1]?.trim();
  return [
    heading(
      `${exercise.title}: ${seed === null ? 'your code could not be tested' : 'a run ended with an error'}`,
    ),
    text(`${escapeDisplayName(formatErrorLocation(source, line))}${truncateAtWord(detail, 700)}`),
    ...(sourceLine ? [code(truncateAtWord(sourceLine, 160))] : []),
  ];
}

function renderViolation(
  { id, title, stages }: CodingExercise,
  failure: Omit<GradingPropertyViolation, 'seed'>,
): MessageBlock[] {
  const { property, detail, picture: bytes, summary, faults = [], isDeterministic, diagnosis } = failure;
  const blocks = [
    heading(`${title}: the check “${property}” failed`),
    text(sanitizeSubmissionText(detail, 400)),
  ];
  if (bytes && summary)
    blocks.push({
      kind: 'image',
      name: `${id}.png`,
      bytes,
      mime: 'image/png',
      alt: formatRunAltText(summary),
      title: truncateAtWord(summary.headline, 120),
    });
  const formatStage = (stageId: string) => `“${stages.find((stage) => stage.id === stageId)?.title}”`;
  if (diagnosis) blocks.push(text(formatDiagnosis(diagnosis, formatStage)));
  const omittedText =
    faults.length > MAX_LISTED_FAULTS
      ? ` (${formatCountWithNoun(faults.length - MAX_LISTED_FAULTS, 'earlier fault')} not shown)`
      : '';
  if (faults.length > 0)
    blocks.push(
      text(
        [`Faults that trigger the failure${omittedText}:`, ...faults.slice(-MAX_LISTED_FAULTS)].join('\n- '),
      ),
    );
  return isDeterministic === false ? [...blocks, text(NONDETERMINISM_MESSAGE)] : blocks;
}

function renderStages(exercise: CodingExercise, grade: SubmissionGrade): MessageBlock {
  const lines = exercise.stages.map(({ id, title }) => {
    const tally = grade.stages.find(({ stage }) => stage === id);
    if (!tally) return `🔒 ${title}`;
    const { passed, judged, seeds } = tally;
    if (passed === seeds) return `✓ ${title}: ${formatCountWithNoun(seeds, 'run')}`;
    if (passed < judged) return `✗ **${title}**: ${passed} of ${formatCountWithNoun(judged, 'run')} passed`;
    return `${'▰'.repeat((PROGRESS_BAR_WIDTH * judged) / seeds).padEnd(PROGRESS_BAR_WIDTH, '▱')} ${title}: ${judged} of ${formatCountWithNoun(seeds, 'run')}`;
  });
  if (grade.skippedCheck)
    lines.push(`⚠ The check “${grade.skippedCheck.property}” was skipped. ${grade.skippedCheck.reason}`);
  return text(
    grade.seeds === 0 ? 'No runs were completed, so there are no test results yet.' : lines.join('\n'),
  );
}
