import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { inOrder } from '../../../support/app/replies.ts';
import { TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, play } from '../../../support/group/steps.ts';

/** Plays a unit for each rule, which says whether a member is right on a day. */
async function playUnits(memberCount: number, ...rules: ((member: number, day: number) => boolean)[]) {
  const group = await TestGroup.open({ startsAt: '2027-03-01T10:00Z' });
  await play(group.join('Mia', { isManager: true }), '/daily post at=09:00 timezone=UTC', '/daily now');
  const members = range(memberCount).map((n) => group.join(`M${n}`));
  for (const isRight of rules)
    for (const day of range(5)) {
      for (const [n, member] of members.entries()) await answerPost(member, isRight(n, day));
      await group.advance({ days: day === 4 ? 3 : 1 });
    }
  return { group, members, viewer: group.join('Viewer') };
}

it('gives three players’ units a band each, weakest first, which no later change moves', async () => {
  const { group, members, viewer } = await playUnits(
    3,
    (_, day) => day > 0,
    (_, day) => day === 0,
  );
  const page = await viewer.run('/progress group');
  const results = page.slice(page.indexOf('**Finished'), page.indexOf('Members in'));
  expect(results).toMatch(inOrder('**Needs work:** Rate limits', '**Solid:** Estimation'));
  expect(results).not.toMatch(/\d/);
  expect(await viewer.press(/^Study: Rate/)).toContain('Unit 2 of 13');
  await eraseData(members[0]!);
  await answerPost(members[1]!);
  await group.advance({ days: 7 });
  expect(await viewer.run('/progress group')).toMatch(
    inOrder('**Needs work:** Rate', '**Solid:** Estimation', '**Too few answers:** Failover'),
  );
});

it('gives two players no band', async () => {
  const { viewer } = await playUnits(2, () => false);
  expect(await viewer.run('/progress group')).toContain('**Too few answers:** Estimation');
});

it('lists the hardest of the closed questions that have a split', async () => {
  const { members, viewer } = await playUnits(6, (member, day) => member < [3, 2, 6, 0, 3][day]!);
  for (const [n, member] of members.entries()) await answerPost(member, n < 2);
  const lines = (await viewer.run('/progress group')).split('\n').filter((line) => line.includes('got it'));
  expect(lines.map((line) => /\d of \d/.exec(line)?.[0])).toEqual(['2 of 5', '3 of 5', '3 of 5']);
});
