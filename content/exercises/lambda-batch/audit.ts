import type { LiveSimulationState, StatesByRole, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, requireDefined, truncate } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import {
  describeMessage,
  type eventSourceProtocol,
  type InvocationResult,
  type QueuedMessage,
} from './event-source.ts';
import type { Params } from './params.ts';
import { matchEvent } from './warehouse.ts';

type AuditedStates = StatesByRole<{ client: typeof eventSourceProtocol }> & SubmissionStates;
type World = LiveSimulationState<AuditedStates>;

/** A success this long before an invocation ended had reached the function when it replied. */
const RESPONSE_TRANSIT_US = 10 * US_PER_MS;

export const LAMBDA_BATCH_RULES = {
  partial: {
    'no order is lost': 'A message is deleted only after its order has been shipped.',
    'only failures are retried':
      'A response is valid, and it lists only messages that could not be processed.',
    'the function replies in time': 'Every invocation ends before its timeout, unless the function crashes.',
    'the queue is drained': 'Every message that is not poison is eventually deleted.',
  },
  redelivery: { 'no duplicate shipments': 'No order is shipped more than once.' },
  timeout: {},
  fifo: { 'groups stay in order': 'The orders of a message group are shipped in the order of the queue.' },
} as const;
type Reporter = ViolationReporter<ExerciseRuleName<typeof LAMBDA_BATCH_RULES>>;

const getEventSource = (world: World) => requireDefined(world.getState('client'), 'the event source');

export class LambdaBatchRuleMonitor implements ExerciseRuleMonitor<AuditedStates> {
  readonly #report: Reporter;
  readonly #params: Params;
  readonly #shippedAtUs = new Map<number, number>();
  /** For each order, the last time at which a failed, slow or lost call could have held it up. */
  readonly #faultyUntilUs = new Map<number, number>();
  /** When the current invocation's calls first succeeded for each order. */
  readonly #succeededAtUs = new Map<number, number>();
  #invokedAtUs = 0;
  #lastCrashOrRestartAtUs = -1;

  constructor(report: Reporter, params: Params) {
    this.#report = report;
    this.#params = params;
  }

  onEvent(event: TraceEvent, world: World): void {
    if (event.kind === 'fault') this.#lastCrashOrRestartAtUs = event.at;
    if (event.kind === 'invoke') {
      this.#invokedAtUs = event.at;
      this.#succeededAtUs.clear();
    }
    if (event.kind === 'return' && event.outcome === 'unknown') this.#checkTimeout(event.op, world);
    else if (event.kind === 'return') this.#checkResponse(event, getEventSource(world).invocation.batch);
    const call = matchEvent(event, 'fault', 'success');
    if (!call) return;
    const { orderId } = call;
    if (call.eventType === 'fault')
      this.#faultyUntilUs.set(orderId, Math.max(call.untilUs, this.#faultyUntilUs.get(orderId) ?? 0));
    else {
      if (call.startedAtUs >= this.#invokedAtUs && !this.#succeededAtUs.has(orderId))
        this.#succeededAtUs.set(orderId, event.at);
      if (!call.isDuplicate) this.#checkShipment(orderId, event.at);
    }
  }

  hasRecovered(world: World): boolean {
    return world.isUp('fn');
  }

  onEnd(world: World): void {
    const stuck = getEventSource(world).messages.find(({ orderId }) => orderId !== this.#params.poison);
    if (stuck)
      this.#report(
        'the queue is drained',
        `A message was never deleted: ${describeMessage(stuck)} was still in the queue after 180 s`,
      );
  }

  #checkShipment(orderId: number, atUs: number) {
    const firstAtUs = this.#shippedAtUs.get(orderId);
    if (firstAtUs !== undefined)
      this.#report(
        'no duplicate shipments',
        `Order ${orderId} was shipped twice: first at ${formatUsAsMs(firstAtUs)}, and again at ${formatUsAsMs(atUs)}`,
      );
    const previous = orderId - this.#params.groups;
    if (this.#params.fifo && previous >= 0 && !this.#shippedAtUs.has(previous))
      this.#report(
        'groups stay in order',
        `Order ${orderId} was shipped too early: order ${previous} is ahead of it in the same group and had not been shipped`,
      );
    this.#shippedAtUs.set(orderId, atUs);
  }

  #checkTimeout(op: number, world: World) {
    const mayHaveCrashed = this.#lastCrashOrRestartAtUs >= this.#invokedAtUs || !world.isUp('fn');
    if (!mayHaveCrashed || findNodeOwingReply(world, op))
      this.#report(
        'the function replies in time',
        `The function timed out: it did not reply within ${this.#params.timeout} ms, so the whole batch will be retried`,
        op,
      );
  }

  #checkResponse({ op, at, value }: TraceEventOfKind<'return'>, batch: readonly QueuedMessage[]) {
    const result = value as InvocationResult;
    if ('invalid' in result) {
      this.#report(
        'only failures are retried',
        `An invalid response failed the whole batch: expected { batchItemFailures: [{ itemIdentifier }] } with message IDs from this batch, but got ${truncate(JSON.stringify(result.invalid) ?? 'nothing', 100)}`,
        op,
      );
      return;
    }
    const listed = batch.filter(({ messageId }) => result.retry.includes(messageId));
    const deleted = batch.filter((message) => !listed.includes(message));
    const lost = deleted.find(({ orderId }) => !this.#shippedAtUs.has(orderId));
    if (lost)
      this.#report(
        'no order is lost',
        `Order ${lost.orderId} was deleted before it was shipped: the response did not list ${lost.messageId} as a failure`,
        op,
      );
    const elapsedUs = at - this.#invokedAtUs;
    // In a FIFO queue, the first failure justifies all the later ones.
    for (const message of this.#params.fifo ? listed.slice(0, 1) : listed) {
      const { orderId } = message;
      if ((this.#faultyUntilUs.get(orderId) ?? -1) >= this.#invokedAtUs - RESPONSE_TRANSIT_US) continue;
      // If a copy of the order was deleted, the success may have been that copy's.
      const hasSucceeded =
        (this.#succeededAtUs.get(orderId) ?? at) < at - RESPONSE_TRANSIT_US &&
        !deleted.some((copy) => copy.orderId === orderId);
      if (hasSucceeded)
        this.#report(
          'only failures are retried',
          `A message that succeeded was listed as a failure: the warehouse had confirmed ${describeMessage(message)}`,
          op,
        );
      else if (elapsedUs < (this.#params.timeout * US_PER_MS) / 2)
        this.#report(
          'only failures are retried',
          `A message was given up on too early: ${describeMessage(message)} was listed after ${formatUsAsMs(elapsedUs)} of ${this.#params.timeout} ms, although no call for it had failed or been slow`,
          op,
        );
    }
  }
}
