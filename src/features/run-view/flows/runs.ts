/**
 * A run's buttons carry the ID of its saved configuration. Each function here simulates a run, saves the configuration and
 * passes the ID to a view. Saving comes second, so that an invalid configuration never gets an ID.
 */

import { type ComparedRunConfigs, createRunConfig, parseRunSettingPairs, type RunConfig } from '@quorum/sim';
import { buttons, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { SimulationRef } from '../../../content/syllabus.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { comparisonOverviewJob, timelineAnimationJob } from '../jobs.ts';
import type { RunContext } from '../services.ts';
import { buildComparisonReply } from '../views/comparison.ts';
import {
  buildAnimationReply,
  buildOpenRunButton,
  buildRunReply,
  buildTakeawayReply,
  loadOverview,
  type RunViewOptions,
  renderNextImages,
} from '../views/run.ts';

const saveRun = (runConfig: RunConfig, { store, now }: RunContext): Promise<string> =>
  store.runs.save(runConfig, now());

export async function saveAndShowRun(
  runConfig: RunConfig,
  context: RunContext,
  view: RunViewOptions = {},
): Promise<Reply> {
  try {
    const overview = await loadOverview(runConfig, context, view);
    const shown = await buildRunReply(await saveRun(runConfig, context), runConfig, overview, context);
    return { ...shown, renderNextImages: () => renderNextImages(runConfig, context, view) };
  } catch (error) {
    return saveShorterRun(error, runConfig, context);
  }
}

export async function saveAndAnimateRun(runConfig: RunConfig, context: RunContext): Promise<Reply> {
  try {
    const { summary } = await loadOverview(runConfig, context);
    const { picture } = await context.workers.run(timelineAnimationJob, { runConfig });
    return buildAnimationReply(await saveRun(runConfig, context), runConfig, { picture, summary }, context);
  } catch (error) {
    return saveShorterRun(error, runConfig, context);
  }
}

/** If a run timed out, offers a shorter one that fits the time budget. Any other error is thrown again. */
async function saveShorterRun(error: unknown, runConfig: RunConfig, context: RunContext): Promise<Reply> {
  if (!(error instanceof JobTimeoutError) || error.suggestedSetting === undefined) throw error;
  const settings = { ...runConfig.settings, ...parseRunSettingPairs([error.suggestedSetting]) };
  const runId = await saveRun({ ...runConfig, settings }, context);
  return privateReply(
    text(error.message),
    buttons(buildOpenRunButton(runId, `Run with ${error.suggestedSetting}`)),
  );
}

export async function saveAndCompareRuns(compared: ComparedRunConfigs, context: RunContext): Promise<Reply> {
  const { runConfig, against } = compared;
  const overview = await context.workers.run(comparisonOverviewJob, { runConfig, against });
  const ids = [await saveRun(runConfig, context), await saveRun(against, context)] as const;
  return buildComparisonReply(ids, compared, overview, context);
}

export async function saveAndShowTakeaway(story: SimulationRef, context: RunContext): Promise<Reply> {
  const scenario = context.scenarios.get(story.scenarioId);
  const runConfig = createRunConfig(scenario, story.preset);
  const overview = await loadOverview(runConfig, context);
  return buildTakeawayReply(await saveRun(runConfig, context), scenario, runConfig, overview);
}
