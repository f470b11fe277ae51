import { TEST_NAMES } from '@quorum/judge/verdict';
import * as z from 'zod';
import { type ActionArgs, defineActions, integerArg, noArgs, uniquenessTagArg } from '../../bot/action-id.ts';
import { crossFeatureActions, judgedProblemArgs } from '../../bot/links.ts';
import { formatFollowUpSlug } from '../../lib/drafts.ts';
import type { JudgeTarget } from './api.ts';

export const judgeActions = {
  ...crossFeatureActions.judge,
  ...defineActions('design', {
    problems: noArgs,
    /** The form opens with the submission or else the starter. With `source`, it opens as `cacheDraftForm` says. */
    write: judgedProblemArgs.extend({
      submissionId: integerArg.optional(),
      source: z.literal('draft').optional(),
      /** Identifies the draft's text that the form opened with. */
      draftHash: z.string().optional(),
      /** The form opens with this listed design instead, such as `rejected/1-no-cache`. */
      listedPath: z.string().optional(),
    }),
    /** Submits the colleague's design unchanged. */
    flawed: judgedProblemArgs,
    /** Submits a design that the learner `authorId` pasted into a message. */
    pasted: z.object({ designId: z.string(), problemId: z.string(), authorId: integerArg }),
    /** Submits a design again after the judge ran out of time for it. */
    retry: z.object({ submissionId: integerArg }),
    /** Submits a design again with the sizes that its verdict advises. */
    resize: z.object({ submissionId: integerArg }),
    /** The hints for a rejection's `topic` come before the problem's own for the failed `test`. */
    hint: judgedProblemArgs.extend({
      index: integerArg,
      topic: z.string().optional(),
      test: z.enum(TEST_NAMES).optional(),
    }),
    /** Shows the brief's summary, even if the problem opens on a colleague's design. */
    summary: judgedProblemArgs,
    /** Shows the whole brief. */
    requirements: judgedProblemArgs,
    /** Lists the latest submissions, or those before the one with `beforeId`. */
    history: judgedProblemArgs.extend({ beforeId: integerArg.optional() }),
    /** A select supplies the id of the submission. */
    submission: noArgs,
    /** Shows a submission in plain English. */
    explain: z.object({ submissionId: integerArg }),
  }),
};

/** `attack` opens Try to break it yourself, `move` continues it, `steps` shows the verdict, and `trace` shows all of it. */
export const attackActions = defineActions('design', {
  attack: z.object({ submissionId: integerArg }),
  /** The moves are one byte each, in base64url. A select supplies one more as its value. */
  move: z.object({
    submissionId: integerArg,
    encodedMoves: z.string().optional(),
    page: integerArg.optional(),
    tag: uniquenessTagArg,
  }),
  steps: z.object({ submissionId: integerArg }),
  /** Shows a verdict with all of its steps, what was tested, and every button. */
  trace: z.object({ submissionId: integerArg }),
});

/** Without a submission, the stress test uses the learner's draft. */
const stressArgs = judgedProblemArgs.extend({
  submissionId: integerArg.optional(),
  traffic: z.coerce.number<number>(),
  killed: z.array(z.string()),
});

/** `stress` opens a stress test. The selects `traffic` and `kill` supply the setting that changes. */
export const stressActions = defineActions('design', {
  stress: stressArgs,
  traffic: stressArgs,
  kill: stressArgs,
});

const ownProblemArgs = z.object({ problemId: z.string() });

export const ownProblemActions = defineActions('design', {
  /** Shows one of the learner's problems, whose id a select may supply, or else lists them. */
  own: ownProblemArgs.partial(),
  /** The form opens with the problem, or else with a built-in problem's template, or else with the shortest one. */
  compose: ownProblemArgs.partial().extend({
    templateId: z.string().optional(),
    /** Identifies the text that the form opened with. */
    openedHash: z.string().optional(),
  }),
  /** A select supplies the id of a built-in problem. */
  template: noArgs,
  format: noArgs,
  download: ownProblemArgs,
  audit: ownProblemArgs,
  /** `delete` asks, and `deleted` confirms. */
  delete: ownProblemArgs,
  deleted: ownProblemArgs,
});

const testArgs = z.object({ id: integerArg });
/** It is from `getNoticeId`, and says which model the member has been told of. */
const noticeIdArg = z.string().optional();

export const designTestActions = defineActions('design', {
  /** Opens the form with the latest description. A form that is submitted with a `step` adds to that description. */
  describe: judgedProblemArgs.extend({
    step: z.enum(['answer', 'change']).optional(),
    noticeId: noticeIdArg,
  }),
  /** Shows a test's result, and first asks the model for whatever it lacks. */
  'test-run': testArgs.extend({ noticeId: noticeIdArg }),
  predict: testArgs,
  'skip-prediction': testArgs,
  'test-answer': testArgs.extend({ noticeId: noticeIdArg }),
  'test-details': testArgs,
  'test-trace': testArgs,
  'test-readback': testArgs,
});

export const translationActions = defineActions('design', {
  /** `confirm` submits a translation that was read back, and `amend` withdraws it. */
  confirm: z.object({ id: integerArg }),
  amend: z.object({ id: integerArg }),
  /** Shows the full readback of a translation. */
  readback: z.object({ id: integerArg }),
});

export const toActionArgs = ({ problem, followUp }: JudgeTarget) => ({
  problemId: problem,
  part: followUp > 0 ? formatFollowUpSlug(followUp) : undefined,
});

export const toTarget = ({ problemId = '', part }: ActionArgs<typeof judgeActions.brief>): JudgeTarget => ({
  problem: problemId,
  followUp: part ? Number(/\d+$/.exec(part) ?? 1) : 0,
});
