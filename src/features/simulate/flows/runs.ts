/** Decides which run a request or a button means. `run-view` then simulates it, saves it and builds its message. */

import { createContrastConfig, createRunConfig, type RunConfig, resolveRunRequest } from '@quorum/sim';
import { withInjectedFault } from '@quorum/sim/exploration';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import type { Reply } from '../../../chat/index.ts';
import { resolveScenario } from '../../../content/scenario-resolver.ts';
import {
  chooseRunsToCompareJob,
  extendRunJob,
  getSelectedFault,
  saveAndAnimateRun,
  saveAndCompareRuns,
  saveAndShowRun,
  type simulateActions,
} from '../../run-view/index.ts';
import { parseRequest, rejectMistypedPreset, type SimulateInput } from '../rules/request.ts';
import type { SimulateContext } from '../services.ts';
import { loadRunConfig, loadRunStep } from '../views/saved-run.ts';
import { addPresetNotice, buildScenarioMenu, offerSimilarStories } from '../views/suggestions.ts';

/** Starts the run that a request names, by its scenario or its ID, or else offers the ones that it may mean. */
export async function startRequestedRun(input: SimulateInput, context: SimulateContext): Promise<Reply> {
  const request = parseRequest(input, context.chatEvent, context.scenarios);
  const { subject, preset, seed, settings, animate, against } = request;
  if (subject === '') return startSampleRun(context, seed);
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
    return offerSimilarStories(request, context);
  }
  const saveRun = animate ? saveAndAnimateRun : saveAndShowRun;
  const shown = await (against === undefined
    ? saveRun(runConfig, context)
    : startComparison(runConfig, against, context));
  return requested?.presetNotice ? addPresetNotice(shown, requested.presetNotice) : shown;
}

/** Starts a run that needs no introduction, with a menu of what else there is. */
export async function startSampleRun(context: SimulateContext, seed?: number): Promise<Reply> {
  const runConfig = createRunConfig(context.scenarios.get('raft'), 'leader-crash', { seed });
  const shown = await saveAndShowRun(runConfig, context);
  return { ...shown, blocks: [...shown.blocks, buildScenarioMenu(context)] };
}

export async function reopenRun(
  { runId, step }: ActionArgs<typeof simulateActions.open>,
  context: SimulateContext,
): Promise<Reply> {
  const isEventIndex = typeof step === 'number' && Number.isSafeInteger(step) && step >= 0;
  return saveAndShowRun(await loadRunConfig(runId, context), context, isEventIndex ? { step } : {});
}

/** Injected faults are dropped, because their timing is meaningless under a different seed. */
export async function reseedRun(runId: string, context: SimulateContext): Promise<Reply> {
  const previous = await loadRunConfig(runId, context);
  const seed = Math.floor(context.random() * 100_000);
  return saveAndShowRun({ ...previous, seed, interventions: [] }, context);
}

/** Injects the selected fault at a step, and extends the run until the system has reacted to it. */
export async function forkRun(
  interaction: ActionInteraction<ActionArgs<typeof simulateActions.fork>>,
  context: SimulateContext,
): Promise<Reply> {
  const { runConfig, step } = await loadRunStep(interaction.args, context);
  const fork = withInjectedFault(runConfig, getSelectedFault(interaction, step.faultOptions));
  return saveAndShowRun(await context.workers.run(extendRunJob, fork), context);
}

/** Compares a run with what the learner named. For a mutant, it may switch to a config in which the removed rule matters. */
export async function startComparison(
  runConfig: RunConfig,
  against: string,
  context: SimulateContext,
): Promise<Reply> {
  const compared = await context.workers.run(chooseRunsToCompareJob, { runConfig, against });
  return saveAndCompareRuns(compared, context);
}

/** Compares a run with one of the changes that its story offers. */
export async function startContrast(runId: string, index: number, context: SimulateContext): Promise<Reply> {
  const runConfig = await loadRunConfig(runId, context);
  const against = createContrastConfig(context.scenarios.get(runConfig.scenario), runConfig, index);
  if (!against) throw new UserError('This button has expired. Use **Compare**, under **Details**.');
  return saveAndCompareRuns({ runConfig, against }, context);
}
