/** Implements `ExamApi` with the same attempts, clock, grading and certificates as the exam in chat. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import * as z from 'zod';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import {
  type AuthorizationPolicy,
  allowAll,
  defineEndpoints,
  PermissionError,
} from '../../../bot/command.ts';
import {
  createAnswerFromOptionHashes,
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type Question,
} from '../../../content/questions/index.ts';
import { describeQuestionInput, quizResponseSchema } from '../../practice/index.ts';
import type { ExamAttemptArgs } from '../actions.ts';
import type { CertificateProgress, ExamApi, KnowledgeExam } from '../api.ts';
import { beginDesignExam, loadDesignExam, submitExamDesign } from '../flows/design.ts';
import {
  type ExamAttemptWithOpenQuestion,
  getOrAdvanceExamProgress,
  syncAndFindLatestAttempt,
  syncExamClock,
} from '../flows/knowledge.ts';
import { describeVerifiers } from '../rules/certificate/credential.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { loadCertificateByCode } from '../views/certificate/verify.ts';
import { evaluateCertificateRequirements } from '../views/requirements.ts';
import { buildExamReport, findRetakeTime } from '../views/result.ts';
import { describeUnstudied } from '../views/unstudied.ts';
import { findCertificateInForce, issueCertificate } from './certificate.ts';
import {
  answerExamQuestion,
  describeWaitAfterErasure,
  EXAM_FLAGS_NOTICE,
  EXAM_RULES_TEXT,
  getShuffleKey,
  loadOwnAttempt,
  type ParsedExamResponse,
  rateExam,
  renderQuestionImage,
  startExamAttempt,
} from './knowledge.ts';

const attemptSchema = z.object({ attemptId: z.int32().min(0) });
const questionSchema = attemptSchema.extend({ questionNumber: z.int32().min(1) });

const candidatePolicy: AuthorizationPolicy<ExamServices, ExamAttemptArgs> = {
  audienceDescription: 'the candidate',
  check: loadOwnAttempt,
};

/** Administrators revoke other people's certificates in chat, where they have to confirm it. */
const holderPolicy: AuthorizationPolicy<ExamServices, { readonly code: string }> = {
  audienceDescription: 'the certificate holder',
  async check({ code }, context) {
    assertFullAccountAccess(context);
    if ((await loadCertificateByCode(code, context)).learner !== context.learner.id)
      throw new PermissionError('That certificate isn’t yours.');
  },
};

export const examEndpoints = defineEndpoints<ExamApi, ExamServices>({
  'assess/exam': { input: z.object({}), policy: allowAll, run: (_input, context) => loadExam(context) },
  'assess/begin': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const exam = await loadExam(context);
      if (!exam.canStart) return exam;
      return describeExam(await getOrAdvanceExamProgress(await startExamAttempt(context), context), context);
    },
  },
  'assess/answer': {
    input: questionSchema.extend({ response: quizResponseSchema }),
    policy: candidatePolicy,
    async run({ response, ...ref }, context) {
      // A typed answer can't be the second half of a double click, but any other can.
      const { notice, ...progress } = await answerExamQuestion(
        { ...ref, isTap: response.type !== 'text' },
        (question) => parseResponse(question, response),
        context,
      );
      return { ...(await describeExam(progress, context)), notice };
    },
  },
  'assess/diagram': {
    input: questionSchema.extend({ theme: z.enum(['light', 'dark']) }),
    policy: candidatePolicy,
    async run({ theme, ...ref }, context) {
      const synced = await syncExamClock(await loadOwnAttempt(ref, context), context);
      const { attempt, question } = await getOrAdvanceExamProgress(synced, context);
      if (!question || attempt.items.length !== ref.questionNumber) return {};
      const [block] = await renderQuestionImage(question, { ...context, theme });
      return block?.kind === 'image'
        ? { image: { png: Buffer.from(block.bytes).toString('base64'), alt: block.alt } }
        : {};
    },
  },
  'assess/rate': {
    input: attemptSchema.extend({ stars: z.int().min(1).max(5) }),
    policy: candidatePolicy,
    async run(input, context) {
      await rateExam(input, context);
      return {};
    },
  },
  'assess/progress': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => loadCertificateProgress(context),
  },
  'assess/design': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => loadDesignExam(context),
  },
  'assess/begin-design': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => beginDesignExam(context),
  },
  'assess/submit-design': {
    input: z.object({ taskId: z.int32().min(0), text: z.string().max(MAX_DESIGN_LENGTH) }),
    policy: allowAll,
    run: ({ taskId, text }, context) => submitExamDesign(taskId, text, context),
  },
  'assess/certificate': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ certificate: await findCertificateInForce(context) }),
  },
  'assess/issue-certificate': {
    input: z.object({ name: z.string().max(1000) }),
    policy: allowAll,
    run: async ({ name }, context) => ({ certificate: await issueCertificate(name, context) }),
  },
  'assess/revoke-certificate': {
    input: z.object({ code: z.string().max(100) }),
    policy: holderPolicy,
    async run(input, context) {
      const { code } = await loadCertificateByCode(input.code, context);
      await context.store.certificates.revoke(code, context.now(), true);
      return {};
    },
  },
});

async function loadExam(context: ExamContext): Promise<KnowledgeExam> {
  const attempt = await syncAndFindLatestAttempt(context.learner.id, context);
  return describeExam(attempt ? await getOrAdvanceExamProgress(attempt, context) : {}, context);
}

async function describeExam(
  { attempt, question }: Partial<ExamAttemptWithOpenQuestion>,
  context: ExamContext,
): Promise<KnowledgeExam> {
  const { store, learner, now } = context;
  const terms = { rules: EXAM_RULES_TEXT, flagsNotice: EXAM_FLAGS_NOTICE };
  if (attempt && question)
    return {
      ...terms,
      canStart: false,
      running: {
        attemptId: attempt.id,
        questionNumber: attempt.items.length,
        prompt: question.prompt,
        input: describeQuestionInput(question, getShuffledOptionOrder(question, getShuffleKey(attempt.id))),
        hasDiagram: question.moment?.until !== undefined,
        timeLeftMs: getExamDeadline(attempt) - now(),
      },
    };
  const retakeAt = await findRetakeTime(learner.id, store);
  const canStart = retakeAt <= now();
  const unstudied = canStart ? await describeUnstudied(context) : undefined;
  if (!attempt)
    return {
      ...terms,
      canStart,
      unstudied,
      notice: canStart ? undefined : describeWaitAfterErasure(retakeAt),
    };
  const report = await buildExamReport(attempt, context);
  return {
    ...terms,
    canStart,
    unstudied,
    report: { ...report, attemptId: attempt.id, canRate: !attempt.voided },
  };
}

function parseResponse(
  question: Question,
  response: ExamApi['assess/answer']['input']['response'],
): ParsedExamResponse {
  const kind = getQuestionKindHandler(question);
  if (response.type === 'skip') return { kind: 'none' };
  if (response.type === 'text' && kind.selectionMode === undefined)
    return kind.parseInput(question, response.text);
  if (
    response.type === 'options' &&
    (kind.selectionMode === 'several' || (kind.selectionMode === 'one' && response.keys.length === 1))
  )
    return createAnswerFromOptionHashes(question, [...new Set(response.keys)]);
  return 'That answer doesn’t fit this question. Please reload the page.';
}

async function loadCertificateProgress({
  store,
  learner,
  issuer,
}: ExamContext): Promise<CertificateProgress> {
  const [requirements, certificates] = await Promise.all([
    evaluateCertificateRequirements(learner.id, store),
    store.certificates.listByLearner(learner.id),
  ]);
  return {
    requirements: requirements.map(({ command, path, ...status }) => ({
      ...status,
      next: { command, path },
    })),
    isEarned:
      requirements.every(({ isMet }) => isMet) || certificates.some(({ revokedAt }) => revokedAt === null),
    verifiers: describeVerifiers(issuer),
  };
}
