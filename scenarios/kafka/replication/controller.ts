import {
  addTraceNote,
  broadcast,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '../../../src/sim/protocol.ts';
import type { ReplicationParams } from './params.ts';
import {
  BROKER_IDS,
  INITIAL_METADATA,
  type KafkaReplicationMessage,
  logEvent,
  type PartitionMetadata,
  type ReplicationRules,
} from './protocol.ts';

interface KafkaControllerState {
  readonly metadata: PartitionMetadata;
  /** When each live broker's session expires, in µs. A fenced broker has no entry. */
  readonly sessionExpiryUsByBroker: Readonly<Record<string, number>>;
}

type Context = NodeContext<ReplicationParams>;
type Result = HandlerResult<KafkaControllerState, KafkaReplicationMessage, 'checkSessions'>;

const SESSION_CHECK_INTERVAL_US = 20 * US_PER_MS;

const getSessionExpiryUs = (ctx: Context) => ctx.uptimeUs + ctx.params.sessionTimeout * US_PER_MS;

const labelState = ({ leader, isr }: PartitionMetadata) =>
  leader === null ? setStateLabel('offline') : setStateLabel('ISR', isr.join(' '));

/** Stores a new leader or ISR and announces it to the live brokers. */
function publish(state: KafkaControllerState, leader: string | null, isr: readonly string[]): Result {
  const old = state.metadata;
  const metadata = {
    leader,
    isr,
    epoch: old.epoch + Number(leader !== old.leader),
    version: old.version + 1,
  };
  const isUnclean = leader !== null && !old.isr.includes(leader);
  const note =
    leader === old.leader
      ? addTraceNote(`sets the ISR to ${isr.join(', ')}`)
      : leader === null
        ? logEvent('takes the partition offline, because no in-sync replica is alive', {
            eventType: 'go offline',
          })
        : logEvent(`elects ${leader}, which is ${isUnclean ? 'not ' : ''}in the ISR`, {
            eventType: 'elect',
            leader,
            isUnclean,
          });
  return [
    { ...state, metadata },
    saveToDisk(metadata),
    labelState(metadata),
    note,
    ...broadcast<KafkaReplicationMessage>(Object.keys(state.sessionExpiryUsByBroker), {
      type: 'Metadata',
      metadata,
    }),
  ];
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
    const { leader, isr } = state.metadata;
    const live = BROKER_IDS.filter((id) => id in state.sessionExpiryUsByBroker);
    const liveIsr = live.filter((id) => isr.includes(id));
    if (leader !== null && live.includes(leader))
      return liveIsr.length < isr.length ? publish(state, leader, liveIsr) : [state];
    if (liveIsr[0]) return publish(state, liveIsr[0], liveIsr);
    if (live[0] && (ctx.params.uncleanElection || !rules.electsFromIsr))
      return publish(state, live[0], [live[0]]);
    // The ISR is kept, because it names the only replicas that are known to have every committed record.
    return leader === null ? [state] : publish(state, null, isr);
  }

  return {
    start(ctx, disk) {
      const metadata = (disk as PartitionMetadata | undefined) ?? INITIAL_METADATA;
      const sessionExpiryUsByBroker = Object.fromEntries(
        BROKER_IDS.map((id) => [id, getSessionExpiryUs(ctx)]),
      );
      return [
        { metadata, sessionExpiryUsByBroker },
        labelState(metadata),
        setTimer('checkSessions', SESSION_CHECK_INTERVAL_US),
      ];
    },
    onMessage: {
      Heartbeat(state, { version }, from, ctx) {
        const next = {
          ...state,
          sessionExpiryUsByBroker: { ...state.sessionExpiryUsByBroker, [from]: getSessionExpiryUs(ctx) },
        };
        const { metadata } = state;
        return version === metadata.version ? [next] : [next, send(from, { type: 'Metadata', metadata })];
      },
      AlterPartition(state, { version, isr }, from) {
        // The version check is what stops a deposed leader from shrinking the ISR and committing alone.
        if (version !== state.metadata.version) return [state];
        return publish(
          state,
          from,
          BROKER_IDS.filter((id) => isr.includes(id) && id in state.sessionExpiryUsByBroker),
        );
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
  };
}
