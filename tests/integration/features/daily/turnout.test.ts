import { expect, it } from 'vitest';
import { TestGroup } from '../../../support/group/index.ts';
import { answerPost, holdInterview, play } from '../../../support/group/steps.ts';

it('counts the visible members who took part in each of four weeks, and gives only an organizer its buttons', async () => {
  const group = await TestGroup.open({ startsAt: '2027-03-01T09:10Z' });
  const [ana, ben, cho] = [group.join('Ana'), group.join('Ben'), group.join('Cho')];
  const mia = group.join('Mia', { isManager: true });
  expect(await mia.run('/progress group')).toMatch(/no daily question.*\[Set up\]/s);
  await play(mia, '/daily post at=09:00 days=mon,tue', '/daily now');
  for (const member of [ana, ben, cho]) await answerPost(member, member === ana);
  for (const member of [ana, cho])
    await member.fill('Say it in two sentences', { answer: 'I’d measure first.' });
  await cho.run('/settings public=off');
  await group.advance({ days: 1 });
  await answerPost(ana);
  await group.advance({ days: 6 });
  await holdInterview(ana, 'metrics', ben);
  await group.advance({ days: 14 });
  await answerPost(ben);

  expect(await play(mia, '/setup schedules', 'Group’s progress')).toMatchInlineSnapshot(`
    "Your group
    **Finished units, weakest first**
    - **Too few answers:** Estimation and caching
    [Study: Estimation and caching]
    Members in each of the last 4 weeks, ending with this week so far:
    **Played:** 2 · 0 · 0 · 1
    **Shared an answer:** 1 · 0 · 0 · 0
    **Interviewed:** 0 · 2 · 0 · 0
    Hidden members aren’t counted.
    The season is at unit 2 of 13, **Rate limits and shared counters**.
    The next post is due 2027-03-23 09:00 UTC.
    [Read answers] [Edit schedule]"
  `);
  expect(mia.reply?.private).toBe(true);
  expect(await play(ana, '/progress', 'Group’s progress')).toContain('2 · 0 · 0 · 1');
  expect(ana.buttons).toMatchObject([{ label: 'Study: Estimation and caching' }]);
  expect(await ana.openDirectMessages().run('/progress group')).toContain('group’s channel');
});
