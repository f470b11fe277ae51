/** Remedies that give an overloaded component more capacity, sized from the measured overload. */

import { parseKeyDistribution } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { type Design, type DesignComponent, getDesignComponent } from '../../model/design.ts';
import type { ComponentSettingDefinitions } from '../../model/kind.ts';
import { componentKinds, listIneffectiveSettings } from '../../model/kinds/index.ts';
import { describeSettingChange, withComponentSettings } from '../../text/model-changes.ts';
import { listOverloadedMachines } from '../machine-limits.ts';
import { findSlowestConsumerGroup, type Overload } from './diagnosis.ts';
import { getClassReadShare, getStoreReadShare } from './operations.ts';
import { type ChangeSeries, listSizes, type Remedy } from './remedy.ts';

const getDefinitions = ({ kind }: DesignComponent): ComponentSettingDefinitions =>
  componentKinds[kind].settings;

/** Proposes each value for one numeric setting, leaving out those that the component cannot use. */
function proposeValues(
  design: Design,
  component: DesignComponent,
  name: string,
  values: readonly number[],
  tradeOff: string,
): ChangeSeries {
  const setting = getDefinitions(component)[name];
  const ineffective = listIneffectiveSettings(component);
  if (setting === undefined || name in ineffective) return [];
  // A value that makes another setting ineffective changes the design instead of scaling it.
  const keepsOtherSettings = (value: number) =>
    Object.keys(
      listIneffectiveSettings({ ...component, settings: { ...component.settings, [name]: value } }),
    ).every((other) => other in ineffective || component.defaultedSettings.includes(other));
  return values.filter(keepsOtherSettings).map((value) => ({
    description: describeSettingChange(component.name, component.settings[name], setting.phrase, value),
    tradeOff,
    design: withComponentSettings(design, component, { [name]: value }),
  }));
}

/** The trade-off of raising a capacity setting, by the setting's name. */
const SCALING_TRADE_OFFS: Readonly<Record<string, string>> = {
  instances: 'you pay for the peak all month, and its dependencies get more load',
  shards: 'resharding moves keys, and order holds only within a shard',
  partitions: 'keys move to other partitions, which breaks their order once',
  prefixes: 'listing objects must cover every prefix',
  limit: 'the limit no longer protects what is behind it',
  cores: 'vertical scaling ends at the largest instance',
  replicas: 'every write goes to more copies',
  concurrency: 'its dependencies get more load',
};

/** Proposes multiplying a setting by the load factor, with headroom. */
function scaleSetting(
  design: Design,
  component: DesignComponent,
  name: string,
  loadFactor: number,
  tradeOff = SCALING_TRADE_OFFS[name] ?? 'you pay for the peak all month',
  max = getDefinitions(component)[name]?.param.max,
): ChangeSeries {
  const current = component.settings[name];
  if (typeof current !== 'number' || current === 0) return [];
  return proposeValues(design, component, name, listSizes(current, current * loadFactor, max), tradeOff);
}

const scaleComponent = (
  design: Design,
  component: DesignComponent,
  loadFactor: number,
): readonly ChangeSeries[] =>
  (componentKinds[component.kind].capacitySettings ?? []).map((name) =>
    scaleSetting(design, component, name, loadFactor),
  );

/** Adds instances, partitions or throughput. A relational database does not scale that way and has its own remedies. */
export const scaleOut: Remedy = ({ design, overload }) => {
  if (!overload || overload.component.kind === 'database') return [];
  const { component, cause, loadFactor } = overload;
  // A backlog in Kafka means too few consumers, or too few partitions for them, but never too few brokers.
  if (component.kind === 'kafka' && cause === 'backlog')
    return [scaleSetting(design, component, 'partitions', loadFactor)];
  return scaleComponent(design, component, loadFactor);
};

/** Adds consumers to a queue or stream that falls behind. */
export const addConsumers: Remedy = ({ design, overload }) => {
  if (overload?.cause !== 'backlog') return [];
  return (findSlowestConsumerGroup(overload.metrics)?.consumers ?? []).flatMap((name) =>
    scaleComponent(design, getDesignComponent(design, name), overload.loadFactor),
  );
};

/** No amount of capacity relieves a hot row, because its writes wait for each other. */
const isDatabaseOutOfCapacity = (overload: Overload | undefined): overload is Overload =>
  overload?.component.kind === 'database' && overload.cause !== 'row-lock';

/** Spreads reads over replicas, provided that the writes alone fit on the primary. */
export const addReadReplicas: Remedy = ({ design, overload, getCallDemand, getDemand }) => {
  if (!isDatabaseOutOfCapacity(overload)) return [];
  const { component, loadFactor } = overload;
  const readRate = sumBy(
    design.calls.filter(({ to }) => to === component.name),
    (call) => getCallDemand(call) * (getClassReadShare(design, call) ?? getStoreReadShare(component) ?? 0),
  );
  const readShare = readRate / getDemand(component.name);
  const replicas = Number(component.settings.replicas);
  // Once there are replicas, they serve every read, so the measured limit is either theirs or the primary's.
  const loadInInstances = loadFactor / Math.max(1 - readShare, replicas === 0 ? 1 : readShare / replicas);
  if (readShare === 0 || loadInInstances * (1 - readShare) >= 1) return [];
  const max = getDefinitions(component).replicas?.param.max;
  const sizes = listSizes(replicas, loadInInstances * readShare, max);
  return [proposeValues(design, component, 'replicas', sizes, 'replica reads lag behind writes')];
};

const SHARDING_TRADE_OFF = 'joins and transactions across shards become hard';

/** Splits a relational database, which is the only way to scale its writes beyond one primary. */
export const shardDatabase: Remedy = ({ design, overload }) => {
  if (!isDatabaseOutOfCapacity(overload)) return [];
  return [scaleSetting(design, overload.component, 'shards', overload.loadFactor, SHARDING_TRADE_OFF)];
};

/** Completes a change that works in the simulation only because its machines are unrealistically fast. */
export const relieveOverloadedMachines: Remedy = ({ design, run, trial }) =>
  trial.targetResults.every(({ isMetAsSimulated }) => isMetAsSimulated)
    ? listOverloadedMachines(design, run).map(({ component, cores, neededCores }) =>
        component.kind === 'database'
          ? scaleSetting(design, component, 'shards', neededCores / cores, SHARDING_TRADE_OFF)
          : scaleSetting(design, component, 'instances', neededCores / cores),
      )
    : [];

/** The largest RDS instances of the family that the estimate uses (db.m6g.16xlarge) have this many vCPUs. */
const MAX_DATABASE_CORES = 64;

/** Moves a database that is short of CPU to a larger instance. Instance sizes double. */
export const scaleUpDatabase: Remedy = ({ design, overload }) => {
  if (!isDatabaseOutOfCapacity(overload) || overload.cause !== 'cpu') return [];
  const { component, loadFactor } = overload;
  const cores = Number(component.settings.cores);
  const sizes = listSizes(cores, cores * loadFactor)
    .map((size) => 2 ** Math.ceil(Math.log2(size)))
    .filter((size) => size <= MAX_DATABASE_CORES);
  return [
    proposeValues(
      design,
      component,
      'cores',
      [...new Set(sizes)],
      'vertical scaling ends at the largest instance',
    ),
  ];
};

/** PostgreSQL's default `max_connections`. Beyond it, more connections mostly add contention. */
const MAX_SUGGESTED_CONNECTIONS = 100;

/** Enlarges a connection pool that is too small for a database with capacity to spare. */
export const enlargeConnectionPool: Remedy = ({ design, overload }) => {
  if (!isDatabaseOutOfCapacity(overload)) return [];
  const { component, loadFactor, cause, metrics } = overload;
  if (cause !== 'slots' || (metrics.cpu?.busiest ?? 0) * loadFactor >= 1) return [];
  if (Number(component.settings.connections) * loadFactor > MAX_SUGGESTED_CONNECTIONS) return [];
  const tradeOff = 'it works only while the database has CPU to spare';
  return [scaleSetting(design, component, 'connections', loadFactor, tradeOff, MAX_SUGGESTED_CONNECTIONS)];
};

/** Spreads a hot key over several keys (write sharding), or replaces a skewed partition key with an even one. */
export const splitHotKey: Remedy = ({ design, overload }) => {
  if (!overload) return [];
  const { component, loadFactor } = overload;
  if (!componentKinds[component.kind].stores && component.kind !== 'cache') return [];
  return Object.entries(component.settings).map(([name, value]): ChangeSeries => {
    if (typeof value !== 'object' || !('shares' in value) || component.defaultedSettings.includes(name))
      return [];
    const withKeys = (text: string) =>
      withComponentSettings(design, component, { [name]: parseKeyDistribution(text) });
    const [shape, hotShare, hotKeyCount = 1] = value.text.split(':');
    const noun = name === 'rows' ? 'row' : 'key';
    if (shape === 'hot')
      return listSizes(Number(hotKeyCount), Number(hotKeyCount) * loadFactor).map((count) => ({
        description: `${component.name}: split the hot ${noun} into ${count} ${noun}s`,
        tradeOff: `a read must combine all ${count}, and their writes have no common order`,
        design: withKeys(`hot:${hotShare}:${count}`),
      }));
    // The popularity of rows and of cached keys is a fact about the users, whereas a partition key is a choice.
    if (shape === 'uniform' || name === 'rows' || component.kind === 'cache') return [];
    return [
      {
        description: `${component.name}: choose a partition key that spreads the load evenly`,
        tradeOff: 'queries and ordering by the old key span partitions',
        design: withKeys('uniform'),
      },
    ];
  });
};

/** Evens out a database whose partition key sends one shard more than its share. */
export const rebalanceShards: Remedy = ({ design, overload }) => {
  if (!isDatabaseOutOfCapacity(overload) || !Number(overload.component.settings.hotShard)) return [];
  const { component } = overload;
  return [
    [
      {
        description: `${component.name}: choose a shard key that spreads the load evenly`,
        tradeOff: 'the data must move, and queries by the old key span shards',
        design: withComponentSettings(design, component, { hotShard: 0 }),
      },
    ],
  ];
};
