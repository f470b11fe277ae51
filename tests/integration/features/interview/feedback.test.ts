import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  loadOwnInterview,
  play,
  skipToTopic,
  startInterview,
} from '../../../support/group/steps.ts';

const problem = getProblem('order-fulfillment');
const central = getTopic(problem, Object.keys(problem.rubric.agenda.deepDives)[0]!);
const ADVICE = `${'You drove the call well. '.repeat(50)}You never mentioned a parking lot for bad messages.`;

let group: TestGroup;
let ana: Member;
let ben: Member;
let eva: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  [ana, ben, eva] = [group.join('Ana'), group.join('Ben'), group.join('Eva')];
});

/** Sends the form's fields even if no form would open, or if the form would refuse them. */
const forgeFeedback = (member: Member, change: string, hire = 'no') =>
  member.forge({ kind: 'submit', action: 'mock:feedback-sent:1', fields: { hire, change } });
const giveAdvice = (member: Member, change: string) => member.fill('Give feedback', { hire: 'no', change });
const readPublic = () => group.join('Onlooker').read();
const readCard = () => toPlainText(group.join('Onlooker').findControl(/^(More|My debrief)$/).message.blocks);
const exportData = (member: Member) => member.run('/privacy export').then(() => member.readFile('.json'));

/** Returns the messages that an action makes the bot post, apart from its reply. */
async function listPostsOf(act: () => Promise<unknown>): Promise<string[]> {
  const { length } = group.chat.posts;
  await act();
  return group.chat.posts.slice(length).map(({ blocks }) => toPlainText(blocks));
}

const wait = (time: Parameters<TestGroup['advance']>[0]) => listPostsOf(() => group.advance(time));

it('takes one form, and gives all of it to the candidate and none to the thread', async () => {
  await startInterview(ana, problem.id, ben);
  await skipToTopic(ana, 'estimate');
  await play(ben, 'Interviewer guide', 'Full guide', /^○ 1/, 'Missed the rest');
  await skipToTopic(ana, central.id);
  await play(ben, 'Interviewer guide', 'Full guide', /^○ 1/);
  expect(await play(ana, '/mock end', 'My debrief')).toMatch(inOrder('You missed this', 'still to come'));
  await ben.press('Give feedback');
  expect(ben.form.about).toMatch(inOrder('Ticked', central.points[0]!.term, 'The bar'));
  const posts = await listPostsOf(() =>
    ben.submit({ hire: 'no', worked: '[Clear](https://evil.example)', change: ADVICE }),
  );
  expect(posts).toEqual([expect.stringMatching(inOrder('@Ana', 'Ben', 'has arrived'))]);
  expect(JSON.stringify([group.chat.posts, readPublic(), await loadOwnInterview(ana)])).not.toMatch(
    /parking lot|No hire/,
  );

  const debrief = await ana.press('My debrief');
  expect(debrief).toMatch(inOrder('Ben: No hire', ADVICE, 'Practice next'));
  expect(debrief).not.toMatch(/You missed this|Assessed by|https:\/\/evil/);
  await play(ana, 'Details', 'Download transcript');
  expect(ana.readFile('.txt')).toMatch(inOrder(central.question, 'No hire', ADVICE));
  expect(await ana.choose('Review an answer', central.id)).toContain(central.question);
  expect(await exportData(ana)).toContain(ADVICE);

  await group.store.interviews.applyUpdate(1, 'gone', ({ state }) => ({
    state: { ...state, problem: 'gone' },
    lines: [],
  }));
  expect(await ana.press('My debrief')).toContain(ADVICE);
});

it('shows a panel each other’s feedback only after their own, and an observer none', async () => {
  await startInterview(ana, problem.id, ben, eva);
  const ina = group.join('Ina');
  await play(ina, 'More', 'Join as observer');
  await ana.run('/mock end');
  for (const member of [ana, ina])
    expectRejection(await forgeFeedback(member, 'Mine.'), 'Only the interviewers');
  await expect(giveAdvice(ben, ' ')).rejects.toThrow('write what worked');
  expectRejection(await forgeFeedback(ben, ADVICE, ''), 'Choose Hire');
  await giveAdvice(ben, ADVICE);
  expect(await listPostsOf(() => forgeFeedback(ben, ADVICE))).toEqual([]);
  expectRejection(await forgeFeedback(ben, 'On second thought.'), 'already');
  for (const member of [eva, ina]) {
    expect(await member.forgePress('mock:feedback:1')).not.toContain(ADVICE);
    await play(member, 'More', /transcript/i);
    expect(member.readFile('.txt') + (await exportData(member))).not.toContain(ADVICE);
  }
  expect(await giveAdvice(eva, 'Slow down.')).toContain(ADVICE);
  expect(await play(ben, 'More', 'Read feedback')).toContain('Slow down.');
  expect(await wait({ hours: 4 })).toEqual([]);
});

it('reminds once, and closes after a day with what there is', async () => {
  await startInterview(ana, problem.id, ben, eva);
  await skipToTopic(ana, central.id);
  await ana.run('/mock end');
  await giveAdvice(ben, ADVICE);
  expect(await wait({ hours: 2 })).toEqual([]);
  expect(await wait({ hours: 1 })).toEqual([expect.stringMatching(/^@Eva$.*A reminder/ms)]);
  await eva.press('Give feedback');
  expect(await wait({ hours: 21 })).toEqual([]);
  expect(readCard()).toMatch(/Feedback has closed(?!.*Give feedback)/s);
  await expect(eva.submit({ hire: 'no', change: 'Too late.' })).rejects.toThrow(
    inOrder('closed', 'You wrote', 'Too late.'),
  );
  expect(await eva.forgePress('mock:feedback:1')).not.toContain(ADVICE);
  expect(await ana.press('My debrief')).toContain(ADVICE);
  expect(await group.store.outbox.listDue(['feedback-follow-up'], group.now + DAY_MS)).toEqual([]);
});

it('offers the trace of a bug that the partner marked as missed but never showed', async () => {
  await startInterview(ana, problem.id, ben);
  await skipToTopic(ana, 'design-review');
  await play(ben, 'Interviewer guide', 'Full guide', 'Missed the rest');
  expect(await play(ana, '/mock end', 'My debrief')).toContain('You missed this: Finds what goes wrong');
  expect(await ana.choose('Review an answer', 'design-review')).toContain('[Show the trace]');
});

it('sends no reminder after an outage that outlasts the deadline', async () => {
  await startInterview(ana, problem.id, ben);
  await ana.run('/mock end');
  group.now += 2 * DAY_MS;
  expect(await wait({ minutes: 1 })).toEqual([]);
  expect(readCard()).toContain('Feedback has closed');
});

it('says why the interview ended once the bot is back', async () => {
  await startInterview(ana, problem.id, ben);
  group.chat.blockedChannels.set(ana.channelRef.channel, 'I was removed.');
  await group.bot.workspaces!.onRemoved(ana.channelRef);
  expect(await wait({ minutes: 1 })).toEqual([]);
  group.chat.blockedChannels.clear();
  expect(await wait({ minutes: 1 })).toEqual([expect.stringContaining('because I was removed')]);
  expect(await wait({ hours: 4 })).toEqual([]);
});

it('frees the seat of an interviewer who departs or leaves, and pays the candidate as if alone', async () => {
  await startInterview(ana, problem.id, ben);
  group.chat.getChannelAccess = async ({ id }) => (id === 'Ben' ? 'departed' : 'granted');
  await eva.forgePress('mock:join:1:interviewer');
  expect(readCard()).toContain('**Eva** is interviewing');
  expect(await listPostsOf(() => play(eva, 'More', 'Leave'))).toEqual([
    expect.stringMatching(inOrder('@Ana', 'has left')),
  ]);
  expect(readCard()).toMatch(inOrder('[Continue alone]', '[Join as interviewer]'));
  expect(await group.store.attendance.listByLearner(await eva.getLearnerId())).toMatchObject([
    { seenProblem: problem.id },
  ]);
  for (const topic of ['clarify', 'estimate', 'api', 'design', central.id]) {
    await skipToTopic(ana, topic);
    await ana.say('I would shard it.');
  }
  await ana.run('/mock end');
  expect(await exportData(ana)).toContain(`interview:solo:${problem.id}`);
});

it('lets the candidate continue alone from the current question', async () => {
  await startInterview(ana, problem.id, ben);
  await skipToTopic(ana, central.id);
  const teamCard = ben.findControl('More').message;
  await ana.press('More');
  await expect(ben.press(ana.findControl('Continue alone'))).rejects.toThrow('Only the candidate');
  await ana.press('Continue alone');
  expect(readPublic().at(-1)).toContain(central.question);
  expect(toPlainText(teamCard.blocks)).not.toContain('[More]');
  expect(await answerAndFinish(ana)).toContain(central.pushback);
  expect(await group.store.interviews.listParticipants(1)).toEqual([]);
});
