/** The MCP tool that gives an assistant everything that it needs to write a design down. */

import * as z from 'zod';
import { allowAll, type Endpoint } from '../../../bot/command.ts';
import { code, heading, type Reply } from '../../../chat/index.ts';
import { parseTargetName } from '../../../content/problems/judged-targets.ts';
import { recheckAndListProblems, recheckAndOfferBrief } from '../flows/brief.ts';
import { refreshUnlockedTarget } from '../flows/targets.ts';
import type { DesignServices } from '../services.ts';
import { buildTranslatorGuide } from '../views/notation.ts';

const input = z.strictObject({
  problem: z
    .string()
    .max(200)
    .optional()
    .describe(
      'Such as payments, payments:follow-up or the ID of the user’s own problem (default: list them)',
    ),
});

/** The controls lead to the answer and to a form that skips the readback, and a translator should use neither. */
const listReadableBlocks = ({ blocks }: Reply) =>
  blocks.filter(({ kind }) => !['buttons', 'select', 'image'].includes(kind));

export const assistantBriefEndpoint: Endpoint<DesignServices> = {
  input,
  policy: allowAll,
  assistantTool: {
    name: 'design_brief',
    description:
      'Start here to practice a system design or have one checked. Returns a problem’s requirements, a starter, the rules for design_translate and the whole notation. Without a problem, it lists them, or in an interview returns only the rules and the notation. If the user asks for a hint or the answer, pass /design submit and the problem to the command tool.',
  },
  async run({ problem }: z.infer<typeof input>, context) {
    // An interview reveals its own requirements when it is time.
    if (!problem && (await context.store.interviews.findActive(context.learner.id)))
      return { blocks: buildTranslatorGuide() };
    if (!problem) return { blocks: listReadableBlocks(await recheckAndListProblems(context)) };
    const target = await refreshUnlockedTarget(parseTargetName(problem), context);
    return {
      blocks: [
        ...listReadableBlocks(await recheckAndOfferBrief(target, context)),
        heading('Starter'),
        code(target.summary.starter),
        ...buildTranslatorGuide(),
      ],
    };
  },
};
