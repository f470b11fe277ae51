/** A learner's earlier submissions to a problem. */

import { formatVerdictTitle } from '@quorum/judge/report';
import { buttons, formatTimeTag, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { judgeActions, toActionArgs } from '../actions.ts';
import type { DesignSubmission } from '../api.ts';
import { isNoLongerPassing } from '../rules/submissions.ts';
import { formatTargetTitle, type ResolvedTarget } from '../rules/targets.ts';
import { formatRecheckState, ORIGIN_LABELS } from '../rules/wording.ts';
import type { DesignViewContext } from '../services.ts';
import { createBriefButton } from './buttons.ts';

/** A page must fit in a menu. */
const HISTORY_PAGE_SIZE = 20;

export async function buildHistoryReply(
  target: ResolvedTarget,
  beforeId: number | undefined,
  { store, learner }: DesignViewContext,
): Promise<Reply> {
  const { submissions, hasEarlierSubmissions } = await store.designSubmissions.listPage(learner.id, target, {
    beforeId,
    size: HISTORY_PAGE_SIZE,
  });
  const oldest = submissions.at(-1);
  if (!oldest)
    return privateReply(
      text('You haven’t submitted a design for this problem.'),
      buttons(createBriefButton(target)),
    );
  const formatEntry = (one: DesignSubmission, index: number) =>
    `${index + 1}. ${formatVerdictTitle(one.verdict)}${isNoLongerPassing(one) ? formatRecheckState('failing') : ''}${one.isDisputed ? ' (disputed)' : ''}`;
  const earlierButton = {
    action: judgeActions.history.id({ ...toActionArgs(target), beforeId: oldest.id }),
    label: 'Earlier submissions',
  };
  return privateReply(
    heading(`${formatTargetTitle(target)}: your ${beforeId === undefined ? '' : 'earlier '}submissions`),
    text(
      submissions
        .map(
          (one, index) =>
            `${formatEntry(one, index)}, ${formatTimeTag(one.at)}${one.origin ? ` · ${ORIGIN_LABELS[one.origin]}` : ''}`,
        )
        .join('\n'),
    ),
    {
      kind: 'select',
      action: judgeActions.submission.id(),
      placeholder: 'Open a submission',
      options: submissions.map((one, index) => ({ value: String(one.id), label: formatEntry(one, index) })),
    },
    buttons(createBriefButton(target), ...(hasEarlierSubmissions ? [earlierButton] : [])),
  );
}
