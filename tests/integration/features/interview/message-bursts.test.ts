/** A model lets the candidate finish: several consecutive messages get one reply, whatever happens in between. */

import { afterAll, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getRequirement } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { startInterview, visitThread } from '../../../support/group/steps.ts';
import { createFakeInterviewerModel, startScriptedModelServer } from '../../../support/models/llm-server.ts';

const requirement = getRequirement('ticket-sales');
const MODEL_REPLY = 'Those are good questions.';
const server = await startScriptedModelServer(() => MODEL_REPLY);
afterAll(server.close);

let group: TestGroup;
let ana: Member;
/** The handlers that are waiting for more messages, with their deadlines. */
let pendingWaits: { readonly until: number; readonly done: () => void }[];
const connectModel = () =>
  Object.assign(group.services, { interviewerModel: createFakeInterviewerModel(server) });

beforeEach(async () => {
  pendingWaits = [];
  const sleep = (ms: number) =>
    new Promise<void>((done) => pendingWaits.push({ until: group.now + ms, done }));
  group = await openSampleGroup({ sleep, isOnDisk: true });
  connectModel();
  ana = group.join('Ana');
  await startInterview(ana, 'ticket-sales');
});

/** Sends a message, and returns as soon as the bot is waiting for another. */
async function send(text: string) {
  const waitCount = pendingWaits.length;
  const event = visitThread(ana).createEvent({ kind: 'message', text, overheard: true });
  const answer = deliver(event);
  await expect.poll(() => pendingWaits.length).toBe(waitCount + 1);
  return { answer, event };
}

const deliver = async (event: object) => toPlainText((await ana.forge(event))?.blocks ?? []);

/** Advances the clock and wakes the handlers whose deadlines have passed. */
function advanceSeconds(seconds: number): void {
  group.now += seconds * 1000;
  for (const wait of pendingWaits) if (wait.until <= group.now) wait.done();
}

const loadTranscript = async () => (await group.store.interviews.getTranscript(1)).slice(1);

it('stores three short messages separately and answers them together', async () => {
  const messages = ['Two things', requirement.question, getRequirement('ticket-sales', 1).question];
  const answers: Promise<string>[] = [];
  for (const line of messages) {
    answers.push((await send(line)).answer);
    advanceSeconds(3);
  }
  expect(await loadTranscript()).toMatchObject(messages.map((text) => ({ speaker: 'candidate', text })));
  // The last message looks complete, so the interviewer replies sooner.
  advanceSeconds(1);
  const combinedReply = await answers[2];
  expect(combinedReply).toContain(MODEL_REPLY);
  advanceSeconds(60);
  expect(await Promise.all(answers)).toEqual(['', '', combinedReply]);
  expect(await loadTranscript()).toHaveLength(4);
});

it('replies once after a restart that interrupted its wait', async () => {
  const sent = [await send('One question'), await send(requirement.question)];
  pendingWaits = [];
  await group.restart();
  connectModel();
  const answers = sent.map(({ event }) => deliver({ ...event, crashedAttemptCount: 1 }));
  await expect.poll(() => pendingWaits.length).toBe(1);
  advanceSeconds(10);
  expect(await Promise.all(answers)).toEqual(['', expect.stringContaining(MODEL_REPLY)]);
  expect((await loadTranscript()).map(({ speaker }) => speaker)).toEqual([
    'candidate',
    'candidate',
    'interviewer',
  ]);
});

it('still answers a pending question when the candidate moves to the next section', async () => {
  const { answer } = await send(requirement.question);
  expect(await ana.press('Next topic')).toContain(`${requirement.answer}\n**Estimation**`);
  advanceSeconds(10);
  expect(await answer).toBe('');
});
