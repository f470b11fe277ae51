import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, linkAccounts, play } from '../../../support/group/steps.ts';
import { FAIL_OVER, SHED_LOAD, WAIT } from '../../../support/group/written-answers.ts';

const SAY = 'Say it in two sentences';
const READ = 'Read the answers';
const REMOVE = 'Remove an answer (organizers only)';
const { id: questionId, followUp, strongAnswer, subject } = fullBank.get(listUnits()[0]!.questions[0]!.id)!;
const ANA = `**Ana:** ${FAIL_OVER}`;
const BEN = `**Ben:** ${WAIT}`;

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
const writeBoth = () => write(ana, FAIL_OVER).then(() => write(ben, WAIT));
const edit = (member: Member, values: Record<string, string>) =>
  member.press(READ).then(() => member.fill('Edit mine', values));
/** It stops at the tick that closes the post. */
const close = () => group.advance({ hours: 23 });
const listThread = () =>
  group.chat.messages.filter(({ channelRef, onlyFor }) => channelRef.thread && !onlyFor);
const readAnswers = () =>
  listThread()
    .slice(1)
    .map(({ blocks }) => toPlainText(blocks));

/** Makes one of the next posts in a thread fail, counting from 1. If `arrives` is set, only its confirmation is lost. */
function failThreadPost(number: number, arrives = false): void {
  const post = group.chat.post.bind(group.chat);
  let count = 0;
  vi.spyOn(group.chat, 'post').mockImplementation(async (place, reply) => {
    if (!place.thread || ++count !== number) return post(place, reply);
    if (arrives) await post(place, reply);
    throw new Error('Gateway Timeout');
  });
}

it('shows the follow-up at closing, and then the first five shared answers of ten words, one message each', async () => {
  await write(olga, 'Mine.', 'me');
  await write(ana, 'Hidden, although it has the words that a thread needs.');
  await ana.run('/settings public=off');
  await write(group.join('Dev'), 'no idea tbh');
  await write(group.join('Cho'), 'asdf');
  const numbers = [1, 2, 3, 4, 5, 6];
  for (const n of numbers)
    await write(group.join(`M${n}`), `Answer ${n} has the ten words that a thread needs.`);
  await group.advance({ hours: 22 });
  expect(listThread()).toEqual([]);
  await group.advance({ hours: 1 });
  expect(group.chat.posts.flatMap(({ threadTitle }) => threadTitle ?? [])).toEqual([subject]);
  expect(toPlainText(listThread()[0]!.blocks)).toContain(followUp);
  expect(readAnswers()).toEqual(
    numbers.slice(0, 5).map((n) => `**M${n}:** Answer ${n} has the ten words that a thread needs.`),
  );
  expect(listThread().map(({ notified }) => notified.join())).toEqual(['M1,M2,M3,M4,M5', '', '', '', '', '']);
  expect(ben.read().join()).not.toContain(strongAnswer);
  expect(await ben.press(READ, 'Reply here')).toMatch(/A strong answer.*Answer 6/s);
});

it('adds neither a sixth answer nor a late one when a place becomes free', async () => {
  await write(ana, FAIL_OVER);
  for (const n of [2, 3, 4, 5, 6])
    await write(group.join(`M${n}`), `Answer ${n} has the ten words that a thread needs.`);
  await answerPost(ben);
  await close();
  await ana.press('Delete mine');
  await ben.fill(SAY, { answer: 'Late, although it has the words that a thread needs.' });
  await group.advance({ minutes: 2 });
  expect(
    readAnswers()
      .join()
      .match(/Answer \d|Late/g),
  ).toEqual(['Answer 2', 'Answer 3', 'Answer 4', 'Answer 5']);
});

it('edits an answer’s message, and no other answer’s', async () => {
  await writeBoth();
  await close();
  const before = listThread().map(({ messageId }) => messageId);
  const sendEdit = vi.spyOn(group.chat, 'edit');
  await edit(ana, { answer: SHED_LOAD });
  await group.advance({ minutes: 2 });
  expect(readAnswers()).toEqual([`**Ana:** ${SHED_LOAD}`, BEN]);
  expect(listThread().map(({ messageId }) => messageId)).toEqual(before);
  expect(sendEdit.mock.calls.filter(([{ messageId }]) => before.indexOf(messageId) > 0)).toHaveLength(1);
});

it('posts an answer only if its form said that it might', async () => {
  const submitOldForm = (member: Member, answer: string) =>
    member.forge({
      kind: 'submit',
      action: `daily:say:post:1:${questionId}`,
      fields: { answer, audience: 'channel' },
    });
  await answerPost(olga);
  await submitOldForm(olga, 'From an old form, with the words that a thread needs.');
  await writeBoth();
  await ana.press(SAY);
  expect(ana.form.fields.at(-1)?.hint).toContain('may be posted in its thread');
  await close();
  expect(readAnswers()).toEqual([ANA, BEN]);
  await submitOldForm(ana, 'Also from one, with the words that a thread needs.');
  expect(readAnswers()).toEqual([BEN]);
  expect(await ben.press(READ)).toMatch(/Also from one.*From an old form/s);
});

const hide = (member: Member) => member.run('/settings public=off');
const showAgain = () => ana.run('/settings public=on');
const shareAgain = () => edit(ana, { answer: FAIL_OVER, audience: 'channel' });

describe.each<[string, () => Promise<string>, (() => Promise<unknown>)?]>([
  ['deletes it', () => ana.press('Delete mine'), () => ana.fill(SAY, { answer: FAIL_OVER })],
  ['makes it private', () => edit(ana, { audience: 'me' }), shareAgain],
  ['makes it private without typing it again', () => ana.fill(SAY, { audience: 'me' }), shareAgain],
  ['hides', () => hide(ana), showAgain],
  ['is moderated', () => olga.press(READ).then(() => olga.choose(REMOVE, 'Ana')), shareAgain],
  ['erases their data', () => eraseData(ana)],
  [
    'links a hidden account',
    async () => {
      const other = group.join('Ana', {}, { platform: 'slack' });
      await hide(other);
      return linkAccounts(other, ana);
    },
    showAgain,
  ],
])('when an answer’s author %s', (_, withdraw, undo) => {
  beforeEach(writeBoth);

  it('deletes its message for good', async () => {
    await close();
    expect(readAnswers()).toEqual([ANA, BEN]);
    expect(await withdraw()).not.toContain('moderator');
    expect(readAnswers()).toEqual([BEN]);
    await undo?.();
    await group.advance({ minutes: 2 });
    expect(readAnswers()).toEqual([BEN]);
  });

  it('takes the mention out of the thread’s opening', async () => {
    await close();
    const readOpening = () => JSON.stringify(listThread()[0]!.blocks);
    expect(readOpening()).toContain('Ana');
    await withdraw();
    await group.advance({ minutes: 2 });
    expect(readOpening()).not.toContain('Ana');
    expect(toPlainText(listThread()[0]!.blocks)).toContain(followUp);
  });

  it.each([
    { moment: 'before the thread has opened', number: 1, arrives: false },
    { moment: 'before it is posted', number: 2, arrives: false },
    { moment: 'before its post is confirmed', number: 2, arrives: true },
  ])(
    'leaves it out if that happens after closing, $moment',
    { tags: 'slow' },
    async ({ number, arrives }) => {
      failThreadPost(number, arrives);
      await close();
      expect(readAnswers()).toEqual(arrives ? [ANA] : []);
      await withdraw();
      await undo?.();
      await group.advance({ minutes: 2 });
      expect(readAnswers()).toEqual([BEN]);
    },
  );

  it('says to ask a moderator if the deletion fails, and tries again', async () => {
    await close();
    vi.spyOn(group.chat, 'delete').mockImplementationOnce(() =>
      Promise.reject(new Error('Thread is archived')),
    );
    expect(await withdraw()).toMatch(new RegExp(`${subject}.*general.*ask a moderator`));
    expect(readAnswers()).toEqual([ANA, BEN]);
    await undo?.();
    await group.advance({ minutes: 2 });
    expect(readAnswers()).toEqual([BEN]);
  });
});

it('keeps one message when two accounts that both wrote are linked, and still deletes that one', async () => {
  await writeBoth();
  await close();
  await linkAccounts(ana, ben);
  expect(readAnswers()).toEqual([expect.stringContaining(FAIL_OVER)]);
  await eraseData(ben);
  expect(readAnswers()).toEqual([]);
});

it('warns the browser that links two accounts if a withdrawn answer can’t be deleted', async () => {
  const browser = group.join('Ana', {}, { platform: 'page' });
  const other = group.join('Cho', {}, { platform: 'page' });
  await linkAccounts(ana, browser);
  await hide(other);
  await writeBoth();
  await close();
  vi.spyOn(group.chat, 'delete').mockRejectedValueOnce(new Error('Thread is archived'));
  const code = await browser.callEndpoint<{ code: string }>('settings/create-link-code', {});
  const preview = await other.callEndpoint<{ code: string }>('settings/preview-link', code);
  expect(await other.callEndpoint('settings/link', { code: preview.code })).toEqual({ isAnswerLeft: true });
});

it('never shares a removed answer again, even if it is deleted and rewritten, or its account is linked', async () => {
  await writeBoth();
  await write(olga, SHED_LOAD, 'me');
  await olga.choose(REMOVE, 'Ana');
  expect(await ana.fill('Edit mine', { audience: 'channel' })).toMatch(
    /Only you can read.*An organizer removed/,
  );
  await ana.press('Delete mine');
  const other = group.join('Ana', {}, { platform: 'slack' });
  await linkAccounts(other, ana);
  expect(await ana.fill(SAY, { answer: FAIL_OVER })).toContain('Only you can read');
  await close();
  expect(readAnswers()).toEqual([BEN]);
  expect(await ben.press(READ)).not.toContain(FAIL_OVER);
});

it.each([false, true])('keeps the order when a post fails (it arrived: %s)', async (arrives) => {
  const numbers = [1, 2, 3, 4, 5];
  for (const n of numbers)
    await write(group.join(`M${n}`), `Answer ${n} has the ten words that a thread needs.`);
  failThreadPost(4, arrives);
  await close();
  expect(readAnswers()).toHaveLength(arrives ? 3 : 2);
  await group.restart();
  await group.advance({ minutes: 1 });
  expect(readAnswers()).toEqual(
    numbers.map((n) => `**M${n}:** Answer ${n} has the ten words that a thread needs.`),
  );
});

it('doesn’t restore a message that a moderator deleted', async () => {
  await writeBoth();
  await close();
  await group.chat.delete(listThread()[1]!);
  expect(await edit(ana, { answer: SHED_LOAD })).not.toContain('moderator');
  await group.advance({ minutes: 2 });
  expect(readAnswers()).toEqual([BEN]);
});

it('keeps the answers behind the closed post’s button where no thread can be opened', async () => {
  const sendEdit = group.chat.edit.bind(group.chat);
  vi.spyOn(group.chat, 'edit').mockImplementation((posted, { thread, ...reply }) => sendEdit(posted, reply));
  await writeBoth();
  await close();
  expect(olga.read().join()).not.toContain(FAIL_OVER);
  expect(await play(group.join('Cem'), READ)).toContain(ANA);
});
