import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { FakePlatform } from '../../../support/daily.ts';
import { getLiveCard, getRequirement, TeamMember, writeInThread } from '../../../support/interviews.ts';
import { expectRejection, inOrder } from '../../../support/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

let site: TestApp;
let now: number;
let outbox: FakePlatform;
const listDebriefs = () =>
  outbox.posts.map(({ reply }) => reply).filter(({ dedupeKey }) => dedupeKey?.startsWith('mock-'));
beforeEach(async () => {
  now = Date.parse('2026-12-17T18:00:00Z');
  outbox = new FakePlatform(() => now);
  site = await createTestApp(
    'file::memory:',
    [mock, quiz, review],
    () => now,
    () => outbox,
  );
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** Ana starts an interview, and everyone joins her thread and sees its first message. */
async function gatherInThread(line: string, ...names: string[]): Promise<TestUser[]> {
  const users = ['Ana', ...names].map((name) => new TeamMember(() => site, name));
  const [ana] = users as [TestUser];
  await ana.runCommand(line);
  const thread = ana.reply?.thread;
  const place = {
    platform: ana.platform,
    workspaceId: ana.space,
    channel: ana.channel,
    thread: 't',
  } as const;
  await thread?.onOpened?.(place);
  for (const user of users) {
    user.thread = 't';
    user.lastEvent = ana.lastEvent;
    user.reply = getLiveCard(user);
  }
  return users;
}

/** Submits levels, a vote and a supporting quote, and returns the debrief or else the card. */
async function submitScores(
  user: TestUser,
  endMessageViewer: TestUser,
  level: string,
  hire: string,
  because: string,
): Promise<string> {
  user.reply = endMessageViewer.reply;
  await user.press('Score candidate');
  const { fields } = user.form('Enter ratings');
  await user.fill('Enter ratings', Object.fromEntries(fields.map(({ name }) => [name, level])));
  expect(await user.fill('Vote', { hire, because })).not.toMatch(/hire/);
  return toPlainText((listDebriefs().at(-1) ?? getLiveCard(user))!.blocks);
}

it("gives a pair's interviewer a kit that the candidate cannot see, while the bot stays silent", async () => {
  const [ana, ben, eva] = (await gatherInThread('/mock start pair problem=ticket-sales', 'Ben', 'Eva')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  await ana.press('Join as interviewer');
  expectRejection(ana.reply, 'candidate');
  expect(await ben.press('Join as interviewer')).toMatch(inOrder('@Ana @Ben', 'Ben', 'interviewing', 'Ana'));
  expect((await site.store.interviews.get(1))?.state.clock.status).toBe('waiting');
  expect(await ben.press('Start interview')).toMatch(inOrder('Requirements', '2026-12-17 18:05 UTC'));
  await eva.press('Join as interviewer');
  expectRejection(eva.reply, 'full');

  const startReply = ben.reply;
  ana.reply = startReply;
  await ana.press('Interviewer guide');
  expectRejection(ana.reply, 'interviewers', 'observers');
  expect(await ben.sendEvent({ kind: 'message', text: 'What would you like to know?' })).toMatch(
    /^Got it\. Everything you send/,
  );
  const [asked, missed] = [getRequirement('ticket-sales'), getRequirement('ticket-sales', 1)];
  expect(await writeInThread(ana, `Let me clarify first. ${asked.question}`)).toBe('');
  expect(await ben.sendEvent({ kind: 'message', text: 'Take your time.' })).toBe('');
  ben.reply = startReply;
  let kit = await ben.press('Interviewer guide');
  expect(ben.reply?.private).toBe(true);
  while (ben.replyText.includes('[More ▶]')) kit += await ben.press('More ▶');
  for (const line of [`✓ ${asked.point.text}`, `Ask: ${missed.point.followUp![0]}`, `- ${missed.answer}`])
    expect(kit).toContain(line);

  await ben.press('Next section');
  expect(ben.replyText).toMatch(/^\*\*Capacity estimation\*\*.*18:04 UTC/s);
  await ben.press('End interview');
  ana.reply = ben.reply;
  await ana.press('Score candidate');
  expectRejection(ana.reply, 'yourself');
  const result = await submitScores(ben, ben, '3', 'yes', '“Let me clarify first”, before anything else');
  expect(result).toMatch(
    /^Hire, 1 to 0\n[\s\S]*Requirements: 3 of 4, Clarified scale[\s\S]*: hire\. “Let me clarify.*\(message 1\)/,
  );
  // The automatic feedback is public only if the candidate shares it.
  expect(result).not.toMatch(/checks? passed|Next steps/);
  await ben.press('Share scorecard');
  expectRejection(ben.reply, 'someone else');
  expect(await ana.press('Share scorecard')).toMatch(/scored by the interviewers.*checks? passed/s);
  const exportVotes = async (user: TestUser) =>
    (await site.store.learners.exportData((await user.learner()).id)).interviewVotesReceived;
  expect(await exportVotes(ana)).toMatchObject([
    { voter: 'Ben', ballot: { hire: true, evidence: expect.stringContaining('before anything else') } },
  ]);
  expect(await exportVotes(eva)).toBeUndefined();
});

it('assigns panel members their areas and a bar raiser, and reveals scores once all are in', async () => {
  const [ana, ben, eva, tom, ina] = (await gatherInThread(
    '/mock start panel problem=payments',
    'Ben',
    'Eva',
    'Tom',
    'Ina',
  )) as [TestUser, TestUser, TestUser, TestUser, TestUser];
  await ben.press('Join as interviewer');
  await ben.sendEvent({ kind: 'press', action: 'mock:begin:1' });
  expectRejection(ben.reply, '1 more interviewer');
  for (const user of [eva, tom]) await user.press('Join as interviewer');
  await ina.press('Join as observer');
  const startReply = await ben.press('Start interview');
  expect(startReply.match(/is the bar raiser/g)).toHaveLength(1);
  for (const name of ['Requirements', 'Estimation', 'Design', 'Depth', 'Failure and operations'])
    expect(startReply).toContain(name);

  await writeInThread(ana, 'Is it worse to charge twice or to be slow?');
  await ben.press('End interview');
  const endMessageViewer = new TestUser(() => site, 'the thread');
  endMessageViewer.reply = ben.reply;
  expect(await submitScores(ben, endMessageViewer, '2', 'no', 'x')).toMatch(
    inOrder('waiting for', 'Eva', 'Tom'),
  );
  expect(toPlainText(getLiveCard(ben)!.blocks)).not.toMatch(/of 4|no hire/);
  ben.reply = endMessageViewer.reply;
  await ben.press('Score candidate');
  expectRejection(ben.reply, 'already');
  await submitScores(ina, endMessageViewer, '1', 'no', 'for practice');
  expect(listDebriefs()).toEqual([]);
  await submitScores(
    eva,
    endMessageViewer,
    '4',
    'yes',
    'Requirements: “worse to charge twice”\nEstimation:\nDepth: none',
  );
  const result = await submitScores(tom, endMessageViewer, '4', 'yes', 'z');
  expect(result).toMatch(/^Hire, 2 to 1\n/);
  expect(result).toMatch(/agreed on 3 of 5[\s\S]*Estimation: 2 of 4.*\(Ben 2, Eva 4\)/);
  expect(result).toMatch(/\*\*Ina\*\* \(observer\): no hire\. for practice$/m);
  expect(result).not.toMatch(/Ina 1/);
});

it('reveals scores without a missing interviewer only after a waiting period, and that interviewer then counts as an observer', async () => {
  const [, ben, eva] = (await gatherInThread('/mock start panel problem=payments', 'Ben', 'Eva')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  for (const user of [ben, eva]) await user.press('Join as interviewer');
  await ben.press('Start interview');
  const endMessageViewer = new TestUser(() => site, 'the thread');
  await ben.press('End interview');
  endMessageViewer.reply = ben.reply;
  now += 3_600_000;
  expect(await submitScores(ben, endMessageViewer, '3', 'yes', 'x')).toContain('From 2026-12-17 19:15 UTC');
  const waitingCard = getLiveCard(eva);
  await eva.press('Show debrief now');
  expectRejection(eva.reply, 'own scores');
  ben.reply = waitingCard;
  now += 14 * 60_000;
  await ben.press('Show debrief now');
  expectRejection(ben.reply, 'Eva', '2026-12-17 19:15 UTC');
  now += 60_000;
  for (const isRepeat of [false, true]) {
    ben.reply = waitingCard;
    expect(await ben.press('Show debrief now')).toMatch(/^Hire, 1 to 0\n/);
    expect(ben.reply?.private ?? false).toBe(isRepeat);
  }
  expect(await submitScores(eva, endMessageViewer, '1', 'no', 'late')).not.toMatch(/No hire/);
  expect(listDebriefs()).toEqual([]);
});

it('lets candidates rate the interview and score themselves privately, and adds missed points to their reviews', async () => {
  const [ana, ben] = (await gatherInThread('/mock start pair problem=payments', 'Ben')) as [
    TestUser,
    TestUser,
  ];
  await ben.press('Join as interviewer');
  await ben.press('Start interview');
  await ana.press('End interview');
  const endReply = ana.reply;
  await ana.press('More');
  ben.reply = ana.reply;
  await ben.press('4');
  expectRejection(ben.reply, 'someone else');
  expect(await ana.press('4')).toContain('4 out of 5');
  ana.reply = endReply;
  await ana.press('My scorecard');
  expect(ana.replyText).not.toContain('self-assessment:');
  const { fields } = ana.form('Self-assessment');
  await ana.fill('Self-assessment', Object.fromEntries(fields.map(({ name }) => [name, '3'])));
  expect(await ana.press('My scorecard')).toMatch(/Design: Not assessed \(self-assessment: 3\)/);
  expect(await submitScores(ben, { reply: endReply } as TestUser, '2', 'no', 'x')).not.toContain(
    'self-assessment:',
  );

  const { interviews, learners } = site.store;
  const { id } = await ana.learner();
  const [record] = await interviews.listByLearner(id, 1);
  expect(record).toMatchObject({ selfAssessment: { 0: 3 } });
  expect(JSON.stringify(await learners.exportData(id))).toContain('"stars":4');

  expect(await ana.runCommand('/review')).toContain('nothing to review yet');
  const question = site.learning.bank.filter({})[0]!.id;
  await interviews.applyUpdate(record!.id, 'a question that this bank has', ({ state, scorecard }) => ({
    // Only a solo interview has missed points.
    state: { ...state, format: undefined },
    scorecard: { ...scorecard!, nextSteps: [{ point: 'x', question }] },
    lines: [],
  }));
  expect(await ana.runCommand('/review')).not.toContain('nothing to review yet');
  await ana.press('I don’t know');
  expect((await site.store.cards.listByLearner(id)).map((card) => card.question)).toEqual([question]);
});

it('rotates roles between panels regardless of the order in which people join', async () => {
  const barRaisers = new Set<string | undefined>();
  for (const order of ['Ben Eva Tom', 'Tom Ben Eva', 'Eva Tom Ben']) {
    const [ana, ...panel] = await gatherInThread('/mock start panel problem=payments', ...order.split(' '));
    for (const user of panel) {
      now += 1000;
      await user.press('Join as interviewer');
    }
    barRaisers.add(/(\w+)\*\* is the bar raiser/.exec(await ana!.press('Start interview'))?.[1]);
    await ana!.press('End interview');
  }
  expect([...barRaisers].sort()).toEqual(['Ben', 'Eva', 'Tom']);
});

it('lets a late observer score every area but not end the interview or change roles', async () => {
  const [ana, ben, ina] = (await gatherInThread('/mock start pair problem=payments', 'Ben', 'Ina')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  await ben.press('Join as interviewer');
  await ben.press('Start interview');
  await ina.press('More');
  await ina.press('Join as observer');
  ina.reply = ana.reply;
  await ina.press('Join as interviewer');
  expectRejection(ina.reply, 'observer');
  ina.reply = ben.reply;
  await ina.press('End interview');
  expectRejection(ina.reply, 'timer');
  await ben.press('End interview');
  ina.reply = ben.reply;
  await ina.press('Score candidate');
  expect(ina.form('Enter ratings').fields).toHaveLength(5);
});
