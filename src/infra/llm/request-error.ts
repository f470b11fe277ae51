import { truncateAtWord, tryParseJson } from '@quorum/util';
import * as z from 'zod';

type FailureKind =
  /** The server objected to the form or the size of this request. */
  | 'rejected'
  /** The model, or a filter in front of it, refused this conversation. That says nothing about the server's health. */
  | 'declined'
  /** The server couldn't parse what the model wrote, which is usually a tool call. Asking again tends to work. */
  | 'garbled'
  /** The server's response was unreadable. */
  | 'malformed'
  | 'timeout'
  /** The server was overloaded, had an error of its own or lost the connection. */
  | 'transient'
  | 'unavailable';

/** A request to the language model failed. The message says why, and is safe to log. */
export class ModelRequestError extends Error {
  readonly kind: FailureKind;
  readonly retryAfterMs: number;

  constructor(kind: FailureKind, message: string, retryAfterMs = 0) {
    super(message);
    this.kind = kind;
    this.retryAfterMs = retryAfterMs;
  }
}

/** Checks whether the server objected to the request itself, so that another one may work. */
export const isRequestRejected = (error: unknown): error is ModelRequestError =>
  error instanceof ModelRequestError && error.kind === 'rejected';

/** Creates the error for a response with an error status. Its message has not been redacted. */
export function createStatusError(
  { status, statusText, headers }: Response,
  body: string,
): ModelRequestError {
  const details = errorDetailsSchema.safeParse(parseErrorBody(body)).data?.error;
  const kind = classifyError(status, details);
  const reason = `status ${status}: ${findServerReason(body) || body || statusText}`;
  return new ModelRequestError(
    kind,
    kind === 'declined' ? `the model declined to answer: ${reason}` : reason,
    findRetryDelayMs(headers, details),
  );
}

/** Gemini's compatible endpoint wraps its error in an array. */
const parseErrorBody = (body: string): unknown => [tryParseJson(body)].flat()[0];

const errorDetailsSchema = z.object({
  error: z.object({
    code: z.unknown().optional(),
    metadata: z.object({ flagged_input: z.string() }).optional().catch(undefined),
    details: z.array(z.object({ retryDelay: z.string().optional() })).catch([]),
  }),
});
type ErrorDetails = z.infer<typeof errorDetailsSchema>['error'];

function classifyError(status: number, details: ErrorDetails | undefined): FailureKind {
  // These are how Azure, OpenAI and OpenRouter refuse a prompt before the model sees it.
  if (details?.code === 'content_filter' || details?.code === 'invalid_prompt' || details?.metadata)
    return 'declined';
  // Groq reports a tool call that it can't parse with status 400.
  if (details?.code === 'tool_use_failed') return 'garbled';
  if ([400, 413, 422].includes(status)) return 'rejected';
  // Anthropic uses 529 when it is overloaded.
  return status === 408 || status === 429 || status >= 500 ? 'transient' : 'unavailable';
}

/** Returns the delay that the server asked for, or 0. */
function findRetryDelayMs(headers: Headers, details: ErrorDetails | undefined): number {
  const retryAfter = headers.get('retry-after') ?? '';
  const delays = [
    Number(headers.get('retry-after-ms')),
    Number(retryAfter) * 1000,
    // A date is compared with the server's own clock, which may differ from ours.
    Date.parse(retryAfter.endsWith('GMT') ? retryAfter : '') - Date.parse(headers.get('date') ?? ''),
    // Gemini sends no header, but a `RetryInfo` entry with a duration such as `4.5s`.
    ...(details?.details ?? []).map(({ retryDelay = '' }) => Number.parseFloat(retryDelay) * 1000),
  ];
  return Math.ceil(delays.find((delay) => Number.isFinite(delay) && delay > 0) ?? 0);
}

const MAX_REASON_LENGTH = 300;
/** A passage of this many characters that also occurs in the conversation is taken for a quotation of it. */
const MIN_QUOTATION_LENGTH = 24;

/** The SDK reads only each provider's own shape, but compatible servers and proxies use all of these. */
const reasonSchema = z.union([
  z.object({ error: z.object({ message: z.string() }) }).transform(({ error }) => error.message),
  z.object({ message: z.string() }).transform(({ message }) => message),
  z.object({ error: z.string() }).transform(({ error }) => error),
  z.object({ detail: z.string() }).transform(({ detail }) => detail),
]);

/** Returns the message in a JSON error body, or undefined if the body is something else. */
export const findServerReason = (body: string): string | undefined =>
  reasonSchema.safeParse(parseErrorBody(body)).data;

/** Makes one short line of what a server said, without the key, the secret parts of a URL or a user's words. */
export function redactReason(
  reason: string,
  { url, apiKey }: { readonly url: string; readonly apiKey: string | undefined },
  conversation: string,
): string {
  // Some proxies take their token as a part of the URL.
  const urlTokens = url.replace(/^\w+:\/\/[^/]*/, '').match(/[\w-]{12,}/g) ?? [];
  const withoutSecrets = [...(apiKey ? [apiKey] : []), ...urlTokens].reduce(
    (text, secret) => text.replaceAll(secret, '…'),
    reason,
  );
  const line = truncateAtWord(withoutSecrets.replace(/[\s\p{Cc}]+/gu, ' ').trim(), MAX_REASON_LENGTH)
    // OpenAI repeats both ends of a wrong key, with asterisks between them.
    .replace(/\S*\*{3}\S*|(?<=:\/\/)[^/\s]+(?=@)/g, '…');
  for (let start = 0; start + MIN_QUOTATION_LENGTH <= line.length; start++)
    if (conversation.includes(line.slice(start, start + MIN_QUOTATION_LENGTH)))
      return `${line.slice(0, start)}…`;
  return line;
}
