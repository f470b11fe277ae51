import type { LiveSimulationState, StatesByRole, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, getOrThrow, requireDefined } from '@quorum/util';
import * as z from 'zod';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { type AccountLogEntry, type accountLogProtocol, getLastLogPositionAt } from './log.ts';

type AuditedStates = StatesByRole<{ log: typeof accountLogProtocol }> & SubmissionStates;

/**
 * This allows twenty reads at the slowest permitted rate, so that a streak of lost reads cannot fail a
 * correct solution.
 */
export const MAX_PROJECTION_LAG_MS = 4000;
const IMMEDIATE_REPLY_US = 25 * US_PER_MS;
/** This is twice the required interval, which leaves room for a poll that waits for the previous response. */
const MAX_POLL_GAP_US = 400 * US_PER_MS;
const answerSchema = z.object({ balance: z.number(), position: z.int().min(0) });

export const PROJECTION_EXERCISE_RULES = {
  order: {
    'each event is applied once':
      'Each balance is the sum of exactly the events up to the returned position.',
    'the read model catches up': 'Every response includes all events that are more than 4 s old.',
    'queries are answered': 'A query gets a response immediately, or within 4 s if it specifies a position.',
  },
  'catch-up': { 'the log is polled': 'The node reads from the log at least every 200 ms.' },
  'own-writes': {
    'read your writes':
      'A query that specifies a position gets a response at that position or later (Terry et al. 1994).',
  },
  checkpoint: {
    'monotonic reads': 'A response never has a lower position than an earlier response (Terry et al. 1994).',
  },
} as const;

export class ProjectionRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof PROJECTION_EXERCISE_RULES>>;
  readonly uncheckedRules = new Set(['the read model catches up']);
  readonly #queries = new Map<number, TraceEventOfKind<'invoke'>>();
  readonly #hasDiskLatency: boolean;
  #lastPosition = 0;
  #readCount = 0;
  #lastReadSeenAtUs = 0;
  /** A node that was down gets the full time to catch up again, counted from the last fault. */
  #lastFaultAtUs = 0;

  /**
   * @param hasDiskLatency Whether disk writes can hold back a response. If so, a query is late only if the node
   * has not called `reply` by the time the client gives up.
   */
  constructor(
    report: ViolationReporter<ExerciseRuleName<typeof PROJECTION_EXERCISE_RULES>>,
    hasDiskLatency: boolean,
  ) {
    this.#report = report;
    this.#hasDiskLatency = hasDiskLatency;
    if (hasDiskLatency) this.uncheckedRules.add('the log is polled');
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<AuditedStates>): void {
    if (event.kind === 'fault') this.#lastFaultAtUs = event.at;
    if (event.kind === 'invoke') this.#queries.set(event.op, event);
    this.#checkPolling(world);
    if (event.kind !== 'return') return;
    const query = getOrThrow(this.#queries, event.op);
    const waitedUs = event.at - query.at;
    if (
      event.outcome === 'unknown'
        ? findNodeOwingReply(world, event.op)
        : query.value === null && !this.#hasDiskLatency && waitedUs > IMMEDIATE_REPLY_US
    )
      this.#report(
        'queries are answered',
        `A query waited too long: a query for ${query.key} with ${query.value === null ? 'no minimum position' : `minimum position ${query.value}`} got no response for ${formatUsAsMs(waitedUs)}`,
        event.op,
      );
    if (event.outcome !== 'unknown')
      this.#checkAnswer(query, event, requireDefined(world.getState('log'), 'the running log'));
  }

  /** A slow disk can hold back a poll, so only runs without disk latency are checked. */
  #checkPolling({ traffic, now }: LiveSimulationState<AuditedStates>): void {
    const readCount = traffic.sent.get('Read') ?? 0;
    if (readCount > this.#readCount) this.#lastReadSeenAtUs = now;
    this.#readCount = readCount;
    const gapUs = now - Math.max(this.#lastReadSeenAtUs, this.#lastFaultAtUs);
    if (!this.#hasDiskLatency && gapUs > MAX_POLL_GAP_US)
      this.#report(
        'the log is polled',
        `The node stopped polling the log: it sent no Read for ${formatUsAsMs(gapUs)}, but it must send one every 200 ms`,
      );
  }

  #checkAnswer(
    { op, key, value: minPosition }: TraceEventOfKind<'invoke'>,
    { at, value }: TraceEventOfKind<'return'>,
    log: readonly AccountLogEntry[],
  ): void {
    const { data } = answerSchema.safeParse(value);
    if (!data || data.position > log.length) {
      this.#report(
        'each event is applied once',
        `A query got an invalid response: expected { balance, position } with a position from 0 to ${log.length}, but got ${formatSubmissionValue(value)}`,
        op,
      );
      return;
    }
    const { balance, position } = data;
    const sum = log.slice(0, position).reduce((total, e) => total + (e.account === key ? e.amount : 0), 0);
    if (balance !== sum)
      this.#report(
        'each event is applied once',
        `The balance is too ${balance > sum ? 'high' : 'low'}: the read model returned ${balance} for ${key} at position ${position}, but the events add up to ${sum}`,
        op,
      );
    const cutoffUs = at - MAX_PROJECTION_LAG_MS * US_PER_MS;
    if (cutoffUs > this.#lastFaultAtUs) this.uncheckedRules.delete('the read model catches up');
    if (cutoffUs > this.#lastFaultAtUs && position < getLastLogPositionAt(cutoffUs))
      this.#report(
        'the read model catches up',
        `The read model is stuck behind the log: it responded at position ${position}, but event ${position + 1} is more than 4 s old`,
        op,
      );
    if (position < Number(minPosition))
      this.#report(
        'read your writes',
        `A client did not see its own write: it requested position ${minPosition} but got position ${position}`,
        op,
      );
    if (position < this.#lastPosition)
      this.#report(
        'monotonic reads',
        `The read model went back in time: it responded at position ${position} after responding at position ${this.#lastPosition}`,
        op,
      );
    this.#lastPosition = position;
  }
}
