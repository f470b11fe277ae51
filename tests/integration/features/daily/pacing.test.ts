import { expect, it, vi } from 'vitest';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { TEST_NOON_MS } from '../../../support/database/store.ts';
import { openSampleGroup } from '../../../support/group/index.ts';

/** Schedules a channel that is due at noon in each workspace. `beforePost` runs before every post. */
async function setUpDueChannels(workspaces: readonly string[], beforePost: (space: string) => Promise<void>) {
  const group = await openSampleGroup({ platform: 'page', startsAt: new Date(TEST_NOON_MS).toISOString() });
  const { store, chat: platform } = group;
  group.join('Ana');
  for (const [i, workspaceId] of workspaces.entries())
    await store.schedules.save(
      createDailySchedule('', 720, 'UTC', TEST_NOON_MS, {
        channelRef: { platform: 'page', workspaceId, channel: `c${i}` },
      }),
      TEST_NOON_MS,
    );
  const post: Messenger['post'] = platform.post.bind(platform);
  platform.post = (place, reply) => beforePost(place.workspaceId).then(() => post(place, reply));
  return { store, platform, group };
}

it('does not let a large, throttled workspace delay the others', async () => {
  let release = () => {};
  const throttle = new Promise<void>((done) => {
    release = done;
  });
  const { platform, group } = await setUpDueChannels(
    [...Array(150).fill('large'), 'a', 'b'],
    async (space) => (space === 'large' ? throttle : undefined),
  );
  Object.assign(platform, { maxPostsPerSecond: 1000, postLimitScope: 'workspace' });
  const tick = group.tick();
  await expect.poll(() => platform.posts.length, { timeout: 30_000 }).toBe(2);
  release();
  await tick;
  expect(platform.posts).toHaveLength(152);
});

it('sends at most 64 posts at once', async () => {
  const throttle = Promise.withResolvers<void>();
  const beforePost = vi.fn(() => throttle.promise);
  const { platform, group, store } = await setUpDueChannels(Array(90).fill('one'), beforePost);
  const tick = group.tick();
  await expect.poll(() => store.schedules.listDue('page', TEST_NOON_MS, 1), { timeout: 30_000 }).toEqual([]);
  await expect.poll(() => beforePost.mock.calls.length, { timeout: 30_000 }).toBeGreaterThanOrEqual(64);
  const concurrentPosts = beforePost.mock.calls.length;
  throttle.resolve();
  await tick;
  expect(concurrentPosts).toBe(64);
  expect(platform.posts).toHaveLength(90);
});

it('sends every post that failed during an outage in the first minute after it', {
  tags: 'slow',
}, async () => {
  let isDown = true;
  const { platform, group } = await setUpDueChannels(Array(250).fill('one'), async () => {
    if (isDown) throw new Error('502');
  });
  await group.tick();
  isDown = false;
  group.now += 60_000;
  await group.tick();
  expect(platform.posts).toHaveLength(250);
});
