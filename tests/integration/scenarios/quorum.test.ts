import { createRunConfig, simulate, simulateSeeds } from '@quorum/sim';
import { exploreStateSpace } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import quorum from '../../../scenarios/quorum/scenario.ts';

/**
 * An independent implementation of the WARS model that does not use the simulator. A write commits at the
 * w-th smallest W+A. A read that starts t later takes the r smallest R+S, and it is stale if and only if it
 * reached each of those replicas before the write did (Bailis et al., VLDB 2012, §5.1).
 */
type Draw = (rng: () => number) => number;
const exp =
  (mean: number): Draw =>
  (rng) =>
    -mean * Math.log(rng());
const pareto =
  (scale: number, shape: number): Draw =>
  (rng) =>
    scale / rng() ** (1 / shape);
const uniform =
  (low: number, high: number): Draw =>
  (rng) =>
    low + (high - low) * rng();
const mix =
  (share: number, a: Draw, b: Draw): Draw =>
  (rng) =>
    rng() < share ? a(rng) : b(rng);

/** Creates Marsaglia's xorshift32, which is deliberately not the generator that the simulator uses. */
function createXorshiftRng(seed: number): () => number {
  let x = seed;
  return () => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return ((x >>> 0) + 0.5) / 4294967296;
  };
}

interface WarsModel {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly legs: readonly [Draw, Draw, Draw, Draw];
  readonly t: number;
}

function estimateByMonteCarlo({ n, r, w, legs: [W, A, R, S], t }: WarsModel, trials: number) {
  const rng = createXorshiftRng(20120827);
  const sum = { fresh: 0, write_ms: 0, read_ms: 0 };
  for (let trial = 0; trial < trials; trial++) {
    const writeArrivals = Array.from({ length: n }, () => W(rng));
    const commit = writeArrivals.map((at) => at + A(rng)).sort((a, b) => a - b)[w - 1]!;
    const answers = writeArrivals
      .map((arrived) => {
        const readArrival = R(rng);
        return { total: readArrival + S(rng), fresh: commit + t + readArrival >= arrived };
      })
      .sort((a, b) => a.total - b.total)
      .slice(0, r);
    if (answers.some((answer) => answer.fresh)) sum.fresh++;
    sum.write_ms += commit;
    sum.read_ms += answers.at(-1)!.total;
  }
  return { fresh: sum.fresh / trials, write_ms: sum.write_ms / trials, read_ms: sum.read_ms / trials };
}

const RUNS = 2000;
/**
 * The tolerance is four combined standard errors of a proportion near 0.5. About one seed in 15,000 would
 * exceed it.
 */
const TOLERANCE = 4 * Math.sqrt(0.25 / RUNS + 0.25 / 40_000);

const toSettings = (model: { n: number; r: number; w: number; legs: readonly string[]; t: number }) => ({
  n: String(model.n),
  r: String(model.r),
  w: String(model.w),
  writeLatency: model.legs[0]!,
  ackLatency: model.legs[1]!,
  readLatency: model.legs[2]!,
  replyLatency: model.legs[3]!,
  readAfter: String(model.t),
});

const simulateModel = (model: Parameters<typeof toSettings>[0], runs = RUNS) =>
  simulateSeeds(
    quorum,
    { ...createRunConfig(quorum, 'r1w1', { settings: toSettings(model) }), seed: 1 },
    runs,
  ).metrics;

const ssd = mix(0.9122, pareto(0.235, 10), exp(0.602));
const ssdText = 'mix:0.9122*pareto:0.235:10+0.0878*exp:0.602';
const disk = mix(0.38, pareto(1.05, 1.51), exp(5.464));
const diskText = 'mix:0.38*pareto:1.05:1.51+0.62*exp:5.464';

describe('P(fresh) at t after the commit', () => {
  it.each([
    {
      n: 3,
      r: 1,
      w: 1,
      t: 0,
      draws: [exp(20), exp(4), exp(4), exp(4)],
      legs: ['exp:20', 'exp:4', 'exp:4', 'exp:4'],
    },
    {
      n: 3,
      r: 1,
      w: 1,
      t: 12,
      draws: [exp(20), exp(4), exp(4), exp(4)],
      legs: ['exp:20', 'exp:4', 'exp:4', 'exp:4'],
    },
    {
      n: 3,
      r: 2,
      w: 1,
      t: 3,
      draws: [exp(20), exp(2), exp(6), exp(1)],
      legs: ['exp:20', 'exp:2', 'exp:6', 'exp:1'],
    },
    {
      n: 5,
      r: 1,
      w: 3,
      t: 0,
      draws: [uniform(5, 60), exp(3), uniform(1, 9), exp(5)],
      legs: ['uniform:5:60', 'exp:3', 'uniform:1:9', 'exp:5'],
    },
    {
      n: 5,
      r: 2,
      w: 2,
      t: 2,
      draws: [pareto(2, 1.5), uniform(0, 2), exp(2), exp(2)],
      legs: ['pareto:2:1.5', 'uniform:0:2', 'exp:2', 'exp:2'],
    },
    { n: 3, r: 1, w: 1, t: 0, draws: [disk, ssd, ssd, ssd], legs: [diskText, ssdText, ssdText, ssdText] },
    {
      n: 3,
      r: 1,
      w: 1,
      t: 10,
      draws: [disk, ssd, ssd, ssd],
      legs: [diskText, ssdText, ssdText, ssdText],
    },
    { n: 3, r: 1, w: 2, t: 1, draws: [disk, ssd, ssd, ssd], legs: [diskText, ssdText, ssdText, ssdText] },
  ] as const)('n=$n r=$r w=$w t=$t, W $legs.0', { tags: 'slow' }, ({ draws, ...model }) => {
    const expected = estimateByMonteCarlo({ ...model, legs: draws }, 40_000);
    const result = simulateModel(model);
    expect(Math.abs(result.fresh!.mean - expected.fresh)).toBeLessThan(TOLERANCE);
    if (model.legs[0].startsWith('exp')) {
      expect(result.write_ms!.mean / expected.write_ms).toBeCloseTo(1, 1);
      expect(result.read_ms!.mean / expected.read_ms).toBeCloseTo(1, 1);
    }
  });
});

describe('P(fresh) where the expected value is known', () => {
  // The paper reports these values for N=3, R=W=1 (§5.3): 97.4% and 43.9% immediately, and 92.5% after 10 ms.
  it.each([
    ['lnkd-ssd', '0', 0.974],
    ['lnkd-disk', '0', 0.439],
    ['lnkd-disk', '10', 0.925],
  ])('%s after %s ms matches the published value', { tags: 'slow' }, (preset, readAfter, published) => {
    const { metrics } = simulateSeeds(
      quorum,
      { ...createRunConfig(quorum, preset, { settings: { readAfter } }), seed: 1 },
      RUNS,
    );
    expect(Math.abs(metrics.fresh!.mean - published)).toBeLessThan(TOLERANCE);
  });

  // If W is exponential and the other delays are zero, each remaining replica receives the write at the same
  // rate, and the read set is independent of the write set. So P(stale) = C(n-w, r) / C(n, r) · e^(-r t /
  // mean).
  it.each([
    { n: 3, r: 1, w: 1, t: 0 },
    { n: 3, r: 1, w: 1, t: 10 },
    { n: 3, r: 1, w: 2, t: 5 },
    { n: 5, r: 2, w: 2, t: 4 },
  ])('n=$n r=$r w=$w t=$t matches the closed form for an exponential W', { tags: 'slow' }, (model) => {
    const countCombinations = (from: number, take: number): number =>
      take === 0 ? 1 : (from / take) * countCombinations(from - 1, take - 1);
    const stale =
      (countCombinations(model.n - model.w, model.r) / countCombinations(model.n, model.r)) *
      Math.exp((-model.r * model.t) / 20);
    const result = simulateModel({ ...model, legs: ['exp:20', 'fixed:0', 'fixed:0', 'fixed:0'] });
    expect(Math.abs(result.fresh!.mean - (1 - stale))).toBeLessThan(TOLERANCE);
  });

  it.each([
    [1, 1, 1],
    [2, 1, 2],
    [3, 2, 2],
    [3, 1, 3],
    [5, 3, 3],
    [7, 5, 3],
  ])('n=%i r=%i w=%i: the quorums overlap, so every read is fresh', (n, r, w) => {
    const result = simulateModel({ n, r, w, t: 0, legs: [diskText, ssdText, 'exp:1', 'exp:5'] }, 300);
    expect(result.fresh).toMatchObject({ mean: 1, min: 1 });
  });
});

describe('presets', () => {
  const runPreset = (preset: string, changes: Record<string, string> = {}) =>
    simulate(quorum, createRunConfig(quorum, preset, { settings: changes }));
  const listViolations = (preset: string, changes?: Record<string, string>) =>
    runPreset(preset, changes)
      .verdicts.filter((v) => !v.holds)
      .map((v) => v.property);

  it.each([
    ['r1w1', ['no stale reads', 'linearizable']],
    ['r2w2', []],
    ['sloppy', ['no stale reads', 'linearizable']],
    ['read-repair', ['no stale reads', 'linearizable']],
    ['hinted-handoff', []],
    ['last-writer-wins-loss', ['no stale reads', 'no lost writes', 'linearizable']],
    ['read-version-first', []],
    ['new-then-old', ['linearizable']],
    ['write-back', []],
    ['power-outage', []],
  ])('%s', (preset, expected) => {
    expect(listViolations(preset)).toEqual(expected);
  });

  it('read repair fixes a stale replica, which otherwise stays stale', () => {
    expect(runPreset('read-repair').metrics).toMatchObject({ fresh: 0, stale_reads: 1, repairs: 1 });
    expect(listViolations('read-repair', { readRepair: 'off' })).toContain('convergence');
  });

  it('hints reach their home replicas only with handoff enabled', () => {
    expect(runPreset('hinted-handoff').metrics).toMatchObject({ fresh: 1, hints: 2, lost_writes: 0 });
    expect(listViolations('hinted-handoff', { handoff: '0' })).toContain('convergence');
  });

  it('a stand-in stores a hint for a replica that is down even if the others form a quorum', () => {
    const oneReplicaDown = { faults: 'crash:n3:2,restart:n3:130' };
    expect(listViolations('hinted-handoff', oneReplicaDown)).not.toContain('convergence');
    expect(runPreset('hinted-handoff', oneReplicaDown).metrics).toMatchObject({ hints: 1, lost_writes: 0 });
  });

  it('clock skew loses no writes when writers query timestamps first', () => {
    expect(runPreset('last-writer-wins-loss').metrics).toMatchObject({ fresh: 0, lost_writes: 1 });
    expect(runPreset('last-writer-wins-loss', { versions: 'ask' }).metrics).toMatchObject({
      fresh: 1,
      lost_writes: 0,
    });
  });
});

it('every interleaving of a small configuration keeps an acknowledged write on w replicas', () => {
  const bounds = { depth: 14, states: 30_000, timers: 2, crashes: 1, duplicates: 1 };
  const result = exploreStateSpace(quorum, createRunConfig(quorum, 'r2w2'), bounds);
  expect(result.violation).toBeUndefined();
  expect(
    exploreStateSpace(quorum, createRunConfig(quorum, 'r2w2', { mutant: 'acks-before-quorum' }), bounds)
      .violation?.property,
  ).toBe('write quorum before ack');
});

it.each([
  [{ r: '4' }, /r \(4\) must be at most n \(3\)/],
  [{ n: '1', w: '2' }, /w \(2\) must be at most n \(1\), because only 1 replica can respond/],
  [{ sloppy: 'on' }, /Set spares to 1 or more/],
  [{ handoff: '50' }, /handoff requires sloppy=on/],
  [{ writeLatency: 'exp' }, /writeLatency/],
])('rejects %j', (changes, message) => {
  expect(() =>
    simulate(quorum, createRunConfig(quorum, 'r1w1', { settings: changes as Record<string, string> })),
  ).toThrow(message);
});
