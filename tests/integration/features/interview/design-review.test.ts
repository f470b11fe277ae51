import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { mockInterviewActions } from '../../../../src/features/interview/actions.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getTopic } from '../../../../src/features/interview/preparation/agenda.ts';
import {
  answerAndFinish,
  getProblem,
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  startTeamInterview,
  TeamMember,
  VAGUE_ANSWER,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import {
  createFakeInterviewerModel,
  type ScriptedTurn,
  startScriptedModelServer,
} from '../../../support/models/llm-server.ts';

const NOW = 1_800_000_000_000;
const TRACE = 'The judge ran your colleague’s design';
const problem = getProblem('payments');
const review = getTopic(problem, 'design-review');

let site: TestApp;
let messenger: FakePlatform;
let ana: TestUser;
beforeEach(async () => {
  messenger = new FakePlatform(() => NOW);
  site = await createTestApp(
    'file::memory:',
    [mock],
    () => NOW,
    () => messenger,
  );
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

async function openDebrief(): Promise<void> {
  await skipToTopic(ana, 'operations');
  await ana.press('Finish');
  await ana.press('My debrief');
}

it('holds the trace until Done, stores no submission, and then changes a requirement', async () => {
  await startMockInterview(ana, problem.id);
  expect(await skipToTopic(ana, review.id)).toContain(review.question);
  await ana.press('More');
  expect(await ana.press('Hint')).toContain(review.hint);
  expect(await writeInThread(ana, VAGUE_ANSWER)).not.toContain(TRACE);
  expect(await ana.press('Done')).toMatch(inOrder(TRACE, 'crashes', VAGUE_ANSWER, 'A strong answer'));
  expect(ana.reply?.blocks.map(({ kind }) => kind)).toContain('image');
  expect(ana.replyText).not.toMatch(/Next topic|insert into/);
  expect(await site.store.designSubmissions.listProgress((await ana.learner()).id)).toEqual([]);

  expect(await ana.press('None of these')).toContain(problem.rubric.followUp);
  expect(await answerAndFinish(ana)).toContain(getTopic(problem, 'follow-up').answer);
});

it('offers a skipped review in the debrief, but not during an interview on that problem', async () => {
  await startMockInterview(ana, 'stock-exchange');
  const action = mockInterviewActions.colleague.id({
    interviewId: (await loadOwnInterview(ana)).id,
    view: 'trace',
  });
  await skipToTopic(ana, review.id);
  expect(await ana.press('Next topic')).not.toContain(TRACE);
  const { reply } = ana;
  expect(await ana.sendEvent({ kind: 'press', action })).not.toContain(TRACE);
  ana.reply = reply;
  await openDebrief();
  expect(await ana.choose('Review an answer', 'design-review')).toContain('What goes wrong?');
  expect(await ana.press('Show the trace')).toMatch(inOrder(TRACE, 'lock time', 'A strong answer'));

  await startMockInterview(ana, 'stock-exchange');
  expect(await ana.sendEvent({ kind: 'press', action })).toContain('being interviewed');
});

it('gives a partner the answer, and posts the trace once when they choose', async () => {
  const [cy, ben] = [new TeamMember(() => site, 'Cy'), new TeamMember(() => site, 'Ben')];
  await startTeamInterview(cy, problem.id, ben);
  await skipToTopic(cy, review.id);
  expect(await ben.press('Interviewer guide')).toContain(review.answer);
  const readThread = () => messenger.posts.map(({ reply }) => toPlainText(reply.blocks)).join('\n');
  expect(readThread()).toContain(review.question);
  expect(readThread()).not.toContain(review.answer);
  const { action } = ben.button('Post the trace and answer');
  await cy.sendEvent({ kind: 'press', action });
  expect(readThread()).not.toContain(TRACE);
  await ben.sendEvent({ kind: 'press', action });
  await ben.sendEvent({ kind: 'press', action });
  expect(readThread().split(TRACE)).toHaveLength(2);
  expect(readThread()).toContain(review.answer);
});

it('presents the design for a model, and shows the trace when the model moves on', async () => {
  const script: ScriptedTurn[] = [{ next_question: {} }, 'Go on.', { next_question: {} }, 'Right.'];
  const server = await startScriptedModelServer(() => script.shift() ?? 500);
  onTestFinished(server.close);
  Object.assign(site.services, { interviewerModel: createFakeInterviewerModel(server) });
  await startMockInterview(ana, problem.id);
  await skipToTopic(ana, 'double-charge');
  expect(await writeInThread(ana, VAGUE_ANSWER)).toContain(review.question);
  expect(await writeInThread(ana, 'Let me think.')).not.toContain(TRACE);
  expect(JSON.stringify(server.requests[0])).toContain(review.answer);
  expect(await writeInThread(ana, VAGUE_ANSWER)).toMatch(inOrder(TRACE, 'Right.'));
});
