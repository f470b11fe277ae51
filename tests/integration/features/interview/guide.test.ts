import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getTopic, listHints } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  getProblem,
  getRequirement,
  loadOwnInterview,
  startMockInterview,
  startTeamInterview,
  TeamMember,
} from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, type TestUser } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';

const api = getTopic(getProblem('payments'), 'api');

let site: TestApp;
let messenger: FakePlatform;
let ana: TestUser;
let ben: TestUser;
let eva: TestUser;

/** Ben and Eva interview Ana, and each has a guide open at the API. */
beforeEach(async () => {
  const getNow = () => Date.parse('2026-12-17T18:00:00Z');
  messenger = new FakePlatform(getNow);
  site = await createTestApp('file::memory:', [mock], getNow, () => messenger);
  ana = new TeamMember(() => site, 'Ana');
  ben = new TeamMember(() => site, 'Ben');
  eva = new TeamMember(() => site, 'Eva');
  await startTeamInterview(ana, 'payments', ben, eva);
  await ben.press('Interviewer guide');
  await goToTopic(ben, 'api');
  await eva.press('Interviewer guide');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const goToTopic = (user: TestUser, topic: string) =>
  user.press('Full guide').then(() => user.choose('Go to a topic', topic));

const readThread = () =>
  messenger.posts.map(({ reply, edits }) => toPlainText((edits.at(-1) ?? reply).blocks));

/** Counts a text in the thread and in the transcript. */
async function countCopies(text: string): Promise<number[]> {
  const lines = (await site.store.interviews.getTranscript(1)).map((line) => line.text);
  return [readThread(), lines].map((texts) => texts.join('\n').split(text).length - 1);
}

it('posts the question, the pushback, a hint and a fact once each, with the guide one press away', async () => {
  const fact = getRequirement('payments');
  await ana.sendEvent({ kind: 'press', action: ben.button('Push back').action });
  expectRejection(ana.reply, 'interviewers');
  await ben.press('Push back');
  expect(await eva.press('Push back')).toContain('already in the thread');
  await Promise.all([ben.press('Give hint'), eva.press('Give hint')]);
  await ben.press('Full guide');
  await ben.press('Facts');
  await ben.choose('Tell them a fact', fact.factId);
  await ana.sendEvent({ kind: 'press', action: 'mock:pause:1' });

  for (const text of [api.question, api.pushback!, listHints(api)[0]!])
    expect(await countCopies(text)).toEqual([1, 1]);
  expect((await loadOwnInterview(ana)).state.askedFacts).toEqual([]);
  expect(readThread().at(-1)).toMatch(inOrder(fact.answer, 'paused', 'Interviewer guide'));
  expect(readThread().filter((post) => post.includes('[Interviewer guide]'))).toHaveLength(1);
});

it.each(['before', 'after'])('asks once if the connection is lost %s the post', async (moment) => {
  const post = messenger.post.bind(messenger);
  vi.spyOn(messenger, 'post').mockImplementationOnce(async (...args) => {
    if (moment === 'after') await post(...args);
    throw new Error('Connection lost');
  });
  await ben.press('Next topic');
  expect(site.errors.splice(0)).toHaveLength(1);
  await eva.press('Next topic');
  expect(await countCopies(getTopic(getProblem('payments'), 'design').question)).toEqual([1, 1]);
});

it.each(['Push back', 'Already covered', 'Next topic'])(
  'only brings a guide that has fallen behind up to date when %s is pressed',
  async (label) => {
    if (label === 'Already covered') await eva.press('Full guide');
    await ben.press('Next topic');
    const before = [readThread(), await loadOwnInterview(ana)];
    expect(await eva.press(label)).toMatch(inOrder('moved', 'Design'));
    expect([readThread(), await loadOwnInterview(ana)]).toEqual(before);
  },
);

it('leaves a question behind with its topic, and lists the open topics beside Finish', async () => {
  await goToTopic(ben, 'hardest');
  expect(await ben.press('Next topic')).toContain('The central question');
  expect(readThread().at(-2)).toContain('hardest');
  expect(readThread().at(-1)).not.toContain('hardest');
  while (!ben.replyText.includes('[Finish]')) await ben.press('Next topic');
  expect(ben.replyText).toMatch(inOrder('Still open', 'Estimat'));
});

it('saves a late tick for the topic that the guide showed, and says so', async () => {
  const tickFirstOpenPoint = () => eva.press(eva.buttons.find(({ label }) => label.startsWith('○'))!.label);
  await eva.press('Full guide');
  await ben.press('Next topic');
  expect(await tickFirstOpenPoint()).toMatch(inOrder('saved', 'API', 'moved on', 'Design'));
  await eva.press('Finish those ticks');
  expect(await tickFirstOpenPoint()).toMatch(inOrder('has left this topic', '✓ 1.', '✓ 2.'));
  expect(eva.replyText).not.toContain('[Next topic]');
  expect((await loadOwnInterview(ana)).state.peerTicks?.design).toBeUndefined();
});

it('does not ask a pushback that another interviewer has marked', async () => {
  await ben.press('Full guide');
  expect(await ben.press('Doesn’t apply')).not.toContain(api.pushback);
  expect(await eva.press('Push back')).toContain('posted nothing');
  expect(await eva.press('Full guide')).toContain('not applying');
  expect(await countCopies(api.pushback!)).toEqual([0, 0]);
});

it('keeps the guide to each topic in one Discord message, which a press can edit', async () => {
  for (const topic of ['clarify', 'design', 'hardest', ...(await loadOwnInterview(ana)).state.deepDives]) {
    await goToTopic(ben, topic);
    for (const label of ['Full guide', 'Back to the question']) {
      await ben.press(label);
      expect(encodeDiscordReply(ben.reply!.blocks, { extras: 'first' }).parts, topic).toHaveLength(1);
    }
  }
});

it('ticks a topic that hasn’t been asked without moving there, and repeats no question on going back', async () => {
  const before = (await loadOwnInterview(ana)).state;
  await ben.press('Full guide');
  expect(await ben.choose('Tick any topic’s points', 'design-review')).not.toContain('[Missed the rest]');
  await ben.press('○ 1. The colleague’s bug');
  expect((await loadOwnInterview(ana)).state).toEqual({
    ...before,
    peerTicks: { 'design-review': { made: ['found-bug'], missed: [] } },
  });
  for (const topic of ['design', 'api']) await goToTopic(eva, topic);
  expect(await countCopies(api.question)).toEqual([1, 1]);
});

it('gives no answers to an interviewer who is being interviewed on the same problem', async () => {
  await startMockInterview(new TeamMember(() => site, 'Ben'), 'payments');
  for (const action of ['guide:1', 'sheet:1:0', 'tick:1:api:on:0', 'cue:1:0:api.pushback'])
    expect(await ben.sendEvent({ kind: 'press', action: `mock:${action}` })).toContain('being interviewed');
  expect(await countCopies(api.pushback!)).toEqual([0, 0]);
  expect(await ben.sendEvent({ kind: 'press', action: 'mock:advance:1:api' })).not.toContain('Listen for');
});

it('gives the prep sheet only to a seated partner, who has then seen the problem', async () => {
  const [cy, dee] = [new TeamMember(() => site, 'Cy'), new TeamMember(() => site, 'Dee')];
  const open = { kind: 'press', action: 'mock:lobby-sheet:2:0' };
  await cy.sendEvent({ kind: 'press', action: 'mock:book:chat' });
  const join = { kind: 'press', action: 'mock:lobby-join:2' };
  for (const user of [cy, dee]) expect(await user.sendEvent(open)).not.toContain('The crux');
  await dee.sendEvent(join);
  expect(await dee.sendEvent(open)).toMatch(inOrder('The crux', 'A strong answer', 'The bar for Senior SDE'));
  for (const title of ['The facts', 'A strong design', 'The questions', 'Common mistakes'])
    await dee.press(`Next: ${title}`);
  expect(dee.reply?.private).toBe(true);
  expect(await site.store.designSubmissions.listViewedProblems((await dee.learner()).id)).toEqual(['chat']);
});

it('takes a partner 15 presses from Join to sent feedback, and asks every question', async () => {
  const [cy, dee] = [new TeamMember(() => site, 'Cy'), new TeamMember(() => site, 'Dee')];
  const requests = vi.spyOn(dee, 'sendEvent');
  await startTeamInterview(cy, 'web-crawler', dee);
  await dee.press('Interviewer guide');
  while (!dee.replyText.includes('[Finish]')) await dee.press('Next topic');
  expect(await dee.press('Finish')).toContain('[Give feedback]');
  await dee.fill('Give feedback', { hire: ['yes'], worked: 'You drove the call.' });
  // Opening the form and choosing the vote are the two presses that aren't counted as requests.
  expect(requests.mock.calls.length + 2).toBe(15);
  const { id, state } = await loadOwnInterview(cy);
  expect(await site.store.interviews.listParticipants(id)).toMatchObject([{ feedback: { hire: true } }]);
  const transcript = (await site.store.interviews.getTranscript(id)).map(({ text }) => text);
  const questions = Object.keys(state.discussions).map(
    (topic) => getTopic(getProblem('web-crawler'), topic).question,
  );
  for (const texts of [transcript, readThread()]) expect(texts.join('\n')).toMatch(inOrder(...questions));
});
