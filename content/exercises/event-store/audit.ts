import type { LiveSimulationState, StatesByRole, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { getOrThrow, requireDefined } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { type EventLogEventData, type eventLogProtocol, getStreamBalances, matchEvent } from './log.ts';

type AuditedStates = StatesByRole<{ log: typeof eventLogProtocol }> & SubmissionStates;

const MAX_REPLAYED_EVENTS = 30;

export const EVENT_STORE_EXERCISE_RULES = {
  replay: {
    'one event per accepted request':
      'The log contains exactly one event for each accepted deposit or withdrawal.',
    'no overdrafts': 'An account’s balance never drops below 0.',
    'responses match the log':
      'Every balance and every rejection was correct at some point between the request and the response.',
    'every request gets a response': 'Every request gets a response within 2 s, unless its node crashes.',
  },
  concurrency: {},
  snapshot: {
    'replay starts from a snapshot': 'After a restart, a node rereads at most 30 events per stream.',
  },
} as const;

interface AccountRequest extends TraceEventOfKind<'invoke'> {
  /** The version of the stream when the request was made. */
  readonly streamVersionAtRequest: number;
  isAppended?: true;
  isAnswered?: true;
}

const getBalances = (world: LiveSimulationState<AuditedStates>, stream: string) =>
  getStreamBalances(requireDefined(world.getState('log'), 'the running log'), stream);
const describeRequest = ({ f, key, value }: AccountRequest) =>
  value === null ? `the balance query for ${key}` : `the request to ${f} ${value} for ${key}`;

/**
 * The log totally orders all events, so each reply is checked against the versions that existed during its
 * request.
 */
export class EventStoreRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: ViolationReporter<ExerciseRuleName<typeof EVENT_STORE_EXERCISE_RULES>>;
  readonly #requests = new Map<number, AccountRequest>();
  /** The newest version that each node has read of each stream, now and at the time of its last crash. */
  readonly #readVersions: Record<string, Record<string, number>> = {};
  readonly #readVersionsAtCrash: Record<string, Record<string, number>> = {};

  constructor(report: ViolationReporter<ExerciseRuleName<typeof EVENT_STORE_EXERCISE_RULES>>) {
    this.#report = report;
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<AuditedStates>): void {
    if (event.kind === 'invoke')
      this.#requests.set(event.op, {
        ...event,
        streamVersionAtRequest: getBalances(world, event.key).length - 1,
      });
    if (event.kind === 'return') this.#checkReply(getOrThrow(this.#requests, event.op), event, world);
    if (event.kind === 'fault' && event.fault === 'restart')
      for (const node of event.nodes) this.#readVersionsAtCrash[node] = { ...this.#readVersions[node] };
    const eventData = matchEvent(event, 'read', 'append');
    if (eventData?.eventType === 'append') this.#checkAppend(eventData);
    if (eventData?.eventType !== 'read') return;
    const { by, stream, after, upTo, id } = eventData;
    this.#readVersions[by] = {
      ...this.#readVersions[by],
      [stream]: Math.max(upTo, this.#readVersions[by]?.[stream] ?? 0),
    };
    const readBeforeCrash = this.#readVersionsAtCrash[by]?.[stream] ?? 0;
    if (readBeforeCrash - after > MAX_REPLAYED_EVENTS)
      this.#report(
        'replay starts from a snapshot',
        `A restarted node replayed too many events: ${by} read ${stream} from version ${after + 1}, but it had already reached version ${readBeforeCrash} before the crash`,
        id,
      );
  }

  #checkAppend({
    by,
    id,
    stream,
    amount,
    balance,
  }: Extract<EventLogEventData, { eventType: 'append' }>): void {
    const request = this.#requests.get(id);
    const description = `${by} appended ${amount} to ${stream}`;
    if (request?.key !== stream || request.value !== (request.f === 'withdraw' ? -amount : amount))
      this.#report(
        'one event per accepted request',
        `An event does not match its request: ${description} with ID ${id}, which ${request ? `belongs to ${describeRequest(request)}` : 'is not the ID of any request'}`,
        id,
      );
    else if (request.isAppended || request.isAnswered)
      this.#report(
        'one event per accepted request',
        `An extra event was appended: ${description} for a request that already had ${request.isAppended ? 'an event' : 'a response'}`,
        id,
      );
    else request.isAppended = true;
    if (balance < 0)
      this.#report(
        'no overdrafts',
        `An account was overdrawn: ${description} when the balance was ${balance - amount}`,
        id,
      );
  }

  #checkReply(
    request: AccountRequest,
    { op, outcome, value }: TraceEventOfKind<'return'>,
    world: LiveSimulationState<AuditedStates>,
  ): void {
    if (outcome === 'unknown') {
      const node = findNodeOwingReply(world, op);
      if (node)
        this.#report(
          'every request gets a response',
          `A request timed out: ${node} did not respond to ${describeRequest(request)} within 2 s`,
          op,
        );
      return;
    }
    request.isAnswered = true;
    const balancesDuringRequest = getBalances(world, request.key).slice(request.streamVersionAtRequest);
    const replyText = `${describeRequest(request)} returned ${formatSubmissionValue(value)}`;
    const evidence = `${replyText}, but the balance in the log was ${balancesDuringRequest.slice(0, 5).join(', then ')}`;
    if (request.f === 'balance') {
      if (!balancesDuringRequest.includes(value as number))
        this.#report('responses match the log', `A client got the wrong balance: ${evidence}`, op);
    } else if ((value === 'ok') !== (request.isAppended ?? false))
      this.#report(
        'one event per accepted request',
        `A response does not match the log: ${replyText}, but its event ${request.isAppended ? 'was' : 'was not'} appended`,
        op,
      );
    else if (
      value !== 'ok' &&
      !(
        value === 'refused' &&
        request.f === 'withdraw' &&
        balancesDuringRequest.some((balance) => balance < Number(request.value))
      )
    )
      this.#report('responses match the log', `A valid request was rejected: ${evidence}`, op);
  }
}
