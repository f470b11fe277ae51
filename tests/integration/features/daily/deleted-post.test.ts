import { DAY_MS } from '@quorum/util';
import { expect, it, vi } from 'vitest';
import { TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion } from '../../../support/group/steps.ts';

async function deleteOpenPost() {
  const group = await TestGroup.open({ startsAt: '2027-02-28T09:01Z' });
  const mia = group.join('Mia', { isManager: true });
  await mia.run('/daily post at=09:00 timezone=UTC content=season runs=0');
  await group.advance({ days: 1 });
  await group.chat.delete(group.chat.posts.at(-1)!);
  return { group, mia };
}

it('stops editing a deleted post, and doesn’t post it again by itself', async () => {
  const { group, mia } = await deleteOpenPost();
  const [edit, post] = [vi.spyOn(group.chat, 'edit'), vi.spyOn(group.chat, 'post')];
  for (const member of [group.join('Ana'), group.join('Ben')]) {
    await member.run('/daily');
    await answerQuestion(member);
    await group.advance({ hours: 5 });
  }
  expect(post).not.toHaveBeenCalled();
  await group.advance({ hours: 15 });
  expect(edit).toHaveBeenCalledOnce();
  expect(await mia.run('/setup schedules')).not.toContain('deleted');
});

it.each(['/setup schedules', '/daily now'])('lets an organizer post it again from %s', async (line) => {
  const { group, mia } = await deleteOpenPost();
  const ana = group.join('Ana');
  expect(await ana.run('/daily')).not.toContain('deleted');
  expect(await mia.run(line)).toContain('deleted');
  const again = mia.findControl('Post it again');
  for (let i = 0; i < 2; i++) await mia.press(again);
  expect(await mia.run(line)).not.toContain('deleted');
  const ben = group.join('Ben');
  await answerPost(ben);
  await group.advance({ minutes: 1 });
  expect(ben.read().filter((one) => one.includes('Play privately'))).toEqual([
    expect.stringContaining('1 played'),
  ]);
  await group.advance({ days: 1 });
  expect(ben.read().join()).toContain('Closed · 1 played');
});

it('drops a repost that couldn’t go out before the question closed', async () => {
  const { group, mia } = await deleteOpenPost();
  await mia.run('/daily');
  group.chat.blockedChannels.set('general', 'I may not post here.');
  expect(await mia.press('Post it again')).toContain('keep trying');
  group.now += DAY_MS;
  group.chat.blockedChannels.clear();
  await group.advance({ minutes: 2 });
  expect(mia.read().join()).not.toContain('Closed');
});
