import { beforeEach, describe, expect, it } from 'vitest';
import type { QuestionView, QuizItemRef, QuizResponse } from '../../../../src/features/practice/api.ts';
import { getSampleOptionKeys } from '../../../support/app/questions.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
});

/** Resolves to the endpoint's output or to its failure. A test gives the `id` to repeat a request. */
async function call<Output = object>(
  endpoint: string,
  input: object,
  member = ana,
  id = group.createEventId(),
) {
  const result = await group.bot.callEndpoint({
    ...member.openDirectMessages().createEvent({ id }),
    endpoint,
    input,
  });
  return ('output' in result ? result.output : result) as Output;
}

/** The sample bank has one question of each kind, each at a different level. */
const LEVELS = { order: 1, choice: 2, multi: 3, number: 4, text: 5 };
const start = async (request: object) => (await call<{ item: QuizItemRef }>('quiz/start', request)).item;
const answer = (item: QuizItemRef, response: QuizResponse, id?: string) =>
  call<QuestionView>('quiz/answer', { ...item, response }, ana, id);
const choose = (...args: Parameters<typeof getSampleOptionKeys>) =>
  ({ type: 'options', keys: getSampleOptionKeys(...args) }) as const;

describe('the quiz API', () => {
  it.each([
    ['choice', choose('choice', 0), 'A vote is a promise'],
    ['multi', choose('multi', 2, 0), 'An old term would come back'],
    ['order', choose('order', 0, 1, 2), 'Durable first'],
    ['number', { type: 'text', text: '0.3 s' }, '150 to 300'],
  ] as const)(
    'withholds the solution of a %s question until it is answered [API-4]',
    async (kind, response, secret) => {
      const item = await start({ level: LEVELS[kind] });
      const open = [
        await call('quiz/question', item),
        await call('quiz/hint', item),
        await answer(item, { type: 'reveal' }),
      ];
      expect(JSON.stringify(open)).not.toMatch(new RegExp(`${secret}|solution|verdict|seed`));
      const view = await answer(item, response);
      expect(view.result?.outcome).toBe('right');
      expect(JSON.stringify(view.solution)).toContain(secret);
    },
  );

  it('saves free text before it shows the rubric, and scores the points that were marked', async () => {
    const item = await start({ level: LEVELS.text });
    const marks = { type: 'covered', keys: getSampleOptionKeys('text', 0) } as const;
    expect(await answer(item, marks)).toMatchObject({ failure: 'invalid' });
    expect(JSON.stringify(await call('quiz/question', item))).not.toContain('No majority');
    expect((await answer(item, { type: 'text', text: 'The votes split.' })).written?.rubric).toHaveLength(4);
    expect((await answer(item, marks)).result?.outcome).toBe('partial');
  });

  it('counts one answer when two tabs race or a request is retried [API-5]', async () => {
    const item = await start({ level: LEVELS.choice });
    const views = await Promise.all(['a', 'b'].map((id) => answer(item, choose('choice', 0), id)));
    expect(views.filter(({ notice }) => notice)).toHaveLength(1);
    expect((await answer(item, choose('choice', 1), 'a')).result?.outcome).toBe('right');
    expect(await call('progress/overview', {})).toMatchObject({ points: { all: 2 } });
    await call('quiz/undo', item);
    expect(await call('quiz/undo', item)).toMatchObject({ result: { isUndone: true } });
    expect(await call('progress/overview', {})).toMatchObject({ points: { all: 0 } });
  });

  it('does not reveal a solution for free when a request id is reused for another question [API-5]', async () => {
    await answer(await start({ level: LEVELS.number }), { type: 'skip' }, 'reused');
    const item = await start({ level: LEVELS.choice });
    expect((await answer(item, { type: 'skip' }, 'reused')).solution).toBeDefined();
    expect((await answer(item, choose('choice', 0))).result).toMatchObject({ isSkipped: true, points: 0 });
  });

  it('accepts only a self-grade, for no points, once a flashcard is turned over', async () => {
    await answer(await start({ level: LEVELS.number }), { type: 'skip' });
    await group.advance({ days: 1 });
    expect(await call('progress/overview', {})).toMatchObject({ due: 1 });
    const item = await start({ mode: 'review' });
    expect((await answer(item, { type: 'reveal' })).solution).toBeDefined();
    expect((await answer(item, { type: 'text', text: '300' })).result).toBeUndefined();
    expect((await answer(item, { type: 'recalled', grade: 3 })).result).toMatchObject({
      outcome: 'right',
      points: 0,
    });
  });

  it('rejects other people and responses that do not fit [API-2]', async () => {
    const item = await start({ level: LEVELS.choice });
    const extras = {
      theme: 'dark',
      grade: 1,
      response: { type: 'skip' },
      reason: 'wrong',
      note: '',
      isSetAside: true,
    };
    for (const name of [
      'question',
      'diagram',
      'hint',
      'answer',
      'grade',
      'undo',
      'report',
      'next',
      'summary',
    ])
      expect(await call(`quiz/${name}`, { ...item, ...extras }, group.join('Eve'))).toMatchObject({
        failure: 'forbidden',
      });
    for (const response of [
      choose('choice', 0, 1),
      choose('multi', 0),
      { type: 'recalled', grade: 4 } as const,
    ])
      expect(await answer(item, response)).toMatchObject({ failure: 'invalid' });
    const longNumber = { type: 'text', text: '1'.repeat(20_000) } as const;
    expect(await answer(await start({ level: LEVELS.number }), longNumber)).toMatchObject({
      message: expect.stringContaining('up to 60 characters'),
    });
    expect(await call('quiz/start', { topic: 'nope' })).toMatchObject({ failure: 'invalid' });
  });
});

describe('the leaderboard API', () => {
  it('lists only the names and points of members who are not hidden [API-2]', async () => {
    const bo = group.join('Bo');
    for (const member of [ana, bo]) await earnPoints(member);
    await bo.run('/settings public=off');
    const { rows } = await call<{ rows: unknown }>('leaderboard/rows', { period: 'week' }, group.join('Eve'));
    expect(rows).toEqual([{ rank: 1, name: 'Ana', points: 2, marks: [] }]);
  });

  it('validates a goal as chat does', async () => {
    const goal = { interviewDate: 'in 4 weeks', level: 3, hoursPerWeek: 6 };
    for (const change of [{ interviewDate: '2020-01-01' }, { level: 9 }, { hoursPerWeek: 100 }])
      expect(await call('plan/save', { ...goal, ...change })).toMatchObject({ failure: 'invalid' });
    expect(await call('plan/save', goal)).toMatchObject({ plan: { daysLeft: 28 } });
  });
});
