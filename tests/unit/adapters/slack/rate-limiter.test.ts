import { range } from 'es-toolkit/math';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createSlackRateLimiters } from '../../../../adapters/slack/rate-limiter.ts';

it('holds back a minute’s 101st upload, but no other workspace’s', async () => {
  const send = vi.spyOn(globalThis, 'fetch').mockImplementation(async () => new Response());
  onTestFinished(() => send.mockRestore());
  let now = 0;
  const getLimiter = createSlackRateLimiters(() => now);
  const upload = (body: string) =>
    getLimiter(body).fetch('https://slack.com/api/files.getUploadURLExternal', { body });
  await Promise.all(range(100).map(() => upload('busy')));
  now = 60_999;
  await Promise.all([upload('busy'), upload('quiet')]);
  expect(send.mock.calls.slice(100).map(([, init]) => init?.body)).toEqual(['quiet', 'busy']);
});
