import { expect, it } from 'vitest';
import { listQuestionResults } from '../../../../src/features/interview/flows/deep-dive-results.ts';
import { getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { createInterviewState, updateDiscussion } from '../../../../src/features/interview/rules/design.ts';
import {
  listPointResults,
  recordOwnTicks,
  recordPeerTick,
} from '../../../../src/features/interview/rules/point-results.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, skipToTopic, startInterview } from '../../../support/group/steps.ts';

const problem = getProblem('stock-exchange');

let group: TestGroup;

async function startAlone(problemId: string): Promise<Member> {
  group = await openSampleGroup();
  const ana = group.join('Ana');
  await startInterview(ana, problemId);
  return ana;
}

/** Says in the debrief that they made none of a topic's points. */
async function admitMiss(candidate: Member, topic: string): Promise<void> {
  await candidate.press('My debrief');
  await candidate.choose('Review an answer', topic);
  if (topic === 'design-review') await candidate.press('Show the trace');
  await candidate.press('None of these');
}

it.each([
  ['clarify', 'bring out these requirements'],
  ['estimate', '50 GB per day'],
  ['hardest', Object.values(problem.rubric.agenda.deepDives)[0]!.answer],
  ['design-review', getTopic(problem, 'design-review').answer!],
  ['follow-up', getTopic(problem, 'follow-up').answer!],
  ['operations', getTopic(problem, 'operations').answer!],
])('brings back a missed %s question in /review', async (topic, answer) => {
  const ana = await startAlone(problem.id);
  await skipToTopic(ana, topic === 'follow-up' ? 'design-review' : topic);
  if (topic === 'follow-up') await ana.press('More').then(() => ana.choose('Go to a topic', topic));
  // Quorum checks the estimates itself, so nobody has to tick them.
  if (topic === 'estimate') await ana.fill('Enter my figures', { figure0: '3' });
  await ana.run('/mock end');
  if (topic !== 'estimate') await admitMiss(ana, topic);
  await group.advance({ days: 1 });
  expect(await ana.run('/review')).toContain(getTopic(problem, topic).question);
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

it('offers the nearest facts when the lookup misses, and tells one only when it is chosen', async () => {
  const ana = await startAlone('distributed-cache');
  expect(await ana.say('Should entries time out on their own?')).toContain('State your assumption.');
  expect(await ana.press('Expiration')).toContain('Each caller chooses');
  expect((await loadOwnInterview(ana)).state.askedFacts).toEqual(['expiration']);
});

it('reads whatever comes through Ask as a question', async () => {
  const ana = await startAlone('ad-clicks');
  await skipToTopic(ana, 'estimate');
  await ana.press('More');
  await ana.fill('Ask', { question: 'If someone double clicks an ad do we charge twice.' });
  expect((await loadOwnInterview(ana)).state.askedFacts).toContain('duplicates');
});
