/** The `broadcast` and `g-set` workloads. Both replicate a grow-only set, with different message formats. */

import { formatCountWithNoun } from '@quorum/util';
import * as z from 'zod';
import type { MaelstromSettings } from '../settings.ts';
import { ackOnlyReplySchema, createNullableListSchema, formatJsonExcerpt } from '../wire.ts';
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
import { computeStableLatencyMetrics } from './stable-latency.ts';

type SetRead = WorkloadCall<readonly unknown[]>;

/** The names that a workload uses in its messages. */
interface SetWorkloadMessageNames {
  readonly addMessageType: string;
  readonly addRequestField: string;
  readonly readReplyField: string;
}

export const broadcastWorkload: MaelstromWorkload = {
  title: 'deliver every value to every node',
  hasEfficiencyTargets: true,
  createSession: (settings) => ({
    ...createSetSession({
      addMessageType: 'broadcast',
      addRequestField: 'message',
      readReplyField: 'messages',
    }),
    setup: { type: 'topology', topology: buildTopology(settings) },
  }),
};

export const growOnlySetWorkload: MaelstromWorkload = {
  title: 'an eventually consistent, grow-only set',
  createSession: () =>
    createSetSession({ addMessageType: 'add', addRequestField: 'element', readReplyField: 'value' }),
};

function createSetSession({
  addMessageType,
  addRequestField,
  readReplyField,
}: SetWorkloadMessageNames): WorkloadSession {
  const adds = new Map<unknown, WorkloadCall>();
  const reads: SetRead[] = [];
  const finalReads: SetRead[] = [];
  let nextValue = 0;
  const readRequest: WorkloadRequest<Record<string, unknown[]>> = {
    body: { type: 'read' },
    reply: z.object({ [readReplyField]: createNullableListSchema(z.unknown()) }),
    formatResult: (reply) => formatCountWithNoun(reply[readReplyField]?.length ?? 0, 'value'),
  };
  const recordRead = (call: WorkloadCall<Record<string, unknown[]>>): SetRead => {
    const read = { ...call, reply: call.reply?.[readReplyField] };
    reads.push(read);
    return read;
  };
  return {
    async sendNextRequest(client) {
      if (client.random() < 0.5) recordRead(await client.send(readRequest));
      else {
        const value = nextValue++;
        const body = { type: addMessageType, [addRequestField]: value };
        adds.set(value, await client.send({ body, reply: ackOnlyReplySchema, value }));
      }
    },
    async readFinalState(client) {
      finalReads.push(recordRead(await client.sendWithRetries(readRequest)));
    },
    checks: {
      'no-creation': defineSafetyCheck('Reads return only values that a client sent.', () =>
        findFirstWorkloadViolation(reads, (read) => findFabricatedValue(read, adds)),
      ),
      'eventual-delivery': defineLivenessCheck(
        'Every value that was acknowledged or read eventually reaches every node.',
        () => {
          const seen = new Set<unknown>();
          for (const { reply } of reads) for (const value of reply ?? []) seen.add(value);
          const required = [...adds.values()].filter(({ reply, value }) => reply || seen.has(value));
          return findFirstWorkloadViolation(finalReads, (read) => findMissingValue(read, required));
        },
      ),
    },
    computeMetrics: () => computeStableLatencyMetrics(adds.values(), reads),
  };
}

const findFabricatedValue = (read: SetRead, adds: ReadonlyMap<unknown, WorkloadCall>) =>
  findFirstWorkloadViolation(read.reply ?? [], (value) => {
    const add = adds.get(value);
    if (add?.outcome === 'fail')
      return createWorkloadViolation(
        `${read.node} returned ${value}, which ${add.node} had rejected with a definite error.`,
        add,
        read,
      );
    const isFabricated = !add || add.invoke > read.return;
    return (
      isFabricated &&
      createWorkloadViolation(
        `${read.node} returned ${formatJsonExcerpt(value)}, which no client had sent.`,
        read,
      )
    );
  });

function findMissingValue(read: SetRead, required: readonly WorkloadCall[]): WorkloadViolation | undefined {
  if (!read.reply) return createFailedFinalReadViolation(read);
  const present = new Set(read.reply);
  const lost = required.filter(({ value }) => !present.has(value));
  const [firstLost] = lost;
  return (
    firstLost &&
    createWorkloadViolation(
      `${firstLost.node} accepted ${firstLost.value}, but it never reached ${read.node}, which is missing ${lost.length} of ${formatCountWithNoun(required.length, 'value')}.`,
      firstLost,
      read,
    )
  );
}

/** Returns the neighbors suggested to each node. The network still lets a node talk to any other. */
function buildTopology({ topology, nodeIds: nodes }: MaelstromSettings): Record<string, string[]> {
  const side = Math.ceil(Math.sqrt(nodes.length));
  const areNeighbors = (low: number, high: number) => {
    if (topology === 'total') return true;
    if (topology === 'grid') return high - low === side || (high - low === 1 && high % side !== 0);
    const children = { line: 1, tree: 2, tree2: 2, tree3: 3, tree4: 4 }[topology];
    return Math.floor((high - 1) / children) === low;
  };
  return Object.fromEntries(
    nodes.map((node, i) => [
      node,
      nodes.filter((_, j) => i !== j && areNeighbors(Math.min(i, j), Math.max(i, j))),
    ]),
  );
}
