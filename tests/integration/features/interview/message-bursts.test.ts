import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getRequirement } from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { createFakeInterviewerModel, startScriptedModelServer } from '../../../support/models/llm-server.ts';

/**
 * A model lets the candidate finish: several consecutive messages get one reply, whatever happens in
 * between.
 */

const requirement = getRequirement('ticket-sales');
const otherRequirement = getRequirement('ticket-sales', 1);

let folder: string;
let site: TestApp;
let now: number;
/** The handlers that are waiting for more messages, with their deadlines. */
let pendingWaits: { readonly until: number; readonly done: () => void }[];
const MODEL_REPLY = 'Those are good questions.';
const server = await startScriptedModelServer(() => MODEL_REPLY);
afterAll(server.close);
const openTestSite = async () => {
  pendingWaits = [];
  const pause = (ms: number) => new Promise<void>((done) => pendingWaits.push({ until: now + ms, done }));
  const opened = await createTestApp(`file:${join(folder, 'q.db')}`, [mock], () => now, undefined, pause);
  Object.assign(opened.services, { interviewerModel: createFakeInterviewerModel(server) });
  return opened;
};

let ana: TestUser;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'mock-burst-'));
  now = Date.parse('2026-12-17T18:00:00Z');
  site = await openTestSite();
  ana = new TestUser(() => site, 'Ana');
  await ana.runCommand('/mock start problem=ticket-sales');
  const place = { platform: 'page', workspaceId: 'page', channel: 'general', thread: 't' } as const;
  await ana.reply!.thread!.onOpened?.(place);
  ana.reply = { blocks: ana.reply!.thread!.firstMessage };
  ana.thread = 't';
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true });
  expect(site.errors).toEqual([]);
});

/** Sends a message and returns the pending reply, so that the next message can be sent before it arrives. */
async function writeInThread(
  text: string,
): Promise<{ answer: Promise<string>; event: NonNullable<TestUser['lastEvent']> }> {
  const waitCount = pendingWaits.length;
  const answer = ana.sendEvent({ kind: 'message', text, overheard: true });
  const event = ana.lastEvent!;
  await expect.poll(() => pendingWaits.length).toBe(waitCount + 1);
  return { answer, event };
}
/** Advances the clock and wakes the handlers whose deadlines have passed. */
function advanceSeconds(seconds: number): void {
  now += seconds * 1000;
  for (const wait of pendingWaits) if (wait.until <= now) wait.done();
}
const loadTranscript = async () => {
  const { id } = (await site.store.interviews.findActive((await ana.learner()).id))!;
  return (await site.store.interviews.getTranscript(id))
    .slice(1)
    .map(({ speaker, text }) => `${speaker}: ${text}`);
};

it('stores three short messages separately and answers them together', async () => {
  const messages = ['Two things', requirement.question, otherRequirement.question];
  const answers: Promise<string>[] = [];
  for (const line of messages) {
    answers.push((await writeInThread(line)).answer);
    advanceSeconds(3);
  }
  expect(await loadTranscript()).toEqual(messages.map((line) => `candidate: ${line}`));
  // The last message looks complete, so the interviewer replies sooner.
  advanceSeconds(1);
  const combinedReply = await answers[2];
  expect(combinedReply).toContain(MODEL_REPLY);
  advanceSeconds(60);
  expect(await Promise.all(answers)).toEqual(['', '', combinedReply]);
  expect(await loadTranscript()).toHaveLength(4);
});

it('replies once after a restart that interrupted its wait', async () => {
  const first = await writeInThread('One question');
  const second = await writeInThread(requirement.question);
  const oldSite = site;
  site = await openTestSite();
  const redeliveries = [first, second].map(({ event }) =>
    site.bot.handle({ ...event, crashedAttemptCount: 1 }),
  );
  await expect.poll(() => pendingWaits.length).toBe(1);
  advanceSeconds(10);
  const [firstReply, secondReply] = (await Promise.all(redeliveries)).map((reply) =>
    toPlainText(reply?.blocks ?? []),
  );
  expect([firstReply, secondReply]).toEqual(['', expect.stringContaining(MODEL_REPLY)]);
  expect((await loadTranscript()).map((line) => line.split(':')[0])).toEqual([
    'candidate',
    'candidate',
    'interviewer',
  ]);
  await oldSite.store.close();
});

it('still answers a pending question when the candidate moves to the next section', async () => {
  const { answer } = await writeInThread(requirement.question);
  expect(await ana.press('Next topic')).toContain(`${requirement.answer}\n**Estimation**`);
  advanceSeconds(10);
  expect(await answer).toBe('');
});
