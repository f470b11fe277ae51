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
  type Question,
} from '../../../content/questions/index.ts';
import { quizResponseSchema } from '../../practice/index.ts';
import type { ExamAttemptArgs } from '../actions.ts';
import type { ExamApi } from '../api.ts';
import { issueCertificate } from '../flows/certificate.ts';
import { beginDesignExam, submitExamDesign } from '../flows/design.ts';
import {
  advanceExam,
  answerExamQuestion,
  type ParsedExamResponse,
  rateExam,
  startExamAttempt,
  syncAndDescribeExam,
  syncExamClock,
} from '../flows/knowledge.ts';
import type { ExamServices } from '../services.ts';
import { findCertificateInForce } from '../views/certificate/holder.ts';
import { loadCertificateByCode } from '../views/certificate/verify.ts';
import { loadDesignExam } from '../views/design.ts';
import { describeExam, loadOwnAttempt, renderQuestionImage } from '../views/knowledge.ts';
import { loadCertificateProgress } from '../views/progress.ts';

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
  'assess/exam': {
    input: z.object({}),
    policy: allowAll,
    run: (_input, context) => syncAndDescribeExam(context),
  },
  'assess/begin': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, context) {
      const exam = await syncAndDescribeExam(context);
      if (!exam.canStart) return exam;
      return describeExam(await advanceExam(await startExamAttempt(context), context), context);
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
      const { attempt, question } = await advanceExam(synced, context);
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
