import { parseKeyDistribution } from '@quorum/sim';
import type { DesignCall, DesignComponent, DesignFault } from '../../src/load-simulator/model/design.ts';
import type { ComponentKindId } from '../../src/load-simulator/model/kinds/index.ts';
import { LruCacheModel } from '../../src/load-simulator/model/mechanisms/cache-models.ts';
import { OUTCOME_OK } from '../../src/load-simulator/model/mechanisms/outcomes.ts';
import { ReplicationLagModel } from '../../src/load-simulator/model/mechanisms/replication-lag.ts';
import type { QueueingStationSpec } from '../../src/load-simulator/model/mechanisms/station.ts';
import type { EngineMutation } from '../../src/load-simulator/simulation/engine/index.ts';
import { DesignSimulation } from '../../src/load-simulator/simulation/index.ts';
import type {
  DesignComponentMetrics,
  DesignRunMetrics,
} from '../../src/load-simulator/simulation/metrics.ts';
import { compileDesignForEngine } from '../../src/load-simulator/simulation/plan.ts';
import { createCall, createComponent, createDesign } from './design.ts';
import { estimateLruHitRatio } from './queueing/formulas.ts';

/**
 * A rule that a component type must satisfy in a given setup, with a mutant that lacks the mechanism behind
 * the rule.
 */
export interface ComponentRuleCase {
  readonly kind: ComponentKindId;
  readonly rule: string;
  readonly components: readonly DesignComponent[];
  readonly calls: readonly DesignCall[];
  readonly fault?: DesignFault['effect'];
  readonly seconds?: number;
  holds(subject: DesignComponentMetrics, all: DesignRunMetrics): boolean;
  readonly mutant: {
    readonly station?: Partial<QueueingStationSpec>;
    readonly engine?: EngineMutation;
  };
}

const SECONDS = 60;
export const createClients = (rate: number) =>
  createComponent('people', 'client', { requestRate: `poisson:${rate}`, timeout: 2000 });
export const createSingleComponentSetup = (rate: number, subject: DesignComponent) => ({
  components: [createClients(rate), subject],
  calls: [createCall('people', 'it')],
});
const getThroughput = ({ completed }: DesignComponentMetrics) => completed / SECONDS;
export const findComponentResult = (all: DesignRunMetrics, name: string) =>
  all.components.find((c) => c.name === name)!;

const KEYS = { keys: parseKeyDistribution('zipf:1'), keyCount: 5000, ttl: 0 };

/** Delivers a record once, whether or not its consumer succeeded. */
const skipRedelivery: EngineMutation = (original) => ({
  onMessageDelivered: (message) => original.onMessageDelivered(message, OUTCOME_OK),
});

export const COMPONENT_RULE_CASES: readonly ComponentRuleCase[] = [
  {
    kind: 'client',
    rule: 'waits no longer than its patience',
    components: [
      createComponent('it', 'client', { timeout: 300 }),
      createComponent('slow', 'service', { concurrency: 1000, processingTime: 'exp:200' }),
    ],
    calls: [createCall('it', 'slow')],
    holds: (_, { clients }) => clients[0]!.latency.max <= 300,
    mutant: {
      station: {
        workload: {
          arrivals: createComponent('x', 'client').settings.requestRate as never,
          timeoutMs: 60_000,
        },
      },
    },
  },
  {
    kind: 'balancer',
    rule: 'asks no lost instance once its health checks have noticed',
    components: [
      createClients(100),
      createComponent('it', 'balancer', { detectionDelay: 5000 }),
      createComponent('api', 'service', { instances: 4 }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'api')],
    fault: { kind: 'kill', component: 'api', instances: 1 },
    holds: (_, all) => findComponentResult(all, 'api').errors < 5 * 100 * 0.3,
    mutant: { station: { balancing: { algorithm: 'two-choices', detectionDelayMs: 1e9 } } },
  },
  {
    kind: 'dns',
    rule: 'sends nothing to a passive endpoint while the active one is healthy',
    components: [
      createClients(20),
      createComponent('it', 'dns', { routing: 'failover' }),
      createComponent('east', 'service'),
      createComponent('west', 'service'),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'east'), createCall('it', 'west')],
    holds: (_, all) => findComponentResult(all, 'west').requestCount === 0,
    mutant: { station: { routing: undefined } },
  },
  {
    kind: 'gateway',
    rule: 'lets no more through than its limit',
    ...createSingleComponentSetup(300, createComponent('it', 'gateway', { limit: 100 })),
    holds: (subject) => getThroughput(subject) < 105,
    mutant: { station: { createGate: undefined } },
  },
  {
    kind: 'websocket',
    rule: 'carries messages only for the users who fit',
    ...createSingleComponentSetup(300, createComponent('it', 'websocket', { connections: 600_000 })),
    holds: (subject) => getThroughput(subject) < 120,
    mutant: { station: { createGate: undefined } },
  },
  {
    kind: 'service',
    rule: 'keeps no more waiting than there is room for',
    ...createSingleComponentSetup(
      300,
      createComponent('it', 'service', { instances: 2, concurrency: 1, queue: 20, processingTime: 'exp:10' }),
    ),
    holds: (subject) => subject.waiting.max <= 40,
    mutant: { station: { queueLimit: undefined } },
  },
  {
    kind: 'cache',
    rule: 'remembers no more than it has room for',
    ...createSingleComponentSetup(
      1000,
      createComponent('it', 'cache', {
        hitRate: 0,
        entries: 500,
        keyCount: 5000,
        processingTime: 'fixed:0.01',
      }),
    ),
    holds: (subject) => Math.abs(subject.hitRate! - estimateLruHitRatio(KEYS.keys.shares(5000), 500)) < 0.02,
    mutant: { station: { createCache: (random) => new LruCacheModel(1000, KEYS, random) } },
  },
  {
    kind: 'database',
    rule: 'takes no writes while its primary is lost',
    ...createSingleComponentSetup(
      100,
      createComponent('it', 'database', { replicas: 2, reads: 0.5, failover: 30_000 }),
    ),
    fault: { kind: 'kill', component: 'it', instances: 1 },
    holds: (subject) => Math.abs(subject.errors / (30 * 100 * 0.5) - 1) < 0.1,
    mutant: { station: { primary: undefined } },
  },
  {
    kind: 'database',
    rule: 'reads old rows from a replica for as long as it is behind',
    ...createSingleComponentSetup(
      200,
      createComponent('it', 'database', { replicas: 1, reads: 0.95, lag: 100, rows: 'hot:1' }),
    ),
    // With ten writes per second to one row, a read follows a write by less than 100 ms with probability 1 -
    // 1/e.
    holds: ({ replicas }) => Math.abs(replicas!.stale / replicas!.reads - (1 - Math.exp(-1))) < 0.04,
    mutant: {
      station: {
        createReplicationModel: (random) => new ReplicationLagModel(0, parseKeyDistribution('hot:1'), random),
      },
    },
  },
  {
    kind: 'search',
    rule: 'waits for the slowest shard',
    ...createSingleComponentSetup(
      100,
      createComponent('it', 'search', { reads: 1, processingTime: 'exp:10' }),
    ),
    holds: (subject) => subject.latency.mean > 20,
    mutant: { station: { createKeyRouter: undefined } },
  },
  {
    kind: 'dynamodb',
    rule: 'serves no more writes of one key than a partition can',
    ...createSingleComponentSetup(1500, createComponent('it', 'dynamodb', { writeShare: 1, keys: 'hot:1' })),
    holds: (subject) => getThroughput(subject) <= 1000,
    mutant: { station: { createGate: undefined } },
  },
  {
    kind: 's3',
    rule: 'serves no more writes of one prefix than it states',
    ...createSingleComponentSetup(4000, createComponent('it', 's3', { writeShare: 1 })),
    holds: (subject) => getThroughput(subject) < 3520,
    mutant: { station: { createGate: undefined } },
  },
  {
    kind: 'queue',
    rule: 'hands out again what a consumer failed at',
    components: [
      createClients(50),
      createComponent('it', 'queue', { visibilityTimeout: 500 }),
      createComponent('workers', 'service', { errors: 0.3 }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    holds: (subject, all) => findComponentResult(all, 'workers').completed > subject.completed * 0.95,
    mutant: { engine: skipRedelivery },
  },
  {
    kind: 'kafka',
    rule: 'processes one record of a partition at a time',
    components: [
      createClients(50),
      createComponent('it', 'kafka', { partitions: 2 }),
      createComponent('workers', 'service', { processingTime: 'fixed:100' }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    holds: (_, all) => Math.abs(getThroughput(findComponentResult(all, 'workers')) - 20) < 0.5,
    mutant: { station: { messageStorage: { visibilityTimeout: 30_000, maxReceives: 0, retention: 1e9 } } },
  },
  {
    kind: 'processor',
    rule: 'writes one result per key and window',
    components: [
      createClients(200),
      createComponent('it', 'processor', { window: 5000, keyCount: 100 }),
      createComponent('sink', 'service'),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'sink')],
    holds: (_, all) => Math.abs(getThroughput(findComponentResult(all, 'sink')) - 20) < 2,
    mutant: { station: { streamJob: undefined } },
  },
  {
    kind: 'stream',
    rule: 'goes on only once a record was handled',
    components: [
      createClients(20),
      createComponent('it', 'stream', { shards: 20 }),
      createComponent('workers', 'service', { errors: 0.3 }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    holds: (subject, all) => findComponentResult(all, 'workers').completed > subject.completed * 0.9,
    mutant: { engine: skipRedelivery },
  },
  {
    kind: 'queue',
    rule: 'counts the time of all messages of a batch from their receive on',
    components: [
      createClients(20),
      createComponent('it', 'queue', { visibilityTimeout: 1000, batch: 10, maxReceives: 0 }),
      createComponent('workers', 'service', { instances: 1, concurrency: 1, processingTime: 'fixed:180' }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    // Five messages fit into the one-second visibility timeout, so the other half of each batch is
    // redelivered.
    holds: (_, { calls }) => Math.abs(calls[1]!.timedOut / calls[1]!.firstAttempts - 0.5) < 0.05,
    mutant: {
      station: { messageStorage: { visibilityTimeout: 1000, maxReceives: 0, retention: 1e9, batch: 1 } },
    },
  },
  {
    kind: 'queue',
    rule: 'keeps nothing for longer than it says',
    components: [
      createClients(20),
      createComponent('it', 'queue', { retention: 60_000 }),
      createComponent('workers', 'service', { instances: 1, concurrency: 1, processingTime: 'fixed:1000' }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    seconds: 100,
    holds: ({ messages }) => messages!.lost > 500 && messages!.maxAgeMs <= 61_000,
    mutant: {
      station: {
        messageStorage: { visibilityTimeout: 30_000, maxReceives: 5, retention: Number.POSITIVE_INFINITY },
      },
    },
  },
  {
    kind: 'stream',
    rule: 'keeps no record for longer than it says',
    components: [
      createComponent('people', 'client', { requestRate: 'poisson:0.1' }),
      createComponent('it', 'stream', { retention: 86_400_000 }),
      createComponent('workers', 'service', { instances: 1, processingTime: 'fixed:20000' }),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'workers')],
    seconds: 200_000,
    holds: ({ messages }) => messages!.lost > 0 && messages!.maxAgeMs <= 86_460_000,
    mutant: {
      station: {
        messageStorage: {
          visibilityTimeout: Number.POSITIVE_INFINITY,
          maxReceives: 0,
          retention: Number.POSITIVE_INFINITY,
          shards: 1,
        },
      },
    },
  },
  {
    kind: 'lambda',
    rule: 'has no more requests in flight than its concurrency',
    ...createSingleComponentSetup(
      100,
      createComponent('it', 'lambda', { concurrency: 10, processingTime: 'exp:200', memory: 1024 }),
    ),
    holds: (subject) => subject.billableUsage['GB-seconds']! / SECONDS <= 10,
    mutant: { station: { createGate: undefined, concurrency: undefined } },
  },
  {
    kind: 'cdn',
    rule: 'asks the origin for what it lacks only',
    components: [
      createClients(200),
      createComponent('it', 'cdn', { hitRate: 0.9 }),
      createComponent('origin', 'service'),
    ],
    calls: [createCall('people', 'it'), createCall('it', 'origin')],
    holds: (subject, all) => findComponentResult(all, 'origin').requestCount < 0.12 * subject.requestCount,
    mutant: { station: { createCache: undefined } },
  },
  {
    kind: 'external',
    rule: 'accepts no more than its limit',
    ...createSingleComponentSetup(300, createComponent('it', 'external', { limit: 100 })),
    holds: (subject) => getThroughput(subject) < 105,
    mutant: { station: { createGate: undefined } },
  },
];

export function measureRuleCase(
  {
    components,
    calls,
    fault,
    seconds = SECONDS,
  }: Omit<ComponentRuleCase, 'kind' | 'rule' | 'holds' | 'mutant'>,
  mutant: ComponentRuleCase['mutant'] = {},
) {
  const executionPlan = compileDesignForEngine(createDesign(components, calls), (station, { name }) =>
    name === 'it' ? { ...station, ...mutant.station } : station,
  );
  const faults = fault ? [{ atMs: 10_000, durationMs: Number.POSITIVE_INFINITY, effect: fault }] : [];
  const run = new DesignSimulation(
    executionPlan,
    { seed: 1, seconds, warmUpSeconds: 5, faults },
    mutant.engine,
  );
  run.advance();
  return run.getMetrics();
}
