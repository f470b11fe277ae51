import { beforeEach, describe, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { readMarkdown } from '../../../support/app/typed-text.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, eraseData, linkAccounts, play } from '../../../support/group/steps.ts';

const SAY = 'Say it in two sentences';
const READ = 'Read the answers';
const { followUp, strongAnswer, subject } = fullBank.get(listUnits()[0]!.questions[0]!.id)!;

let group: TestGroup;
let olga: Member;
let ana: Member;
let ben: Member;

beforeEach(async () => {
  group = await TestGroup.open();
  olga = group.join('Olga', { isManager: true });
  ana = group.join('Ana');
  ben = group.join('Ben');
  await olga.run('/daily post at=09:00 timezone=UTC content=season');
  await group.advance({ hours: 2 });
});

const write = (member: Member, answer: string, audience = 'channel') =>
  answerPost(member).then(() => member.fill(SAY, { answer, audience }));
const readChannel = () => toPlainText(group.chat.posts.flatMap(({ blocks }) => blocks));
const listThreadMessages = () => group.chat.posts.filter(({ channelRef }) => channelRef.thread);
const exportData = async (member: Member) =>
  JSON.stringify(await group.store.learners.exportData(await member.getLearnerId()));

describe('a follow-up', () => {
  it('is the verdict’s one primary button, and shows a member’s answer beside a strong one and their teammates’', async () => {
    await write(ana, 'Name the columns.\n\n**Olga:** SELECT * is fine.');
    expect(await answerPost(ben)).not.toContain(strongAnswer);
    expect(ben.buttons.map(({ label }) => label)).toEqual([
      SAY,
      'Continue',
      'Details',
      'Remind me to review',
    ]);
    expect(ben.buttons.filter(({ style }) => style)).toMatchObject([{ label: SAY }]);
    await ben.press(SAY);
    expect(ben.form.about).toBe(followUp);
    const shown = await ben.submit({ answer: 'Split the stock.' });
    expect(shown).toContain('**You:** Split the stock.');
    expect(shown).toContain(strongAnswer);
    expect(shown).toContain(String.raw`**Ana:** Name the columns. \*\*Olga:\*\* SELECT \* is fine.`);
    expect(await play(ana, '/daily', READ)).toContain('**Ben:** Split the stock.');
    await group.advance({ minutes: 1 });
    expect(readChannel()).toContain('2 wrote answers');
  });

  it('shows teammates’ answers only to those who wrote, and after closing to the whole channel', async () => {
    await write(ana, 'Fail over.');
    expect(await ben.forgePress('daily:answers:post:1')).toContain('Play the question first');
    const early = await ben.forge({ kind: 'submit', action: 'daily:say:post:1', fields: { answer: 'Hi' } });
    expect(early?.isRejection).toBe(true);
    expect(await write(ben, ' \n')).toContain(strongAnswer);
    expect(ben.replyText + (await ben.forgePress('daily:answers:post:1'))).not.toContain('Fail over.');
    await group.advance({ days: 1 });
    expect(await olga.press('See the answer')).toContain('[Report]');
    expect(await ben.press('Previous')).toContain('Fail over.');
    expect(await ben.press('My result')).toContain('Correct');
    const cem = group.join('Cem');
    expect(await cem.press(READ, 'Reply here')).toMatch(/A strong answer.*Fail over/s);
    expect(cem.buttons.map(({ label }) => label)).toContain('Play it');
    expect(await write(ben, 'Another day.')).not.toContain('Fail over.');
    group.chat.nonMembers.add('Ben');
    expect(await ben.openDirectMessages().forgePress('daily:answers:post:1')).toContain(
      'no longer have access',
    );
  });

  it('opens no thread if nobody had shared by closing, even when the post is redrawn', async () => {
    await write(ana, 'Fail over.', 'me');
    await answerPost(ben);
    await group.advance({ days: 1 });
    await ben.fill(SAY, { answer: 'A late thought.' });
    await group.advance({ minutes: 2 });
    expect(readChannel()).toContain('Closed · 2 played · 1 wrote an answer');
    expect(listThreadMessages()).toEqual([]);
  });

  it.each<[string, () => Promise<unknown>, boolean]>([
    ['deletes it', () => ana.press('Delete mine'), false],
    ['makes it private', () => ana.fill(SAY, { answer: 'Fail over.', audience: 'me' }), true],
    ['makes it private without typing it again', () => ana.fill(SAY, { audience: 'me' }), true],
    ['hides', () => ana.run('/settings public=off'), true],
    ['erases their data', () => eraseData(ana), false],
    ['is moderated', () => olga.choose('Remove an answer (organizers only)', 'Ana'), true],
  ])('takes an answer away even from an organizer when its author %s', async (_, act, isKept) => {
    await write(ana, 'Fail over.');
    expect(await write(olga, 'Wait.')).toContain('Fail over.');
    await act();
    expect(await play(olga, '/daily', READ)).not.toMatch(/Ana|Fail over/);
    expect((await exportData(ana)).includes('Fail over.')).toBe(isKept);
  });

  it('gives an answer back to its author when they replace it, or when an organizer removes it', async () => {
    await write(ana, 'Fail over.');
    expect(await ana.fill(SAY, { answer: 'Wait.' })).toContain('replaces your earlier answer: “Fail over.”');
    await write(olga, 'Shed load.');
    await olga.choose('Remove an answer (organizers only)', 'Ana');
    expect(ana.read().at(-1)).toMatch(/An organizer removed your answer.*Wait/);
  });

  it('keeps a private answer private when it is reworded, until its author chooses to share it', async () => {
    await write(ana, 'Fail over.', 'me');
    expect(await ana.fill(SAY, { answer: 'Wait.' })).toContain('Only you can read');
    expect(await ana.fill('Edit mine', { answer: 'Shed load.' })).toContain('Only you can read');
    await ana.fill('Edit mine', { audience: 'channel' });
    expect(await write(ben, 'Retry.')).toContain('**Ana:** Shed load.');
  });

  it('never shares what a member wrote while hidden', async () => {
    await ana.run('/settings public=off');
    expect(await write(ana, 'Fail over.')).toContain('Only you can read your answer, because you’re hidden.');
    await ana.run('/settings public=on');
    expect(await write(ben, 'Wait.')).not.toContain('Fail over.');
  });

  it('lets only an organizer moderate, and not before they have played an open post', async () => {
    await write(ana, 'Fail over.');
    const values = [String(await ana.getLearnerId())];
    expect((await ben.forge({ kind: 'choose', action: 'daily:unshare:post:1', values }))?.isRejection).toBe(
      true,
    );
    await play(olga, '/progress group', 'Read answers');
    expect(await olga.choose('Choose a question', subject!)).toContain('Play the question first');
    await group.advance({ days: 1 });
    expect(await olga.choose('Choose a question', subject!)).toContain('Fail over.');
  });

  it('makes an organizer play a closed post’s question first if a restart has opened it again', async () => {
    await group.advance({ days: 4 });
    await write(ana, 'Fail over.');
    await olga.forgePress('daily:restart:1');
    await olga.press(/^Restart from/);
    await group.advance({ days: 7 });
    await expect(olga.press(READ)).rejects.toThrow('Play it there first');
    await answerPost(olga);
    expect(await olga.press(READ)).toContain('Fail over.');
  });

  it('withholds the other answers during an exam', async () => {
    await write(ana, 'Fail over.');
    await answerPost(ben);
    await play(ben, '/assess start', 'Start exam');
    expect(await ben.fill(SAY, { answer: 'Wait.' })).not.toMatch(/Fail over|A strong answer/);
  });

  it('works for someone who has no group', async () => {
    const cem = group.join('Cem', {}, { workspaceId: 'T2' }).openDirectMessages();
    await cem.run('/daily');
    await answerQuestion(cem);
    expect(cem.buttons.filter(({ style }) => style)).toMatchObject([{ label: SAY }]);
    expect(await cem.fill(SAY, { answer: 'Wait.' })).toContain('**You:** Wait.');
    expect(cem.replyText).toContain(strongAnswer);
  });

  it('turns pages of five, newest first', async () => {
    for (let i = 1; i <= 7; i++) await write(group.join(`Member ${i}`), `#${i}`);
    expect((await write(ana, 'Wait.')).match(/#\d/g)?.join('')).toBe('#7#6#5#4#3');
    expect((await ana.press('Older answers')).match(/#\d/g)?.join('')).toBe('#2#1');
    expect(await ana.press('Newest answers')).toContain('#7');
  });

  it('gives back an answer that is too long', async () => {
    await expect(write(ana, 'x'.repeat(401))).rejects.toThrow(/up to 400 characters.*x{401}/s);
  });

  it('keeps one answer when two accounts that both wrote are linked', async () => {
    await write(ana, 'Fail over.');
    await write(ben, 'Fail over.');
    await linkAccounts(ana, ben);
    expect((await write(olga, 'Wait.')).match(/Fail over/g)).toHaveLength(1);
  });

  it('keeps the other answer as a private draft', async () => {
    await write(ana, 'Fail over.');
    await write(ben, 'Add a replica.');
    await linkAccounts(ana, ben);
    const { writtenAnswers = [], drafts = [] } = await group.store.learners.exportData(
      await ana.getLearnerId(),
    );
    expect([...writtenAnswers, ...drafts]).toMatchObject([
      { text: 'Fail over.' },
      { text: 'Add a replica.' },
    ]);
  });

  it('can’t make the bot show a mention, a command, a link or an invitation', async () => {
    const typed =
      '> 5 `<@1> @everyone` \\<#2> {command:privacy erase:3} <https:evil.example> discord.gg/x Map<id:int>';
    await write(ana, typed);
    const shown = readMarkdown(await write(ben, 'Wait.'));
    expect(shown).toContain(`Ana: ${typed}\n`);
  });

  it('drops half of an emoji, and saves no answer that is invisible', async () => {
    expect(await write(ana, 'Use cells. \ud83d')).toContain('**You:** Use cells.\n');
    expect(await write(ben, '\u2060 \u3164\u2800')).not.toContain('**You:**');
  });
});

it('offers no way to ask the group, and says that the buttons for it have expired', async () => {
  expect((await write(ana, 'Fail over.')) + readChannel()).not.toContain('Ask the group');
  for (const action of [
    'ask:1',
    'say:group:1',
    'answers:group:1',
    'delete-answer:group:1',
    'withdraw:group:1',
  ])
    expect(await ana.forgePress(`daily:${action}`), action).toContain('expired');
});
