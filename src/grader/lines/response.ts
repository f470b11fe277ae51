import { getElementOrThrow, tryParseJson } from '@quorum/util';
import * as z from 'zod';
import { describeExpectedValue } from '../../lib/validation.ts';
import { MAX_ACTIONS_AND_NOTES, SANDBOX_MESSAGE_CODE_TABLE } from '../javascript/codes.ts';
import { MAX_STACK_FRAMES, SubmittedProgramError } from '../program.ts';

const name = z.string('a string').max(200, 'a string of at most 200 characters');
const id = z.number('a request ID');
const count = z.number('a number').optional();
const data = z.unknown().default(null);

const actionsSchema = z.array(
  z.discriminatedUnion(
    'do',
    [
      z.object({ do: z.literal('send'), to: name, body: z.unknown().nonoptional('the message'), ref: count }),
      z.object({
        do: z.literal('set'),
        timer: name,
        ms: z.number('a number').min(0, 'a nonnegative number'),
      }),
      z.object({ do: z.literal('cancel'), timer: name }),
      z.object({
        do: z.literal('persist'),
        data: z.unknown().nonoptional('the data to persist'),
        values: count,
      }),
      z.object({ do: z.literal('reply'), id, value: data }),
      z.object({ do: z.literal('redirect'), id, to: name.nullable().default(null) }),
      z.object({
        do: z.literal('become'),
        state: name,
        detail: z.union([z.number(), name], 'a number or a string').default(''),
      }),
      z.object({
        do: z.literal('apply'),
        index: z.int('a nonnegative integer').min(0, 'a nonnegative integer'),
        command: data,
      }),
      z.object({ do: z.literal('report'), kind: name, data }),
      z.object({ do: z.literal('note'), text: z.string('a string') }),
    ],
    'one of send, set, cancel, persist, reply, redirect, become, apply, report, note',
  ),
);
const lineNumber = z.int().min(1).max(1e6);
const failureSchema = z.object({
  error: z.string(),
  line: lineNumber.optional().catch(undefined),
  stack: z.array(z.object({ function: z.string(), line: lineNumber })).catch([]),
  output: z.array(z.string()).catch([]),
});

/** An action as a program writes it in the JSON-lines protocol. */
export type JsonLinesAction = z.infer<typeof actionsSchema>[number];

/** Reduces a program's output to one line without control characters, for use in a message. */
export const sanitizeProgramOutput = (text: string, maxLength = 400): string =>
  text
    .slice(0, maxLength)
    .replace(/[\p{Cc}\s]+/gu, ' ')
    .trim();

/**
 * Converts a response of the form `{error, line, stack, output}` to a `SubmittedProgramError`, and returns undefined for any other
 * response.
 */
export function parseProgramFailure(response: unknown): SubmittedProgramError | undefined {
  const { data } = failureSchema.safeParse(response);
  if (!data) return undefined;
  return new SubmittedProgramError(sanitizeProgramOutput(data.error), data.line, {
    frames: data.stack
      .slice(0, MAX_STACK_FRAMES)
      .map((frame) => ({ ...frame, function: sanitizeProgramOutput(frame.function, 120) })),
    output: data.output.slice(0, MAX_ACTIONS_AND_NOTES),
  });
}

/**
 * Parses and validates a response line. Nothing in it is trusted, because a submission can bypass its harness
 * and write to stdout.
 *
 * @throws SubmittedProgramError if the line reports a failure or is malformed.
 */
export function parseProgramResponse(text: string): JsonLinesAction[] {
  const response = tryParseJson(text);
  if (!Array.isArray(response))
    throw (
      parseProgramFailure(response) ??
      new SubmittedProgramError(
        `the program printed \`${sanitizeProgramOutput(text, 80)}\`. Each response must be a JSON array of actions on one line, or [] for no actions. Print everything else to stderr.`,
      )
    );
  // A restarted node may apply its whole log in one event, so those reports do not count. Neither do notes.
  const { MAX_ACTIONS } = SANDBOX_MESSAGE_CODE_TABLE;
  if (response.filter((action) => action?.do !== 'apply' && action?.do !== 'note').length > MAX_ACTIONS)
    throw new SubmittedProgramError(`the handler exceeded the limit of ${MAX_ACTIONS} actions.`);
  const { data, error } = actionsSchema.safeParse(response, { error: describeExpectedValue });
  if (data) return data;
  const { path, message } = getElementOrThrow(error.issues, 0);
  throw new SubmittedProgramError(
    `in action ${Number(path[0]) + 1}, \`${String(path[1] ?? 'do')}\` must be ${message}.`,
  );
}

const MAX_DEPTH = 100;

/**
 * Counts the numbers, strings and booleans in a JSON value.
 *
 * @throws SubmittedProgramError if the value is nested too deeply to process safely.
 */
export function countPrimitiveValues(value: unknown, depth = 0): number {
  if (typeof value !== 'object') return 1;
  if (value === null) return 0;
  if (depth === MAX_DEPTH)
    throw new SubmittedProgramError(`arrays and objects are nested more than ${MAX_DEPTH} levels deep.`);
  let count = 0;
  for (const item of Array.isArray(value) ? value : Object.values(value))
    count += countPrimitiveValues(item, depth + 1);
  return count;
}
