import { beforeEach, expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { getProblemCatalog, listAgendaQuestions } from '../../../../src/content/problems/index.ts';
import type { QuestionView, QuizItemRef } from '../../../../src/features/practice/api.ts';
import { isDeepDiveRecalled, recordDeepDiveResult } from '../../../../src/features/practice/index.ts';
import { findDeepDive } from '../../../../src/features/practice/rules/deep-dives.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';

const codes = findDeepDive('dive/url-shortener/codes')!;
let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
});

async function assess(changes: Partial<Parameters<typeof recordDeepDiveResult>[0]> = {}) {
  const { id } = await ana.loadLearner();
  const miss = { problemId: 'url-shortener', deepDiveId: 'codes', level: 3, isRecalled: false, key: 'first' };
  await group.store.transaction(() =>
    recordDeepDiveResult({ ...miss, assessor: 'model', ...changes }, id, group.services),
  );
}

const countDue = async () => group.services.learning.countDueReviews(await ana.loadLearner(), group.now);
const listLog = async () => group.store.answers.listByLearner(await ana.getLearnerId());

/** Answers the next review, and returns the menu of its points. */
async function writeAnswer(words = 'I lease ranges from a counter.') {
  await ana.run('/review');
  await ana.fill('Answer', { words });
  return ana.controls.find(({ options }) => options)!;
}

it.each([
  [3, ['id-ranges'], true],
  [3, ['unguessable-codes', 'multi-region-writes'], false],
  [5, ['id-ranges', 'id-ranges', 'unknown'], false],
  [5, ['id-ranges', 'multi-region-writes'], true],
] as const)('at level %i, counts %j as recalled: %s', (level, ids, expected) => {
  expect(isDeepDiveRecalled(codes, level, ids)).toBe(expected);
});

it('asks a missed deep dive as an open question, once and for no points', async () => {
  await assess();
  await assess();
  await group.advance({ days: 1 });
  await ana.run('/progress');
  expect(await ana.press('Review 1 due')).toMatch(inOrder(codes.question, codes.pushback!));
  expect(ana.replyText).not.toContain(codes.answer);
  await group.advance({ days: 1 });
  const menu = await writeAnswer();
  const selectAll = () => ana.choose(menu, ...menu.options!.map(({ value }) => value));
  expect(ana.replyText).toMatch(inOrder('I lease ranges', codes.answer, codes.points[0]!.text));
  expect(await selectAll()).toContain('Recalled, by your own assessment');
  await selectAll();
  expect(await listLog()).toMatchObject([
    { score: 0, points: 0 },
    { score: 1, points: 0 },
  ]);
  expect(await countDue()).toBe(0);
  await ana.press('Undo');
  expect(await ana.press('Answer again')).toContain(codes.question);
  expect(await countDue()).toBe(1);
});

it('keeps one card, at the latest level, until it is recalled', async () => {
  await assess();
  await group.advance({ days: 1 });
  expect((await writeAnswer()).options).toHaveLength(2);
  await assess({ level: 5, key: 'second' });
  await group.advance({ days: 1 });
  expect((await writeAnswer()).options).toHaveLength(3);
  expect(await ana.press('None of these')).toContain('Not recalled yet');
  await group.advance({ days: 1 });
  expect(await countDue()).toBe(1);
  await assess({ isRecalled: true, key: 'third' });
  expect(await countDue()).toBe(0);
});

it('schedules neither a recalled deep dive nor a withdrawn one', async () => {
  await assess({ isRecalled: true });
  expect(group.services.learning.getReplayer(await ana.loadLearner())(await listLog()).card).toBeUndefined();
  await assess({ isRecalled: true, deepDiveId: 'takedown', assessor: 'peer' });
  await assess({ deepDiveId: 'withdrawn' });
  await group.advance({ days: 100 });
  expect(await countDue()).toBe(0);
});

it('gives the web app the strong answer only after the learner’s own', async () => {
  await assess();
  await group.advance({ days: 1 });
  const { item } = await ana.callEndpoint<{ item: QuizItemRef }>('quiz/start', { mode: 'review' });
  const respond = (response: object) => ana.callEndpoint<QuestionView>('quiz/answer', { ...item, response });
  expect(JSON.stringify(await ana.callEndpoint('quiz/hint', item))).not.toContain(codes.answer);
  await expect(respond({ type: 'reveal' })).rejects.toThrow('doesn’t fit');
  const { written } = await respond({ type: 'text', text: 'Random codes.' });
  expect(written?.strongAnswer).toBe(codes.answer);
  const { result } = await respond({ type: 'covered', keys: [written!.rubric![0]!.key] });
  expect(result).toMatchObject({ outcome: 'right', points: 0 });
});

it('fits the longest deep dive and a long answer in one Discord message', { tags: 'slow' }, async () => {
  const [longest] = getProblemCatalog()
    .problems.flatMap((problem) =>
      listAgendaQuestions(problem)
        .filter(({ section }) => section === 'dive')
        .map(({ id, question, pushback, answer, points }) => ({
          problemId: problem.id,
          deepDiveId: id,
          length: [question, pushback, answer, ...points.map(({ text }) => text)].join().length,
        })),
    )
    .sort((a, b) => b.length - a.length);
  await assess({ ...longest, level: 5 });
  await group.advance({ days: 1 });
  await writeAnswer('word\n'.repeat(800));
  expect(encodeDiscordReply(ana.reply!.blocks, { extras: 'last' }).parts).toHaveLength(1);
});
