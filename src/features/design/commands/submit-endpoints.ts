/** The endpoints of the web app's problem page. They share their logic with `/design submit`. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { TEST_NAMES } from '@quorum/judge/verdict';
import * as z from 'zod';
import { allowAll, defineEndpoints } from '../../../bot/command.ts';
import type { JudgeApi } from '../api.ts';
import { revealAnswer, revealListedDesign, revealSharedDesign } from '../flows/answers.ts';
import { disputeSubmission, recheckSolutions, submitDesign } from '../flows/submissions.ts';
import { refreshStressTarget, refreshUnlockedTarget } from '../flows/targets.ts';
import { stressJob, toJobInput } from '../jobs.ts';
import { MAX_DISPUTE_NOTE_LENGTH } from '../rules/wording.ts';
import type { DesignServices } from '../services.ts';
import { requireSubmission } from '../views/access.ts';
import { isAnswerReserved } from '../views/answers.ts';
import { describeJudgedProblem } from '../views/brief.ts';
import { findOfferedDesign } from '../views/drafts.ts';
import { requireHint } from '../views/hints.ts';
import { listJudgedProblems } from '../views/problem-list.ts';
import { describeSubmission, encodeCounterexample } from '../views/verdict.ts';

export const targetSchema = z.object({ problem: z.string().max(200), followUp: z.int().min(0) });
const designSchema = targetSchema.extend({ text: z.string().max(MAX_DESIGN_LENGTH) });
const idSchema = z.object({ id: z.int().min(0) });

export const judgeEndpoints = defineEndpoints<JudgeApi, DesignServices>({
  'design/problems': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ problems: await listJudgedProblems(context) }),
  },
  'design/problem': {
    input: targetSchema,
    policy: allowAll,
    async run(request, context) {
      const target = await refreshUnlockedTarget(request, context);
      const details = await describeJudgedProblem(target, context);
      return { ...details, flawedDesign: await findOfferedDesign(target, context) };
    },
  },
  'design/submit': {
    input: designSchema,
    policy: allowAll,
    async run(request, context) {
      const target = await refreshUnlockedTarget(request, context);
      const { submission, reward } = await submitDesign(target, request.text, context, {
        onProgress: (passedTests) => context.reportProgress({ passedTests }),
      });
      return { ...(await describeSubmission(submission, context)), reward };
    },
  },
  'design/recheck': {
    input: z.object({ target: targetSchema.optional() }),
    policy: allowAll,
    async run({ target }, context) {
      await recheckSolutions(context, target && (await refreshUnlockedTarget(target, context)));
      return {};
    },
  },
  'design/stress': {
    input: designSchema.extend({ traffic: z.number(), killed: z.array(z.string().max(200)).max(100) }),
    policy: allowAll,
    async run(request, context) {
      const target = await refreshStressTarget(request, context);
      return context.workers.run(stressJob, { ...request, ...toJobInput(target, request.text) });
    },
  },
  'design/submissions': {
    input: targetSchema.extend({ beforeId: z.int().min(0) }),
    policy: allowAll,
    async run({ beforeId, ...request }, context) {
      const target = await refreshUnlockedTarget(request, context);
      return context.store.designSubmissions.listPage(context.learner.id, target, { beforeId });
    },
  },
  'design/submission': {
    input: idSchema,
    policy: allowAll,
    run: async ({ id }, context) => describeSubmission(await requireSubmission(id, context), context),
  },
  'design/hint': {
    input: targetSchema.extend({ index: z.int().min(0), test: z.enum(TEST_NAMES).optional() }),
    policy: allowAll,
    run: async (request, context) => ({
      hint: requireHint(await refreshUnlockedTarget(request, context), request),
    }),
  },
  'design/reserved': {
    input: targetSchema.pick({ problem: true }),
    policy: allowAll,
    run: async ({ problem }, context) => ({ isReserved: await isAnswerReserved(problem, context) }),
  },
  'design/answer': {
    input: targetSchema,
    policy: allowAll,
    run: async (request, context) => ({
      designs: await revealAnswer(await refreshUnlockedTarget(request, context), context),
    }),
  },
  'design/listed': {
    input: z.object({ problem: z.string().max(200), path: z.string().max(200) }),
    policy: allowAll,
    async run({ problem, path }, context) {
      const design = await revealListedDesign(problem, path, context);
      return { ...design, diagram: await encodeCounterexample(design.verdict, context) };
    },
  },
  'design/shared': {
    input: designSchema,
    policy: allowAll,
    async run(request, context) {
      const target = await refreshUnlockedTarget(request, context);
      const verdict = await revealSharedDesign(target, request.text, context);
      return { verdict, diagram: await encodeCounterexample(verdict, context) };
    },
  },
  'design/dispute': {
    input: idSchema.extend({ note: z.string().max(MAX_DISPUTE_NOTE_LENGTH) }),
    policy: allowAll,
    run: async ({ id, note }, context) => ({ submission: await disputeSubmission(id, note, context) }),
  },
});
