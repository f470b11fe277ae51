/** Answers a mention about a posted simulation. The post's own buttons say which run it shows. */

import { formatVirtualTime, type RunConfig } from '@quorum/sim';
import { TimeoutError, withTimeout } from 'es-toolkit';
import { splitActionId } from '../../../bot/action-id.ts';
import { crossFeatureActions, SAVED_REPLY_COMMAND } from '../../../bot/links.ts';
import type { PostedMessage } from '../../../chat/adapter.ts';
import { buildTextIfNotEmpty, buttons, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { isSeparateRequest } from '../../course/index.ts';
import { runOverviewJob } from '../../run-view/index.ts';
import type { SimulateViewContext } from '../services.ts';

/** Slack can delay a read of the history by a minute. */
const LOOKUP_TIMEOUT_MS = 5000;
const STILL_READING = reply(
  text(
    'I’m still loading the post above, so ask me again in a minute. To search the lessons instead, use `/ask`.',
  ),
);

/** Tells the run's story, or its computed moments if no story is true of it. It declines any other post. */
export async function explainPostedRun(
  post: PostedMessage,
  message: string,
  context: SimulateViewContext,
): Promise<Reply | undefined> {
  if (isSeparateRequest(message)) return undefined;
  const actionIds = await listPostActions(post, context);
  // Without its post, "why did that happen?" would get an unrelated lesson.
  if (actionIds === 'timed-out') return STILL_READING;
  const runConfig = await findPostedRun(actionIds, context);
  if (!runConfig) return undefined;
  const { story, keyMoments, summary } = await context.workers.run(runOverviewJob, { runConfig });
  const moments = keyMoments.map(({ atUs, text: caption, reason = '' }, index) =>
    `${index + 1}. **${formatVirtualTime(atUs)}** ${caption}. ${reason}`.trim(),
  );
  const lessonArgs = { scenarioId: runConfig.scenario, preset: runConfig.preset };
  return reply(
    heading((story ?? summary).headline),
    ...[story?.situation, moments.join('\n'), story?.takeaway].flatMap((part = '') =>
      buildTextIfNotEmpty(part),
    ),
    buttons({ action: crossFeatureActions.learn.about.id(lessonArgs), label: 'Read the lesson' }),
  );
}

/**
 * A post that can't be read has no actions. A Discord thread, for example, may not begin with a post at all. The run's
 * ID is read from the post's own buttons, so that no table has to track replies.
 */
function listPostActions(
  post: PostedMessage,
  { messenger }: SimulateViewContext,
): Promise<readonly string[] | 'timed-out'> {
  const list = async () => (await messenger(post.channelRef.platform)?.listActions?.(post)) ?? [];
  return withTimeout(list, LOOKUP_TIMEOUT_MS).catch((error) =>
    error instanceof TimeoutError ? ('timed-out' as const) : [],
  );
}

async function findPostedRun(
  actionIds: readonly string[],
  { store }: SimulateViewContext,
): Promise<RunConfig | undefined> {
  const actions = actionIds.map(splitActionId);
  // A lesson or a question can link to a run without being about it.
  const hasOtherSubject = actions.some(
    ({ command }) => command !== 'simulate' && command !== SAVED_REPLY_COMMAND,
  );
  for (const { command, name, segments } of actions) {
    if (command !== 'simulate' || (name === 'open' && hasOtherSubject)) continue;
    const runConfig = await store.runs.get(segments[0] ?? '');
    if (runConfig) return runConfig;
  }
  return undefined;
}
