import { createRunConfig, simulate } from '@quorum/sim';
import { exploreStateSpace } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';
import { formatPaxosHeadline } from '../../../scenarios/paxos/presentation.ts';
import paxos from '../../../scenarios/paxos/scenario.ts';

/** Tests specific to Paxos. The checks that apply to every scenario are in all-scenarios.test.ts. */
describe('paxos', () => {
  /**
   * Let L be the one-way delay and d the acceptors' write time, with no backoff. A Prepare sent x after the
   * rival's preempts that ballot if it arrives before the Accept: x < 2L + d. The loser prepares again 4L + d
   * after its first Prepare, so it preempts in turn if x > 2L. The cycle then repeats forever, with 4L + d -
   * x in place of x.
   */
  it.each([5, 15, 19, 21, 25, 29, 31, 45])(
    'dueling proposers that start %i ms apart behave as the analysis predicts',
    (gap) => {
      const L = 10;
      const d = 10;
      const settings = { gap: String(gap), latency: `fixed:${L}`, fsync: `fixed:${d}`, duration: '2000' };
      const run = simulate(paxos, createRunConfig(paxos, 'dueling', { settings }));
      const winner = run.events.find((e) => e.kind === 'state' && e.state === 'done');
      if (gap > 2 * L && gap < 2 * L + d) expect(winner).toBeUndefined();
      else expect(winner).toMatchObject({ node: gap < 2 * L ? 'p2' : 'p1' });
    },
  );

  it.each([
    ['5', 'Value B is chosen after 2 ballots'],
    ['15', 'A value is chosen, but no proposer knows it yet'],
    ['25', 'No value is chosen after 3 ballots'],
    ['45', 'Value A is chosen in two round trips'],
  ])('counts no ballot after the winning one, with proposers %s ms apart', (gap, headline) => {
    const settings = { gap, latency: 'fixed:10', fsync: 'fixed:10', duration: '80' };
    expect(formatPaxosHeadline(simulate(paxos, createRunConfig(paxos, 'dueling', { settings })))).toContain(
      headline,
    );
  });

  it('chooses a value after three delays and a write, before any node learns of it', () => {
    const settings = { latency: 'fixed:10', fsync: 'fixed:3' };
    const { metrics, events } = simulate(paxos, createRunConfig(paxos, 'basic', { settings }));
    expect(metrics.chosen_ms).toBe(33);
    expect(metrics.learned_ms).toBe(46);
    expect(events.find((e) => e.kind === 'state' && e.state === 'done')?.at).toBe(49_000);
  });

  it('runs phase 1 once and then sends one Accept per acceptor and command', () => {
    const settings = { faults: 'none', proposers: '1', learners: '0', duration: '5000' };
    const { metrics } = simulate(paxos, createRunConfig(paxos, 'multi', { settings }), { traceLimit: 0 });
    expect(metrics.sent_prepare).toBe(3);
    expect(metrics.sent_accept! / metrics.slots_chosen!).toBeCloseTo(3, 0);
    expect(metrics.slots_chosen).toBeGreaterThan(50);
  });

  const small = { proposers: '2', learners: '0', acceptors: '3', gap: '0' };

  it('is safe in every event order of a small configuration', { tags: 'slow' }, () => {
    const result = exploreStateSpace(paxos, createRunConfig(paxos, 'basic', { settings: small }), {
      timers: 2,
      depth: 24,
      states: 25_000,
    });
    expect(result.violation).toBeUndefined();
    expect(result.properties).toContain('agreement');
    expect(result.states).toBeGreaterThan(10_000);
  });

  it.each([
    ['ignores-accepted-values', 'chosen values are final'],
    ['ignores-promises', 'chosen values are final'],
    ['no-durable-state', 'promises survive restarts'],
  ])('the explorer finds a shortest counterexample for %s', { tags: 'slow' }, (mutant, property) => {
    const config = createRunConfig(paxos, 'basic', { settings: small, mutant });
    const bounds = { timers: 2, depth: 24, states: 120_000, crashes: mutant === 'no-durable-state' ? 1 : 0 };
    const { violation } = exploreStateSpace(paxos, config, bounds);
    expect(violation?.property).toBe(property);
    expect(simulate(paxos, violation!.runConfig).verdicts.find((v) => v.property === property)?.holds).toBe(
      false,
    );
  });

  it('rejects quorums that may not overlap and explains why', () => {
    const prepareRun = (settings: Record<string, string>) => () =>
      simulate(paxos, createRunConfig(paxos, 'flexible', { settings }));
    expect(prepareRun({ phase1: '3' })).toThrow(/may not overlap.*must be greater than 5.*unsafe=on/);
    expect(prepareRun({ phase1: '7' })).toThrow(/phase1=7 is more than the number of acceptors \(5\)/);
    expect(prepareRun({ phase1: '3', unsafe: 'on' })).not.toThrow();
  });
});
