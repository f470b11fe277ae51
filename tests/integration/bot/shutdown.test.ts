/** The store closes last, so everything that stops before it must wait for its own work. */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { createDailyScheduler } from '../../../src/features/daily/index.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { silentLog } from '../../support/runner/log.ts';
import { startTestWebApp } from '../../support/web/web-server.ts';

/** Holds up some work, to check that closing waits for it. */
function createGate() {
  const [entered, opened] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  return {
    pass() {
      entered.resolve();
      return opened.promise;
    },
    async expectToHoldUp(close: () => Promise<unknown>) {
      await entered.promise;
      const onClosed = vi.fn();
      const closing = close().then(onClosed);
      for (let turn = 0; turn < 50; turn++) await yieldToEventLoop();
      const wasClosedEarly = onClosed.mock.calls.length > 0;
      opened.resolve();
      await closing;
      expect(wasClosedEarly).toBe(false);
    },
  };
}

async function openSlowGroup() {
  const [group, gate] = [await openSampleGroup(), createGate()];
  const { learners } = group.store;
  const { getOrCreate } = learners;
  learners.getOrCreate = (...args) => gate.pass().then(() => getOrCreate(...args));
  return { group, gate };
}

it('waits for a chat request that its adapter has given up on', async () => {
  const { group, gate } = await openSlowGroup();
  const reply = group.join('Ana').run('/progress');
  await gate.expectToHoldUp(async () => group.bot.waitUntilIdle?.());
  await reply;
});

it('answers an endpoint call before the web app closes', { tags: 'slow' }, async () => {
  const { group, gate } = await openSlowGroup();
  const web = await startTestWebApp({ bot: group.bot, store: group.store.webChat });
  const post = (path: string, body: object, cookie = '') =>
    fetch(web.url + path, { method: 'POST', headers: { cookie }, body: JSON.stringify(body) });
  const cookies = (await post('/api/join', { name: 'Ana' })).headers.getSetCookie();
  const cookie = cookies.map((one) => one.split(';')[0]).join('; ');
  const response = post('/api/call/mock/stories', { id: crypto.randomUUID(), input: {} }, cookie);
  await gate.expectToHoldUp(web.close);
  expect(await (await response).json()).toHaveProperty('saved');
});

it('waits for a scheduled job', async () => {
  const [{ services }, gate] = [await openSampleGroup(), createGate()];
  const scheduler = createDailyScheduler({
    ...services,
    log: silentLog,
    getPlatforms: () => [],
    scheduledJobs: [gate.pass],
  });
  void scheduler.tick();
  await gate.expectToHoldUp(scheduler.stop);
});
