/** Runs the endpoints of the web app's JSON API. See `src/chat/endpoints.ts` for their types. */
import { hash } from 'node:crypto';
import { InvalidInputError } from '@quorum/util';
import {
  type Command,
  type CommandRegistry,
  PermissionError,
  type RequestContext,
  UserError,
} from '../bot/command.ts';
import type { AppLogger } from '../chat/adapter.ts';
import type { EndpointRequest, EndpointResult } from '../chat/endpoints.ts';
import { type ChatEvent, getAccountKey, getChatEventKey, toPlainText } from '../chat/index.ts';
import { recordMeasurement } from '../chat/metrics.ts';
import { runAsRequester, runWithCurrentChatEvent } from '../chat/request-context.ts';
import { BusyError } from '../chat/user-error.ts';
import { nameInWords, validateInput } from '../lib/validation.ts';
import { createInFlightCounter } from './admission.ts';
import type { createErasureTracker } from './erasure.ts';
import { reportUnexpectedError } from './error-replies.ts';

/** A page needs only a few requests at a time. The limit keeps one user from filling the worker queues. */
const MAX_CONCURRENT_REQUESTS_PER_USER = 12;

interface EndpointDependencies {
  readonly commands: CommandRegistry;
  readonly erasures: ReturnType<typeof createErasureTracker>;
  readonly log: AppLogger;
  random(): number;
  createContext(event: ChatEvent, command: Command): Promise<RequestContext>;
}

/** Returns the implementation of `Bot.callEndpoint`. */
export function createEndpointCaller(dependencies: EndpointDependencies) {
  const { commands, erasures, createContext } = dependencies;
  const inFlight = createInFlightCounter(MAX_CONCURRENT_REQUESTS_PER_USER);

  return async (request: EndpointRequest): Promise<EndpointResult> => {
    const { user: person, channelRef, networkId, timezone, theme } = request;
    const command = commands.get(request.endpoint.split('/')[0] ?? '');
    // Every name contains a slash, so it cannot match an inherited property.
    const endpoint = request.endpoint.includes('/') ? command?.endpoints?.[request.endpoint] : undefined;
    if (!command || !endpoint)
      return { failure: 'unknown', message: 'Unknown endpoint. Please reload the page.' };
    const parsed = validateInput(endpoint.input, request.input, nameInWords);
    const event: ChatEvent = {
      kind: 'command',
      name: command.name,
      id: deriveEventId(request, parsed.data),
      user: person,
      channelRef,
      networkId,
      timezone,
      theme,
      private: true,
    };
    if (inFlight.findExceededLimit(event, Number.POSITIVE_INFINITY))
      return {
        failure: 'busy',
        message: 'Your earlier requests are still running. Please try again shortly.',
      };

    const user = getAccountKey(person);
    const run = async () => {
      if (parsed.problem !== undefined) throw new UserError(parsed.problem);
      const context = {
        ...(await createContext(event, command)),
        reportProgress: request.onProgress ?? (() => {}),
      };
      await endpoint.policy.check(parsed.data as never, context);
      return endpoint.run(parsed.data as never, context);
    };
    const startedAt = performance.now();
    const work = runWithCurrentChatEvent(event, () =>
      erasures.track(getChatEventKey(event), async (erased): Promise<EndpointResult> => {
        const signal = request.signal ? AbortSignal.any([erased, request.signal]) : erased;
        try {
          const requester = { fairnessKey: [networkId ?? user, user] as const, signal };
          return { output: await runAsRequester(requester, run) };
        } catch (error) {
          return signal.aborted
            ? { failure: 'invalid', message: 'The request was canceled.' }
            : describeFailure(error, event, dependencies);
        }
      }),
    );
    const result = await inFlight.track(event, work);
    recordMeasurement({
      type: 'request',
      platform: channelRef.platform,
      command: command.name,
      outcome: 'output' in result ? 'answered' : result.failure === 'internal' ? 'failed' : 'refused',
      durationMs: performance.now() - startedAt,
    });
    return result;
  };
}

/**
 * The caller chooses the request's id, and handlers treat a known id as work that is already recorded. Only an exact
 * retry may get that treatment, or a reused id would reveal a solution without recording an answer. The slash keeps
 * the result apart from the ids of chat events, which cannot contain one.
 */
const deriveEventId = ({ id, endpoint }: EndpointRequest, input: unknown): string =>
  `${id}/${hash('sha256', JSON.stringify([endpoint, input]), 'base64url').slice(0, 22)}`;

function describeFailure(
  error: unknown,
  event: ChatEvent,
  dependencies: EndpointDependencies,
): EndpointResult {
  if (error instanceof PermissionError) return { failure: 'forbidden', message: error.message };
  if (error instanceof BusyError) return { failure: 'busy', message: error.message };
  if (error instanceof UserError || error instanceof InvalidInputError)
    return { failure: 'invalid', message: error.message };
  return {
    failure: 'internal',
    message: toPlainText(reportUnexpectedError(error, event, [], dependencies).blocks),
  };
}
