import { requireDefined } from '@quorum/util';
import type { QueuedSimEvent, SimEventQueue } from './event-queue.ts';
import type { SimulatedNode } from './node.ts';
import type { ProtocolMessage } from './protocol.ts';
import type { ModelCheckStep } from './scenario.ts';

/** The events of a schedule are drawn this far apart. */
export const MODEL_CHECK_STEP_SPACING_US = 10_000;

/** The parts of the kernel that replaying a schedule needs. */
interface SteerableKernel {
  now: number;
  firedTimers: number | undefined;
  readonly queue: SimEventQueue<SimulatedNode>;
  dispatch(next: QueuedSimEvent<SimulatedNode>): void;
}

/** Runs events in the order that the model checker found, ignoring their due times. */
export function replayModelCheckSchedule(schedule: readonly ModelCheckStep[], kernel: SteerableKernel): void {
  const { queue } = kernel;
  /** The events that may happen next, oldest first. */
  const candidates: QueuedSimEvent<SimulatedNode>[] = [];
  schedule.forEach((choice, i) => {
    for (let queued = queue.pop(); queued; queued = queue.pop()) candidates.push(queued);
    candidates.sort((a, b) => a.seq - b.seq);
    kernel.now = (i + 1) * MODEL_CHECK_STEP_SPACING_US;
    if (choice.do === 'crash' || choice.do === 'restart') {
      queue.add('fault', kernel.now, undefined, '', { fault: choice.do, nodes: [choice.node] });
      kernel.dispatch(requireDefined(queue.pop(), 'the queued fault'));
      return;
    }
    const event: EventChoice = choice;
    // Operation ids in messages differ from the model checker's, so the fallback is the oldest message of the
    // same type.
    const exact = candidates.findIndex((pending) => !pending.isCanceled && matchesExactly(pending, event));
    const index =
      exact >= 0
        ? exact
        : candidates.findIndex((pending) => !pending.isCanceled && matchesMessageType(pending, event));
    const next = candidates[index];
    // A schedule from another version of the protocol may refer to an event that never occurred.
    if (next === undefined) return;
    if (choice.do !== 'repeat') candidates.splice(index, 1);
    if (choice.do === 'fire') kernel.firedTimers = requireDefined(kernel.firedTimers, 'the timer count') + 1;
    kernel.dispatch(next);
  });
}

type EventChoice = Exclude<ModelCheckStep, { do: 'crash' } | { do: 'restart' }>;

function matchesExactly(pending: QueuedSimEvent<SimulatedNode>, choice: EventChoice): boolean {
  if (choice.do === 'fire')
    return (
      pending.kind === 'timer' &&
      pending.name === choice.timer &&
      (choice.data === undefined || JSON.stringify(pending.data) === choice.data) &&
      pending.node?.nodeId === choice.node &&
      pending.nodeEpoch === pending.node.epoch
    );
  return (
    pending.kind === 'deliver' &&
    pending.sender?.nodeId === choice.from &&
    pending.node?.nodeId === choice.to &&
    JSON.stringify(pending.data) === choice.message
  );
}

function matchesMessageType(pending: QueuedSimEvent<SimulatedNode>, choice: EventChoice): boolean {
  if (choice.do === 'fire' || pending.kind !== 'deliver') return false;
  const { type } = JSON.parse(choice.message) as ProtocolMessage;
  return (
    pending.sender?.nodeId === choice.from &&
    pending.node?.nodeId === choice.to &&
    (pending.data as ProtocolMessage).type === type
  );
}
