import { expect, it } from 'vitest';
import { computeAllowanceMs, RecentCpuUsage } from '../../../../src/infra/workers/cpu-usage.ts';

it('makes a heavy user give way to a much lighter one, for about a minute', () => {
  const usage = new RecentCpuUsage();
  usage.charge('eve', 4000, 0);
  usage.charge('eve', 6000, 0);
  const usedMs = usage.getMs('eve', 0);
  expect(computeAllowanceMs(usedMs, [])).toBe(Number.POSITIVE_INFINITY);
  expect(computeAllowanceMs(usedMs, [6000])).toBe(2000);
  expect(computeAllowanceMs(usedMs, [6000, 0])).toBeLessThan(0);
  expect(computeAllowanceMs(usage.getMs('eve', 60_000), [0])).toBeGreaterThan(0);
});
