import { beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getOptionKeys } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { findQuestionSection, getCurriculum } from '../../../../src/features/course/index.ts';
import { getSampleOptionKeys } from '../../../support/app/questions.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { fullBank, type Member, openSampleGroup, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, eraseData, linkAccounts, play } from '../../../support/group/steps.ts';

const EXPLANATION = 'A vote is a promise.';
const question = sampleBank.get('one-vote')!;
const [RIGHT, WRONG, OTHER] = getOptionKeys(question);
let group: TestGroup;
let ana: Member;
let ben: Member;

/** Posts `question` in the member's channel. Later posts have the given levels. */
async function postQuestion({ channelRef }: Member, laterLevels = '3') {
  const manager = group.join('Mia', { isManager: true }, channelRef);
  for (const line of ['post at=18:00 level=2 runs=0', 'now', `post level=${laterLevels}`])
    await manager.run(`/daily ${line}`);
}

beforeEach(async () => {
  group = await openSampleGroup();
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await postQuestion(ana);
});

/** Presses an option of the oldest message that still offers it. */
const answer = (member: Member, key = RIGHT) =>
  member.press(member.controls.findLast(({ action }) => action.endsWith(`:${key}`))!);
const readChannel = () =>
  group.chat.posts
    .flatMap(({ reply, edits }) => [reply, ...edits].map(({ blocks }) => toPlainText(blocks)))
    .join();
const listReviews = async (member: Member) => group.store.answers.listByLearner(await member.getLearnerId());
const readSplit = async (member: Member) =>
  /Of the first \d+ players.*/.exec(await member.forgePress('daily:mine:1'))?.[0];

async function answerAsOthers(prefix: string, keys: readonly (typeof RIGHT)[]) {
  for (const [index, key] of keys.entries()) await answer(group.join(`${prefix}${index}`), key);
}

it('offers a section after a wrong answer, brings the question back, and offers the reminder once', async () => {
  expect(await answer(ana, WRONG)).toMatch(inOrder('come back in your reviews', 'Read: ', 'Remind me'));
  expect(await ana.press(/^Read: /)).toContain('vote');
  await group.advance({ days: 1 });
  const verdict = await ana.choose('Select all that apply', ...getSampleOptionKeys('multi', 0, 2));
  expect(verdict).toMatch(inOrder('streak is 2 days', '[Review: 1 left today]'));
  expect(verdict).not.toMatch(/Remind me|How many votes|Continue/);
  expect(await ana.press(/^Review: /)).toContain('How many votes');
  expect(await answerQuestion(ana)).toMatch(inOrder('Correct', '[Continue]'));
});

it('gives a choice’s lesson in one sentence, and the rest of its explanation on request', async () => {
  group = await TestGroup.open();
  const mia = group.join('Mia', { isManager: true });
  await mia.run('/setup');
  await mia.submit({ at: '09:00', timezone: 'UTC' });
  await group.advance({ hours: 2 });
  const { explanation } = fullBank.get(listUnits()[0]!.questions[0]!.id)!;
  const [lesson, rest] = explanation.split(/(?<=\.\*\*) /);
  const verdict = await answerPost(mia, false);
  expect(verdict).toContain(lesson);
  expect(verdict).not.toContain(rest);
  expect(await mia.press('Details')).toContain(rest);
});

it('doesn’t mention a streak of one day', async () => {
  expect(await answer(ana)).not.toContain('streak');
});

it.each([
  ['09:00', 30, '12:00'],
  ['09:30', 20, '13:00'],
  ['09:00', 10 * 60 + 30, '19:00'],
  ['21:00', 30, '08:00'],
])('sets the reminder for a post at %s, %i minutes later, to %s', async (postedAt, minutes, expected) => {
  group = await openSampleGroup({ startsAt: `2026-12-17T${postedAt}Z` });
  const mia = group.join('Mia', { isManager: true });
  await play(mia, `/daily post at=${postedAt} level=2 runs=0`, '/daily now');
  await group.advance({ minutes });
  await answer(mia);
  expect(await mia.press('Remind me to review')).toContain(`remind you at ${expected}`);
});

it.each([true, false])(
  'offers a section after a missed personal question (scheduled: %s)',
  async (isScheduled) => {
    group = await openSampleGroup();
    const alone = group.join('Ana', {}, { channel: '@Ana', isDirect: true });
    if (isScheduled) {
      await alone.run('/daily post at=18:00 level=2 runs=0');
      await group.advance({ days: 1 });
    }
    await alone.run('/daily now');
    expect(await alone.press('I don’t know')).toContain('[Read: ');
  },
);

it('prefers the section that the syllabus names', () => {
  const { id, section } = listUnits()[0]!.questions[0]!;
  const found = findQuestionSection({ ...question, id }, getCurriculum(group.services));
  expect({ lessonId: found?.lesson.id, pageId: found?.page.id }).toEqual(section);
});

it('leads from a personal daily question to the reviews too', async () => {
  group = await openSampleGroup();
  const alone = group.join('Ana', {}, { channel: '@Ana', isDirect: true });
  await alone.forgePress(`quiz:drill:${question.id}`);
  await alone.press('I don’t know');
  await alone.run('/daily post at=18:00 level=3 runs=0');
  await group.advance({ days: 1 });
  await alone.run('/daily now');
  const verdict = await alone.press('I don’t know');
  expect(verdict).toMatch(inOrder('Incorrect', '[Review: 1 left today]'));
  expect(verdict).not.toContain('Upcoming reviews');
});

it('starts the reviews with a miss, before a question that is more overdue', async () => {
  group = await TestGroup.open();
  ana = group.join('Ana');
  await ana.forgePress('quiz:drill:daily-users-to-rate');
  await answerQuestion(ana);
  await group.advance({ days: 60 });
  await play(ana, '/simulate cache', 'What if…?');
  await answerQuestion(ana, false);
  await group.advance({ minutes: 15 });
  expect(await ana.run('/review')).toMatch(inOrder('1 of 2', 'A hot key expires'));
});

it('doesn’t review a question that the member has hidden', async () => {
  await answer(ana, WRONG);
  await group.advance({ days: 1 });
  vi.spyOn(group.store.questionReports, 'listSetAside').mockResolvedValue(new Set([question.id]));
  expect(await ana.choose('Select all that apply', /term/)).toContain('[Continue]');
});

it('lets a missed day be played once, as practice and without a place in the results', async () => {
  expect(await ben.forgePress('daily:solution:1')).not.toContain(EXPLANATION);
  await group.advance({ days: 1 });
  await ana.choose('Select all that apply', ...getSampleOptionKeys('multi', 0, 2));
  expect(await ana.press('Previous')).not.toContain(EXPLANATION);
  expect(await answer(ana)).toMatch(inOrder('Correct', 'counts as practice', EXPLANATION, '[Continue]'));
  expect(await answer(ana, WRONG)).toMatch(inOrder('final', 'Correct'));
  expect(await listReviews(ana)).toMatchObject([{ points: 10 }, { points: 2 }]);
  expect(await group.store.dailyPosts.countAnswers(1)).toBe(0);
  expect(await play(ben, 'Previous', 'See the answer')).toContain(EXPLANATION);
  expect(readChannel()).not.toContain(EXPLANATION);
});

it('withholds an old answer while the question is open again', async () => {
  await postQuestion(ana, '2');
  await group.advance({ days: 1 });
  for (const action of ['daily:solution:1', `daily:answer:1:${RIGHT}`])
    expect(toPlainText((await ana.forge({ kind: 'press', action }))!.blocks)).toContain(
      'Play it there first',
    );
});

it('shows the split only to players until the post closes, and never moves it for one member', async () => {
  await answer(ana);
  await answerAsOthers('a', [WRONG, WRONG, OTHER]);
  await ben.run('/settings public=off');
  await answer(ben);
  expect(await readSplit(ana)).toBeUndefined();
  await answerAsOthers('b', [RIGHT]);
  const split = await readSplit(ana);
  expect(split).toContain('2 got it · 3 missed it');
  expect(await readSplit(group.join('Cy'))).toBeUndefined();
  await answerAsOthers('c', [WRONG]);
  await group.join('a0').run('/settings public=off');
  await eraseData(group.join('a1'));
  expect(await readSplit(ana)).toBe(split);
  await answerAsOthers('d', [WRONG, OTHER, OTHER, RIGHT]);
  expect(await readSplit(ana)).toBe(split);
  await answerAsOthers('e', [RIGHT]);
  expect(await readSplit(ana)).toMatch(/11 players.* 4 got it · 2 chose . · 2 chose . · 3 more missed it/);
  await group.advance({ minutes: 1 });
  expect(readChannel()).not.toContain('got it');
  await group.advance({ days: 1 });
  expect(readChannel()).toMatch(
    /Of the first 11 players, 4 got it\. The wrong answer that tempted most was ., which 2 chose\.\n/,
  );
});

it('doesn’t tell a large group’s lone dissenter that everyone else was right', async () => {
  await answer(ana);
  await answerAsOthers('a', Array(19).fill(RIGHT));
  expect(await readSplit(ana)).toBeUndefined();
  expect(await answer(ben, WRONG)).not.toContain('got it');
  expect(await answer(group.join('Cy'), WRONG)).toContain('20 got it · 2 missed it');
});

it('doesn’t show that the last player was in the minority, and adds a waiting batch when the post closes', async () => {
  await answer(ana);
  await answerAsOthers('a', [RIGHT, RIGHT, WRONG]);
  group.now += 1;
  expect(await answer(ben, WRONG)).not.toContain('got it');
  group.now += 1;
  expect(await answer(group.join('Cy'), RIGHT)).toContain('4 got it · 2 missed it');
  group.now += 1;
  await answerAsOthers('b', [RIGHT, RIGHT, RIGHT, RIGHT, WRONG, WRONG]);
  expect(await readSplit(ana)).toContain('first 6 players');
  await group.advance({ days: 1 });
  expect(readChannel()).toContain('Of the first 12 players, 8 got it.');
});

it('offers a section to a member who grades their own answer as wrong', async () => {
  await postQuestion(ana, '5');
  await group.advance({ days: 1 });
  await ana.fill('Answer', { words: 'No idea.' });
  expect(await ana.fill('Grade my answer', { covered: [] })).toMatch(inOrder('Incorrect', 'Read: '));
});

it('pays for a question from the plan once in each workspace, also after accounts are linked', async () => {
  await ana.forgePress(`plan:quiz:${getCurriculum(group.services).findLessonForQuestion(question)!.id}`);
  while (!ana.replyText.includes('How many votes')) await play(ana, 'I don’t know', 'Next');
  await answerQuestion(ana);
  const inRandom = group.join('Ana', {}, { channel: 'random' });
  const atWork = group.join('Ana2', {}, { workspaceId: 'T2' });
  for (const member of [inRandom, atWork]) await postQuestion(member);
  await Promise.all([answer(ana), answer(inRandom)]);
  await answer(atWork);
  await linkAccounts(ana, atWork);
  const atSchool = group.join('Ana3', {}, { workspaceId: 'T3' });
  await postQuestion(atSchool);
  await linkAccounts(ana, atSchool);
  await answer(atSchool);
  expect(
    (await listReviews(ana)).filter((one) => one.question === question.id).map(({ points }) => points),
  ).toEqual([2, 10, 0, 10, 10]);
});
