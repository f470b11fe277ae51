import { join } from 'node:path';
import { maxBy, sumBy } from 'es-toolkit';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../../adapters/slack/encode.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getOptionKeys, loadQuestionBank, type Question } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { drawProblem } from '../../../../src/features/interview/lobby/choose-problem.ts';
import { createLearningService } from '../../../../src/features/practice/index.ts';
import { loadExposure } from '../../../../src/features/season/index.ts';
import { projectRoot } from '../../../../src/infra/content-loader.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import { createGroupMember, listControls, TestStudyGroup } from '../../../support/group.ts';
import { inOrder } from '../../../support/replies.ts';
import { chooseSweepSize } from '../../../support/sweep.ts';

const bank = await loadQuestionBank(join(projectRoot, 'questions'));
const [first, second] = [listUnits()[0]!, listUnits()[1]!];
const questionIds = listUnits().flatMap(({ questions }) => questions.map(({ id }) => id));
const [ana, ben] = [createGroupMember('Ana', { isManager: true }), createGroupMember('Ben')];
let group: TestStudyGroup;

// The season starts on a Monday, so its first unit ends on January 10.
beforeEach(async () => {
  group = await TestStudyGroup.open();
  group.now = Date.parse('2027-01-04T18:00:00Z');
  Object.assign(group.site.learning, createLearningService({ store: group.site.store, bank }));
  await group.perform(ana, '/daily post at=18:00 content=season');
  await group.perform(ana, '/daily now');
});

const loadLearner = (member = ana) => group.site.store.learners.getOrCreate(member.user, group.now);
const load = async (changes = {}, member = ana) =>
  loadExposure({ learner: { ...(await loadLearner(member)), ...changes } }, group.site, group.now);

async function advanceDays(count: number) {
  for (let day = 0; day < count; day++) await group.advanceMinutes(24 * 60);
}

function press(action: string, member = ana) {
  group.controls.push({ kind: 'press', action });
  return group.perform(member, action);
}

describe('what the season has yet to use', () => {
  it('holds a question, its twin and its fix until the next post, and a problem until its week ends', async () => {
    const pair = [questionIds[0]!, bank.getTwin(questionIds[0]!)!.id];
    const monday = await load();
    expect([...monday.reservedQuestionIds]).toEqual(
      expect.arrayContaining([...questionIds, ...pair, bank.getFix(questionIds[4]!)!.id]),
    );
    expect([...monday.currentProblemIds]).toEqual([first.problem, first.secondProblem]);
    await advanceDays(1);
    const { reservedQuestionIds } = await loadExposure({ scope: 'slack:T1' }, group.site, group.now);
    expect([...monday.reservedQuestionIds].filter((id) => !reservedQuestionIds.has(id))).toEqual(pair);
    await advanceDays(5);
    expect((await load()).reservedProblemIds.size).toBe(12);
    await advanceDays(1);
    expect([...(await load()).reservedProblemIds]).toEqual(
      listUnits()
        .slice(1)
        .map((unit) => unit.secondProblem),
    );
  });

  it('holds only the units that end before a member’s coming interview', async () => {
    for (const [interviewDate, count] of Object.entries({
      '2027-01-03': 12,
      '2027-01-04': 0,
      '2027-01-17': 1,
      '2027-01-18': 2,
    })) {
      const { reservedProblemIds, reservedQuestionIds } = await load({ interviewDate });
      expect(reservedProblemIds.size, interviewDate).toBe(count);
      expect(reservedQuestionIds.has(second.questions[0]!.id)).toBe(count > 1);
    }
  });

  it('holds nothing for another workspace, or once the season is stopped', async () => {
    expect(
      (await load({}, createGroupMember('Cy', {}, { workspaceId: 'T2' }))).reservedQuestionIds.size,
    ).toBe(0);
    await group.site.store.schedules.stop(1, group.now);
    expect((await load()).reservedQuestionIds.size).toBe(0);
  });

  it('is left out of quizzes, which use other questions on the lesson', async () => {
    const item = await group.site.learning.startQuiz(
      await loadLearner(),
      { count: 5000 },
      group.now,
      () => 0.5,
    );
    expect(item!.sessionItem.session.questions).toHaveLength(bank.questions.length - questionIds.length);
    await press('learn:quiz:patterns:saga');
    const { questions } = (await group.site.store.practiceSessions.getItem(2, 0))!.session;
    expect(questions.filter((id) => !questionIds.includes(id))).toHaveLength(5);
  });

  it('is never drawn by a lobby, but can be asked for by name', async () => {
    const drawn: string[] = [];
    const options = { scope: getWorkspaceScope(ana.channelRef), skippedIds: drawn };
    for (let i = 0; i < 45; i++)
      drawn.push((await drawProblem((await loadLearner()).id, 3, group.site.services, options)).problem);
    const held = [first.problem, ...listUnits().map((unit) => unit.secondProblem)];
    expect(drawn.filter((id) => held.includes(id))).toEqual([]);
    expect(drawn).toContain(second.problem);
    await group.startInterview(ana, second.secondProblem);
    expect((await group.site.store.interviews.get(1))?.state.problem).toBe(second.secondProblem);
  });
});

it('counts both of a pair as seen, and a problem in any role, with its guide as an answer', async () => {
  await press('quiz:drill:daily-users-to-rate');
  await press('quiz:skip:1:0');
  expect([...(await (await load()).listSeenQuestionIds())]).toEqual([
    'daily-users-to-rate',
    bank.getTwin('daily-users-to-rate')!.id,
  ]);
  await group.startInterview(ana, 'chat', ben);
  const listSeen = async (member = ben) => [...(await (await load({}, member)).listSeenProblems())];
  for (const member of [ana, ben]) expect(await listSeen(member)).toEqual([['chat', group.now]]);
  group.now += 1000;
  await press('mock:kit:1', ben);
  expect(await listSeen()).toEqual([['chat', group.now]]);
  expect(await group.site.store.designSubmissions.listViewedProblems((await loadLearner(ben)).id)).toEqual([
    'chat',
  ]);
});

it('answers questions about the group with its board and its card', async () => {
  const ask = async (text: string) => toPlainText((await group.attempt(ben, text))!.blocks);
  expect(await ask('who is winning?')).toBe(await ask('/leaderboard season'));
  expect(await ask('who is winning this week?')).toBe(await ask('/leaderboard week'));
  for (const text of ['what unit are we on?', 'show the season schedule'])
    expect(await ask(text)).toMatch(inOrder(first.title, 'Study this unit'));
  expect(
    await group.attempt(ben, { kind: 'command', name: 'ask', argumentText: 'what unit am I on?' }),
  ).toMatchObject({ private: true });
});

describe('the review under a verdict', () => {
  const findKey = (question: Question, isCorrect: boolean) =>
    getOptionKeys(question).find(
      (_, i) => question.kind === 'choice' && Boolean(question.options[i]!.isCorrect) === isCorrect,
    );
  const getOpening = ({ prompt }: Question) => prompt.split('\n')[0]!;

  /** Answers a post wrongly, and checks that the verdict fits in one message on both platforms. */
  async function missPost(postId: number) {
    const question = bank.get((await group.site.store.dailyPosts.get(postId))!.question!)!;
    const { blocks } = (await group.attempt(
      ana,
      question.kind === 'choice'
        ? { kind: 'press', action: `daily:answer:${postId}:${findKey(question, false)}` }
        : { kind: 'submit', action: `daily:written:${postId}`, fields: { number: '987654321' } },
    ))!;
    expect(encodeDiscordReply(blocks, { extras: 'first' }).parts, question.id).toHaveLength(1);
    expect(packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => 'F1'))).toHaveLength(1);
    group.controls.push(...blocks.flatMap(listControls));
    return toPlainText(blocks);
  }

  async function practice(question: Question, isRight: boolean, daysAgo: number) {
    const { now } = group;
    group.now -= daysAgo * 86_400_000;
    await press(`quiz:drill:${question.id}`);
    await group.perform(ana, isRight ? `quiz:answer:\\d+:0:${findKey(question, true)}` : 'quiz:skip');
    group.now = now;
  }

  const others = bank.questions.filter(({ id }) => !questionIds.includes(id) && !bank.getTwin(id));
  const choices = others.filter(({ kind }) => kind === 'choice');

  it('brings back a miss as its twin, once, without a backlog or a reading of the history', async () => {
    expect(await missPost(1)).not.toContain('One to review');
    await advanceDays(1);
    const { answers, cards } = group.site.store;
    const reads = [
      vi.spyOn(answers, 'listByLearner'),
      vi.spyOn(answers, 'listSummaries'),
      vi.spyOn(cards, 'listByLearner'),
    ];
    const twin = bank.getTwin(questionIds[0]!)!;
    expect(await missPost(2)).toMatch(
      inOrder(
        bank.get(questionIds[1]!)!.followUp!,
        'One to review',
        getOpening(twin),
        '[A]',
        '[Continue] [Read: ',
      ),
    );
    expect(await missPost(2)).not.toContain('One to review');
    const result = await group.perform(ana, `quiz:answer:\\d+:0:${findKey(twin, true)}`);
    expect(result).toMatch(inOrder('Correct', '+2 points', '[Continue]'));
    expect(result).not.toMatch(/Upcoming|to review|worth your time|study plan/);
    expect(group.controls.findLast(({ action }) => action.startsWith('plan:next'))?.action).toBe(
      `plan:next:${first.id}`,
    );
    for (const read of reads) expect(read).not.toHaveBeenCalled();
  });

  it('puts a miss before an older review, and skips slow and reserved questions', async () => {
    await practice(choices[0]!, true, 60);
    await practice(others.find(({ kind }) => kind === 'multi')!, false, 4);
    await practice(bank.get(second.questions[0]!.id)!, false, 3);
    await practice(choices[1]!, false, 2);
    await practice(choices[2]!, false, 1);
    expect(await missPost(1)).toMatch(inOrder('One to review', getOpening(choices[1]!)));
  });

  it('asks what was answered correctly only once it is due', async () => {
    await practice(choices[0]!, true, 0);
    await practice(choices[1]!, true, 60);
    expect(await missPost(1)).toMatch(inOrder('One to review', getOpening(choices[1]!)));
  });

  it('gives way to the fix on a design review’s day, and fits with the longest question on the others', async () => {
    const measure = (question: Question) =>
      question.prompt.length +
      (question.kind === 'choice' ? sumBy(question.options, ({ text }) => text.length) : 0);
    await practice(maxBy(choices, measure)!, false, 1);
    const weekCount = chooseSweepSize({ quick: 1, full: 12 });
    for (const [index, id] of questionIds.slice(0, 5 * weekCount).entries()) {
      const fix = bank.getFix(id);
      const verdict = await missPost(index + 1);
      expect(verdict.includes('One to review'), id).toBe(index % 5 < 4);
      if (fix) expect(verdict).toMatch(inOrder(getOpening(fix), '[A]', '[Continue]'));
      if (index === 4) expect(await group.perform(ana, 'quiz:fix')).toMatch(/\[Continue\]$/);
      await advanceDays(fix ? 3 : 1);
    }
  });
});
