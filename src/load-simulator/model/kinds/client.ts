import { arrivalsParam, booleanParam, numberParam } from '@quorum/sim';
import { type ComponentSettingValues, defineComponentKind } from '../kind.ts';
import { NORMAL_PRIORITY } from '../mechanisms/station.ts';
import { TrafficSchedule } from '../mechanisms/traffic-schedule.ts';
import { defineOpenConnectionsSetting, defineResponseSizeSetting } from './shared.ts';
import {
  definePhraseSetting,
  parseClassShare,
  parseFavoredClass,
  parsePeak,
  parsePriority,
  parseRamp,
  parseSpike,
  type StatedLoad,
  type StatedLoadChange,
} from './traffic-phrases.ts';

const TRAFFIC_SETTINGS = {
  reads: definePhraseSetting(
    '90% reads',
    'the share of reads, also written as `read-only` or `100:1 read/write ratio` (if you omit it, requests have no class)',
    (text) => parseClassShare(text, 'read'),
  ),
  writes: definePhraseSetting(
    '10% writes',
    'the share of writes, which are never cache hits, also written as `write-only`',
    (text) => parseClassShare(text, 'write'),
  ),
  priority: definePhraseSetting(
    'high priority',
    'the priority in every wait queue: critical (`priority 0`), high (1), normal (2, the default) or low (3, and so on up to 9)',
    parsePriority,
  ),
  prioritizedClass: definePhraseSetting(
    'prioritize writes',
    'serves that class of this client’s requests before the other',
    parseFavoredClass,
  ),
  spike: definePhraseSetting(
    'spike to 10x at 20 s for 1 min',
    'a temporary multiple or rate, such as `10,000/s`, also written as `10x spike for 30 s` (both times are optional and default to the values shown)',
    parseSpike,
  ),
  ramp: definePhraseSetting(
    'ramps to 5x at 20 s over 1 min',
    'a linear change to a multiple or rate that then stays',
    parseRamp,
  ),
  peak: definePhraseSetting(
    'peak 3x',
    'the daily peak as a multiple or rate, at which the whole run takes place (the cost uses the average rate)',
    parsePeak,
  ),
  connections: defineOpenConnectionsSetting(
    'the number of connections that it keeps open to a WebSocket gateway',
  ),
} as const;

type TrafficSettings = ComponentSettingValues<typeof TRAFFIC_SETTINGS>;

const client = defineComponentKind({
  id: 'client',
  title: 'Client',
  description: 'Users or programs that send requests at a given rate, without waiting for earlier responses.',
  aliases: [
    'people',
    'traffic',
    'user',
    'users',
    'browser',
    'app',
    'mobile',
    'customer',
    'visitor',
    'device',
    'sensor',
  ],
  settings: {
    requestRate: {
      // A rate that is too high to simulate still parses. The static checks report it.
      param: arrivalsParam({ description: 'the request rate', default: 'poisson:100', max: 1e12 }),
      phrase: '#',
    },
    timeout: {
      param: numberParam({
        description: 'how long the client waits for a response',
        unit: 'ms',
        default: 10_000,
        min: 1,
        max: 3_600_000,
      }),
      phrase: 'timeout #',
    },
    choosesOneCall: {
      param: booleanParam({
        description:
          'each request makes just one of the client’s calls, weighted by their percentages (if you omit it, it makes all of them in order)',
        default: false,
      }),
      phrase: 'one call per request',
    },
    responseSize: defineResponseSizeSetting(
      0,
      'the size of the responses that it downloads (0 uses the size that the design returns)',
    ),
    ...TRAFFIC_SETTINGS,
  },
  sizeSetting: 'responseSize',
  findIneffectiveSettings: ({ reads, writes }) => ({
    ...(reads !== 0 &&
      writes !== 0 &&
      Math.abs(reads.amount + writes.amount - 1) > 0.001 && {
        writes: 'the shares of reads and writes do not add up to 100%',
      }),
  }),
  station: (settings) => ({
    isManaged: true,
    choosesOneCall: settings.choosesOneCall,
    workload: {
      arrivals: settings.requestRate,
      timeoutMs: settings.timeout,
      readShare: getReadShare(settings),
      priorities: getPriorities(settings),
      schedule: createSchedule(settings, settings.requestRate.rate),
    },
  }),
});

export default client;

/** Returns the typed settings of a component whose kind is `client`. */
export const getClientSettings = ({ settings }: { readonly settings: object }) =>
  settings as ComponentSettingValues<typeof client.settings>;

/** Returns the share of requests (0 to 1) that are reads, or `undefined` if nothing implies one. */
export function getReadShare({ reads, writes }: TrafficSettings): number | undefined {
  if (reads !== 0) return reads.amount;
  return writes === 0 ? undefined : 1 - writes.amount;
}

function getPriorities({
  priority,
  prioritizedClass,
}: TrafficSettings): readonly [reads: number, writes: number] {
  const level = priority === 0 ? NORMAL_PRIORITY : priority.amount;
  if (prioritizedClass === 0) return [level, level];
  // Half a level puts the favored class ahead of the other without overtaking more important clients.
  return prioritizedClass.operation === 'reads' ? [level - 0.5, level] : [level, level - 0.5];
}

function createSchedule(
  { spike, ramp, peak }: TrafficSettings,
  baseRate: number,
): TrafficSchedule | undefined {
  if (spike === 0 && ramp === 0 && peak === 0) return undefined;
  const getFactor = ({ amount, isMultiple }: StatedLoad) => (isMultiple ? amount : amount / baseRate);
  const toChange = (change: StatedLoadChange | 0) =>
    change === 0
      ? undefined
      : { factor: getFactor(change), atMs: change.atMs, durationMs: change.durationMs };
  return new TrafficSchedule({
    peak: peak === 0 ? 1 : getFactor(peak),
    ramp: toChange(ramp),
    spike: toChange(spike),
  });
}
