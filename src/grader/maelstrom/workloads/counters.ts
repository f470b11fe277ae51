/** The `g-counter` and `pn-counter` workloads, which differ only in whether a delta can be negative. */

import { sum } from 'es-toolkit/math';
import * as z from 'zod';
import { ackOnlyReplySchema } from '../wire.ts';
import {
  createFailedFinalReadViolation,
  createWorkloadViolation,
  defineLivenessCheck,
  defineSafetyCheck,
  findFirstWorkloadViolation,
  type MaelstromWorkload,
  type WorkloadCall,
  type WorkloadRequest,
  type WorkloadSession,
  type WorkloadViolation,
} from '../workload.ts';

type CounterReply = { value: number };

const MAX_DELTA = 4;
const READ_REQUEST: WorkloadRequest<CounterReply> = {
  body: { type: 'read' },
  reply: z.object({ value: z.int() }),
  formatResult: ({ value }) => value,
};

export const growOnlyCounterWorkload: MaelstromWorkload = {
  title: 'an eventually consistent, grow-only counter',
  createSession: () => createCounterSession(0),
};

export const positiveNegativeCounterWorkload: MaelstromWorkload = {
  title: 'an eventually consistent counter with increments and decrements',
  createSession: () => createCounterSession(-5),
};

function createCounterSession(minDelta: number): WorkloadSession {
  const adds: { delta: number; outcome: WorkloadCall['outcome'] }[] = [];
  const finalReads: WorkloadCall<CounterReply>[] = [];
  // A node may have seen any subset of the adds, so a read can be anywhere between these two sums.
  let [decrementSum, incrementSum] = [0, 0];
  let outOfRangeRead: WorkloadViolation | undefined;
  const listDeltas = (outcome: WorkloadCall['outcome']) =>
    adds.filter((add) => add.outcome === outcome).map(({ delta }) => delta);
  return {
    async sendNextRequest(client) {
      if (client.random() < 0.5) {
        const read = await client.send(READ_REQUEST);
        if (read.reply && (read.reply.value < decrementSum || read.reply.value > incrementSum))
          outOfRangeRead ??= createWorkloadViolation(
            `${read.node} returned ${read.value} when the adds so far could only produce a value from ${decrementSum} to ${incrementSum}.`,
            read,
          );
        return;
      }
      const delta = minDelta + Math.floor(client.random() * (MAX_DELTA - minDelta + 1));
      if (delta < 0) decrementSum += delta;
      else incrementSum += delta;
      const { outcome } = await client.send({
        body: { type: 'add', delta },
        reply: ackOnlyReplySchema,
        value: delta,
      });
      adds.push({ delta, outcome });
    },
    async readFinalState(client) {
      finalReads.push(await client.sendWithRetries(READ_REQUEST));
    },
    checks: {
      'no-overcount': defineSafetyCheck(
        'Every read is within the range that the adds so far could produce.',
        () => outOfRangeRead,
      ),
      'eventual-sum': defineLivenessCheck(
        'Every node eventually counts each acknowledged add exactly once.',
        () => findWrongFinalCount(finalReads, listDeltas('ok'), listDeltas('unknown')),
      ),
    },
  };
}

/** A final count must be the sum of all the acknowledged deltas and any subset of those with an unknown outcome. */
function findWrongFinalCount(
  finalReads: readonly WorkloadCall<CounterReply>[],
  acknowledgedDeltas: readonly number[],
  unknownDeltas: readonly number[],
): WorkloadViolation | undefined {
  const acknowledgedSum = sum(acknowledgedDeltas);
  const lowestSum = unknownDeltas.reduce((sum, delta) => sum + Math.min(0, delta), acknowledgedSum);
  // Bit n is set if `lowestSum + n` is possible. Leaving out a decrement raises the sum as an increment does.
  const possibleSums = unknownDeltas.reduce((bits, delta) => bits | (bits << BigInt(Math.abs(delta))), 1n);
  return findFirstWorkloadViolation(finalReads, (read) => {
    if (!read.reply) return createFailedFinalReadViolation(read);
    const excess = read.reply.value - lowestSum;
    if (excess >= 0 && (possibleSums >> BigInt(excess)) & 1n) return undefined;
    const unknownText =
      possibleSums > 1n ? ' Adds with an unknown outcome cannot explain the difference.' : '';
    return createWorkloadViolation(
      `The final count on ${read.node} is ${read.value}, but the acknowledged adds sum to ${acknowledgedSum}.${unknownText}`,
      read,
    );
  });
}
