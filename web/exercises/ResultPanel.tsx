import { formatCountWithNoun, formatTimeLeft } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  CircleCheck,
  CircleDashed,
  CircleMinus,
  CircleX,
  Info,
  LoaderCircle,
  Lock,
  TriangleAlert,
} from 'lucide-react';
import type {
  AttemptSummary,
  ExampleRun,
  ExerciseDetails,
  SubmissionResult,
} from '../../src/features/exercises/api.ts';
import type { GradeReport, GradingProblem } from '../../src/grader/report-types.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { PointsBadge } from '../components/PointsBadge.tsx';
import { LocalTime } from '../components/RichText.tsx';
import {
  describeGrade,
  formatPassedRuns,
  formatPassedStages,
  formatStagePass,
  isSuccess,
} from './labels.tsx';
import { Trace } from './RunPanels.tsx';
import type { Submission } from './useSubmission.ts';

interface ResultPanelProps {
  readonly exercise: ExerciseDetails;
  readonly submission: Submission;
  onGoToLine(line: number): void;
  /** It is absent if there is no failing run to open, or if the run is already on the screen. */
  onOpenRun?(): void;
}

/** Shows the grade in progress, or else the last quick run or grade. */
export function ResultPanel({ exercise, submission, onGoToLine, onOpenRun }: ResultPanelProps) {
  const { isGrading, progress, interruption, result, example } = submission;
  if (example) return <ExampleResult example={example} onGoToLine={onGoToLine} />;
  const stagePass =
    !isGrading && result?.report.problem && result.attempt?.hasUnlockedStage ? result : undefined;
  const lastReport = stagePass ? undefined : result?.report;
  const report = isGrading ? progress : lastReport;
  const [latest] = exercise.attempts;
  return (
    <div className="panel stack result">
      {interruption && <ErrorMessage error={interruption} />}
      <div className="stack" role="status">
        {isGrading && (
          <h2>
            <LoaderCircle className="spinner" /> Running tests…
          </h2>
        )}
        {report?.problem && <Problem problem={report.problem} onGoToLine={onGoToLine} />}
        {stagePass && <StagePass exercise={exercise} result={stagePass} />}
        {!isGrading && result && !stagePass && <Outcome result={result} />}
        {!isGrading && !result && latest && (
          <EarlierAttempt attempt={latest} stageCount={exercise.stageCount} />
        )}
        {!isGrading && !result && exercise.keptPassNotice && <p>{exercise.keptPassNotice}</p>}
      </div>
      {/* This is outside the status, so that a screen reader doesn't announce every change. */}
      {progress?.remainingMs !== undefined && <p className="hint">{formatTimeLeft(progress.remainingMs)}</p>}
      {isGrading && report?.problem && <p className="hint">Cancel to stop here and keep these results.</p>}
      {!isGrading && !result && !latest && (
        <p className="empty">Run tries one example. Submit tests your code in many runs, with faults.</p>
      )}
      {!isGrading && onOpenRun && (
        <div>
          <button type="button" onClick={onOpenRun}>
            {stagePass ? 'See what your code does in the new stage' : 'Open the failing run'}
          </button>
        </div>
      )}
      {report?.stages.some(({ runs }) => runs?.completed) && (
        <>
          <h3>Stages</h3>
          <ul className="rows">
            {report.stages.map((stage) => (
              <StageRow key={stage.title} {...stage} />
            ))}
          </ul>
          <h3>Checks</h3>
          <ul className="rows">
            {report.checks.map((check) => (
              <CheckRow key={check.name} {...check} isSolved={!isGrading && report.verdict === 'pass'} />
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function ExampleResult({
  example,
  onGoToLine,
}: { readonly example: ExampleRun } & Pick<ResultPanelProps, 'onGoToLine'>) {
  return (
    <div className="panel stack result">
      <div className="stack" role="status">
        {example.problem ? (
          <Problem problem={example.problem} onGoToLine={onGoToLine} />
        ) : (
          <h2 className="passed">
            <CircleCheck /> The example passed
          </h2>
        )}
        <p className="hint">One run of stage {example.stageNumber}. Submit to try them all.</p>
      </div>
      {example.trace.length > 0 && <Trace run={example} />}
    </div>
  );
}

/** The learner could not read the stage that failed, so the news is the pass and the next task. */
function StagePass({
  exercise,
  result: { report, attempt },
}: {
  readonly exercise: ExerciseDetails;
  readonly result: SubmissionResult;
}) {
  const passedCount = report.stages.filter(({ hasPassed }) => hasPassed).length;
  const next = exercise.stages[passedCount];
  return (
    <>
      <h2 className="passed">
        <CircleCheck /> {formatStagePass(passedCount)}
        <PointsBadge points={attempt?.points} />
      </h2>
      {attempt?.pointsNotice && <span className="hint">{attempt.pointsNotice}</span>}
      <strong>
        Next, stage {passedCount + 1}: {next?.title}
      </strong>
      {next?.instructions && <Markdown source={next.instructions} />}
      {attempt?.hasReviewQuestions && (
        <p className="hint">Related questions were added to your next review.</p>
      )}
    </>
  );
}

function Problem({
  problem,
  onGoToLine,
}: { readonly problem: GradingProblem } & Pick<ResultPanelProps, 'onGoToLine'>) {
  const { title, detail, notes, faults, line, stack } = problem;
  const frames = stack.length === 0 && line ? [{ function: '', line }] : stack;
  return (
    <>
      <h2 className="failed">
        <CircleX /> {title}
      </h2>
      <p className="detail">{detail}</p>
      {frames.length > 0 && (
        <div className="toolbar">
          {frames.map((frame, i) => (
            <button key={i} type="button" className="frame" onClick={() => onGoToLine(frame.line)}>
              Line {frame.line}
              {frame.function && ` in ${frame.function}`}
            </button>
          ))}
        </div>
      )}
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {faults.length > 0 && (
        <details>
          <summary>Triggered by {formatCountWithNoun(faults.length, 'fault')}</summary>
          <ul className="hint">
            {faults.map((fault, i) => (
              <li key={i}>{fault}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

function Outcome({ result: { report, attempt, notice } }: { readonly result: SubmissionResult }) {
  const isPass = report.verdict === 'pass';
  const runCount = sumBy(report.stages, ({ runs }) => runs?.completed ?? 0);
  return (
    <>
      {isPass && (
        <>
          <h2 className="passed">
            <CircleCheck /> {attempt ? 'Solved' : 'Passed'}
          </h2>
          <p>
            Your solution passed{' '}
            {report.checks.some(({ skipReason }) => skipReason) ? 'every check that ran' : 'all checks'} in{' '}
            {formatCountWithNoun(runCount, 'run')}.
          </p>
          <div className="toolbar">
            <ContinueLink />
          </div>
        </>
      )}
      {notice && (
        <div className="callout info">
          <Info />
          <p>{notice}</p>
        </div>
      )}
      {attempt && (
        <div className="toolbar">
          <span className="badge">Attempt {attempt.number}</span>
          <PointsBadge points={attempt.points} />
          {attempt.pointsNotice && <span className="hint">{attempt.pointsNotice}</span>}
          {attempt.hasReviewQuestions && (
            <span className="hint">Related questions were added to your next review.</span>
          )}
        </div>
      )}
    </>
  );
}

/** The server keeps only a summary of an attempt that was made in chat or in another browser. */
function EarlierAttempt({
  attempt,
  stageCount,
}: {
  readonly attempt: AttemptSummary;
  readonly stageCount: number;
}) {
  const isPass = isSuccess(attempt);
  return (
    <>
      <h2 className={isPass ? 'passed' : 'failed'}>
        {isPass ? <CircleCheck /> : <CircleX />} {describeGrade(attempt)}
      </h2>
      <p>
        Your last attempt (<LocalTime epochMs={attempt.at} />) passed{' '}
        {formatPassedStages(attempt, stageCount)}.
        {attempt.runCount > 0 &&
          !attempt.hasUnlockedStage &&
          ` ${formatPassedRuns(attempt.passedRunCount, attempt.runCount)}.`}
      </p>
    </>
  );
}

function StageRow({ title, runs }: GradeReport['stages'][number]) {
  if (!runs)
    return (
      <li>
        <Lock />
        <div>{title}</div>
        <span className="hint">Not graded</span>
      </li>
    );
  const { passed, completed, total } = runs;
  const hasFailed = passed < completed;
  return (
    <li>
      {hasFailed && <CircleX className="failed" />}
      {!hasFailed && (passed === total ? <CircleCheck className="passed" /> : <CircleDashed />)}
      <div>{title}</div>
      {completed < total && (
        <progress aria-label={`Completed runs of ${title}`} value={completed} max={total} />
      )}
      <span className="hint">
        {formatPassedRuns(passed, completed)}
        {completed < total && ' so far'}
      </span>
    </li>
  );
}

/** A check is shown as passed only in a solved exercise, because another failure can hide its own. */
function CheckRow({
  name,
  description,
  failedRunCount,
  skipReason,
  isSolved,
}: GradeReport['checks'][number] & { readonly isSolved: boolean }) {
  const describe = () => {
    if (failedRunCount > 0)
      return [
        <CircleX key="icon" className="failed" />,
        `Failed in ${formatCountWithNoun(failedRunCount, 'run')}`,
      ];
    if (skipReason) return [<TriangleAlert key="icon" />, 'Not checked'];
    return isSolved
      ? [<CircleCheck key="icon" className="passed" />, 'Passed']
      : [<CircleMinus key="icon" />, 'No failures seen'];
  };
  const [icon, status] = describe();
  return (
    <li>
      {icon}
      <div>
        {name}
        <div className="hint">{skipReason ?? description}</div>
      </div>
      <span className="hint">{status}</span>
    </li>
  );
}
