/** A traffic slider and kill switches for the design in the editor, with what the judge's models say about them. */
import './stress.css';
import { type Brief, buildArchitectureGraph, type FlowDesign } from '@quorum/judge/notation';
import { formatBill } from '@quorum/judge/rounding';
import {
  describeComponentLoad,
  describeFailedTest,
  describeFlowStress,
  describeOverloadedResource,
  describeStressBill,
  FLOW_STATUS_LABELS,
  type FlowStatus,
  type StressResult,
  TRAFFIC_STOPS,
} from '@quorum/judge/stress-report';
import { xor } from 'es-toolkit';
import { useEffect, useId, useState } from 'react';
import type { JudgeTarget, StressRequest } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { Loading } from '../components/Page.tsx';
import { KillSwitch, KillSwitchContext } from '../design/ComponentNode.tsx';
import FlowDiagram from './FlowDiagram.tsx';

const STATUS_TONES: Readonly<Record<FlowStatus, string>> = {
  ok: 'success',
  slow: 'warning',
  behind: 'danger',
  failing: 'danger',
};

/** Asks for one result at a time, and then for the newest settings, so that a dragged slider can't flood the server. */
function useStress(request: StressRequest) {
  const wanted = JSON.stringify(request);
  const [asked, setAsked] = useState(wanted);
  const { data, error, isValidating } = designApi.useQuery('design/stress', JSON.parse(asked), {
    keepPreviousData: true,
  });
  useEffect(() => {
    if (!isValidating) setAsked(wanted);
  }, [isValidating, wanted]);
  return { result: data, error, isCurrent: asked === wanted && !isValidating };
}

interface StressViewProps {
  readonly target: JudgeTarget;
  readonly brief: Brief;
  readonly text: string;
  readonly design: FlowDesign;
  /** One of `TRAFFIC_STOPS`. */
  readonly traffic: number;
  onTrafficChange(traffic: number): void;
}

export default function StressView({
  target,
  brief,
  text,
  design,
  traffic,
  onTrafficChange,
}: StressViewProps) {
  const sliderId = useId();
  const [switchedOff, setSwitchedOff] = useState<readonly string[]>([]);
  // An edit may have removed or renamed something that was killed.
  const { calls } = buildArchitectureGraph(brief, design);
  const killed = switchedOff.filter(
    (name) => design.components.some((one) => one.name === name) || calls.some(({ to }) => to === name),
  );
  const toggle = (name: string) => setSwitchedOff(xor(killed, [name]));
  const { result, error, isCurrent } = useStress({ ...target, text, traffic, killed });

  if (error) return <ErrorMessage error={error} />;
  if (!result) return <Loading />;
  return (
    <div className="stress" aria-busy={!isCurrent}>
      <div className="stress-controls">
        <label htmlFor={sliderId}>Traffic</label>
        <input
          id={sliderId}
          type="range"
          min={0}
          max={TRAFFIC_STOPS.length - 1}
          value={TRAFFIC_STOPS.findIndex((stop) => stop >= traffic)}
          aria-valuetext={`${traffic} times the peak`}
          onChange={(event) => onTrafficChange(TRAFFIC_STOPS[event.target.valueAsNumber] ?? 1)}
        />
        <output htmlFor={sliderId}>{traffic}x the peak</output>
        <p role="status">
          <InlineCode text={result.headline} />
        </p>
      </div>
      <KillSwitchContext value={{ killed, toggle }}>
        <div className="stress-results">
          <div className="stress-diagram">
            <FlowDiagram brief={brief} design={design} focus={{ stress: result }} />
          </div>
          <StressDetails result={result} />
        </div>
      </KillSwitchContext>
    </div>
  );
}

function StressDetails({ result }: { readonly result: StressResult }) {
  const { failedTest, components, overloads, flows, notes } = result;
  const events = [
    ...(failedTest ? [describeFailedTest(failedTest)] : []),
    ...components.flatMap(({ killOutcome }) => killOutcome ?? []),
    ...overloads.map(describeOverloadedResource),
  ];
  return (
    <div className="stress-details panel stack">
      {events.map((sentence) => (
        <p key={sentence}>
          <InlineCode text={sentence} />
        </p>
      ))}
      <h2>Operations and background work</h2>
      <ul>
        {flows.map((flow) => (
          <li key={flow.line}>
            <span className={`badge ${STATUS_TONES[flow.status]}`}>{FLOW_STATUS_LABELS[flow.status]}</span>{' '}
            <code>{flow.trigger}</code>
            <div className="hint">
              <InlineCode text={describeFlowStress(flow)} />
            </div>
          </li>
        ))}
      </ul>
      <h2>Bill</h2>
      <p>{describeStressBill(result)}</p>
      <ul>
        {components.map((component) => (
          <li key={component.name} className="stress-component">
            <KillSwitch name={component.name} />
            <span>
              <code>{component.name}</code> ({component.description}): {describeComponentLoad(component)}
              {component.monthlyCost > 0 && `, ${formatBill(component.monthlyCost)}`}
            </span>
          </li>
        ))}
      </ul>
      {notes.map((note) => (
        <p key={note} className="hint">
          <InlineCode text={note} />
        </p>
      ))}
    </div>
  );
}
