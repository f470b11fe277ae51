import { toPlainText } from '../../../../src/chat/index.ts';
/** Choosing an interview's subject, and interviews on one that the catalog lacks. */

import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { drawProblem } from '../../../../src/features/interview/flows/choose-problem.ts';
import {
  createOwnQuestion,
  NO_VETTED_ANSWER_TEXT,
} from '../../../../src/features/interview/views/general-problems.ts';
import { readMarkdown } from '../../../support/app/typed-text.ts';
import { listControls } from '../../../support/group/chat.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  eraseData,
  loadOwnInterview,
  play,
  startInterview,
} from '../../../support/group/steps.ts';
import { findOwnProblemId, LOCKER_PROBLEM } from '../../../support/judge/own-problems.ts';
import { connectScriptedModel } from '../../../support/models/llm-server.ts';
import { connectMcpClient, getResultText } from '../../../support/platforms/mcp-client.ts';

const QUESTION = 'Design online chess';
let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});

it.each([
  ['inventory management system', { round: 'design', problem: 'inventory' }, 0],
  ['food delivery platform 4 with @Ben', { problem: 'food-delivery', level: 4 }, 1],
  ['problem=chat application with <@1>', { problem: 'chat' }, 1],
  ['with @Ben', { round: 'design' }, 1],
  ['amazon locker', { round: 'design', problem: 'amazon-locker' }, 0],
  ['amazon wish list', { round: 'design', question: 'amazon wish list' }, 0],
  ['round=amazon wish list', { round: 'amazon', question: 'wish list' }, 0],
  ['amazon round chat', { round: 'amazon', problem: 'chat' }, 0],
  ['amazon chat', { round: 'amazon', problem: 'chat' }, 0],
  ['round=amazon problem=locker', { round: 'amazon', problem: 'amazon-locker' }, 0],
  ['my current project', { problem: 'past-project' }, 0],
  ['top 5 songs level=5 @Ben', { question: 'top 5 songs', isUndecided: true, level: 5 }, 1],
  [`question=${QUESTION} with @Ben`, { question: QUESTION }, 1],
])('reads /mock start %s', async (options, setup, seatCount) => {
  for (const id of ['Ben', '1']) group.join(id);
  await ana.run(`/mock start ${options}`);
  expect(await group.store.lobbies.get(1)).toMatchObject({ setup, interviewers: { length: seatCount } });
});

it('offers the nearest problems as buttons, and takes a question from a form', async () => {
  ana = ana.openDirectMessages();
  expect(await ana.run('/mock start tiket sales')).not.toContain('[Start]');
  expect(await ana.press('Ticket sales (Ticketmaster)')).toContain('[Start]');
  await ana.press('More');
  expect(await ana.fill('Use my question', { question: 'Design [this](https://example.com)' })).toContain(
    NO_VETTED_ANSWER_TEXT,
  );
  expect(ana.replyText).not.toContain('https://');
  expect(await play(ana, 'More', 'My past project')).toContain('confidential details');
  expect((await group.store.lobbies.get(1))?.setup.question).toBeUndefined();
});

it('says so when it shortens a question', () => {
  const { question = '' } = createOwnQuestion('Design chess. '.repeat(100));
  expect(question).toContain('the rest is left out');
  expect(question.length).toBeLessThanOrEqual(1000);
});

it('asks one of the candidate’s own judge problems, and nobody else’s', async () => {
  const id = findOwnProblemId(await ana.run(`/design problem\n${LOCKER_PROBLEM}`));
  expect(await group.join('Eva').run(`/mock start ${id}`)).not.toMatch(/marzipan/i);
  for (const name of [id, 'marzipan lockers']) {
    expect(await startInterview(ana, name)).toContain('A locker has one marzipan renter.');
    await ana.run('/mock end');
  }
});

it.each([
  [`question=${QUESTION}`, /online chess.*no vetted answer.*ten times.*do without/s],
  [
    'my past project',
    /confidential details.*no vetted answer.*important decision.*alternatives.*What failed.*results/s,
  ],
])('leads a candidate alone through %s', async (options, expected) => {
  const shown = [await startInterview(ana, `${options} level=3`)];
  await ana.press('More');
  expect(await ana.fill('Ask', { question: 'How many users?' })).toContain('State your assumption');
  const offers = (wanted: string) =>
    listControls(ana.messages.findLast(({ onlyFor }) => !onlyFor)!).some(({ label }) => label === wanted);
  while (!offers('My debrief') && shown.length < 50) {
    if (offers('Done')) shown.push(await answerAndFinish(ana));
    else shown.push(await (offers('None of these') ? ana.say('2') : ana.press('Next topic')));
  }
  expect(shown.join('\n')).toMatch(expected);
  expect(shown.join('\n')).not.toMatch(/strong (answer|one)|common claims|Enter my figures|Write it down/);
  const record = await loadOwnInterview(ana);
  expect(await group.store.attendance.listByLearner(record.learner)).toMatchObject([{ countedAs: 'solo' }]);
  expect(record.state.discussions.estimate?.assessment?.made).toHaveLength(1);
  expect(await ana.press('My debrief')).toContain(NO_VETTED_ANSWER_TEXT);
  expect(await ana.press('Details')).not.toMatch(/Model answer|quiz|Retry/);
  expect(ana.replyText).toMatch(/The bar at this level:\W+(Agrees on a scope|Owned a component)/);
});

it('lets a partner prepare and lead the candidate’s question', async () => {
  const ben = group.join('Ben');
  await ana.run('/mock start online chess with @Ben');
  await ana.press(/my question/);
  expect(await ben.press('Prep sheet')).toContain(NO_VETTED_ANSWER_TEXT);
  await ana.press('Start');
  const guides = [await ben.press('Interviewer guide')];
  for (let i = 0; i < 10; i++) guides.push(await ben.press(/^(Next topic|Finish)$/));
  expect(guides.join('\n')).toMatch(/ten times.*do without.*Give feedback/s);
  expect((await group.store.interviews.get(1))?.state).toMatchObject({
    question: 'online chess',
    interviewer: { kind: 'pair' },
    clock: { status: 'over' },
  });
});

it('gives a model the question only as the user’s data', async () => {
  const server = await connectScriptedModel(group, () => 'Who plays?');
  await startInterview(ana, `question=${QUESTION}`);
  expect(await ana.fill('Answer', { words: 'Let me start with the scope.' })).toContain('Who plays?');
  const listRoles = (words: string) =>
    server.requests[0]!.messages.filter((one) => JSON.stringify(one).includes(words)).map(({ role }) => role);
  expect(listRoles(QUESTION)).toEqual(['user']);
  expect(listRoles('no vetted answer')).toEqual(['system']);
  expect(JSON.stringify((await group.store.learners.exportData(1)).interviews)).toContain(QUESTION);
});

it('lets an assistant carry a question through an Amazon round', async () => {
  const client = await connectMcpClient(group.bot);
  onTestFinished(client.adapter.close);
  const call = async (args: Record<string, unknown>) => getResultText(await client.call('interviewer', args));
  expect(await call({ action: 'start', problem: 'flight booking' })).toMatch(/hotel-booking.*`question`/);
  await call({ action: 'start_amazon', question: QUESTION });
  for (let i = 0; i < 2; i++) await call({ action: 'continue_behavioral', move: 'next' });
  expect(await call({ action: 'resume' })).toContain(JSON.stringify({ question: QUESTION }));
});

it('draws the preferred problem, then any unseen one, and then the one seen longest ago', async () => {
  const id = await ana.getLearnerId();
  const draw = () => drawProblem(id, 3, group.services, { scope: 'none', preferredId: 'autocomplete' });
  const see = (problem: string, at: number) =>
    group.store.designSubmissions.recordAnswerView(id, { problem, followUp: 0 }, at);
  expect(await draw()).toEqual({ problem: 'autocomplete' });
  for (const problem of getProblemCatalog().problems)
    if (problem.id !== 'sessions') await see(problem.id, group.now);
  expect(await draw()).toEqual({ problem: 'sessions' });
  await see('sessions', group.now - 9 * DAY_MS);
  expect(await draw()).toEqual({ problem: 'sessions', seenAt: group.now - 9 * DAY_MS });
  expect(await ana.run('/mock start')).toContain('longest ago (9 days)');
});

it.each([
  'Design a store for 3*4*5 shards keyed by __id__',
  'Design a cache with p99 < 5 ms at > 1M QPS',
  'Design a "hot" key’s store with n=3 by 9 am',
  'How would you crawl https://example.com?',
])('shows the question “%s” as typed, on its card and in its interview', async (question) => {
  const ending = question.endsWith('?') ? '' : '.';
  expect(readMarkdown(await ana.run(`/mock start question=${question} level=4`))).toContain(question);
  const opening = readMarkdown(await ana.press('Start'));
  expect(opening).toContain(`The question is: ${question}\n`);
  expect(opening).toContain(`: ${question}${ending} It is in progress`);
  await play(ana, '/mock end', 'My debrief', 'Details', 'Download transcript');
  expect(ana.readFile('.txt')).toContain(`The question is: ${question}`);
  expect(ana.messages.map(({ threadTitle }) => threadTitle).join()).toContain(question);
});

it('takes a candidate’s own question out of a team’s thread when they erase their data', async () => {
  const ben = group.join('Ben');
  await ana.run('/mock start question=Design the zebra ledger');
  await ben.press('Join');
  await ana.press('Start');
  await play(ben, 'Interviewer guide', 'Next topic');
  const readThread = () =>
    ben.messages
      .filter(({ channelRef, onlyFor }) => channelRef.thread && !onlyFor)
      .map(({ blocks }) => toPlainText(blocks))
      .join();
  expect(readThread()).toContain('zebra');
  await eraseData(ana);
  expect(readThread()).not.toContain('zebra');
});
