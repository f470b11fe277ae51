import type { CorrectnessProperty } from '@quorum/sim';
import { formatVirtualTime } from '@quorum/sim';
import * as z from 'zod';
import { matchNodeReport, opaqueFieldSchema } from '../../../src/grader/node-reports.ts';

export const versionReport = {
  kind: 'version',
  schema: z.object({ id: z.number("the put's request ID"), version: opaqueFieldSchema }),
  usage: "node.report('version', { id: request.id, version })",
};

export const uniqueVersionsProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: 'Two puts never use the same version (Lynch & Shvartsman 1997).',
  monitor() {
    const puts = new Map<string, { readonly node: string; readonly at: number; readonly id: number }>();
    return {
      eventKinds: ['note'],
      event(event) {
        const report = matchNodeReport(event, versionReport);
        if (!report) return undefined;
        const { node, at, data } = report;
        const version = JSON.stringify(data.version);
        const first = puts.get(version) ?? { node, at, id: data.id };
        puts.set(version, first);
        return first.id === data.id
          ? undefined
          : `Two puts used version ${version}: ${first.node} chose it for request ${first.id} at ${formatVirtualTime(first.at)}, and ${node} chose it for request ${data.id} at ${formatVirtualTime(at)}`;
      },
    };
  },
};
