/** A quiz, the reviews and Weak spots agree on which questions were missed, and Weak spots shows each in full. */

import { beforeEach, expect, it } from 'vitest';
import { getQuestionKindHandler, type Question } from '../../../../src/content/questions/index.ts';
import type { ProgressOverview, WeakSpots } from '../../../../src/features/plan/api.ts';
import type { QuestionView, QuizItemRef } from '../../../../src/features/practice/api.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: '2027-01-04T12:00Z', timezone: 'UTC' });
  ana = group.join('Ana');
  await ana.run('/progress');
});

const loadSpots = () => ana.callEndpoint<WeakSpots>('progress/weak-spots');
const listMissedIds = async () => (await loadSpots()).missedQuestions.map(({ id }) => id);
const listChoices = (prefix: string) =>
  fullBank.questions.filter(({ id, kind }) => kind === 'choice' && id.startsWith(prefix)).map(({ id }) => id);

/** Asks one question. It returns the item, and the question as it was asked. */
async function ask(id: string) {
  group.now++;
  const { learning } = group.services;
  const { sessionItem, question } = (await learning.startDrill((await ana.loadLearner())!, [id], group.now))!;
  return { item: { sessionId: sessionItem.session.id, position: 0 }, question };
}

async function miss(id: string): Promise<Question> {
  const { item, question } = await ask(id);
  await ana.callEndpoint('quiz/answer', { ...item, response: { type: 'skip' } });
  return question;
}

async function answerRight(id: string, { isHinted = false, seconds = 0 } = {}) {
  const { item, question } = await ask(id);
  const { input } = await ana.callEndpoint<QuestionView>(isHinted ? 'quiz/hint' : 'quiz/question', item);
  const right = question.kind === 'choice' && question.options.find(({ isCorrect }) => isCorrect)!.text;
  const key = input.type === 'one' && input.options.find(({ text }) => text === right)!.key;
  group.now += seconds * 1000;
  await ana.callEndpoint('quiz/answer', { ...item, response: { type: 'options', keys: [key] } });
}

async function loadFirstPrompt(endpoint: string, request: object) {
  const { item } = await ana.callEndpoint<{ item: QuizItemRef }>(endpoint, request);
  return (await ana.callEndpoint<QuestionView>('quiz/question', item)).prompt;
}

it('doesn’t count a right answer as a miss, after a hint or a long time', async () => {
  const [hinted, slow, corrected] = listChoices('raft-') as [string, string, string];
  await answerRight(hinted, { isHinted: true });
  await answerRight(slow, { seconds: 900 });
  await miss(corrected);
  await answerRight(corrected, { isHinted: true });
  expect(await loadSpots()).toMatchObject({
    missedQuestions: [],
    topics: [],
    memory: expect.stringContaining('3 of the 3'),
  });
  const overview = await ana.callEndpoint<ProgressOverview>('progress/overview');
  expect(overview.hasMissedQuestions).toBe(false);
});

it('starts a review with a miss, and not with a hinted answer that is more likely to be forgotten', async () => {
  const [hinted, missed] = listChoices('leadership-') as [string, string];
  await answerRight(hinted, { isHinted: true });
  await group.advance({ days: 20 });
  const { prompt } = await miss(missed);
  await group.advance({ minutes: 20 });
  expect(await loadFirstPrompt('quiz/start', { mode: 'review' })).toBe(prompt);
});

it('counts a generated question, shows it as it was asked, and asks another like it', async () => {
  for (const id of listChoices('raft-').slice(0, 4)) await answerRight(id);
  const { id } = group.services.learning.generators.filter({ topic: 'consensus' })[0]!;
  const { prompt } = await miss(id);
  const { missedQuestions, priorities, memory } = await loadSpots();
  expect([missedQuestions, priorities[0]?.title, memory]).toMatchObject([
    [{ id, prompt }],
    expect.stringMatching(/Missed questions|Weak topics/),
    expect.stringContaining('4 of the 5'),
  ]);
  const { item } = await ana.callEndpoint<{ item: QuizItemRef }>('quiz/start', { mode: 'weak' });
  const asked = await group.store.practiceSessions.getItem(item.sessionId, 0);
  expect(asked!.session.questions).toEqual([expect.stringContaining(`${id}#`)]);
});

it('leads to a single miss that makes no topic weak, except during an exam', async () => {
  const [missed, ...others] = listChoices('raft-') as [string, ...string[]];
  for (const id of others.slice(0, 4)) await answerRight(id);
  await miss(missed);
  expect(await ana.run('/progress weak')).toMatch(/Missed questions\.\*\* You still miss 1 question: Raft/);
  await play(ana, '/assess start', 'Start exam');
  expect(await listMissedIds()).toEqual([]);
});

it('shows the twin that was missed, and leaves out a question that was hidden', async () => {
  const twin = fullBank.allQuestions.find(({ twinOf, retired }) => twinOf && !retired)!;
  await miss(twin.twinOf!);
  expect((await miss(twin.twinOf!)).id).toBe(twin.id);
  expect((await loadSpots()).missedQuestions).toMatchObject([{ prompt: twin.prompt }]);
  const { item } = await ask(twin.twinOf!);
  await ana.callEndpoint('quiz/report', { ...item, reason: 'useless', note: '', isSetAside: true });
  expect(await loadSpots()).toMatchObject({ missedQuestions: [], topics: [] });
});

it('reaches each of 15 misses with its question and answer, and names the Leadership Principles', async () => {
  const ids = [
    ...fullBank.questions.flatMap(({ id }) => (id.startsWith('leadership-') ? id : [])).slice(0, 4),
    ...['aws', 'storage', 'patterns', 'state'].flatMap((topic) =>
      fullBank
        .filter({ topic })
        .filter((_, index) => index % 10 === 0)
        .slice(0, 3)
        .map(({ id }) => id),
    ),
  ].slice(0, 15);
  const questions = [];
  for (const id of ids) questions.push(await miss(id));
  expect((await listMissedIds()).toSorted()).toEqual(ids.toSorted());
  expect(await ana.run('/progress weak')).toMatch(/Weak topics\.\*\* [^,]*Leadership Principles/);

  const pages = [await ana.choose('Go to a page', 'Missed questions')];
  while (ana.replyText.includes('Next: More')) pages.push(await ana.press(/^Next/));
  expect(pages.at(-1)).toContain('15 of 15');
  for (const question of questions) {
    const answer = getQuestionKindHandler(question).formatFlashcardBack(question);
    expect(pages.join()).toMatch(inOrder(question.prompt.split('\n')[0]!, ...answer));
  }
});

it('leads from a weak topic to its own missed questions, or else to those that have faded', async () => {
  const [story, raft] = [await miss(listChoices('leadership-')[0]!), await miss(listChoices('raft-')[0]!)];
  expect((await loadSpots()).topics.map(({ path }) => path)).toEqual([
    '/quiz?mode=weak&lesson=leadership-principles',
    '/quiz?mode=weak&lesson=raft',
  ]);
  const practice = () => loadFirstPrompt('progress/practice-lesson', { lesson: 'raft' });
  expect([await loadFirstPrompt('quiz/start', { mode: 'weak' }), await practice()]).toEqual([
    story.prompt,
    expect.stringMatching(/leader|Raft/),
  ]);
  await answerRight(raft.id);
  const refusal = { message: 'You have no missed questions in this topic right now.' };
  expect(await ana.callEndpoint('progress/practice-lesson', { lesson: 'raft' })).toEqual(refusal);
  expect(await ana.callEndpoint('quiz/start', { mode: 'weak', topic: 'consensus' })).toEqual(refusal);
  await group.advance({ days: 60 });
  expect(await practice()).toMatch(/leader|Raft/);
});
