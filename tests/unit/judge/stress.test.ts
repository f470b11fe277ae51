import { judgeDesign, stressDesign } from '@quorum/judge';
import { getFollowUp } from '@quorum/judge/problem';
import { type StressResult, TRAFFIC_STOPS } from '@quorum/judge/stress-report';
import { MAX_TRAFFIC, type Saturation } from '@quorum/judge/verdict';
import { clamp } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const listStatuses = ({ flows }: StressResult) => flows.map(({ status }) => status);
const isBroken = (result: StressResult) =>
  result.overloads.length > 0 || result.components.some(({ isDown }) => isDown);

/** Checks the traffic on either side of a factor, which is rounded to two digits. */
function expectSaturation(
  stress: (traffic: number) => StressResult,
  saturation: Saturation | null,
  growingServices: readonly string[] = [],
) {
  const listOverloads = (traffic: number) =>
    stress(clamp(traffic, 1, MAX_TRAFFIC)).overloads.flatMap(({ component, resource }) =>
      growingServices.includes(component ?? '') ? [] : resource,
    );
  if (!saturation) return expect(listOverloads(MAX_TRAFFIC)).toEqual([]);
  const { factor, limitedBy } = saturation;
  const margin = factor < 10 ? 0.06 : 0.6;
  expect(listOverloads(factor - margin)).toEqual([]);
  expect(listOverloads(factor + margin)).toContain(limitedBy);
}

describe.each(sampleSweep(await loadAllJudgedProblems(), 4))('the stress test on $id', (problem) => {
  it.each(problem.designs)(
    'agrees with the verdict on $folder/$name',
    { tags: 'slow' },
    ({ followUp, text }) => {
      const specification = getFollowUp(problem.specification, followUp) ?? problem.specification;
      const stress = (traffic: number, ...killed: string[]) =>
        stressDesign(specification, text, { traffic, killed });
      // The Races test takes most of a verdict's time, and `problems.test.ts` shows that the other designs pass it.
      const scenarios = text.includes('# Fails Races') ? specification.scenarios : [];
      const verdict = judgeDesign({ ...specification, scenarios }, text);
      if (verdict.test === 'Paths') return expect(() => stress(1)).toThrow(verdict.headline);

      const peak = stress(1);
      // More traffic never changes a size, and never gives a result that JSON can't carry.
      for (const traffic of TRAFFIC_STOPS.toReversed()) {
        const result = stress(traffic);
        expect(JSON.parse(JSON.stringify(result))).toEqual(result);
        expect(result.components.map(({ description }) => description)).toEqual(
          peak.components.map(({ description }) => description),
        );
      }
      if (verdict.test === 'Races') return;

      expect(peak.failedTest).toEqual(verdict.test && { test: verdict.test, headline: verdict.headline });
      for (const { utilization, ...usage } of verdict.components)
        expect(peak.components).toContainEqual(
          expect.objectContaining(utilization === null ? usage : { ...usage, utilization }),
        );
      if (verdict.monthlyCost !== null) expect(peak.monthlyCost).toBe(verdict.monthlyCost);

      if (verdict.passedTests.includes('Capacity')) {
        expect(peak.overloads).toEqual([]);
        const { headroom } = verdict;
        expectSaturation(stress, headroom);
        const services = verdict.components.flatMap((one) =>
          /\d instances?$/.test(one.description) ? one.name : [],
        );
        if (headroom?.next !== undefined)
          expectSaturation(stress, headroom.next, headroom.next?.growingServices ?? services);
      }
      if (verdict.passedTests.includes('Load'))
        expect(listStatuses(peak)).toEqual(peak.flows.map(() => 'ok'));
      if (verdict.test === 'Capacity' && verdict.mistake === 'overload') {
        expect(verdict.headline.toLowerCase()).toContain(peak.overloads[0]!.resource.toLowerCase());
        expect(listStatuses(peak).join()).toMatch(/failing|behind/);
      }
      if (verdict.headline.startsWith('At the peak')) expect(listStatuses(peak)).toContain('slow');

      if (!verdict.passedTests.includes('Load')) return;
      const faultMistakes = specification.faults.flatMap((fault) => {
        if (fault.kind !== 'outage')
          return verdict.components.some(({ name }) => isBroken(stress(1, name)))
            ? ['lost-server', 'cold-cache']
            : [];
        if (!peak.components.some(({ name }) => name === fault.party)) return [];
        const failing = stress(1, fault.party).flows.filter(({ status }) => status === 'failing');
        return fault.operations.some((name) =>
          failing.some(({ trigger }) => trigger.split(/[ ,]/)[1] === name),
        )
          ? ['outage']
          : [];
      });
      // The stress test shows an outage while it lasts, and not the backlog that follows it.
      const failsAfterward = verdict.headline.includes('comes back, the backlog');
      if (verdict.test === 'Faults' && !failsAfterward) expect(faultMistakes).toContain(verdict.mistake);
      else expect(faultMistakes).toEqual([]);
    },
  );
});
