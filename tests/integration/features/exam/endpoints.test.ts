import { expect, it } from 'vitest';
import { getOptionKeys } from '../../../../src/content/questions/index.ts';
import type {
  CertificateProgress,
  DesignExam,
  IssuedCertificate,
  KnowledgeExam,
  RunningExam,
} from '../../../../src/features/exam/api.ts';
import { DESIGN_VARIANTS } from '../../../../src/features/exam/design/variants.ts';
import { EXAM_RULES } from '../../../../src/features/exam/item-selection.ts';
import { solveVariant } from '../../../support/exam/design-exam.ts';
import { qualifyForCertificate } from '../../../support/exam/exam.ts';
import { createExamFixture } from '../../../support/exam/examinees.ts';

async function createApiFixture() {
  const fixture = await createExamFixture();
  const ana = fixture.createExaminee('Ana');
  let requestCount = 0;
  async function call<Output = KnowledgeExam>(name: string, input: object = {}, userId = 'Ana') {
    const place = { platform: 'page', workspaceId: ana.space } as const;
    const result = await fixture.bot.callEndpoint({
      endpoint: `assess/${name}`,
      input,
      id: `r${++requestCount}`,
      user: { ...place, id: userId, name: userId },
      channelRef: { ...place, channel: `@${userId}`, isDirect: true },
    });
    return ('output' in result ? result.output : result) as Output;
  }
  const answer = ({ attemptId, questionNumber }: RunningExam, response: object, userId?: string) =>
    call('answer', { attemptId, questionNumber, response }, userId);
  return { ...fixture, ana, call, answer };
}

it('grades every kind of question without sending its id or solution, and then applies the waiting period', async () => {
  const { ana, createExaminee, call, answer, clock, tools } = await createApiFixture();
  const { bank, generators } = tools.learning;
  const kinds = new Set<string>();
  // One exam may not have every kind of question.
  for (const name of ['Ana', 'Ben', 'Cy', 'Di', 'Ed']) {
    if (kinds.size === 3) break;
    const candidate = name === 'Ana' ? ana : createExaminee(name);
    let exam = await call('begin', {}, name);
    while (exam.running) {
      const { instanceId } = (await candidate.getAttempt()).items.at(-1)!;
      const question = bank.get(instanceId) ?? (await generators.getQuestion(instanceId))!;
      expect(JSON.stringify(exam)).not.toMatch(/"(isCorrect|explanation|solution|right|answer|id|seed)"/);
      expect(JSON.stringify(exam)).not.toContain(instanceId);
      kinds.add(question.kind);
      clock.now += 40_000;
      const keys = getOptionKeys(question).filter(
        (_, i) => 'options' in question && question.options[i]!.isCorrect,
      );
      exam = await answer(
        exam.running,
        question.kind === 'number'
          ? { type: 'text', text: String(question.answer.value) }
          : { type: 'options', keys },
        name,
      );
    }
  }
  expect([...kinds].sort()).toEqual(['choice', 'multi', 'number']);
  expect((await ana.getAttempt()).items.every((item) => item.answer?.right)).toBe(true);
  expect(await call('begin')).toMatchObject({ canStart: false, report: { title: 'Knowledge exam: passed' } });
  const { requirements, isEarned } = await call<CertificateProgress>('progress');
  expect(isEarned).toBe(false);
  expect(requirements.slice(0, 2)).toMatchObject([
    { isMet: true },
    { isMet: false, next: { path: '/exercises/leader-election' } },
  ]);
});

it('shares the attempt with chat, and counts only the candidate’s first answer before the deadline', async () => {
  const { ana, call, answer, passMinutes } = await createApiFixture();
  const skip = { type: 'skip' };
  await ana.beginExam();
  const first = (await call('begin')).running!;
  expect((await answer(first, skip)).notice).toContain('double tap');
  await passMinutes(10);
  expect((await call('exam')).running).toEqual({ ...first, timeLeftMs: EXAM_RULES.timeLimitMs - 600_000 });
  expect(await answer(first, skip, 'Ben')).toMatchObject({
    message: expect.stringContaining('someone else'),
  });
  expect(await answer(first, { type: 'reveal' })).toMatchObject({ failure: 'invalid' });
  const second = (await answer(first, skip)).running!;
  expect((await answer(first, skip)).notice).toContain('already answered question 1');
  await passMinutes(50);
  const late = await answer(second, skip);
  expect(late.notice).toContain('Time ran out');
  expect(late.report?.markdown).toContain('You answered 1 question');
});

it('counts one of two simultaneous answers, and tells the sender of the other', async () => {
  const { ana, call, answer, clock, store } = await createApiFixture();
  const first = (await call('begin')).running!;
  clock.now += 40_000;
  // The chat's answer arrives after the web's request has read the attempt, and before it has written.
  const { updateAttempt } = store.exams;
  await ana.runCommand('/assess start');
  store.exams.updateAttempt = async (id, decide) => {
    if (!decide(await ana.getAttempt())?.items) return updateAttempt(id, decide);
    store.exams.updateAttempt = updateAttempt;
    await ana.answerQuestion(5, 1);
    return updateAttempt(id, decide);
  };
  expect(await answer(first, { type: 'skip' })).toMatchObject({
    running: { questionNumber: 2 },
    notice: expect.stringContaining('already answered question 1'),
  });
  expect((await ana.getAttempt()).items.map(({ answer }) => answer?.right)).toEqual([true, undefined]);
});

it('shares the design attempt with chat, and sends no scenario or solution', { tags: 'slow' }, async () => {
  const { ana, call, tools } = await createApiFixture();
  // The judge's outputs for this variant are recorded.
  Object.assign(tools, { random: () => 47.5 / DESIGN_VARIANTS.length });
  expect(await call('design')).toEqual({ status: 'not-started', introduction: expect.any(String) });
  const { task } = await call<DesignExam>('begin-design');
  expect(JSON.stringify(task)).not.toMatch(/scenarios|on conflict/);
  const submit = (text: string, userId?: string) =>
    call<DesignExam>('submit-design', { taskId: task!.id, text }, userId);
  expect(await submit(task!.starter)).toMatchObject({
    status: 'open',
    submission: { verdict: { test: 'Paths' } },
  });
  const solution = solveVariant(DESIGN_VARIANTS[task!.id]!);
  expect(JSON.stringify(await submit(solution, 'Ben'))).toContain('nothing was graded');
  expect(await submit(solution)).toMatchObject({ status: 'passed' });
  expect(await ana.runCommand('/assess design')).toContain('Design exam: passed');
});

it('says who can verify a certificate before any part is done', async () => {
  const { ana, call, tools, issuer } = await createApiFixture();
  expect((await call<CertificateProgress>('progress')).verifiers).toMatch(/^Anyone can verify/);
  Object.assign(tools, { issuer: { ...issuer, url: undefined } });
  const { verifiers } = await call<CertificateProgress>('progress');
  expect(verifiers).toMatch(/^Only people who can reach/);
  for (const command of ['/assess', '/assess start'])
    expect(await ana.runCommand(command)).toContain(verifiers);
});

it('issues a certificate only once it is earned, and lets only its holder revoke it', async () => {
  const { ana, call, store } = await createApiFixture();
  const issue = (name: string) => call<{ certificate: IssuedCertificate }>('issue-certificate', { name });
  expect(JSON.stringify(await issue('Ana'))).toContain('you still need to complete');
  await qualifyForCertificate(store, (await ana.learner()).id, 'page:page');
  expect(await call('certificate')).toEqual({});
  expect(JSON.stringify(await issue('<b>Ana</b>'))).toContain('must contain letters');
  const { certificate } = await issue('Ana');
  const { code } = certificate;
  expect(await issue('Someone Else')).toEqual({ certificate });
  expect(await ana.runCommand('/assess certificate')).toContain(code);
  expect(JSON.stringify(await call('revoke-certificate', { code }, 'Ben'))).toContain('isn’t yours');
  expect(await call('certificate')).toEqual({ certificate });
  await call('revoke-certificate', { code });
  expect(await ana.runCommand('/assess')).toContain(`You revoked your certificate \`${code}\``);
});
