/** Questions that an organizer writes for their own team. */

import { range } from 'es-toolkit';
import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, play } from '../../../support/group/steps.ts';

const PROMPT = 'Why did our payment retry double-charge?';
const STRONG = 'The retry made a new idempotency key.';
const CHOICES = { choices: 'A) A new key\r\nB) A slow replica\r\n\r\nC) Neither', right: 'a' };
const OWN_ANSWER = 'The client timed out and sent the same charge again without a key.';
let group: TestGroup;
let mia: Member;
let ana: Member;

beforeEach(async () => {
  group = await TestGroup.open({ platform: 'slack', startsAt: '2027-03-01T10:00Z' });
  mia = group.join('Mia', { isManager: true });
  ana = group.join('Ana');
});

const listPublic = () =>
  group.chat.messages.filter(({ onlyFor, channelRef }) => !onlyFor && !channelRef.isDirect);
const readPublic = () => toPlainText(listPublic().flatMap(({ blocks }) => blocks));

async function addQuestion(fields = {}): Promise<string> {
  await mia.run('/setup questions');
  return mia.fill('Add a question', { prompt: PROMPT, strong: STRONG, ...fields });
}
const postQuestion = (fields = {}) => addQuestion(fields).then(() => mia.press('Post'));

it('gives an organizer the form with the typed text, and tells anyone else whom to ask', async () => {
  await play(mia, `/daily add ${PROMPT}`, 'Write the question');
  expect(mia.form.fields[0]!.value).toBe(PROMPT);
  expect(mia.form.about).toContain('stays with the team, without your name');
  await expect(ana.run(`/daily add ${PROMPT}`)).rejects.toThrow('An organizer can add a question');
});

it('posts only on request, shows the strong answer after a member’s own, and opens a thread at closing', async () => {
  await addQuestion();
  expect(listPublic()).toEqual([]);
  expect(await mia.press('Post')).toMatch(inOrder('Your team’s own question', PROMPT, 'no points'));
  expect(await mia.press('Post')).toContain('already open');
  expect(await ana.press('My result')).not.toContain(STRONG);
  expect(await ana.forgePress('daily:answers:post:1')).not.toContain(STRONG);
  await expect(ana.fill('Answer')).rejects.toThrow('Write your answer first');
  expect(await ana.fill('Answer', { answer: OWN_ANSWER })).toMatch(inOrder(OWN_ANSWER, STRONG));
  await group.advance({ days: 1 });
  expect(readPublic()).toMatch(
    inOrder(PROMPT, 'Closed · 1 played · 1 wrote an answer', 'Reply here', OWN_ANSWER),
  );
  expect(readPublic()).not.toContain(STRONG);
  expect(await play(group.join('Ben'), 'See the answer', 'Show a strong answer')).toContain(STRONG);
  expect(await mia.press('Post')).toContain('I’ve posted it');
  const cy = group.join('Cy');
  await expect(cy.press('See the answer')).rejects.toThrow('open again');
  await expect(cy.press('Read the answers')).rejects.toThrow('open again');
});

it('keeps a question’s indentation, and starts no heading or list', async () => {
  await postQuestion({ prompt: '# of tries\n1. for i in x:\n\tpay()\n  log()' });
  expect(readPublic()).toContain(
    '\\# of tries\n1\\. for i in x:\n\u00a0\u00a0\u00a0\u00a0pay()\n\u00a0\u00a0log()',
  );
});

it('grades a choice, earns nothing, and leaves the day’s question open', async () => {
  await play(mia, '/daily post at=09:00 timezone=UTC', '/daily now');
  const before = [await ana.run('/progress').then(() => ana.run('/progress')), await ana.run('/leaderboard')];
  await postQuestion(CHOICES);
  await expect(
    ana.forge({ kind: 'submit', action: 'daily:say:post:2', fields: { answer: 'Early' } }),
  ).resolves.toMatchObject({ isRejection: true });
  expect(await ana.press('B', PROMPT)).toMatch(
    inOrder('**Incorrect.** You chose **B** A slow replica', '✓ **A** A new key'),
  );
  expect(await ana.fill('Say it in two sentences', { answer: OWN_ANSWER })).toContain(STRONG);
  expect(await ana.press('A', PROMPT)).toMatch(inOrder('first answer is final', 'Incorrect'));
  expect([await ana.run('/progress'), await ana.run('/leaderboard')]).toEqual(before);
  expect(await group.store.answers.listByLearner(await ana.getLearnerId())).toEqual([]);
  await group.advance({ days: 1 });
  expect(await answerPost(ana)).not.toContain('streak');
});

it.each([
  [{ choices: 'Only one', right: 'A' }, 'Write 2 to 5 choices'],
  [{ right: 'A' }, 'Write 2 to 5 choices'],
  [{ choices: 'One\nTwo' }, 'Name the one right choice'],
  [{ choices: 'One\nTwo', right: 'C' }, 'from A to B'],
  [{ choices: 'One\nOne', right: 'A' }, 'the same'],
  [{ choices: '2\n3\n5', right: '3' }, 'could mean choice B or choice C'],
  [{ strong: '\u200b' }, 'Write both'],
])('refuses %j, and keeps what was typed', async (fields, message) => {
  await expect(addQuestion(fields)).rejects.toThrow(message);
  await mia.press('Back to form');
  expect(mia.form.fields[0]!.value).toBe(PROMPT);
});

it('edits and deletes a question that is open', async () => {
  await postQuestion(CHOICES);
  const stale = ana.findControl('C');
  await ana.press('B');
  await ana.fill('Say it in two sentences', { answer: OWN_ANSWER });
  await mia.fill('Edit', {
    prompt: 'Why twice?',
    choices: 'A slow replica\nA new key',
    right: 'A slow replica',
  });
  expect(readPublic()).toMatch(inOrder('Why twice?', '**A** A slow replica'));
  expect(await ana.press('My result')).toContain('**Correct.**');
  expect(await group.join('Ben').press(stale)).toMatch(inOrder('changed', 'Why twice?'));
  await play(mia, 'Delete', 'Delete question');
  await group.advance({ days: 2 });
  expect(readPublic()).toBe('An organizer deleted this question.');
  expect(await ana.press(stale)).toContain('deleted this question');
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toContain(OWN_ANSWER);
});

it('posts again if someone deleted the open post', async () => {
  await postQuestion();
  await group.chat.delete(listPublic()[0]!);
  expect(await mia.press('Post')).toContain('I’ve posted it');
  expect(listPublic()).toHaveLength(1);
});

it('lets a moderator read, stop and allow an author across the channel’s questions', async () => {
  for (const prompt of ['First?', 'Second?']) {
    await postQuestion({ prompt });
    await ana.fill('Answer', { answer: OWN_ANSWER });
  }
  await play(mia, '/progress group', 'Read answers');
  expect(mia.findControl('Choose a question').options).toHaveLength(2);
  await mia.choose('Stop a member from sharing', 'Ana');
  expect([
    await group.store.discussions.countShared(1),
    await group.store.discussions.countShared(2),
  ]).toEqual([0, 0]);
  await play(mia, '/progress group', 'Read answers');
  expect(await mia.choose('Allow a member to share again', 'Ana')).toContain('can share in');
});

it('keeps 200 for a workspace, 25 to a menu, and shows them to no other', async () => {
  const content = { strongAnswer: STRONG, choices: [], rightChoice: null };
  for (const n of range(200))
    await group.store.teamQuestions.add(
      { ...content, prompt: `Question ${n}` },
      mia.channelRef,
      await mia.getLearnerId(),
    );
  await expect(addQuestion()).rejects.toThrow('up to 200 questions');
  await play(mia, '/setup questions', 'Next page (1 of 8)');
  expect(await mia.choose(/^Post, edit/, 'Question 150')).toContain(STRONG);
  const strangers = [
    group.join('Zoe', { isManager: true }, { workspaceId: 'T2' }),
    group.join('Max', { isManager: true, managesChannelOnly: true }, { channel: 'max' }),
  ];
  for (const stranger of strangers) {
    expect(await stranger.run('/setup questions')).not.toContain('You have');
    expect(await stranger.forgePress('daily:team-open:1')).toContain('no longer here');
  }
  expect(await play(strangers[0]!, '/mock start', 'More')).not.toContain('team question');
});

it('exports a question with its author, and keeps it for the team when they erase their data', async () => {
  await postQuestion();
  await mia.run('/privacy export');
  expect(mia.readFile('.json')).toContain(PROMPT);
  await eraseData(mia);
  expect(await group.store.teamQuestions.get(1)).toMatchObject({ prompt: PROMPT, author: null });
  expect(await ana.fill('Answer', { answer: OWN_ANSWER })).toContain(STRONG);
});

it('can be an interview’s question, with its strong answer only in the prep sheet', async () => {
  await addQuestion(CHOICES);
  const ben = group.join('Ben');
  await play(ana, '/mock start', 'More', 'A team question');
  expect(await ana.choose('Choose a question', PROMPT)).toMatch(inOrder(PROMPT, 'A slow replica'));
  expect(await play(ben, 'Join', 'Prep sheet')).toMatch(inOrder(PROMPT, 'The right choice is A', STRONG));
  await ana.press('Start');
  expect(await ben.forgePress('mock:sheet:1')).toContain(STRONG);
  await ana.run('/privacy export');
  expect(`${ana.read()}${ana.readFile('.json')}`).not.toContain(STRONG);
});

it('isn’t given to both of a pair, who would each read their own answer', async () => {
  await addQuestion();
  await play(mia, '/daily post at=09:00 timezone=UTC', '/daily now');
  const ben = group.join('Ben');
  for (const member of [ana, ben]) await member.press('Interview each other');
  const choose = (member: Member) =>
    play(member, 'More', 'A team question').then(() => member.choose('Choose a question', PROMPT));
  await choose(ana);
  await expect(choose(ben)).rejects.toThrow('Your partner has chosen that question');
});
