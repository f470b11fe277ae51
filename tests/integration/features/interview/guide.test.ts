import { beforeEach, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { getTopic, listHints } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { giveFeedback, loadOwnInterview, play, startInterview } from '../../../support/group/steps.ts';

const api = getTopic(getProblem('payments'), 'api');

let group: TestGroup;
let ana: Member;
let ben: Member;
let eva: Member;

/** Ben and Eva interview Ana, and each has a guide open at the API. */
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  [ana, ben, eva] = [group.join('Ana'), group.join('Ben'), group.join('Eva')];
  await startInterview(ana, 'payments', ben, eva);
  await ben.press('Interviewer guide');
  await goToTopic(ben, 'api');
  await eva.press('Interviewer guide');
});

const goToTopic = (member: Member, topic: string) =>
  member.press('Full guide').then(() => member.choose('Go to a topic', topic));

/** Presses a button of the private guide, although the thread's card may have a newer one with that label. */
const pressInGuide = (member: Member, label: string) =>
  member.press(member.controls.find((one) => one.message.onlyFor && one.label === label)!);

/** Counts a text in the thread and in the transcript. */
async function countCopies(text: string): Promise<number[]> {
  const lines = (await group.store.interviews.getTranscript(1)).map((line) => line.text);
  return [ana.read(), lines].map((texts) => texts.join('\n').split(text).length - 1);
}

it('posts the question, the pushback, a hint and a fact once each, with the guide one press away', async () => {
  const fact = getProblem('payments').factSheet.facts.find(({ id }) => id === 'traffic')!;
  await expect(ana.press(ben.findControl('Push back'))).rejects.toThrow('interviewers');
  await ben.press('Push back');
  expect(await eva.press('Push back')).toContain('already in the thread');
  await Promise.all([ben.press('Give hint'), eva.press('Give hint')]);
  await play(ben, 'Full guide', 'Facts');
  await ben.choose('Tell them a fact', fact.id);
  await play(ana, 'More', 'Pause');

  for (const text of [api.question, api.pushback!, listHints(api)[0]!])
    expect(await countCopies(text)).toEqual([1, 1]);
  expect((await loadOwnInterview(ana)).state.askedFacts).toEqual([]);
  const thread = group.join('Onlooker').read();
  expect(thread.at(-1)).toMatch(inOrder(fact.answer, 'paused', 'Interviewer guide'));
  expect(thread.filter((post) => post.includes('[Interviewer guide]'))).toHaveLength(1);
});

it.each(['before', 'after'])('asks once if the connection is lost %s the post', async (moment) => {
  const post = group.chat.post.bind(group.chat);
  vi.spyOn(group.chat, 'post').mockImplementationOnce(async (...args) => {
    if (moment === 'after') await post(...args);
    throw new Error('Connection lost');
  });
  await expect(pressInGuide(ben, 'Next topic')).rejects.toThrow('Something went wrong');
  expect(group.errors.splice(0)).toHaveLength(1);
  await pressInGuide(eva, 'Next topic');
  expect(await countCopies(getTopic(getProblem('payments'), 'design').question)).toEqual([1, 1]);
});

it.each(['Push back', 'Already covered', 'Next topic'])(
  'only brings a guide that has fallen behind up to date when %s is pressed',
  async (label) => {
    if (label === 'Already covered') await eva.press('Full guide');
    await pressInGuide(ben, 'Next topic');
    const before = [ana.read(), await loadOwnInterview(ana)];
    expect(await pressInGuide(eva, label)).toMatch(inOrder('moved', 'Design'));
    expect([ana.read(), await loadOwnInterview(ana)]).toEqual(before);
  },
);

it('leaves a question behind with its topic, and lists the open topics beside Finish', async () => {
  await goToTopic(ben, 'hardest');
  expect(await pressInGuide(ben, 'Next topic')).toContain('The central question');
  expect(ana.read().at(-2)).toContain('hardest');
  expect(ana.read().at(-1)).not.toContain('hardest');
  while (!ben.replyText.includes('[Finish]')) await pressInGuide(ben, 'Next topic');
  expect(ben.replyText).toMatch(inOrder('Still open', 'Estimat'));
});

it('saves a late tick for the topic that the guide showed, and says so', async () => {
  await eva.press('Full guide');
  await pressInGuide(ben, 'Next topic');
  expect(await eva.press(/^○/)).toMatch(inOrder('saved', 'API', 'moved on', 'Design'));
  expect(await play(eva, 'Finish those ticks', /^○/)).toMatch(inOrder('has left this topic', '✓ 1.', '✓ 2.'));
  expect(eva.replyText).not.toContain('[Next topic]');
  expect((await loadOwnInterview(ana)).state.peerTicks?.design).toBeUndefined();
});

it('does not ask a pushback that another interviewer has marked', async () => {
  expect(await play(ben, 'Full guide', 'Doesn’t apply')).not.toContain(api.pushback);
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
  await ben.openDirectMessages().run('/mock start payments');
  for (const label of ['Interviewer guide', 'Full guide', 'Push back'])
    await expect(ben.press(label)).rejects.toThrow('being interviewed');
  for (const action of ['mock:sheet:1:0', 'mock:tick:1:api:on:0'])
    expect(await ben.forgePress(action)).toContain('being interviewed');
  expect(await countCopies(api.pushback!)).toEqual([0, 0]);
  expect(await pressInGuide(ben, 'Next topic')).not.toContain('Listen for');
});

it('gives the prep sheet only to a seated partner, who has then seen the problem', async () => {
  const [cy, dee] = [group.join('Cy'), group.join('Dee')];
  await cy.run('/mock start chat');
  await dee.press('Join');
  const sheet = dee.findControl('Prep sheet');
  for (const member of [cy, group.join('Ina')])
    await expect(member.press(sheet)).rejects.toThrow('only for interviewers');
  expect(await dee.press(sheet)).toMatch(inOrder('The crux', 'A strong answer', 'The bar for Senior SDE'));
  for (const title of ['The facts', 'A strong design', 'The questions', 'Common mistakes'])
    await dee.press(`Next: ${title}`);
  expect(cy.read().join()).not.toMatch(/The crux|Common mistakes/);
  expect(await group.store.designSubmissions.listViewedProblems(await dee.getLearnerId())).toEqual(['chat']);
});

it('takes a partner 15 presses from Join to sent feedback, and asks every question', async () => {
  const [cy, dee] = [group.join('Cy'), group.join('Dee')];
  const presses = vi.spyOn(dee, 'press');
  await startInterview(cy, 'web-crawler', dee);
  await dee.press('Interviewer guide');
  while (!dee.replyText.includes('[Finish]')) await pressInGuide(dee, 'Next topic');
  await pressInGuide(dee, 'Finish');
  expect(dee.replyText).toContain('[Give feedback]');
  await giveFeedback(dee, 'You drove the call.');
  // Choosing the vote and sending the form are the other two presses.
  expect(presses.mock.calls.length + 2).toBe(15);
  const { id, state } = await loadOwnInterview(cy);
  expect(await group.store.interviews.listParticipants(id)).toMatchObject([{ feedback: { hire: true } }]);
  const transcript = (await group.store.interviews.getTranscript(id)).map(({ text }) => text);
  const questions = Object.keys(state.discussions).map(
    (topic) => getTopic(getProblem('web-crawler'), topic).question,
  );
  for (const texts of [transcript, cy.read()]) expect(texts.join('\n')).toMatch(inOrder(...questions));
});

it('offers the deep dives’ questions at the hardest part, and asks the one that is chosen', async () => {
  const [cy, dee] = [group.join('Cy'), group.join('Dee')];
  const { question } = getTopic(getProblem('ticket-sales'), 'opening-rush');
  await startInterview(cy, 'ticket-sales', dee);
  await dee.press('Interviewer guide');
  while (!dee.replyText.includes('Choose a deep dive') && !dee.replyText.includes('[Finish]'))
    await pressInGuide(dee, 'Next topic');
  expect(dee.replyText).toContain(question);
  expect(cy.read().join()).not.toContain(question);
  await dee.choose('Choose a deep dive', 'opening-rush');
  expect(cy.read().at(-1)).toContain(question);
  expect(await pressInGuide(dee, 'Next topic')).toContain('The central question');
  while (!dee.replyText.includes('[Finish]')) await pressInGuide(dee, 'Next topic');
  expect(dee.replyText).not.toContain('Still open');
});
