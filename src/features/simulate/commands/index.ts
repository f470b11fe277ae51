import type { RunConfig } from '@quorum/sim';
import {
  assertFaultIsMeaningful,
  createContrastConfig,
  createRunConfig,
  formatVirtualTime,
  resolveRunRequest,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { withInjectedFault } from '@quorum/sim/exploration';
import { partition, uniqBy } from 'es-toolkit';
import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import type { Command } from '../../../bot/command.ts';
import {
  type ActionInteraction,
  allowAll,
  defineCommand,
  defineEndpoints,
  getFormFieldValue,
  UserError,
} from '../../../bot/command.ts';
import { stripGreeting } from '../../../bot/fallback-reply.ts';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import { resolveScenario, suggestStories } from '../../../content/scenario-resolver.ts';
import { matchRequest } from '../../course/index.ts';
import { findPredictionRuns, renderQuizItem, toQuizItemArgs } from '../../practice/index.ts';
import {
  buildFaultPicker,
  buildFullComparisonReply,
  buildFullFigureReply,
  buildRunChecksReply,
  buildRunDetailsReply,
  chooseRunsToCompareJob,
  extendRunJob,
  getSelectedFault,
  offerSimulations,
  saveAndAnimateRun,
  saveAndCompareRuns,
  saveAndShowRun,
  saveAndShowTakeaway,
  simulateActions,
  simulationSummaryJob,
} from '../../run-view/index.ts';
import type { SimulateApi } from '../api.ts';
import type { SimulateCommandContext, SimulateCommandServices } from '../services.ts';
import { showDefaultPreset, showSampleRun } from './catalog.ts';
import { buildComparisonPicker } from './comparison-options.ts';
import { explainPostedRun } from './explain.ts';
import { startPrediction } from './prediction.ts';
import { recordingEndpoints, showRecording } from './recordings.ts';
import {
  formatPairs,
  parseRequest,
  rejectMistypedPreset,
  type SimulateInput,
  simulateInput,
} from './request.ts';
import { listSuggestions } from './suggestions.ts';

/**
 * The `/simulate` command. Its buttons carry the run's id, so they work in old messages and after a restart.
 */
const simulateCommand: Command<SimulateCommandServices> = defineCommand({
  name: 'simulate',
  isImpersonal: true,
  readOnly: true,
  summary: 'Simulate a protocol or AWS service and see what happens, step by step.',
  policy: allowAll,
  input: simulateInput,
  examples: ['/simulate raft preset=leader-crash seed=7'],
  run: runRequest,
  async onFreeText(message, context) {
    const [pairs, words] = partition(message.split(/\s+/), (word) => word.includes('='));
    const request = matchRequest(stripGreeting(words.join(' ')));
    return request?.kind === 'simulation'
      ? runRequest({ scenario: request.subject, set: pairs.join(' ') }, context)
      : undefined;
  },
  onPostMention: explainPostedRun,
  complete: (option, query, { scenarios }, entered) => listSuggestions(option, query, entered, scenarios),
  endpoints: {
    ...recordingEndpoints,
    ...defineEndpoints<Pick<SimulateApi, 'simulate/predict'>, SimulateCommandServices>({
      'simulate/predict': {
        input: z.object({ scenarioId: z.string().max(100), preset: z.string().max(100) }),
        policy: allowAll,
        async run(story, context) {
          const item = await startPrediction(story, context);
          return { item: item && toQuizItemArgs(item) };
        },
      },
    }),
  },
  actions: bindActionHandlers(simulateActions, {
    /** Shows a run again, as a new message. */
    open: { policy: allowAll, ackMode: 'reply', run: ({ args }, context) => reopenRun(args, context) },
    watch: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) =>
        saveAndShowRun(createRunConfig(context.scenarios.get(args.scenarioId), args.preset), context),
    },
    /** Starts stepping, in a message that only this user sees. */
    explore: { policy: allowAll, ackMode: 'private', run: ({ args }, context) => reopenRun(args, context) },
    /** Moves the playhead in a private message. Under a public one, it answers privately and leaves that as it is. */
    step: {
      policy: allowAll,
      ackMode: 'update',
      run: async ({ args }, context) => ({ ...(await reopenRun(args, context)), private: true }),
    },
    figure: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args: { runId, againstId } }, context) {
        const runConfig = await loadRunConfig(runId, context);
        return againstId
          ? buildFullComparisonReply(runConfig, await loadRunConfig(againstId, context), context)
          : buildFullFigureReply(runConfig, context);
      },
    },
    /** Repeats the run with a change that its story offers. The button is the first, and the menu has them all. */
    contrast: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args, selectedValues: [index = '0'] }, context) {
        const runConfig = await loadRunConfig(args.runId, context);
        const against = createContrastConfig(
          context.scenarios.get(runConfig.scenario),
          runConfig,
          Number(index),
        );
        if (!against) throw new UserError('This button has expired. Use **Compare**, under **Details**.');
        return saveAndCompareRuns({ runConfig, against }, context);
      },
    },
    /** A public reply has this button for everyone, although the story may have nothing to ask of whoever presses it. */
    predict: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const item = await startPrediction(args, context);
        if (item) return privateReply(...(await renderQuizItem(item, context)));
        return privateReply(
          text('Your group’s season is saving this prediction for its post, or you have hidden it.'),
          buttons({ action: simulateActions.takeaway.id(args), label: 'Skip to the takeaway' }),
        );
      },
    },
    takeaway: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => saveAndShowTakeaway(args, context),
    },
    both: {
      policy: allowAll,
      ackMode: 'private',
      run({ args }, context) {
        const runs = findPredictionRuns(context.learning.bank.get(args.questionId), context.scenarios);
        if (!runs) throw new UserError('That question was withdrawn. Use `/simulate` to run its story.');
        return saveAndCompareRuns(runs, context);
      },
    },
    details: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        buildRunDetailsReply(args.runId, await loadRunConfig(args.runId, context), context),
    },
    list: {
      policy: allowAll,
      ackMode: 'reply',
      run: ({ selectedValues: [id] }, context) =>
        id === undefined ? showSampleRun(context) : showDefaultPreset(context.scenarios.get(id), context),
    },
    preset: {
      policy: allowAll,
      ackMode: 'reply',
      run: ({ args, selectedValues }, context) =>
        saveAndShowRun(
          resolveRunRequest(context.scenarios.get(args.scenarioId), { preset: selectedValues[0] }).runConfig,
          context,
        ),
    },
    /** Repeats the run with a new seed. */
    seed: {
      policy: allowAll,
      ackMode: 'reply',
      async run(interaction, context) {
        const previous = await loadRunConfig(interaction.args.runId, context);
        // Injected faults are dropped because their timing is meaningless under a different seed.
        return saveAndShowRun(
          { ...previous, seed: Math.floor(context.random() * 100_000), interventions: [] },
          context,
        );
      },
    },
    animate: {
      policy: allowAll,
      ackMode: 'reply',
      run: async (interaction, context) =>
        saveAndAnimateRun(await loadRunConfig(interaction.args.runId, context), context),
    },
    checks: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) =>
        buildRunChecksReply(await loadRunConfig(interaction.args.runId, context), context),
    },
    recording: {
      policy: allowAll,
      ackMode: 'reply',
      run: ({ args }, context) => showRecording(args.recordingId, context),
    },
    /** Asks what to compare with. `beside` handles a choice from the lists, and `typed` handles the form. */
    compare: {
      policy: allowAll,
      ackMode: 'private',
      async run(interaction, context) {
        const runConfig = await loadRunConfig(interaction.args.runId, context);
        return privateReply(
          ...buildComparisonPicker(
            interaction.args.runId,
            context.scenarios.get(runConfig.scenario),
            runConfig,
          ),
        );
      },
    },
    beside: {
      policy: allowAll,
      ackMode: 'reply',
      run: async (interaction, context) =>
        compareRuns(
          await loadRunConfig(interaction.args.runId, context),
          interaction.selectedValues[0] ?? '',
          context,
        ),
    },
    typed: {
      policy: allowAll,
      ackMode: 'form',
      form: (interaction) => ({
        action: simulateActions.typed.id(interaction.args),
        title: 'Compare with',
        submit: 'Run both',
        fields: [
          {
            kind: 'line',
            name: 'against',
            label: 'Settings for the second run',
            hint: 'Enter name=value pairs separated by spaces, such as nodes=3 loss=0.1',
            required: true,
            maxLength: 100,
          },
        ],
      }),
      run: async (interaction, context) =>
        compareRuns(
          await loadRunConfig(interaction.args.runId, context),
          getFormFieldValue(interaction, 'against'),
          context,
        ),
    },
    quiz: {
      policy: allowAll,
      ackMode: 'private',
      async run(interaction, context) {
        const { scenarios, learning, learner, now, random } = context;
        const { id: scenario, topic } = scenarios.get(interaction.args.scenarioId);
        const focusRun = { scenario, preset: interaction.args.preset };
        const item = await learning.startQuiz(learner, { focusRun, topic, count: 5 }, now(), random);
        if (!item) throw new UserError(`There are no questions on this topic yet.`);
        return privateReply(...(await renderQuizItem(item, context)));
      },
    },
    /** Asks which fault to inject. `fork` handles the choice and forks the run at that event. */
    fault: {
      policy: allowAll,
      ackMode: 'private',
      async run(interaction, context) {
        const { runConfig, step } = await loadRunStep(interaction, context);
        const scenario = context.scenarios.get(runConfig.scenario);
        const { params, actors } = validateAndResolveRunConfig(scenario, runConfig);
        // An older message may have this button where no fault applies. The scenario's error says what to change instead.
        if (step.faultOptions.length === 0)
          assertFaultIsMeaningful(scenario, params, { fault: 'crash', nodes: actors.map(({ id }) => id) });
        return privateReply(
          text(`**${formatVirtualTime(step.at)}** ${step.text}. Which fault do you want to inject next?`),
          ...buildFaultPicker(
            (listIndex) => simulateActions.fork.id({ ...interaction.args, listIndex }),
            step.faultOptions,
          ),
        );
      },
    },
    fork: {
      policy: allowAll,
      ackMode: 'reply',
      async run(interaction, context) {
        const { runConfig, step } = await loadRunStep(interaction, context);
        const fork = withInjectedFault(runConfig, getSelectedFault(interaction, step.faultOptions));
        return saveAndShowRun(await context.workers.run(extendRunJob, fork), context);
      },
    },
  }),
});

export default simulateCommand;

async function runRequest(input: SimulateInput, context: SimulateCommandContext): Promise<Reply> {
  const { subject, preset, seed, settings, animate, against } = parseRequest(input, context);
  if (subject === '') return showSampleRun(context, seed);
  if (animate && against !== undefined)
    throw new UserError("A comparison can't be animated. Remove either `animate` or `against`.");
  const certain = resolveScenario(subject, context.scenarios);
  const requested =
    certain &&
    resolveRunRequest(certain.scenario, {
      preset: preset ?? certain.preset,
      seed,
      settings: { ...certain.settings, ...settings },
      against,
    });
  const runConfig = requested?.runConfig ?? (await context.store.runs.get(subject));
  if (!runConfig) {
    rejectMistypedPreset(subject, context.scenarios);
    const stories = suggestStories(subject, context.scenarios);
    const offer = offerSimulations(
      preset ? uniqBy(stories, ({ scenario }) => scenario).map((story) => ({ ...story, preset })) : stories,
      formatPairs({ seed, animate, against, ...settings }),
    );
    // In Discord, a private reply to a mention is a direct message, and the channel would see no answer.
    return context.chatEvent.kind === 'message' ? offer : { ...offer, private: true, isRejection: true };
  }
  const showRun = animate ? saveAndAnimateRun : saveAndShowRun;
  const shown = await (against === undefined
    ? showRun(runConfig, context)
    : compareRuns(runConfig, against, context));
  return requested?.presetNotice ? addNotice(shown, requested.presetNotice) : shown;
}

/** Puts the notice right under the picture, both in the full reply and in what a channel sees. */
function addNotice(shown: Reply, notice: string): Reply {
  const insert = (blocks: Reply['blocks']) =>
    blocks.toSpliced(blocks.findIndex(({ kind }) => kind === 'image') + 1, 0, text(notice));
  return { ...shown, blocks: insert(shown.blocks), ...(shown.summary && { summary: insert(shown.summary) }) };
}

async function loadRunStep(
  interaction: ActionInteraction<ActionArgs<typeof simulateActions.fault>>,
  context: SimulateCommandContext,
) {
  const runConfig = await loadRunConfig(interaction.args.runId, context);
  const { step } = await context.workers.run(simulationSummaryJob, {
    runConfig,
    step: interaction.args.step,
  });
  if (step) return { runConfig, step };
  throw new UserError('Step to the point where you want to inject the fault, then press the button again.');
}

/** Shows two runs together. For a mutant, it may switch to a config in which the removed rule matters. */
const compareRuns = async (
  runConfig: RunConfig,
  against: string,
  context: SimulateCommandContext,
): Promise<Reply> =>
  saveAndCompareRuns(await context.workers.run(chooseRunsToCompareJob, { runConfig, against }), context);

async function loadRunConfig(runId: string, { store }: SimulateCommandServices): Promise<RunConfig> {
  const runConfig = await store.runs.get(runId);
  if (runConfig) return runConfig;
  throw new UserError('That run is no longer available. Use `/simulate` to start a new one.');
}

async function reopenRun(
  { runId, step }: ActionArgs<typeof simulateActions.open>,
  context: SimulateCommandContext,
): Promise<Reply> {
  const isEventIndex = typeof step === 'number' && Number.isSafeInteger(step) && step >= 0;
  return saveAndShowRun(await loadRunConfig(runId, context), context, isEventIndex ? { step } : {});
}
