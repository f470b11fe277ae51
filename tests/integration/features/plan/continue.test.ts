import { expect, it } from 'vitest';
import { readPuzzle } from '../../../../src/content/puzzles.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import type { PlanTask } from '../../../../src/features/plan/api.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, openUnit, play } from '../../../support/group/steps.ts';

it('names one task under a verdict: the plan’s, or else the unit’s', async () => {
  const group = await TestGroup.open();
  const [mia, ana] = [group.join('Mia', { isManager: true }), group.join('Ana')];
  await mia.run('/daily post at=09:00 timezone=UTC content=season');
  await group.advance({ days: 7, hours: 2 });
  await ana.press('A');
  const underVerdict = ana.findControl('Continue');
  expect(await ana.press(underVerdict)).toMatch(/^\*\*Next: Read .* Rate limits.*\n.*$/);
  expect(await ana.press('Study this unit')).toContain(listUnits()[1]!.title);

  await ana.run('/plan');
  await ana.fill(/plan/, { interview: 'in 3 weeks', level: '4' });
  for (let day = 0; day < 3; day++) {
    const [, title] = /^\*\*Next: (.*?)\.\*\*.*\n.*$/.exec(await ana.press(underVerdict))!;
    expect(await ana.run('/plan')).toContain(`Next: ${title}`);
    await ana.choose(/skip/i, /./);
    await group.advance({ days: 1 });
  }
});

const firstUnit = listUnits()[0]!;
const puzzle = readPuzzle(firstUnit.puzzle);

/** Answers the first unit's questions, and returns the verdict on the last one, which is the design review. */
async function answerUnit(member: Member): Promise<string> {
  await openUnit(member, firstUnit.id);
  await member.press('Questions', firstUnit.title);
  for (;;) {
    const verdict = await member.press('I don’t know');
    if (!verdict.includes('[Next]')) return verdict;
    await member.press('Next');
  }
}

const loadNext = async (member: Member) =>
  (await member.callEndpoint<{ task: PlanTask }>('plan/next', {})).task;

it('leads from a unit’s design review to its puzzle, until that is finished', async () => {
  const ana = (await TestGroup.open()).join('Ana');
  expect((await loadNext(ana)).kind).toBe('simulation');
  expect(await answerUnit(ana)).not.toContain('[Continue]');
  const underVerdict = ana.findControl('Break one yourself');
  expect(await play(ana, 'Which fix do you approve?', 'A')).toContain('[Break one yourself]');
  expect(await loadNext(ana)).toMatchObject({ path: `/puzzles/${puzzle.id}`, label: 'Break one yourself' });

  expect(await play(ana, '/progress', 'Break one yourself')).toContain('[Skip this puzzle]');
  expect(await ana.press(underVerdict)).toContain(puzzle.story);
  const skip = ana.findControl('Skip this puzzle');
  await play(ana, 'The design is right', 'Give up');
  expect(await ana.press(underVerdict)).toContain(puzzle.ending!.damage);
  expect(await play(ana, 'Fix it', `Fix ${puzzle.answer.fix + 1}`, 'Continue')).toContain('Next: Read');
  expect(await ana.press(underVerdict)).toContain('Next: Read');
  expect(await ana.forgePress(skip.action)).toContain('Next: Read');
});

it('offers the puzzle after Friday’s fix, except to a member who has skipped it or has a plan', async () => {
  const group = await TestGroup.open();
  const [mia, ana, ben] = [group.join('Mia', { isManager: true }), group.join('Ana'), group.join('Ben')];
  await mia.run('/daily post at=09:00 timezone=UTC content=season');
  await ben.callEndpoint('plan/save', { interviewDate: 'in 3 weeks', level: 3, hoursPerWeek: 6 });
  await group.advance({ days: 4, hours: 2 });
  const chooseFix = (member: Member) => play(member, 'Which fix do you approve?', 'A');
  await answerPost(ben);
  expect(await chooseFix(ben)).toContain('[Continue]');
  expect((await loadNext(ben)).label).toBeUndefined();

  await answerPost(ana);
  expect(await chooseFix(ana)).not.toContain('[Continue]');
  expect(await play(ana, 'Break one yourself', 'Skip this puzzle')).toMatch(/^\*\*Next: /);
  await ana.run('/daily');
  expect(await chooseFix(ana)).toContain('[Continue]');
});
