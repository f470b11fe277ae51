import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { isGeneratedQuestionId } from '../../../../src/content/questions/generated.ts';
import { EXAM_RULES } from '../../../../src/features/exam/rules/item-selection.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { passExercise, qualifyForCertificate } from '../../../support/exam/exam.ts';
import {
  answerExamQuestion,
  beginExam,
  loadAttempt,
  loadOpenQuestion,
  openExamGroup,
  takeExam,
} from '../../../support/exam/examinees.ts';
import type { Member, TestGroup } from '../../../support/group/index.ts';
import { linkAccounts, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let store: TestGroup['store'];
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openExamGroup();
  ({ store } = group);
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

it('passes strong candidates, fails weak ones, avoids recently seen questions and reports on both attempts', {
  tags: 'slow',
}, async () => {
  const seenIds = group.services.learning.bank.filter({ topic: 'aws' }).map(({ id }) => id);
  const session = await store.practiceSessions.open({
    learner: await ana.getLearnerId(),
    mode: 'quiz',
    questions: seenIds,
    filter: {},
    at: group.now,
  });
  for (const i of seenIds.keys()) await store.practiceSessions.markShown(session.id, i, group.now);

  const first = await takeExam(ana, 2);
  expect(ana.replyText).toMatch(
    /not passed\n\*\*What to study\*\*\n- .*`\/learn .*\nYou scored \*\*\d+ points\*\* \(likely range: \d+ to \d+\)/s,
  );
  expect(await ana.forgePress('assess:begin')).toContain('retake the exam after 2026-03-09 12:00');
  group.now += EXAM_RULES.cooldownMs;
  const second = await takeExam(ana, 4);
  expect(ana.replyText).toContain('Knowledge exam: passed');
  expect(ana.buttons.filter(({ style }) => style === 'primary')).toMatchObject([{ label: 'Continue' }]);
  const askedIds = [...first.items, ...second.items].map(({ instanceId }) => instanceId);
  expect(new Set([...askedIds, ...seenIds]).size).toBe(askedIds.length + seenIds.length);
  for (const { items } of [first, second])
    expect(items.filter(({ id }) => isGeneratedQuestionId(id))).toHaveLength(Math.ceil(items.length / 3));

  expect(await ana.press('View progress')).toContain('✓ Pass the knowledge exam');
});

it.each([
  ['pass', 5, /^Knowledge exam: passed\nYou scored/],
  ['failure', 0, /^Knowledge exam: not passed\n\*\*What to study/],
])('ends a clear %s as early as it can, after asking about every topic', async (_name, level, result) => {
  const { items } = await takeExam(ana, level);
  expect(ana.replyText).toMatch(result);
  expect(items).toHaveLength(EXAM_RULES.minAnswers);
  expect(new Set(items.map(({ topic }) => topic)).size).toBe(group.services.learning.bank.topics.length);
});

it('finishes an exam that an earlier version had taken past the current maximum', async () => {
  await beginExam(ana);
  await answerExamQuestion(ana, 5);
  await store.exams.updateAttempt((await loadAttempt(ana)).id, ({ items }) => ({
    items: [...Array(40).fill(items[0]), items[1]],
  }));
  expect(await ana.run('/assess start')).toContain('Question 41');
  expect(await answerExamQuestion(ana, 5)).toMatch(/Knowledge exam: passed.*on 41 questions/s);
});

it('replaces a withdrawn question without a penalty, and keeps the earlier answers', async () => {
  await beginExam(ana);
  await answerExamQuestion(ana, 5);
  const before = await store.exams.updateAttempt((await loadAttempt(ana)).id, ({ items }) => ({
    items: [items[0]!, { ...items[1]!, id: 'withdrawn', instanceId: 'withdrawn' }],
  }));
  expect(await answerExamQuestion(ana, 0)).toMatch(/no longer open.*Question 2/s);
  const { items } = await loadAttempt(ana);
  expect(items).toEqual([before.items[0], expect.not.objectContaining({ id: 'withdrawn' })]);
  expect(items[1]!.answer).toBeUndefined();
});

it('still offers a full exam to a learner who has seen every question', { tags: 'slow' }, async () => {
  const { bank, generators } = group.services.learning;
  store.exams.listSeenQuestions = async () => [...bank.questions, ...generators.all].map(({ id }) => id);
  expect((await takeExam(ana, 5)).items.every(({ id }) => isGeneratedQuestionId(id))).toBe(true);
  expect(ana.replyText).toContain('Knowledge exam: passed');
});

it('allows one exam at a time, one answer per question and none after the time limit [IDENT-6]', async () => {
  await ana.run('/assess start');
  await Promise.all([ana.press('Start exam'), ana.press('Start exam')]);
  const skipFirst = ana.findControl('I don’t know');
  await answerExamQuestion(ana, 5);
  expect(await ana.run('/assess start')).toMatch(/already in progress.*Question 2.*59 minutes left/s);
  await expect(ben.press(skipFirst)).rejects.toThrow('someone else');
  expect(await ana.press(skipFirst)).toMatch(/already answered question 1.*Question 2/s);
  const { items, learner } = await loadAttempt(ana);
  expect(items.map(({ answer }) => answer?.right)).toEqual([true, undefined]);
  const exportLearner = async () => JSON.stringify(await store.learners.exportData(learner));
  expect(await exportLearner()).not.toContain(items[0]!.instanceId);

  for (let i = 0; i < 7; i++) await answerExamQuestion(ana, 5);
  await beginExam(ben);
  await group.advance({ minutes: 54 });
  // The late answer arrives before the tick that would end the exam.
  expect((await loadAttempt(ana)).endedAt).toBeFalsy();
  expect(await answerExamQuestion(ana, 5, 45_000)).toMatch(
    /Time ran out at 2026-03-02 13:00.*not passed\nYou answered 8 questions/s,
  );
  expect(await store.exams.listByLearner(learner)).toHaveLength(1);
  expect(await exportLearner()).toContain(items[0]!.instanceId);
  await group.tick();
  await group.advance({ minutes: 6 });
  const { at, endedAt } = await loadAttempt(ben);
  expect(endedAt).toBe(at + EXAM_RULES.timeLimitMs);
});

it('accepts only the key of an option, and puts no question id in a button', { tags: 'slow' }, async () => {
  const kinds = new Set<string>();
  // One exam may not have every kind of question, so each candidate answers only the first few.
  for (let count = 0; kinds.size < 3; count++) {
    const questionNumber = (count % 10) + 1;
    if (questionNumber === 1) {
      ana = group.join(`Ana ${count}`);
      await beginExam(ana);
    }
    const { id: attemptId, items } = await loadAttempt(ana);
    const { item, question } = await loadOpenQuestion(ana);
    kinds.add(question.kind);
    expect(JSON.stringify(ana.buttons)).not.toContain(item.id);
    group.now += EXAM_RULES.doubleTapWindowMs;
    for (const substitute of 'options' in question ? ['0', '1', 'A', question.options[0]!.text] : []) {
      if (question.kind === 'multi') {
        await ana.press('Answer');
        await ana.forge({ kind: 'submit', action: ana.form.action, fields: { options: [substitute] } });
      } else await ana.forgePress(`assess:tap:${attemptId}:${questionNumber}:${substitute}`);
      expect((await loadAttempt(ana)).items).toEqual(items);
    }
    await answerExamQuestion(ana, 5, 1000);
  }
});

it('does not treat the second tap of a double tap as an answer to the next question [IDENT-6]', async () => {
  await beginExam(ana);
  await answerExamQuestion(ana, 0);
  expect(await answerExamQuestion(ana, 0, 400)).toMatch(/double tap.*Question 2/s);
  expect(await answerExamQuestion(ana, 0, EXAM_RULES.doubleTapWindowMs)).toMatch(/^Question 3/);
});

it('counts each exercise once and ignores locally graded ones [CODE-3]', async () => {
  const id = await ana.getLearnerId();
  await passExercise(store, id, 'leader-election');
  await passExercise(store, id, 'bulkhead', true);
  expect(await ana.run('/assess')).toMatch(/✓ Solve a consensus.*\n○ Solve a pattern.*\n○ Solve a third/);
  await ana.forge({ kind: 'submit', action: 'assess:name', fields: { name: 'Ana' } });
  expectRejection(ana.reply, 'complete');
});

it('flags implausible speed and copied text for administrators without penalizing anyone', {
  tags: 'slow',
}, async () => {
  const cem = group.join('Cem');
  await takeExam(ana, 4);
  await takeExam(cem, 0, EXAM_RULES.doubleTapWindowMs);
  await takeExam(ben, 4, EXAM_RULES.doubleTapWindowMs);
  expect(ben.replyText).toContain('Knowledge exam: passed');
  const text =
    'A paused holder can wake up after its lease has ended and still write, so the storage has to refuse every token older than the newest it has seen';
  const other =
    'The lease may have ended while the holder was paused; with a fencing token on each write the storage can refuse what is older than the newest one';
  for (const [user, words] of [
    [ana, text],
    [ben, `Well: ${text.replace('newest', 'latest')}!`],
    [cem, other],
  ] as const) {
    const answer = {
      question: 'pauses',
      topic: 'clocks',
      level: 3,
      mode: 'quiz',
      scope: 'page:page',
      day: '2026-03-02',
      hinted: false,
      score: 1,
    };
    await store.answers.record(
      {
        ...answer,
        learner: await user.getLearnerId(),
        eventKey: words,
        at: group.now++,
        response: { kind: 'text', text: words },
      },
      () => ({ grade: 3, points: 0 }),
    );
  }
  expect(await group.join('Dee', { isManager: true }).run('/assess flags')).toMatch(
    /2 flags.*\n- \*\*Ben.*earlier answer by \*\*Ana.*\n- \*\*Ben.*faster than/,
  );
  await expect(
    group.join('Eve', { isManager: true, managesChannelOnly: true }).run('/assess flags'),
  ).rejects.toThrow('for administrators');
});

it('collects anonymous satisfaction ratings and counts a changed rating once', { tags: 'slow' }, async () => {
  await beginExam(ana);
  await group.advance({ minutes: 60 });
  await answerExamQuestion(ana, 0);
  const great = ana.findControl('5 (great)');
  await ana.press('1 (poor)');
  await ana.press(great);
  const rateExercise = () => ana.forgePress('exercise:rate:bulkhead:2');
  expect(await rateExercise()).toContain('Submit a solution before');
  await passExercise(store, await ana.getLearnerId(), 'bulkhead');
  await rateExercise();

  const isSurveyedAfterReview = async (days: number, line = '/review') => {
    group.now += days * DAY_MS;
    return (await play(ana, line, 'I don’t know')).includes('worth your time');
  };
  expect(await isSurveyedAfterReview(0, '/quiz consensus level=1 count=1')).toBe(false);
  expect(await isSurveyedAfterReview(1)).toBe(true);
  await ana.press('4');
  expect([await isSurveyedAfterReview(1), await isSurveyedAfterReview(7)]).toEqual([false, true]);

  await expect(ana.run('/assess satisfaction')).rejects.toThrow('for administrators');
  const report = await group.join('Dee', { isManager: true }).run('/assess satisfaction');
  expect(report).toMatch(
    /67%\*\* satisfied, 2 of 3 ratings \(21% to 94%\).*can’t be confirmed or ruled out.*received low ratings:\n- exercise: bulkhead, solved \(1\)/s,
  );
  expect(report).not.toContain('Ana');
});

it('carries exam data through account linking, export and erasure', async () => {
  const [survivingId, mergedId] = [await ana.getLearnerId(), await ben.getLearnerId()];
  await qualifyForCertificate(store, mergedId, 'page:page');
  await store.certificates.reserve(mergedId, { code: 'c', scope: 'page:page', at: 1 });
  await ben.forgePress('exercise:rate:bulkhead:2');
  await linkAccounts(ana, ben);
  expect(await store.learners.exportData(survivingId)).toMatchObject({
    examAttempts: [{}],
    examDesignSubmissions: [{}],
    certificateHolders: [{}],
    certificates: [{}],
    ratings: [{}],
  });
  await store.learners.erase(survivingId);
  expect(await store.learners.exportData(survivingId)).toEqual({});
});

it("resumes the running exam when two candidates' accounts are linked", async () => {
  await beginExam(ana);
  group.now += 1000;
  await beginExam(ben);
  await store.exams.updateAttempt((await loadAttempt(ben)).id, () => ({ endedAt: group.now }));
  await linkAccounts(ana, ben);
  expect(await ana.run('/assess start')).toMatch(/already in progress.*Question 1/s);
});
