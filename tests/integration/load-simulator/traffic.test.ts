import { describe, expect, it } from 'vitest';
import { parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { summarizeDesignTrial } from '../../../src/load-simulator/analysis/summary.ts';
import { runMultiSeedDesignTrial } from '../../../src/load-simulator/analysis/trial.ts';
import type { DesignFault } from '../../../src/load-simulator/model/design.ts';
import client, { getClientSettings } from '../../../src/load-simulator/model/kinds/client.ts';
import { simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';
import { formatDesign } from '../../support/design-text.ts';

/** Parses a design that must be fully understood and must keep its meaning when it is formatted. */
function parse(text: string) {
  const { design, diagnostics } = parseRunnableDesign(`Test\n${text}`);
  expect(diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  const formatted = formatDesign(design);
  expect(formatDesign(parseDesign(formatted).design!)).toBe(formatted);
  return design;
}

function run(text: string, seconds = 10, faults: readonly DesignFault[] = []) {
  const metrics = simulateDesign(parse(text), { seed: 1, seconds, faults });
  const get = (name: string) => metrics.components.find((one) => one.name === name)!;
  const users = metrics.clients[0]!;
  return { ...metrics, get, users, getShare: (name: string) => get(name).requestCount / users.sent };
}

const runTrial = (text: string, seconds?: number) =>
  runMultiSeedDesignTrial(parse(text), { seed: 1, seedCount: 1, seconds });

const parseWorkload = (phrases: string) =>
  client.station(
    getClientSettings(parse(`users: client, ${phrases}; api: service; users -> api`).components[0]!),
  ).workload!;

describe('a gateway', () => {
  const FRONT = 'users: client, 200/s; gw: API gateway; orders: service; carts: service; users -> gw';

  it('makes the calls marked `first` on every request and then chooses a route', () => {
    const { getShare } = run(
      `${FRONT}; auth: service; redis: cache; gw -> orders; gw -> auth & redis: first; gw -> carts`,
    );
    for (const name of ['auth', 'redis']) expect(getShare(name)).toBeCloseTo(1, 1);
    for (const name of ['orders', 'carts']) expect(getShare(name)).toBeCloseTo(0.5, 1);
  });

  it('does not route a request that fails its check', () => {
    const { get, users } = run(
      `${FRONT}; guard: service, 100% error rate; gw -> orders & carts; gw -> guard: first`,
    );
    expect([get('orders').requestCount, users.succeeded]).toEqual([0, 0]);
  });

  it('routes by request class', () => {
    const { getShare } = run(`${FRONT}; users: 90% reads; gw -> orders: on writes; gw -> carts: on reads`);
    expect(getShare('orders')).toBeCloseTo(0.1, 1);
    expect(getShare('carts')).toBeCloseTo(0.9, 1);
  });
});

describe('request classes', () => {
  it.each([
    ['90% reads, 10% writes', 0.9],
    ['25% writes', 0.75],
    ['read-only', 1],
    ['write only', 0],
    ['99:1 read/write ratio', 0.99],
  ])('understands %s', (phrases, share) => {
    expect(parseWorkload(phrases).readShare).toBeCloseTo(share);
  });

  it('never serves a write from a cache, and evaluates each class on its own', () => {
    const { runs, targetResults } = runTrial(
      `users: client, 200/s, 70% reads; api: service, exactly 1 ms; hot: cache, 100% hit rate; store: service, exactly 80 ms
      users -> api -> hot; api -> store: on a miss
      p99 for reads < 50 ms; p99 for writes < 50 ms; 99% availability for writes`,
      10,
    );
    expect(runs[0].calls[2]!.firstAttempts / runs[0].clients[0]!.sent).toBeCloseTo(0.3, 1);
    expect(targetResults.map(({ status }) => status)).toEqual(['met', 'missed', 'met']);
  });

  it('leaves undetermined the SLO of a class that nobody sends', () => {
    const { targetResults } = runTrial(
      'users: client, read-only; api: service; users -> api; p99 for writes < 1 s',
      5,
    );
    expect(targetResults[0]!.status).toBe('undetermined');
  });
});

describe('overload', () => {
  const API = 'api: service, 1 instance, concurrency 1, exactly 10 ms';

  it('sheds the lowest priority first, also downstream', () => {
    const { clients } = run(`buyers: client, 50/s, high priority; bots: client, 200/s, low priority
      lb: load balancer; ${API}, shed above 20 waiting; buyers & bots -> lb -> api`);
    expect(clients[0]!.succeeded).toBe(clients[0]!.sent);
    expect(clients[1]!.succeeded / clients[1]!.sent).toBeCloseTo(0.25, 1);
  });

  it('can favor the writes of one client', () => {
    const { users } = run(`users: client, 200/s, 80% reads, prioritize writes; ${API}; users -> api`);
    expect(users.writes!.succeeded).toBe(users.writes!.sent);
    expect(users.reads!.succeeded).toBeLessThan(users.reads!.sent / 2);
  });

  it('keeps its goodput if it sheds by queueing delay', () => {
    const getGoodput = (setting: string) =>
      run(`users: client, 200/s, timeout 300 ms; ${API}${setting}; users -> api`).users.succeeded / 10;
    expect(getGoodput('')).toBe(0);
    expect(getGoodput(', sheds load')).toBeGreaterThan(95);
  });
});

describe('rates and schedules', () => {
  it.each([
    ['50k rps', 50_000],
    ['100M requests per day', 1157],
  ])('understands %s', (phrases, rate) => {
    expect(parseWorkload(phrases).arrivals.rate).toBe(rate);
  });

  it.each([
    ['spike to 10,000/s for 1 min', 20, 80],
    ['10x spike at 60 s for 30 s', 10, 90],
    ['ramps to 5,000/s over 2 min', 10, 140],
    ['peak 3x', 3, 0],
  ])('understands %s', (phrase, maxFactor, endSeconds) => {
    expect(parseWorkload(`500/s, ${phrase}`).schedule).toMatchObject({ maxFactor, endMs: endSeconds * 1000 });
  });

  it('sends the scheduled number of requests', () => {
    const phrases = 'exactly 100/s, ramps to 3x at 2 s over 4 s, 10x spike at 8 s for 1 s';
    // From 1 s to 11 s, the factors add up to 1 + 4 × 2 + 2 × 3 + 10 + 2 × 3.
    expect(parseWorkload(phrases).schedule!.getMeanFactor(1000, 11_000)).toBeCloseTo(3.1);
    expect(run(`users: client, ${phrases}; api: service; users -> api`).users.sent / 3100).toBeCloseTo(1, 2);
  });

  const buildShop = (phrase: string) =>
    `users: client, exactly 20/s${phrase}; gw: API gateway; api: service, 1 instance, concurrency 1, 10 ms; users -> gw -> api; 99% availability`;

  it('runs through a late spike, and leaves the SLO undetermined if the run is cut short', () => {
    const text = buildShop(', 20x spike at 3 min for 10 s');
    expect(runTrial(text).targetResults[0]!.status).toBe('missed');
    expect(runTrial(text, 10).targetResults[0]!.status).toBe('undetermined');
  });

  it.each([', 20x spike for 20 s', ', peak 3x'])('does not bill%s for the whole month', (phrase) => {
    expect(runTrial(buildShop(phrase)).cost.dollars / runTrial(buildShop('')).cost.dollars).toBeCloseTo(1, 1);
  });
});

describe('scatter-gather', () => {
  const buildSearch = (shard: string, call: string) =>
    `users: client, 20/s; search: service, exactly 1 ms; shard: service, 50 instances, ${shard}; users -> search; search -> shard: ${call}`;

  it.each(['50 times, in parallel', 'fan-out 50', 'to all instances'])(
    'sends every call at once for `%s`',
    (call) => {
      const { users, getShare } = run(buildSearch('exactly 10 ms', call), 5);
      expect(users.latency.max).toBeCloseTo(11);
      expect(getShare('shard') / 50).toBeCloseTo(1, 1);
    },
  );

  it('queries each shard of a database once', () => {
    const { users, getShare } = run(`users: client, exactly 10/s, read-only; api: service, exactly 1 ms
      db: database, 8 shards, 1 replica, 1 connection, exactly 10 ms; users -> api; api -> db: to all instances`);
    expect(getShare('db') / 8).toBeCloseTo(1, 1);
    expect(users.latency.max).toBeCloseTo(11);
  });

  it('fails with any one call, unless it waits for only some', () => {
    const getSuccessRate = (call: string) => {
      const { users } = run(buildSearch('2% error rate', call), 40);
      return users.succeeded / users.sent;
    };
    expect(getSuccessRate('fan-out 50')).toBeCloseTo(0.98 ** 50, 1);
    expect(getSuccessRate('fan-out 50, first 40')).toBe(1);
  });
});

describe('pushes and WebSocket gateways', () => {
  const buildChat = (settings: string) =>
    `users: client, 200/s, 1M connections; ws: WebSocket gateway, ${settings}; chat: service; users -> ws -> chat ~> ws -> users`;

  it('delivers to a client without starting a request', () => {
    const { clients, calls } = run(
      'users: client; fans: client; api: service; users -> api -> users; api -> fans',
    );
    expect(clients[0]!.sent / 1000).toBeCloseTo(1, 0);
    expect(clients[1]!.sent).toBe(0);
    expect(calls[2]!.succeeded / clients[0]!.sent).toBeCloseTo(1, 1);
  });

  it('passes each message to the backend once and pushes it once', () => {
    const { users, calls } = run(buildChat('12 instances'));
    for (const call of calls) expect(call.succeeded / users.sent).toBeCloseTo(1, 1);
  });

  it('leaves the SLO undetermined if nothing holds the connections of a client', () => {
    const { targetResults } = runTrial(
      'users: client, 1M connections; api: service; users -> api; p50 < 1 s',
      5,
    );
    expect(targetResults[0]!.status).toBe('undetermined');
  });

  it('refuses the users who do not fit', () => {
    const trial = runTrial(buildChat('4 instances'), 10);
    const { succeeded, sent } = trial.runs[0].clients[0]!;
    expect(succeeded / sent).toBeCloseTo(0.4, 1);
    expect(JSON.stringify(summarizeDesignTrial(trial))).toContain('400,000 of 1,000,000 connections');
  });

  it('reconnects the users of a lost instance at the handshake rate', () => {
    const kill: DesignFault = {
      atMs: 5000,
      durationMs: Number.POSITIVE_INFINITY,
      effect: { kind: 'kill', component: 'ws', instances: 1 },
    };
    // Half a million users reconnect in 10 s, so on average a quarter of all messages fail during that time.
    const { users } = run(buildChat('2 instances, 1M connections per instance, handshakes 50,000/s'), 20, [
      kill,
    ]);
    expect((users.sent - users.succeeded) / 2000).toBeCloseTo(0.25, 1);
  });
});
