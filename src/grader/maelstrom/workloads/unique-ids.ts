import * as z from 'zod';
import { formatJsonExcerpt, requiredValueSchema, toCanonicalJson, truncateForTerminal } from '../wire.ts';
import {
  createWorkloadViolation,
  defineSafetyCheck,
  type MaelstromWorkload,
  type WorkloadCall,
  type WorkloadViolation,
} from '../workload.ts';

const generateReplySchema = z.object({ id: requiredValueSchema });
const ROUNDING_HINT =
  " Some libraries, including Maelstrom's Go library, round numbers above 2^53. Send large IDs as strings.";

export const uniqueIdsWorkload: MaelstromWorkload = {
  title: 'generate unique IDs, even during a network partition',
  createSession() {
    const callsById = new Map<string, WorkloadCall>();
    let duplicate: WorkloadViolation | undefined;
    return {
      async sendNextRequest(client) {
        const call = await client.send({
          body: { type: 'generate' },
          reply: generateReplySchema,
          formatResult: ({ id }) => formatJsonExcerpt(id),
        });
        if (!call.reply) return;
        const id = toCanonicalJson(call.reply.id);
        const earlier = callsById.get(id);
        callsById.set(id, call);
        if (!earlier) return;
        const hint = Math.abs(Number(id)) > Number.MAX_SAFE_INTEGER ? ROUNDING_HINT : '';
        duplicate ??= createWorkloadViolation(
          `${earlier.process} and ${call.process} both received the ID ${truncateForTerminal(id)}.${hint}`,
          earlier,
          call,
        );
      },
      checks: { 'unique-ids': defineSafetyCheck('No ID is generated twice.', () => duplicate) },
    };
  },
};
