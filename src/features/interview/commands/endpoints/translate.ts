/** The MCP tool that takes a translation. It serves practice too, but lives here because interviews build on designs. */

import * as z from 'zod';
import { assistantsOnlyPolicy } from '../../../../bot/assistant-policy.ts';
import { type Endpoint, UserError } from '../../../../bot/command.ts';
import { footnote, type MessageBlock } from '../../../../chat/index.ts';
import { getProblemCatalog } from '../../../../content/problems/index.ts';
import { parseTargetName } from '../../../../content/problems/judged-targets.ts';
import {
  buildAssistantTranslationBlocks,
  checkAssistantTranslation,
  formatInlineCode,
  receiveTranslation,
  type Translation,
  type TranslationReview,
  translationSchema,
} from '../../../design/index.ts';
import { saveMove } from '../../flows/design-turn.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';
import type { InterviewRecord } from '../../store/interviews.ts';
import { requireInterviewProblem } from '../../store/rounds.ts';
import { buildReadbackButtons } from '../../views/design.ts';
import { buildEffectBlocks } from '../../views/effects.ts';
import { createTranslationMove, loadTranslationSource } from '../../whiteboard/translation.ts';

const input = z.object({
  problem: z
    .string()
    .max(200)
    .optional()
    .describe('Such as payments or payments:follow-up. Omit it in an interview.'),
  ...translationSchema.shape,
});

const NEXT_STEPS: Readonly<Record<TranslationReview['kind'], string>> = {
  questions:
    'Ask the user these questions without suggesting answers or showing your design. Then send the whole translation again.',
  readback:
    'Show the user this readback unchanged. Press Confirm only once they say that it is what they meant.',
};

const IMPROVEMENT_STEP = 'If you can do better, send the whole translation again first.';

function buildAssistantNote({ review, notes }: { review: TranslationReview; notes: readonly string[] }) {
  const improvement = review.kind === 'readback' && notes.length > 0 ? [IMPROVEMENT_STEP] : [];
  // A note may quote the candidate.
  const lines = [...notes.map(formatInlineCode), ...improvement, NEXT_STEPS[review.kind]];
  return footnote(['For the assistant only:', ...lines].join(' '));
}

async function translateInInterview(
  record: InterviewRecord,
  translation: Translation,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { id } = record;
  const problem = requireInterviewProblem(record);
  const { source, target } = await loadTranslationSource(record, problem, context);
  const reviewed = await checkAssistantTranslation(target, translation, source, context);
  const result = await saveMove(id, createTranslationMove(reviewed, context.eventKey), context);
  const blocks = await buildEffectBlocks(result, context);
  return [...blocks, ...buildReadbackButtons(result.record), buildAssistantNote(reviewed)];
}

export const translateEndpoint: Endpoint<InterviewServices> = {
  input,
  policy: assistantsOnlyPolicy,
  assistantTool: {
    name: 'design_translate',
    description:
      'Write down a design that the user described in words or drew, bugs included, quote their words for each decision, and list what you left out. Read the translation rules that come with the brief first. Returns either questions for the user or a readback for them to confirm. Nothing is judged until they do. In an interview, record their messages first.',
  },
  async run({ problem, ...translation }: z.infer<typeof input>, context) {
    const request = problem ? parseTargetName(problem) : undefined;
    const record = await context.store.interviews.findActive(context.learner.id);
    if (record && (!request || getProblemCatalog().find(request.problem)?.id === record.state.problem))
      return { blocks: await translateInInterview(record, translation, context) };
    if (!request)
      throw new UserError('No interview is in progress, so name the problem, such as `payments`.');
    const received = await receiveTranslation(request, translation, context);
    return {
      blocks: [
        ...buildAssistantTranslationBlocks(received, context.channelRef.platform),
        buildAssistantNote(received),
      ],
    };
  },
};
