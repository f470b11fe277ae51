/** Renders a question with its run, if it was generated from one or is a prediction. */

import {
  type ComparedRunConfigs,
  createRunConfig,
  formatTitledHeadline,
  formatVirtualTime,
  type RunConfig,
  type RunSummary,
  type ScenarioRegistry,
} from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { buttons, type ChannelRef, type MessageBlock, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { type Question, resolveQuestionRunConfig } from '../../../content/questions/index.ts';
import type { ColorTheme } from '../../../infra/render/palette.ts';
import type { JobRunner } from '../../../infra/workers/job.ts';
import {
  buildRunImageBlock,
  comparisonOverviewJob,
  runOverviewJob,
  runTimelineImageJob,
  simulateActions,
} from '../../run-view/index.ts';

export interface QuestionViewServices {
  readonly workers: JobRunner;
  readonly scenarios: ScenarioRegistry;
  readonly theme?: ColorTheme;
}

/** `channelRef` is where a private reply was asked for. A scheduled message has none. */
export type ReplyViewServices = QuestionViewServices & { readonly channelRef?: ChannelRef };

/** A prediction's prompt stands alone, so it goes without a picture that would move it to a direct message. */
export const wouldLeaveChannel = ({ channelRef }: ReplyViewServices): boolean =>
  channelRef !== undefined &&
  !channelRef.isDirect &&
  PLATFORM_TRAITS[channelRef.platform].lacksPrivateImages === true;

/** Every platform accepts alt text of this length. */
const MAX_ALT_TEXT_LENGTH = 950;

/** Returns the run that supports the question, if it has a valid one. The run reveals the answer. */
export function findQuestionRun(
  { run, moment }: Question,
  scenarios: ScenarioRegistry,
): RunConfig | undefined {
  try {
    return moment?.runConfig ?? (run && resolveQuestionRunConfig(run, scenarios));
  } catch (error) {
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  }
}

/** Returns a prediction's story, and the contrast that it asks about. Any other question has neither. */
export function findPredictionRuns(
  question: Question | undefined,
  scenarios: ScenarioRegistry,
): ComparedRunConfigs | undefined {
  const against = question?.outcomes && findQuestionRun(question, scenarios);
  return against && { runConfig: createRunConfig(scenarios.get(against.scenario), against.preset), against };
}

/** Leaves out a picture that the workers refuse or can't draw in time. */
function omitPicture(error: unknown): MessageBlock[] {
  if (error instanceof InvalidInputError) return [];
  throw error;
}

/**
 * Renders a prediction's story, or a generated question's run up to the moment that it asks about. Other questions have
 * no image.
 * @throws InvalidInputError if a generated question's run cannot be rendered.
 */
export async function renderRunUpToQuestionMoment(
  question: Question,
  { workers, scenarios, theme }: QuestionViewServices,
): Promise<MessageBlock[]> {
  const story = findPredictionRuns(question, scenarios)?.runConfig;
  if (story)
    return workers.run(runOverviewJob, { runConfig: story, theme }).then(
      // The alt text has what the picture has, and none of the story's reasons.
      ({ picture, summary, keyMoments }) => [
        buildRunImageBlock(story, picture, { ...summary, story: keyMoments.map((moment) => moment.text) }),
      ],
      omitPicture,
    );
  const { moment } = question;
  if (moment?.until === undefined) return [];
  const { runConfig, until } = moment;
  const { picture, summary } = await workers.run(runTimelineImageJob, {
    runConfig,
    until,
    isForPhone: true,
    theme,
  });
  const title = `${summary.title}, up to ${formatVirtualTime(until)}`;
  const name = `${runConfig.scenario}-until-${Math.round(until / 1000)}ms.png`;
  const alt = formatAltText(`${title}.`, summary);
  return [{ ...buildRunImageBlock(runConfig, picture, summary), name, alt, title }];
}

/**
 * Renders the whole run, or both of a prediction's, for a private reply after the question is answered. If rendering
 * fails, the image is left out so that the result is still shown.
 */
export async function renderFullQuestionRun(
  question: Question,
  services: ReplyViewServices,
): Promise<MessageBlock[]> {
  const { workers, scenarios, theme } = services;
  const runs = findPredictionRuns(question, scenarios);
  if (runs)
    return workers.run(comparisonOverviewJob, { ...runs, theme }).then(
      ({ picture, above, below }) =>
        wouldLeaveChannel(services)
          ? [
              text(`**After the change:** ${below.headline}.`),
              buttons({
                action: simulateActions.both.id({ questionId: question.id }),
                label: 'See both runs',
              }),
            ]
          : [buildRunImageBlock(runs.runConfig, picture, above, below)],
      omitPicture,
    );
  const runConfig = question.moment?.runConfig;
  if (!runConfig) return [];
  return workers.run(runTimelineImageJob, { runConfig, isForPhone: true, theme }).then(
    ({ picture, summary }) => [
      {
        ...buildRunImageBlock(runConfig, picture, summary),
        alt: formatAltText(`${formatTitledHeadline(summary)}.`, summary),
      },
    ],
    omitPicture,
  );
}

function formatAltText(head: string, { story }: RunSummary): string {
  let altText = head;
  for (const sentence of story) {
    if (altText.length + sentence.length + 3 > MAX_ALT_TEXT_LENGTH) return `${altText}\n…`;
    altText += `\n${sentence}`;
  }
  return altText;
}
