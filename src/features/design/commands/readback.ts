/** The button under a verdict that shows the submitted design in plain English. */

import { formatReadback, type ReadbackSection } from '@quorum/judge/readback';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Platform,
  privateReply,
  text,
} from '../../../chat/index.ts';
import type { readbackActions } from '../actions.ts';
import { readbackJob } from '../jobs.ts';
import { requireSubmission } from '../judge/submissions.ts';
import { requireTarget, toJobInput } from '../judge/targets.ts';
import { buildJudgeText } from '../judge/verdicts.ts';
import type { DesignServices } from '../services.ts';
import { createBriefButton, MAX_INLINE_LENGTH } from './judge-replies.ts';

/** Steps are not a Markdown list, because a chat client would renumber them, and has no way to write `2.1`. */
const formatSection = ({ title, sentences }: ReadbackSection): string =>
  [`**${title}**`, ...sentences.map((one) => `${one.step ? `**${one.step}.**` : '-'} ${one.text}`)].join(
    '\n',
  );

export function buildReadbackBlocks(
  sections: readonly ReadbackSection[],
  platform: Platform,
): MessageBlock[] {
  const paragraphs = sections.map(formatSection);
  const hasLengthLimit = platform === 'discord' || platform === 'slack';
  if (!hasLengthLimit || paragraphs.join('').length <= MAX_INLINE_LENGTH)
    return paragraphs.map(buildJudgeText);
  const bytes = new TextEncoder().encode(formatReadback(sections));
  return [
    text('It is too long for a message, so here it is as a file.'),
    { kind: 'file', name: 'design-in-english.txt', bytes },
  ];
}

export const readbackActionHandlers: ActionHandlers<typeof readbackActions, DesignServices> = {
  explain: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      const target = await requireTarget(submission, context);
      const sections = await context.workers.run(readbackJob, toJobInput(target, submission.text));
      if (!sections)
        throw new UserError('That design has mistakes in its text. Submit it again to see them.');
      return privateReply(
        heading('Your design in plain English'),
        ...buildReadbackBlocks(sections, context.channelRef.platform),
        footnote(
          `${escapeDisplayName(target.title)}. This says what the design does, and not whether it is right.`,
        ),
        buttons(createBriefButton(target)),
      );
    },
  },
};
