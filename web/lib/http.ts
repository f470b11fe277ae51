/** HTTP requests to the server. Paths are relative, because a proxy may serve the app below a path. */

import type { ApiErrorResponse } from '../../adapters/web/wire.ts';
import { retry } from '../../src/lib/retry.ts';
import { getTheme } from './theme.ts';

/** The server rejected the request. The message is meant for the user, and may contain Markdown. */
export class ApiResponseError extends Error {
  readonly status: number;
  /** Set if the same request may succeed later. */
  readonly retryAfterSeconds: number | undefined;
  constructor(status: number, { error, retry }: ApiErrorResponse) {
    super(error);
    this.status = status;
    this.retryAfterSeconds = retry;
  }
}

/** No response arrived, or it came from a proxy instead of the server. */
export class ConnectionError extends Error {
  constructor() {
    super('Can’t reach the server right now. Check your connection and try again.');
  }
}

const REQUEST_TIMEOUT_MS = 20_000;
/** Behind a load balancer, a retry may reach a healthy process. */
export const RETRY_DELAYS_MS = [200, 1000, 3000];

let expectedUser: { readonly id: string; onForbidden(): void } | undefined;

/**
 * Makes the server refuse this tab's requests once another tab has signed in to a different account.
 *
 * @param onForbidden Called when an endpoint responds with the status 403, which may mean that the account is gone.
 */
export function setExpectedUser(id: string, onForbidden: () => void): void {
  expectedUser = { id, onForbidden };
}

/**
 * Sends a GET request, or a POST request if there is a body.
 *
 * @throws ApiResponseError or ConnectionError unless the response is successful.
 */
export async function sendRequest(
  path: string,
  body: object | undefined,
  signal?: AbortSignal,
): Promise<Response> {
  const isJson = body !== undefined && !(body instanceof FormData);
  const response = await fetch(path, {
    method: body === undefined ? 'GET' : 'POST',
    headers: {
      'x-timezone': Intl.DateTimeFormat().resolvedOptions().timeZone ?? '',
      'x-theme': getTheme(),
      ...(expectedUser && { 'x-user-id': expectedUser.id }),
      ...(isJson && { 'content-type': 'application/json' }),
    },
    body: isJson ? JSON.stringify(body) : (body as FormData | undefined),
    signal,
  }).catch(throwConnectionError);
  if (response.ok) return response;
  if (response.status === 403 && path.startsWith('api/call/')) expectedUser?.onForbidden();
  const rejection: Partial<ApiErrorResponse> = await response.json().catch(throwConnectionError);
  if (typeof rejection.error !== 'string') throwConnectionError();
  throw new ApiResponseError(response.status, { ...rejection, error: rejection.error });
}

/** Like `sendRequest`, but parses the response. Without a signal, it times out after 20 seconds. */
export async function requestJson<T>(
  path: string,
  body?: object,
  signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS),
): Promise<T> {
  return (await sendRequest(path, body, signal)).json().catch(throwConnectionError);
}

/** Like `requestJson`, but retries after connection and server errors. The request must be idempotent. */
export const requestJsonWithRetry = <T>(path: string, body?: object): Promise<T> =>
  retry(() => requestJson<T>(path, body), { delayMs: RETRY_DELAYS_MS, shouldRetry: isTransientError });

export const isTransientError = (error: unknown): boolean =>
  error instanceof ApiResponseError
    ? error.retryAfterSeconds !== undefined
    : error instanceof ConnectionError;

export function throwConnectionError(): never {
  throw new ConnectionError();
}

/** Creates an idempotency key. `crypto.randomUUID` is unavailable when a study group opens the app over plain HTTP. */
export const createRequestId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
