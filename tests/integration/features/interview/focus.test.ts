/** A candidate's focus and advice. `tests/transcripts` plays the usual course, and the random walk looks for leaks. */

import { expect, it } from 'vitest';
import { clearFormDrafts } from '../../../../src/bot/form-drafts.ts';
import type { InterviewApi } from '../../../../src/features/interview/api.ts';
import { loadLatestAdvice } from '../../../../src/features/interview/index.ts';
import { toPlatformIdentity } from '../../../../src/infra/db/index.ts';
import { readMarkdown } from '../../../support/app/typed-text.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData, linkAccounts, play, startInterview } from '../../../support/group/steps.ts';
import { connectScriptedModel } from '../../../support/models/llm-server.ts';

const ADVICE = 'You never say what happens when a write times out.';
const FOCUS = 'Cover the timeout of every write.';

async function openGroup() {
  const group = await TestGroup.open({ sleep: async () => {} });
  return { group, ana: group.join('Ana'), ben: group.join('Ben'), eva: group.join('Eva') };
}

async function getAdvice(candidate: Member, interviewer: Member): Promise<void> {
  await startInterview(candidate, 'payments', interviewer);
  await candidate.run('/mock end');
  await interviewer.fill('Give feedback', { hire: 'no', change: ADVICE });
}

const setFocus = (member: Member, focus = FOCUS) => member.callEndpoint('mock/set-focus', { focus });
const readAll = (member: Member) => member.read().join('\n');
const listFields = ({ form }: Member) => form.fields.map(({ name }) => name);
const forgetForms = ({ user }: Member) => clearFormDrafts([toPlatformIdentity(user)], {});

it('shows the vote and the advice in both histories, and the advice to nobody but the candidate', async () => {
  const { ana, ben, eva } = await openGroup();
  await getAdvice(ana, ben);
  const line = `No hire · “${ADVICE}”`;
  expect(await ana.run('/mock history')).toContain(line);
  expect(await ana.callEndpoint<InterviewApi['mock/interviews']['output']>('mock/interviews')).toMatchObject({
    ownInterviews: [{ feedback: line }],
  });

  expect(await startInterview(ana, 'chat', eva)).toContain(ADVICE);
  await expect(ana.callEndpoint('mock/share-focus', { interviewId: 2 })).rejects.toThrow('no focus');
  await eva.press('Interviewer guide');
  expect(readAll(eva)).not.toContain(ADVICE);
});

it('holds back the advice of someone who left until the interview ends', async () => {
  const { group, ana, ben, eva } = await openGroup();
  await startInterview(ana, 'payments', ben, eva);
  await play(ben, 'More', 'Leave');
  await ben.fill('Give feedback', { hire: 'no', change: ADVICE });
  expect(await loadLatestAdvice(await ana.getLearnerId(), group.services)).toBeUndefined();
  expect(await ana.run('/mock history')).not.toContain('No hire');
  await ana.run('/mock end');
  expect(await loadLatestAdvice(await ana.getLearnerId(), group.services)).toMatchObject({
    advice: [{ author: 'Ben', text: ADVICE }],
  });
});

it('sets, limits, exports and clears a focus, in a form that shows the advice above an empty field', async () => {
  const { ana, ben } = await openGroup();
  await getAdvice(ana, ben);
  await play(ana, 'My debrief', 'Set my focus');
  expect(ana.form.about).toContain(ADVICE);
  expect(ana.form.fields[0]?.value).toBeUndefined();
  await expect(ana.submit({ focus: 'a'.repeat(151) })).rejects.toThrow('up to 150 characters');
  await expect(setFocus(ana, 'a'.repeat(151))).rejects.toThrow('up to 150 characters');
  await ana.fill('Set my focus', { focus: '**Be\n> [brief](https://a.example)' });
  expect(readMarkdown(ana.replyText)).toContain('“**Be > [brief](https://a.example)”');

  expect(await setFocus(ana, '\u200b\u2800')).toEqual({});
  expect(await setFocus(ana, 'Be\ud800 brief.')).toEqual({ focus: 'Be brief.' });
  expect(await ana.fill('Set my focus', { focus: '@everyone <@1> discord.gg/a' })).not.toMatch(
    /(?<!\\)(?:@e|<@|\.gg)/,
  );

  await setFocus(ana);
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toContain(FOCUS);
  await forgetForms(ana);
  await play(ana, 'Set my focus', 'Change my focus');
  expect(ana.form.about).toContain(FOCUS);
  expect(await ana.submit()).toContain(`cleared. It was:** “${FOCUS}”`);
  await ana.press('Change my focus');
  expect(ana.form.about).not.toContain(FOCUS);
});

it('doesn’t replace the reminder with a welcome', async () => {
  const { ana } = await openGroup();
  // Nobody is welcomed in a thread.
  await setFocus(ana.visit({ thread: 'earlier' }));
  expect(await ana.visit({ isBotAbsent: true }).run('/mock start chat')).toContain(FOCUS);
  expect(await ana.run('/leaderboard')).toContain('Welcome');
});

it('reminds a candidate in private wherever a round starts', async () => {
  const { group, ana, ben } = await openGroup();
  await setFocus(ana);
  await ana.run('/mock start chat');
  await ben.press('Join');
  expect(await ana.press('Start')).toContain(FOCUS);
  await ana.run('/mock end');
  // The script can't use a focus.
  expect(await ana.openDirectMessages().run('/mock start behavioral')).toContain(FOCUS);
  expect(ana.buttons).toEqual([]);
  expect(readAll(ben)).not.toContain(FOCUS);

  // Where the bot has no messenger, the round starts with a public reply.
  await group.restart({ messenger: () => undefined });
  expect(await startInterview(ana, 'payments')).toContain(FOCUS);
  expect(readAll(ben)).not.toContain(FOCUS);
});

it('gives a focus only to those who had a seat at the press, as it was then', async () => {
  const { group, ana, ben, eva } = await openGroup();
  const raj = group.join('Raj');
  await setFocus(ana);
  await startInterview(ana, 'payments', ben, group.join('Lee'));
  expect(await ben.press('Interviewer guide')).not.toContain(FOCUS);
  await play(raj, 'More', 'Join as observer');
  await ana.press('Share my focus');
  await setFocus(ana, '');
  await play(eva, 'More', 'Join as interviewer', 'Interviewer guide');
  await raj.press('Interviewer guide');
  expect(await ben.press('Interviewer guide')).toContain(FOCUS);
  expect(await ana.press('More')).toContain('You can share it with Eva');
  await ana.run('/mock end');
  await expect(ana.press('Share my focus')).rejects.toThrow('over');

  // The question must not get lost with the form's text.
  await forgetForms(ben);
  await group.restart();
  await ben.press('Give feedback');
  expect(listFields(ben)).toEqual(['focus', 'hire', 'worked', 'change']);
  await ben.submit({ focus: 'Better', hire: 'yes', worked: 'Clear.' });
  await eva.press('Give feedback');
  expect(JSON.stringify(eva.form)).not.toContain(FOCUS);
  const fields = { focus: 'same', hire: 'no', change: ADVICE };
  await eva.forge({ kind: 'submit', action: eva.form.action, fields });
  await play(eva, 'More', 'Download transcript');
  expect(readAll(eva) + eva.readFile('.txt') + readAll(raj)).not.toMatch(/timeout of every|Better/);
  expect(await ana.press('My debrief')).toContain(`“${FOCUS}”\n- Ben: **Better**\n**Practice`);
  expect(await ana.run('/mock history')).toContain('Hire, No hire · Focus: better · “You never');
});

it('carries a focus from an Amazon round’s stories to its design, and forgets it at erasure', async () => {
  const { ana, ben } = await openGroup();
  await setFocus(ana);
  await startInterview(ana, 'round=amazon problem=chat', ben);
  await ana.press('Share my focus');
  expect(await ben.press('Partner guide')).toContain(FOCUS);
  expect(await play(ben, 'Next story', 'Start the design')).toContain(FOCUS);
  await ana.run('/mock end');
  const button = ben.findControl('Give feedback');
  await eraseData(ana);
  await ben.press(button);
  expect(JSON.stringify(ben.form)).not.toContain(FOCUS);
  await expect(ben.submit({ hire: 'no', change: ADVICE })).rejects.toThrow('no longer exists');
});

it('erases a partner’s answer and advice with them', async () => {
  const { ana, ben } = await openGroup();
  await setFocus(ana);
  await startInterview(ana, 'round=behavioral', ben);
  await play(ana, 'Share my focus', '/mock end');
  await forgetForms(ben);
  await ben.fill('Give feedback', { focus: 'Better', feedback: ADVICE });
  expect(await ana.press('My debrief')).toContain(
    `> ${ADVICE}\n**Your focus:** “${FOCUS}”\n- Ben: **Better**`,
  );
  await eraseData(ben);
  await play(ana, 'Change my focus', 'Change my focus');
  expect(ana.form.about).not.toContain(ADVICE);
  expect(await ana.press('My debrief')).not.toContain('Better');
});

it.each(['payments', 'behavioral'])(
  'gives the model of %s a focus as data, after the press',
  async (round) => {
    const { group, ana } = await openGroup();
    const { requests } = await connectScriptedModel(group, () => 'Why?');
    await setFocus(ana);
    await startInterview(ana, round);
    await ana.fill('Answer', { words: 'I would retry it.' });
    expect(requests).toHaveLength(1);
    expect(JSON.stringify(requests)).not.toContain(FOCUS);
    await ana.press('Share my focus');
    await ana.fill('Answer', { words: 'Because it may have failed.' });
    expect(requests[1]?.messages.filter((one) => JSON.stringify(one).includes(FOCUS))).toEqual([
      { role: 'user', content: JSON.stringify({ focus: FOCUS }) },
    ]);
  },
);

it('keeps a focus from an assistant until the member shares it somewhere else', async () => {
  const { group, ana } = await openGroup();
  const assistant = group.join('Ana', {}, { platform: 'mcp', channel: 'assistant', isDirect: true });
  await linkAccounts(assistant, ana);
  await setFocus(ana);
  const act = async (action: string, args = {}) =>
    JSON.stringify(await assistant.callEndpoint('mock/interviewer', { action, ...args }));
  const opening = (await act('start', { problem: 'payments' })) + (await assistant.run('/mock status'));
  expect(opening).toContain('private reminder');
  expect(opening).not.toContain(FOCUS);
  expect(await assistant.forgePress('mock:focus-share:1')).toContain('private until you share it');

  await play(ana, '/mock status', 'Share my focus');
  expect(await act('record_message', { message: 'I would retry it.' })).toContain(FOCUS);
  await act('end', { summary: 'Close.', nextStep: 'Study races.', focusResult: 'same' });
  expect(await ana.run('/mock history')).toContain('Focus: the same · “Study races.”');

  // An assistant that runs `quorum mcp` has no web app or chat to send anyone to.
  await setFocus(ana, '');
  const next = await act('start', { problem: 'chat' });
  expect(next).toContain('advice from an earlier interview');
  expect(next).not.toContain('Study races.');
});

it('keeps a focus out of the forms and the guide that an assistant opens', async () => {
  const { group, ana, ben } = await openGroup();
  async function connectAssistant(member: Member) {
    const assistant = group.join(member.user.name, {}, { platform: 'mcp', channel: 'mcp', isDirect: true });
    await linkAccounts(assistant, member);
    return assistant;
  }
  const [anaAssistant, benAssistant] = [await connectAssistant(ana), await connectAssistant(ben)];
  const openForm = (assistant: Member, { action }: { action: string }) =>
    JSON.stringify(group.bot.getAckMode(assistant.createEvent({ kind: 'press', action })));
  await setFocus(ana);
  await startInterview(ana, 'payments', ben);
  await ana.press('Share my focus');
  const guide = await benAssistant.forgePress(ben.findControl('Interviewer guide').action);
  expect(guide).toContain('Listen for');
  expect.soft(guide).not.toContain(FOCUS);

  await play(ana, '/mock end', 'My debrief');
  expect.soft(openForm(anaAssistant, ana.findControl('Change my focus'))).not.toContain(FOCUS);
  expect(openForm(benAssistant, ben.findControl('Give feedback'))).not.toContain(FOCUS);
});

it('keeps the newer account’s focus as a draft when two accounts are linked', async () => {
  const { group, ana, ben } = await openGroup();
  await setFocus(ana);
  await setFocus(ben, 'Name the trade-off.');
  await linkAccounts(ana, ben);
  expect(await group.store.learners.exportData(await ana.getLearnerId())).toMatchObject({
    learners: [{ preferences: { focus: FOCUS } }],
    drafts: [{ name: 'linked/focus', text: 'Name the trade-off.' }],
  });
});

it('gives a partner back the feedback that they replace, and takes it out of the candidate’s form', async () => {
  const { ana, ben } = await openGroup();
  await startInterview(ana, 'round=behavioral', ben);
  await ana.run('/mock end');
  const button = ben.findControl('Give feedback');
  await ben.fill(button, { feedback: ADVICE });
  await ana.press('My debrief');
  expect(await ben.fill(button, { feedback: 'Give a number.' })).toContain(ADVICE);
  await play(ana, 'Set my focus', 'Set my focus');
  expect(ana.form.about).toContain('Give a number.');
});
