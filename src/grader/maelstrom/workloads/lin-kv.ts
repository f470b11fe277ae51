import { checkLinearizability, createSequentialSpec } from '@quorum/sim/checkers';
import * as z from 'zod';
import { SubmittedProgramError } from '../../program.ts';
import { ackOnlyReplySchema } from '../wire.ts';
import {
  createWorkloadViolation,
  defineSafetyCheck,
  type MaelstromWorkload,
  type WorkloadCall,
  type WorkloadClient,
} from '../workload.ts';

const REQUESTS_PER_KEY = 80;
const readReplySchema = z.object({ value: z.int().nullable() });

export const linearizableKvWorkload: MaelstromWorkload = {
  title: 'a linearizable key-value store, such as one built on Raft',
  defaults: { timeoutMs: 1_000 },
  createSession() {
    const calls: WorkloadCall[] = [];
    let requestCount = 0;
    /** The last known value of each key, which gives a compare-and-set a chance to succeed. */
    const latest = new Map<string, unknown>();
    // No value is written twice, so a stale value cannot be mistaken for a new one.
    let lastValue = 0;
    const sendRandomRequest = (client: WorkloadClient, key: number): Promise<WorkloadCall> => {
      const [roll, name] = [client.random(), `k${key}`];
      if (roll < 0.45)
        return client.send({
          body: { type: 'read', key },
          reply: readReplySchema,
          key: name,
          missingKeyReply: { value: null },
          formatResult: ({ value }) => value,
        });
      const value = ++lastValue;
      if (roll < 0.7)
        return client.send({
          body: { type: 'write', key, value },
          reply: ackOnlyReplySchema,
          key: name,
          value,
        });
      const from = roll < 0.92 ? Number(latest.get(name) ?? 0) : Math.max(0, value - 4);
      return client.send({
        body: { type: 'cas', key, from, to: value },
        reply: ackOnlyReplySchema,
        key: name,
        value: [from, value],
      });
    };
    return {
      async sendNextRequest(client) {
        // Two keys are in use at a time, so that requests collide and no key builds up a long history.
        const key = Math.floor(requestCount++ / REQUESTS_PER_KEY) + Math.floor(client.random() * 2);
        const call = await sendRandomRequest(client, key);
        calls.push(call);
        if (call.reply) latest.set(call.key, Array.isArray(call.value) ? call.value[1] : call.value);
      },
      checks: {
        linearizable: defineSafetyCheck(
          'Every operation appears to take effect atomically at some point between its request and its response.',
          () => {
            const { counterexample, gaveUp } = checkLinearizability(
              calls,
              createSequentialSpec('cas-register', null),
            );
            if (gaveUp)
              throw new SubmittedProgramError(
                `The linearizability checker could not finish (${gaveUp}). Try a lower --concurrency.`,
              );
            return (
              counterexample &&
              createWorkloadViolation(
                counterexample.detail,
                ...calls.filter(({ op }) => counterexample.ops.includes(op)),
              )
            );
          },
        ),
      },
    };
  },
};
