/** The button under a verdict that shows the submitted design in plain English. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, footnote, heading, privateReply } from '../../../chat/index.ts';
import type { readbackActions } from '../actions.ts';
import { readbackJob } from '../jobs.ts';
import { requireSubmission } from '../judge/submissions.ts';
import { refreshTarget, toJobInput } from '../judge/targets.ts';
import { buildReadbackBlocks } from '../judge/verdicts.ts';
import type { DesignServices } from '../services.ts';
import { createBriefButton } from './judge-replies.ts';

export const readbackActionHandlers: ActionHandlers<typeof readbackActions, DesignServices> = {
  explain: {
    policy: allowAll,
    ackMode: 'private',
    async run({ args }, context) {
      const submission = await requireSubmission(args.submissionId, context);
      const target = await refreshTarget(submission, context);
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
