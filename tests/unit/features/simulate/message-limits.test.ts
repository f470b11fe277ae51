import type { RunConfig, SimulationRun } from '@quorum/sim';
import { chooseRunsToCompare, createRunConfig, type RunSummary, summarizeRun } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { encodeDiscordReply as encodeForDiscord } from '../../../../adapters/discord/encode.ts';
import { DISCORD_LIMITS } from '../../../../adapters/discord/limits.ts';
import { getDiscordMessageText } from '../../../../adapters/discord/message.ts';
import {
  encodeSlackBlocks as encodeForSlack,
  packBlocksIntoSlackMessages,
} from '../../../../adapters/slack/encode.ts';
import type { AppServices } from '../../../../src/app/services.ts';
import type { RequestContext } from '../../../../src/bot/command.ts';
import { type MessageBlock, toPlainText } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { saveAndCompareRuns, saveAndShowRun } from '../../../../src/features/run-view/flows/runs.ts';
import {
  comparisonOverviewJob,
  runOverviewJob,
  simulationSummaryJob,
} from '../../../../src/features/run-view/jobs.ts';
import { buildRunChecksReply } from '../../../../src/features/run-view/views/results.ts';
import { buildRunDetailsReply } from '../../../../src/features/run-view/views/run.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { createComparisonOutput, createOverviewOutput, FakeWorkers } from '../../../support/app/workers.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

/**
 * Stepping through a run edits one message in place, so content that did not fit would be posted in pieces.
 */
const expectSingleMessage = (blocks: readonly MessageBlock[]): void => {
  const { parts } = encodeForDiscord(blocks, { extras: 'first', dedupeKey: 'r' });
  expect(parts).toHaveLength(1);
  expect(getDiscordMessageText(parts[0]!.body).length).toBeLessThanOrEqual(DISCORD_LIMITS.text);
  expect(packBlocksIntoSlackMessages(encodeForSlack(blocks, () => 'F1'))).toHaveLength(1);
};

describe('a run fits in one message on every platform', async () => {
  const scenarios = await loadScenarios();
  const presetCases = scenarios.ids.flatMap((id) =>
    sampleSweep(Object.keys(scenarios.get(id).presets), 1).map((preset) => ({ id, preset })),
  );

  /** The most recent run is cached because consecutive views show the same one. */
  let cachedRun: { readonly key: string; readonly run: SimulationRun } | undefined;
  const getCachedRun = (config: RunConfig): SimulationRun => {
    const key = JSON.stringify(config);
    if (cachedRun?.key !== key) cachedRun = { key, run: scenarios.run(config) };
    return cachedRun.run;
  };

  /** Creates a request context that stores nothing and records the summary of the last rendered run. */
  const createRecordingContext = (): {
    summary: RunSummary | undefined;
    readonly context: RequestContext & AppServices;
  } => {
    const recorded = { summary: undefined as RunSummary | undefined };
    const context = {
      now: () => 0,
      scenarios,
      channelRef: { platform: 'slack' },
      chatEvent: { private: true, user: {}, channelRef: { platform: 'slack', channel: 'C0STUDY0001' } },
      learner: { id: 1 },
      learning: { bank: createQuestionBank([]) },
      store: {
        deliveries: { markHandled() {} },
        runs: { save: async () => '9f3k2x7q' },
      },
      workers: new FakeWorkers()
        .stub(runOverviewJob, ({ runConfig, step }) => {
          const output = createOverviewOutput(getCachedRun(runConfig), step);
          recorded.summary = output.summary;
          return output;
        })
        .stub(comparisonOverviewJob, ({ runConfig, against }) =>
          createComparisonOutput(getCachedRun(runConfig), getCachedRun(against)),
        )
        .stub(simulationSummaryJob, ({ runConfig }) => summarizeRun(getCachedRun(runConfig))),
    } as unknown as RequestContext & AppServices;
    return Object.assign(recorded, { context });
  };

  it.each(presetCases)('for $id $preset', async ({ id, preset }) => {
    const recorded = createRecordingContext();
    const { context } = recorded;
    const config = createRunConfig(scenarios.get(id), preset);
    const replies = [
      await saveAndShowRun(config, context),
      await buildRunDetailsReply('9f3k2x7q', config, context),
    ];
    for (const reply of replies) expectSingleMessage(reply.blocks);
    const blocks = replies.flatMap((reply) => reply.blocks);
    expect(toPlainText(blocks)).not.toMatch(/NaN|undefined|Infinity|\[object/);
    // Shares must be shown as percentages, and units must not be repeated.
    expect(toPlainText(blocks)).not.toMatch(/\d share\b|\b(\w{3,}): [\d.,]+ \1 · /i);
    const checks = toPlainText((await buildRunChecksReply(config, context)).blocks);
    for (const { property } of recorded.summary!.verdicts)
      expect(checks.toLowerCase()).toContain(property.toLowerCase());
    const { stepIndexes } = recorded.summary!;
    // Also check a step in the middle of the run and a comparison of the run with itself.
    if (stepIndexes.length > 0)
      expectSingleMessage(
        (await saveAndShowRun(config, context, { step: stepIndexes[stepIndexes.length >> 1]! })).blocks,
      );
    expectSingleMessage((await saveAndCompareRuns({ runConfig: config, against: config }, context)).blocks);
  });

  it.each(sampleSweep(scenarios.ids, 5))('for %s compared with a mutant', async (id) => {
    const scenario = scenarios.get(id);
    // Choose the mutant with the longest description.
    const [mutant] = Object.entries(scenario.mutants).sort(
      ([, a], [, b]) =>
        JSON.stringify([b.description, b.settings]).length -
        JSON.stringify([a.description, a.settings]).length,
    )[0]!;
    const { blocks } = await saveAndCompareRuns(
      chooseRunsToCompare(scenario, createRunConfig(scenario), mutant),
      createRecordingContext().context,
    );
    expectSingleMessage(blocks);
    expect(toPlainText(blocks)).toContain(`against=${mutant}`);
  });
});
