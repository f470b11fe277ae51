import type { RunConfig, SimulationRun } from '@quorum/sim';
import { createRunConfig, simulate, simulateSeeds, validateAndResolveRunConfig } from '@quorum/sim';
import { exploreStateSpace } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import { findEvents } from '../../../scenarios/raft/event-data.ts';
import scenario from '../../../scenarios/raft/scenario.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

/** Tests specific to Raft. The checks that apply to every scenario are in all-scenarios.test.ts. */

const SEEDS = chooseSweepSize({ quick: 30, full: 200 });
const runPreset = (
  preset: string,
  settings: Record<string, string> = {},
  overrides: Partial<RunConfig> = {},
) => simulate(scenario, { ...createRunConfig(scenario, preset), settings, ...overrides });
const listLeaders = (run: SimulationRun) =>
  run.events.flatMap((e) => (e.kind === 'state' && e.state === 'leader' ? [`${e.node}, ${e.detail}`] : []));

it('reports what an injected crash did, rather than the preset’s own', () => {
  const { headline } = scenario.presentation;
  expect(headline(runPreset('leader-crash', {}, { seed: 7 }))).toBe('n3 takes over 186 ms after the crash');
  const interventions = [{ atUs: 616_393, fault: 'crash', nodes: ['n3'] }] as const;
  expect(headline(runPreset('leader-crash', {}, { seed: 7, interventions }))).toMatch(/^n2 takes over/);
});

describe('presets', () => {
  const names = Object.keys(scenario.presets);
  it.each(names)('%s satisfies its guaranteed properties over many seeds', (name) => {
    const batch = simulateSeeds(scenario, { ...createRunConfig(scenario, name), seed: 1001 }, SEEDS);
    const broken = batch.verdicts.filter((v) => v.kind !== 'sometimes' && v.isGuaranteed && !v.holds);
    expect(broken.map((v) => `${v.property}, seed ${v.seed}: ${v.detail}`)).toEqual([]);
  });

  it.each([
    {
      preset: 'election',
      headline: /^n\d is elected leader for term 1 after \d+ ms$/,
      facts: [{ eventType: 'start election', term: 1 }],
    },
    {
      preset: 'split-vote',
      headline: /^Split vote in term 1; n\d wins term 2$/,
      facts: [{ eventType: 'start election', term: 2 }],
    },
    {
      preset: 'leader-crash',
      headline: /^n\d takes over \d+ ms after the crash$/,
      facts: [{ eventType: 'become leader', term: 2 }],
    },
    {
      preset: 'partition',
      headline: /^The majority elects a new leader$/,
      facts: [{ eventType: 'truncate' }],
    },
    {
      preset: 'log-repair',
      headline: /truncates its uncommitted entries/,
      facts: [{ eventType: 'truncate' }],
    },
    { preset: 'figure-8', headline: /^An entry on [345] of 5 servers is overwritten$/, facts: [] },
    {
      preset: 'stale-leader-read',
      headline: /^Stale read: a deposed leader returns an old value$/,
      facts: [],
    },
    {
      preset: 'pre-vote',
      headline: /^With pre-vote, n\d rejoins without forcing an election$/,
      facts: [{ eventType: 'start pre-vote' }],
    },
    {
      preset: 'membership',
      headline: /^The cluster grows from 3 to 5 servers$/,
      facts: [{ eventType: 'change members', members: 5 }],
    },
    {
      preset: 'snapshot',
      headline: /^n\d catches up from a snapshot$/,
      facts: [{ eventType: 'install snapshot' }],
    },
    { preset: 'power-outage', headline: /^No acknowledged writes are lost in the power outage$/, facts: [] },
    { preset: 'voter-restart', headline: /^n\d restarts but does not vote twice in term 1$/, facts: [] },
    { preset: 'fresh-leader-read', headline: /commits a no-op before serving reads$/, facts: [] },
    {
      preset: 'lease',
      headline: /^n\d stops serving lease reads before n\d is elected$/,
      facts: [{ eventType: 'start election', term: 3 }],
    },
    { preset: 'lease-too-long', headline: /^Stale read: a deposed leader returns an old value$/, facts: [] },
  ])('$preset demonstrates the situation it is named for', ({ preset, headline, facts }) => {
    const run = runPreset(preset);
    expect(scenario.presentation.headline(run)).toMatch(headline);
    for (const fact of facts) expect(run.events).toContainEqual(expect.objectContaining(fact));
  });

  it.each([
    ['log-repair', 'n5 is elected and overwrites entry 7'],
    ['stale-leader-read', 'c2 writes 19, then c1 reads 8'],
    ['pre-vote', 'n2’s pre-vote fails, so n1 stays leader'],
    ['membership', '558 ms to add 2 servers'],
    ['snapshot', 'n5 sends its snapshot to n1'],
    ['voter-restart', 'n2 votes for n1, restarts and rejects n3'],
  ])('%s marks the event in its headline', (preset, label) => {
    expect(scenario.presentation.span?.(runPreset(preset))?.label).toBe(label);
  });

  it('shows the failure each preset guards against when the rule is removed', () => {
    const caught = runPreset('figure-8', {}, { mutant: 'commits-old-term-entries' }).verdicts.filter(
      (v) => !v.holds,
    );
    expect(caught.map((v) => v.property)).toContain('leader completeness');
    // Without pre-vote, the returning server deposes a healthy leader. With it, the leader stays.
    expect(listLeaders(runPreset('pre-vote'))).toHaveLength(1);
    expect(listLeaders(runPreset('pre-vote', { preVote: 'off' })).length).toBeGreaterThan(1);
    // Reads through a read index or a lease are never stale, unlike local reads.
    for (const reads of ['read-index', 'lease'])
      expect(runPreset('stale-leader-read', { reads }).verdicts.every((v) => v.holds)).toBe(true);
  });
});

describe('trace and headline', () => {
  it('never shows a server voting twice in one term, even across restarts', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 100; seed++) {
      const votes = new Map<string, string>();
      const restarted = runPreset('voter-restart', { voteDelay: 'fixed:4', fsync: 'fixed:2' }, { seed });
      for (const fact of findEvents(restarted, 'vote', 'start election')) {
        const { node, term } = fact;
        const vote = fact.eventType === 'vote' ? fact.for : node;
        expect(`${node} ${term} ${votes.get(`${node} ${term}`) ?? vote}`).toBe(`${node} ${term} ${vote}`);
        votes.set(`${node} ${term}`, vote);
      }
    }
  });

  it('attributes the end of a split vote to a later term, and never says a leader deposed itself', {
    tags: 'slow',
  }, () => {
    for (let seed = 1; seed <= 100; seed++) {
      const headline = scenario.presentation.headline(
        runPreset('split-vote', { loss: '0.3', duration: '2000' }, { seed }),
      );
      const [, split = 0, won = 1] = /^Split vote in term (\d+); n\d wins term (\d+)$/.exec(headline) ?? [];
      expect(Number(won), headline).toBeGreaterThan(Number(split));
      expect(headline).not.toMatch(/(n\d) replaces \1/);
    }
  });
});

describe('leases', () => {
  const isGuaranteed = (settings: Record<string, string>) =>
    runPreset('lease', settings).verdicts.find((v) => v.property === 'linearizable')!.isGuaranteed;

  it('keep reads linearizable when the leader is partitioned during its lease', () => {
    const settings = { lease: '0.99', duplicate: '0.3' };
    const batch = simulateSeeds(
      scenario,
      { ...createRunConfig(scenario, 'lease'), seed: 1, settings },
      SEEDS,
    );
    expect(batch.verdicts.find((v) => v.property === 'linearizable')).toMatchObject({
      count: 0,
      isGuaranteed: true,
    });
  });

  it('are guaranteed only while clock drift stays within the lease margin', () => {
    expect(isGuaranteed({ faults: 'clock:n1+0x50000:0' })).toBe(true);
    expect(isGuaranteed({ faults: 'clock:n1+0x50000:0,clock:n2+0x-60000:0' })).toBe(false);
    expect(isGuaranteed({ faults: 'clock:n2+0x200000:0' })).toBe(false);
  });
});

it('remove-leader removes exactly one server, which then stops leading', { tags: 'slow' }, () => {
  const removed = new Set<string>();
  for (let seed = 1; seed <= 60; seed++) {
    const set = { change: 'remove-leader', nodes: '4', duration: '2500', loss: '0.05', retry: '30' };
    const run = runPreset('election', set, { seed });
    const { verdicts } = run;
    const proposed = findEvents(run, 'propose members');
    const change = proposed[0]!;
    expect(change.members).not.toContain(change.node);
    expect(proposed.filter((p) => p.members.length === 2)).toEqual([]);
    expect(verdicts.find((v) => v.property === 'removed leader steps down')).toMatchObject({ holds: true });
    removed.add(change.node);
  }
  expect(removed.size).toBeGreaterThan(2);
});

describe('metrics', () => {
  const getMeanMetric = (settings: Record<string, string>, metric: string, preset = 'election') =>
    simulateSeeds(scenario, { ...createRunConfig(scenario, preset), seed: 1, settings }, 60).metrics[metric]!
      .mean;

  it('elects a leader after the shortest timeout, two message delays and two disk writes', () => {
    const exact = runPreset('election', {
      electionTimeout: 'uniform:150:300',
      latency: 'fixed:10',
      voteDelay: 'fixed:7',
      fsync: 'fixed:1',
    });
    const candidacy = exact.events.find((e) => e.kind === 'state' && e.state === 'candidate')!;
    expect(exact.metrics.leader_elected_ms).toBe(candidacy.at / 1000 + 1 + 10 + 7 + 10);
  });

  it('a narrow range of timeouts splits votes more often', { tags: 'slow' }, () => {
    expect(getMeanMetric({ electionTimeout: 'uniform:150:155' }, 'terms_tried')).toBeGreaterThan(
      1.2 * getMeanMetric({ electionTimeout: 'uniform:150:300' }, 'terms_tried'),
    );
  });

  it('needs more terms to elect a leader when log lengths differ', { tags: 'slow' }, () => {
    expect(getMeanMetric({ logs: 'distinct' }, 'terms_tried')).toBeGreaterThan(
      getMeanMetric({ logs: 'equal' }, 'terms_tried'),
    );
  });

  it('is unavailable for at least the remainder of the minimum election timeout', () => {
    const batch = simulateSeeds(scenario, { ...createRunConfig(scenario, 'leader-crash'), seed: 1 }, 100);
    const { min, p50 } = batch.metrics.unavailable_ms!;
    expect(min).toBeGreaterThan(150 - 50);
    expect(p50).toBeGreaterThan(150);
    expect(p50).toBeLessThan(300);
  });

  it('saves the heartbeat round of a read index by using a lease', { tags: 'slow' }, () => {
    const countHeartbeats = (reads: string) =>
      getMeanMetric({ reads, writes: '0.1', think: 'fixed:20' }, 'sent_heartbeat');
    expect(countHeartbeats('lease')).toBeLessThan(0.7 * countHeartbeats('read-index'));
    expect(getMeanMetric({ reads: 'lease' }, 'get_ms')).toBeLessThan(
      getMeanMetric({ reads: 'read-index' }, 'get_ms'),
    );
  });

  it('needs fewer rejections when backtracking by term than by entry', () => {
    const countRejections = (backtrack: string) =>
      runPreset('log-repair', { backtrack }).events.filter((e) => e.kind === 'send' && e.label === 'no')
        .length;
    expect(countRejections('term')).toBeLessThan(countRejections('entry'));
  });
});

describe('edge-case configurations', () => {
  it.each([
    [{ nodes: '1' }, 1],
    [{ nodes: '1', fsync: 'fixed:5' }, 1],
    [{ nodes: '2' }, 1],
    [{ nodes: '4', spare: '1', change: 'grow' }, 5],
    [{ nodes: '3', change: 'remove-leader', duration: '2000' }, 2],
    [{ nodes: '3', snapshotEvery: '1', loss: '0.1', duplicate: '0.2' }, 3],
    [{ nodes: '3', preVote: 'on', reads: 'lease', keys: '3', clients: '5', batch: '1' }, 3],
  ])('%o serves its clients', (settings, members) => {
    const run = runPreset('election', settings as Record<string, string>);
    expect(run.verdicts.filter((v) => !v.holds)).toEqual([]);
    expect(run.metrics.ops_ok).toBeGreaterThan(3);
    const changes = run.events.filter((e) => e.kind === 'invoke' && ['add', 'remove'].includes(e.f));
    if (changes.length > 0)
      expect(findEvents(run, 'change members').map((c) => c.members)).toContain(members);
  });

  it.each([
    [
      { heartbeat: '400' },
      /heartbeat \(400 ms\) must be shorter than the election timeout.*Try heartbeat=50/,
    ],
    [{ change: 'grow' }, /Set spare to 1 or more/],
    [{ nodes: '1000000' }, /nodes must be a whole number from 1 to 15/],
    [{ electionTimeout: 'uniform:300:150' }, /the minimum first, then the maximum/],
  ])('rejects %o', (settings, message) => {
    expect(() =>
      validateAndResolveRunConfig(scenario, { ...createRunConfig(scenario, 'election'), settings }),
    ).toThrow(message);
  });

  it('is safe in every event order of a small cluster, where a mutant is caught', () => {
    const small = { ...createRunConfig(scenario, 'election'), settings: { nodes: '3', clients: '0' } };
    const bounds = { states: 30_000, depth: 40, timers: 3, crashes: 1, duplicates: 1 };
    expect(exploreStateSpace(scenario, small, bounds).violation).toBeUndefined();
    const broken = exploreStateSpace(scenario, { ...small, mutant: 'votes-twice' }, bounds);
    expect(broken.violation?.property).toBe('election safety');
    const replayed = simulate(scenario, broken.violation!.runConfig);
    expect(replayed.verdicts.find((v) => v.property === 'election safety')?.holds).toBe(false);
  });
});
