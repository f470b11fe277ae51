import { expect, it } from 'vitest';
import { RecentCpuUsage } from '../../../../src/infra/workers/cpu-usage.ts';

it('makes a heavy user give way to a much lighter one, for about a minute', () => {
  const usage = new RecentCpuUsage();
  usage.charge('eve', 10_000, 0);
  usage.charge('ana', 6000, 0);
  expect(usage.getAllowanceMs('eve', ['eve', ''], 0)).toBe(Number.POSITIVE_INFINITY);
  expect(usage.getAllowanceMs('eve', ['ana'], 0)).toBe(2000);
  expect(usage.getAllowanceMs('eve', ['ana', 'bob'], 0)).toBeLessThan(0);
  expect(usage.getAllowanceMs('bob', ['ana', 'eve'], 0)).toBe(12_000);
  expect([0, 60_000].map((now) => usage.isHeavy('eve', now))).toEqual([true, false]);
});
