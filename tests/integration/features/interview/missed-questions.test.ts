import { afterEach, beforeEach, expect, it } from 'vitest';
import mock from '../../../../src/features/interview/commands/index.ts';
import { listQuestionResults } from '../../../../src/features/interview/debrief/results.ts';
import { getTopic } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  createInterviewState,
  updateDiscussion,
} from '../../../../src/features/interview/running/interview.ts';
import {
  listPointResults,
  recordOwnTicks,
  recordPeerTick,
} from '../../../../src/features/interview/running/ticks.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import {
  getProblem,
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const problem = getProblem('stock-exchange');

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  let now = 1_800_000_000_000;
  site = await createTestApp('file::memory:', [mock, quiz, review], () => now++);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

it.each([
  ['clarify', 'bring out these requirements'],
  ['estimate', '50 GB per day'],
  ['hardest', Object.values(problem.rubric.agenda.deepDives)[0]!.answer],
  ['design-review', getTopic(problem, 'design-review').answer!],
  ['follow-up', getTopic(problem, 'follow-up').answer!],
  ['operations', getTopic(problem, 'operations').answer!],
])('brings back a missed %s question in /review', async (topic, answer) => {
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, topic);
  // Quorum checks the estimates itself, so nobody has to tick them.
  if (topic === 'estimate') await ana.fill('Enter my figures', { figure0: '3' });
  await ana.runCommand('/mock end');
  if (topic !== 'estimate') await ana.sendEvent({ kind: 'press', action: `mock:reassess:1:${topic}` });
  expect(await ana.runCommand('/review')).toContain(getTopic(problem, topic).question);
  expect(await ana.fill('Answer', { words: 'I am still not sure about it.' })).toContain(answer);
});

it('brings back a question with a single minor point missed', () => {
  const auction = getProblem('online-auction');
  const start = createInterviewState(
    { problem: auction.id, level: 4, interviewer: { kind: 'quorum' }, deepDives: [] },
    0,
  );
  const state = recordOwnTicks(start, auction, 'failure', [getTopic(auction, 'failure').points[0]!.id]);
  expect(listQuestionResults(state, auction)).toMatchObject([{ isRecalled: false }]);
});

it('never calls a verified figure missed, even if its point has another figure', () => {
  const assess = (...names: string[]) => {
    const start = createInterviewState(
      { problem: problem.id, level: 4, interviewer: { kind: 'pair', cardPosts: {} }, deepDives: [] },
      0,
    );
    const estimates = names.map((name) => ({ name, outcome: 'right' as const }));
    return recordOwnTicks({ ...start, estimates }, problem, 'estimate', ['busiest-book']);
  };
  const partial = assess('storage per day', 'average message rate');
  expect(
    listPointResults(partial, problem)
      .filter(({ outcome }) => outcome === 'missed')
      .map(({ point }) => point.term),
  ).toEqual(['peak message rate']);
  expect(listQuestionResults(partial, problem)).toMatchObject([{ isRecalled: false }]);
  const whole = assess('storage per day', 'average message rate', 'peak message rate');
  expect(listPointResults(whole, problem).filter(({ outcome }) => outcome === 'missed')).toEqual([]);
  expect(listQuestionResults(whole, problem)).toMatchObject([{ isRecalled: true }]);
});

it('neither misses nor recalls what a partner left open, until they or the candidate say', () => {
  const topic = 'design';
  const start = createInterviewState(
    { problem: problem.id, level: 5, interviewer: { kind: 'pair', cardPosts: {} }, deepDives: [] },
    0,
  );
  const { points } = getTopic(problem, topic);
  const index = points.length - 1;
  const ticked = recordPeerTick(updateDiscussion(start, {}, topic), problem, { topic, index, isHeard: true });
  const rest = points.slice(0, index).map(({ id }) => id);
  expect(listQuestionResults(ticked, problem)).toEqual([]);
  const completed = recordOwnTicks(ticked, problem, topic, rest);
  expect(listQuestionResults(completed, problem)).toMatchObject([{ isRecalled: true }]);
  const overruled = recordPeerTick(completed, problem, { topic, isHeard: false });
  expect(listQuestionResults(overruled, problem)).toMatchObject([{ isRecalled: false, assessor: 'peer' }]);
});

it('brings back a colleague’s bug that was missed after the interview, without adding the topic', async () => {
  await startMockInterview(ana, problem.id);
  await ana.runCommand('/mock end');
  await ana.sendEvent({ kind: 'press', action: 'mock:reassess:1:design-review' });
  expect(await ana.runCommand('/review')).toContain('What goes wrong?');
  expect(Object.keys((await loadOwnInterview(ana)).state.discussions)).toEqual(['clarify']);
});

it('offers the nearest facts when the lookup misses, and tells one only when it is chosen', async () => {
  await startMockInterview(ana, 'distributed-cache');
  expect(await writeInThread(ana, 'Should entries time out on their own?')).toContain(
    'State your assumption.',
  );
  expect(await ana.press('Expiration')).toContain('Each caller chooses');
  expect((await loadOwnInterview(ana)).state.askedFacts).toEqual(['expiration']);
});

it('reads whatever comes through Ask as a question', async () => {
  await startMockInterview(ana, 'ad-clicks');
  await skipToTopic(ana, 'estimate');
  await ana.press('More');
  await ana.fill('Ask', { question: 'If someone double clicks an ad do we charge twice.' });
  expect((await loadOwnInterview(ana)).state.askedFacts).toContain('duplicates');
});
