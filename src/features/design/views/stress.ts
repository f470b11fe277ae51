/** A stress test's one private message, whose menus change the traffic and kill components in place. */

import {
  listStressParagraphs,
  type StressResult,
  type StressSettings,
  TRAFFIC_STOPS,
} from '@quorum/judge/stress-report';
import { escapeMarkdown } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import { buttons, footnote, type MessageBlock, privateReply, type Reply } from '../../../chat/index.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import { stressActions, toActionArgs } from '../actions.ts';
import { stressPictureJob, toJobInput } from '../jobs.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import { breakLinks } from '../rules/wording.ts';
import type { DesignViewContext } from '../services.ts';
import { createBriefButton, MAX_OPTION_LENGTH } from './buttons.ts';
import { buildJudgeText } from './judging.ts';

export type StressArgs = ActionArgs<typeof stressActions.stress>;

/** Returns the text that the editor would open with, unless that is the starter. */
export async function loadDesignText(
  target: ResolvedTarget,
  { store, learner }: DesignViewContext,
): Promise<string> {
  const [draft] = await store.drafts.listVersions(learner.id, getProblemDraftName(target));
  const designText = draft?.text ?? (await store.designSubmissions.findLatest(learner.id, target))?.text;
  if (designText !== undefined) return designText;
  throw new UserError(
    `You have no design for \`${target.problem}\` yet. Write one with \`/design submit ${target.problem}\`, or attach a file.`,
  );
}

export async function buildStressReply(
  target: ResolvedTarget,
  designText: string,
  settings: StressSettings,
  submissionId: number | undefined,
  { workers }: DesignViewContext,
): Promise<Reply> {
  const { result, picture } = await workers.run(stressPictureJob, {
    ...toJobInput(target, designText),
    ...settings,
  });
  const alt = result.headline.replaceAll('`', '');
  return privateReply(
    picture
      ? { kind: 'image', name: 'stress.png', bytes: picture.bytes, mime: picture.mime, alt }
      : buildJudgeText(result.headline),
    ...listStressParagraphs(result).map(buildJudgeText),
    footnote([`${escapeMarkdown(target.title)}.`, ...result.notes.map(breakLinks)].join(' ')),
    ...buildMenus({ ...toActionArgs(target), submissionId }, result),
    buttons(createBriefButton(target)),
  );
}

function buildMenus(
  design: Omit<StressArgs, 'traffic' | 'killed'>,
  { traffic, killed, components }: StressResult,
): MessageBlock[] {
  const withKills = { ...design, traffic, killed: [...killed] };
  // If the names don't fit in the menus' ids, the next choice starts again with everything running.
  const args = stressActions.traffic.canFit(withKills) ? withKills : { ...withKills, killed: [] };
  const switches = components
    .map(({ name, description }) => ({
      value: name,
      label: `${args.killed.includes(name) ? 'Restore' : 'Kill'} ${name}`,
      description,
    }))
    .filter(({ label }) => label.length <= MAX_OPTION_LENGTH);
  return [
    {
      kind: 'select',
      action: stressActions.traffic.id(args),
      placeholder: `Traffic: ${traffic}x the peak`,
      options: TRAFFIC_STOPS.map((stop) => ({ value: String(stop), label: `${stop}x the peak` })),
    },
    {
      kind: 'select',
      action: stressActions.kill.id(args),
      placeholder: 'Kill or restore a component',
      options: switches,
    },
  ];
}
