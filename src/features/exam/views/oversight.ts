/**
 * Decides which administrators may act on an attempt or a certificate. Those of the workspace where the exam
 * was taken always may. An exam that was taken where there are none, such as in a Discord direct message, falls
 * to every workspace of which the learner is a member. One workspace can never overrule another.
 */

import { isWorkspaceAdmin } from '../../../bot/access.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { CertificateRecord, ExamAttempt } from '../rules/records.ts';
import type { ExamViewContext } from '../services.ts';

/**
 * Direct messages in Slack and the web app belong to a workspace, whereas Discord's belong to no server. Neither does
 * the private channel of a web app's guest, which is a workspace of its own.
 */
export const isUnmanagedPlace = ({
  platform,
  workspaceId,
  channel,
  isDirect,
  isBotAbsent,
}: ChannelRef): boolean =>
  PLATFORM_TRAITS[platform].isSingleUser === true ||
  (isBotAbsent === true && !PLATFORM_TRAITS[platform].isAbsentOnlyFromGroupChats) ||
  (isDirect === true && (platform === 'discord' || workspaceId === channel));

export async function canManageAttempt(attempt: ExamAttempt, context: ExamViewContext): Promise<boolean> {
  const scope = getWorkspaceScope(context.channelRef);
  if (!isWorkspaceAdmin(scope, context)) return false;
  if (attempt.scope === scope) return true;
  return (
    attempt.isUnmanaged && (await context.store.exams.findMembers(scope, { id: attempt.learner })).length > 0
  );
}

export async function canManageCertificate(
  { scope, learner }: CertificateRecord,
  context: ExamViewContext,
): Promise<boolean> {
  if (isWorkspaceAdmin(scope, context)) return true;
  const attempts = learner === null ? [] : await context.store.exams.listByLearner(learner);
  const attempt = attempts.find((one) => one.scope === scope && one.isUnmanaged);
  return attempt !== undefined && canManageAttempt(attempt, context);
}
