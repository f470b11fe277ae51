/** Earlier versions guessed at free-form phrases, so saved designs may contain text that is now an error. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Messenger } from '../../../../src/chat/adapter.ts';
import { type Reply, toPlainText } from '../../../../src/chat/index.ts';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getInterviewDraftName } from '../../../../src/lib/drafts.ts';
import { loadOwnInterview, skipToTopic, startMockInterview } from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const FREE_FORM =
  'Shop\nusers: client, 40/s\nweb: service, 4 boxes x 8 cores\nusers -> web\navailability 99%';
const BOX_DRAWING = '+-------+    +-----+\n| Users |--->| API |\n+-------+    +-----+';
const CASES = [FREE_FORM, BOX_DRAWING];

let site: TestApp;
let ana: TestUser;
let posts: Reply[];
beforeEach(async () => {
  posts = [];
  const messenger = {
    post: async (_place: unknown, reply: Reply) => posts.push(reply),
  } as unknown as Messenger;
  site = await createTestApp(
    'file::memory:',
    [design, mock],
    () => 1_800_000_000_000,
    () => messenger,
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
