import { formatUtilization } from '@quorum/judge/rounding';
import {
  formatVerdictDoubt,
  isPartlyTested,
  ORIGIN_LABELS,
  PARTLY_TESTED_TITLE,
  TEST_SECTION_TITLES,
} from '../../src/features/design/browser.ts';
import { BugLink } from './BugLink.tsx';
import { Opening } from './Opening.tsx';
import { UntestedList } from './UntestedList.tsx';
import './verdict.css';
import {
  CAUSE_LABEL,
  compareCost,
  describeBounds,
  describeFoldedSteps,
  describeHeadroom,
  describeUtilization,
  formatVerdictTitle,
  hasHeadroom,
  labelNextQuestion,
  listKeySteps,
  listShownWarnings,
  shouldShowCost,
  shouldShowScope,
} from '@quorum/judge/report';
import { formatBill } from '@quorum/judge/rounding';
import { type ComponentUsage, TEST_NAMES, type TestName, type Verdict } from '@quorum/judge/verdict';
import { capitalize, joinWithAnd } from '@quorum/util';
import {
  Check,
  CircleCheck,
  CircleHelp,
  CircleX,
  Gauge,
  Maximize2,
  MessageCircleQuestionMark,
  Minus,
  Play,
  TriangleAlert,
  X,
} from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { DesignSubmission, JudgingProgress, SubmissionDetails } from '../../src/features/design/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';

export const VERDICT_STYLES = {
  accepted: { tone: 'success', Icon: CircleCheck },
  rejected: { tone: 'danger', Icon: CircleX },
  'not-judged': { tone: 'warning', Icon: CircleHelp },
} as const;

const TEST_QUESTIONS: Readonly<Record<TestName, string>> = {
  Paths: 'Does the data reach every operation that needs it?',
  Races: 'Are the answers right, in every order of events and even after a crash?',
  Capacity: 'Do the components fit the load and the budget?',
  Load: 'Are the latency targets met at the peak and in a spike?',
  Faults: 'Does the design survive the problem’s failures?',
};

export interface VerdictViewProps {
  readonly verdict: Verdict;
  readonly origin?: DesignSubmission['origin'];
  readonly translation?: DesignSubmission['translation'];
  readonly diagram?: SubmissionDetails['diagram'];
  /** The design as it was judged. With it, the cause quotes its line. */
  readonly text?: string;
  /** What the user can do next. */
  readonly nextSteps?: ReactNode;
  /** What else they can do after an acceptance, which is a press away. */
  readonly otherSteps?: ReactNode;
  /** The button that follows the last step's advice about sizes. */
  readonly applySizes?: ReactNode;
  /** The button that disputes the verdict. */
  readonly dispute?: ReactNode;
}

/** Connects a counterexample to the design that it is about. */
export interface EditorBinding {
  /** Whether the editor numbers its lines, so that a step can refer to one instead of quoting it. */
  readonly hasLineNumbers: boolean;
  /** Called with the line that the chosen step concerns, or with undefined once no step is chosen. */
  onHighlightLine(line: number | undefined): void;
  /** Called to play a counterexample on the design's diagram. */
  onPlay?(verdict: Verdict): void;
}

interface VerdictPanelProps extends VerdictViewProps, EditorBinding {
  /** Called to show a rejection on the whole page. */
  onExpand?(): void;
  /** Called to open the stress test at a multiple of the peak. */
  onStress?(traffic: number): void;
  readonly children?: ReactNode;
}

export function VerdictView({
  dispute,
  otherSteps,
  origin,
  translation,
  onExpand,
  onStress,
  children,
  ...finding
}: VerdictPanelProps) {
  const { verdict, nextSteps, hasLineNumbers, onHighlightLine } = finding;
  const { errors, headline, counterexample, judgeVersion, nextQuestion } = verdict;
  const traffic = onStress && nextQuestion?.traffic;
  const { tone, Icon } = VERDICT_STYLES[verdict.verdict];
  const isAccepted = verdict.verdict === 'accepted';
  const doubt = formatVerdictDoubt(verdict, translation?.untested);
  return (
    <div className={`verdict stack ${verdict.verdict}`}>
      <header className={tone}>
        <h2>
          <Icon />{' '}
          {isPartlyTested(verdict, translation?.untested) ? PARTLY_TESTED_TITLE : formatVerdictTitle(verdict)}
        </h2>
        {onExpand && counterexample.length > 0 && (
          <IconButton icon={Maximize2} label="Show on the whole page" onClick={onExpand} />
        )}
        {isAccepted && (
          <p>
            <InlineCode text={headline} />
          </p>
        )}
      </header>
      {!isAccepted && <Finding {...finding} />}
      {verdict.verdict !== 'rejected' && <Figures verdict={verdict} />}
      {translation && translation.untested.length > 0 && (
        <section>
          <h3>{TEST_SECTION_TITLES.untested}</h3>
          <UntestedList sentences={translation.untested} />
          {doubt && <p>{doubt}</p>}
        </section>
      )}
      {nextQuestion && (
        <div className="callout info">
          <MessageCircleQuestionMark />
          <p>
            <strong>{labelNextQuestion(nextQuestion)}:</strong> <InlineCode text={nextQuestion.text} />
          </p>
        </div>
      )}
      {isAccepted && nextSteps && <div className="toolbar">{nextSteps}</div>}
      {isAccepted && (otherSteps || traffic) && (
        <details className="other-steps" open={!nextSteps}>
          <summary>More to try</summary>
          <div className="toolbar">
            {traffic && (
              <button type="button" onClick={() => onStress(traffic)}>
                <Gauge /> Stress test at {traffic}x
              </button>
            )}
            {otherSteps}
          </div>
        </details>
      )}
      {listShownWarnings(verdict).map(({ kind, headline, requirement, trace }) => (
        <details key={kind} className="warning-steps">
          <summary>
            <strong>Warning:</strong> <InlineCode text={headline} />
          </summary>
          <div className="stack">
            <Steps steps={trace} hasLineNumbers={hasLineNumbers} onHighlightLine={onHighlightLine} />
            <Requirement text={requirement} />
          </div>
        </details>
      ))}
      {!isAccepted && shouldShowCost(verdict) && <Cost verdict={verdict} />}
      {errors.length === 0 && (
        <details className="scope">
          <summary>What was tested</summary>
          <div className="stack">
            <TestResults verdict={verdict} />
            <Scope verdict={verdict} />
            {isAccepted && <Cost verdict={verdict} />}
            <p className="hint">Judge version {judgeVersion}</p>
          </div>
        </details>
      )}
      {children}
      <footer className="toolbar">
        {errors.length === 0 && dispute}
        {origin && <span className="hint">{ORIGIN_LABELS[origin]}</span>}
      </footer>
    </div>
  );
}

/** What a design that fits the load costs, and how much more it could carry. */
function Figures({ verdict }: { readonly verdict: Verdict }) {
  const { monthlyCost } = verdict;
  const headroom = describeHeadroom(verdict);
  return (
    <>
      {verdict.verdict === 'accepted' && monthlyCost !== null && (
        <p>
          <strong>Cost:</strong> {formatBill(monthlyCost)} per month. {compareCost(verdict)}
        </p>
      )}
      {headroom &&
        (hasHeadroom(verdict) ? (
          <p>
            <strong>Headroom:</strong> <InlineCode text={headroom} />
          </p>
        ) : (
          <div className="callout warning">
            <TriangleAlert />
            <p>
              <strong>No headroom.</strong> <InlineCode text={headroom} />
            </p>
          </div>
        ))}
    </>
  );
}

function Scope({ verdict }: { readonly verdict: Verdict }) {
  const bounds = describeBounds(verdict);
  return (
    <>
      {bounds && (
        <p>
          <InlineCode text={bounds} />
        </p>
      )}
      {shouldShowScope(verdict) && (
        <p>
          <strong>Not tested:</strong> <InlineCode text={joinWithAnd(verdict.notJudged)} />.
        </p>
      )}
    </>
  );
}

/** A verdict's headline, its cause and the steps that lead there, without its title. */
export function Finding({
  verdict,
  text,
  diagram,
  nextSteps,
  applySizes,
  hasLineNumbers,
  onHighlightLine,
  onPlay,
}: Omit<VerdictViewProps, 'dispute'> & EditorBinding) {
  const { counterexample, errors } = verdict;
  const [showsAll, setShowsAll] = useState(false);
  const keySteps = listKeySteps(verdict);
  const steps = [
    ...errors.map(({ line, message }) => ({ line, text: message })),
    ...(showsAll ? counterexample : keySteps),
  ];
  const hasMoreSteps = keySteps.length < counterexample.length;
  const { cause, line } = counterexample.find((step) => step.cause) ?? {};
  const source = line && text?.split('\n')[line - 1]?.trim();
  const canPlay = onPlay && counterexample.some((step) => step.event ?? step.line);
  return (
    <>
      <Opening verdict={verdict}>
        {cause && (
          <div className="cause summary">
            <strong>{CAUSE_LABEL}</strong>
            {line !== undefined && (
              <button type="button" title="Show it in the design" onClick={() => onHighlightLine(line)}>
                <span className="line">Line {line}</span> {source && <code>{source}</code>}
              </button>
            )}
            <p>
              <InlineCode text={cause} />
            </p>
          </div>
        )}
      </Opening>
      <BugLink verdict={verdict} />
      <div className="counterexample">
        <div className="stack">
          {steps.length > 0 && (
            <Steps
              key={String(showsAll)}
              steps={steps}
              isCauseShown={false}
              hasLineNumbers={hasLineNumbers}
              onHighlightLine={onHighlightLine}
            />
          )}
          {applySizes}
          {(showsAll || !hasMoreSteps) && <FoldedSteps verdict={verdict} />}
          <div className="toolbar">
            {canPlay && (
              <button type="button" onClick={() => onPlay(verdict)}>
                <Play /> Play on the diagram
              </button>
            )}
            {hasMoreSteps && (
              <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
                {showsAll ? 'Show fewer steps' : `Show all ${counterexample.length} steps`}
              </button>
            )}
            {nextSteps}
          </div>
        </div>
        {diagram && <SequenceDiagram {...diagram} />}
      </div>
    </>
  );
}

function Requirement({ text }: { readonly text?: string | null }) {
  if (!text) return null;
  return (
    <p className="requirement">
      Requirement: <InlineCode text={text} />
    </p>
  );
}

/** Stands in for the verdict until there is one. */
export function TestOverview() {
  return (
    <div className="verdict stack">
      <p>The judge runs up to five tests in order. It accepts your design or shows you how it fails.</p>
      <dl className="test-overview">
        {TEST_NAMES.map((name) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{TEST_QUESTIONS[name]}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Stands in for the verdict while the judge works. It lists only what has passed, because not every problem has every test. */
export function PendingVerdict({ passedTests = [] }: Partial<JudgingProgress>) {
  return (
    <div className="verdict stack">
      <p>Judging your design…</p>
      <progress aria-label="Judging" />
      <ul className="tests" aria-label="Tests passed so far" aria-live="polite">
        {passedTests.map((name) => (
          <li key={name} className="badge success">
            <Check />
            {name} passed
          </li>
        ))}
      </ul>
    </div>
  );
}

function TestResults({ verdict: { verdict, test, passedTests } }: { readonly verdict: Verdict }) {
  function describeResult(name: TestName) {
    if (passedTests.includes(name)) return { label: 'passed', tone: 'success', Icon: Check };
    // Races was either cut short or is not part of the problem, and a verdict doesn't say which.
    const mayHaveStarted = name === 'Races' && test === 'Capacity';
    if (name !== test) return { label: mayHaveStarted ? 'no result' : 'not run', tone: '', Icon: Minus };
    return verdict === 'rejected'
      ? { label: 'failed', tone: 'danger', Icon: X }
      : { label: 'undecided', tone: 'warning', Icon: CircleHelp };
  }
  return (
    <ul className="tests" aria-label="Tests">
      {TEST_NAMES.map((name) => {
        const { label, tone, Icon } = describeResult(name);
        return (
          <li key={name} className={`badge ${tone}`} title={`${TEST_QUESTIONS[name]} (${label})`}>
            <Icon />
            {name}
            <span className="sr-only">: {label}</span>
          </li>
        );
      })}
    </ul>
  );
}

interface StepsProps extends Omit<EditorBinding, 'onPlay'> {
  readonly label?: string;
  /** A step without a `number` is numbered by its place. */
  readonly steps: readonly (Verdict['counterexample'][number] & { readonly number?: number })[];
  /** If false, the step at which things went wrong is marked, but not explained. */
  readonly isCauseShown?: boolean;
}

export function Steps({
  label = 'Steps',
  steps,
  isCauseShown = true,
  hasLineNumbers,
  onHighlightLine,
}: StepsProps) {
  const [chosenIndex, setChosenIndex] = useState<number>();
  const choose = (index: number | undefined) => {
    setChosenIndex(index);
    onHighlightLine(index === undefined ? undefined : steps[index]?.line);
  };
  return (
    <ol className="steps" aria-label={label}>
      {steps.map(({ text, shortText, line, event, cause, number }, i) => {
        const content = (
          <>
            <span className="number">{number ?? i + 1}</span>
            <span className="text">
              <InlineCode text={(hasLineNumbers && shortText) || text} />
              {cause && isCauseShown && <Cause text={cause} />}
            </span>
          </>
        );
        return (
          <li key={i} data-kind={event?.kind} className={cause && 'marked'}>
            {line === undefined ? (
              <div>{content}</div>
            ) : (
              <button
                type="button"
                aria-pressed={i === chosenIndex}
                onClick={() => choose(i === chosenIndex ? undefined : i)}
              >
                {content}
                <span className="line">{hasLineNumbers ? `Line ${line}` : 'Show'}</span>
              </button>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** Explains the step at which things went wrong. */
export function Cause({ text }: { readonly text: string }) {
  return (
    <span className="cause">
      <strong>{CAUSE_LABEL}</strong> <InlineCode text={text} />
    </span>
  );
}

function FoldedSteps({ verdict }: { readonly verdict: Verdict }) {
  if (!verdict.foldedSteps) return null;
  return (
    <details className="folded-steps">
      <summary>{describeFoldedSteps(verdict)}</summary>
      <ul>
        {verdict.foldedSteps.map(({ text, after }, i) => (
          <li key={i}>
            <span className="hint">{after === 0 ? 'Before step 1' : `After step ${after}`}:</span>{' '}
            <InlineCode text={text} />
          </li>
        ))}
      </ul>
    </details>
  );
}

function SequenceDiagram({ url, width, height, alt }: NonNullable<VerdictViewProps['diagram']>) {
  const [isEnlarged, setIsEnlarged] = useState(false);
  const image = <img src={url} width={width} height={height} alt={alt} />;
  return (
    <figure>
      <button type="button" title="Enlarge the diagram" onClick={() => setIsEnlarged(true)}>
        {image}
      </button>
      {isEnlarged && (
        <Dialog title="Sequence diagram" closesOnBackdrop onClose={() => setIsEnlarged(false)}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
          <section aria-label="Scrollable image" tabIndex={0}>
            {image}
          </section>
        </Dialog>
      )}
    </figure>
  );
}

function formatLoad(component: ComponentUsage): string {
  if (component.billedUse || (component.utilization ?? 0) >= 100)
    return capitalize(describeUtilization(component));
  return component.utilization === null ? 'Autoscaled' : formatUtilization(component.utilization);
}

function Cost({ verdict: { monthlyCost, components } }: { readonly verdict: Verdict }) {
  if (monthlyCost === null) return null;
  return (
    <table className="cost">
      <caption>
        <strong>Cost:</strong> {formatBill(monthlyCost)} per month, without traffic to users.
      </caption>
      <thead>
        <tr>
          <th>Component</th>
          <th>Peak utilization</th>
          <th>Per month</th>
        </tr>
      </thead>
      <tbody>
        {components.map((component) => (
          <tr key={component.name}>
            <th scope="row">
              <code>{component.name}</code>{' '}
              {component.description !== component.name && (
                <span className="hint">{component.description}</span>
              )}
            </th>
            <td>{formatLoad(component)}</td>
            <td>{formatBill(component.monthlyCost)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
