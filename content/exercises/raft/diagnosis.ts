/**
 * Works out which stage's rule a failing run breaks. A submission's messages and disk are opaque, so this relies
 * on the entries that nodes report with `node.apply` and on the faults that occurred.
 */

import type { PropertyResult, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { formatOperationCall } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { isSameCommand, matchApplyEvent, parseCommand } from '../../../src/grader/applied-entries.ts';
import type { FailureDiagnoser, FailureDiagnosis } from '../../../src/grader/diagnosis.ts';
import type { AppliedEntry } from '../../../src/grader/program.ts';

/** One node's report of one entry. */
interface EntryApplication extends AppliedEntry {
  readonly nodeId: string;
  readonly appliedAtUs: number;
  readonly leaderTerm: number | undefined;
  /** The last entry that the node applied in the same handler call. */
  readonly lastInBatch: AppliedEntry;
  /** If the node's state came from a snapshot, the last index that it skipped. */
  readonly restoredIndex: number | undefined;
}

const isCrash = (event: TraceEvent): event is TraceEventOfKind<'fault'> =>
  event.kind === 'fault' && event.fault === 'crash';

/** A node that skips an index that was reported before must have restored a snapshot. */
function listApplications(events: readonly TraceEvent[]): EntryApplication[] {
  const applications: EntryApplication[] = [];
  /** This maps an index to the one reported before it, since solutions may leave out entries such as no-ops. */
  const predecessors = new Map<number, number>();
  let highestIndex = -1;
  const latestByNode = new Map<string, EntryApplication>();
  for (const event of events) {
    if (isCrash(event)) for (const node of event.nodes) latestByNode.delete(node);
    const applied = matchApplyEvent(event);
    if (!applied) continue;
    const { node, at, leaderTerm, entries } = applied;
    const lastInBatch = getElementOrThrow(entries, -1);
    for (const entry of entries) {
      if (entry.index > highestIndex) predecessors.set(entry.index, highestIndex);
      highestIndex = Math.max(highestIndex, entry.index);
      const predecessor = predecessors.get(entry.index) ?? -1;
      const latest = latestByNode.get(node);
      const restoredIndex = predecessor > (latest?.index ?? -1) ? predecessor : latest?.restoredIndex;
      const application = { ...entry, nodeId: node, appliedAtUs: at, leaderTerm, lastInBatch, restoredIndex };
      latestByNode.set(node, application);
      applications.push(application);
    }
  }
  return applications;
}

/** Splits a command into its `term` field, if it has one, and the rest. */
function splitTerm(entry: AppliedEntry): { readonly term?: unknown; readonly rest: unknown } {
  const command = parseCommand(entry);
  if (typeof command !== 'object' || command === null || !('term' in command)) return { rest: command };
  const { term, ...rest } = command;
  return { term, rest };
}

const containsValue = (data: unknown, value: unknown): boolean =>
  data === value ||
  (typeof data === 'object' &&
    data !== null &&
    Object.values(data).some((item) => containsValue(item, value)));

/** What is known about a failing run. */
interface FailedRun {
  readonly stage: string;
  readonly events: readonly TraceEvent[];
  readonly applications: readonly EntryApplication[];
}

/**
 * Lists the stages that are possible. Without specific evidence, the stage of the run is the most likely one,
 * because the solution has passed the earlier stages.
 */
function rankStages(
  { stage }: FailedRun,
  isPossible: Readonly<Record<string, boolean>>,
  indicatedStage?: string,
): string[] {
  const possible = Object.keys(isPossible).filter((id) => isPossible[id]);
  return [...new Set([indicatedStage ?? stage, stage, ...possible])].filter((id) => possible.includes(id));
}

const hasCrashedBy = ({ events }: FailedRun, atUs: number): boolean =>
  events.some((event) => isCrash(event) && event.at <= atUs);

function findConflict(
  applications: readonly EntryApplication[],
): readonly [EntryApplication, EntryApplication] | undefined {
  const firstByIndex = new Map<number, EntryApplication>();
  for (const application of applications) {
    const first = firstByIndex.get(application.index);
    if (!first) firstByIndex.set(application.index, application);
    else if (!isSameCommand(first, application)) return [first, application];
  }
  return undefined;
}

function diagnoseConflict(run: FailedRun): FailureDiagnosis {
  const [first, second] = requireDefined(findConflict(run.applications), 'the conflicting entries');
  const { index } = first;
  const earlier = run.applications.filter(({ appliedAtUs }) => appliedAtUs <= second.appliedAtUs);
  const findLeader = (entry: EntryApplication) =>
    earlier.find(
      (other) => other.index === index && other.leaderTerm !== undefined && isSameCommand(other, entry),
    );
  const [oldLeader, newLeader] = [findLeader(first), findLeader(second)];
  const snapshots = earlier.some(({ restoredIndex }) => restoredIndex !== undefined);
  if (!oldLeader || !newLeader)
    return {
      stages: rankStages(run, { replication: true, snapshots }),
      evidence: `${(oldLeader ? second : first).nodeId} was a follower, and no leader had applied its entry at index ${index}. A follower may commit only entries that it knows match the leader's log (§5.3).`,
    };
  const { term } = splitTerm(oldLeader.lastInBatch);
  const isTermKnown = typeof term === 'number';
  const isOldEntry = isTermKnown && term < (oldLeader.leaderTerm ?? 0);
  const committed = `${oldLeader.nodeId} committed index ${index} as the leader in term ${oldLeader.leaderTerm}`;
  const lost = `${newLeader.nodeId}, the leader in term ${newLeader.leaderTerm}, had a different entry there`;
  return {
    stages: rankStages(
      run,
      {
        replication: true,
        persistence: hasCrashedBy(run, second.appliedAtUs),
        'figure-8': isOldEntry || !isTermKnown,
        snapshots,
      },
      isOldEntry ? 'figure-8' : undefined,
    ),
    evidence: isOldEntry
      ? `${committed} before it had committed any entry from that term, and ${lost} (§5.4.2).`
      : `${committed}, but ${lost}. A committed entry must stay on a majority of the disks, and every later leader must have it (Leader Completeness, §5.4).`,
  };
}

function diagnoseUnsafeCommit(run: FailedRun, { at = 0 }: PropertyResult): FailureDiagnosis {
  const applied = run.applications.findLast(({ appliedAtUs }) => appliedAtUs === at);
  const term = applied && splitTerm(applied).term;
  const isOldEntry = typeof term === 'number' && term < (applied?.leaderTerm ?? 0);
  // A node may apply too early because of any stage's bug, but it discards entries only while it replicates.
  const isPossible = {
    replication: true,
    persistence: applied !== undefined,
    'figure-8': isOldEntry || (applied !== undefined && typeof term !== 'number'),
    snapshots: true,
  };
  return {
    stages: rankStages(run, isPossible, isOldEntry ? 'figure-8' : undefined),
    evidence: isOldEntry
      ? `The entry is from term ${term}, and the leader of term ${applied?.leaderTerm} committed it before it had committed any entry from that term (§5.4.2).`
      : '',
  };
}

function diagnoseHistory(run: FailedRun, { ops = [] }: PropertyResult): FailureDiagnosis {
  const { events, applications } = run;
  const blamed = events.filter((event) => 'op' in event && ops.includes(event.op));
  const endUs = blamed.findLast((event) => event.kind === 'return' && event.outcome === 'ok')?.at ?? 0;
  const persistence = hasCrashedBy(run, endUs);
  const latest = applications.findLast(
    ({ appliedAtUs, leaderTerm }) => appliedAtUs <= endUs && leaderTerm !== undefined,
  );
  if (!latest)
    return {
      stages: rankStages(run, { replication: true, persistence, 'figure-8': true, snapshots: true }),
      evidence: '',
    };
  const leaders = applications.filter(
    ({ appliedAtUs, leaderTerm }) =>
      appliedAtUs >= (blamed[0]?.at ?? 0) && appliedAtUs <= endUs && leaderTerm !== undefined,
  );
  const restored = [...leaders, latest].findLast(({ restoredIndex }) => restoredIndex !== undefined);
  const retry = blamed
    .flatMap((event) => (event.kind === 'invoke' && event.f === 'put' ? [event] : []))
    .map((put) => ({ put, indexes: listIndexesOf(put, applications, latest.index) }))
    .findLast(({ indexes }) => indexes.length > 1);
  const restoredIndex = restored?.restoredIndex ?? -1;
  const [firstIndex = 0, ...repeats] = retry?.indexes ?? [];
  const repeatIndex = repeats.find((index) => index > restoredIndex);
  const isRetrySplitBySnapshot = repeatIndex !== undefined && firstIndex <= restoredIndex;
  const retryText = retry
    ? ` The client retried ${formatOperationCall(retry.put)}, so it is at both index ${firstIndex} and index ${repeatIndex ?? repeats.at(-1)}, and it must take effect only once (§8).`
    : '';
  const snapshotText = restored
    ? ` ${restored.nodeId} had restored a snapshot up to index ${restoredIndex}.`
    : '';
  return {
    stages: rankStages(
      run,
      { replication: true, persistence, snapshots: restored !== undefined },
      isRetrySplitBySnapshot ? 'snapshots' : undefined,
    ),
    evidence: `The nodes applied the same commands, and the leader, ${latest.nodeId}, had reached log index ${latest.index}.${retryText}${snapshotText}`,
  };
}

/** Finds the entries that contain a put. Its value is unique within the run, although it may equal a term. */
function listIndexesOf(
  { key, value }: TraceEventOfKind<'invoke'>,
  applications: readonly EntryApplication[],
  maxIndex: number,
): number[] {
  const indexes = new Set<number>();
  for (const application of applications) {
    if (application.index > maxIndex || !application.command.includes(String(value))) continue;
    const { rest } = splitTerm(application);
    if (containsValue(rest, key) && containsValue(rest, value)) indexes.add(application.index);
  }
  return [...indexes].sort((a, b) => a - b);
}

export const raftDiagnoser: FailureDiagnoser = {
  eventKinds: ['note', 'fault', 'invoke', 'return'],
  diagnose(violation, events, stage) {
    const run = { stage, events, applications: listApplications(events) };
    switch (violation.property) {
      case 'one leader per term':
        return { stages: ['election'], evidence: 'This violates Election Safety (§5.2).' };
      case 'state machine safety':
        return diagnoseConflict(run);
      case 'entries are committed safely':
        return diagnoseUnsafeCommit(run, violation);
      case 'linearizable':
        return diagnoseHistory(run, violation);
      case 'disk usage is bounded':
        return { stages: ['snapshots'], evidence: '' };
      case 'recovers after faults':
        return { stages: [...new Set([stage, 'replication'])], evidence: '' };
      default:
        return { stages: [...new Set([stage, 'election'])], evidence: '' };
    }
  },
};
