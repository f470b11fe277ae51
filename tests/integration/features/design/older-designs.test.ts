/** Earlier versions guessed at free-form phrases, so saved designs may contain text that is now an error. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Outbox } from '../../../../src/chat/adapter.ts';
import { type Reply, toPlainText } from '../../../../src/chat/index.ts';
import privacy from '../../../../src/features/account/commands/privacy/index.ts';
import { designActions } from '../../../../src/features/design/actions.ts';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import { loadOwnInterview, skipToTopic, startMockInterview } from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const FREE_FORM =
  'Shop\nusers: client, 40/s\nweb: service, 4 boxes x 8 cores\nusers -> web\navailability 99%';
const BOX_DRAWING = '+-------+    +-----+\n| Users |--->| API |\n+-------+    +-----+';
const CASES = [FREE_FORM, BOX_DRAWING];

let site: TestApp;
let ana: TestUser;
let posts: Reply[];
beforeEach(async () => {
  posts = [];
  const outbox = { post: async (_place: unknown, reply: Reply) => posts.push(reply) } as unknown as Outbox;
  site = await createTestApp(
    'file::memory:',
    [design, mock, privacy],
    () => 1_800_000_000_000,
    () => outbox,
  );
  ana = new TestUser(() => site, 'Ana');
  await startMockInterview(ana, 'payments');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

function callEndpoint(endpoint: string, input: object) {
  const web = { platform: 'page', workspaceId: 'page' } as const;
  return site.bot.callEndpoint({
    endpoint,
    input,
    id: crypto.randomUUID(),
    user: { ...web, id: 'Ana', name: 'Ana' },
    channelRef: { ...web, channel: '@Ana', isDirect: true },
  });
}

it.each([
  'it: cassandra',
  'it: rate limiter',
  'it: topic',
  'it: queue, sns',
  'it: workflow',
  'it: database; no data loss',
  'it: 4 instances',
  'it: service; it -> orders-db',
  'it: service, timeout 1 s',
  'it: database; users -> it: inserts the order',
  'it: service; users: 10M DAU',
])('keeps a design with `%s` exportable, and explains that its run is gone', async (lines) => {
  const text = `users: client, 1/s; ${lines}; users -> it`;
  const designId = await site.store.designs.save({ text, seed: 1, faults: [] }, 1);
  for (const factor of [0.5, 2] as const)
    expect(
      await ana.sendEvent({ kind: 'press', action: designActions.rerun.id({ designId, factor }) }),
    ).toContain('That run is no longer available. Use `/design submit`');

  await ana.runCommand('/privacy export');
  expect(ana.file('.json')).toContain(text);
});

it.each(CASES)('keeps an interview draft and reports its errors (%#)', async (text) => {
  await skipToTopic(ana, 'design');
  const interviewId = (await loadOwnInterview(ana)).id;
  const draft = { name: getInterviewDraftName(interviewId), version: 'first', replaces: [], text };
  await site.store.drafts.save((await ana.learner()).id, draft, 1);
  const result = await callEndpoint('mock/submit-design', { interviewId, text });
  const shown = 'failure' in result ? result.message : toPlainText(posts.at(-1)?.blocks ?? []);
  expect(shown).toMatch(/can’t read it.*Line \d+: /s);
  expect(await callEndpoint('mock/room', { interviewId })).toMatchObject({ output: { draft: { text } } });
});
