import { beforeEach, expect, it } from 'vitest';
import type {
  CertificateProgress,
  DesignExam,
  IssuedCertificate,
  KnowledgeExam,
  RunningExam,
} from '../../../../src/features/exam/api.ts';
import { DESIGN_VARIANTS } from '../../../../src/features/exam/rules/design/variants.ts';
import { EXAM_RULES } from '../../../../src/features/exam/rules/item-selection.ts';
import { solveVariant } from '../../../support/exam/design-exam.ts';
import { qualifyForCertificate } from '../../../support/exam/exam.ts';
import {
  answerExamQuestion,
  beginExam,
  loadAttempt,
  loadOpenQuestion,
  openExamGroup,
} from '../../../support/exam/examinees.ts';
import type { Member, TestGroup } from '../../../support/group/index.ts';

let group: TestGroup;
let store: TestGroup['store'];
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openExamGroup();
  ({ store } = group);
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const call = <Output = KnowledgeExam>(name: string, input: object = {}, member = ana) =>
  member.callEndpoint<Output>(`assess/${name}`, input);
const answer = ({ attemptId, questionNumber }: RunningExam, response: object, member = ana) =>
  call('answer', { attemptId, questionNumber, response }, member);

it('grades every kind of question without sending its id or solution, and then applies the waiting period', async () => {
  const kinds = new Set<string>();
  // One exam may not have every kind of question.
  for (const name of ['Ana', 'Ben', 'Cy', 'Di', 'Ed']) {
    if (kinds.size === 3) break;
    const candidate = group.join(name);
    let exam = await call('begin', {}, candidate);
    while (exam.running) {
      const { item, question, keys } = await loadOpenQuestion(candidate);
      expect(JSON.stringify(exam)).not.toMatch(/"(isCorrect|explanation|solution|right|answer|id|seed)"/);
      expect(JSON.stringify(exam)).not.toContain(item.instanceId);
      kinds.add(question.kind);
      group.now += 40_000;
      exam = await answer(
        exam.running,
        question.kind === 'number'
          ? { type: 'text', text: String(question.answer.value) }
          : { type: 'options', keys },
        candidate,
      );
    }
  }
  expect([...kinds].sort()).toEqual(['choice', 'multi', 'number']);
  expect((await loadAttempt(ana)).items.every((item) => item.answer?.right)).toBe(true);
  expect(await call('begin')).toMatchObject({ canStart: false, report: { title: 'Knowledge exam: passed' } });
  const { requirements, isEarned } = await call<CertificateProgress>('progress');
  expect(isEarned).toBe(false);
  expect(requirements.slice(0, 2)).toMatchObject([
    { isMet: true },
    { isMet: false, next: { path: '/exercises/leader-election' } },
  ]);
});

it('shares the attempt with chat, and counts only the candidate’s first answer before the deadline', async () => {
  const skip = { type: 'skip' };
  await beginExam(ana);
  const first = (await call('begin')).running!;
  expect((await answer(first, skip)).notice).toContain('double tap');
  await group.advance({ minutes: 10 });
  expect((await call('exam')).running).toEqual({ ...first, timeLeftMs: EXAM_RULES.timeLimitMs - 600_000 });
  await expect(answer(first, skip, ben)).rejects.toThrow('someone else');
  await expect(answer(first, { type: 'reveal' })).rejects.toThrow('doesn’t fit this question');
  const second = (await answer(first, skip)).running!;
  expect((await answer(first, skip)).notice).toContain('already answered question 1');
  await group.advance({ minutes: 50 });
  const late = await answer(second, skip);
  expect(late.notice).toContain('Time ran out');
  expect(late.report?.markdown).toContain('You answered 1 question');
});

it('counts one of two simultaneous answers, and tells the sender of the other', async () => {
  const first = (await call('begin')).running!;
  group.now += 40_000;
  // The chat's answer arrives after the web's request has read the attempt, and before it has written.
  const { updateAttempt } = store.exams;
  await ana.run('/assess start');
  store.exams.updateAttempt = async (id, decide) => {
    if (!decide(await loadAttempt(ana))?.items) return updateAttempt(id, decide);
    store.exams.updateAttempt = updateAttempt;
    await answerExamQuestion(ana, 5, 1);
    return updateAttempt(id, decide);
  };
  expect(await answer(first, { type: 'skip' })).toMatchObject({
    running: { questionNumber: 2 },
    notice: expect.stringContaining('already answered question 1'),
  });
  expect((await loadAttempt(ana)).items.map(({ answer }) => answer?.right)).toEqual([true, undefined]);
});

it('shares the design attempt with chat, and sends no scenario or solution', { tags: 'slow' }, async () => {
  // The judge's outputs for this variant are recorded.
  Object.assign(group.services, { random: () => 47.5 / DESIGN_VARIANTS.length });
  expect(await call('design')).toEqual({ status: 'not-started', introduction: expect.any(String) });
  const { task } = await call<DesignExam>('begin-design');
  expect(JSON.stringify(task)).not.toMatch(/scenarios|on conflict/);
  const submit = (text: string, member = ana) =>
    call<DesignExam>('submit-design', { taskId: task!.id, text }, member);
  expect(await submit(task!.starter)).toMatchObject({
    status: 'open',
    submission: { verdict: { test: 'Paths' } },
  });
  const solution = solveVariant(DESIGN_VARIANTS[task!.id]!);
  await expect(submit(solution, ben)).rejects.toThrow('nothing was graded');
  expect(await submit(solution)).toMatchObject({ status: 'passed' });
  expect(await ana.run('/assess design')).toContain('Design exam: passed');
});

it('says who can verify a certificate before any part is done', async () => {
  expect((await call<CertificateProgress>('progress')).verifiers).toMatch(/^Anyone can verify/);
  Object.assign(group.services, { issuer: { ...group.services.issuer, url: undefined } });
  const { verifiers } = await call<CertificateProgress>('progress');
  expect(verifiers).toMatch(/^Only people who can reach/);
  for (const command of ['/assess', '/assess start']) expect(await ana.run(command)).toContain(verifiers);
});

it('issues a certificate only once it is earned, and lets only its holder revoke it', async () => {
  const issue = (name: string) => call<{ certificate: IssuedCertificate }>('issue-certificate', { name });
  await expect(issue('Ana')).rejects.toThrow('you still need to complete');
  await qualifyForCertificate(store, await ana.getLearnerId(), 'page:page');
  expect(await call('certificate')).toEqual({});
  await expect(issue('<b>Ana</b>')).rejects.toThrow('must contain letters');
  const { certificate } = await issue('Ana');
  const { code } = certificate;
  expect(await issue('Someone Else')).toEqual({ certificate });
  expect(await ana.run('/assess certificate')).toContain(code);
  await expect(call('revoke-certificate', { code }, ben)).rejects.toThrow('isn’t yours');
  expect(await call('certificate')).toEqual({ certificate });
  await call('revoke-certificate', { code });
  expect(await ana.run('/assess')).toContain(`You revoked your certificate \`${code}\``);
});
