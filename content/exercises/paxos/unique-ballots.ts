import type { CorrectnessProperty } from '@quorum/sim';
import { formatVirtualTime } from '@quorum/sim';
import * as z from 'zod';
import { matchNodeReport, opaqueFieldSchema } from '../../../src/grader/node-reports.ts';

export const ballotReport = {
  kind: 'ballot',
  schema: z.object({ key: z.string('a string'), ballot: opaqueFieldSchema }),
  usage: "node.report('ballot', { key, ballot })",
};

export const uniqueBallotsProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'No ballot is started twice for a key, by one proposer or by two (Lamport 2001, §2.2 and §2.5).',
  monitor() {
    const starts = new Map<string, { readonly node: string; readonly at: number }>();
    return {
      eventKinds: ['note'],
      event(event) {
        const report = matchNodeReport(event, ballotReport);
        if (!report) return undefined;
        const name = `${JSON.stringify(report.data.ballot)} for ${report.data.key}`;
        const first = starts.get(name);
        starts.set(name, report);
        return (
          first &&
          `Ballot ${name} was used twice: ${first.node} started it at ${formatVirtualTime(first.at)}, and ${report.node} started it again at ${formatVirtualTime(report.at)}, so it could carry two different values`
        );
      },
    };
  },
};
