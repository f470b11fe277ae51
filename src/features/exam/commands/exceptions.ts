/** Lets administrators reset an attempt or grant extra time. Neither reveals a result. */

import { MINUTE_MS } from '@quorum/util';
import type { ActionHandler } from '../../../bot/command.ts';
import { PermissionError, UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { escapeDisplayName, formatNameWithLearnerId } from '../../../chat/display-names.ts';
import { buttons, formatTimeTag, type Reply, reply, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { type ExamAttemptArgs, examActions } from '../actions.ts';
import { grantExtraTime } from '../rules/clock.ts';
import { getWaitingPeriodEnd } from '../rules/eligibility.ts';
import { getExamDeadline } from '../rules/result.ts';
import type { ExamContext, ExamServices } from '../services.ts';
import { canManageAttempt } from '../views/oversight.ts';
import { formatMinutes } from '../views/result.ts';

/** Double time is the largest accommodation that is commonly granted. */
export const MAX_EXTRA_MINUTES = 60;
const MAX_LISTED_NAMESAKES = 10;

const formatMember = ({ id, name }: { readonly id: number; readonly name: string }): string =>
  `**${escapeDisplayName(formatNameWithLearnerId({ learner: id, name }))}**`;

/** @param input A mention, an account id, a name or a member number such as `#12`. */
async function findMember(input: string, context: ExamContext) {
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
function refuseOwnExam(candidate: number, { learner, channelRef }: ExamContext): void {
  if (candidate === learner.id && channelRef.platform !== 'page')
    throw new PermissionError('You can’t change the rules of your own exam. Ask another administrator.');
}

export async function askToConfirmReset(input: string, context: ExamContext): Promise<Reply> {
  const member = await findMember(input, context);
  const blocking = (await context.store.exams.listByLearner(member.id)).filter(
    (attempt) => attempt.endedAt === null || getWaitingPeriodEnd([attempt]) > context.now(),
  );
  if (blocking.length === 0) return reply(text(`${formatMember(member)} has no recent attempt to reset.`));
  for (const attempt of blocking) {
    if (!(await canManageAttempt(attempt, context))) continue;
    const consequence =
      attempt.endedAt === null
        ? 'It is in progress, so it will end without a result. **This can’t be undone.**'
        : 'Its result stays on record.';
    return reply(
      text(
        `Reset the exam that ${formatMember(member)} started at ${formatTimeTag(attempt.at)}? ${consequence} The waiting period after it will be lifted.`,
      ),
      buttons(
        await offerConfirmation(
          { action: examActions.reset.id({ attemptId: attempt.id }), label: 'Reset exam' },
          context,
        ),
      ),
    );
  }
  throw new PermissionError(
    'That exam was taken in another server or workspace, so only its administrators can reset it.',
  );
}

export const resetAttemptHandler: ActionHandler<ExamServices, ExamAttemptArgs> = {
  policy: {
    audienceDescription: 'the administrators who are responsible for the exam',
    async check({ args }, context) {
      const attempt = await context.store.exams.getAttempt(args.attemptId);
      if (!attempt || !(await canManageAttempt(attempt, context)))
        throw new PermissionError('Only the administrators who are responsible for this exam can reset it.');
      refuseOwnExam(attempt.learner, context);
    },
  },
  ackMode: 'update',
  requiresConfirmation: true,
  async run({ args }, { store, now }) {
    await store.exams.resetAttempt(args.attemptId, now());
    return reply(text('The exam has been reset. I’ll tell the candidate by direct message within a minute.'));
  },
};

/** `minutes` is the total rather than an increment, so repeating the command changes nothing. */
export async function setExtraTime(input: string, minutes: number, context: ExamContext): Promise<Reply> {
  const { store, channelRef, now } = context;
  const member = await findMember(input, context);
  const extraMs = minutes * MINUTE_MS;
  const running = (await store.exams.listByLearner(member.id)).find(({ endedAt }) => endedAt === null);
  const managed = running && (await canManageAttempt(running, context)) ? running : undefined;
  const attempt = await store.transaction(async () => {
    await store.exams.setAccommodation(member.id, getWorkspaceScope(channelRef), extraMs);
    return (
      managed && store.exams.updateAttempt(managed.id, (current) => grantExtraTime(current, extraMs, now()))
    );
  });
  const sentences = [
    minutes > 0
      ? `${formatMember(member)} now gets ${formatMinutes(extraMs)} of extra time for each knowledge exam taken here or in a direct message. To remove it, set the minutes to 0.`
      : `${formatMember(member)} will get no extra time in future exams.`,
  ];
  if (attempt?.endedAt === null)
    sentences.push(`Their exam in progress ends at ${formatTimeTag(getExamDeadline(attempt))}.`);
  return reply(text(sentences.join(' ')));
}
