/** A typed client for the JSON API (see `src/chat/endpoints.ts`). */
import useSWR, { mutate, type SWRConfiguration } from 'swr';
import type { ConversationRef, EndpointCall, EndpointStreamLine } from '../../adapters/web/wire.ts';
import type { ApiContract } from '../../src/chat/endpoints.ts';
import {
  ApiResponseError,
  ConnectionError,
  createRequestId,
  isTransientError,
  requestJsonWithRetry,
  sendRequest,
  throwConnectionError,
} from './http.ts';

interface EndpointCallOptions {
  /** The conversation that the request is about. The default is the user's private channel. */
  readonly conversation?: ConversationRef;
}

interface SlowEndpointCallOptions<Progress> extends EndpointCallOptions {
  /** Aborting cancels the work on the server, and rejects the call with a `ConnectionError`. */
  readonly signal?: AbortSignal;
  onProgress?(update: Progress): void;
}

/** The `useQuery` options for content, such as a lesson, that changes only when the server is upgraded. */
export const LOAD_ONCE = { revalidateIfStale: false, revalidateOnFocus: false, revalidateOnReconnect: false };

/** The `useQuery` options for data that the user may have changed on the page that they have just left. */
export const ALWAYS_RELOAD = { dedupingInterval: 0 };

/** Whether an endpoint said no, as it does for something that was deleted or is someone else's. */
export const isRefusal = (error: unknown): boolean =>
  error instanceof ApiResponseError && [400, 403].includes(error.status);

const POLL_RETRY_DELAY_MS = 2000;

/** Returns the `useQuery` options that reload every `intervalMs` while the tab is visible, even after a lost connection. */
export const pollEvery = (
  intervalMs: number,
): Pick<SWRConfiguration, 'refreshInterval' | 'dedupingInterval' | 'onErrorRetry'> => ({
  refreshInterval: intervalMs,
  // By default, SWR skips any poll within two seconds of the last one, and backs off for minutes after errors.
  dedupingInterval: 0,
  onErrorRetry: (_error, _key, _config, revalidate) => void setTimeout(revalidate, POLL_RETRY_DELAY_MS),
});

/**
 * Creates the client for one feature's API. Calls reject with `ApiResponseError` or `ConnectionError`.
 *
 * @example
 * const courseApi = createApiClient<CourseApi>();
 * const { data, error } = courseApi.useQuery('learn/lesson', { id: 'raft' });
 */
export function createApiClient<Api extends ApiContract>() {
  type Name = keyof Api & string;

  /** Calls an endpoint that responds quickly. Retries reuse the idempotency key. */
  const call = <N extends Name>(
    name: N,
    input: Api[N]['input'],
    { conversation }: EndpointCallOptions = {},
  ) =>
    requestJsonWithRetry<Api[N]['output']>(`api/call/${name}`, {
      id: createRequestId(),
      input,
      conversation,
    } satisfies EndpointCall);

  /** Calls an endpoint that may take minutes, such as grading. It has no timeout and is not retried. */
  async function callSlow<N extends Name>(
    name: N,
    input: Api[N]['input'],
    { conversation, signal, onProgress }: SlowEndpointCallOptions<NonNullable<Api[N]['progress']>> = {},
  ): Promise<Api[N]['output']> {
    const body: EndpointCall = { id: createRequestId(), input, conversation, stream: true };
    for await (const line of readJsonLines(await sendRequest(`api/call/${name}`, body, signal))) {
      if ('output' in line) return line.output;
      if ('error' in line) throw new ApiResponseError(line.status, line);
      onProgress?.(line.progress);
    }
    throw new ConnectionError();
  }

  /** Loads a read-only endpoint, and reloads it when the window regains focus or the network. A null input skips it. */
  const useQuery = <N extends Name>(
    name: N,
    input: Api[N]['input'] | null,
    { conversation, ...config }: EndpointCallOptions & SWRConfiguration<Api[N]['output']> = {},
  ) =>
    useSWR<Api[N]['output'], Error>(
      input && [name, input, conversation],
      () => call(name, input ?? {}, { conversation }),
      {
        shouldRetryOnError: isTransientError,
        ...config,
      },
    );

  /** Gives `useQuery` an output that another call has returned, for the default conversation. */
  const setQueryData = <N extends Name>(name: N, input: Api[N]['input'], output: Api[N]['output']) =>
    mutate([name, input, undefined], output, { revalidate: false });

  return { call, callSlow, useQuery, setQueryData };
}

async function* readJsonLines({ body }: Response): AsyncGenerator<EndpointStreamLine> {
  const reader = (body ?? throwConnectionError()).pipeThrough(new TextDecoderStream()).getReader();
  let partialLine = '';
  for (;;) {
    const { value } = await reader.read().catch(throwConnectionError);
    if (value === undefined) return;
    const lines = (partialLine + value).split('\n');
    partialLine = lines.pop() ?? '';
    // Empty lines are heartbeats.
    for (const line of lines) if (line) yield JSON.parse(line);
  }
}
