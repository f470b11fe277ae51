/**
 * Keeps reading until a scenario's deadline. A TTL that each read renews runs out in a scenario, where nobody looks in
 * the meantime, but in production it keeps a popular value stale forever.
 *
 * Time is all that matters here, so the requests run one after another, and without faults.
 */

import { partition, range, uniq } from 'es-toolkit';
import type { FlowDesign } from '../../notation/syntax.ts';
import {
  listRequestedOperations,
  type Scenario,
  type Script,
  type Specification,
} from '../../problem/specification.ts';
import { isWrite, listReachableStatements } from './readers.ts';

/** A few reads make a short counterexample, and many keep even a short TTL from running out. */
const READ_COUNTS = [8, 60];

/** Reads that come faster could use up a quota that is counted per second. */
const MIN_INTERVAL_SECONDS = 1;

interface SteadyReads {
  readonly operation: string;
  readonly intervalSeconds: number;
  readonly scenario: Scenario;
}

/** Only a read that writes something can renew it. */
function canRenew(design: FlowDesign, operation: string): boolean {
  const flows = design.flows.filter(
    ({ trigger }) => trigger.kind === 'operation' && trigger.operation === operation,
  );
  return listReachableStatements(design, flows).some(isWrite);
}

/** Lists copies of the scenarios in which a client looks before a change, and now goes on looking until the deadline. */
export function* listSteadyReads(specification: Specification, design: FlowDesign): Generator<SteadyReads> {
  for (const read of specification.steadyReads ?? []) {
    const { operation, getFields } =
      typeof read === 'string' ? { operation: read, getFields: undefined } : read;
    if (!canRenew(design, operation)) continue;
    const hasRead = (script: Script) => listRequestedOperations([script]).includes(operation);
    for (const scenario of specification.scenarios) {
      const { before = [], clients, later = [], withinSeconds, isWindow } = scenario;
      const [readers, writers] = partition(clients, hasRead);
      const script = [...before, ...readers].findLast(hasRead);
      if (!script || withinSeconds === undefined || isWindow || !later.some(hasRead)) continue;
      const [client, ...requests] = script;
      const request = requests[listRequestedOperations([script]).lastIndexOf(operation)];
      const fields = typeof request === 'object' && typeof request.fields === 'object' ? request.fields : {};
      // No rule knows these names, so none sees the replies.
      const readAt = (atSeconds: number, isOmitted: boolean): Script => [
        client,
        {
          operation,
          as: `read at ${atSeconds}`,
          fields: { ...fields, ...getFields?.(atSeconds) },
          readClock: typeof request === 'object' ? request.readClock : undefined,
          atSeconds,
          isOmitted,
        },
      ];
      const intervals = READ_COUNTS.map((count) => Math.max(MIN_INTERVAL_SECONDS, withinSeconds / count));
      for (const intervalSeconds of uniq(intervals)) {
        const last = Math.round(withinSeconds / intervalSeconds) - 1;
        if (last < 1) continue;
        const reads = range(1, last + 1).map((index) =>
          readAt(index * intervalSeconds, index > 1 && index < last),
        );
        yield {
          operation,
          intervalSeconds,
          scenario: {
            ...scenario,
            before: [...before, ...readers, ...writers, ...reads],
            clients: [],
            rules: scenario.rules.map((rule) => ({ ...rule, holds: 'normally' })),
          },
        };
      }
    }
  }
}
