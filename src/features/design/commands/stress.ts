/** `/design stress` and its menus. */
import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { parseTraffic } from '@quorum/judge/stress-report';
import { xor } from 'es-toolkit';
import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, defineSubcommand } from '../../../bot/command.ts';
import { appendBlocks, type Reply } from '../../../chat/index.ts';
import { type stressActions, toTarget } from '../actions.ts';
import { saveAsDraft } from '../flows/drafts.ts';
import { refreshStressTarget } from '../flows/targets.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { requireSubmission } from '../views/access.ts';
import { buildStressReply, loadDesignText, type StressArgs } from '../views/stress.ts';
import { designFileOption, parseProblemOption, readUpload } from './submit.ts';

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
    const target = await refreshStressTarget(parseProblemOption(problem).request, context);
    const source = (await readUpload(context)) ?? design;
    // The design is saved before anything else is checked, because chat clients discard a command once it is sent.
    const { designText, warning } = source
      ? await saveAsDraft(target, source, context)
      : { designText: await loadDesignText(target, context), warning: [] };
    const settings = { traffic: parseTraffic(traffic), killed: kill.split(/[\s,]+/).filter(Boolean) };
    return appendBlocks(await buildStressReply(target, designText, settings, undefined, context), warning);
  },
});

async function replyToAction(args: StressArgs, context: DesignContext): Promise<Reply> {
  const { submissionId, traffic, killed } = args;
  const target = await refreshStressTarget(toTarget(args), context);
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
