/** Words the offer of a language model's feedback on a written answer, and the feedback itself. */

import { escapeMarkdown } from '@quorum/util';
import { canSender } from '../../../bot/assistant-policy.ts';
import { footnote, type MessageBlock, text } from '../../../chat/index.ts';
import type { LanguageModel } from '../../../infra/llm/index.ts';
import type { ModelTurnResult } from '../../../infra/llm/interviewer-model.ts';
import { USAGE_LIMIT_TEXT } from '../../../infra/llm/token-budget.ts';
import type { PracticeViewContext } from '../services.ts';

export const AI_FEEDBACK_LABEL = 'Get AI feedback';

export type FeedbackModelInfo = Pick<LanguageModel, 'name' | 'destination'>;

/** Returns the model, if there is one and the requester may use it. */
export const findFeedbackModel = <Model extends FeedbackModelInfo>(
  context: Pick<PracticeViewContext, 'user' | 'channelRef'> & { readonly model?: Model },
): Model | undefined => (canSender('use-language-model', context) ? context.model : undefined);

/** It goes beside whatever control sends the answer. */
export const formatFeedbackNotice = ({ name, destination }: FeedbackModelInfo): string =>
  `For AI feedback (from ${name}), the question and your answer are sent to ${destination}.`;

/** A member's answer can steer what the model writes, so that is escaped like the answer. */
export function buildOpinionBlock({ name }: FeedbackModelInfo, opinion: ModelTurnResult): MessageBlock {
  if (!opinion.failure)
    return text(
      `**AI feedback** (the opinion of ${name}; doesn’t affect your grade)\n> ${escapeMarkdown(opinion.text)}`,
    );
  const reason = opinion.failure === 'over-budget' ? USAGE_LIMIT_TEXT : `${name} didn’t respond`;
  return footnote(`${reason}. This doesn’t affect your grade.`);
}
