/** Implements `OwnProblemsApi`. The endpoints share their logic with `/design problem`. */
import * as z from 'zod';
import { allowAll, defineEndpoints } from '../../../bot/command.ts';
import type { OwnProblemsApi } from '../api.ts';
import {
  auditOwnProblem,
  deleteOwnProblem,
  describeOwnProblem,
  listOwnProblems,
  listProblemTemplates,
  requireOwnProblem,
  saveOwnProblem,
} from '../own-problems/library.ts';
import { MAX_SAVED_PROBLEM_LENGTH } from '../own-problems/rules.ts';
import type { DesignServices } from '../services.ts';

const idSchema = z.object({ id: z.string().max(200) });

export const ownProblemEndpoints = defineEndpoints<OwnProblemsApi, DesignServices>({
  'design/own-problems': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ problems: await listOwnProblems(context) }),
  },
  'design/own-problem': {
    input: idSchema,
    policy: allowAll,
    run: async ({ id }, context) => describeOwnProblem(await requireOwnProblem(id, context), context),
  },
  'design/save-problem': {
    input: idSchema.partial().extend({ text: z.string().max(MAX_SAVED_PROBLEM_LENGTH) }),
    policy: allowAll,
    run: ({ id, text }, context) => saveOwnProblem(id, text, context),
  },
  'design/delete-problem': {
    input: idSchema,
    policy: allowAll,
    async run({ id }, context) {
      await deleteOwnProblem(id, context);
      return {};
    },
  },
  'design/audit-problem': {
    input: idSchema,
    policy: allowAll,
    run: ({ id }, context) => auditOwnProblem(id, context),
  },
  'design/templates': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({ templates: await listProblemTemplates(context) }),
  },
});
