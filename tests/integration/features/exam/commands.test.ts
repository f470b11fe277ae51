import { expect, it } from 'vitest';
import { getLocalDate } from '../../../../src/bot/learner-days.ts';
import { isGeneratedQuestionId } from '../../../../src/content/questions/generated.ts';
import { EXAM_RULES } from '../../../../src/features/exam/item-selection.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { passExercise, qualifyForCertificate } from '../../../support/exam/exam.ts';
import { createExamFixture } from '../../../support/exam/examinees.ts';

const DAY_MS = 86_400_000;

it('passes strong candidates, fails weak ones, avoids recently seen questions and reports on both attempts', {
  tags: 'slow',
}, async () => {
  const { createExaminee, clock, store, tools } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.runCommand('/assess');
  const seenIds = tools.learning.bank.filter({ topic: 'aws' }).map(({ id }) => id);
  const session = await store.practiceSessions.open({
    learner: (await ana.learner()).id,
    mode: 'quiz',
    questions: seenIds,
    filter: {},
    at: clock.now,
  });
  for (const i of seenIds.keys()) await store.practiceSessions.presentItem(session.id, i, clock.now);

  const first = await ana.takeExam(2);
  expect(ana.replyText).toMatch(
    /not passed\n\*\*What to study\*\*\n- .*`\/learn .*\nYou scored \*\*\d+ points\*\* \(likely range: \d+ to \d+\)/s,
  );
  expect(await ana.sendEvent({ kind: 'press', action: 'assess:begin' })).toContain(
    'retake the exam after 2026-03-09 12:00',
  );
  clock.now += EXAM_RULES.cooldownMs;
  const second = await ana.takeExam(4);
  expect(ana.replyText).toContain('Knowledge exam: passed');
  expect(ana.buttons.filter(({ style }) => style === 'primary')).toMatchObject([{ label: 'Continue' }]);
  const askedIds = [...first.items, ...second.items].map(({ instanceId }) => instanceId);
  expect(new Set([...askedIds, ...seenIds]).size).toBe(askedIds.length + seenIds.length);
  for (const { items } of [first, second])
    expect(2 * items.filter(({ id }) => isGeneratedQuestionId(id)).length).toBeGreaterThanOrEqual(
      items.length,
    );

  expect(await ana.press('View progress')).toContain('✓ Pass the knowledge exam');
});

it.each([
  ['pass', 5, /^Knowledge exam: passed\nYou scored/],
  ['failure', 0, /^Knowledge exam: not passed\n\*\*What to study/],
])('ends a clear %s as early as it can, after asking about every topic', async (_name, level, result) => {
  const { createExaminee, tools } = await createExamFixture();
  const ana = createExaminee('Ana');
  const { items } = await ana.takeExam(level);
  expect(ana.replyText).toMatch(result);
  expect(items).toHaveLength(EXAM_RULES.minAnswers);
  expect(new Set(items.map(({ topic }) => topic)).size).toBe(tools.learning.bank.topics.length);
});

it('finishes an exam that an earlier version had taken past the current maximum', async () => {
  const { createExaminee, store } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.beginExam();
  await ana.answerQuestion(5);
  await store.exams.updateAttempt((await ana.getAttempt()).id, ({ items }) => ({
    items: [...Array(40).fill(items[0]), items[1]],
  }));
  expect(await ana.runCommand('/assess start')).toContain('Question 41');
  expect(await ana.answerQuestion(5)).toMatch(/Knowledge exam: passed.*on 41 questions/s);
});

it('replaces a withdrawn question without a penalty, and keeps the earlier answers', async () => {
  const { createExaminee, store } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.beginExam();
  await ana.answerQuestion(5);
  const before = await store.exams.updateAttempt((await ana.getAttempt()).id, ({ items }) => ({
    items: [items[0]!, { ...items[1]!, id: 'withdrawn', instanceId: 'withdrawn' }],
  }));
  expect(await ana.answerQuestion(0)).toMatch(/no longer open.*Question 2/s);
  const { items } = await ana.getAttempt();
  expect(items).toEqual([before.items[0], expect.not.objectContaining({ id: 'withdrawn' })]);
  expect(items[1]!.answer).toBeUndefined();
});

it('still offers a full exam to a learner who has seen every question', { tags: 'slow' }, async () => {
  const { createExaminee, store, tools } = await createExamFixture();
  const { bank, generators } = tools.learning;
  store.exams.listSeenQuestions = async () => [...bank.questions, ...generators.all].map(({ id }) => id);
  const ana = createExaminee('Ana');
  expect((await ana.takeExam(5)).items.every(({ id }) => isGeneratedQuestionId(id))).toBe(true);
  expect(ana.replyText).toContain('Knowledge exam: passed');
});

it('allows one exam at a time, one answer per question and none after the time limit [IDENT-6]', async () => {
  const { createExaminee, clock, store, passMinutes } = await createExamFixture();
  const [ana, ben] = [createExaminee('Ana'), createExaminee('Ben')];
  const begin = () => ana.sendEvent({ kind: 'press', action: 'assess:begin' });
  await Promise.all([begin(), begin()]);
  const firstQuestionReply = ana.reply;
  await ana.answerQuestion(5);
  expect(await ana.runCommand('/assess start')).toMatch(/already in progress.*Question 2.*59 minutes left/s);
  ana.reply = ben.reply = firstQuestionReply;
  await ben.press('I don’t know');
  expectRejection(ben.reply, 'someone else');
  expect(await ana.press('I don’t know')).toMatch(/already answered question 1.*Question 2/s);
  const { items, learner } = await ana.getAttempt();
  expect(items.map(({ answer }) => answer?.right)).toEqual([true, undefined]);
  const exportLearner = async () => JSON.stringify(await store.learners.exportData(learner));
  expect(await exportLearner()).not.toContain(items[0]!.instanceId);

  for (let i = 0; i < 7; i++) await ana.answerQuestion(5);
  await ben.beginExam();
  await passMinutes(54);
  expect(await ana.answerQuestion(5, 60_000)).toMatch(
    /Time ran out at 2026-03-02 13:00.*not passed\nYou answered 8 questions/s,
  );
  expect(await store.exams.listByLearner(learner)).toHaveLength(1);
  expect(await exportLearner()).toContain(items[0]!.instanceId);
  clock.now -= 60_000;
  await passMinutes(6);
  expect((await ben.getAttempt()).endedAt).toBe(clock.now);
});

it('accepts only the key of an option, and puts no question id in a button', { tags: 'slow' }, async () => {
  const { createExaminee, clock, tools } = await createExamFixture();
  const kinds = new Set<string>();
  // One exam may not have every kind of question, so each candidate answers only the first few.
  let ana = createExaminee('Ana');
  for (let count = 0; kinds.size < 3; count++) {
    const questionNumber = (count % 10) + 1;
    if (questionNumber === 1) {
      ana = createExaminee(`Ana ${count}`);
      await ana.beginExam();
    }
    const { id: attemptId, items } = await ana.getAttempt();
    const { id, instanceId } = items.at(-1)!;
    const question =
      tools.learning.bank.get(instanceId) ?? (await tools.learning.generators.getQuestion(instanceId))!;
    kinds.add(question.kind);
    expect(JSON.stringify(ana.buttons)).not.toContain(id);
    clock.now += EXAM_RULES.doubleTapWindowMs;
    for (const substitute of 'options' in question ? ['0', '1', 'A', question.options[0]!.text] : []) {
      if (question.kind === 'multi') await ana.fill('Answer', { options: [substitute] });
      else
        await ana.sendEvent({
          kind: 'press',
          action: `assess:tap:${attemptId}:${questionNumber}:${substitute}`,
        });
      expect((await ana.getAttempt()).items).toEqual(items);
    }
    await ana.answerQuestion(5, 1000);
  }
});

it('does not treat the second tap of a double tap as an answer to the next question [IDENT-6]', async () => {
  const { createExaminee } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.beginExam();
  await ana.answerQuestion(0);
  expect(await ana.answerQuestion(0, 400)).toMatch(/double tap.*Question 2/s);
  expect(await ana.answerQuestion(0, EXAM_RULES.doubleTapWindowMs)).toMatch(/^Question 3/);
});

it('counts each exercise once and ignores locally graded ones [CODE-3]', async () => {
  const { createExaminee, store } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.runCommand('/assess');
  const { id } = await ana.learner();
  await passExercise(store, id, 'leader-election');
  await passExercise(store, id, 'bulkhead', true);
  expect(await ana.runCommand('/assess')).toMatch(
    /✓ Solve a consensus.*\n○ Solve a pattern.*\n○ Solve a third/,
  );
  await ana.sendEvent({ kind: 'submit', action: 'assess:name', fields: { name: 'Ana' } });
  expectRejection(ana.reply, 'complete');
});

it('flags implausible speed and copied text for administrators without penalizing anyone', {
  tags: 'slow',
}, async () => {
  const { createExaminee, store, clock } = await createExamFixture();
  const [ana, ben, cem] = [createExaminee('Ana'), createExaminee('Ben'), createExaminee('Cem')];
  await ana.takeExam(4);
  await cem.takeExam(0, EXAM_RULES.doubleTapWindowMs);
  await ben.takeExam(4, EXAM_RULES.doubleTapWindowMs);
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
        learner: (await user.learner()).id,
        eventKey: user.name,
        at: clock.now++,
        response: { kind: 'text', text: words },
      },
      () => ({ grade: 3, points: 0 }),
    );
  }
  expect(await createExaminee('Dee', { isManager: true }).runCommand('/assess flags')).toMatch(
    /2 flags.*\n- \*\*Ben.*earlier answer by \*\*Ana.*\n- \*\*Ben.*faster than/,
  );
  expect(
    await createExaminee('Eve', { isManager: true, managesChannelOnly: true }).runCommand('/assess flags'),
  ).toContain('for administrators');
});

it('collects anonymous satisfaction ratings and counts a changed rating once', { tags: 'slow' }, async () => {
  const { createExaminee, store, clock, passMinutes } = await createExamFixture();
  const ana = createExaminee('Ana');
  await ana.beginExam();
  await passMinutes(60);
  await ana.answerQuestion(0);
  const finalReply = ana.reply;
  await ana.press('1 (poor)');
  ana.reply = finalReply;
  await ana.press('5 (great)');
  const rateExercise = () => ana.sendEvent({ kind: 'press', action: 'exercise:rate:bulkhead:2' });
  expect(await rateExercise()).toContain('Submit a solution before');
  await passExercise(store, (await ana.learner()).id, 'bulkhead');
  await rateExercise();

  const isSurveyedAfterReview = async (days: number, line = '/review') => {
    clock.now += days * DAY_MS;
    await ana.runCommand(line);
    await ana.press('I don’t know');
    return ana.replyText.includes('worth your time');
  };
  expect(await isSurveyedAfterReview(0, '/quiz consensus level=1 count=1')).toBe(false);
  expect(await isSurveyedAfterReview(1)).toBe(true);
  await ana.press('4');
  expect([await isSurveyedAfterReview(1), await isSurveyedAfterReview(7)]).toEqual([false, true]);

  expect(await ana.runCommand('/assess satisfaction')).toContain('for administrators');
  const report = await createExaminee('Dee', { isManager: true }).runCommand('/assess satisfaction');
  expect(report).toMatch(
    /67%\*\* satisfied, 2 of 3 ratings \(21% to 94%\).*can’t be confirmed or ruled out.*received low ratings:\n- exercise: bulkhead, solved \(1\)/s,
  );
  expect(report).not.toContain('Ana');
});

it('carries exam data through account linking, export and erasure', async () => {
  const { createExaminee, store, clock } = await createExamFixture();
  const [ana, ben] = [createExaminee('Ana'), createExaminee('Ben')];
  for (const user of [ana, ben]) await user.runCommand('/assess');
  const [survivingId, mergedId] = [(await ana.learner()).id, (await ben.learner()).id];
  await qualifyForCertificate(store, mergedId, 'page:page');
  await store.certificates.reserve(mergedId, { code: 'c', scope: 'page:page', at: 1 });
  await ben.sendEvent({ kind: 'press', action: 'exercise:rate:bulkhead:2' });
  await store.accountLinks.issueCode(survivingId, 'CODE', clock.now + 10, clock.now);
  await store.accountLinks.redeemCode(mergedId, 'CODE', clock.now, () => ({ reviews: [] }), getLocalDate);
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
  const { createExaminee, store, clock } = await createExamFixture();
  const [ana, ben] = [createExaminee('Ana'), createExaminee('Ben')];
  await ana.beginExam();
  clock.now += 1000;
  await ben.beginExam();
  await store.exams.updateAttempt((await ben.getAttempt()).id, () => ({ endedAt: clock.now }));
  await store.accountLinks.issueCode((await ana.learner()).id, 'CODE', clock.now + 10, clock.now);
  await store.accountLinks.redeemCode(
    (await ben.learner()).id,
    'CODE',
    clock.now,
    () => ({ reviews: [] }),
    getLocalDate,
  );
  expect(await ana.runCommand('/assess start')).toMatch(/already in progress.*Question 1/s);
});
