/** Remedies that take work off the request path. */

import { sumBy } from 'es-toolkit/math';
import { type DesignCall, getDesignComponent, getMeanProcessingMs } from '../../model/design.ts';
import { isDurableAsyncWrite } from '../../model/write-paths.ts';
import { createCall, createComponent, withCallsReplaced, withComponents } from '../../text/model-changes.ts';
import type { FailedTrialDiagnosis } from './diagnosis.ts';
import { canDeferCall, runsApplicationCode } from './operations.ts';
import { type ChangeSeries, joinNames, type Remedy, roundUp } from './remedy.ts';

/** A queue drains its backlog only if the mean load leaves spare capacity. */
const MAX_MEAN_UTILIZATION = 0.9;
const WORKER_UTILIZATION = 0.7;
const MIN_WORKERS = 2;

/** Behind a queue, a component that cannot keep up with the mean load would only fall further and further behind. */
const canDrain = ({ overload, getDemand }: FailedTrialDiagnosis, name: string): boolean =>
  overload?.component.name !== name || getDemand(name) <= MAX_MEAN_UTILIZATION * overload.capacity;

/** Buffers writes that arrive in bursts. */
export const queueBurstyWrites: Remedy = (diagnosis) => {
  const { design, overload } = diagnosis;
  if (!overload || overload.cause === 'backlog') return [];
  const { name } = overload.component;
  if (!canDrain(diagnosis, name)) return [];
  const calls = design.calls.filter(
    (call) => call.to === name && canDeferCall(design, call) && runsApplicationCode(design, call.from),
  );
  return [proposeQueues(diagnosis, calls, `${name}: put a queue in front to absorb bursts of writes`)];
};

/** Defers the slow side effects of a request, such as sending an email. */
export const deferSideEffects: Remedy = (diagnosis) => {
  const { design } = diagnosis;
  const calls = design.calls.filter(
    (call) =>
      canDeferCall(design, call) &&
      ['service', 'lambda', 'external'].includes(getDesignComponent(design, call.to).kind) &&
      (runsApplicationCode(design, call.from) || runsApplicationCode(design, call.to)) &&
      canDrain(diagnosis, call.to),
  );
  const callees = [...new Set(calls.map(({ to }) => to))];
  return [proposeQueues(diagnosis, calls, `call ${joinNames(callees)} asynchronously through a queue`)];
};

/** Makes asynchronous writes durable, so that they wait for their callee instead of being dropped. */
export const queueLostWrites: Remedy = (diagnosis) => {
  const { design, trial } = diagnosis;
  const calls = design.calls.filter(
    (call) =>
      isDurableAsyncWrite(design, call) &&
      runsApplicationCode(design, call.from) &&
      trial.runs[0].writes.losses.some(
        ({ cause, component }) => cause === 'async-call-failed' && component === call.to,
      ),
  );
  const callees = [...new Set(calls.map(({ to }) => to))];
  return [proposeQueues(diagnosis, calls, `send writes to ${joinNames(callees)} through a durable queue`)];
};

/** Gives each callee a queue. A callee that cannot consume messages itself also gets workers. */
function proposeQueues(
  diagnosis: FailedTrialDiagnosis,
  calls: readonly DesignCall[],
  description: string,
): ChangeSeries {
  if (calls.length === 0) return [];
  let { design } = diagnosis;
  for (const [callee, incoming] of Map.groupBy(calls, ({ to }) => to)) {
    const queue = createComponent(design, `${callee} queue`, 'queue');
    const workers = runsApplicationCode(design, callee) ? [] : [createWorkers(diagnosis, callee, incoming)];
    const consumer = workers[0]?.name ?? callee;
    design = withCallsReplaced(withComponents(design, queue, ...workers), incoming, (call) => {
      // A message can be delivered twice, so its effect must be idempotent.
      const delivery = [
        createCall(queue.name, consumer, { async: true, idempotent: true }),
        ...workers.map(({ name }) => createCall(name, callee, { label: call.label, idempotent: true })),
      ];
      return [{ ...call, to: queue.name, label: '', async: true }, ...(call === incoming[0] ? delivery : [])];
    });
  }
  return [{ description, tradeOff: 'the response means “accepted”, and the work happens later', design }];
}

/** Sizes the workers by Little's law, from the mean rate of messages and the time that each one takes. */
function createWorkers(
  { design, getCallDemand }: FailedTrialDiagnosis,
  callee: string,
  calls: readonly DesignCall[],
) {
  const defaults = createComponent(design, 'workers', 'service');
  const busyMs = getMeanProcessingMs(defaults) + getMeanProcessingMs(getDesignComponent(design, callee));
  const rate = sumBy(calls, getCallDemand);
  const needed = (rate * busyMs) / 1000 / Number(defaults.settings.concurrency) / WORKER_UTILIZATION;
  const instances = Math.max(MIN_WORKERS, roundUp(needed));
  return createComponent(design, `${callee} workers`, 'service', { instances });
}
