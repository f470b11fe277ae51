import type { AnyProtocol } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import type * as z from 'zod';
import { describeExpectedValue } from '../lib/validation.ts';
import { SubmittedProgramError } from './program.ts';

/**
 * Wraps a scenario's protocol as a service that submissions may call. A scenario's own nodes trust each
 * other, but the wrapper accepts only the message types in `schemas`. A malformed message ends the run with a
 * `SubmittedProgramError` that names the field.
 */
export function withMessageValidation<T extends AnyProtocol>(
  protocol: T,
  schemas: Readonly<Record<string, z.ZodObject>>,
): Pick<T, 'start'> & Omit<AnyProtocol, 'start'> {
  const handlers: AnyProtocol['onMessage'] = {};
  for (const [type, schema] of Object.entries(schemas))
    handlers[type] = (state, message, from, ctx) => {
      const parsed = schema.safeParse(message, { error: describeExpectedValue });
      if (parsed.success) {
        const handler = requireDefined(protocol.onMessage[type], 'the message handler');
        return handler(state, { ...parsed.data, type }, from, ctx);
      }
      const { path, message: reason } = getElementOrThrow(parsed.error.issues, 0);
      const fields = [`type: '${type}'`, ...Object.keys(schema.shape)].join(', ');
      throw new SubmittedProgramError(
        `${from} sent an invalid message to ${ctx.nodeId}: ${JSON.stringify(message).slice(0, 120)}. Expected { ${fields} }. The field ${path.join('.')} must be ${reason}.`,
      );
    };
  return { ...protocol, onMessage: handlers };
}
