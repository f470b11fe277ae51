import { beforeEach, expect, it } from 'vitest';
import { chooseDeepDives, getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerAndFinish, play, skipToTopic, startInterview } from '../../../support/group/steps.ts';
import { connectScriptedModel, type ScriptedTurn } from '../../../support/models/llm-server.ts';

const TRACE = 'The judge ran your colleague’s design';
const problem = getProblem('payments');
const review = getTopic(problem, 'design-review');

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  ana = group.join('Ana');
});

it('holds the trace until Done, stores no submission, and then changes a requirement on request', async () => {
  await startInterview(ana, problem.id);
  expect(await skipToTopic(ana, review.id)).toContain(review.question);
  expect(await play(ana, 'More', 'Hint')).toContain(review.hint);
  await ana.say(VAGUE_ANSWER);
  expect(ana.read().join()).not.toContain(TRACE);
  expect(await ana.press('Done')).toMatch(inOrder(TRACE, 'crashes', VAGUE_ANSWER, 'A strong answer'));
  expect(ana.reply?.blocks.map(({ kind }) => kind)).toContain('image');
  expect(ana.replyText).not.toMatch(/Next topic|insert into/);
  expect(await group.store.designSubmissions.listProgress(await ana.getLearnerId())).toEqual([]);

  expect(await ana.press('None of these')).toContain(getTopic(problem, 'failure').question);
  await ana.press('More');
  expect(await ana.choose('Go to a topic', 'follow-up')).toContain(problem.rubric.followUp);
  expect(await answerAndFinish(ana)).toContain(getTopic(problem, 'follow-up').answer);
});

it('offers a skipped review in the debrief, but not during an interview on that problem', async () => {
  await startInterview(ana, 'stock-exchange');
  await skipToTopic(ana, review.id);
  await play(ana, 'More', 'Next topic');
  expect(await ana.forgePress('mock:colleague:1:trace')).toContain('after the interview');
  await skipToTopic(ana, 'operations');
  await play(ana, 'More', 'Finish', 'My debrief');
  expect(await ana.choose('Review an answer', review.id)).toContain('What goes wrong?');
  expect(ana.read().join()).not.toContain(TRACE);
  const showTrace = ana.findControl('Show the trace');
  expect(await ana.press(showTrace)).toMatch(inOrder(TRACE, 'lock time', 'A strong answer'));

  await startInterview(ana, 'stock-exchange');
  await expect(ana.press(showTrace)).rejects.toThrow('being interviewed');
});

it('gives a partner the answer, and posts the trace once when they choose', async () => {
  const ben = group.join('Ben');
  await startInterview(ana, problem.id, ben);
  await skipToTopic(ana, review.id);
  expect(await ben.press('Interviewer guide')).toContain(review.answer);
  const readThread = () => ana.read().join('\n');
  expect(readThread()).toContain(review.question);
  const postTrace = ben.findControl('Post the trace and answer');
  await expect(ana.press(postTrace)).rejects.toThrow('interviewers');
  for (const secret of [TRACE, review.answer]) expect(readThread()).not.toContain(secret);
  await ben.press(postTrace);
  await ben.press(postTrace);
  expect(readThread().split(TRACE)).toHaveLength(2);
  expect(readThread()).toContain(review.answer);
});

it('presents the design for a model, and shows the trace when the model moves on', async () => {
  const script: ScriptedTurn[] = [{ next_question: {} }, 'Go on.', { next_question: {} }, 'Right.'];
  const server = await connectScriptedModel(group, script);
  await startInterview(ana, problem.id);
  await skipToTopic(ana, chooseDeepDives(problem, [])[1]!);
  expect(await ana.say(VAGUE_ANSWER)).toContain(review.question);
  await ana.say('Let me think.');
  expect(ana.read().join()).not.toContain(TRACE);
  expect(JSON.stringify(server.requests[0])).toContain(review.answer);
  expect(await ana.say(VAGUE_ANSWER)).toMatch(inOrder(TRACE, 'Right.'));
});
