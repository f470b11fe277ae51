import { beforeEach, describe, expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../../adapters/slack/encode.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import type { Question } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { drawProblem } from '../../../../src/features/interview/flows/choose-problem.ts';
import { loadExposure } from '../../../../src/features/season/index.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerPost, play, startInterview } from '../../../support/group/steps.ts';
import { chooseSweepSize } from '../../../support/runner/sweep.ts';

const bank = fullBank;
const [first, second] = [listUnits()[0]!, listUnits()[1]!];
const questionIds = listUnits().flatMap(({ questions }) => questions.map(({ id }) => id));
let group: TestGroup;
let ana: Member;
let ben: Member;

// The season starts on a Monday, so its first unit ends on January 10.
beforeEach(async () => {
  group = await openSampleGroup({ bank, startsAt: '2027-01-04T18:00Z' });
  [ana, ben] = [group.join('Ana', { isManager: true }), group.join('Ben')];

  await ana.run('/daily post at=18:00 content=season');
  await ana.run('/daily now');
});

const load = async (member = ana) =>
  loadExposure({ learner: await member.loadLearner() }, group.services, group.now);

describe('what the season has yet to use', () => {
  it('holds a question, its twin and its fix until the next post, and a problem until its week ends', async () => {
    const pair = [questionIds[0]!, bank.getTwin(questionIds[0]!)!.id];
    const monday = await load();
    expect([...monday.reservedQuestionIds]).toEqual(
      expect.arrayContaining([...questionIds, ...pair, bank.getFix(questionIds[4]!)!.id]),
    );
    expect([...monday.currentProblemIds]).toEqual([first.problem, first.secondProblem]);
    await group.advance({ days: 1 });
    const { reservedQuestionIds } = await loadExposure({ scope: 'slack:T1' }, group.services, group.now);
    expect([...monday.reservedQuestionIds].filter((id) => !reservedQuestionIds.has(id))).toEqual(pair);
    await group.advance({ days: 5 });
    expect((await load()).reservedProblemIds.size).toBe(listUnits().length);
    await group.advance({ days: 1 });
    expect([...(await load()).reservedProblemIds]).toEqual(
      listUnits()
        .slice(1)
        .map((unit) => unit.secondProblem),
    );
  });

  it('holds only the units that end before a member’s coming interview', async () => {
    async function expectHeldUnits(count: number) {
      const { reservedProblemIds, reservedQuestionIds } = await load();
      expect(reservedProblemIds.size).toBe(count);
      expect(reservedQuestionIds.has(second.questions[0]!.id)).toBe(count > 1);
    }
    for (const [date, count] of Object.entries({ '2027-01-18': 2, '2027-01-17': 1, '2027-01-05': 0 })) {
      await ana.run(`/settings interview=${date}`);
      await expectHeldUnits(count);
    }
    // The interview is today, and then it has passed.
    for (const count of [0, listUnits().length]) {
      await group.advance({ days: 1 });
      await expectHeldUnits(count);
    }
  });

  it('holds nothing for another workspace, or once the season is stopped', async () => {
    expect((await load(group.join('Cy', {}, { workspaceId: 'T2' }))).reservedQuestionIds.size).toBe(0);
    await play(ana, '/daily stop', 'Stop daily questions');
    expect((await load()).reservedQuestionIds.size).toBe(0);
  });

  it('is left out of quizzes, which use other questions on the lesson', async () => {
    const item = await group.services.learning.startQuiz(
      await ana.loadLearner(),
      { count: 5000 },
      group.now,
      () => 0.5,
    );
    expect(item!.sessionItem.session.questions).toHaveLength(bank.questions.length - questionIds.length);
    await play(ana, '/learn saga', 'Quiz me');
    const { questions } = (await group.store.practiceSessions.getItem(2, 0))!.session;
    expect(questions.filter((id) => !questionIds.includes(id))).toHaveLength(5);
  });

  it('is never drawn by a lobby, but can be asked for by name', async () => {
    const drawn: string[] = [];
    const options = { scope: getWorkspaceScope(ana.channelRef), skippedIds: drawn };
    for (let i = 0; i < 45; i++)
      drawn.push((await drawProblem((await ana.loadLearner()).id, 3, group.services, options)).problem);
    const held = [first.problem, ...listUnits().map((unit) => unit.secondProblem)];
    expect(drawn.filter((id) => held.includes(id))).toEqual([]);
    expect(drawn).toContain(second.problem);
    await startInterview(ana, second.secondProblem);
    expect((await group.store.interviews.get(1))?.state.problem).toBe(second.secondProblem);
  });
});

it('counts both of a pair as seen, and a problem in any role, with its guide as an answer', async () => {
  await ana.forgePress('quiz:drill:daily-users-to-rate');
  await ana.press('I don’t know');
  expect([...(await (await load()).listSeenQuestionIds())]).toEqual([
    'daily-users-to-rate',
    bank.getTwin('daily-users-to-rate')!.id,
  ]);
  await startInterview(ana, 'chat', ben);
  await play(ben, 'More', 'Add 5 minutes');
  const listSeen = async (member = ben) => [...(await (await load(member)).listSeenProblems())];
  for (const member of [ana, ben]) expect(await listSeen(member)).toEqual([['chat', group.now]]);
  group.now += 1000;
  await ben.press('Interviewer guide');
  expect(await listSeen()).toEqual([['chat', group.now]]);
  expect(await group.store.designSubmissions.listViewedProblems((await ben.loadLearner()).id)).toEqual([
    'chat',
  ]);
});

it('answers questions about the group with its board and its card', async () => {
  const ask = (text: string) => ben.mentionBot(text);
  await ben.run('/help');
  expect(await ask('who is winning?')).toBe(await ask('/leaderboard season'));
  expect(await ask('who is winning this week?')).toBe(await ask('/leaderboard week'));
  for (const text of ['what unit are we on?', 'show the season schedule'])
    expect(await ask(text)).toMatch(inOrder(first.title, 'Study this unit'));
  await ben.run('/ask what unit am I on?');
  expect(ben.reply).toMatchObject({ private: true });
});

describe('the reviews after a verdict', () => {
  const getOpening = ({ prompt }: Question) => prompt.split('\n')[0]!;

  /** Answers a post wrongly, and checks that the verdict fits in one message on both platforms. */
  async function missPost() {
    await answerPost(ana, false);
    const { blocks } = ana.reply!;
    expect(encodeDiscordReply(blocks, { extras: 'first' }).parts, ana.replyText).toHaveLength(1);
    expect(packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => 'F1'))).toHaveLength(1);

    return toPlainText(blocks);
  }

  async function practice(question: Question, daysAgo: number) {
    const { now } = group;
    group.now -= daysAgo * 86_400_000;
    await ana.forgePress(`quiz:drill:${question.id}`);
    await ana.press('I don’t know');
    group.now = now;
  }

  it('brings back a miss as its twin', async () => {
    expect(await missPost()).toContain('[Continue]');
    await group.advance({ days: 1 });
    expect(await missPost()).toContain('[Review: 1 left today]');
    expect(await ana.fill('Say it in two sentences', { answer: 'Twice.' })).toContain(
      '[Review: 1 left today]',
    );
    expect(await ana.press(/^Review: /)).toContain(getOpening(bank.getTwin(questionIds[0]!)!));
  });

  it('asks a due review even if the season has yet to reach its unit', async () => {
    const { id } = second.questions[0]!;
    await practice(bank.get(id)!, 3);
    await missPost();
    expect(await ana.press(/^Review: /)).toContain(getOpening(bank.getTwin(id)!));
  });

  it('is replaced by the fix on a design review’s day, which follows the two sentences', async () => {
    await practice(bank.get('jitter-purpose')!, 1);
    const weekCount = chooseSweepSize({ quick: 1, full: listUnits().length });
    for (const [index, id] of questionIds.slice(0, 5 * weekCount).entries()) {
      const fix = bank.getFix(id);
      const verdict = await missPost();
      expect(verdict.includes('[Review: '), id).toBe(!fix);
      if (fix) {
        expect(verdict).not.toContain(getOpening(fix));
        await ana.fill('Say it in two sentences', { answer: 'More often.' });
        expect(await ana.press('Which fix do you approve?', 'A strong answer')).toMatch(
          inOrder(getOpening(fix), '[A]'),
        );
      }
      if (index === 4) expect(await ana.press('A')).toMatch(/\[Break one yourself\]$/);
      await group.advance({ days: fix ? 3 : 1 });
    }
  });
});
