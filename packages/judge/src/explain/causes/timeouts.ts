/** Finds the mistakes in a call's `on timeout`, whose steps can't know whether the call took effect. */
import { endsFlow, listSurroundings } from '../../notation/branches.ts';
import { listStatements } from '../../notation/names.ts';
import { flattenStatements, isTableStatement } from '../../notation/queries.ts';
import { type Flow, RETRY_STATUS, type Statement } from '../../notation/syntax.ts';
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

/** Returns the statement that comes after the call and its branches. */
const findNextStatement = ({ flow, call }: Timeout): Statement | undefined =>
  listSurroundings(flow.statements, call).at(-1)?.after[0];

/** Whether the next statement tests `found`, and no read or write in the branch has made that true. */
function isSeenAsNotFound({ trace }: Evidence, timeout: Timeout): boolean {
  const next = findNextStatement(timeout);
  if (next?.verb !== 'if' || next.condition.kind !== 'found') return false;
  const accesses: Statement[] = flattenStatements(timeout.call.onTimeout ?? []).filter(isTableStatement);
  const last = trace
    .filter(isStatementEvent)
    .findLast(({ attempt, event }) => attempt === timeout.at.attempt && accesses.includes(event.statement));
  return !last?.event.isFound;
}

/** Whether the branch leads to the steps that follow a success, and nothing tells the two apart. */
function fallsThrough(timeout: Timeout): boolean {
  const next = findNextStatement(timeout);
  const canReturn = flattenStatements(timeout.call.onTimeout ?? []).some(({ verb }) => verb === 'return');
  return !canReturn && next !== undefined && next.verb !== 'if';
}

/** Whether the steps report a failure, or go where a refusal would with nothing left that could ask again. */
function isTakenForFailure(evidence: Evidence, timeout: Timeout): boolean {
  const { design } = evidence.machine.program;
  const { call } = timeout;
  const steps = flattenStatements(call.onTimeout ?? []);
  const statuses = steps.flatMap((one) => (one.verb === 'return' ? one.status : []));
  if (statuses.includes(RETRY_STATUS)) return false;
  if (statuses.some((status) => status !== 'ok')) return true;
  const givesUp = endsFlow(call.onTimeout) || isSeenAsNotFound(evidence, timeout);
  return givesUp && !listStatements(design).some((one) => one !== call && isSameCall(one, call));
}

export function findTimeoutAsFailure(evidence: Evidence): Cause | undefined {
  const timeout = listHandledTimeouts(evidence).findLast((one) => isTakenForFailure(evidence, one));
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
    blamed: call.onTimeout,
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
      blamed: timeout.call.onTimeout,
      cited: [],
      explain: () =>
        fallsThrough(timeout)
          ? 'The call has no effect, but `on timeout` has no `return`, so the run goes on as if it had succeeded.'
          : 'The call has no effect, and nothing makes it again.',
    }
  );
}
