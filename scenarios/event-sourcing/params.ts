import {
  booleanParam,
  createNetworkParams,
  distributionParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const eventSourcingParams = {
  clients: intParam({
    description: 'number of clients, each sending one command at a time',
    unit: 'clients',
    default: 2,
    min: 1,
    max: 6,
  }),
  operations: intParam({
    description: 'commands per client',
    unit: 'commands',
    default: 2,
    min: 1,
    max: 12,
  }),
  handlers: intParam({
    description: 'number of command handlers, which share only the event store',
    default: 2,
    min: 1,
    max: 4,
  }),
  accounts: intParam({
    description: 'number of accounts, each with its own event stream',
    unit: 'streams',
    default: 1,
    min: 1,
    max: 3,
  }),
  opening: intParam({
    description: 'opening balance of each account',
    unit: '€',
    default: 100,
    min: 10,
    max: 10000,
  }),
  history: intParam({
    description: 'events already in each stream at the start',
    unit: 'events',
    default: 1,
    min: 1,
    max: 60,
  }),
  oldHistory: booleanParam({
    description: 'whether the existing events use the old schema (v1)',
    default: false,
  }),
  withdraw: fractionParam('fraction of commands that are withdrawals', 0.5),
  amount: distributionParam({
    description: 'amount of each deposit or withdrawal, in whole euros',
    unit: '€',
    default: 'uniform:10:60',
    max: 1000,
  }),
  gap: numberParam({
    description: 'delay between the start times of consecutive clients',
    unit: 'ms',
    default: 60,
    min: 0,
    max: 1000,
  }),
  pause: distributionParam({
    description: 'client think time between a response and the next command',
    default: 'uniform:80:160',
    max: 5000,
  }),
  think: distributionParam({
    description: 'time that a handler takes to validate a command',
    default: 'uniform:6:14',
    max: 2000,
  }),
  attempts: intParam({
    description: 'attempts that a handler makes before it tells the client to retry later',
    default: 5,
    min: 1,
    max: 20,
  }),
  timeout: numberParam({
    description:
      'how long a handler waits for the store before retrying; the client timeout is four times this',
    unit: 'ms',
    default: 80,
    min: 5,
    max: 2000,
  }),
  readEvent: numberParam({
    description: 'time that the store takes to read one event',
    unit: 'ms',
    default: 0.5,
    min: 0,
    max: 20,
  }),
  snapshotEvery: intParam({
    description: 'number of events between snapshots; 0 disables snapshots',
    unit: 'events',
    default: 0,
    min: 0,
    max: 50,
  }),
  cacheWait: numberParam({
    description: 'how long a handler waits for the snapshot cache before reading the whole stream',
    unit: 'ms',
    default: 30,
    min: 1,
    max: 1000,
  }),
  apply: distributionParam({
    description: 'time that a projection takes to apply one event',
    default: 'uniform:4:10',
    max: 1000,
  }),
  checkpointEvery: intParam({
    description: 'number of events between projection checkpoints',
    unit: 'events',
    default: 3,
    min: 1,
    max: 20,
  }),
  resubscribeEvery: numberParam({
    description: 'how often a projection resubscribes to recover lost events',
    unit: 'ms',
    default: 200,
    min: 10,
    max: 5000,
  }),
  reads: booleanParam({
    description: 'whether a client reads its balance after each command',
    default: true,
  }),
  wait: booleanParam({
    description:
      'whether a read passes the version from the client’s last command and waits for the read model to reach it',
    default: true,
  }),
  rebuildAt: numberParam({
    description: 'when the projections are rebuilt from the first event; 0 disables the rebuild',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 10000,
  }),
  mailer: booleanParam({
    description: 'whether a second projection emails a receipt for each event',
    default: false,
  }),
  idempotencyKeyTtl: numberParam({
    description: 'how long the email provider keeps idempotency keys',
    unit: 'ms',
    default: 1_000_000,
    min: 1,
    max: 1_000_000,
  }),
  ...createNetworkParams({ latency: 'uniform:3:8' }),
  disk: distributionParam({ description: 'latency of one durable write', default: 'uniform:2:5', max: 2000 }),
};

export type EventSourcingParams = ParamValues<typeof eventSourcingParams>;

/** Returns the simulated run length: time for all commands, plus time for the read side to catch up. */
export function getEventSourcingRunLengthMs(params: EventSourcingParams): number {
  const toFiniteMean = (meanMs: number) => (Number.isFinite(meanMs) ? meanMs : 1000);
  const events = params.accounts * params.history + params.clients * params.operations;
  const perCommandMs =
    2 * toFiniteMean(params.pause.mean) +
    6 * params.timeout +
    4 * toFiniteMean(params.think.mean) +
    params.history * params.readEvent;
  const catchUpMs = 2 * events * toFiniteMean(params.apply.mean) * (params.rebuildAt > 0 ? 2 : 1);
  return (
    Math.max(params.rebuildAt, params.clients * params.gap + params.operations * perCommandMs) +
    catchUpMs +
    2000
  );
}
