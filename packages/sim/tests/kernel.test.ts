import {
  broadcast,
  createRandomStream,
  createRunConfig,
  defineScenario,
  intParam,
  type Protocol,
  parseArrivals,
  parseDistribution,
  type Scenario,
  type ScenarioPreset,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  simulate,
} from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { describe, expect, it } from 'vitest';

type TestMessage = { type: 'Ping'; n: number } | { type: 'Pong'; n: number };
interface State {
  readonly got: number;
  readonly saved: number;
}

/** Every node pings every other node every 10 ms, and replies with a pong once its count is on disk. */
const pinger: Protocol<State, TestMessage, 'tick'> = {
  start: (_, disk) => [
    { got: 0, saved: (disk as number | undefined) ?? 0 },
    setStateLabel('running', disk === undefined ? 'first boot' : `found ${disk}`),
    setTimer('tick', 10_000),
  ],
  onMessage: {
    Ping: (state, message, from) => [
      { ...state, saved: state.saved + 1 },
      saveToDisk(state.saved + 1, 2_000),
      send(from, { type: 'Pong', n: message.n }),
    ],
    Pong: (state) => [{ ...state, got: state.got + 1 }],
  },
  onTimer: {
    tick: (state, ctx) => [
      state,
      ...broadcast(ctx.peers, { type: 'Ping' as const, n: ctx.clockUs }),
      setTimer('tick', 10_000),
    ],
  },
};

const createPingScenario = (
  presets: Record<string, ScenarioPreset<{ nodes: ReturnType<typeof intParam> }>>,
): Scenario =>
  defineScenario({
    id: 'pings',
    title: 'Pings',
    summary: 'Pings',
    topic: 'clocks',
    sources: [],
    params: { nodes: intParam({ description: 'how many', min: 1, max: 9, default: 2 }) },
    presets,
    roles: { node: pinger },
    actors: (p) => Array.from({ length: p.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'node' })),
    durationMs: () => 100,
    network: () => ({ latency: parseDistribution('fixed:1') }),
    properties: {},
    mutants: {},
    metrics: { got: { unit: '', description: 'pongs n1 got' } },
    createMetricsCollector: () => ({ end: (world) => ({ got: world.getState('node')?.got ?? -1 }) }),
    presentation: { lanes: ['node'], states: {}, messages: {}, headline: () => 'pings' },
  });

const EMPTY_PRESET = { title: '', description: '' };
const runPings = (preset: Omit<ScenarioPreset<never>, 'title' | 'description'>, overrides = {}) => {
  const pingScenario = createPingScenario({ only: { ...EMPTY_PRESET, ...preset } });
  return simulate(pingScenario, createRunConfig(pingScenario, 'only', overrides));
};

describe('kernel', () => {
  it('replies only after the disk write, and loses both in a crash', () => {
    const faultFree = runPings({});
    // Pings at 10 to 90 ms are answered 1 + 2 + 1 ms later. The ping at 100 ms is too late.
    expect(faultFree.metrics.got).toBe(9);
    const crashed = runPings({
      faults: [
        { at: 12, fault: 'crash', nodes: ['n2'] },
        { at: 55, fault: 'restart', nodes: ['@crashed'] },
      ],
    });
    // Node n2 crashes during its first write (11 to 13 ms), so it sends no pong and restarts with an empty
    // disk.
    expect(crashed.events.find((e) => e.kind === 'state' && e.at === 55_000)).toMatchObject({
      detail: 'first boot',
    });
    expect(crashed.metrics.got).toBe(4);
  });

  it("finishes all of a handler's writes before those of the next handler", () => {
    const writer: typeof pinger = {
      ...pinger,
      start: (_, disk) => [
        { got: 0, saved: 0 },
        setStateLabel('running', `found ${disk}`),
        setTimer('tick', 0),
      ],
      onTimer: {
        tick: (state) =>
          state.saved === 0
            ? [{ ...state, saved: 2 }, setTimer('tick', 1000), saveToDisk(1, 2000), saveToDisk(2, 2000)]
            : [state, saveToDisk(3, 2000)],
      },
    };
    const faults = [
      { at: 50, fault: 'crash', nodes: ['n1'] },
      { at: 60, fault: 'restart', nodes: ['n1'] },
    ] as const;
    const scenario = {
      ...createPingScenario({ only: { ...EMPTY_PRESET, faults } }),
      roles: { node: writer },
    };
    const { events } = simulate(scenario, createRunConfig(scenario));
    expect(events.find((e) => e.kind === 'state' && e.at === 60_000)).toMatchObject({ detail: 'found 3' });
  });

  it.each([
    ['crash', [{ at: 0, fault: 'crash', nodes: ['n2'] }], 0],
    [
      'partition and heal',
      [
        { at: 5, fault: 'partition', groups: [['n1'], ['@rest']] },
        { at: 55, fault: 'heal' },
      ],
      4,
    ],
    ['one-way cut: the pong cannot come back', [{ at: 0, fault: 'cut', from: ['n2'], to: ['n1'] }], 0],
    ['total loss', [{ at: 0, fault: 'loss', rate: 1 }], 0],
    ['duplication doubles both ways', [{ at: 0, fault: 'duplicate', rate: 1 }], 36],
    [
      'pause: what came is done on resuming',
      [
        { at: 5, fault: 'pause', nodes: ['n2'] },
        { at: 85, fault: 'resume', nodes: ['@paused'] },
      ],
      7,
    ],
    ['silence', [{ at: 0, fault: 'byzantine', nodes: ['n2'], behavior: 'silent' }], 0],
    ['a fast oscillator', [{ at: 0, fault: 'clock', nodes: ['n1'], driftPpm: 1_000_000 }], 18],
    ['slow link', [{ at: 0, fault: 'delay', delay: 'fixed:60' }], 0],
  ] as const)('%s', (_, faults, got) => {
    expect(runPings({ faults }).metrics.got).toBeGreaterThanOrEqual(Math.max(0, got - 1));
    expect(runPings({ faults }).metrics.got).toBeLessThanOrEqual(got + 1);
  });

  it('is deterministic for a seed and differs between seeds', () => {
    const lossy = { faults: [{ at: 0, fault: 'loss' as const, rate: 0.5 }] };
    const serializeTrace = (seed: number) => JSON.stringify(runPings(lossy, { seed }).events);
    expect(serializeTrace(7)).toBe(serializeTrace(7));
    expect(serializeTrace(7)).not.toBe(serializeTrace(8));
  });

  it('an injected fault does not change earlier events', () => {
    const before = runPings({}, { seed: 3 });
    const after = runPings({}, { seed: 3, interventions: [{ atUs: 41_000, fault: 'crash', nodes: ['n2'] }] });
    const fault = after.events.findIndex((e) => e.kind === 'fault');
    expect(after.events.slice(0, fault)).toEqual(before.events.slice(0, fault));
    expect(after.events.slice(fault + 1)).not.toEqual(before.events.slice(fault));
  });

  it('stops at its limits and reports it', () => {
    const pingScenario = createPingScenario({ only: EMPTY_PRESET });
    expect(simulate(pingScenario, createRunConfig(pingScenario), { stepLimit: 5 }).truncationReason).toMatch(
      /stopped after 5 steps/,
    );
    expect(simulate(pingScenario, createRunConfig(pingScenario), { traceLimit: 5 })).toMatchObject({
      truncationReason: expect.stringMatching(/truncated after 5 events/),
      metrics: { got: 9 },
    });
  });

  it.each([
    [{ preset: 'onyl' }, /Did you mean only/],
    [{ settings: { node: '3' } }, /Did you mean nodes/],
    [{ settings: { nodes: '1000000' } }, /nodes must be a whole number from 1 to 9; got `1000000`/],
    [{ settings: { nodes: '2.5' } }, /whole number/],
    [{ seed: -1 }, /seed must be a whole number/],
    [{ settings: { faults: 'crash:n7:10' } }, /Unknown node `n7`.*n1, n2/],
    [{ settings: { faults: 'crsh:n1:10' } }, /did you mean crash/],
    [{ settings: { faults: 'crash:n1:soon' } }, /number of milliseconds/],
    [{ settings: { faults: 'partition:n1:10' } }, /two groups/],
    [{ settings: { faults: 'clock:n1+0x-1000000:10' } }, /drift must be from -900000 to 9000000 ppm/],
    [{ mutant: 'evil' }, /no buggy variant `evil`/],
  ])('rejects %j', (overrides, message) => {
    const pingScenario = createPingScenario({ only: EMPTY_PRESET });
    expect(() => simulate(pingScenario, { ...createRunConfig(pingScenario), ...overrides } as never)).toThrow(
      InvalidInputError,
    );
    expect(() => simulate(pingScenario, { ...createRunConfig(pingScenario), ...overrides } as never)).toThrow(
      message,
    );
  });
});

describe('random distributions', () => {
  it.each([
    'fixed:5',
    'uniform:1.5:3.5',
    'exp:10',
    'normal:10:2',
    'lognormal:2:0.5',
    'pareto:2:4',
    'mix:0.9*exp:2+0.1*fixed:50',
    'mix:0.5*fixed:9+0.5*uniform:4:6',
  ])('%s has its declared mean and minimum', (text) => {
    const sampler = parseDistribution(text);
    const random = createRandomStream(1, text);
    let sum = 0;
    let minimum = Number.POSITIVE_INFINITY;
    for (let i = 0; i < 200_000; i++) {
      const drawn = sampler.sample(random);
      sum += drawn;
      minimum = Math.min(minimum, drawn);
    }
    expect(minimum).toBeGreaterThanOrEqual(sampler.min);
    expect(sum / 200_000 / sampler.mean).toBeCloseTo(1, 1);
    expect(parseDistribution(sampler.text).text).toBe(sampler.text);
  });

  it.each(['constant:100', 'poisson:100', 'burst:100:5:2'])('%s arrives at its rate', (text) => {
    const process = parseArrivals(text);
    const next = process.start(createRandomStream(1, text));
    let us = 0;
    for (let i = 0; i < 50_000; i++) us += next()!;
    expect(50_000 / (us / 1e6) / process.rate).toBeCloseTo(1, 1);
  });

  it.each([
    '',
    'fixed',
    'fixed:-1',
    'uniform:3:1',
    'exp:abc',
    'mix:0.5*exp:2',
    'mix:0.5*mix:1*exp:1+0.5*exp:1',
    'beta:1:2',
    'pareto:0:1',
    'fixed:1e12',
  ])('rejects the distribution `%s` and shows valid examples', (text) =>
    expect(() => parseDistribution(text, 'latency')).toThrow(/Invalid latency .*Examples: fixed:5/),
  );
  it.each(['poisson:0', 'poisson:1000000000', 'trace:/etc/passwd', 'burst:1', 'often'])(
    'rejects the arrival process `%s`',
    (text) => expect(() => parseArrivals(text)).toThrow(InvalidInputError),
  );
});
