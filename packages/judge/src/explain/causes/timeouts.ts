/** Finds the mistakes in a call's `on timeout`, whose steps can't know whether the call took effect. */
import { endsFlow, listSurroundings } from '../../notation/branches.ts';
import { listStatements } from '../../notation/names.ts';
import { flattenStatements } from '../../notation/queries.ts';
import { type Flow, type FlowDesign, RETRY_STATUS, type Statement } from '../../notation/syntax.ts';
import { isStatementEvent, type TraceEvent } from '../trace.ts';
import { type Cause, type Evidence, isNewCall } from './evidence.ts';

interface Timeout {
  readonly at: TraceEvent;
  readonly flow: Flow;
  readonly call: Statement;
  readonly isLost: boolean;
}

const listHandledTimeouts = ({ disturbances }: Evidence): Timeout[] =>
  disturbances.flatMap((at) =>
    at.event.kind === 'time out' && at.event.handled && at.attempt
      ? { at, flow: at.attempt.flow, ...at.event.handled }
      : [],
  );

const isSameCall = (one: Statement, other: Statement): boolean =>
  one.verb === 'call' && other.verb === 'call' && one.name === other.name;

/** Whether the steps report a failure, or go where a refusal would with nothing left that could ask again. */
function isTakenForFailure(design: FlowDesign, { flow, call }: Timeout): boolean {
  const steps = flattenStatements(call.onTimeout ?? []);
  const statuses = steps.flatMap((one) => (one.verb === 'return' ? one.status : []));
  if (statuses.includes(RETRY_STATUS)) return false;
  if (statuses.some((status) => status !== 'ok')) return true;
  const next = listSurroundings(flow.statements, call).at(-1)?.after[0];
  const givesUp = endsFlow(call.onTimeout) || (next?.verb === 'if' && next.condition.kind === 'found');
  return givesUp && !listStatements(design).some((one) => one !== call && isSameCall(one, call));
}

export function findTimeoutAsFailure(evidence: Evidence): Cause | undefined {
  const { design } = evidence.machine.program;
  const timeout = listHandledTimeouts(evidence).findLast((one) => isTakenForFailure(design, one));
  if (!timeout) return undefined;
  const { at, call, isLost } = timeout;
  const landing = evidence.events
    .filter(isStatementEvent)
    .find(
      (one) =>
        one.index > at.index && one.attempt === at.attempt && one.event.statement === call && isNewCall(one),
    );
  return {
    at,
    kind: 'timeout-as-failure',
    line: call.onTimeout?.[0]?.line,
    cited: landing && !isLost ? [landing] : [],
    explain: (step) =>
      step === undefined
        ? 'The run gives up as if the call had been refused, although it got no answer.'
        : `The run gives up as if the call had been refused, but it takes effect in step ${step}.`,
  };
}

/** A call never arrives, and nothing makes it again. */
export function findLostCall(evidence: Evidence): Cause | undefined {
  const timeout = listHandledTimeouts(evidence).find(
    ({ at, call, isLost }) =>
      isLost &&
      !evidence.trace
        .filter(isStatementEvent)
        .some(
          (one) =>
            one.index > at.index &&
            one.attempt?.client === at.attempt?.client &&
            isSameCall(one.event.statement, call),
        ),
  );
  return (
    timeout && {
      at: timeout.at,
      kind: 'unknown-outcome',
      line: timeout.call.onTimeout?.[0]?.line,
      cited: [],
      explain: () => 'The call has no effect, and nothing makes it again.',
    }
  );
}
