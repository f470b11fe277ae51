import { ORIGIN_LABELS } from '../../src/features/design/browser.ts';
import { BugLink } from './BugLink.tsx';
import './verdict.css';
import {
  CAUSE_LABEL,
  describeBounds,
  describeFoldedSteps,
  describeUtilization,
  formatHeadroom,
  formatUtilization,
  formatVerdictTitle,
  shouldShowCost,
  shouldShowScope,
} from '@quorum/judge/report';
import { formatBill } from '@quorum/judge/rounding';
import { type ComponentUsage, TEST_NAMES, type TestName, type Verdict } from '@quorum/judge/verdict';
import { capitalize, joinWithAnd } from '@quorum/util';
import { Check, CircleCheck, CircleHelp, CircleX, Minus, Play, X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { DesignSubmission, SubmissionDetails } from '../../src/features/design/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { InlineCode } from '../components/InlineCode.tsx';

export const VERDICT_STYLES = {
  accepted: { tone: 'success', Icon: CircleCheck },
  rejected: { tone: 'danger', Icon: CircleX },
  'not-judged': { tone: 'warning', Icon: CircleHelp },
} as const;

const TEST_QUESTIONS: Readonly<Record<TestName, string>> = {
  Paths: 'Does the data reach every operation that needs it?',
  Races: 'Do the requirements hold in every order of events, even after a crash?',
  Capacity: 'Do the components fit the load and the budget?',
  Load: 'Are the latency targets met at the peak and in a spike?',
  Faults: 'Does the design survive the problem’s failures?',
};

export interface VerdictViewProps {
  readonly verdict: Verdict;
  readonly origin?: DesignSubmission['origin'];
  readonly diagram?: SubmissionDetails['diagram'];
  /** What the user can do next, which appears below the headline. */
  readonly nextSteps?: ReactNode;
  /** Stands in for the counterexample, while the user may still want to find it. */
  readonly challenge?: ReactNode;
  /** The button that disputes the verdict. */
  readonly dispute?: ReactNode;
}

/** Connects a counterexample to the design that it is about. */
export interface EditorBinding {
  /** Whether the editor numbers its lines, so that a step can refer to one. */
  readonly hasLineNumbers: boolean;
  /** Called with the line that the chosen step concerns, or with undefined once no step is chosen. */
  onHighlightLine(line: number | undefined): void;
  /** Called to play a counterexample on the design's diagram. */
  onPlay?(verdict: Verdict): void;
}

export function VerdictView({
  verdict,
  diagram,
  nextSteps,
  challenge,
  dispute,
  origin,
  hasLineNumbers,
  onHighlightLine,
  onPlay,
  children,
}: VerdictViewProps & EditorBinding & { readonly children?: ReactNode }) {
  const { errors, headroom, notJudged, judgeVersion } = verdict;
  const { tone, Icon } = VERDICT_STYLES[verdict.verdict];
  const showsLimits = verdict.verdict !== 'rejected' && errors.length === 0;
  return (
    <div className="verdict stack">
      <header className={tone}>
        <h2>
          <Icon /> {formatVerdictTitle(verdict)}
        </h2>
        <TestResults verdict={verdict} />
      </header>
      <Finding {...{ verdict, diagram, nextSteps, challenge, hasLineNumbers, onHighlightLine, onPlay }} />
      {children}
      {verdict.warnings?.map((warning) => (
        <div key={warning.headline} className="stack">
          <p>
            <strong>Warning:</strong> <InlineCode text={warning.headline} />
          </p>
          <Steps steps={warning.trace} hasLineNumbers={hasLineNumbers} onHighlightLine={onHighlightLine} />
        </div>
      ))}
      {shouldShowCost(verdict) && <Cost verdict={verdict} />}
      {showsLimits && headroom && (
        <p>
          <strong>Headroom:</strong> <InlineCode text={formatHeadroom(headroom)} />.
        </p>
      )}
      {shouldShowScope(verdict) && (
        <p>
          <strong>Not tested:</strong> <InlineCode text={joinWithAnd(notJudged)} />.
        </p>
      )}
      <footer className="toolbar">
        <span className="hint">
          Judge version {judgeVersion}
          {origin && ` · ${ORIGIN_LABELS[origin]}`}
        </span>
        {errors.length === 0 && dispute}
      </footer>
    </div>
  );
}

/** A verdict's headline and counterexample, without its title. */
export function Finding({
  verdict,
  diagram,
  nextSteps,
  challenge,
  hasLineNumbers,
  onHighlightLine,
  onPlay,
}: Omit<VerdictViewProps, 'dispute'> & EditorBinding) {
  const { headline, requirement, counterexample, errors } = verdict;
  const steps = [...errors.map(({ line, message }) => ({ line, text: message })), ...counterexample];
  const canPlay = !challenge && onPlay && counterexample.some(({ event, line }) => event ?? line);
  const bounds = describeBounds(verdict);
  return (
    <>
      <div>
        <p className="headline">
          {/* The headline names the fault, which would give the challenge away. */}
          <InlineCode
            text={challenge ? `${verdict.scenario} Some order of events breaks a requirement.` : headline}
          />
        </p>
        {bounds && (
          <p>
            <InlineCode text={bounds} />
          </p>
        )}
        {requirement && (
          <p className="requirement">
            Requirement: <InlineCode text={requirement} />
          </p>
        )}
        {!challenge && <BugLink verdict={verdict} />}
      </div>
      {challenge}
      {(nextSteps || canPlay) && (
        <div className="toolbar">
          {canPlay && (
            <button type="button" onClick={() => onPlay(verdict)}>
              <Play /> Play on the diagram
            </button>
          )}
          {nextSteps}
        </div>
      )}
      {!challenge && steps.length > 0 && (
        <div className="counterexample">
          <div>
            <Steps steps={steps} hasLineNumbers={hasLineNumbers} onHighlightLine={onHighlightLine} />
            <FoldedSteps verdict={verdict} />
          </div>
          {diagram && <SequenceDiagram {...diagram} />}
        </div>
      )}
    </>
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
      <p className="hint">
        Build a design with Menus, or type it as Text. The Notation tab is the reference.
      </p>
    </div>
  );
}

function TestResults({ verdict: { verdict, test, passedTests } }: { readonly verdict: Verdict }) {
  function describeResult(name: TestName) {
    if (passedTests.includes(name)) return { label: 'passed', tone: 'success', Icon: Check };
    if (name !== test) return { label: 'not run', tone: '', Icon: Minus };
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
  readonly steps: Verdict['counterexample'];
}

export function Steps({ label = 'Steps', steps, hasLineNumbers, onHighlightLine }: StepsProps) {
  const [chosenIndex, setChosenIndex] = useState<number>();
  const choose = (index: number | undefined) => {
    setChosenIndex(index);
    onHighlightLine(index === undefined ? undefined : steps[index]?.line);
  };
  return (
    <ol className="steps" aria-label={label}>
      {steps.map(({ text, line, event, cause }, i) => {
        const content = (
          <>
            <span className="number">{i + 1}</span>
            <span className="text">
              <InlineCode text={text} />
              {cause && <Cause text={cause} />}
            </span>
          </>
        );
        return (
          <li key={i} data-kind={event?.kind}>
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
