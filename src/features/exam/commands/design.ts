/**
 * The exam's design task. It can be rehearsed without faults any number of times, and submitted once a day.
 */

import { formatApproximateDuration, getElementOrThrow, truncateAtWord } from '@quorum/util';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, allowAll, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  buttons,
  code,
  type Form,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { describeDesignFault } from '../../../design/model/fault-description.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import { formatTargetResult } from '../../../design/verdict/report-text.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { designJob, getCachedDesign, loadDesign, saveDesign } from '../../design/index.ts';
import { examActions } from '../actions.ts';
import {
  createDesignTaskFaultRunConfig,
  createFaultFreeRunConfig,
  DESIGN_SUBMISSION_COOLDOWN_MS,
  DESIGN_TASK_RULES_TEXT,
} from '../design-task.ts';
import { createReferenceDesign, createStarterDesign } from '../design-variants.ts';
import { dropEarlyRetakes } from '../eligibility.ts';
import { chooseInitialDesignJob, validateExamDesignJob } from '../jobs.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import type { ExamDesignSubmission } from '../store/exams.ts';
import { examStatusButton } from './result.ts';

const SUBMISSION_TERMS = `When you submit your design, it must meet every SLO under randomly chosen faults. If it fails, you can try again after ${formatApproximateDuration(DESIGN_SUBMISSION_COOLDOWN_MS)}.`;

export async function showExamDesignTask(context: ExamContext): Promise<Reply> {
  const { store, learner, now } = context;
  const submissions = await store.exams.listDesignSubmissions(learner.id);
  const counted = dropEarlyRetakes(submissions, DESIGN_SUBMISSION_COOLDOWN_MS);
  const currentSubmission =
    counted.find(({ passed }) => passed) ??
    counted.find(({ at }) => at > now() - DESIGN_SUBMISSION_COOLDOWN_MS);
  if (currentSubmission) return showDesignResult(currentSubmission, context);
  const initialText = await context.workers.run(chooseInitialDesignJob, {
    previousText: submissions[0]?.text,
    learnerId: learner.id,
  });
  return reply(
    heading('Design exam'),
    text(
      'This checkout system misses its SLOs. Change the design so that it meets them, even when components fail.',
    ),
    code(initialText),
    text(DESIGN_TASK_RULES_TEXT),
    footnote(`You can test your design as often as you like. ${SUBMISSION_TERMS}`),
    buttons(
      createEditButton(await saveDesign(createFaultFreeRunConfig(initialText), context), context),
      examStatusButton,
    ),
  );
}

const createEditButton = (id: string, { learner }: ExamContext) => ({
  action: examActions.rehearse.id({ learnerId: learner.id, designId: id }),
  label: 'Edit design',
});

const buildDesignForm = ({ args }: ActionInteraction<ActionArgs<typeof examActions.rehearse>>): Form => ({
  action: examActions.rehearse.id(args),
  title: 'Your checkout design',
  about: DESIGN_TASK_RULES_TEXT,
  submit: 'Test design',
  fields: [
    {
      kind: 'paragraph',
      name: 'design',
      label: 'Components and arrows (one per line)',
      required: true,
      maxLength: MAX_DESIGN_TEXT_LENGTH,
      value: getCachedDesign(args.designId)?.text ?? createStarterDesign(args.learnerId),
    },
  ],
});

export const designTaskHandlers = {
  design: {
    policy: allowAll,
    ackMode: 'private',
    run: (_interaction, context) => showExamDesignTask(context),
  },
  rehearse: {
    policy: allowAll,
    ackMode: 'form',
    form: buildDesignForm,
    maxFieldLength: MAX_DESIGN_TEXT_LENGTH,
    async run(interaction, context) {
      const runConfig = createFaultFreeRunConfig(
        await validateDesign(getFormFieldValue(interaction, 'design'), context),
      );
      const { meetsTargets, missesTarget, blocks } = await runDesign(runConfig, context);
      const id = await saveDesign(runConfig, context);
      return reply(
        heading(
          `Without faults, your design ${meetsTargets ? 'meets' : missesTarget ? 'misses' : 'doesn’t clearly meet'} its SLOs`,
        ),
        ...blocks,
        footnote(`This test run isn’t graded. ${SUBMISSION_TERMS}`),
        buttons(
          createEditButton(id, context),
          ...(meetsTargets
            ? [{ action: examActions.hand.id({ designId: id }), label: 'Submit design' }]
            : []),
        ),
      );
    },
  },
  hand: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const { store, learner } = context;
      const runConfig = await loadDesign(args.designId, context);
      if (!runConfig)
        throw new UserError('This design is no longer available. Use `/assess design` to start over.');
      const submission = {
        learner: learner.id,
        at: context.now(),
        text: await validateDesign(runConfig.text, context),
        seed: await drawSolvableSeed(context),
      };
      // The submission is saved before it runs, so canceling cannot be used to get different faults.
      const stored = await store.exams.submitDesign(
        submission,
        submission.at - DESIGN_SUBMISSION_COOLDOWN_MS,
      );
      if (stored.text === submission.text) return showDesignResult(stored, context);
      throw new UserError(
        `You recently submitted another design. You can submit again after ${formatTimeTag(stored.at + DESIGN_SUBMISSION_COOLDOWN_MS)}.`,
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof examActions, ExamServices>>;

const validateDesign = (text: string, { workers, learner }: ExamContext): Promise<string> =>
  workers.run(validateExamDesignJob, { text, learnerId: learner.id });

const MAX_SEED_DRAWS = 5;

/**
 * Draws the seed for a submission's faults. A seed is used only if the reference design meets every target under
 * it, so no one fails a test that can't be passed.
 */
async function drawSolvableSeed(context: ExamContext): Promise<number> {
  const { learner, random } = context;
  const reference = await validateDesign(createReferenceDesign(learner.id), context);
  for (let draw = 0; draw < MAX_SEED_DRAWS; draw++) {
    const seed = Math.floor(random() * 1e6);
    if ((await runDesign(createDesignTaskFaultRunConfig(reference, seed), context)).meetsTargets) return seed;
  }
  throw new UserError(
    'Quorum couldn’t prepare a fair set of faults, so your design wasn’t submitted. Please try again.',
  );
}

async function runDesign(runConfig: DesignRunConfig, { workers }: ExamContext) {
  const { picture, reports, alt } = await workers.run(designJob, {
    kind: 'run',
    runConfig,
    shouldFindFixes: false,
  });
  const { targets } = getElementOrThrow(reports, 0);
  const blocks: MessageBlock[] = [
    {
      kind: 'image',
      name: 'checkout.png',
      bytes: picture.bytes,
      mime: picture.mime,
      alt: truncateAtWord(alt, 950),
    },
    text(targets.map(formatTargetResult).join('\n')),
  ];
  return {
    blocks,
    missesTarget: targets.some((target) => target.verdict === 'missed'),
    meetsTargets: targets.length > 0 && targets.every((target) => target.verdict === 'met'),
  };
}

async function showDesignResult(submission: ExamDesignSubmission, context: ExamContext): Promise<Reply> {
  const runConfig = createDesignTaskFaultRunConfig(submission.text, submission.seed);
  const { meetsTargets, blocks } = await runDesign(runConfig, context).catch((error) => {
    throw error instanceof JobTimeoutError
      ? new UserError('Your design was saved, but grading timed out. Use `/assess design` to grade it again.')
      : error;
  });
  if (submission.passed === null) await context.store.exams.recordDesignResult(submission, meetsTargets);
  const passed = submission.passed ?? meetsTargets;
  return reply(
    heading(`Design exam: ${passed ? 'passed' : 'not passed'}`),
    text(runConfig.faults.map(describeDesignFault).join('\n')),
    ...blocks,
    ...(passed
      ? []
      : [
          text(
            `You can try again with new random faults after ${formatTimeTag(submission.at + DESIGN_SUBMISSION_COOLDOWN_MS)}.`,
          ),
        ]),
    buttons(examStatusButton, {
      action: crossFeatureActions.design.open.id({ designId: await saveDesign(runConfig, context) }),
      label: 'Open in design lab',
    }),
  );
}
