/** Derives a run's headline from its trace, along with the server logs that support it. */

import type { LiveSimulationState, SimulationRun } from '@quorum/sim';
import {
  countReachableNodes,
  describeDurationDistribution,
  describeOutage,
  describeRemainingNodes,
  getClusterStatus,
  getEventsOfKind,
  getFaultEvents,
  type HeadlineEvidence,
  hasCustomFaults,
  listNodesWithRole,
  listStoppedNodes,
  MAX_VISIBLE_LOG_ENTRIES,
  type ReplicaLogsAtMoment,
} from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import {
  findFailedPreVote,
  findFirstReadAfterElection,
  findLastLeaseRead,
  findMembershipChange,
  findOverwriteSpan,
  findSnapshotInstall,
  findStaleRead,
  findVoteKeptAcrossRestart,
  type HeadlineEvent,
  type LabeledTimeSpan,
} from './key-events.ts';
import { findLastMatchingLogIndex, type RaftLog } from './log.ts';
import type { RaftParams } from './params.ts';
import type { RaftStates } from './roles.ts';
import type { RaftServerState } from './server.ts';

interface ElectedLeader {
  readonly at: number;
  readonly node: string;
  readonly term: number;
}

interface LeaderLoss extends ElectedLeader {
  readonly cause: 'crash' | 'partition' | 'pause';
}

export interface RaftElectionHistory {
  readonly leaderships: readonly ElectedLeader[];
  /**
   * The first time the leader crashed, was paused or was partitioned from the majority. If the learner injected
   * such a fault, it is the last of those, since they want to see what it did.
   */
  readonly leaderLoss: LeaderLoss | undefined;
  /** The first leader elected after that loss. */
  readonly successor: ElectedLeader | undefined;
  /**
   * The candidates of each term. A server that crashes before persisting a term may run in that term again.
   */
  readonly candidatesByTerm: ReadonlyMap<number, readonly string[]>;
}

/**
 * Compares by term, not by time: the last vote of an older term can arrive after a newer term has a leader.
 */
const findLatestLeadership = (leaderships: readonly ElectedLeader[]): ElectedLeader | undefined =>
  leaderships.reduce<ElectedLeader | undefined>(
    (latest, leadership) => (latest && latest.term > leadership.term ? latest : leadership),
    undefined,
  );

export function getElectionHistory(run: SimulationRun<RaftParams>): RaftElectionHistory {
  const leaderships: ElectedLeader[] = [];
  const candidatesByTerm = new Map<number, string[]>();
  let leaderLoss: LeaderLoss | undefined;
  const injectedTimes = new Set(run.runConfig.interventions.map(({ atUs }) => atUs));
  for (const event of run.events) {
    const eventData = matchEvent(event, 'start election', 'become leader');
    if (eventData?.eventType === 'become leader') leaderships.push(eventData);
    if (eventData?.eventType === 'start election') {
      const candidates = candidatesByTerm.get(eventData.term) ?? [];
      if (!candidates.includes(eventData.node))
        candidatesByTerm.set(eventData.term, [...candidates, eventData.node]);
    }
    if (event.kind !== 'fault' || (leaderLoss && !injectedTimes.has(event.at))) continue;
    const last = findLatestLeadership(leaderships);
    if (!last) continue;
    if ((event.fault === 'crash' || event.fault === 'pause') && event.nodes.includes(last.node))
      leaderLoss = { ...last, at: event.at, cause: event.fault };
    if (injectedTimes.has(event.at) && (event.fault === 'partition' || event.fault === 'cut')) {
      if (leaderLoss?.term !== last.term && isLeftInMinority(run, last.node, event.at))
        leaderLoss = { ...last, at: event.at, cause: 'partition' };
    } else if (event.fault === 'partition') {
      const leaderGroup = event.groups.find((g) => g.includes(last.node));
      const others = event.groups
        .flatMap((g) => (g === leaderGroup ? [] : g))
        .filter((id) => id.startsWith('n'));
      if (leaderGroup && others.length > leaderGroup.filter((id) => id.startsWith('n')).length)
        leaderLoss = { ...last, at: event.at, cause: 'partition' };
    }
  }
  const firstLoss = leaderLoss;
  const successor = firstLoss && leaderships.find((r) => r.at > firstLoss.at && r.term > firstLoss.term);
  return { leaderships, leaderLoss, successor, candidatesByTerm };
}

const isEveryMessageLost = (run: SimulationRun<RaftParams>, atUs = run.durationUs): boolean =>
  getFaultEvents(run, 'loss').findLast(({ at }) => at <= atUs)?.rate === 1;

/** Counts the members that `server` can reach, or by default, that the best connected member can. */
function measureMajority(run: SimulationRun<RaftParams>, atUs = run.durationUs, server?: string) {
  const members =
    findEvents(run, 'propose members').findLast(({ at }) => at <= atUs)?.members ??
    listNodesWithRole(run, 'server').slice(0, run.params.nodes);
  const connectedCount = countReachableNodes(run, server ? [server] : members, members, atUs);
  const count = isEveryMessageLost(run, atUs) ? Math.min(1, connectedCount) : connectedCount;
  return { members, count, hasMajority: 2 * count > members.length };
}

/** If no side has a majority at first, the leader's side may still gain one when a server restarts. */
const isLeftInMinority = (run: SimulationRun<RaftParams>, leader: string, atUs: number): boolean =>
  !measureMajority(run, measureMajority(run, atUs).hasMajority ? atUs : run.durationUs, leader).hasMajority;

export function explainRaftFaults(run: SimulationRun<RaftParams>): string | undefined {
  if (isEveryMessageLost(run)) return 'No message arrives, so no new write can commit.';
  const { members, count, hasMajority } = measureMajority(run);
  const period = describeOutage(run, (atUs) => measureMajority(run, atUs).hasMajority);
  const outage =
    period && `Raft needs a majority to elect a leader or commit a write, and has none ${period}.`;
  if (count === members.length) return outage;
  const remaining = describeRemainingNodes(run, members, count, 'servers');
  if (hasMajority && outage) return `${outage} ${remaining}, which is a majority again.`;
  return hasMajority
    ? `${remaining}. That is still a majority, which is enough to elect a leader and commit writes.`
    : `${remaining}. That is not a majority, which Raft needs to elect a leader or commit a write.`;
}

/** A property violation always takes priority as the headline. */
const VIOLATION_HEADLINES: Readonly<Record<string, string>> = {
  linearizable: 'Stale read: a client sees an overwritten value',
  'election safety': 'Split brain: two leaders in the same term',
  'leader append-only': 'A leader loses entries from its own log',
  'log matching': 'Two logs diverge without being detected',
  'leader completeness': 'The new leader is missing a committed entry',
  'state machine safety': 'Two servers apply different commands',
  'committed entries are durable': 'A committed entry is lost',
  'exactly-once execution': 'A command is executed twice',
  'removed leader steps down': 'A removed server is still acting as leader',
  'eventual leader election': 'No leader is elected',
  'recovery after faults': 'The cluster never resumes serving clients',
};

const DATA_LOSS_PROPERTIES = ['leader append-only', 'committed entries are durable'];
const LOG_PROPERTIES = ['log matching', 'leader completeness', 'state machine safety'];

export const formatRaftHeadline = (run: SimulationRun<RaftParams>): string => summarizeRun(run).headline;
/** Returns the kind of log change that the headline is about, if any. */
export const findHeadlineLogChangeKind = (run: SimulationRun<RaftParams>): RaftLogChangeKind | undefined =>
  summarizeRun(run).logChange;
export const findRaftHighlightSpan = (run: SimulationRun<RaftParams>): LabeledTimeSpan | undefined =>
  summarizeRun(run).span ?? findElectionSpan(run);

interface RunSummary extends HeadlineEvent {
  readonly logChange?: RaftLogChangeKind | undefined;
}

const hadTotalOutage = (run: SimulationRun<RaftParams>): boolean =>
  getFaultEvents(run, 'crash').some((e) => e.nodes.length >= run.params.nodes);

function summarizeRun(run: SimulationRun<RaftParams>): RunSummary {
  const violation = run.verdicts.find((v) => !v.holds);
  if (violation) return summarizeViolation(run, violation.property);
  const history = getElectionHistory(run);
  const { leaderLoss, successor } = history;
  if (hasCustomFaults(run) && !measureMajority(run).hasMajority) return summarizeLostMajority(run, history);
  const snapshot = findSnapshotInstall(run);
  if (snapshot) return { ...snapshot, logChange: 'snapshot' };
  const membershipChange = findMembershipChange(run);
  if (membershipChange) return membershipChange;
  if (hadTotalOutage(run) && successor)
    return { headline: 'No acknowledged writes are lost in the power outage', logChange: 'election' };
  const removals = findEvents(run, 'truncate');
  const overwritten = findMostTruncatedEntry(removals);
  if (overwritten && overwritten.copies * 2 > run.params.nodes)
    return {
      headline: `An entry on ${overwritten.copies} of ${run.params.nodes} servers is overwritten`,
      span: findOverwriteSpan(run, overwritten),
      logChange: 'removal',
    };
  const removed = run.runConfig.preset === 'log-repair' ? removals[0] : undefined;
  if (removed && successor)
    return {
      headline: `${removed.node} truncates its uncommitted entries`,
      span: findOverwriteSpan(run, removed),
      logChange: 'removal',
    };
  return leaderLoss ? summarizeLeaderLoss(run, leaderLoss, successor) : summarizeElections(run, history);
}

function summarizeLostMajority(
  run: SimulationRun<RaftParams>,
  { leaderships, leaderLoss }: RaftElectionHistory,
): RunSummary {
  const leader = findLatestLeadership(leaderships);
  const isLeaderUp =
    leader &&
    !listStoppedNodes(run).includes(leader.node) &&
    !(leaderLoss?.cause === 'crash' && leaderLoss.term === leader.term);
  const decisiveFault = getEventsOfKind(run, 'fault').findLast(
    ({ at }) => measureMajority(run, at - 1).hasMajority,
  );
  return {
    headline: isLeaderUp
      ? `${leader.node} cannot commit writes without a majority`
      : 'No leader is elected without a majority',
    span: { from: decisiveFault?.at ?? 0, to: run.durationUs, label: 'no majority' },
  };
}

function summarizeViolation(run: SimulationRun<RaftParams>, property: string): RunSummary {
  return {
    headline:
      property === 'linearizable' && run.params.reads !== 'read-index'
        ? 'Stale read: a deposed leader returns an old value'
        : (VIOLATION_HEADLINES[property] ?? `Check failed: ${property}`),
    span: findStaleRead(run)?.span,
    logChange: DATA_LOSS_PROPERTIES.includes(property)
      ? 'removal'
      : LOG_PROPERTIES.includes(property)
        ? 'election'
        : undefined,
  };
}

function summarizeLeaderLoss(
  run: SimulationRun<RaftParams>,
  loss: LeaderLoss,
  successor: ElectedLeader | undefined,
): RunSummary {
  const isStillLeader = getClusterStatus(run, run.durationUs).roles.get(loss.node)?.startsWith('leader');
  if (!successor && isStillLeader && measureMajority(run, run.durationUs, loss.node).hasMajority)
    return { headline: `${loss.node} is still the leader after the ${loss.cause} ends` };
  if (!successor)
    return {
      headline:
        loss.cause === 'partition'
          ? 'The partitioned leader cannot commit any writes'
          : `No new leader has been elected since the ${loss.cause}`,
    };
  const heal = getFaultEvents(run, 'heal').find(({ at }) => loss.at < at && at <= successor.at);
  if (heal && hasCustomFaults(run) && !measureMajority(run, heal.at - 1).hasMajority)
    return { headline: 'A leader is elected only after the network heals' };
  if (successor.node === loss.node && hasCustomFaults(run))
    return { headline: `${loss.node} is reelected in term ${successor.term}` };
  const { preset, mutant } = run.runConfig;
  const waitsForNoOp = preset === 'fresh-leader-read' && !mutant && run.params.reads !== 'local';
  const firstRead = waitsForNoOp ? findFirstReadAfterElection(run, successor) : undefined;
  const lastLeaseRead = run.params.reads === 'lease' ? findLastLeaseRead(run, loss, successor) : undefined;
  return (
    firstRead ??
    lastLeaseRead ?? {
      headline:
        loss.cause === 'partition'
          ? 'The majority elects a new leader'
          : `${successor.node} takes over ${formatUsAsMs(successor.at - loss.at)} after the ${loss.cause}`,
      logChange: 'election',
    }
  );
}

function summarizeElections(run: SimulationRun<RaftParams>, history: RaftElectionHistory): RunSummary {
  const { leaderships } = history;
  const first = leaderships[0];
  if (!first) return { headline: 'No leader was elected' };
  const split = findSplitVote(history);
  if (split)
    return {
      headline: `Split vote in term ${split.term}; ${split.winner.node} wins term ${split.winner.term}`,
    };
  const last = findLatestLeadership(leaderships) ?? first;
  const before = findLatestLeadership(leaderships.filter((r) => r.term < last.term));
  if (before)
    return {
      headline:
        before.node === last.node
          ? `${last.node} is reelected in term ${last.term}`
          : `${last.node} replaces ${before.node} as leader`,
    };
  if (run.params.logs === 'distinct')
    return {
      headline: `${first.node} wins the election because its log is up to date`,
      logChange: 'election',
    };
  return (
    findFailedPreVote(run, first) ??
    findVoteKeptAcrossRestart(run) ?? {
      headline: `${first.node} is elected leader for term ${first.term} after ${formatUsAsMs(first.at)}`,
    }
  );
}

/** Finds the first term with several candidates and no winner, and the leader who was elected next. */
function findSplitVote({ leaderships, candidatesByTerm }: RaftElectionHistory) {
  const terms = [...candidatesByTerm].sort(([a], [b]) => a - b);
  for (const [term, candidates] of terms) {
    if (candidates.length < 2 || leaderships.some((r) => r.term === term)) continue;
    const [winner] = leaderships.filter((r) => r.term > term).sort((a, b) => a.term - b.term);
    if (winner) return { term, winner };
  }
  return undefined;
}

function findElectionSpan(run: SimulationRun<RaftParams>): LabeledTimeSpan | undefined {
  const { leaderships, leaderLoss, successor, candidatesByTerm } = getElectionHistory(run);
  // After many leader changes, no single one is worth highlighting.
  if (leaderships.length > 3) return undefined;
  if (leaderLoss && successor)
    return {
      from: leaderLoss.at,
      to: successor.at,
      label: `${formatUsAsMs(successor.at - leaderLoss.at)} to elect a new leader`,
    };
  const first = leaderships[0];
  if (leaderLoss || !first) return undefined;
  // If a partition led to another election, highlighting the first would push both out of the key moments.
  if (leaderships.length > 1 && getFaultEvents(run, 'partition').length > 0) return undefined;
  const termCount = [...candidatesByTerm.keys()].filter((term) => term <= first.term).length;
  const terms = termCount > 1 ? ` and ${termCount} terms` : '';
  return { from: 0, to: first.at, label: `${formatUsAsMs(first.at)}${terms} to elect a leader` };
}

/** Finds the first deletion of the entry, identified by index and term, that the most servers deleted. */
function findMostTruncatedEntry(
  removals: readonly { at: number; node: string; index: number; term: number }[],
) {
  return removals
    .map((removal) => {
      const sameEntry = removals.filter(
        ({ index, term }) => index === removal.index && term === removal.term,
      );
      return { ...removal, copies: new Set(sameEntry.map(({ node }) => node)).size };
    })
    .sort((a, b) => b.copies - a.copies)[0];
}

export const formatRaftAssumptionsFooter = (params: RaftParams): string =>
  `T2 means term 2. Raft (Ongaro 2014), latency ${describeDurationDistribution(params.latency.text)}, election timeout ${describeDurationDistribution(params.electionTimeout.text)}, heartbeat ${params.heartbeat} ms.`;

/** The kinds of event for which a diagram also shows the servers' logs. */
export type RaftLogChangeKind = 'removal' | 'snapshot' | 'election';

interface LogChange {
  readonly atUs: number;
  readonly logs: ReadonlyMap<string, RaftLog>;
  /** The index of the affected entry. `affectedNodes` holds the affected servers. */
  readonly entryIndex: number;
  readonly term: number | undefined;
  readonly affectedNodes: Set<string>;
}

/** Records every server's log just before each notable change. Logs are immutable, so nothing is copied. */
export class RaftLogChangeRecorder {
  readonly #crashedLogs = new Map<string, RaftLog>();
  readonly #changes: Record<RaftLogChangeKind, LogChange[]> = { removal: [], snapshot: [], election: [] };

  onStateChange(
    node: string,
    before: RaftServerState | undefined,
    after: RaftServerState | undefined,
    world: LiveSimulationState<RaftStates>,
  ): void {
    if (!before) return;
    const oldLog = before.disk.log;
    if (!after) return void this.#crashedLogs.set(node, oldLog);
    const { log } = after.disk;
    if (after.role.kind === 'leader' && before.role.kind !== 'leader')
      this.#record('election', node, oldLog, oldLog.lastIndex, world);
    if (log === oldLog) return;
    if (log.base.index > oldLog.lastIndex) this.#record('snapshot', node, oldLog, oldLog.lastIndex, world);
    else if (log.termAt(oldLog.lastIndex) !== oldLog.lastTerm)
      this.#record('removal', node, oldLog, findLastMatchingLogIndex(oldLog, log) + 1, world);
  }

  /**
   * Shows the logs just before a change and at the end of the run. A truncation that affected a majority of
   * the servers is preferred over the first one. The election shown is the last one before a violation, or
   * else the one that replaced the lost leader.
   */
  buildEvidence(
    kind: RaftLogChangeKind,
    world: LiveSimulationState<RaftStates>,
    run: SimulationRun<RaftParams>,
  ): HeadlineEvidence | undefined {
    const all = this.#changes[kind];
    const [widest] = all.toSorted((a, b) => b.affectedNodes.size - a.affectedNodes.size);
    const affectsMajority = kind === 'removal' && widest && widest.affectedNodes.size * 2 > widest.logs.size;
    const electedBy = run.verdicts.find((v) => !v.holds)?.at ?? getElectionHistory(run).successor?.at ?? 0;
    const election = kind === 'election' ? all.findLast(({ atUs }) => atUs <= electedBy) : undefined;
    const change = election ?? (affectsMajority ? widest : all[0]);
    if (!change) return undefined;
    const { atUs: at, entryIndex, term, affectedNodes } = change;
    const nodeList = [...affectedNodes].sort().join(', ');
    const isRecovery = kind === 'election' && hadTotalOutage(run) && run.verdicts.every((v) => v.holds);
    const caption = {
      removal: `Entry ${entryIndex} of term ${term} is removed from ${nodeList}.`,
      snapshot: `${nodeList}’s log ends at entry ${entryIndex}. S means compacted into a snapshot.`,
      election: isRecovery
        ? 'The servers recovered these logs from disk.'
        : `Each voter compares its last entry with ${nodeList}’s.`,
    }[kind];
    const drawLogs = (title: string, logs: LogChange['logs'], shouldMark: boolean): ReplicaLogsAtMoment => {
      const firstIndex = Math.max(1, entryIndex - 3);
      const rows = [...logs].map(([node, log]) => {
        const length = Math.max(0, log.lastIndex - firstIndex + 1);
        const cells = Array.from({ length: Math.min(length, MAX_VISIBLE_LOG_ENTRIES) }, (_, i) => {
          const era = log.entryAt(firstIndex + i)?.term;
          return {
            text: String(era ?? 'S'),
            term: era,
            isHighlighted:
              shouldMark && firstIndex + i === entryIndex && era === term && affectedNodes.has(node),
          };
        });
        return { node, cells, hiddenEntryCount: length - cells.length };
      });
      return { title, firstIndex, rows };
    };
    return {
      at,
      text: `${caption} Each cell shows the entry’s term.`,
      logs: [
        drawLogs(`Logs just before ${formatUsAsMs(at)}`, change.logs, !isRecovery),
        drawLogs('Final logs', this.#collectLogs(world), false),
      ],
    };
  }

  #record(
    kind: RaftLogChangeKind,
    node: string,
    oldLog: RaftLog,
    entryIndex: number,
    world: LiveSimulationState<RaftStates>,
  ): void {
    const term = oldLog.termAt(entryIndex);
    const existing = this.#changes[kind].find(
      (change) => change.entryIndex === entryIndex && change.term === term,
    );
    if (existing && kind !== 'election') existing.affectedNodes.add(node);
    else
      this.#changes[kind].push({
        atUs: world.now,
        logs: this.#collectLogs(world).set(node, oldLog),
        entryIndex,
        term,
        affectedNodes: new Set([node]),
      });
  }

  /** For a server that is down, this uses the log it had when it crashed. */
  #collectLogs(world: LiveSimulationState<RaftStates>): Map<string, RaftLog> {
    return new Map(
      world.actors.flatMap(({ id }) => {
        const log = world.getState('server', id)?.disk.log ?? this.#crashedLogs.get(id);
        return log ? [[id, log]] : [];
      }),
    );
  }
}
