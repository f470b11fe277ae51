import { DAY_MS, HOUR_MS, MINUTE_MS } from '@quorum/util';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getTopic } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  answerAndFinish,
  getLiveCard,
  getProblem,
  loadOwnInterview,
  skipToTopic,
  startTeamInterview,
  TeamMember,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, type TestUser } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';

const problem = getProblem('order-fulfillment');
const central = getTopic(problem, Object.keys(problem.rubric.agenda.deepDives)[0]!);
const ADVICE = `${'You drove the call well. '.repeat(50)}You never mentioned a parking lot for bad messages.`;

let site: TestApp;
let now: number;
let messenger: FakePlatform;
let ana: TestUser;
let ben: TestUser;
let eva: TestUser;
beforeEach(async () => {
  now = Date.parse('2026-12-17T18:00:00Z');
  messenger = new FakePlatform(() => now);
  site = await createTestApp(
    'file::memory:',
    [mock],
    () => now,
    () => messenger,
  );
  ana = new TeamMember(() => site, 'Ana');
  ben = new TeamMember(() => site, 'Ben');
  eva = new TeamMember(() => site, 'Eva');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const press = (user: TestUser, action: string) => user.sendEvent({ kind: 'press', action: `mock:${action}` });
const send = (user: TestUser, change: string, hire = 'no') =>
  user.sendEvent({ kind: 'submit', action: 'mock:feedback-sent:1', fields: { hire, change } });
const readCard = () => toPlainText(getLiveCard(ana)!.blocks);
const exportData = async (user: TestUser) =>
  JSON.stringify(await site.store.learners.exportData((await user.learner()).id));

async function readTranscript(user: TestUser) {
  await press(user, 'transcript:1');
  return user.file('.txt');
}

/** Returns the new messages that an action causes, apart from its reply. */
async function listPostsOf(act: () => unknown): Promise<string[]> {
  const count = messenger.posts.length;
  await act();
  return messenger.posts.slice(count).map(({ reply }) => toPlainText(reply.blocks));
}

function wait(ms: number): Promise<string[]> {
  now += ms;
  return listPostsOf(() => mock.onTick?.(site.services));
}

it('takes one form, and gives all of it to the candidate and none to the thread', async () => {
  await startTeamInterview(ana, problem.id, ben);
  await skipToTopic(ana, central.id);
  for (const topic of ['estimate', central.id]) await press(ben, `tick:1:${topic}:on:0`);
  await press(ben, 'tick:1:estimate:off');
  await ana.runCommand('/mock end');
  expect(await press(ana, 'card:1')).toMatch(inOrder('This wasn’t ticked', 'still to come'));
  await ben.press('Give feedback');
  expect(ben.form('Give feedback').about).toMatch(inOrder('Ticked', central.points[0]!.term, 'The bar'));
  const posts = await listPostsOf(() =>
    ben.fill('Give feedback', { hire: 'no', worked: '[Clear](https://evil.example)', change: ADVICE }),
  );
  expect(posts).toEqual([expect.stringMatching(inOrder('@Ana', 'Ben', 'has arrived'))]);
  expect(JSON.stringify([messenger.posts, await loadOwnInterview(ana)])).not.toMatch(/parking lot|No hire/);

  const debrief = await ana.press('My debrief');
  expect(debrief).toMatch(inOrder('Ben: No hire', ADVICE, 'Practice next'));
  expect(debrief).not.toMatch(/wasn’t ticked|Assessed by/);
  expect(debrief).not.toContain('https://evil');
  expect(await ana.choose('Review an answer', central.id)).toContain(central.question);
  expect(await readTranscript(ana)).toMatch(inOrder(central.question, 'No hire', ADVICE));
  expect(await exportData(ana)).toContain(ADVICE);

  await site.store.interviews.applyUpdate(1, 'gone', ({ state }) => ({
    state: { ...state, problem: 'gone' },
    lines: [],
  }));
  expect(await press(ana, 'card:1')).toContain(ADVICE);
});

it('shows a panel each other’s feedback only after their own, and an observer none', async () => {
  await startTeamInterview(ana, problem.id, ben, eva);
  const ina = new TeamMember(() => site, 'Ina');
  await press(ina, 'join:1:observer');
  await ana.runCommand('/mock end');
  for (const user of [ana, ina]) expect(await send(user, 'Mine.')).toContain('Only the interviewers');
  expect(await send(ben, ' ')).toContain('write what worked');
  expect(await send(ben, ADVICE, '')).toContain('Choose Hire');
  await send(ben, ADVICE);
  expect(await listPostsOf(() => send(ben, ADVICE))).toEqual([]);
  expect(await send(ben, 'On second thought.')).toContain('already');
  for (const user of [eva, ina])
    expect(
      [await press(user, 'feedback:1'), await readTranscript(user), await exportData(user)].join(),
    ).not.toContain(ADVICE);
  expect(await send(eva, 'Slow down.')).toContain(ADVICE);
  await press(ben, 'more:1');
  expect(await ben.press('Read feedback')).toContain('Slow down.');
  expect(await wait(4 * HOUR_MS)).toEqual([]);
});

it('reminds once, and closes after a day with what there is', async () => {
  await startTeamInterview(ana, problem.id, ben, eva);
  await skipToTopic(ana, central.id);
  await ana.runCommand('/mock end');
  await send(ben, ADVICE);
  expect(await wait(2 * HOUR_MS)).toEqual([]);
  expect(await wait(HOUR_MS)).toEqual([expect.stringMatching(/^@Eva$.*A reminder/ms)]);
  for (const hours of [1, 20]) expect(await wait(hours * HOUR_MS)).toEqual([]);
  expect(readCard()).toMatch(/Feedback has closed(?!.*Give feedback)/s);
  expect(await send(eva, 'Too late.')).toMatch(inOrder('closed', 'You wrote', 'Too late.'));
  expect(await press(eva, 'feedback:1')).not.toContain(ADVICE);
  expect(await ana.press('My debrief')).toContain(ADVICE);
  expect(await site.store.interviews.listDueFollowUps(now + DAY_MS)).toEqual([]);
});

it('offers the trace of a bug that the partner marked as missed but never showed', async () => {
  await startTeamInterview(ana, problem.id, ben);
  await skipToTopic(ana, 'design-review');
  await press(ben, 'tick:1:design-review:off');
  await ana.runCommand('/mock end');
  expect(await press(ana, 'card:1')).toContain('You missed this: Finds what goes wrong');
  expect(await ana.choose('Review an answer', 'design-review')).toContain('[Show the trace]');
});

it('sends no reminder after the deadline', async () => {
  await startTeamInterview(ana, problem.id, ben);
  await ana.runCommand('/mock end');
  expect(await wait(2 * DAY_MS)).toEqual([]);
  expect(readCard()).toContain('Feedback has closed');
});

it('says why the interview ended once the bot is back', async () => {
  await startTeamInterview(ana, problem.id, ben);
  messenger.blockedChannels.set(ana.channel, 'I was removed.');
  await mock.onBotRemoved?.(() => true, site.services);
  expect(await wait(MINUTE_MS)).toEqual([]);
  messenger.blockedChannels.clear();
  expect(await wait(MINUTE_MS)).toEqual([expect.stringContaining('because I was removed')]);
  expect(await wait(4 * HOUR_MS)).toEqual([]);
});

it('frees the seat of an interviewer who departs or leaves, and pays the candidate as if alone', async () => {
  await startTeamInterview(ana, problem.id, ben);
  messenger.getChannelAccess = async ({ id }) => (id === 'Ben' ? 'departed' : 'granted');
  await press(eva, 'join:1:interviewer');
  expect(readCard()).toContain('**Eva** is interviewing');
  await eva.press('More');
  expect(await listPostsOf(() => eva.press('Leave'))).toEqual([
    expect.stringMatching(inOrder('@Ana', 'has left')),
  ]);
  expect(readCard()).toMatch(inOrder('[Continue alone]', '[Join as interviewer]'));
  expect(await site.store.attendance.listByLearner((await eva.learner()).id)).toMatchObject([
    { seenProblem: problem.id },
  ]);
  for (const topic of ['clarify', 'estimate', 'api', 'design', central.id]) {
    await skipToTopic(ana, topic);
    await writeInThread(ana, 'I would shard it.');
  }
  await ana.runCommand('/mock end');
  expect(await exportData(ana)).toContain(`interview:solo:${problem.id}`);
});

it('lets the candidate continue alone from the current question', async () => {
  await startTeamInterview(ana, problem.id, ben);
  await skipToTopic(ana, central.id);
  await press(ben, 'alone:1');
  expectRejection(ben.reply, 'Only the candidate');
  await ana.press('More');
  const posts = await listPostsOf(() => ana.press('Continue alone'));
  expect(posts.join() + ana.replyText).toContain(central.question);
  expect(readCard()).not.toContain('[More]');
  expect(await answerAndFinish(ana)).toContain(central.pushback);
  expect(await site.store.interviews.listParticipants(1)).toEqual([]);
});
