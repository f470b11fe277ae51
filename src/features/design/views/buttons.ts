/** The buttons that several messages share. A button that only one message has is in that message's file. */

import { capitalize } from '@quorum/util';
import { canSender } from '../../../bot/assistant-policy.ts';
import type { Button } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { listTutorialIds } from '../../../content/problems/judged.ts';
import {
  attackActions,
  designTestActions,
  judgeActions,
  ownProblemActions,
  toActionArgs,
} from '../actions.ts';
import type { DesignSubmission, JudgeTarget } from '../api.ts';
import { TEST_DESIGN_LABEL } from '../rules/design-test/wording.ts';
import { isSolved } from '../rules/submissions.ts';
import { formatFollowUp } from '../rules/targets.ts';
import { START_FROM_SCRATCH_LABEL } from '../rules/wording.ts';
import type { DesignTestViewContext, DesignViewContext } from '../services.ts';

export const EDIT_LABEL = 'Edit design';
export const NOTATION_BUTTON: Button = { action: judgeActions.notation.id(), label: 'Notation help' };

/** Slack's limit for the label of a select's option. */
export const MAX_OPTION_LENGTH = 75;

export const PROBLEMS_BUTTON: Button = { action: judgeActions.problems.id(), label: 'All problems' };
export const OWN_PROBLEMS_BUTTON: Button = { action: ownProblemActions.own.id(), label: 'Your problems' };

export const createAuditButton = (problemId: string): Button => ({
  action: ownProblemActions.audit.id({ problemId }),
  label: 'Audit the problem',
});

export const createManageButton = (problemId: string): Button => ({
  action: ownProblemActions.own.id({ problemId }),
  label: 'Manage problem',
});

export const createBriefButton = (target: JudgeTarget, label = 'Problem'): Button => ({
  action: judgeActions.brief.id(toActionArgs(target)),
  label,
});

export const createWholeVerdictButton = ({ id }: DesignSubmission, label = 'Details'): Button => ({
  action: attackActions.trace.id({ submissionId: id }),
  label,
});

export const createFollowUpButton = ({ problem }: JudgeTarget, followUp: number) =>
  createBriefButton({ problem, followUp }, capitalize(formatFollowUp(followUp)));

/** Offers the first tutorial to a person who has solved nothing, and so may never have seen the notation. */
export async function createFirstTutorialButtons(
  { problem }: JudgeTarget,
  { store, learner, channelRef }: DesignViewContext,
): Promise<Button[]> {
  const [first] = listTutorialIds();
  if (!first || problem === first || PLATFORM_TRAITS[channelRef.platform].isReadByModel) return [];
  const progress = await store.designSubmissions.listProgress(learner.id);
  if (progress.some(({ status }) => isSolved(status))) return [];
  return [createBriefButton({ problem: first, followUp: 0 }, 'New here? Try tutorial 1')];
}

/**
 * It opens the form that `cacheDescriptionForm` fills. An assistant translates for itself, so nothing that comes over MCP
 * is sent to the operator's model.
 */
export const createDescribeButtons = (target: JudgeTarget, context: DesignTestViewContext): Button[] =>
  canSender('use-language-model', context)
    ? [{ action: designTestActions.describe.id(toActionArgs(target)), label: TEST_DESIGN_LABEL }]
    : [];

/** It opens the form that `cacheWriteForm` fills with the starter. The draft is replaced only when that is submitted. */
export const createScratchButton = (target: JudgeTarget): Button => ({
  action: judgeActions.write.id(toActionArgs(target)),
  label: START_FROM_SCRATCH_LABEL,
});
