import { createScenarioRegistry } from '@quorum/sim';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import type { Outbox } from '../../../../src/chat/adapter.ts';
import { createDailySchedule, createTestScheduler } from '../../../support/app/daily.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { TEST_NOON_MS } from '../../../support/database/store.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { createErrorList } from '../../../support/runner/unexpected-errors.ts';

/** Schedules a channel that is due at noon in each workspace. `beforePost` runs before every post. */
async function setUpDueChannels(
  workspaces: readonly string[],
  now: () => number,
  beforePost: (space: string) => Promise<void>,
) {
  const store = await openStore('file::memory:');
  onTestFinished(() => store.close());
  for (const [i, workspaceId] of workspaces.entries())
    await store.schedules.save(
      createDailySchedule('', 720, 'UTC', TEST_NOON_MS, {
        channelRef: { platform: 'page', workspaceId, channel: `c${i}` },
      }),
      TEST_NOON_MS,
    );
  const platform = new FakePlatform(now);
  const post: Outbox['post'] = platform.post.bind(platform);
  platform.post = (place, reply) => beforePost(place.workspaceId).then(() => post(place, reply));
  return {
    store,
    platform,
    ...createTestScheduler({
      store,
      platform,
      bank: sampleBank,
      scenarios: createScenarioRegistry([]),
      log: createErrorCollectingLog(createErrorList()),
      now,
    }),
  };
}

it('does not let a large, throttled workspace delay the others', async () => {
  let release = () => {};
  const throttle = new Promise<void>((done) => {
    release = done;
  });
  const { platform, clock } = await setUpDueChannels(
    [...Array(150).fill('large'), 'a', 'b'],
    () => TEST_NOON_MS,
    async (space) => (space === 'large' ? throttle : undefined),
  );
  Object.assign(platform, { maxPostsPerSecond: 1000, postLimitScope: 'workspace' });
  const tick = clock.tick();
  await expect.poll(() => platform.posts.length, { timeout: 30_000 }).toBe(2);
  release();
  await tick;
  expect(platform.posts).toHaveLength(152);
});

it('sends at most 64 posts at once', async () => {
  const throttle = Promise.withResolvers<void>();
  const beforePost = vi.fn(() => throttle.promise);
  const { platform, clock, store } = await setUpDueChannels(
    Array(90).fill('one'),
    () => TEST_NOON_MS,
    beforePost,
  );
  const tick = clock.tick();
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
  let now = TEST_NOON_MS;
  const { platform, clock } = await setUpDueChannels(
    Array(250).fill('one'),
    () => now,
    async () => {
      if (now === TEST_NOON_MS) throw new Error('502');
    },
  );
  await clock.tick();
  now += 60_000;
  await clock.tick();
  expect(platform.posts).toHaveLength(250);
});
