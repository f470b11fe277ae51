import { expect, it } from 'vitest';
import { listUnits } from '../../../../src/content/syllabus.ts';
import type { PlanOverview } from '../../../../src/features/plan/api.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { openUnit, play, startInterview } from '../../../support/group/steps.ts';

const join = async () => (await TestGroup.open()).join('Ana');

it('starts at Senior SDE, and carries a chosen level into a plan and beyond it', async () => {
  const ana = await join();
  const loadLevel = async () => (await ana.callEndpoint<PlanOverview>('plan/today')).goal.level;
  expect(await loadLevel()).toBe(4);
  await ana.run('/mock start level=3');
  expect(await loadLevel()).toBe(3);
  await play(ana, '/plan', /plan$/);
  expect(ana.form.fields[1]?.value).toEqual(['3']);
  await ana.submit({ interview: 'in 4 weeks', level: '5' });
  await ana.run('/settings interview=off');
  expect(await loadLevel()).toBe(5);
});

it('keeps the third unit’s Amazon round for a member who has seen its problem', async () => {
  const ana = await join();
  const { id, secondProblem } = listUnits()[2]!;
  await startInterview(ana, secondProblem);
  await ana.run('/mock end');
  const alone = ana.openDirectMessages();
  expect(await openUnit(alone, id)).toContain('Any problem in an Amazon round');
  expect(await play(alone, 'Interview', 'Start')).toContain('Story 1 of 2');
});

it('links every third unit to an Amazon round in the browser', async () => {
  const ana = await join();
  for (const [index, { id }] of listUnits().slice(0, 6).entries()) {
    const card = JSON.stringify(await ana.callEndpoint('plan/card', { unitId: id }));
    expect(card.includes('/interviews?round=amazon&problem='), id).toBe(index % 3 === 2);
  }
});

it('starts the third unit’s interview from a plan as an Amazon round', async () => {
  const ana = (await join()).openDirectMessages();
  await play(ana, '/plan', /plan$/);
  await ana.submit({ interview: 'in 12 weeks', hours: '15' });
  // The plan shows this button only once the tasks before it are done.
  expect(await ana.forgePress(`plan:mock:${listUnits()[2]!.secondProblem}`)).toContain('as an Amazon round');
  expect(await ana.press('Start now')).toContain('Story 1 of 2');
});
