/** What nodes report with `node.apply`, and the check that they all apply the same log. */

import { isDeepStrictEqual } from 'node:util';
import type { CorrectnessProperty, TraceEvent } from '@quorum/sim';
import { createScenarioEventHelpers, formatVirtualTime } from '@quorum/sim';
import { getElementOrThrow, truncate } from '@quorum/util';
import { countPrimitiveValues } from './lines/response.ts';
import type { AppliedEntry } from './program.ts';

/** The entries that a node applied in one handler call. There is at least one. */
interface ApplyEvent {
  readonly eventType: 'applyEntries';
  readonly entries: readonly AppliedEntry[];
  /** The node's term if it was the leader at the end of the call. */
  readonly leaderTerm: number | undefined;
}

const { logEvent, matchEvent } = createScenarioEventHelpers<ApplyEvent>();

export const matchApplyEvent = (event: TraceEvent) => matchEvent(event, 'applyEntries');

const MAX_COMMAND_LENGTH = 110;

const formatCommand = ({ command }: AppliedEntry): string => truncate(command, MAX_COMMAND_LENGTH);

/** Returns the effect that adds applied entries to the trace. */
export function logAppliedEntries(entries: readonly AppliedEntry[], leaderTerm: number | undefined) {
  const first = getElementOrThrow(entries, 0);
  const text =
    entries.length === 1
      ? `applies index ${first.index}: ${formatCommand(first)}`
      : `applies indexes ${first.index} to ${getElementOrThrow(entries, -1).index}`;
  return logEvent(text, { eventType: 'applyEntries', entries, leaderTerm });
}

/** @throws SubmittedProgramError if the command is nested too deeply to process safely. */
export function parseCommand({ command }: AppliedEntry): unknown {
  const value: unknown = JSON.parse(command);
  countPrimitiveValues(value);
  return value;
}

/** The order of an object's properties can change when it is sent or persisted, so it is ignored. */
export const isSameCommand = (a: AppliedEntry, b: AppliedEntry): boolean =>
  a.command === b.command || isDeepStrictEqual(parseCommand(a), parseCommand(b));

/**
 * Only commands at the same index are compared. A node may therefore skip indexes, as it does after installing a
 * snapshot, or repeat them, as it does after a restart.
 */
export const stateMachineSafetyProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'No two nodes apply different commands at the same log index (State Machine Safety in Ongaro & Ousterhout 2014, Figure 3).',
  monitor() {
    const firstByIndex = new Map<number, { node: string; at: number; entry: AppliedEntry }>();
    return {
      eventKinds: ['note'],
      event(event) {
        const applied = matchApplyEvent(event);
        if (!applied) return undefined;
        const { node, at } = applied;
        for (const entry of applied.entries) {
          const first = firstByIndex.get(entry.index);
          if (!first) firstByIndex.set(entry.index, { node, at, entry });
          else if (!isSameCommand(first.entry, entry))
            return `${first.node === node ? node : `${first.node} and ${node}`} applied different commands at log index ${entry.index}: ${first.node} applied ${formatCommand(first.entry)} at ${formatVirtualTime(first.at)}, and ${node} applied ${formatCommand(entry)} at ${formatVirtualTime(at)}`;
        }
        return undefined;
      },
    };
  },
};
