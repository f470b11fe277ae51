import { range } from 'es-toolkit/math';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createSlackRateLimiters } from '../../../../adapters/slack/rate-limiter.ts';
import { SlackRateLimiter } from '../../../support/slack/rate-limits.ts';

const clock = vi.hoisted(() => ({ now: 0 }));
vi.mock('node:timers/promises', () => ({
  async setTimeout(ms: number) {
    await new Promise(setImmediate);
    clock.now += ms;
  },
}));

it('holds back the uploads that Slack would refuse', async () => {
  const method = 'files.getUploadURLExternal';
  const slack = new SlackRateLimiter();
  const send = vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(async () => new Response('', { status: slack.checkLimit(method, 't4', '', clock.now) ? 429 : 200 }));
  onTestFinished(() => send.mockRestore());
  const limiter = createSlackRateLimiters(() => clock.now)('T1');
  await Promise.all(range(250).map(() => limiter.fetch(`https://slack.com/api/${method}`)));
  expect(send).toHaveBeenCalledTimes(250);
});
