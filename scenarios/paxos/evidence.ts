import type { StateChange } from '@quorum/sim';
import { type HeadlineEvidence, MAX_VISIBLE_LOG_ENTRIES, type ReplicaLogsAtMoment } from '@quorum/sim';
import { formatUsAsMs, requireDefined } from '@quorum/util';
import type { PaxosStates } from './protocol.ts';
import { PAXOS_NO_OP_COMMAND, type PaxosAcceptorDurableState } from './state.ts';

type Votes = ReadonlyMap<string, PaxosAcceptorDurableState['acceptedVoteBySlot']>;

/**
 * Records what the acceptors held each time a new leader took over. Their state is immutable, so nothing is
 * copied.
 */
export class PaxosLeaderChangeVoteRecorder {
  readonly #currentVotes = new Map<string, PaxosAcceptorDurableState['acceptedVoteBySlot']>();
  readonly #takeovers = new Map<number, Votes>();

  onStateChange({ role, node, after }: StateChange<PaxosStates>): void {
    if (role === 'acceptor' && after) this.#currentVotes.set(node, after.disk.acceptedVoteBySlot);
  }

  recordTakeover(at: number): void {
    this.#takeovers.set(at, new Map(this.#currentVotes));
  }

  /**
   * Shows the slots around the gaps that a leader filled at time `at` (microseconds), then and at the end of
   * the run.
   */
  buildEvidence({
    at,
    node,
    slots,
  }: {
    at: number;
    node: string;
    slots: readonly number[];
  }): HeadlineEvidence {
    // The trace event may have waited for a disk write, so it can be later than the takeover.
    const takeover = [...this.#takeovers].findLast(([takeoverUs]) => takeoverUs <= at);
    const [, votesAtTakeover] = requireDefined(takeover, 'the takeover of the leader');
    const first = Math.max(1, Math.min(...slots) - 3);
    return {
      at,
      text: `The promises that ${node} received had no command for the gap, so it proposed a no-op (nop). Cells show accepted commands, colored by ballot.`,
      logs: [
        buildLogs(`Accepted by ${formatUsAsMs(at)}`, votesAtTakeover, first, slots),
        buildLogs('Final state', this.#currentVotes, first, slots),
      ],
    };
  }

  /** Shows the first slots of each acceptor's log at the end of the run. */
  buildFinalLogs(): HeadlineEvidence {
    return {
      text: 'Each cell shows the command accepted for that slot, colored by ballot.',
      logs: [buildLogs('Final acceptor logs', this.#currentVotes, 1, [])],
    };
  }
}

/** Lists each acceptor's slots from `first` on, and highlights the given `slots`. */
function buildLogs(
  title: string,
  votes: Votes,
  firstIndex: number,
  slots: readonly number[],
): ReplicaLogsAtMoment {
  const last = Math.max(
    ...slots,
    ...[...votes.values()].map((accepted) => Number(Object.keys(accepted).at(-1) ?? 0)),
  );
  const rows = [...votes].map(([acceptor, accepted]) => ({
    node: acceptor,
    cells: Array.from({ length: Math.min(MAX_VISIBLE_LOG_ENTRIES, last - firstIndex + 1) }, (_, i) => {
      const vote = accepted[firstIndex + i];
      const text = vote?.command.id === PAXOS_NO_OP_COMMAND.id ? 'nop' : (vote?.command.op?.f ?? '');
      return { text, term: vote?.ballot, isHighlighted: slots.includes(firstIndex + i) };
    }),
    hiddenEntryCount: Object.keys(accepted).filter(
      (slot) => Number(slot) >= firstIndex + MAX_VISIBLE_LOG_ENTRIES,
    ).length,
  }));
  return { title, firstIndex, rows };
}
