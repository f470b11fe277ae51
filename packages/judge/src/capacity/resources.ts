/** Lists everything that can fill up, with how much of it a design needs at the peak and how much it has. */

import { formatCountWithNoun } from '@quorum/util';
import { groupBy, maxBy, orderBy, sumBy, uniq } from 'es-toolkit';
import { getContract, isOrdered, type KeyQuota } from '../catalog/contracts.ts';
import { type Catalog, getSize, VCPUS } from '../catalog/index.ts';
import {
  findFixedDelay,
  findLease,
  flattenStatements,
  getWrittenVerb,
  receivesFrom,
} from '../notation/queries.ts';
import {
  type Component,
  type Flow,
  type FlowDesign,
  STORE_TYPES,
  type Statement,
  type Table,
} from '../notation/syntax.ts';
import { formatAmount, formatElapsed, formatRate } from '../units/rounding.ts';
import { findLongestTransaction } from './accesses.ts';
import { type Demand, type FlowDemand, getRunDurationMs, type StepDemand } from './demand.ts';
import { getMemoryGb } from './disk.ts';
import { type Access, countShards, GB, getAccessCost, getHottestAccessCost } from './stores.ts';

/** The judge sizes a service so that this much of it is in use at the peak. */
export const TARGET_UTILIZATION = 0.6;

/** A service keeps an instance in each of three zones. */
export const MIN_INSTANCES = 3;

/** SQS sends and receives up to 10 messages per call. */
export const QUEUE_BATCH_SIZE = 10;

/** What one line of the design asks of a resource. */
export interface Part {
  readonly amount: number;
  readonly line: number;
  /** The arithmetic, as a phrase without the amount. */
  readonly description: string;
  /** The work that it comes from. Stored data has no flow, and what a whole run holds has no step. */
  readonly flow?: FlowDemand;
  readonly step?: StepDemand;
  readonly access?: Access;
  /** One key alone needs more than a shard or partition has. */
  readonly isHotKey?: boolean;
  /** The executions per second that arrive at the resource. Stored data has none. */
  readonly perSecond?: number;
  /** How long one execution keeps one of the resource's servers. */
  readonly holdMs?: number;
  /** The share (0 to 1) of the executions that need the resource, if only a hot key or a cache miss does. */
  readonly share?: number;
}

export interface Resource {
  /** The component or third party that it belongs to. A lease, a key, one instance or a problem's own limit has none. */
  readonly owner?: string;
  /** The component whose size or type sets the limit. */
  readonly component?: Component;
  /** What is wrong when it is full, unless its largest part shows something more specific. */
  readonly causeKind:
    | 'hot-key'
    | 'optimistic-contention'
    | 'serial-work'
    | 'stated-limit'
    | 'call-limit'
    | 'uncached-reads'
    | 'origin-bandwidth'
    | 'large-item'
    | 'large-partition'
    | 'stored-data'
    | 'undersized';
  /** A noun phrase, such as "the hottest row of `stock`". */
  readonly name: string;
  readonly unit: string;
  readonly capacity: number;
  readonly parts: readonly Part[];
  /** How many executions it serves at once. A quota has no such number. */
  readonly servers?: number;
  /** It holds data, so a higher request rate doesn't fill it. */
  readonly isStorage?: boolean;
}

export const getUtilization = ({ parts, capacity }: Resource): number =>
  sumBy(parts, ({ amount }) => amount) / capacity;

/**
 * Sorts resources, the fullest first. No store or key can relieve the Region's bandwidth, and the CDN that does also
 * relieves the stores, so an overload of that comes before any other.
 */
export const rankResources = (resources: readonly Resource[]): Resource[] =>
  orderBy(
    resources,
    [(one) => one.causeKind === 'origin-bandwidth' && getUtilization(one) > 1, getUtilization],
    ['desc', 'desc'],
  );

/** Returns the utilization of a component's scarcest resource, or null if it has no fixed limit. */
export function getComponentUtilization(resources: readonly Resource[], name: string): number | null {
  const own = resources.filter(({ owner }) => owner === name).map(getUtilization);
  return own.length > 0 ? Math.max(...own) : null;
}

interface Use {
  readonly flow: FlowDemand;
  readonly step: StepDemand;
}

export const listUses = ({ flows }: Demand): Use[] =>
  flows.flatMap((flow) => flow.steps.map((step) => ({ flow, step })));

export const listAccesses = (demand: Demand, store: Component): (Use & { readonly access: Access })[] =>
  listUses(demand).flatMap((use) =>
    use.step.accesses.filter((access) => access.store === store).map((access) => ({ ...use, access })),
  );

/** Names a statement at the start of a sentence. */
export const describeStatement = (statement: Statement): string =>
  'table' in statement && !statement.text.startsWith('for each')
    ? `The \`${getWrittenVerb(statement)}\` on \`${statement.table}\``
    : `\`${statement.text}\``;

/** A read through caches has several accesses. The first is the lookup, and the others follow a miss. */
function describeUse({ step, access }: Use & { readonly access?: Access }): string {
  if (!access || access === step.accesses[0]) return describeStatement(step.statement);
  return `${access.isWrite ? 'Filling' : 'Reading'} \`${access.table}\` after a cache miss`;
}

function toPart(
  use: Use & { readonly access?: Access },
  amount: number,
  arithmetic: string,
  queueing?: Pick<Part, 'perSecond' | 'holdMs' | 'share' | 'isHotKey'>,
): Part {
  const { flow, step, access } = use;
  const description = `${describeUse(use)}, for ${flow.traffic.name}: ${arithmetic}`;
  return { amount, line: step.statement.line, description, flow, step, access, ...queueing };
}

function describeExecutions({ perSecond, keys, rows, isWrite }: Access): string {
  const counts = [
    ...(keys >= 1.5 ? [`${formatAmount(keys)} keys`] : []),
    ...(rows > 1.5 * keys ? [`${formatAmount(rows)} rows`] : []),
  ];
  return `${formatRate(perSecond)}${counts.length > 0 ? `, each ${isWrite ? 'touching' : 'reading'} ${counts.join(' and ')}` : ''}`;
}

function listCpuResources(demand: Demand, store: Component, catalog: Catalog): Resource[] {
  const cores = {
    postgres: getSize(store, 'vcpus'),
    redis: 1,
    cassandra: 3 * VCPUS.cassandra,
    opensearch: getSize(store, 'nodes') * VCPUS.opensearch,
  }[store.type as string];
  if (!cores) return [];
  const shards = countShards(store);
  const replicas = getSize(store, 'replicas');
  const groups = groupBy(listAccesses(demand, store), ({ access }) =>
    access.isOnReplica && replicas > 0 ? 'replicas' : 'primary',
  );
  const shard = shards > 1 ? `busiest ${store.type === 'cassandra' ? 'replica set' : 'shard'}` : undefined;
  const replicaPool = shard ? `replica pool of the ${shard}` : 'replica pool';
  return Object.entries(groups).map(([group, uses]) => ({
    owner: store.name,
    causeKind: 'undersized',
    name: `the ${group === 'replicas' ? replicaPool : (shard ?? 'CPU')} of \`${store.name}\``,
    unit: 'cores',
    capacity: cores * (group === 'replicas' ? replicas : 1),
    servers: cores * (group === 'replicas' ? replicas : 1),
    parts: uses.map((use) => {
      const { perSecond, hottestPartitionPerSecond, keys } = use.access;
      const { cpuMs } = getAccessCost(use.access, catalog);
      const hottest = hottestPartitionPerSecond / keys;
      const hotKey =
        shards > 1 && hottest > perSecond / shards / 10
          ? `, with ${formatRate(hottestPartitionPerSecond)} on one key`
          : '';
      const spread =
        shards > 1
          ? `, over ${formatAmount(shards)} ${store.type === 'cassandra' ? 'replica sets' : 'shards'}${hotKey}`
          : '';
      const shardPerSecond = hottest + (perSecond - hottest) / shards;
      // The hottest key's share of the CPU time falls on one shard, and the rest spreads evenly.
      const hottestMs = Math.min(
        perSecond * cpuMs,
        hottest * getHottestAccessCost(use.access, catalog).cpuMs,
      );
      const shardMs = hottestMs + (perSecond * cpuMs - hottestMs) / shards;
      return toPart(
        use,
        shardMs / 1000,
        `${describeExecutions(use.access)}, at ${formatAmount(cpuMs)} ms of CPU${spread}`,
        {
          perSecond: shardPerSecond,
          isHotKey:
            hottestMs / 1000 > cores * (group === 'replicas' ? replicas : 1) &&
            (shards > 1 || store.type === 'redis'),
          holdMs: (shardMs / shardPerSecond || cpuMs) / Math.max(keys, use.access.shards),
          share: perSecond / use.step.perSecond,
        },
      );
    }),
  }));
}

/** The primary and the replicas of a shard each have a disk of their own. */
export function listDiskResources(demand: Demand, store: Component, catalog: Catalog): Resource[] {
  const [shards, replicas] = [countShards(store), getSize(store, 'replicas')];
  const reads = listAccesses(demand, store).filter(({ access }) => access.diskReads);
  const groups = groupBy(reads, ({ access }) => (access.isOnReplica && replicas > 0 ? 'replica' : 'primary'));
  return Object.entries(groups).map(([role, uses]) => {
    const servers = shards * (role === 'replica' ? replicas : 1);
    return {
      owner: store.name,
      causeKind: 'undersized',
      name: `the disk of ${servers > 1 ? `each ${role} of ` : ''}\`${store.name}\``,
      unit: 'reads per second',
      capacity: Math.min(getSize(store, 'vcpus') * catalog.postgresVcpuIops, catalog.postgresMaxIops),
      parts: uses.map((use) => {
        const { perSecond, diskReads = 0, table, isScattered, rows, keys } = use.access;
        const pages =
          isScattered && rows > 2 * keys
            ? '. The index lacks a column that it needs, so each row takes a page'
            : '';
        const sizes = `\`${table}\` has ${formatAmount((demand.tableBytes.get(table) ?? 0) / GB)} GB and the memory ${formatAmount(getMemoryGb(store, catalog))} GB`;
        return toPart(
          use,
          (perSecond * diskReads) / servers,
          `${formatRate(perSecond)}, with ${formatAmount(diskReads)} reads from disk each, because ${sizes}${pages}`,
          { perSecond: perSecond / servers, share: perSecond / use.step.perSecond },
        );
      }),
    };
  });
}

/** A primary has one write-ahead log, which every commit must flush, however many cores it has. */
function listLogResources(demand: Demand, store: Component, catalog: Catalog): Resource[] {
  if (store.type !== 'postgres') return [];
  const shards = countShards(store);
  const writes = listAccesses(demand, store).filter(({ access }) => access.isWrite);
  const toResource = (unit: string, capacity: number, weigh: (access: Access) => number): Resource => ({
    owner: store.name,
    causeKind: 'undersized',
    name: `the write-ahead log of ${shards > 1 ? 'each primary of ' : ''}\`${store.name}\``,
    unit,
    capacity,
    parts: writes.map((use) => {
      const perSecond = use.access.perSecond / shards;
      const spread = shards > 1 ? `, over ${formatAmount(shards)} shards` : '';
      return toPart(use, perSecond * weigh(use.access), describeExecutions(use.access) + spread, {
        perSecond,
      });
    }),
  });
  return [
    // The runs of a batch or a fan-out share their commits.
    toResource('commits per second', catalog.postgresCommits, (one) =>
      one.isCommit && !one.isBulk ? one.shards : 0,
    ),
    toResource(
      'MB per second',
      getSize(store, 'vcpus') * catalog.postgresVcpuMb,
      (one) => (one.logBytes ?? 0) / 1e6,
    ),
  ];
}

/** An optimistic write has its key to itself from its read on, or it fails and starts over. */
function listOptimisticResources(demand: Demand, store: Component): Resource[] {
  const writes = listAccesses(demand, store).filter(({ access }) => access.optimism);
  return Object.entries(groupBy(writes, ({ access }) => access.table)).flatMap(([table, uses]) => {
    const windows = uses.map((use) => {
      const { flow, step, access } = use;
      const { read, perSecond = 0 } = access.optimism ?? {};
      const start = flow.steps.findIndex(({ statement }) => statement === read);
      const ms = sumBy(flow.steps.slice(start + 1, flow.steps.indexOf(step) + 1), (one) => one.latencyMs);
      return { use, perSecond, ms };
    });
    const busyMs = sumBy(windows, ({ perSecond, ms }) => perSecond * ms);
    if (busyMs === 0) return [];
    return {
      owner: store.name,
      causeKind: 'optimistic-contention' as const,
      name: `the hottest key of \`${table}\``,
      unit: 'optimistic writes per second',
      capacity: (1000 * sumBy(windows, ({ perSecond }) => perSecond)) / busyMs,
      parts: windows.map(({ use, perSecond, ms }) =>
        toPart(use, perSecond, `each write to that key ends ${formatElapsed(ms)} after its read`, {
          perSecond,
          share: perSecond / use.step.perSecond,
        }),
      ),
    };
  });
}

/** The quota applies to the hottest key of a table, and separately to that of each global index. */
function listQuotaResources(
  store: Component,
  table: string,
  uses: readonly (Use & { readonly access: Access })[],
  quota: KeyQuota,
  catalog: Catalog,
): Resource[] {
  const indexes = uniq(uses.flatMap(({ access }) => Object.keys(access.indexKeyShares ?? {})));
  return [undefined, ...indexes].flatMap((index) =>
    (['write', 'read'] as const).map(
      (kind): Resource => ({
        owner: store.name,
        causeKind: 'hot-key',
        name: `the hottest ${index ? `key of the index \`(${index})\`` : quota.keyName} of \`${table}\``,
        unit: `${kind}${quota.isInUnits ? ' units' : 's'} per second`,
        capacity: catalog[quota[kind]],
        parts: uses
          .filter(
            ({ access }) =>
              access.isWrite === (kind === 'write') && (!index || access.indexKeyShares?.[index]),
          )
          .map((use) => {
            const { hottestPartitionPerSecond, indexKeyShares, keys, isWrite } = use.access;
            const perSecond = index
              ? use.access.perSecond * keys * (indexKeyShares?.[index] ?? 0)
              : hottestPartitionPerSecond;
            // An index entry can hold just the keys, and is written outside any transaction.
            const units = index && isWrite ? 1 : getHottestAccessCost(use.access, catalog).units / keys;
            const each = quota.isInUnits
              ? `at ${formatAmount(units)} units each`
              : isWrite
                ? `with ${formatAmount(1 / units)} rows in each write`
                : `at ${formatAmount(units)} requests each`;
            return toPart(
              use,
              perSecond * units,
              `${formatRate(perSecond)} on one key${units === 1 ? '' : `, ${each}`}`,
              { perSecond, share: perSecond / use.step.perSecond },
            );
          }),
      }),
    ),
  );
}

function listHotKeyResources(demand: Demand, store: Component, catalog: Catalog): Resource[] {
  const { locksRows, quota, maxRowKb, maxGb } = getContract(store)?.partition ?? {};
  return Object.entries(groupBy(listAccesses(demand, store), ({ access }) => access.table)).flatMap(
    ([table, uses]): Resource[] => {
      if (locksRows) {
        const parts = uses.map((use) => {
          const {
            hottestRowPerSecond,
            laterStatements = 0,
            earlierStatements,
            lockedSleepMs = 0,
          } = use.access;
          const statements = laterStatements + (earlierStatements ?? 0);
          const lockMs =
            catalog.postgresCommitMs +
            lockedSleepMs +
            statements * (catalog.roundTripMs + catalog.postgresWriteCpuMs);
          return toPart(
            use,
            hottestRowPerSecond * lockMs,
            `${formatRate(hottestRowPerSecond)} ${earlierStatements === undefined ? 'on one row, each locking it' : 'on the same rows, each making the others abort'} for ${formatAmount(lockMs)} ms`,
            {
              perSecond: hottestRowPerSecond,
              holdMs: lockMs,
              share: hottestRowPerSecond / use.step.perSecond,
            },
          );
        });
        return [
          {
            owner: store.name,
            causeKind: 'hot-key',
            name: `the hottest row of \`${table}\``,
            unit: 'ms of lock time per second',
            capacity: 1000,
            servers: 1,
            parts,
          },
        ];
      }
      const toSizeLimit = (
        causeKind: Resource['causeKind'],
        name: string,
        unit: string,
        capacity: number,
        parts: Part[],
      ): Resource => ({
        owner: store.name,
        causeKind,
        name: `${name} of \`${table}\``,
        unit,
        capacity,
        parts: orderBy(parts, ['amount'], ['desc']).slice(0, 1),
        isStorage: true,
      });
      const rows = uses.map((use) => toPart(use, use.access.rowBytes / 1024, 'one row'));
      const partitions = uses.map((use) => {
        const { largestPartitionBytes = 0, rowBytes } = use.access;
        const arithmetic = `${formatAmount(largestPartitionBytes / rowBytes)} rows with one partition key, at ${formatAmount(rowBytes)} bytes each`;
        return toPart(use, largestPartitionBytes / GB, arithmetic);
      });
      return [
        ...(quota ? listQuotaResources(store, table, uses, quota, catalog) : []),
        ...(maxRowKb ? [toSizeLimit('large-item', 'an item', 'KB', catalog[maxRowKb], rows)] : []),
        ...(maxGb
          ? [toSizeLimit('large-partition', 'the largest partition', 'GB', catalog[maxGb], partitions)]
          : []),
      ];
    },
  );
}

/** A batch can be split between its runs, but one run's transaction would no longer be atomic. */
function listOversizedTransactions(demand: Demand, store: Component): Resource[] {
  const capacity = getContract(store)?.transactionSize?.maxItems;
  if (!capacity) return [];
  const uses = listAccesses(demand, store);
  return uses.flatMap(({ flow, step, access }): Resource | [] => {
    if (access.laterStatements === undefined || access.keys <= 1) return [];
    const transaction = findLongestTransaction(flow.flow, step.statement);
    const parts = uses
      .filter((use) => use.flow === flow && transaction?.statements.includes(use.step.statement))
      .map((use) => toPart(use, use.access.keys, 'one item for each key'));
    if (sumBy(parts, ({ amount }) => amount) <= capacity) return [];
    return {
      owner: store.name,
      causeKind: 'large-item',
      name: `a transaction in \`${store.name}\``,
      unit: 'items',
      capacity,
      parts,
      isStorage: true,
    };
  });
}

/** Says that a table is as large as it is because nothing removes its rows, if so, as the end of a sentence. */
export function describeGrowth({ growthDays }: Demand, table: string): string {
  const days = growthDays.get(table);
  return days ? `, after ${formatCountWithNoun(days, 'day')} in which nothing removes any` : '';
}

const toStoredPart = (demand: Demand, { name, line }: Table, copies = 1): Part => ({
  amount: (copies * (demand.tableBytes.get(name) ?? 0)) / GB,
  line,
  description: `The rows of \`${name}\`${copies > 1 ? `, in ${copies} copies` : ''}${describeGrowth(demand, name)}`,
});

function listStorageResources(
  design: FlowDesign,
  demand: Demand,
  store: Component,
  catalog: Catalog,
): Resource[] {
  const nodes = getSize(store, 'nodes');
  const [gigabytes, copies = 1] =
    {
      postgres: [catalog.postgresShardGb * countShards(store)],
      redis: [getSize(store, 'gigabytes') * countShards(store)],
      cassandra: [catalog.cassandraNodeGb * nodes, 3],
      opensearch: [catalog.searchNodeGb * nodes, 2],
    }[store.type as string] ?? [];
  if (!gigabytes) return [];
  const parts = design.tables
    .filter((table) => table.store === store.name)
    .map((table) => toStoredPart(demand, table, copies));
  return [
    {
      owner: store.name,
      causeKind: 'stored-data',
      name: `the ${getContract(store)?.memory ? 'memory' : 'storage'} of \`${store.name}\``,
      unit: 'GB',
      capacity: gigabytes,
      parts,
      isStorage: true,
    },
  ];
}

function listQueueResources(demand: Demand, queue: Component, catalog: Catalog): Resource[] {
  const sends = listUses(demand).flatMap((use) =>
    use.step.send?.queue === queue ? [{ ...use, ...use.step.send }] : [],
  );
  const { name: owner, type } = queue;
  if (type === 'queue' || type === 'workflow') {
    const parts = sends.map((send) =>
      toPart(send, send.hottestKeyPerSecond, 'the messages with one key', {
        perSecond: send.hottestKeyPerSecond,
      }),
    );
    const largest = maxBy(sends, ({ bytes }) => bytes);
    const message: Resource = {
      owner,
      causeKind: 'large-item',
      name: `${type === 'queue' ? 'a message in' : 'the input of'} \`${owner}\``,
      unit: 'KB',
      capacity: type === 'queue' ? catalog.queueMessageKb : catalog.workflowPayloadKb,
      parts: largest ? [toPart(largest, largest.bytes / 1024, 'the names that its receiver uses')] : [],
      isStorage: true,
    };
    return queue.key
      ? [
          message,
          {
            owner,
            causeKind: 'hot-key',
            name: `the hottest key of \`${owner}\``,
            unit: 'messages per second',
            capacity: catalog.queueKeyMessages * QUEUE_BATCH_SIZE,
            parts,
          },
        ]
      : [message];
  }
  if (type !== 'stream') return [];
  const partitions = getSize(queue, 'partitions');
  const toResource = (unit: string, capacity: number, getWeight: (bytes: number) => number): Resource => ({
    owner,
    causeKind: 'undersized',
    name: `the busiest partition of \`${owner}\``,
    unit,
    capacity,
    parts: sends.map((send) => {
      const { step, hottestKeyPerSecond, bytes } = send;
      const hotKey = hottestKeyPerSecond >= 1 ? `, with ${formatRate(hottestKeyPerSecond)} on one key` : '';
      const perSecond = hottestKeyPerSecond + (step.perSecond - hottestKeyPerSecond) / partitions;
      return toPart(
        send,
        perSecond * getWeight(bytes),
        `${formatRate(step.perSecond)} of ${formatAmount(bytes)} bytes over ${formatCountWithNoun(partitions, 'partition')}${hotKey}`,
        { perSecond, isHotKey: hottestKeyPerSecond * getWeight(bytes) > capacity },
      );
    }),
  });
  const [records, megabytes] = queue.size.kinesis
    ? [catalog.kinesisPartitionRecords, catalog.kinesisPartitionBytes / 1e6]
    : [catalog.streamPartitionRecords, catalog.streamPartitionMb];
  return [
    toResource('records per second', records, () => 1),
    toResource('MB per second', megabytes, (bytes) => bytes / 1e6),
  ];
}

/** A request that only reads through a CDN is answered there, and reaches the service only on a miss. */
function getShareReachingService({ flow, steps }: FlowDemand): number {
  const [first] = steps[0]?.accesses ?? [];
  return flow.trigger.kind === 'operation' &&
    steps.length === 1 &&
    first &&
    getContract(first.store)?.cache?.place === 'edge'
    ? 1 - (first.hitRate ?? 0)
    : 1;
}

export function listServiceResources(
  demand: Demand,
  service: Component,
  instances: number,
  catalog: Catalog,
): Resource[] {
  const toResource = (unit: string, capacity: number, getMs: (flow: FlowDemand) => number): Resource => ({
    owner: service.name,
    causeKind: 'undersized',
    name: `\`${service.name}\``,
    unit,
    capacity: capacity * instances,
    servers: capacity * instances,
    parts: demand.flows
      .filter(({ flow }) => flow.service === service.name)
      .map((flow) => {
        const perSecond = flow.runsPerSecond * getShareReachingService(flow);
        const description = `\`${flow.flow.text}\`, for ${flow.traffic.name}: ${formatRate(perSecond)} at ${formatAmount(getMs(flow))} ms each`;
        const holdMs = getMs(flow);
        return {
          amount: (perSecond * holdMs) / 1000,
          line: flow.flow.line,
          description,
          flow,
          perSecond,
          holdMs,
        };
      }),
  });
  return [
    toResource('cores', VCPUS.service, (flow) => getRunCpuMs(flow, catalog)),
    toResource('concurrent runs', catalog.serviceConcurrency, (flow) => getRunDurationMs(flow, catalog)),
    ...listMemoryResources(demand, service, instances, catalog),
  ];
}

/** More instances share out the delayed messages, and the rows that each have one owner. */
function listMemoryResources(
  demand: Demand,
  service: Component,
  instances: number,
  catalog: Catalog,
): Resource[] {
  const rows = demand.localTables
    .filter((one) => one.service === service.name && one.isPartitioned)
    .map(({ table }) => toStoredPart(demand, table));
  const messages = listUses(demand).flatMap((use) => {
    const { statement, send, perSecond } = use.step;
    if (statement.verb !== 'send' || send?.queue.type !== 'local' || use.flow.flow.service !== service.name)
      return [];
    const waiting = perSecond * (findFixedDelay(statement) ?? 0);
    return toPart(
      use,
      (waiting * send.bytes) / GB,
      `${formatAmount(waiting)} waiting messages of ${formatAmount(send.bytes)} bytes`,
    );
  });
  const parts = [...rows, ...messages];
  if (parts.length === 0) return [];
  const name = `the memory of \`${service.name}\``;
  return [
    {
      owner: service.name,
      name,
      unit: 'GB',
      causeKind: 'stored-data',
      capacity: catalog.localStateGb * instances,
      parts,
      isStorage: true,
    },
  ];
}

/** More instances do not help with the hottest routing key, or with a table that each of them holds in full. */
function listInstanceResources(demand: Demand, service: Component, catalog: Catalog): Resource[] {
  const routed = demand.flows
    .filter(({ flow, routedRunsPerSecond }) => flow.service === service.name && routedRunsPerSecond > 0)
    .map((flow) => {
      const { routedRunsPerSecond: perSecond, runsPerSecond, traffic } = flow;
      const holdMs = getRunCpuMs(flow, catalog);
      return {
        amount: (perSecond * holdMs) / 1000,
        line: flow.flow.line,
        description: `\`${flow.flow.text}\`, for ${traffic.name}: ${formatRate(perSecond)} with one key, at ${formatAmount(holdMs)} ms each`,
        flow,
        perSecond,
        holdMs,
        share: perSecond / runsPerSecond,
      };
    });
  const rows = demand.localTables
    .filter((one) => one.service === service.name && !one.isPartitioned)
    .map(({ table }) => toStoredPart(demand, table));
  return [
    {
      causeKind: 'hot-key' as const,
      name: `the instance of \`${service.name}\` that owns the hottest key`,
      unit: 'cores',
      capacity: VCPUS.service,
      servers: VCPUS.service,
      parts: routed,
    },
    {
      causeKind: 'stored-data' as const,
      name: `the memory of each instance of \`${service.name}\``,
      unit: 'GB',
      capacity: catalog.localStateGb,
      parts: rows,
      isStorage: true,
    },
  ].filter(({ parts }) => parts.length > 0);
}

function getRunCpuMs({ flow, steps, runsPerSecond, isBulk }: FlowDemand, catalog: Catalog): number {
  // Each step of a workflow reaches a worker on its own, as a run of another flow does.
  const getMs = ({ call, transitions }: StepDemand) =>
    (call?.cpuMs ?? 0) + (flow.workflow && transitions?.length ? catalog.serviceRunCpuMs : 0);
  const tasksMs =
    runsPerSecond > 0 ? sumBy(steps, (step) => getMs(step) * step.perSecond) / runsPerSecond : 0;
  return (isBulk ? catalog.serviceBatchedRunCpuMs : catalog.serviceRunCpuMs) + tasksMs;
}

/** Returns the names of the services that leave their number of instances to the judge. */
export const listUnsizedServices = ({ components }: FlowDesign): string[] =>
  components.filter(({ type, size }) => type === 'service' && !size.instances).map(({ name }) => name);

/** Returns the stated number of instances, or else the number that the judge gives the service. */
export function countInstances(demand: Demand, service: Component, catalog: Catalog): number {
  const needed = Math.max(...listServiceResources(demand, service, 1, catalog).map(getUtilization));
  return service.size.instances ?? Math.max(MIN_INSTANCES, Math.ceil(needed / TARGET_UTILIZATION));
}

/** The statements before a `lease` hold up no other run, unless the runs take turns anyway. */
function listSerialSteps(design: FlowDesign, { flow, steps }: FlowDemand): readonly StepDemand[] {
  const position = flow.statements.findIndex(({ verb }) => verb === 'lease');
  if (position === -1 || flow.routing?.isSerial || isOrdered(design, flow)) return steps;
  const leased = flattenStatements(flow.statements.slice(position));
  return steps.filter(({ statement }) => leased.includes(statement));
}

/** The runs that have the same lease or ordering key go one at a time, however many instances there are. */
function listSerialResources(design: FlowDesign, demand: Demand, catalog: Catalog): Resource[] {
  const serial = demand.flows.filter(({ serialRunsPerSecond }) => serialRunsPerSecond > 0);
  const groups = groupBy(serial, ({ flow }) => {
    if (flow.routing?.isSerial) return `the owner of the hottest \`:${flow.routing.name}\``;
    const lease = findLease(flow);
    if (lease) return `the busiest lease on \`:${lease.name}\``;
    // Two flows with the same trigger are separate consumer groups, so neither waits for the other.
    const isShared = design.flows.some(({ text, line }) => text === flow.text && line !== flow.line);
    return `the hottest key of \`${flow.text}\`${isShared ? ` on line ${flow.line}` : ''}`;
  });
  return Object.entries(groups).map(([name, flows]) => ({
    name,
    causeKind: 'serial-work',
    unit: 'ms of work per second',
    capacity: 1000,
    servers: 1,
    parts: flows.map((flow) => {
      const ms = getRunDurationMs({ ...flow, steps: listSerialSteps(design, flow) }, catalog);
      const description = `\`${flow.flow.text}\`, for ${flow.traffic.name}: ${formatRate(flow.serialRunsPerSecond)} with one key, one at a time, at ${formatElapsed(ms)} each`;
      const share = flow.serialRunsPerSecond / flow.runsPerSecond;
      return {
        amount: flow.serialRunsPerSecond * ms,
        line: flow.flow.line,
        description,
        flow,
        perSecond: flow.serialRunsPerSecond,
        holdMs: ms,
        share,
      };
    }),
  }));
}

/** Returns the records per second in the busiest partition of the stream from which a flow receives. */
function getBusiestPartitionRate(work: FlowDemand, partitions: number): number {
  // The runs of a lease can be in any partition, and have a limit of their own.
  const hottest = findLease(work.flow) || work.flow.routing?.isSerial ? 0 : work.serialRunsPerSecond;
  return hottest + (work.triggersPerSecond - hottest) / partitions;
}

/** A batch sends its statements to the stores together, so only its calls, its sleeps and its own CPU time add up. */
function getRecordDurationMs(work: FlowDemand, catalog: Catalog): number {
  if (!work.isBulk) return getRunDurationMs(work, catalog);
  const steps = work.steps.filter(({ call, statement }) => call || statement.verb === 'wait');
  return catalog.serviceBatchedRunCpuMs + getRunDurationMs({ ...work, steps }, catalog);
}

/**
 * A partition that has one consumer is worked through one record at a time, whatever their keys. If the flow states a
 * concurrency, the consumer can do as much as the one instance that it is on.
 */
function listConsumerResources(
  { flows }: FlowDesign,
  demand: Demand,
  stream: Component,
  catalog: Catalog,
): Resource[] {
  if (!getContract(stream)?.partition?.hasOneConsumer) return [];
  const partitions = getSize(stream, 'partitions');
  return flows
    .filter((flow) => receivesFrom(flow, stream.name))
    .flatMap(({ line, text, concurrency }) => {
      const works = demand.flows.filter(({ flow }) => flow.line === line);
      const toResource = (unit: string, servers: number, getMs: typeof getRunCpuMs): Resource => ({
        owner: stream.name,
        causeKind: 'serial-work',
        name: `the consumer of the busiest partition of \`${stream.name}\``,
        unit,
        capacity: 1000 * servers,
        servers,
        parts: works.map((flow) => {
          const [perSecond, ms] = [getBusiestPartitionRate(flow, partitions), getMs(flow, catalog)];
          const description = `\`${text}\`, for ${flow.traffic.name}: ${formatRate(flow.triggersPerSecond)} over ${formatCountWithNoun(partitions, 'partition')}, ${concurrency ? 'each on one instance' : 'one at a time in each'}, at ${formatElapsed(ms)} each`;
          return { amount: perSecond * ms, line, description, flow, perSecond, holdMs: ms };
        }),
      });
      if (works.length === 0) return [];
      return [
        toResource(
          'ms of work per second',
          concurrency ? catalog.serviceConcurrency : 1,
          getRecordDurationMs,
        ),
        ...(concurrency ? [toResource('ms of CPU time per second', VCPUS.service, getRunCpuMs)] : []),
      ];
    });
}

/** Lists the limits that a flow states for itself. By Little's law, the runs in progress are their rate times their duration. */
function listFlowLimits(
  { line, text, concurrency, maxRunsPerSecond }: Flow,
  demand: Demand,
  catalog: Catalog,
): Resource[] {
  if (!concurrency && !maxRunsPerSecond) return [];
  const name = `\`${text}\``;
  const starts = demand.flows
    .filter(({ flow, isPolling }) => flow.line === line && !isPolling)
    .map((flow) => {
      const { runsPerSecond: perSecond, traffic } = flow;
      const description = `${name}, for ${traffic.name}: ${formatRate(perSecond)}`;
      return { amount: perSecond, line, description, flow, perSecond };
    });
  const slots = starts.map((part) => {
    const holdMs = getRunDurationMs(part.flow, catalog);
    const description = `${part.description} at ${formatElapsed(holdMs)} each`;
    return { ...part, amount: (part.perSecond * holdMs) / 1000, description, holdMs };
  });
  return [
    ...(concurrency
      ? [
          {
            causeKind: 'stated-limit' as const,
            name: `the concurrency of ${name}`,
            unit: 'runs at a time',
            capacity: concurrency,
            servers: concurrency,
            parts: slots,
          },
        ]
      : []),
    ...(maxRunsPerSecond
      ? [
          {
            causeKind: 'stated-limit' as const,
            name: `the rate of ${name}`,
            unit: 'runs per second',
            capacity: maxRunsPerSecond,
            parts: starts,
          },
        ]
      : []),
  ];
}

export function listThirdPartyResources(demand: Demand): Resource[] {
  const limited = listUses(demand).filter(({ step }) => step.call?.limitPerSecond);
  return Object.entries(groupBy(limited, ({ step }) => step.call?.party ?? '')).map(([owner, uses]) => ({
    owner,
    name: `\`${owner}\``,
    causeKind: 'call-limit',
    unit: 'calls per second',
    capacity: uses[0]?.step.call?.limitPerSecond ?? Infinity,
    parts: uses.map((use) =>
      toPart(use, use.step.perSecond, formatRate(use.step.perSecond), {
        perSecond: use.step.perSecond,
      }),
    ),
  }));
}

/** What a request reads passes through its service on the way to the client, unless a CDN answers it. */
function listEgressResources({ flows }: Demand): Resource[] {
  return flows.flatMap((flow) => {
    const { maxEgressGbps, name } = flow.traffic;
    if (!maxEgressGbps || flow.flow.trigger.kind !== 'operation') return [];
    const share = getShareReachingService(flow);
    const parts = flow.steps.flatMap((step) => {
      const [access] = step.accesses;
      if (!access || access.isWrite) return [];
      const perSecond = step.perSecond * share;
      const arithmetic = `${formatRate(perSecond)} reach \`${flow.flow.service}\`, at ${formatAmount(access.bytes)} bytes each`;
      return toPart({ flow, step }, (8 * perSecond * access.bytes) / GB, arithmetic, { perSecond, share });
    });
    return {
      causeKind: 'origin-bandwidth' as const,
      name: `the Region's bandwidth for ${name}`,
      unit: 'Gbps',
      capacity: maxEgressGbps,
      parts,
    };
  });
}

function listDatabaseReadResources(design: FlowDesign, demand: Demand): Resource[] {
  const capacity = demand.maxDatabaseReadsPerSecond;
  if (!capacity) return [];
  const parts = design.components
    .filter((store) => !getContract(store)?.memory && STORE_TYPES.some((one) => one === store.type))
    .flatMap((store) => listAccesses(demand, store))
    .filter(({ access }) => !access.isWrite)
    .map((use) =>
      toPart(use, use.access.perSecond * use.access.keys, describeExecutions(use.access), {
        perSecond: use.access.perSecond,
      }),
    );
  return [{ causeKind: 'uncached-reads', name: 'the database', unit: 'reads per second', capacity, parts }];
}

export function listResources(design: FlowDesign, demand: Demand, catalog: Catalog): Resource[] {
  return [
    ...design.components.flatMap((component) =>
      [
        ...listHotKeyResources(demand, component, catalog),
        ...listCpuResources(demand, component, catalog),
        ...listDiskResources(demand, component, catalog),
        ...listLogResources(demand, component, catalog),
        ...listOptimisticResources(demand, component),
        ...listOversizedTransactions(demand, component),
        ...listStorageResources(design, demand, component, catalog),
        ...listQueueResources(demand, component, catalog),
        ...listConsumerResources(design, demand, component, catalog),
        ...listInstanceResources(demand, component, catalog),
        ...(component.size.instances
          ? listServiceResources(demand, component, component.size.instances, catalog)
          : []),
      ].map((resource) => ({ ...resource, component })),
    ),
    ...listSerialResources(design, demand, catalog),
    ...design.flows.flatMap((flow) => listFlowLimits(flow, demand, catalog)),
    ...listThirdPartyResources(demand),
    ...listEgressResources(demand),
    ...listDatabaseReadResources(design, demand),
  ];
}
