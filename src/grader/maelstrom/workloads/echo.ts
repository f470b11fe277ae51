import * as z from 'zod';
import { formatJsonExcerpt, requiredValueSchema } from '../wire.ts';
import {
  createWorkloadViolation,
  defineSafetyCheck,
  findFirstWorkloadViolation,
  type MaelstromWorkload,
  type WorkloadCall,
} from '../workload.ts';

const echoReplySchema = z.object({ echo: requiredValueSchema });

export const echoWorkload: MaelstromWorkload = {
  title: 'echo each request back to the client',
  // Maelstrom's checker treats a request without a successful response as a wrong echo.
  defaults: { availability: 1 },
  createSession() {
    const calls: WorkloadCall<z.infer<typeof echoReplySchema>>[] = [];
    let sentCount = 0;
    return {
      async sendNextRequest(client) {
        const value = `hello ${++sentCount}`;
        calls.push(await client.send({ body: { type: 'echo', echo: value }, reply: echoReplySchema, value }));
      },
      checks: {
        'same-echo': defineSafetyCheck('Every response contains the same value as its request.', () =>
          findFirstWorkloadViolation(
            calls,
            (call) =>
              call.reply &&
              call.reply.echo !== call.value &&
              createWorkloadViolation(
                `${call.node} received ${formatJsonExcerpt(call.value)} but returned ${formatJsonExcerpt(call.reply.echo)}.`,
                call,
              ),
          ),
        ),
      },
    };
  },
};
