import { createScenarioRegistry } from '@quorum/sim';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { createWebChannelRef } from '../../../../adapters/web/message-writer.ts';
import type { AppCoreOptions } from '../../../../src/app/create-core.ts';
import type { Store } from '../../../../src/app/store/index.ts';
import { type Button, type MessageBlock, toPlainText } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { NO_QUESTION_GENERATORS } from '../../../../src/content/questions/generated.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { startPersonalSchedule } from '../../../../src/features/daily/flows/personal.ts';
import { getSampleOptionKeys, SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { type Control, type FakePlatform, listControls } from '../../../support/group/chat.ts';
import { fullBank, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerQuestion } from '../../../support/group/steps.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** This is a Sunday at 12:00 UTC. */
const NOON = Date.UTC(2026, 10, 22, 12);
const bank = sampleBank;

let group: TestGroup;
let store: Store;
let platform: FakePlatform;
beforeEach(async () => {
  group = await openSampleGroup({
    platform: 'page',
    isOnDisk: true,
    timezone: 'UTC',
    startsAt: new Date(NOON).toISOString(),
  });
  ({ store, chat: platform } = group);
});

async function restart(changes?: Partial<AppCoreOptions>) {
  await group.restart(changes);
  store = group.store;
  await group.tick();
}

/** Jumps to a time, because these tests include outages and changes of the clock. */
const tickAt = async (time: number) => {
  group.now = time;
  await group.tick();
};

const listButtons = (blocks: readonly MessageBlock[]): readonly Button[] =>
  blocks.flatMap((b) => (b.kind === 'buttons' ? b.buttons : []));
const getLastPost = () => platform.posts.at(-1)!;
const listQuestions = () => platform.posts.filter(({ dedupeKey }) => dedupeKey?.match(/^d\d{4}-/));
/** Returns the latest post's button for the option with this text. */
const findOption = (optionText: string): Control => {
  const { blocks } = getLastPost().reply;
  const optionLine = toPlainText(blocks)
    .split('\n')
    .find((l) => /^\*\*[A-J]\*\* /.test(l) && l.slice(6) === optionText);
  return listControls(getLastPost()).find((b) => b.label === optionLine?.charAt(2))!;
};
const loadReviewLog = async (name: string) => {
  const learner = await store.learners.find({ platform: 'page', workspaceId: 'page', id: name });
  return store.answers.listByLearner(learner!.id);
};
const getSchedule = async () => (await store.schedules.listByWorkspace('page', 'page'))[0];
const createManager = () => group.join('Bo', { isManager: true });

describe('/daily', () => {
  it('posts another question when the claimed one is withdrawn before it is sent', async () => {
    await createManager().run('/daily post at=13:00 timezone=UTC runs=0');
    platform.blockedChannels.set('general', 'I may not post here.');
    await tickAt(NOON + HOUR_MS);
    const { question } = (await store.dailyPosts.findByDay(1, '2026-11-22'))!;
    await restart({ bank: createQuestionBank(bank.questions.filter((q) => q.id !== question)) });
    platform.blockedChannels.clear();
    await tickAt(NOON + 3 * HOUR_MS);
    await tickAt(NOON + 3 * HOUR_MS + MINUTE_MS);
    expect(platform.posts.filter((p) => p.channelRef.isDirect !== true)).toHaveLength(1);
    expect((await store.dailyPosts.findByDay(1, '2026-11-22'))!.question).not.toBe(question);
  });

  it('closes a withdrawn question with a notice and continues the next day', async () => {
    await createManager().run('/daily post at=13:00 timezone=UTC runs=0');
    await tickAt(NOON + HOUR_MS);
    const { id, question } = (await store.dailyPosts.findByDay(1, '2026-11-22'))!;
    await restart({ bank: createQuestionBank(bank.questions.filter((q) => q.id !== question)) });
    expect(await group.join('Ana').forgePress(`daily:mine:${id}`)).toContain('withdrawn');
    await tickAt(NOON + DAY_MS + HOUR_MS);
    expect(platform.posts.map((p) => p.edits.map((edit) => toPlainText(edit.blocks)))).toEqual([
      [expect.stringContaining('was withdrawn')],
      [],
    ]);
  });

  it('tracks an answer by its text when options are reordered, and asks again when that text is gone', async () => {
    await restart({ bank: createQuestionBank([parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md')]) });
    await createManager().run('/daily post at=13:00 timezone=UTC runs=0');
    await tickAt(NOON + HOUR_MS);
    const [ana, ben, cy] = [group.join('Ana'), group.join('Ben'), group.join('Cy')];
    const [right, reworded] = [findOption('One'), findOption('One for each candidate')];
    const confirmation = await ana.press(right);
    await group.join('Di').press(reworded);
    const lines = SAMPLE_QUESTION_SOURCES.choice.split('\n');
    const [first = ''] = lines.splice(
      lines.findIndex((line) => line.startsWith('- [x]')),
      1,
    );
    lines.splice(lines.indexOf('## Explanation') - 1, 0, first);
    const edited = lines.join('\n').replace('One for each candidate', 'One for every candidate');
    await restart({ bank: createQuestionBank([parseQuestion(edited, 'q.md')]) });
    expect(await ana.run('/daily')).toBe(confirmation);
    expect(await cy.press(right)).toMatch(/^\*\*Correct.*\(your answer\) One/s);
    expect(await ben.press(reworded)).toMatch(inOrder('changed', 'One for every candidate'));
    expect(await ben.press(right)).toContain('**Correct.**');
    expect(await group.join('Di').forgePress('daily:mine:1')).toMatch(inOrder('Incorrect', 'changed'));
    await tickAt(NOON + DAY_MS + HOUR_MS);
    for (const name of ['Ana', 'Cy', 'Ben']) expect(await loadReviewLog(name)).toMatchObject([{ score: 1 }]);
  });

  it('is set up, posts on time, grades the first answer at once, and keeps the result private', async () => {
    await restart({ bank: createQuestionBank([parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md')]) });
    const response = await createManager().run(
      '/daily post 13:00 Europe/Lisbon days=mon-sun content=questions',
    );
    expect(response).toContain('**every day at 13:00** Europe/Lisbon');
    expect(response).toContain('2026-11-22 13:00 UTC');
    await tickAt(NOON + 59 * MINUTE_MS);
    expect(platform.posts).toEqual([]);
    await tickAt(NOON + HOUR_MS);
    await tickAt(NOON + HOUR_MS + MINUTE_MS);
    expect(platform.posts).toHaveLength(1);
    const post = getLastPost();
    expect(toPlainText(post.reply.blocks)).toMatch(
      /^\*\*Question of the day · consensus.*\nPlay privately\n/s,
    );
    expect(post.reply.dedupeKey).toBe('d2026-11-22-1');

    const [ana, ben, cy] = [group.join('Ana'), group.join('Be*n'), group.join('Cy')];
    const right = findOption('One');
    const wrong = findOption('As many as it likes, until a leader is known');
    const verdict = await ana.press(right);
    expect(ana.reply?.private).toBe(true);
    expect(verdict).toMatch(inOrder('Correct', '10 points', 'A vote is a promise.'));
    await restart();
    expect(await ana.press(wrong)).toMatch(inOrder('final', 'Correct'));
    expect(await ana.run('/daily now')).toBe(verdict);
    await ben.press(right);
    expect(await cy.press(wrong)).toMatch(inOrder('Incorrect', '10 points'));
    expect(await cy.press(right)).toMatch(inOrder('final', 'Incorrect'));
    const hidden = group.join('Hid');
    await hidden.press(right);
    await hidden.run('/settings public=off');

    await tickAt(NOON + DAY_MS + HOUR_MS);
    expect(platform.posts.map(({ channelRef }) => channelRef.thread !== undefined)).toEqual([
      false,
      false,
      false,
      true,
    ]);
    const board = platform.posts[1]!;
    expect(toPlainText(board.blocks)).toMatch(inOrder('3 played', 'Ana', 'Be\\*n', 'Cy'));
    // The bank has one question, so yesterday's answer is also today's.
    expect(toPlainText(platform.posts[2]!.blocks)).not.toContain('answer:');
    const closed = toPlainText(post.edits.at(-1)!.blocks);
    expect(closed).toContain('Closed · 4 played');
    expect(closed).not.toContain('A vote is a promise.');
    expect(closed).not.toContain('Ana');
    expect(post.edits.at(-1)!.dedupeKey).toBe(post.reply.dedupeKey);

    const [anaReview] = await loadReviewLog('Ana');
    expect(anaReview).toMatchObject({
      mode: 'daily',
      score: 1,
      grade: 3,
      at: NOON + HOUR_MS + MINUTE_MS,
      day: '2026-11-22',
      points: 10,
    });
    expect((await loadReviewLog('Be*n'))[0]).toMatchObject({ grade: 3 });
    expect((await loadReviewLog('Cy'))[0]).toMatchObject({ grade: 1, points: 10 });

    const ownResult = await ana.press(listControls(post)[0]!);
    expect(ownResult).toContain('**Correct.**  +10 points');
    expect(ownResult).toContain('(your answer) One');
    expect(await cy.forgePress(wrong.action.replace(/\d+$/, '0'))).toMatch(inOrder('final', 'Incorrect'));
    await ana.run('/settings public=off');
    await tickAt(group.now + MINUTE_MS);
    expect(toPlainText(board.blocks)).toMatch(inOrder('2 played', 'Be\\*n'));
    expect(await loadReviewLog('Ana')).toHaveLength(1);
  });

  it('gives every kind of question its verdict at once', async () => {
    await createManager().run('/daily post at=13:00 timezone=UTC days=mon-sun');
    const ana = group.join('Ana');
    const kinds = new Set<string>();
    for (let day = 0; day < 5; day++) {
      await tickAt(NOON + HOUR_MS + day * DAY_MS);
      const { blocks } = getLastPost().reply;
      const control = listControls(getLastPost())[0]!;
      const id = control.action.split(':')[3] ?? '';
      const select = blocks.find((b) => b.kind === 'select');
      const question = bank.get(id);
      if (select?.kind === 'select') {
        expect(select.max).toBe(4);
        await ana.choose(control, ...getSampleOptionKeys('multi', 0, 2));
        kinds.add('multi');
      } else if (question?.kind === 'order') {
        await ana.press(control);
        for (const item of question.items) await ana.press(new RegExp(`${item}$`));
        expect(toPlainText(ana.reply!.blocks)).toMatch(/^\*\*Correct/);
        kinds.add('order');
      } else if (question?.kind === 'number') {
        await expect(ana.fill(control, { number: 'many' })).rejects.toThrow('Enter a single number');
        await ana.fill(control, { number: '2 s' });
        kinds.add('number');
      } else if (question?.kind === 'text') {
        await ana.fill(control, { words: 'A split vote; they wait randomly.' });
        kinds.add('text');
      } else {
        await ana.press(findOption('One'));
        kinds.add('choice');
      }
      expect(toPlainText(ana.reply!.blocks)).toContain(
        question?.kind === 'text' ? '[Grade my answer] [Report' : 'You earned',
      );
      expect(toPlainText(blocks).includes('[Previous]')).toBe(day > 0);
    }
    await tickAt(NOON + HOUR_MS + 5 * DAY_MS);
    expect([...kinds].sort()).toEqual(['choice', 'multi', 'number', 'order', 'text']);
    const reviews = await loadReviewLog('Ana');
    expect(reviews.map((r) => `${r.question} ${r.score}`).sort()).toEqual([
      'longest-wait 0',
      'one-vote 1',
      'what-persists 1',
      'write-path 1',
    ]);
    // A free-text answer is not graded until its author marks it.
    const text = platform.posts.find((p) => toPlainText(p.reply.blocks).includes('nobody wins'))!;

    expect(await ana.press(listControls(text)[0]!)).toContain('> A split vote; they wait randomly.');
    const markButton = listButtons(ana.reply!.blocks).find((b) => b.label === 'Grade my answer')!;
    await ana.forge({
      kind: 'submit',
      action: markButton.action.replace('mark', 'written').split(':', 4).join(':'),
      fields: { words: 'A better one.' },
    });
    expect(ana.replyText).toContain('first answer');
    const covered = getSampleOptionKeys('text', 0, 1);
    expect(await ana.fill('Grade my answer', { covered })).toContain('**Correct.**');
    expect(await loadReviewLog('Ana')).toHaveLength(5);
  });

  it('catches up once after downtime on the same day, but not on a later day', async () => {
    await createManager().run('/daily post at=13:00 timezone=UTC days=mon-sun');
    group.now = NOON + 9 * HOUR_MS;
    await restart();
    expect(listQuestions()).toHaveLength(1);
    group.now = NOON + 3 * DAY_MS;
    await restart();
    expect(listQuestions()).toHaveLength(1);
    await tickAt(NOON + 3 * DAY_MS + HOUR_MS);
    expect(listQuestions().map((p) => p.reply.dedupeKey?.slice(1, 11))).toEqual(['2026-11-22', '2026-11-25']);
  });

  it('posts once per date when the clock jumps forward and back', async () => {
    await createManager().run('/daily post at=13:00 timezone=UTC days=mon-sun');
    await tickAt(NOON + HOUR_MS);
    await tickAt(NOON + 400 * DAY_MS + HOUR_MS);
    await tickAt(NOON + 2 * HOUR_MS);
    await tickAt(NOON + DAY_MS + HOUR_MS);
    expect(listQuestions().map((p) => p.reply.dedupeKey?.slice(1, 11))).toEqual([
      '2026-11-22',
      '2027-12-27',
      '2026-11-23',
    ]);
  });

  it('names a missing permission, keeps the schedule, notifies its creator once and posts when allowed', async () => {
    platform.blockedChannels.set('general', 'In #general I lack the permission Send Messages.');
    const bo = createManager();
    expect(await bo.run('/daily post at=13:00 timezone=UTC days=mon-sun')).toMatch(
      inOrder('⚠', 'In #general I lack the permission Send Messages.'),
    );
    expect(await getSchedule()).toBeDefined();
    platform.blockedChannels.clear();
    await tickAt(NOON + HOUR_MS);
    expect(listQuestions()).toHaveLength(1);
    expect(await bo.run('/daily list')).not.toContain('⚠');
    platform.blockedChannels.set('general', 'In #general I lack the permission Send Messages.');
    for (let hour = 1; hour < 5; hour++) await tickAt(NOON + DAY_MS + hour * HOUR_MS);
    expect(platform.directMessages.map((t) => t.person.id)).toEqual(['Bo']);
    expect(toPlainText(platform.directMessages[0]!.reply.blocks)).toContain(
      'I lack the permission Send Messages',
    );
    expect(await bo.run('/daily list')).toMatch(inOrder('⚠', 'In #general I lack'));
    platform.blockedChannels.clear();
    for (let hour = 5; hour < 8; hour++) await tickAt(NOON + DAY_MS + hour * HOUR_MS);
    const inChannel = listQuestions().filter((p) => p.channelRef.channel === 'general');
    expect(inChannel.map((p) => p.reply.dedupeKey?.slice(1, 11))).toEqual(['2026-11-22', '2026-11-23']);
    expect(await bo.run('/daily list')).not.toContain('⚠');
  });

  it('cannot be scheduled where the bot is only a guest', async () => {
    const mia = group.join('Mia', { isManager: true });
    const channelRef = { platform: 'discord', workspaceId: 's1', channel: 'c1', isBotAbsent: true };
    await mia.forge({ kind: 'command', name: 'daily', argumentText: 'post at=09:00', channelRef });
    expectRejection(mia.reply, 'manager');
    expect(await store.schedules.listByWorkspace('discord', 's1')).toEqual([]);
  });

  it.each([
    ['at=9am days=Mon/Wed/Fri', 'Mon, Wed, Fri at 09:00'],
    ['at=9am days=Mon—Fri', 'Mon–Fri at 09:00'],
    ['at=half past 9 in the evening days=Tues & Thurs', 'Tue, Thu at 21:30'],
    ['18h30 timezone=Portland, Maine', '18:30** America/New_York'],
  ])('shows what it understood by %s', async (line, shown) => {
    expect(await createManager().run(`/daily post ${line} content=questions`)).toContain(shown);
  });

  it.each(['December 5', 'until=Sat 5 Dec', 'in 13 days'])('pauses until %s', async (date) => {
    const bo = createManager();
    await bo.run('/daily post at=13:00 content=questions');
    expect(await bo.run(`/daily pause ${date}`)).toContain('2026-12-05');
  });

  it('rejects invalid input with an explanation', async () => {
    const bo = createManager();
    await expect(bo.run('/daily post at=13:00 timezone=Europe/Lisbn')).rejects.toThrow(
      inOrder('`Europe/Lisbn`', '`Europe/Lisbon`'),
    );
    await expect(bo.run('/daily post at=25:70')).rejects.toThrow(inOrder('`25:70`', '09:00'));
    expect(await bo.run('/daily post')).toContain('[Set up]');
    await expect(bo.run('/daily post level=2')).rejects.toThrow(inOrder('time'));
    await expect(bo.run('/daily post at=9am topic=consensu')).rejects.toThrow(
      inOrder('`consensu`', '`consensus`'),
    );
    await expect(bo.run('/daily post at=9am topic=clocks level=1')).rejects.toThrow(
      inOrder('clocks', 'level 1'),
    );
    await expect(bo.run('/daily pause 2020-01-01')).rejects.toThrow(inOrder('scheduled'));
    await expect(group.join('Ana').run('/daily post at=13:00')).rejects.toThrow(
      /Only a web app administrator/,
    );
    expect(await store.schedules.listByWorkspace('page', 'page')).toEqual([]);
  });

  it('pauses, resumes, stops and restarts, without posting twice on a day when the time is changed', async () => {
    const bo = createManager();
    await bo.run('/daily post at=13:00 timezone=UTC days=mon-sun');
    expect(await bo.run('/daily pause 2026-11-25')).toMatch(inOrder('2026-11-25', '2026-11-25 13:00 UTC'));
    expect(await getSchedule()).toMatchObject({ pausedUntil: '2026-11-25' });
    await tickAt(NOON + DAY_MS + HOUR_MS + MINUTE_MS);
    expect(platform.posts).toEqual([]);
    expect(await bo.run('/daily resume')).toContain('2026-11-24 13:00 UTC');
    await tickAt(NOON + 2 * DAY_MS + HOUR_MS);
    expect(listQuestions()).toHaveLength(1);
    expect(await bo.run('/daily post at=16:00')).toContain('2026-11-25 16:00 UTC');
    await bo.run('/daily stop');
    expect(await bo.press('Stop daily questions')).toContain('Daily questions are stopped');
    await tickAt(NOON + 4 * DAY_MS);
    expect(listQuestions()).toHaveLength(1);
    expect(await bo.run('/daily post')).toContain('**every day at 16:00** UTC');
    await tickAt(NOON + 4 * DAY_MS + 4 * HOUR_MS);
    expect(listQuestions()).toHaveLength(2);
  });

  it('sends its first post for a manager whose role the platform reports late', async () => {
    await createManager().run('/daily post at=23:00');
    await group.join('Bo').forge({
      kind: 'command',
      name: 'daily',
      argumentText: 'now',
      resolvePermissions: async () => ({ isManager: true }),
    });
    expect(listQuestions()).toHaveLength(1);
  });

  it('can be changed through a form and posted early by a channel manager', async () => {
    const bo = createManager();
    await bo.run('/daily post at=23:00 content=questions');
    const response = await bo.fill('Time and topics', {
      at: '18:30',
      timezone: 'Asia/Kolkata',
      days: ['1', '2', '7'],
      topic: 'any',
      level: '1-3',
    });
    expect(response).toMatch(inOrder('Mon, Tue, Sun', '18:30', 'Asia/Kolkata', 1, 3));
    expect(await getSchedule()).toMatchObject({
      minuteOfDay: 18 * 60 + 30,
      weekdays: [1, 2, 7],
      minLevel: 1,
      maxLevel: 3,
    });
    expect(await group.join('Ana').run('/daily now')).toContain('2026-11-22 13:00 UTC');
    await bo.run('/daily now');
    expect(platform.posts).toHaveLength(1);
    await tickAt(NOON + 2 * HOUR_MS);
    expect(platform.posts).toHaveLength(1);
    expect(await group.join('Ana').run('/daily now')).toContain('Question of the day');
  });

  it('takes advanced settings in a second, prefilled form for the channel it was opened for', async () => {
    const bo = createManager();
    const getFormValues = async (label: string) => {
      await bo.press(label);
      return Object.fromEntries(bo.form.fields.map((f) => [f.name, f.value]));
    };
    await bo.run('/daily post channel=#quiet at=13:00 timezone=UTC content=questions');
    expect(
      await bo.fill('Days off and more', {
        off: '12-25, 2026-12-30..2027-01-01',
        close: '8h',
        order: ['rising'],
        runs: ['50'],
        until: '2026-12-01',
      }),
    ).toMatch(inOrder('50%', '8 h', '12-25, 2026-12-30..2027-01-01', '2026-12-01'));
    expect(await getSchedule()).toMatchObject({
      isDifficultyRising: true,
      generatedPercent: 50,
      closeAfterMinutes: 480,
    });
    const schedules = await store.schedules.listByWorkspace('page', 'page');
    expect(schedules.map((s) => s.channelRef.channel)).toEqual(['quiet']);
    expect(await getFormValues('Days off and more')).toEqual({
      off: '12-25, 2026-12-30..2027-01-01',
      close: '8 h',
      order: ['rising'],
      runs: ['50'],
      until: '2026-12-01',
    });
    // There are too many dates to prefill, so leaving the field empty keeps them.
    const listOddDays = (month: string) =>
      Array.from({ length: 13 }, (_, i) => `${month}-${String(2 * i + 1).padStart(2, '0')}`);
    await bo.run(`/daily post channel=#quiet off=${listOddDays('2026-12').join(' ')}`);
    expect((await getFormValues('Days off and more')).off).toBe('');
    const otherFields = { close: '', order: ['even'], runs: ['25'], until: '' };
    expect(await bo.fill('Days off and more', { off: '', ...otherFields })).toMatch(
      inOrder('2026-12-01, ', '8 more'),
    );
    expect((await getSchedule())?.closeAfterMinutes).toBeUndefined();
    expect(await bo.fill('Days off and more', { off: 'none', ...otherFields })).not.toContain('skips');
    const refused = await bo
      .fill('Days off and more', {
        off: 'xmas',
        ...otherFields,
        close: '8h',
      })
      .catch((error: Error) => error.message);
    expect(refused).toMatch(inOrder('`xmas`', '2026-12-25'));
    expect(refused).toContain('You wrote:\n**Days off** xmas\n**Time to answer** 8h');
    await bo.run('/daily post channel=#quiet at=14:00');
    expect(await getFormValues('Time and topics')).toMatchObject({ at: '14:00', timezone: 'UTC' });
    const form = { timezone: 'UTC', days: ['1'], topic: 'any', level: '1-5' };
    expect(await bo.fill('Time and topics', { at: '15:00', ...form })).toContain('**Mon at 15:00** UTC');
    expect(await store.schedules.listByWorkspace('page', 'page')).toHaveLength(1);
    await bo.press('Stop');
    await bo.run('/daily list');
  });
});

describe('personal schedules', () => {
  const user = { platform: 'page', workspaceId: 'page', id: 'Ana', name: 'Ana' } as const;
  const getServices = () => ({ store, now: () => group.now, messenger: () => platform });

  it("send a private question at the learner's chosen time with the usual quiz buttons", async () => {
    const ana = group.join('Ana').openDirectMessages();
    expect(await ana.run('/daily post at=13:00 timezone=UTC level=2')).toMatch(inOrder('13:00', 'UTC'));
    expect(await store.schedules.get(1)).toMatchObject({ kind: 'personal', minuteOfDay: 13 * 60 });
    await tickAt(NOON + HOUR_MS);
    await restart();
    await tickAt(NOON + HOUR_MS + 5 * MINUTE_MS);
    expect(platform.posts).toHaveLength(1);
    expect(getLastPost().channelRef).toMatchObject({ channel: '@Ana', isDirect: true });
    expect(toPlainText(getLastPost().reply.blocks)).toMatch(/^Your question of the day\nconsensus · level 2/);
    await ana.run('/daily now');
    expect(listButtons(ana.reply!.blocks)[0]).toEqual(listButtons(getLastPost().reply.blocks)[0]);
    expect(await answerQuestion(ana)).toMatch(inOrder('**Correct.**', '20 points'));
    expect(await loadReviewLog('Ana')).toHaveLength(1);
    expect(await ana.press('Unsubscribe')).toContain('daily question is turned off');
    await tickAt(NOON + DAY_MS + HOUR_MS);
    expect(platform.posts).toHaveLength(1);
  });

  it('remind about due reviews once a day, never late into the night and not after being dismissed', async () => {
    const learner = await store.learners.getOrCreate(user, group.now);
    const recipient = { learner, user, channelRef: createWebChannelRef('general') };
    const startReminder = (crashedAttemptCount?: number) =>
      startPersonalSchedule('reminder', { minuteOfDay: 19 * 60 }, recipient, {
        ...getServices(),
        chatEvent: { ...recipient, kind: 'command', name: 'settings', id: 'remind', crashedAttemptCount },
      });
    platform.usersBlockingDms.add('Ana');
    expect(await startReminder()).toMatch(/can’t send you direct messages/);
    platform.usersBlockingDms.clear();
    // The process dies after its first direct message, which the second attempt must not send again.
    vi.spyOn(store.schedules, 'save').mockRejectedValueOnce(new Error('The process died.'));
    await expect(startReminder()).rejects.toThrow('died');
    expect(await startReminder(1)).toMatchObject({ kind: 'reminder' });
    expect(platform.posts.splice(0)).toHaveLength(1);
    const evening = NOON + 7 * HOUR_MS;
    // No reviews are due yet.
    await tickAt(evening);
    expect(platform.posts).toEqual([]);
    const ana = group.join('Ana');
    await ana.run('/quiz count=1 level=2');
    await ana.press(/^I don’t/);
    for (let minute = 0; minute < 3; minute++) await tickAt(evening + DAY_MS + minute * MINUTE_MS);
    expect(platform.posts).toHaveLength(1);
    expect(toPlainText(getLastPost().reply.blocks)).toContain('1 review');

    expect(await ana.press('Review now')).toContain('How many votes');
    // The bot is down all evening, and it sends no reminders at night.
    group.now = evening + 2 * DAY_MS + 4 * HOUR_MS;
    await restart();
    expect(platform.posts).toHaveLength(1);
    // Dismissing in the morning also skips that evening's reminder.
    group.now = evening + 3 * DAY_MS - 9 * HOUR_MS;
    expect(await ana.press('Not today')).toContain('OK, skipping today.');
    await tickAt(evening + 3 * DAY_MS);
    expect(platform.posts).toHaveLength(1);
    await tickAt(evening + 4 * DAY_MS);
    expect(platform.posts).toHaveLength(2);
    expect(await ana.press('Unsubscribe')).toContain('Reminders are turned off.');
    await tickAt(evening + 5 * DAY_MS);
    expect(platform.posts).toHaveLength(2);
  });
});

describe('questions generated from simulation runs', () => {
  it('show the timeline up to the moment in question, survive a restart and return with a different run', {
    tags: 'slow',
  }, async () => {
    await restart({ generators: undefined });
    const ana = group.join('Ana');
    expect(await ana.run('/quiz topic=clocks level=2 from=runs count=1')).toMatch(/up to [\d.]+ m?s/);
    const shown = toPlainText(ana.reply!.blocks);
    const skip = ana.findControl('I don’t know');
    await restart();
    const answered = await ana.press(skip);
    const prompt = shown.split('\n').find((l) => l.endsWith('?'))!;
    expect(answered).toContain(prompt.slice(0, 60));
    expect(answered).toContain('**Incorrect.**');
    expect(listButtons(ana.reply!.blocks).map((b) => b.label)).toContain('Run simulation');
    const [first] = await loadReviewLog('Ana');
    expect(first?.question).toMatch(/^gen\/[a-z0-9-]+\/[a-z0-9-]+$/);
    group.now += DAY_MS;
    await ana.run('/review');
    await ana.press(/^I don’t/);
    const reviews = await loadReviewLog('Ana');
    expect(reviews.map((r) => r.question)).toEqual([first!.question, first!.question]);
  });

  it('can be daily questions, use the same run in every channel on a date and outlive their scenario', async () => {
    await restart({ generators: undefined, bank: fullBank });
    for (const channel of ['raft', 'general'])
      await createManager()
        .visit({ channel })
        .run('/daily post at=13:00 timezone=UTC days=mon-sun topic=consistency level=3 runs=100');
    await tickAt(NOON + HOUR_MS);
    const [one, two] = platform.posts.map((p) => p.reply.blocks.find((b) => b.kind === 'image'));
    expect(one?.kind === 'image' && one.alt).toBe(two?.kind === 'image' && two.alt);
    const ana = group.join('Ana');
    await ana.press('A');
    // Even after the scenario is removed, the posted question is closed and graded.
    await restart({ scenarios: createScenarioRegistry([]), generators: NO_QUESTION_GENERATORS });
    expect(await ana.run('/daily now')).toContain('You earned');
    await tickAt(NOON + DAY_MS + HOUR_MS);
    expect(toPlainText(platform.posts[1]!.edits.at(-1)!.blocks)).toContain('Closed');
    expect(await loadReviewLog('Ana')).toHaveLength(1);
  });
});
