/** Shows a recording of a real server next to the simulation that it matches, in chat and in the web app. */

import { createRunConfig } from '@quorum/sim';
import { truncateAtWord } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import { buttons, footnote, heading, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import { loadRecordingLibrary } from '../../../content/recordings/index.ts';
import { recordingImageJob } from '../../../history-files/jobs.ts';
import { encodeImage } from '../../../infra/render/index.ts';
import type { ColorTheme } from '../../../infra/render/palette.ts';
import { buildRunImageBlock, runTimelineImageJob, simulateActions } from '../../run-view/index.ts';
import type { SimulateApi } from '../api.ts';
import type { SimulateViewContext } from '../services.ts';

const MAX_SUMMARY_VERDICT_LENGTH = 300;

export async function buildRecordingReply(id: string, context: SimulateViewContext): Promise<Reply> {
  const { recording, checked, simulation, command } = await drawComparison(id, context);
  const { bytes, mime } = checked.picture;
  const otherVariants = loadRecordingLibrary()
    .recordings.filter((other) => other.experiment === recording.experiment && other.id !== id)
    .map((other) => ({
      action: simulateActions.recording.id({ recordingId: other.id }),
      label: truncateAtWord(other.title, SELECT_MENU_LIMITS.label),
    }));
  const opening: MessageBlock[] = [
    heading(`On real ${recording.product}: ${recording.title}`),
    { kind: 'image', name: `${id}.png`, bytes, mime, alt: checked.alt, title: checked.source },
  ];
  return {
    blocks: [
      ...opening,
      text(`**${checked.source}**\n${checked.verdict}`),
      simulation.block,
      text(`**The matching simulation**\n${simulation.headline}`),
      footnote(`To repeat the experiment on your own machine, run \`${command}\` in a clone of Quorum.`),
      ...(otherVariants.length > 0 ? [buttons(...otherVariants)] : []),
    ],
    summary: [
      ...opening,
      text(truncateAtWord(checked.verdict, MAX_SUMMARY_VERDICT_LENGTH)),
      simulation.block,
      footnote('The first image is the recording, and the second is the matching simulation.'),
    ],
  };
}

export async function loadWebRecording(
  { id, theme }: SimulateApi['simulate/recording']['input'],
  context: SimulateViewContext,
): Promise<SimulateApi['simulate/recording']['output']> {
  const { checked, simulation, command } = await drawComparison(id, context, theme);
  return {
    source: checked.source,
    command,
    verdict: checked.verdict,
    recording: { image: encodeImage(checked.picture), alt: checked.alt },
    simulation: { image: encodeImage(simulation.picture), alt: simulation.block.alt },
  };
}

/** @param theme Overrides the learner's own theme, which the worker pool applies by default. */
async function drawComparison(id: string, { scenarios, workers }: SimulateViewContext, theme?: ColorTheme) {
  const recording = loadRecordingLibrary().recordings.find((candidate) => candidate.id === id);
  if (!recording)
    throw new UserError('That recording is no longer available. Use `/simulate` to start a new run.');
  const { scenario, preset, ...overrides } = recording.simulation;
  const runConfig = createRunConfig(scenarios.get(scenario), preset, overrides);
  const checked = await workers.run(recordingImageJob, { recording, theme });
  const { picture, summary } = await workers.run(runTimelineImageJob, { runConfig, theme, isForPhone: true });
  return {
    recording,
    checked,
    simulation: {
      picture,
      headline: summary.headline,
      block: buildRunImageBlock(runConfig, picture, summary),
    },
    command: `npm run task -- lab ${recording.experiment} --variant ${recording.name}`,
  };
}
