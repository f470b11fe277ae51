/** `/design stress`: one private message, whose menus change the traffic and kill components in place. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import {
  listStressParagraphs,
  parseTraffic,
  type StressResult,
  type StressSettings,
  TRAFFIC_STOPS,
} from '@quorum/judge/stress-report';
import { xor } from 'es-toolkit';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { allowAll, defineSubcommand, UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  appendBlocks,
  buttons,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
} from '../../../chat/index.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import { stressActions } from '../actions.ts';
import { stressPictureJob } from '../jobs.ts';
import { toActionArgs } from '../judge/drafts.ts';
import { requireStressTarget } from '../judge/stress.ts';
import { requireSubmission } from '../judge/submissions.ts';
import { type ResolvedTarget, toJobInput } from '../judge/targets.ts';
import { buildJudgeText } from '../judge/verdicts.ts';
import { breakLinks } from '../own-problems/escape.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { createBriefButton, MAX_OPTION_LENGTH } from './judge-replies.ts';
import { designFileOption, parseProblemOption, readUpload, saveAsDraft, toTarget } from './submit.ts';

type StressArgs = ActionArgs<typeof stressActions.stress>;

const stressInput = z.object({
  problem: z
    .string()
    .max(200)
    .describe('A problem that you have a design for, such as payments')
    .meta({ hasAutocomplete: true }),
  traffic: z
    .string()
    .max(20)
    .optional()
    .describe('A multiple of the problem’s peak, from 1x to 100x (default: 1x)'),
  kill: z.string().max(200).optional().describe('The components that lose a server, separated by commas'),
  file: designFileOption,
  design: z
    .string()
    .max(MAX_DESIGN_LENGTH)
    .optional()
    .describe('A design as text, which becomes your draft (default: your draft or last submission)'),
});

export const stressSubcommand = defineSubcommand<DesignServices, typeof stressInput>({
  summary: 'Turn up the traffic on your design or kill a component, and find the bottleneck',
  private: true,
  policy: allowAll,
  input: stressInput,
  async run({ problem, traffic = '1x', kill = '', design }, context) {
    const target = await requireStressTarget(parseProblemOption(problem).request, context);
    const source = (await readUpload(context)) ?? design;
    // The design is saved before anything else is checked, because chat clients discard a command once it is sent.
    const { designText, warning } = source
      ? await saveAsDraft(target, source, context)
      : { designText: await loadDesignText(target, context), warning: [] };
    const settings = { traffic: parseTraffic(traffic), killed: kill.split(/[\s,]+/).filter(Boolean) };
    return appendBlocks(await buildStressReply(target, designText, settings, undefined, context), warning);
  },
});

/** Returns the text that the editor would open with, unless that is the starter. */
async function loadDesignText(target: ResolvedTarget, { store, learner }: DesignContext): Promise<string> {
  const [draft] = await store.drafts.listVersions(learner.id, getProblemDraftName(target));
  const designText = draft?.text ?? (await store.designSubmissions.list(learner.id, target, 1))[0]?.text;
  if (designText !== undefined) return designText;
  throw new UserError(
    `You have no design for \`${target.problem}\` yet. Write one with \`/design submit ${target.problem}\`, or attach a file.`,
  );
}

async function buildStressReply(
  target: ResolvedTarget,
  designText: string,
  settings: StressSettings,
  submissionId: number | undefined,
  { workers }: DesignContext,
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
    footnote([`${escapeDisplayName(target.title)}.`, ...result.notes.map(breakLinks)].join(' ')),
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

async function replyToAction(args: StressArgs, context: DesignContext): Promise<Reply> {
  const { submissionId, traffic, killed } = args;
  const target = await requireStressTarget(toTarget(args), context);
  const designText =
    submissionId === undefined
      ? await loadDesignText(target, context)
      : (await requireSubmission(submissionId, context)).text;
  return buildStressReply(target, designText, { traffic, killed }, submissionId, context);
}

export const stressActionHandlers: ActionHandlers<typeof stressActions, DesignServices> = {
  stress: { policy: allowAll, ackMode: 'private', run: ({ args }, context) => replyToAction(args, context) },
  traffic: {
    policy: allowAll,
    ackMode: 'update',
    run: ({ args, selectedValues: [value = ''] }, context) =>
      replyToAction({ ...args, traffic: parseTraffic(value) }, context),
  },
  kill: {
    policy: allowAll,
    ackMode: 'update',
    run: ({ args, selectedValues }, context) =>
      replyToAction({ ...args, killed: xor(args.killed, selectedValues) }, context),
  },
};
