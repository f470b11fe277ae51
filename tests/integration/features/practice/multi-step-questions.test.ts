import { beforeEach, describe, expect, it } from 'vitest';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/views/streak.ts';
import { computeReviewWorkload } from '../../../../src/features/practice/rules/workload.ts';
import { getSampleOptionKeys } from '../../../support/app/questions.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, linkAccounts, play } from '../../../support/group/steps.ts';

const FRIDAY = '2026-11-20T12:00Z';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  // Discord reports no time zone, so a member has none until they set it.
  group = await openSampleGroup({ platform: 'discord', startsAt: FRIDAY });
  ana = group.join('Ana');
});

const loadReviewLog = async () => group.store.answers.listByLearner(await ana.getLearnerId());
const getStreakLength = async () =>
  (await loadCurrentStreak(group.store, await ana.loadLearner(), group.now)).lengthDays;
const pressTwice = async (label: RegExp) => {
  const button = ana.findControl(label);
  await ana.press(button);
  return ana.press(button);
};

it('builds an ordering by taps without losing or duplicating items on undo, hints or double clicks', async () => {
  await ana.run('/quiz level=1');
  expect(await ana.forgePress('quiz:order:1:0:other:ABC')).toContain('changed or removed');
  await pressTwice(/append$/);
  await ana.press(/commit$/);
  await ana.press('Undo last step');
  expect(await ana.press('Hint')).toMatch(/1\. \S+ append\nSelect what comes next/);
  await ana.press(/replicate$/);
  expect(await pressTwice(/commit$/)).toMatch(/Correct\.[\s\S]*Only your first answer counts/);
  expect(await loadReviewLog()).toHaveLength(1);
});

describe('a free-text answer', () => {
  const submit = async (words: string) => {
    await ana.forge({ kind: 'submit', action: 'quiz:written:1:0', fields: { words } });
    return ana.replyText;
  };
  beforeEach(async () => {
    // Discord’s own limit would be reached first.
    ana = group.join('Ana', {}, { platform: 'page' });
    await ana.run('/quiz level=5');
  });

  it('is read up to 4,000 characters and returned to its author when empty, too long or late', async () => {
    await expect(ana.fill('Answer', { words: '  ' })).rejects.toThrow(
      /^Write your answer[\s\S]*Back to form/,
    );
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
    await ana.press('Answer follow-up');
    expect(ana.form.about).toMatch(/Three servers[\s\S]*Why random\?/);
    const words = 'Each of them waits a random time, so one is first.';
    expect((await ana.submit({ words })).match(/You wrote/g)).toHaveLength(2);
  });
});

it('omits a suspended question from quizzes and reviews, even on a linked account, until it is restored', async () => {
  const anaOnSlack = group.join('Ana', {}, { platform: 'slack' });
  await play(ana, '/quiz level=2', 'I don’t know');
  expect(await ana.fill('Report', { reason: ['unclear'] })).toMatch(/^Thanks[\s\S]*Incorrect/);
  await ana.fill('Report', { reason: ['wrong'], note: 'See §5.2', future: ['aside'] });
  await linkAccounts(anaOnSlack, ana);
  await group.advance({ days: 1 });
  expect(await anaOnSlack.run('/review')).toContain('nothing to review');
  await expect(anaOnSlack.run('/quiz level=2')).rejects.toThrow('hidden all of the matching questions');
  await ana.run('/settings');
  await ana.press('Restore 1 hidden');
  expect(await ana.run('/review')).toContain('How many votes');
  const { id } = await ana.loadLearner();
  expect((await group.store.learners.exportData(id)).questionReports).toMatchObject([{ note: 'See §5.2' }]);
  await group.store.learners.erase(id);
  expect(await group.store.questionReports.listAll()).toEqual([]);
});

describe('study habits', () => {
  const missEveryQuestion = async () => {
    await ana.run('/quiz');
    while ((await ana.press('I don’t know')).includes('[Next]')) await ana.press('Next');
  };

  it('ends the first completed quiz with the result, streak, upcoming reviews and an offer of a study plan', async () => {
    await ana.run('/settings timezone=UTC');
    await ana.run('/quiz');
    await ana.press('I don’t know');
    await missEveryQuestion();
    expect(ana.replyText).toContain(
      '**0 of 5 correct.** You missed the most in *Consensus*.\nUpcoming reviews: 4 later today, 1 tomorrow.',
    );
    expect(ana.buttons).toContainEqual(
      expect.objectContaining({ label: 'Set up study plan', action: 'plan:setup' }),
    );
    await group.advance({ days: 1 });
    await missEveryQuestion();
    expect(ana.replyText).toContain('You’re on a **2-day** streak');
    expect(ana.replyText).not.toContain('interview');
  });

  it('asks one thing at the end of a review: first for the time zone, and the next time for a rating', async () => {
    await ana.run('/quiz');
    await ana.press('I don’t know');
    const asked = [];
    for (let day = 0; day < 2; day++) {
      await group.advance({ days: 1 });
      const summary = await play(ana, '/review', 'Show answer', /^Forgot/);
      asked.push(summary.match(/What time is it|Set up study plan|worth your time/g));
    }
    expect(asked).toEqual([['What time is it'], ['worth your time']]);
  });

  it('counts the early morning toward the previous day when configured', async () => {
    await ana.run('/settings timezone=UTC ends=05:00');
    await earnPoints(ana);
    expect(new Date((await group.store.cards.listByLearner(1))[0]!.due).getUTCHours()).toBe(5);
    await group.advance({ days: 1, hours: 16 });
    await earnPoints(ana);
    expect([(await loadReviewLog())[1]!.day, await getStreakLength()]).toEqual(['2026-11-21', 2]);
  });

  it.each(['timezone=UTC', ''])(
    'keeps a streak over the rest days and holidays that were set at the time (%s)',
    async (zone) => {
      await ana.run(`/settings ${zone} rest=sat sun`);
      expect(await ana.fill('Study schedule', { holidays: '2026-11-23..2026-11-24' })).toContain(
        'Sat, Sun, 2026-11-23..2026-11-24',
      );
      await earnPoints(ana);
      await group.advance({ days: 5 });
      await ana.run('/settings rest=off holidays=off');
      await earnPoints(ana);
      expect(await getStreakLength()).toBe(2);
      expect(await ana.run('/leaderboard all')).toContain(' · 2 days');
      await group.advance({ days: 2 });
      await ana.run('/settings rest=thu');
      expect(await getStreakLength()).toBe(0);
    },
  );

  it('spreads a backlog according to the daily limit', async () => {
    await missEveryQuestion();
    await group.advance({ days: 9 });
    await ana.run('/settings limit=1');
    // One of the five is written, and so never fits this limit.
    expect(await ana.run('/review')).toContain(
      'You have 1 to review today. 4 more are beyond your daily limit',
    );
    await play(ana, 'Show answer', /^Easy/);
    expect(await ana.run('/review')).toContain('You’re done for today.');
    expect(await ana.press('Keep reviewing')).toContain('1 of 4');
    await group.advance({ days: 1 });
    expect(await group.services.learning.countDueReviews(await ana.loadLearner(), group.now)).toBe(1);
    const preferences = { daysOffSchedules: [{ effectiveFrom: '2026-01-01', weekdays: [7], holidays: [] }] };
    // The plan is 40 on Friday, 20 on the easy Saturday, none on Sunday and then 40 a day.
    expect(
      computeReviewWorkload(
        { id: 0, name: '', easyDays: [6], preferences },
        { due: { quick: 140, written: 0 }, done: { quick: 0, written: 0 }, forecast: [] },
        Date.parse(FRIDAY),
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
    await expect(ana.run(`/settings ${line}`)).rejects.toThrow(expectedMessage);
    expect((await ana.loadLearner()).preferences).toBeUndefined();
  });
});
