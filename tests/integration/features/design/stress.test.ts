import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { startInterview } from '../../../support/group/steps.ts';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../../support/judge/judged-designs.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});

const submit = (text: string) => ana.run(`/design submit payments\n${text}`);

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
  expect(await ana.run('/design stress payments 2x db,api')).toContain(
    'At 2x the peak with db and api killed',
  );
  const target = { problem: 'payments', followUp: 0 };
  expect(
    (await group.store.designSubmissions.listPage(await ana.getLearnerId(), target)).submissions,
  ).toHaveLength(1);
});

it('says what is missing or wrong', async () => {
  await expect(ana.run('/design stress payments')).rejects.toThrow('You have no design for `payments` yet.');
  await expect(ana.run('/design stress paymnts')).rejects.toThrow('Did you mean `payments`?');
  await ana.run('/design submit payments');
  await ana.fill('Start from scratch');
  await expect(ana.run('/design stress payments')).rejects.toThrow('passes the Paths test');
  await submit(RIGHT_DESIGN);
  await expect(ana.run('/design stress payments 5000x')).rejects.toThrow('from 1x to 100x');
  await expect(ana.run('/design stress payments kill=nothing')).rejects.toThrow('You can kill `db`');
});

it('is available during an interview on another problem', async () => {
  await submit(RIGHT_DESIGN);
  await startInterview(ana, 'chat');
  expect(await ana.press('Stress test at 5x')).toContain('At 5x the peak');
  expect(await ana.run('/design stress payments')).toContain('every flow keeps up');
});

it('is unavailable during the design exam, unless that was abandoned', async () => {
  await submit(RIGHT_DESIGN);
  await ana.run('/assess design');
  expect(await ana.run('/design stress payments')).toContain('every flow keeps up');
  await ana.press('Start design exam');
  await expect(ana.run('/design stress payments')).rejects.toThrow('unavailable during an exam');
  group.now += DAY_MS;
  expect(await ana.run('/design stress payments')).toContain('every flow keeps up');
});
