import { createRunConfig, RunAbortedError, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';

describe('the limits of a run', () => {
  it('aborts on request, reporting its progress and a duration that would fit', async () => {
    const raft = (await loadScenarios()).get('raft');
    // The budget counts steps, because a wall-clock budget would depend on the machine's load.
    const runWithBudget = async (duration: string) => {
      let pollCount = 0;
      return simulate(raft, createRunConfig(raft, 'leader-crash', { settings: { duration } }), {
        shouldAbort: () => ++pollCount > 500,
      });
    };
    const abortError = await runWithBudget('3600000').catch((error) => error);
    expect(abortError).toBeInstanceOf(RunAbortedError);
    expect(abortError.message).toMatch(
      /^The run was stopped at [\d.]+ (s|min) of 60 min; try duration=\d+000$/,
    );
    const suggestedDuration = abortError.suggestedSetting.replace('duration=', '');
    expect((await runWithBudget(suggestedDuration)).durationUs).toBe(suggestedDuration * 1000);
  });

  it.each(['cap', 'crdt', 'pbft', 'two-phase-commit'])(
    'rejects %s with zero delays and names the parameters to raise',
    async (id) => {
      const subject = (await loadScenarios()).get(id);
      const settings = Object.fromEntries(
        Object.entries(subject.params).flatMap(([name, p]) =>
          p.type === 'distribution' ? [[name, '0']] : [],
        ),
      );
      expect(() => simulate(subject, createRunConfig(subject, undefined, { settings }))).toThrow(
        /^Simulated time has stopped advancing: .*think=0.* at least 0\.1 ms\. The default is \w+=uniform:/,
      );
      // The minimum delay that the error suggests is enough.
      expect(
        simulate(
          subject,
          createRunConfig(subject, undefined, { settings: { ...settings, think: '0.1', latency: '0.1' } }),
          {
            stepLimit: 3000,
          },
        ).steps,
      ).toBeGreaterThan(0);
    },
  );
});
