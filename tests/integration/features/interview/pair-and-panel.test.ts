import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getTopic } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  getLiveCard,
  getProblem,
  getRequirement,
  skipToTopic,
  startTeamInterview,
  TeamMember,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, type TestUser } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';

let site: TestApp;
let now: number;
let messenger: FakePlatform;
beforeEach(async () => {
  now = Date.parse('2026-12-17T18:00:00Z');
  messenger = new FakePlatform(() => now);
  site = await createTestApp(
    'file::memory:',
    [mock],
    () => now,
    () => messenger,
  );
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** Ana starts an interview with the first few people as interviewers, and everyone looks at its first card. */
async function gatherInThread(
  problemId: string,
  interviewerCount: number,
  ...names: string[]
): Promise<TestUser[]> {
  const ana = new TeamMember(() => site, 'Ana');
  const others = names.map((name) => new TeamMember(() => site, name));
  await startTeamInterview(ana, problemId, ...others.slice(0, interviewerCount));
  for (const user of others) Object.assign(user, { thread: ana.thread, reply: ana.reply });
  return [ana, ...others];
}

const joinLate = (user: TestUser, role: string) =>
  user.sendEvent({ kind: 'press', action: `mock:join:1:${role}` });

async function endInterview(user: TestUser): Promise<void> {
  await user.press('End interview');
  await user.press('End now');
  user.reply = getLiveCard(user);
}

it("gives a pair's interviewer a guide that the candidate cannot see, while the bot stays silent", async () => {
  const [ana, ben, eva] = (await gatherInThread('ticket-sales', 1, 'Ben', 'Eva')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  await joinLate(ana, 'interviewer');
  expectRejection(ana.reply, 'candidate');
  expect(ben.replyText).toMatch(inOrder('@Ana @Ben', 'Ben', 'interviewing', 'Ana', 'what to ask'));
  const startReply = getLiveCard(ben)!;
  expect(toPlainText(startReply.blocks)).toMatch(inOrder('Requirements', '2026-12-17 18:05 UTC'));
  await joinLate(eva, 'interviewer');
  expectRejection(eva.reply, 'full');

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
  const guide = await ben.press('Interviewer guide');
  expect(ben.reply?.private).toBe(true);
  for (const line of [asked.point.text, missed.point.text, missed.answer]) expect(guide).toContain(line);
  expect(await ben.press('Facts')).toContain(getProblem('ticket-sales').factSheet.facts[0]!.answer);

  await ben.press('Next topic');
  expect(toPlainText(getLiveCard(ben)!.blocks)).toMatch(/^\*\*Estimation\*\*.*18:04 UTC/s);
  await endInterview(ben);
  await ben.press('My debrief');
  expectRejection(ben.reply, 'private to the candidate');
  expect(await ana.press('My debrief')).toContain('Practice next');
});

it('lets candidates rate the interview', async () => {
  const [ana, ben] = (await gatherInThread('payments', 1, 'Ben')) as [TestUser, TestUser];
  await endInterview(ana);

  await ana.press('More');
  ben.reply = ana.reply;
  await ben.press('4');
  expectRejection(ben.reply, 'someone else');
  expect(await ana.press('4')).toContain('4 out of 5');
  expect(JSON.stringify(await site.store.learners.exportData((await ana.learner()).id))).toContain(
    '"stars":4',
  );
});

it('gives a partner each question in private, and shows their ticks only in the candidate’s debrief', async () => {
  const [ana, ben, ina] = (await gatherInThread('url-shortener', 1, 'Ben', 'Ina')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  const { question, pushback, answer, points } = getTopic(getProblem('url-shortener'), 'codes');
  const secrets = [pushback!, answer!, ...points.map(({ text }) => text)];
  await joinLate(ina, 'observer');
  await skipToTopic(ana, 'hardest');
  ben.reply = ana.reply;
  await ben.press('Next topic');
  const guide = await ben.press('Full guide');
  for (const part of [question, ...secrets]) expect(guide).toContain(part);
  expect(ben.reply?.private).toBe(true);

  const postsBefore = JSON.stringify(messenger.posts);
  const tick = { kind: 'press', action: ben.buttons.find(({ label }) => label.startsWith('○'))!.action };
  for (const user of [ana, ina]) {
    await user.sendEvent(tick);
    expectRejection(user.reply, 'interviewers');
  }
  for (let press = 0; press < 2; press++) expect(await ben.sendEvent(tick)).toContain('[✓ 1.');
  expect([ben.reply?.private, JSON.stringify(messenger.posts)]).toEqual([true, postsBefore]);

  await ana.runCommand('/mock end');
  expect(await ana.press('My debrief')).not.toContain('You missed');
  await ana.sendEvent({ kind: 'press', action: 'mock:reassess:1:codes' });
  expect(await ana.press('Details')).toMatch(
    inOrder('by your interviewer and you', `✓ Made: ${points[0]!.term}`, `✗ Missed: ${points[1]!.term}`),
  );
  await ben.sendEvent({ kind: 'press', action: 'mock:transcript:1' });
  for (const secret of [...secrets, 'Assessed by'])
    expect(JSON.stringify(messenger.posts) + ben.file('.txt')).not.toContain(secret);
});

it('lets a late observer neither end the interview nor change roles', async () => {
  const [ana, ben, ina] = (await gatherInThread('payments', 1, 'Ben', 'Ina')) as [
    TestUser,
    TestUser,
    TestUser,
  ];
  await ina.press('More');
  await ina.press('Join as observer');
  ina.reply = ana.reply;
  await joinLate(ina, 'interviewer');
  expectRejection(ina.reply, 'observer');
  ina.reply = ben.reply;
  await ina.press('End interview');
  expectRejection(ina.reply, 'timer');
});
