/**
 * The types of the JSON API that the web app's views call. An endpoint belongs to a command, runs the same feature
 * code, and is guarded by the same authorization policies. It returns data instead of a chat reply.
 */
import type { ChannelRef, ChatUser } from './index.ts';

/**
 * Describes one endpoint. A feature lists its endpoints in a types-only `api.ts`, keyed by `<command>/<name>`, and
 * both the server and the browser are checked against that list. `output` is everything the browser learns, so it
 * must never hold an answer key or another person's data.
 *
 * @example
 * export type CourseApi = { 'learn/lesson': { input: { id: string }; output: LessonArticle } };
 */
interface EndpointContract {
  readonly input: object;
  readonly output: object;
  /** The updates that a slow endpoint sends before its result. */
  readonly progress?: object;
}

export type ApiContract = Readonly<Record<string, EndpointContract>>;

export interface EndpointRequest {
  /** `<command>/<name>`, as in `learn/lesson`. */
  readonly endpoint: string;
  /** A retry reuses the id. The handler's idempotency key is derived from the id, the endpoint and the input. */
  readonly id: string;
  /** The unvalidated input. */
  readonly input: unknown;
  readonly user: ChatUser;
  readonly channelRef: ChannelRef;
  /** See `ChatEvent.networkId`. */
  readonly networkId?: string;
  readonly timezone?: string;
  readonly theme?: 'light' | 'dark';
  /** Aborts when the caller stops waiting, which cancels the request's jobs. */
  readonly signal?: AbortSignal;
  onProgress?(update: object): void;
}

export type EndpointFailure = 'invalid' | 'forbidden' | 'unknown' | 'busy' | 'internal';

/** The endpoint's output, or a Markdown message for the user that explains the failure. */
export type EndpointResult =
  | { readonly output: object }
  | { readonly failure: EndpointFailure; readonly message: string };
