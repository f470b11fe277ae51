import type { CorrectnessProperty } from '@quorum/sim';
import { formatOperationCall, formatVirtualTime } from '@quorum/sim';
import { joinWithAnd } from '@quorum/util';
import { createClientCallMonitor } from '../../../src/grader/script.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';

/**
 * The grader can't read a disk, but a node that hasn't written to it since a put began can't hold that put. This
 * finds an early commit when it happens, although the entry is usually replicated before anything is lost.
 */
export const majorityWriteProperty: CorrectnessProperty<{ readonly nodes: number }, SubmissionStates> = {
  kind: 'always',
  description: 'A put is acknowledged only after a majority of the nodes has persisted it (§5.3).',
  monitor({ nodes }) {
    const lastWriteUsByNode = new Map<string, number>();
    return {
      ...createClientCallMonitor({
        onComplete(call) {
          if (call.f !== 'put' || call.answer === undefined) return undefined;
          const writers = [...lastWriteUsByNode].flatMap(([node, atUs]) => (atUs >= call.at ? [node] : []));
          if (writers.length * 2 > nodes) return undefined;
          return `A put was acknowledged before a majority had persisted it: ${call.process} sent ${formatOperationCall(call)} at ${formatVirtualTime(call.at)} and got a response at ${formatVirtualTime(call.endUs)}, and ${writers.length === 0 ? 'no node' : `only ${joinWithAnd(writers.sort())}`} called node.persist in that time`;
        },
      }),
      changed({ role, node, before, after }, { now }) {
        if (role === 'server' && before && after && before.lastDiskWrite !== after.lastDiskWrite)
          lastWriteUsByNode.set(node, now);
        return undefined;
      },
    };
  },
};
