/** The message format and error codes, following Maelstrom's doc/protocol.md. */
import * as z from 'zod';
import { SubmittedProgramError } from '../program.ts';

export type MaelstromBody = Readonly<Record<string, unknown>>;

export interface MaelstromEnvelope {
  readonly id?: unknown;
  readonly src: string;
  readonly dest: string;
  readonly body: MaelstromBody;
}

export const NODE_NOT_FOUND_CODE = 1;
export const NOT_SUPPORTED_CODE = 10;
export const KEY_NOT_FOUND_CODE = 20;
export const PRECONDITION_FAILED_CODE = 22;
/**
 * These codes mean that the operation did not happen and never will. After any other code, or no response, it
 * may have happened.
 */
export const DEFINITELY_NOT_APPLIED_CODES: readonly unknown[] = [
  NODE_NOT_FOUND_CODE,
  NOT_SUPPORTED_CODE,
  11,
  12,
  14,
  KEY_NOT_FOUND_CODE,
  21,
  PRECONDITION_FAILED_CODE,
  30,
];

export const createMaelstromErrorBody = (code: number, text: string): MaelstromBody => ({
  type: 'error',
  code,
  text,
});

const rawJson = JSON as JSON & { rawJSON(text: string): object; isRawJSON(value: unknown): boolean };

/** Parsing into a double would merge two long ids and would return a stored `1.0` as `1`. */
const preserveNumberSource = (_: string, value: unknown, context?: { source: string }) =>
  typeof value === 'number' && context && context.source !== String(value)
    ? rawJson.rawJSON(context.source)
    : value;

const isObject = (value: unknown): value is MaelstromBody =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !rawJson.isRawJSON(value);

/**
 * Parses a line that `node` printed.
 *
 * @throws SubmittedProgramError if the line is not a valid message.
 */
export function parseMaelstromMessage(node: string, line: string): MaelstromEnvelope {
  let message: unknown;
  try {
    message = JSON.parse(line, /\d{16}|\d[.eE]/.test(line) ? preserveNumberSource : undefined);
  } catch {
    throw new SubmittedProgramError(
      `${node} printed \`${truncateForTerminal(line)}\`, which is not JSON. Write one message per line to stdout, and write logs to stderr.`,
    );
  }
  if (isObject(message)) {
    const { id, src, dest, body } = message;
    if (typeof src === 'string' && typeof dest === 'string' && isObject(body)) return { id, src, dest, body };
  }
  throw new SubmittedProgramError(
    `${node} printed \`${truncateForTerminal(line)}\`. A message must have the string fields "src" and "dest" and the object field "body".`,
  );
}

/**
 * Returns JSON with sorted keys, so that equal values give equal strings. Many languages write an object's
 * fields in arbitrary order.
 */
export const toCanonicalJson = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, v) =>
    isObject(v) ? Object.fromEntries(Object.entries(v).sort(([a], [b]) => (a < b ? -1 : 1))) : v,
  );

/** Truncates a program's output and replaces control characters, so that it is safe to print. */
export const truncateForTerminal = (text: string, maxLength = 160): string =>
  text.slice(0, maxLength).replace(/\p{Cc}/gu, ' ') + (text.length > maxLength ? '…' : '');

export const formatJsonExcerpt = (value: unknown): string => truncateForTerminal(toCanonicalJson(value));

/** The schema of a reply that only acknowledges the request. */
export const ackOnlyReplySchema = z.object({});
/** The schema of a field that may hold any value but must be present. */
export const requiredValueSchema = z
  .unknown()
  .refine((value) => value !== undefined, 'this field is required');
/** Go serializes an empty slice as null, and Maelstrom treats that as an empty list. */
export const createNullableListSchema = <T>(item: z.ZodType<T>) =>
  z
    .array(item)
    .nullable()
    .transform((items) => items ?? []);
