import type { OperationValue, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { parseDistribution, US_PER_MS } from '@quorum/sim';
import { formatUsAsMs, getOrThrow } from '@quorum/util';
import { formatSubmissionValue } from '../scenario-helpers.ts';
import type { ViolationReporter } from './audit.ts';
import { type DownstreamCallStatus, matchDependencyEvent } from './dependency.ts';

const LINK_LATENCY = parseDistribution('fixed:1');

/**
 * Every link has the same latency, so calls and replies are observed in the order in which the submission
 * made them. A message to the submission is timestamped two hops later, when its reaction would be observed.
 * All times in this file are microseconds on that scale.
 */
export const createFixedLatencyNetwork = () => ({ latency: LINK_LATENCY });
const ROUND_TRIP_US = 2 * LINK_LATENCY.mean * US_PER_MS;
/**
 * A deadline may fire slightly early for solutions that read the clock in whole milliseconds, and late for
 * those that poll it every few milliseconds.
 */
export const EARLY_DEADLINE_TOLERANCE_US = 2 * US_PER_MS;
export const LATE_DEADLINE_TOLERANCE_US = 20 * US_PER_MS;

export interface DownstreamCall {
  readonly atUs: number;
  result?: { readonly atUs: number; readonly status: DownstreamCallStatus };
}

export interface TrackedForwardedRequest {
  readonly id: number;
  /** The name of the dependency that the request is for. */
  readonly key: string;
  readonly atUs: number;
  readonly calls: DownstreamCall[];
  reply?: { readonly atUs: number; readonly value: OperationValue };
}

export const REQUEST_FORWARDING_RULES = {
  'every request gets a response': 'Every caller gets a response, no matter what the dependency does.',
  'responses are accurate': 'Each caller gets the outcome of its own call as soon as the outcome is known.',
} as const;

/** Tracks the requests of a run and checks their replies against what the dependency did. */
export class ForwardedRequestTracker {
  readonly all = new Map<number, TrackedForwardedRequest>();
  /** The requests that have no reply yet, oldest first. */
  readonly open = new Set<TrackedForwardedRequest>();
  readonly #report: ViolationReporter<keyof typeof REQUEST_FORWARDING_RULES>;
  readonly #timeoutUs: number;
  readonly #allowsRetries: boolean;

  /**
   * @param timeoutUs How long the submission should wait for a call.
   * @param allowsRetries Whether one request may cause several calls.
   */
  constructor(
    report: ViolationReporter<keyof typeof REQUEST_FORWARDING_RULES>,
    timeoutUs: number,
    allowsRetries = false,
  ) {
    this.#report = report;
    this.#timeoutUs = timeoutUs;
    this.#allowsRetries = allowsRetries;
  }

  /**
   * Returns the request for which the submission has just made a call or, if its `reply` is set, sent a
   * reply.
   */
  observe(event: TraceEvent): TrackedForwardedRequest | undefined {
    const { at: atUs } = event;
    if (event.kind === 'return') return this.#recordReply(getOrThrow(this.all, event.op), event);
    if (event.kind === 'invoke') {
      const request = { id: event.op, key: event.key, atUs: atUs + ROUND_TRIP_US, calls: [] };
      this.all.set(event.op, request);
      this.open.add(request);
    }
    const eventData = matchDependencyEvent(event, 'called', 'result');
    if (eventData?.eventType === 'called') return this.#recordCall(eventData.id, eventData.node, atUs);
    const call = eventData && this.all.get(eventData.id)?.calls.at(-1);
    if (call) call.result = { atUs: atUs + ROUND_TRIP_US, status: eventData.status };
    return undefined;
  }

  #recordCall(id: number, node: string, atUs: number): TrackedForwardedRequest | undefined {
    const request = this.all.get(id);
    if (request?.key !== node)
      this.#report(
        'responses are accurate',
        `A call does not match any request: ${node} received ID ${id}, but each call must send request.id to the service in request.key`,
      );
    else if (request.reply)
      this.#report(
        'responses are accurate',
        `A call was made after the response: request ${id} had already returned ${formatSubmissionValue(request.reply.value)}`,
        id,
      );
    else if (request.calls.length > 0 && !this.#allowsRetries)
      this.#report(
        'responses are accurate',
        `A request was sent twice: ${node} received a second call for request ${id}`,
        id,
      );
    else {
      request.calls.push({ atUs });
      return request;
    }
    return undefined;
  }

  #recordReply(
    request: TrackedForwardedRequest,
    { at: atUs, outcome, value }: TraceEventOfKind<'return'>,
  ): TrackedForwardedRequest | undefined {
    const { id, key } = request;
    const call = request.calls.at(-1);
    this.open.delete(request);
    if (outcome === 'unknown') {
      const reason = !call
        ? `it was never sent to ${key}`
        : call.result
          ? `${key} had already returned ${call.result.status}`
          : `${key} never responded, and the call had no timeout`;
      this.#report(
        'every request gets a response',
        `A caller never got a response: request ${id} was still waiting after ${formatUsAsMs(atUs + ROUND_TRIP_US - request.atUs)}; ${reason}`,
        id,
      );
      return undefined;
    }
    request.reply = { atUs, value };
    const problem = this.#findReplyProblem(call, atUs, value);
    if (problem)
      this.#report(
        'responses are accurate',
        `${problem[0]}: request ${id} returned ${formatSubmissionValue(value)} ${problem[1]}`,
        id,
      );
    return request;
  }

  #findReplyProblem(
    call: DownstreamCall | undefined,
    atUs: number,
    value: OperationValue,
  ): readonly [string, string] | undefined {
    if (!call)
      return value === 'rejected'
        ? undefined
        : ['A response has no matching result', 'even though the service was never called'];
    const deadline = call.atUs + this.#timeoutUs;
    const result = call.result && call.result.atUs <= atUs ? call.result : undefined;
    const timingText = `after ${formatUsAsMs(atUs - call.atUs)}, but the timeout is ${formatUsAsMs(this.#timeoutUs)}`;
    if (atUs > deadline + LATE_DEADLINE_TOLERANCE_US) return ['A call exceeded its timeout', timingText];
    if (value === 'timeout' && (!result || result.atUs >= deadline - EARLY_DEADLINE_TOLERANCE_US))
      return atUs < deadline - EARLY_DEADLINE_TOLERANCE_US
        ? ['A call timed out too early', timingText]
        : undefined;
    if (!result) return ['A response has no matching result', 'before the service had responded'];
    if (value !== result.status)
      return ['A caller got the wrong response', `even though the result was "${result.status}"`];
    return atUs > result.atUs + LATE_DEADLINE_TOLERANCE_US
      ? ['A response was delayed', `a full ${formatUsAsMs(atUs - result.atUs)} after the result arrived`]
      : undefined;
  }
}
