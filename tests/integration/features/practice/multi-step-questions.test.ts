import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import leaderboard from '../../../../src/features/leaderboard/commands/index.ts';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/streak.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { computeReviewWorkload } from '../../../../src/features/practice/load.ts';
import { getSampleOptionKeys } from '../../../support/app/questions.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const FRIDAY = Date.UTC(2026, 10, 20, 12);
let site: TestApp;
let now: number;
let ana: TestUser;

beforeEach(async () => {
  now = FRIDAY;
  site = await createTestApp('file::memory:', [leaderboard, quiz, review, settings], () => now);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});
const loadReviewLog = async (user = ana) => site.store.answers.listByLearner((await user.learner()).id);
const getStreakLength = async () =>
  (await loadCurrentStreak(site.store, await ana.learner(), now)).lengthDays;
const pressTwice = async (label: string) => {
  const { action } = ana.button(label);
  await ana.press(label);
  return ana.sendEvent({ kind: 'press', action });
};

it('builds an ordering by taps without losing or duplicating items on undo, hints or double clicks', async () => {
  const findItemLabel = (words: string) => ana.buttons.find(({ label }) => label.endsWith(words))!.label;
  await ana.runCommand('/quiz level=1');
  expect(await ana.sendEvent({ kind: 'press', action: 'quiz:order:1:0:other:ABC' })).toContain(
    'changed or removed',
  );
  await pressTwice(findItemLabel('append'));
  await ana.press(findItemLabel('commit'));
  await ana.press('Undo last step');
  expect(await ana.press('Hint')).toMatch(/1\. \S+ append\nSelect what comes next/);
  await ana.press(findItemLabel('replicate'));
  expect(await pressTwice(findItemLabel('commit'))).toMatch(/Correct\.[\s\S]*Only your first answer counts/);
  expect(await loadReviewLog()).toHaveLength(1);
});

describe('a free-text answer', () => {
  const submit = (words: string) =>
    ana.sendEvent({ kind: 'submit', action: 'quiz:written:1:0', fields: { words } });
  beforeEach(async () => void (await ana.runCommand('/quiz level=5')));

  it('is read up to 4,000 characters and returned to its author when empty, too long or late', async () => {
    expect(await ana.fill('Answer', { words: '  ' })).toMatch(/^Write your answer[\s\S]*Back to form/);
    const essay = '. They wait a random time.'.padStart(4000, 'Let me think. ');
    expect(await submit(`${essay}!`)).toContain('up to 4,000 characters');
    expect(ana.replyText).toContain(essay);
    expect(await submit(essay)).toMatch(
      /You wrote: \*They wait a random time[\s\S]*Your full answer \(4,000 characters\)/,
    );
    await ana.fill('Grade my answer', { covered: getSampleOptionKeys('text', 1) });
    expect(await submit('One more thing')).toMatch(/already answered[\s\S]*One more thing/);
    expect(await loadReviewLog()).toMatchObject([{ response: { text: essay } }]);
  });

  it('is not quoted when it negates a point, and is extended by the follow-up answer', async () => {
    expect(
      (await submit('The votes are split. They do not wait a random time.')).match(/You wrote/g),
    ).toHaveLength(1);
    await submit('The votes are split.');
    expect(ana.form('Answer follow-up').about).toMatch(/Three servers[\s\S]*Why random\?/);
    expect(
      (
        await ana.fill('Answer follow-up', {
          words: 'Each of them waits a random time, so one is first.',
        })
      ).match(/You wrote/g),
    ).toHaveLength(2);
  });
});

it('omits a suspended question from quizzes and reviews, even on a linked account, until it is restored', async () => {
  const anaOnSlack = new TestUser(() => site, 'Ana', 'slack');
  const code = /\*\*(\S+)\*\*/.exec(await anaOnSlack.runCommand('/settings link'))![1];
  await ana.answerQuiz(false);
  expect(await ana.fill('Report', { reason: ['unclear'] })).toMatch(/^Thanks[\s\S]*Incorrect/);
  await ana.fill('Report', { reason: ['wrong'], note: 'See §5.2', future: ['aside'] });
  await ana.linkAccount(code!);
  now += DAY_MS;
  expect(await anaOnSlack.runCommand('/review')).toContain('nothing to review');
  expect(await anaOnSlack.runCommand('/quiz level=2')).toContain('hidden all of the matching questions');
  await ana.runCommand('/settings');
  await ana.press('Restore 1 hidden');
  expect(await ana.runCommand('/review')).toContain('How many votes');
  const { id } = await ana.learner();
  expect((await site.store.learners.exportData(id)).questionReports).toMatchObject([{ note: 'See §5.2' }]);
  await site.store.learners.erase(id);
  expect(await site.store.questionReports.listAll()).toEqual([]);
});

describe('study habits', () => {
  const missEveryQuestion = async () => {
    await ana.runCommand('/quiz');
    while ((await ana.press('I don’t know')).includes('[Next]')) await ana.press('Next');
  };

  it('ends the first completed quiz with the result, streak, upcoming reviews and an offer of a study plan', async () => {
    await ana.runCommand('/quiz');
    await ana.press('I don’t know');
    await missEveryQuestion();
    expect(ana.replyText).toContain(
      '**0 of 5 correct.** You missed the most in *Consensus*.\nYou’re on a **1-day** streak. Upcoming reviews: 5 later today.',
    );
    ana.direct = true;
    expect(ana.button('Set up study plan').action).toBe('plan:setup');
    now += DAY_MS;
    await missEveryQuestion();
    expect(ana.replyText).toContain('You’re on a **2-day** streak');
    expect(ana.replyText).not.toContain('interview');
  });

  it('counts the early morning toward the previous day when configured', async () => {
    await ana.runCommand('/settings timezone=UTC ends=05:00');
    await ana.answerQuiz(true);
    expect(new Date((await site.store.cards.listByLearner(1))[0]!.due).getUTCHours()).toBe(5);
    now += DAY_MS + 16 * HOUR_MS;
    await ana.answerQuiz(true);
    expect([(await loadReviewLog())[1]!.day, await getStreakLength()]).toEqual(['2026-11-21', 2]);
  });

  it.each(['timezone=UTC', ''])(
    'keeps a streak over the rest days and holidays that were set at the time (%s)',
    async (zone) => {
      await ana.runCommand(`/settings ${zone} rest=sat sun`);
      expect(await ana.fill('Study schedule', { holidays: '2026-11-23..2026-11-24' })).toContain(
        'Sat, Sun, 2026-11-23..2026-11-24',
      );
      await ana.answerQuiz(true);
      now += 5 * DAY_MS;
      await ana.runCommand('/settings rest=off holidays=off');
      await ana.answerQuiz(true);
      expect(await getStreakLength()).toBe(2);
      expect(await ana.runCommand('/leaderboard all')).toContain(' · 2 days');
      now += 2 * DAY_MS;
      await ana.runCommand('/settings rest=thu');
      expect(await getStreakLength()).toBe(0);
    },
  );

  it('spreads a backlog according to the daily limit', async () => {
    await missEveryQuestion();
    now += 9 * DAY_MS;
    await ana.runCommand('/settings limit=1');
    expect(await ana.runCommand('/review')).toContain(
      'You have 1 to review today. 4 more are spread over about 4 days',
    );
    await ana.sendEvent({ kind: 'press', action: 'quiz:recall:2:0:4' });
    expect(await ana.runCommand('/review')).toContain('You’re done for today.');
    expect(await ana.press('Keep reviewing')).toContain('1 of 4');
    expect(await site.learning.countDueReviews(await ana.learner(), now + DAY_MS)).toBe(1);
    const preferences = { daysOffSchedules: [{ effectiveFrom: '2026-01-01', weekdays: [7], holidays: [] }] };
    // The plan is 40 on Friday, 20 on the easy Saturday, none on Sunday and then 40 a day.
    expect(
      computeReviewWorkload(
        { id: 0, name: '', easyDays: [6], preferences },
        { due: 140, done: 0, forecast: [] },
        FRIDAY,
      ),
    ).toMatchObject({ dueTodayCount: 40, daysToClearBacklog: 4 });
  });

  it.each([
    ['ends=22:00', 'between midnight and noon'],
    ['ends=03:00', 'Set your time zone'],
    ['rest=mon-sun', 'up to six'],
    ['holidays=2026-01-01', 'are in the past'],
    ['rest=sun limit=0', 'from 1 to 500'],
  ])('rejects %s and changes nothing', async (line, expectedMessage) => {
    expect(await ana.runCommand(`/settings ${line}`)).toContain(expectedMessage);
    expect((await ana.learner()).preferences).toBeUndefined();
  });
});
