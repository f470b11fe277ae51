/** Recognizes the replies that have status 200, and may have text or tool calls, but must not be used. */
import type { FinishReason } from 'ai';
import * as z from 'zod';
import { ModelRequestError } from './request-error.ts';

/** The SDK misses these on a compatible server. Gemini's sends `content_filter: RECITATION`, and proxies pass on the bare name. */
const DECLINED = /^(?:content_filter|refusal|safety|recitation|blocklist|prohibited_content|spii)\b/i;
/** Gemini's compatible endpoint puts `function_call_filter: ` before these. */
const GARBLED = /\b(?:malformed_function_call|malformed_response|unexpected_tool_call)\b/i;
/** An unknown reason is no failure, because local servers have their own names for a normal end, such as `eos`. */
const INTERRUPTED = /^(?:error|other)$/i;

/** The SDK reports a refusal that comes with a tool call as an ordinary call with text. */
const refusalSchema = z.union([
  z.object({
    choices: z.tuple([z.object({ message: z.object({ refusal: z.string().min(1) }) })], z.unknown()),
  }),
  z
    .object({ output: z.array(z.object({ content: z.array(z.object({ type: z.string() })).nullish() })) })
    .refine(({ output }) => output.some(({ content }) => content?.some(({ type }) => type === 'refusal'))),
]);

/**
 * Returns why a reply is unusable, or undefined if it can be read.
 *
 * @param rawReasons The server's own finish reasons, the most specific first.
 * @param body The response's JSON.
 */
export function findReplyFailure(
  finishReason: FinishReason,
  rawReasons: readonly (string | null | undefined)[],
  body: unknown,
): ModelRequestError | undefined {
  const find = (pattern: RegExp) => rawReasons.map((reason) => reason?.match(pattern)?.[0]).find(Boolean);
  const declined = find(DECLINED);
  if (declined || finishReason === 'content-filter' || refusalSchema.safeParse(body).success)
    return new ModelRequestError(
      'declined',
      `the model declined to answer${declined ? `: ${declined}` : ''}`,
    );
  const garbled = find(GARBLED);
  if (garbled) return new ModelRequestError('garbled', `the model garbled its reply: ${garbled}`);
  const interrupted = find(INTERRUPTED);
  if (interrupted)
    return new ModelRequestError('transient', `the server broke off the reply: ${interrupted}`);
  return undefined;
}
