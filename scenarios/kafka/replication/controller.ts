import {
  addTraceNote,
  broadcast,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
  withDurableState,
} from '@quorum/sim';
import type { ReplicationParams } from './params.ts';
import {
  BROKER_IDS,
  type ElectionBasis,
  INITIAL_METADATA,
  type KafkaReplicationMessage,
  logEvent,
  type PartitionMetadata,
  type ReplicationRules,
} from './protocol.ts';

interface KafkaControllerState {
  readonly metadata: PartitionMetadata;
  /**
   * The replicas that left the ISR while it was below its minimum. Nothing has been committed since, so they
   * have every committed record. Kafka calls them eligible leader replicas.
   */
  readonly eligibleReplicas: readonly string[];
  /** The current leader, or the most recent one while the partition is offline. */
  readonly lastLeader: string | null;
  /** When each live broker's session expires, in µs. A fenced broker has no entry. */
  readonly sessionExpiryUsByBroker: Readonly<Record<string, number>>;
}

type Context = NodeContext<ReplicationParams>;
type Effect = ProtocolEffect<KafkaReplicationMessage, 'checkSessions'>;
type Result = HandlerResult<KafkaControllerState, KafkaReplicationMessage, 'checkSessions'>;

const SESSION_CHECK_INTERVAL_US = 20 * US_PER_MS;

const INITIAL_STATE: KafkaControllerState = {
  metadata: INITIAL_METADATA,
  eligibleReplicas: [],
  lastLeader: INITIAL_METADATA.leader,
  sessionExpiryUsByBroker: {},
};

const labelState = ({ leader, isr }: PartitionMetadata) =>
  leader === null ? setStateLabel('offline') : setStateLabel('ISR', isr.join(' '));

const ELECTION_REASONS: Record<ElectionBasis, string> = {
  'in sync': 'which is in the ISR',
  eligible: 'which left the ISR with every committed record',
  'last leader': 'which was the last leader',
  unclean: 'which is not in the ISR',
};

const renewSession = (state: KafkaControllerState, broker: string, ctx: Context): KafkaControllerState => ({
  ...state,
  sessionExpiryUsByBroker: {
    ...state.sessionExpiryUsByBroker,
    [broker]: ctx.uptimeUs + ctx.params.sessionTimeout * US_PER_MS,
  },
});

/** Stores a new version of the metadata and announces it to the live brokers. */
function publish(state: KafkaControllerState, change: Partial<PartitionMetadata>, note: Effect): Result {
  const metadata = { ...state.metadata, ...change, version: state.metadata.version + 1 };
  return [
    { ...state, metadata },
    labelState(metadata),
    note,
    ...broadcast<KafkaReplicationMessage>(Object.keys(state.sessionExpiryUsByBroker), {
      type: 'Metadata',
      metadata,
    }),
  ];
}

/** Publishes a new leader or ISR, and keeps track of the replicas that remain eligible to lead. */
function changePartition(
  state: KafkaControllerState,
  { leader, isr, basis }: Pick<PartitionMetadata, 'leader' | 'isr'> & { readonly basis?: ElectionBasis },
  ctx: Context,
): Result {
  const old = state.metadata;
  const eligibleReplicas =
    isr.length >= ctx.params.minInsyncReplicas || basis === 'unclean'
      ? []
      : [...state.eligibleReplicas, ...old.isr].filter((id) => !isr.includes(id));
  const note =
    leader === null
      ? logEvent('takes the partition offline, because no in-sync replica is alive', {
          eventType: 'go offline',
        })
      : basis
        ? logEvent(`elects ${leader}, ${ELECTION_REASONS[basis]}`, { eventType: 'elect', leader, basis })
        : addTraceNote(`sets the ISR to ${isr.join(', ')}`);
  return publish(
    { ...state, eligibleReplicas, lastLeader: leader ?? state.lastLeader },
    { leader, isr, epoch: old.epoch + Number(leader !== old.leader) },
    note,
  );
}

/** Stands for the KRaft quorum, which is replicated with Raft and so never loses the metadata. */
export function createControllerProtocol(
  rules: ReplicationRules,
): Protocol<
  KafkaControllerState,
  KafkaReplicationMessage,
  'checkSessions',
  ReplicationParams,
  'Heartbeat' | 'AlterPartition' | 'GetMetadata'
> {
  /** Removes fenced brokers from the ISR and replaces a fenced leader. */
  function reconcile(state: KafkaControllerState, ctx: Context): Result {
    const { eligibleReplicas, lastLeader } = state;
    const { leader, isr } = state.metadata;
    const live = BROKER_IDS.filter((id) => id in state.sessionExpiryUsByBroker);
    const liveIsr = live.filter((id) => isr.includes(id));
    if (leader !== null && live.includes(leader))
      return liveIsr.length < isr.length ? changePartition(state, { leader, isr: liveIsr }, ctx) : [state];
    if (liveIsr[0])
      return changePartition(state, { leader: liveIsr[0], isr: liveIsr, basis: 'in sync' }, ctx);
    const electAlone = (id: string, basis: ElectionBasis) =>
      changePartition(state, { leader: id, isr: [id], basis }, ctx);
    const eligible = live.find((id) => eligibleReplicas.includes(id));
    if (eligible) return electAlone(eligible, 'eligible');
    // Once no replica is known to be complete, Kafka trusts the last leader, whatever is on its disk.
    if (eligibleReplicas.length === 0 && lastLeader !== null && live.includes(lastLeader))
      return electAlone(lastLeader, 'last leader');
    if (live[0] && (ctx.params.uncleanElection || !rules.electsFromIsr))
      return electAlone(live[0], 'unclean');
    return leader === null ? [state] : changePartition(state, { leader: null, isr: [] }, ctx);
  }

  /**
   * Registers a restarted broker, but only after its old session has expired. By then it has left the ISR, so
   * it can't lead or count as in sync with a log that the crash may have shortened.
   */
  function register(state: KafkaControllerState, broker: string, incarnation: number, ctx: Context): Result {
    if (rules.fencesRestartedBrokers && broker in state.sessionExpiryUsByBroker)
      return [
        state,
        logEvent(`refuses to register ${broker} until its old session expires`, {
          eventType: 'refuse registration',
          broker,
        }),
      ];
    const eligibleReplicas = state.eligibleReplicas.filter((id) => id !== broker);
    return publish(
      renewSession({ ...state, eligibleReplicas }, broker, ctx),
      { incarnations: { ...state.metadata.incarnations, [broker]: incarnation } },
      addTraceNote(`registers ${broker}`),
    );
  }

  return withDurableState({
    start(ctx, disk): Result {
      const saved = disk as KafkaControllerState | undefined;
      // A new controller gives every broker that was not fenced a full session.
      const live = saved ? Object.keys(saved.sessionExpiryUsByBroker) : BROKER_IDS;
      const state = live.reduce((next, id) => renewSession(next, id, ctx), saved ?? INITIAL_STATE);
      return [state, labelState(state.metadata), setTimer('checkSessions', SESSION_CHECK_INTERVAL_US)];
    },
    onMessage: {
      Heartbeat(state, { incarnation, version }, from, ctx) {
        const { metadata } = state;
        const registered = metadata.incarnations[from] ?? 0;
        if (incarnation < registered) return [state];
        if (incarnation > registered) return register(state, from, incarnation, ctx);
        const next = renewSession(state, from, ctx);
        return version === metadata.version ? [next] : [next, send(from, { type: 'Metadata', metadata })];
      },
      AlterPartition(state, { version, isr }, from, ctx) {
        // The version check is what stops a deposed leader from shrinking the ISR and committing alone.
        if (version !== state.metadata.version) return [state];
        const liveIsr = BROKER_IDS.filter((id) => isr.includes(id) && id in state.sessionExpiryUsByBroker);
        return changePartition(state, { leader: from, isr: liveIsr }, ctx);
      },
      GetMetadata: (state, _message, from) => [
        state,
        send(from, { type: 'Metadata', metadata: state.metadata }),
      ],
    },
    onTimer: {
      checkSessions(state, ctx) {
        const live = Object.entries(state.sessionExpiryUsByBroker).filter(
          ([, expiryUs]) => expiryUs > ctx.uptimeUs,
        );
        const hasExpired = live.length < Object.keys(state.sessionExpiryUsByBroker).length;
        return [
          ...reconcile(
            hasExpired ? { ...state, sessionExpiryUsByBroker: Object.fromEntries(live) } : state,
            ctx,
          ),
          setTimer('checkSessions', SESSION_CHECK_INTERVAL_US),
        ];
      },
    },
  });
}
