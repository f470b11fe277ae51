import { describe, expect, it } from 'vitest';
import { runStaticDesignChecks } from '../../../src/load-simulator/analysis/static-checks.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { Design, DesignFault } from '../../../src/load-simulator/model/design.ts';
import type { ComponentSetting } from '../../../src/load-simulator/model/kind.ts';
import {
  type ComponentKindId,
  componentKinds,
  listIneffectiveSettings,
} from '../../../src/load-simulator/model/kinds/index.ts';
import { DESIGN_CALL_SETTINGS } from '../../../src/load-simulator/text/call.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';
import { formatSettingPhrase } from '../../../src/load-simulator/text/phrases.ts';
import { createCall, createComponent, createDesign } from '../../support/design.ts';

type RawSettings = Readonly<Record<string, string | number>>;

/** Serializes everything that a user sees of a run: its metrics, its target results and its cost. */
function captureVisibleResults(testDesign: Design, killedComponent: string): string {
  const fault: DesignFault = {
    atMs: 20_000,
    durationMs: Number.POSITIVE_INFINITY,
    effect: { kind: 'kill', component: killedComponent, instances: 1 },
  };
  const { runs, targetResults, cost } = runMultiSeedDesignTrial(testDesign, {
    seed: 1,
    seedCount: 1,
    seconds: 80,
    faults: [fault],
  });
  const { clients, calls, components } = runs[0]!;
  const componentResults = components.map(({ billableUsage: _, ...one }) => one);
  return JSON.stringify([clients, calls, componentResults, targetResults, cost.dollars]);
}

/** These base settings load each kind enough for all of its settings to matter. */
const BASE_SETTINGS: Partial<Record<ComponentKindId, RawSettings>> = {
  gateway: { concurrency: 1, processingTime: 'exp:40' },
  websocket: { concurrency: 1, processingTime: 'exp:40' },
  service: { concurrency: 1, processingTime: 'exp:40', maxInstances: 10 },
  database: { connections: 1, processingTime: 'exp:40', replicas: 1 },
  dynamodb: { capacity: 'provisioned', writes: 10, reads: 20 },
  kafka: { partitions: 2 },
  processor: { window: 10_000 },
  lambda: { concurrency: 5 },
  external: { limit: 50 },
};
/** Some settings matter only in combination with others. The keys are the kind and the setting name. */
const PREREQUISITES: Readonly<Record<string, RawSettings>> = {
  'gateway limit': { concurrency: 100 },
  'websocket maxConnections': { connections: 200_000 },
  'websocket handshakes': { connections: 50_000 },
  'gateway responseSize': { queue: 0 },
  'service responseSize': { queue: 0 },
  'cache failover': { replicas: 1 },
  'database hotShard': { shards: 2 },
  'service targetUtilization': { startupTime: 1000 },
  'cache keys': { ttl: 1000 },
  'cache distinct': { ttl: 1000 },
  'dynamodb keys': { itemSize: 50, writeShare: 1, writes: 6000 },
  'service maxInstances': { startupTime: 1000 },
  'queue retention': { visibilityTimeout: 65_000 },
  'queue brokers': { capacity: 40 },
  'dynamodb isNew': { capacity: 'on-demand', itemSize: 100, writeShare: 1 },
  'dynamodb quota': { capacity: 'on-demand', writeShare: 1 },
  'stream keys': { shards: 4 },
  's3 prefixes': { writeShare: 1 },
};
/**
 * These values replace the automatic ones where values near the default make no difference in a short run.
 */
const CONTRASTING_VALUES: Readonly<Record<string, readonly [number, number]>> = {
  timeout: [50, 3000],
  limit: [20, 1000],
  startupTime: [1000, 20_000],
  detectionDelay: [1000, 20_000],
  failover: [1000, 20_000],
  maxInstances: [3, 10],
  ttl: [1000, 20_000],
  window: [0, 10_000],
  entries: [10, 1000],
  quota: [10, 1000],
  'queue retention': [60_000, 600_000],
  'websocket connections': [1000, 500_000],
};

function getTestValues(
  kind: ComponentKindId,
  name: string,
  { param, phrase }: ComponentSetting<unknown>,
): readonly (string | number)[] {
  const { type, unit, min = 0, max = Number.POSITIVE_INFINITY } = param;
  if (type === 'phrase') return ['', phrase];
  if (type === 'flag') return ['off', 'on'];
  if (type === 'choice') return param.choices!;
  if (type === 'skew') return ['uniform', 'hot:0.9'];
  if (type === 'arrivals') return ['poisson:20', 'poisson:60'];
  if (type === 'distribution') return ['exp:3', 'exp:60'];
  if (unit === 'share') return [0.2, 0.7];
  const defaultValue = Number(param.default);
  return (
    CONTRASTING_VALUES[`${kind} ${name}`] ??
    CONTRASTING_VALUES[name] ?? [
      Math.max(min, Math.floor(defaultValue / 3)),
      Math.min(max, defaultValue * 2 + 1),
    ]
  );
}

/** Builds a design with a client in front of the component and a slow, flaky service behind it. */
function buildDesignAround(kind: ComponentKindId, settings: RawSettings): Design {
  const it = createComponent('it', kind, settings);
  const slow = createComponent('slow', 'service', {
    instances: 3,
    concurrency: 1,
    processingTime: 'exp:35',
    errors: 0.05,
  });
  const people = createComponent('people', 'client', { requestRate: 'poisson:100', timeout: 3000 });
  const last = componentKinds[kind].stores === 'data' ? [] : [createCall('it', 'slow')];
  if (kind === 'balancer' || kind === 'dns') {
    // A router needs several endpoints, of which the last is the nearest.
    const west = { zone: 'Region us-west-2' };
    const others = [
      createComponent('far', 'service', {}, { zone: 'Region eu-west-1' }),
      createComponent('near', 'service', {}, west),
    ];
    return createDesign(
      [
        { ...people, ...west },
        it,
        kind === 'dns' ? createComponent('slow', 'service', { instances: 1 }) : slow,
        ...others,
      ],
      [createCall('people', 'it'), ...last, ...others.map(({ name }) => createCall('it', name))],
    );
  }
  // A stream processor recovers only if it can replay its input.
  if (kind === 'processor')
    return createDesign(
      [people, createComponent('log', 'kafka'), it, slow],
      [createCall('people', 'log'), createCall('log', 'it'), ...last],
    );
  return kind === 'client'
    ? createDesign([it, slow, createComponent('other', 'service')], [...last, createCall('it', 'other')])
    : createDesign([people, it, slow], [createCall('people', 'it'), ...last]);
}

/** These client settings act through the parser or against other clients, so they are tested as text. */
const WRITTEN_CLIENT_SETTINGS: Readonly<Record<string, readonly [string, string]>> = {
  priority: ['20/s', '20/s, high priority'],
  prioritizedClass: ['20/s, 50% reads', '20/s, 50% reads, prioritize writes'],
  connections: ['20/s', '20/s, 1M connections'],
};

describe('every setting has a visible effect', () => {
  it.each(Object.entries(WRITTEN_CLIENT_SETTINGS))('on a client’s %s', (_name, variants) => {
    const [first, second] = variants.map((phrases) =>
      captureVisibleResults(
        parseDesign(`it: client, ${phrases}; others: client, 20/s; ws: websocket; slow: service, concurrency 1, 40 ms
it & others -> ws -> slow`).design!,
        'slow',
      ),
    );
    expect(first).not.toBe(second);
  });

  it.each(Object.keys(componentKinds) as ComponentKindId[])('on a %s', { tags: 'slow' }, (kind) => {
    const killedComponent = [
      'kafka',
      'processor',
      'gateway',
      'websocket',
      'service',
      'cache',
      'database',
    ].includes(kind)
      ? 'it'
      : 'slow';
    const ineffective = Object.entries<ComponentSetting<unknown>>(componentKinds[kind].settings).filter(
      ([name, setting]) => {
        if (kind === 'client' && name in WRITTEN_CLIENT_SETTINGS) return false;
        // A stream keeps records for at least a day, which only the long run in `mutants.test.ts` outlasts.
        if (kind === 'stream' && name === 'retention') return false;
        const runs = getTestValues(kind, name, setting).map((value) =>
          captureVisibleResults(
            buildDesignAround(kind, {
              ...BASE_SETTINGS[kind],
              ...PREREQUISITES[`${kind} ${name}`],
              [name]: value,
            }),
            killedComponent,
          ),
        );
        return new Set(runs).size < runs.length;
      },
    );
    expect(ineffective.map(([name]) => name)).toEqual([]);
  });

  it('on a call', { tags: 'slow' }, () => {
    const parseWithCallSettings = (phrases: string) =>
      parseDesign(`people: client, 100/s, 50% reads
shop: service, 2 instances
fast: service
slow: service, 3 instances, concurrency 1, 25 ms, 5% error rate
known: cache
people -> shop
shop -> known
shop -> fast
shop -> slow: ${phrases}`).design!;
    const prerequisites: Readonly<Record<string, string>> = {
      backoff: '3 retries, ',
      requiredResponses: 'fan-out 3, ',
      budget: '3 retries, ',
      openDurationMs: 'circuit breaker at 5%, ',
      failureThreshold: 'circuit breaker, ',
      breaker: 'timeout 10 ms, ',
      idempotent: 'timeout 20 ms, 1 retry, ',
    };
    const testValues: Readonly<Record<string, number>> = {
      share: 0.5,
      times: 2,
      fanOut: 2,
      timeout: 30,
      retries: 2,
      backoff: 400,
      failureThreshold: 0.1,
      openDurationMs: 20_000,
      bulkhead: 1,
      budget: 0.01,
    };
    const ineffective = Object.entries<ComponentSetting<unknown>>(DESIGN_CALL_SETTINGS).filter(
      ([name, setting]) => {
        const phrase = formatSettingPhrase(setting, testValues[name] ?? Number(setting.param.default));
        const other = prerequisites[name] ?? '';
        return (
          captureVisibleResults(parseWithCallSettings(`${other}${phrase}`), 'fast') ===
          captureVisibleResults(parseWithCallSettings(other), 'fast')
        );
      },
    );
    expect(ineffective.map(([name]) => name)).toEqual([]);
  });
});

describe('settings that have no effect in combination', () => {
  const CASES: Readonly<Record<string, readonly [line: string, expectedMessage: RegExp]>> = {
    'a hit ratio combined with a cache size': [
      'cache, 80% hit rate, 500 entries',
      /`80% hit rate` has no effect .* 500 entries/,
    ],
    'a scaling limit below the instance count': [
      'service, 4 instances, scales to 3',
      /`scales to 3` has no effect .* starts with 4/,
    ],
    'a startup time without autoscaling': ['service, ready after 1 min', /add `scales to 20`/],
    'replication lag without replicas': [
      'database, replication lag 2 s',
      /`replication lag 2 s` has no effect .* \(add `1 replica`/,
    ],
    'a failover without a standby': ['database, no standby, failover in 5 s', /no standby to fail over to/],
  };
  it.each(Object.entries(CASES))('reports %s with its line number', (_name, [line, expectedMessage]) => {
    const { design: built } = parseDesign(`people: client, 50/s\nit: ${line}\npeople -> it`);
    expect(runStaticDesignChecks(built!)).toEqual([
      {
        line: 2,
        message: expect.stringMatching(expectedMessage),
        isBlocking: false,
        suggestion: expect.stringMatching(/^it: /),
      },
    ]);
    expect(Object.keys(listIneffectiveSettings(built!.components[1]!))).not.toEqual([]);
  });

  it('write units imply a provisioned table', () => {
    const { design: built, diagnostics } = parseDesign(
      'people: client\ntable: DynamoDB, 50 write units\npeople -> table',
    );
    expect(built!.components[1]!.settings).toMatchObject({ capacity: 'provisioned', writes: 50 });
    expect(diagnostics.map(({ message }) => message)).toContain(
      '`table` is assumed to be `provisioned` because it specifies write units.',
    );
  });
});
