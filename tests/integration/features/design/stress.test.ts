import { DAY_MS } from '@quorum/util';
import { afterEach, beforeEach, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import assess from '../../../../src/features/exam/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../../support/judge/judged-designs.ts';

let site: TestApp;
let ana: TestUser;
let nowMs: number;
beforeEach(async () => {
  nowMs = 1_800_000_000_000;
  site = await createTestApp('file::memory:', [design, mock, assess], () => nowMs);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  expect(site.errors).toEqual([]);
  await site.store.close();
});

const submit = (text: string) => ana.runCommand(`/design submit payments\n${text}`);

it('turns up the traffic on a submission, and kills and restores a component', async () => {
  await submit(RIGHT_DESIGN);
  expect(await ana.press('Stress test at 5x')).toMatch(/At 5x the peak, .*`processor` is at 200%/s);
  expect(await ana.choose('Traffic: 5x the peak', '30')).toMatch(
    /At 30x the peak, .*fail.*backlog grows by/s,
  );
  expect(await ana.choose('Kill or restore a component', 'db')).toMatch(
    /30x the peak with db killed.*`db` survives/s,
  );
  expect(await ana.choose('Traffic: 30x the peak', '1')).toContain(
    'At the peak with db killed: every flow keeps up.',
  );
  expect(await ana.choose('Kill or restore a component', 'db')).not.toContain('killed');
});

it('works on a design that has a race, and makes no submission', async () => {
  await submit(LOST_CHARGE_DESIGN);
  expect(await ana.runCommand('/design stress payments 2x db,api')).toContain(
    'At 2x the peak with db and api killed',
  );
  const target = { problem: 'payments', followUp: 0 };
  expect(await site.store.designSubmissions.list((await ana.learner()).id, target)).toHaveLength(1);
});

it('says what is missing or wrong', async () => {
  expect(await ana.runCommand('/design stress payments')).toContain('You have no design for `payments` yet.');
  expect(await ana.runCommand('/design stress paymnts')).toContain('Did you mean `payments`?');
  await ana.runCommand('/design submit payments');
  await ana.fill('Write design', {});
  expect(await ana.runCommand('/design stress payments')).toContain('passes the Paths test');
  await submit(RIGHT_DESIGN);
  expect(await ana.runCommand('/design stress payments 5000x')).toContain('from 1x to 100x');
  expect(await ana.runCommand('/design stress payments kill=nothing')).toContain('You can kill `db`');
});

it('is available during an interview on another problem', async () => {
  await submit(RIGHT_DESIGN);
  const { action } = ana.button('Stress test at 5x');
  await ana.runCommand('/mock start problem=chat');
  expect(await ana.runCommand('/design stress payments')).toContain('every flow keeps up');
  expect(await ana.sendEvent({ kind: 'press', action })).toContain('At 5x the peak');
});

it('is unavailable during the design exam, unless that was abandoned', async () => {
  await submit(RIGHT_DESIGN);
  await ana.runCommand('/assess design');
  expect(await ana.runCommand('/design stress payments')).toContain('every flow keeps up');
  await ana.sendEvent({ kind: 'press', action: 'assess:begin-design' });
  expect(await ana.runCommand('/design stress payments')).toContain('unavailable during an exam');
  nowMs += DAY_MS;
  expect(await ana.runCommand('/design stress payments')).toContain('every flow keeps up');
});
