import { createRunConfig, getDefaultPreset, resolveRunRequest } from '@quorum/sim';
import { partition } from 'es-toolkit';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommand, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { stripGreeting } from '../../../bot/fallback-reply.ts';
import { buttons, privateReply, text } from '../../../chat/index.ts';
import { matchRequest } from '../../course/index.ts';
import { findPredictionRuns, renderQuizItem } from '../../practice/index.ts';
import {
  buildFullComparisonReply,
  buildFullFigureReply,
  buildRunChecksReply,
  buildRunDetailsReply,
  saveAndAnimateRun,
  saveAndCompareRuns,
  saveAndShowRun,
  saveAndShowTakeaway,
  simulateActions,
} from '../../run-view/index.ts';
import { SAVED_PREDICTION_TEXT, startPrediction, startRunQuiz } from '../flows/questions.ts';
import {
  forkRun,
  reopenRun,
  reseedRun,
  startComparison,
  startContrast,
  startRequestedRun,
  startSampleRun,
} from '../flows/runs.ts';
import { simulateInput } from '../rules/request.ts';
import type { SimulateServices } from '../services.ts';
import { buildComparisonForm, buildComparisonPicker } from '../views/comparison-options.ts';
import { explainPostedRun } from '../views/explanation.ts';
import { buildRecordingReply } from '../views/recording.ts';
import { buildFaultQuestion, loadRunConfig } from '../views/saved-run.ts';
import { listSuggestions } from '../views/suggestions.ts';
import { simulateEndpoints } from './endpoints.ts';

/**
 * The `/simulate` command. Its buttons carry the run's ID, so they work in old messages and after a restart. A button's
 * `policy` says who may press it, and its `ackMode` whether it gets a new reply, a private one, an update or a form.
 */
const simulateCommand: Command<SimulateServices> = defineCommand({
  name: 'simulate',
  isImpersonal: true,
  readOnly: true,
  summary: 'Simulate a protocol or AWS service and see what happens, step by step.',
  policy: allowAll,
  input: simulateInput,
  examples: ['/simulate raft preset=leader-crash seed=7'],
  run: startRequestedRun,
  async onFreeText(message, context) {
    const [pairs, words] = partition(message.split(/\s+/), (word) => word.includes('='));
    const request = matchRequest(stripGreeting(words.join(' ')));
    return request?.kind === 'simulation'
      ? startRequestedRun({ scenario: request.subject, set: pairs.join(' ') }, context)
      : undefined;
  },
  onPostMention: explainPostedRun,
  complete: (option, query, { scenarios }, entered) => listSuggestions(option, query, entered, scenarios),
  endpoints: simulateEndpoints,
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
      run: ({ args, selectedValues: [index = '0'] }, context) =>
        startContrast(args.runId, Number(index), context),
    },
    /** A public reply has this button for everyone, although the story may have nothing to ask of whoever presses it. */
    predict: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const item = await startPrediction(args, context);
        if (item) return privateReply(...(await renderQuizItem(item, context)));
        return privateReply(
          text(SAVED_PREDICTION_TEXT),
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
      run({ selectedValues: [id] }, context) {
        if (id === undefined) return startSampleRun(context);
        const scenario = context.scenarios.get(id);
        return saveAndShowRun(createRunConfig(scenario, getDefaultPreset(scenario)), context);
      },
    },
    preset: {
      policy: allowAll,
      ackMode: 'reply',
      run({ args, selectedValues: [preset] }, context) {
        const { runConfig } = resolveRunRequest(context.scenarios.get(args.scenarioId), { preset });
        return saveAndShowRun(runConfig, context);
      },
    },
    /** Repeats the run with a new seed. */
    seed: {
      policy: allowAll,
      ackMode: 'reply',
      run: ({ args }, context) => reseedRun(args.runId, context),
    },
    animate: {
      policy: allowAll,
      ackMode: 'reply',
      run: async ({ args }, context) => saveAndAnimateRun(await loadRunConfig(args.runId, context), context),
    },
    checks: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        buildRunChecksReply(await loadRunConfig(args.runId, context), context),
    },
    recording: {
      policy: allowAll,
      ackMode: 'reply',
      run: ({ args }, context) => buildRecordingReply(args.recordingId, context),
    },
    /** Asks what to compare with. `beside` handles a choice from the lists, and `typed` handles the form. */
    compare: {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, context) {
        const runConfig = await loadRunConfig(args.runId, context);
        const scenario = context.scenarios.get(runConfig.scenario);
        return privateReply(...buildComparisonPicker(args.runId, scenario, runConfig));
      },
    },
    beside: {
      policy: allowAll,
      ackMode: 'reply',
      run: async ({ args, selectedValues: [against = ''] }, context) =>
        startComparison(await loadRunConfig(args.runId, context), against, context),
    },
    typed: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args }) => buildComparisonForm(args.runId),
      async run(interaction, context) {
        const runConfig = await loadRunConfig(interaction.args.runId, context);
        return startComparison(runConfig, getFormFieldValue(interaction, 'against'), context);
      },
    },
    quiz: {
      policy: allowAll,
      ackMode: 'private',
      run: async ({ args }, context) =>
        privateReply(...(await renderQuizItem(await startRunQuiz(args, context), context))),
    },
    /** Asks which fault to inject. `fork` handles the choice and forks the run at that event. */
    fault: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => buildFaultQuestion(args, context),
    },
    fork: { policy: allowAll, ackMode: 'reply', run: forkRun },
  }),
});

export default simulateCommand;
