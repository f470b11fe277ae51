import type { LiveSimulationState, StatesByRole, TraceEvent } from '@quorum/sim';
import { FaultFreePeriodTracker, US_PER_MS } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsSeconds, requireDefined } from '@quorum/util';
import { matchEvent as matchQueueEvent } from '../../../scenarios/sqs/event-data.ts';
import type { SqsParams } from '../../../scenarios/sqs/params.ts';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { matchEvent, type paymentQueueProtocol } from './services.ts';

type AuditedStates = StatesByRole<{ queue: typeof paymentQueueProtocol }> & SubmissionStates;

/** This is longer than any credit takes before the last stage. */
const LONG_WORK_US = 5000 * US_PER_MS;

export const IDEMPOTENT_CONSUMER_RULES = {
  'at-least-once': {
    'no payment is lost': 'A message is deleted only after its payment has been credited.',
    'the queue is drained': 'Every message whose payment can be credited is eventually deleted.',
  },
  once: { 'no duplicate credits': 'No payment is credited more than once.' },
  poison: {
    'poison messages are dead-lettered': 'A message that always fails ends up in the dead-letter queue.',
  },
  heartbeat: {
    'visibility timeout is extended': 'A message stays hidden while its consumer is processing it.',
  },
} as const;

export class IdempotentConsumerRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof IDEMPOTENT_CONSUMER_RULES>>;
  readonly #poisonKey: string;
  readonly #stablePeriod = new FaultFreePeriodTracker();
  /** The consumer that credited each payment. */
  readonly #creditedBy = new Map<string, string>();
  /** When each credit in progress began, keyed by `consumer payment`. */
  readonly #workStartedAtUs = new Map<string, number>();

  constructor(
    report: ViolationReporter<ExerciseRuleName<typeof IDEMPOTENT_CONSUMER_RULES>>,
    { poison }: SqsParams,
  ) {
    this.#report = report;
    this.#poisonKey = `m${poison}`;
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<AuditedStates>): void {
    this.#stablePeriod.observe(event);
    // A consumer that crashed cannot extend the visibility timeout, even though its credit is still running.
    if (event.kind === 'fault' && event.fault === 'crash')
      for (const work of this.#workStartedAtUs.keys())
        if (event.nodes.some((node) => work.startsWith(`${node} `))) this.#workStartedAtUs.delete(work);
    const reappeared = matchQueueEvent(event, 'reappear');
    const startedAtUs = reappeared && this.#workStartedAtUs.get(`${reappeared.holder} ${reappeared.key}`);
    if (startedAtUs && event.at - startedAtUs > LONG_WORK_US)
      this.#report(
        'visibility timeout is extended',
        `The visibility timeout expired during processing: ${reappeared.holder} had been processing ${reappeared.key} for ${formatUsAsSeconds(event.at - startedAtUs, 0)} when the message became visible again`,
      );
    const eventData = matchEvent(event, 'delete', 'begin', 'end');
    if (!eventData) return;
    const { key, by } = eventData;
    const firstConsumer = this.#creditedBy.get(key);
    if (eventData.eventType === 'begin' && world.isUp(by))
      this.#workStartedAtUs.set(`${by} ${key}`, event.at);
    if (eventData.eventType === 'delete' && !firstConsumer)
      this.#report(
        'no payment is lost',
        `A message was deleted before it was processed: ${by} deleted ${key} before it was credited, so the queue cannot redeliver it`,
      );
    if (eventData.eventType !== 'end') return;
    this.#workStartedAtUs.delete(`${by} ${key}`);
    if (!eventData.credited) return;
    if (firstConsumer)
      this.#report(
        'no duplicate credits',
        `A payment was credited twice: ${firstConsumer} credited ${key}, and then ${by} credited it again`,
      );
    if (!world.getState('queue')?.storeCounts[key])
      this.#report(
        'no duplicate credits',
        `An unknown payment was credited: ${by} credited ${key}, which was never sent to the queue`,
      );
    this.#creditedBy.set(key, by);
  }

  hasRecovered(world: LiveSimulationState<AuditedStates>): boolean {
    return this.#stablePeriod.getStableSinceUs(world) !== undefined;
  }

  onEnd(world: LiveSimulationState<AuditedStates>): void {
    const { messages, deadLetters } = requireDefined(world.getState('queue'), 'the running queue');
    for (const { body, receiveCount } of [...deadLetters, ...messages]) {
      if (body.key === this.#poisonKey) continue;
      const headline = this.#creditedBy.has(body.key)
        ? 'A processed message was never deleted'
        : 'A payment was never credited';
      this.#report(
        'the queue is drained',
        `${headline}: a message for ${body.key} still existed after 10 minutes and ${formatCountWithNoun(receiveCount, 'receive')}`,
      );
    }
    const stuck = messages.find(({ body }) => body.key === this.#poisonKey);
    if (stuck)
      this.#report(
        'poison messages are dead-lettered',
        `A poison message never left the queue: ${this.#poisonKey} had ${formatCountWithNoun(stuck.receiveCount, 'receive')} in 10 minutes, and it needs 5 to move to the dead-letter queue`,
      );
  }
}
