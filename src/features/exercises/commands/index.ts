import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import {
  type ActionInteraction,
  allowAll,
  type Command,
  defineCommandGroup,
  defineSubcommand,
  UserError,
} from '../../../bot/command.ts';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import { privateReply, type Reply, reply } from '../../../chat/index.ts';
import { loadExercise } from '../../../grader/index.ts';
import { type ExerciseHintArgs, exerciseActions } from '../actions.ts';
import { cacheSolutionForms } from '../flows/submissions.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import { autocompleteBreakItTask } from '../views/break-game.ts';
import {
  buildExerciseListReply,
  renderExercise,
  renderExerciseHints,
  renderExerciseSelect,
  renderExerciseStage,
} from '../views/exercise.ts';
import { ACCEPTED_SUBMISSION_FILES, createExampleForm, createSubmissionForm } from '../views/forms.ts';
import { renderJavaStarter } from '../views/local-grading.ts';
import { loadAllProgress, loadProgressOn, renderExerciseProgressOverview } from '../views/progress.ts';
import { completeExercise, withRequestedExercise } from '../views/subject.ts';
import { breakItActionHandlers, breakItSubcommand } from './break-game.ts';
import { exerciseEndpoints } from './endpoints.ts';
import {
  attemptAuthorPolicy,
  gradeSubmittedSolution,
  recordLocalGrade,
  runSubmittedExample,
  sendFailedAttemptTrace,
  showFailedAttemptRun,
} from './submit.ts';

const exerciseIdOption = z
  .string()
  .max(200)
  .describe('The exercise’s ID or subject, such as leader-election or CQRS')
  .meta({ hasAutocomplete: true, takesFollowingWords: true });

/**
 * The `/exercise` command. A learner's code runs as the nodes of a simulation and is graded by how they
 * behave.
 */
const exerciseCommand: Command<ExerciseServices> = defineCommandGroup({
  name: 'exercise',
  readOnly: true,
  summary: 'Implement a protocol and test your code in 1,000 simulated runs with faults.',
  defaultSubcommand: 'show',
  examples: [
    '/exercise',
    '/exercise vector clocks',
    '/exercise show leader-election',
    '/exercise submit leader-election',
    '/exercise break two-leaders',
  ],
  subcommands: {
    list: defineSubcommand({
      summary: 'List the coding exercises',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => buildExerciseListReply(context),
    }),
    show: defineSubcommand({
      summary: 'Show an exercise with its starter code and hints, or open a failing run by its ID',
      private: true,
      policy: allowAll,
      input: z.object({ id: exerciseIdOption.optional().meta({ takesPhrase: true }) }),
      async run({ id }, context) {
        if (id === undefined) return buildExerciseListReply(context);
        return (await context.store.exerciseAttempts.get(id))
          ? showFailedAttemptRun(id, context)
          : withRequestedExercise(id, context, (exerciseId) => offerExercise(exerciseId, context));
      },
    }),
    submit: defineSubcommand({
      summary: 'Submit your solution and see the test results',
      private: true,
      policy: allowAll,
      input: z.object({
        id: exerciseIdOption,
        file: z
          .string()
          .optional()
          .describe('Your solution in TypeScript, JavaScript, or Java')
          .meta({ chat: 'file', accepts: ACCEPTED_SUBMISSION_FILES }),
        code: z
          .string()
          .max(200)
          .optional()
          .describe('A submission code from grading locally, instead of a file'),
      }),
      run: ({ id, code }, context) =>
        withRequestedExercise(id, context, async (exerciseId) =>
          code === undefined || context.files.file
            ? gradeSubmittedSolution(exerciseId, context)
            : recordLocalGrade(await loadExercise(exerciseId), code, context),
        ),
    }),
    status: defineSubcommand({
      summary: 'Show your solved exercises, attempts, and best results',
      private: true,
      policy: allowAll,
      input: z.object({}),
      async run(_input, context) {
        const all = await loadAllProgress(context);
        return privateReply(...renderExerciseProgressOverview(all), renderExerciseSelect(all));
      },
    }),
    break: breakItSubcommand,
  },
  complete: (_option, typed, services, _values, subcommand) =>
    subcommand === 'break' ? autocompleteBreakItTask(typed, services) : completeExercise(typed, services),
  endpoints: exerciseEndpoints,
  actions: bindActionHandlers(exerciseActions, {
    rate: { policy: allowAll, ackMode: 'private', run: rateExercise },
    ...breakItActionHandlers,
    list: { policy: allowAll, ackMode: 'private', run: (_input, context) => buildExerciseListReply(context) },
    open: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ selectedValues, args }, context) =>
        offerExercise(selectedValues[0] ?? args.exerciseId ?? '', context),
    },
    stage: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ selectedValues, args }) =>
        privateReply(
          ...renderExerciseStage(await loadExercise(args.exerciseId), selectedValues[0] ?? args.stageId),
        ),
    },
    /** `hint` shows the first hint, and `more` adds the next one below it. */
    hint: { policy: allowAll, ackMode: 'private', run: showHint },
    more: { policy: allowAll, ackMode: 'update', run: showHint },
    java: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) => renderJavaStarter(await loadExercise(args.exerciseId), context),
    },
    /** Opens the form and also handles its submission. */
    hand: {
      policy: allowAll,
      ackMode: 'form',
      form: createSubmissionForm,
      maxFieldLength: ACCEPTED_SUBMISSION_FILES.largest,
      run: (interaction, context) =>
        gradeSubmittedSolution(interaction.args.exerciseId, context, interaction),
    },
    run: {
      policy: allowAll,
      ackMode: 'form',
      form: createExampleForm,
      maxFieldLength: ACCEPTED_SUBMISSION_FILES.largest,
      run: runSubmittedExample,
    },
    trace: {
      policy: attemptAuthorPolicy,
      ackMode: 'private',
      run: ({ args }, context) => sendFailedAttemptTrace(args.attemptId, context),
    },
    /** Moves the playhead in the same message. */
    step: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args: { attemptId, step } }, context) =>
        showFailedAttemptRun(attemptId, context, typeof step === 'number' ? step : undefined),
    },
  }),
});

export default exerciseCommand;

async function offerExercise(id: string, context: ExerciseContext): Promise<Reply> {
  const progress = await loadProgressOn(id, context);
  await cacheSolutionForms(id, context);
  return privateReply(...renderExercise(progress), ...buildBrowserBlocks(`exercises/${id}`, context));
}

async function showHint({ args }: ActionInteraction<ExerciseHintArgs>): Promise<Reply> {
  return reply(...renderExerciseHints(await loadExercise(args.exerciseId), args));
}

async function rateExercise(
  interaction: ActionInteraction<ActionArgs<typeof exerciseActions.rate>>,
  context: ExerciseContext,
): Promise<Reply> {
  const { exerciseId: id, stars } = interaction.args;
  const attempts = (await context.store.exerciseAttempts.listByLearner(context.learner.id)).filter(
    (attempt) => attempt.exercise === id,
  );
  if (attempts.length === 0) throw new UserError('Submit a solution before you rate this exercise.');
  const description = `${id}, ${attempts.some(({ verdict }) => verdict === 'pass') ? 'solved' : 'not solved yet'}`;
  return recordFeedbackRating({ kind: 'exercise', activityId: id, description }, stars, context);
}
