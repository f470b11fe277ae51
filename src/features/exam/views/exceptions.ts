/** Finds the candidate that an administrator names, and describes a reset or extra time. Neither reveals a result. */

import { escapeMarkdown } from '@quorum/util';
import { PermissionError, UserError } from '../../../bot/command.ts';
import { formatNameWithLearnerId } from '../../../chat/display-names.ts';
import { formatTimeTag } from '../../../chat/index.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { getWaitingPeriodEnd } from '../rules/eligibility.ts';
import type { ExamAttempt } from '../rules/records.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamViewContext } from '../services.ts';
import { canManageAttempt } from './oversight.ts';
import { formatMinutes } from './result.ts';

const MAX_LISTED_NAMESAKES = 10;

type Member = Pick<Learner, 'id' | 'name'>;

const formatMember = ({ id, name }: Member): string =>
  `**${escapeMarkdown(formatNameWithLearnerId({ learner: id, name }))}**`;

/** @param input A mention, an account id, a name or a member number such as `#12`. */
export async function findMember(input: string, context: ExamViewContext): Promise<Member> {
  const { store, user, channelRef } = context;
  const typed = /^<@!?([^>|]+)(?:\|[^>]*)?>$/.exec(input.trim())?.[1] ?? input.trim().replace(/^@/, '');
  const account = await store.learners.find({
    platform: user.platform,
    workspaceId: user.workspaceId,
    id: typed,
  });
  const id = account?.id ?? Number(/#(\d{1,9})$/.exec(typed)?.[1]);
  const matches = await store.exams.findMembers(getWorkspaceScope(channelRef), id ? { id } : { name: typed });
  const [member] = matches;
  if (!member)
    throw new UserError(
      'I can’t find that member. Enter a mention, a name or a member number such as `#12`. They must have answered a question or started an exam here.',
    );
  if (matches.length > 1)
    throw new UserError(
      `${matches.length} members have that name: ${matches.slice(0, MAX_LISTED_NAMESAKES).map(formatMember).join(', ')}. Use a member number instead, such as \`#${member.id}\`.`,
    );
  refuseOwnExam(member.id, context);
  return member;
}

/** Anyone can administer a server of their own. The web app's administrators are named by the operator. */
export function refuseOwnExam(candidate: number, { learner, channelRef }: ExamViewContext): void {
  if (candidate === learner.id && channelRef.platform !== 'page')
    throw new PermissionError('You can’t change the rules of your own exam. Ask another administrator.');
}

/**
 * Returns an attempt that is running or whose waiting period is, or `undefined` if there is none.
 * @throws PermissionError if the requester may manage none of them.
 */
export async function findAttemptToReset(
  learner: number,
  context: ExamViewContext,
): Promise<ExamAttempt | undefined> {
  const blocking = (await context.store.exams.listByLearner(learner)).filter(
    (attempt) => attempt.endedAt === null || getWaitingPeriodEnd([attempt]) > context.now(),
  );
  if (blocking.length === 0) return undefined;
  for (const attempt of blocking) if (await canManageAttempt(attempt, context)) return attempt;
  throw new PermissionError(
    'That exam was taken in another server or workspace, so only its administrators can reset it.',
  );
}

export function describeReset(member: Member, attempt: ExamAttempt | undefined): string {
  if (!attempt) return `${formatMember(member)} has no recent attempt to reset.`;
  const consequence =
    attempt.endedAt === null
      ? 'It is in progress, so it will end without a result. **This can’t be undone.**'
      : 'Its result stays on record.';
  return `Reset the exam that ${formatMember(member)} started at ${formatTimeTag(attempt.at)}? ${consequence} The waiting period after it will be lifted.`;
}

export function describeExtraTime(member: Member, extraMs: number, attempt: ExamAttempt | undefined): string {
  const sentences = [
    extraMs > 0
      ? `${formatMember(member)} now gets ${formatMinutes(extraMs)} of extra time for each knowledge exam taken here or in a direct message. To remove it, set the minutes to 0.`
      : `${formatMember(member)} will get no extra time in future exams.`,
  ];
  if (attempt?.endedAt === null)
    sentences.push(`Their exam in progress ends at ${formatTimeTag(getExamDeadline(attempt))}.`);
  return sentences.join(' ');
}
