import { eq } from 'drizzle-orm';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { enqueueMessage } from '../../../infra/db/repositories/outbox.ts';
import type { Transaction } from '../../../infra/db/sql/index.ts';
import type { AttemptNoticeKind, ExamAccount } from '../rules/records.ts';

export const EXAM_NOTICE = 'exam-notice';

/** The details of a direct message in the outbox, whose `learner` it goes to. */
export interface ExamNotice {
  readonly news:
    | { readonly kind: AttemptNoticeKind; readonly attemptId: number }
    | { readonly kind: 'revoked'; readonly code: string };
  /** The learner's accounts that have yet to be tried. The message goes to the first one that accepts it. */
  readonly recipients: readonly ExamAccount[];
}

/**
 * Queues a direct message to a learner, in the transaction that makes the change it announces.
 *
 * @param origin Where the exam was taken. The account used there is tried first, and then the linked ones.
 */
export async function queueExamNotice(
  tx: Transaction,
  learner: number,
  news: ExamNotice['news'],
  origin: { readonly scope: string; readonly account?: ExamAccount },
): Promise<void> {
  const { identities } = learnerTables(tx);
  const accounts = await tx
    .select({ platform: identities.platform, workspaceId: identities.userIdScope, id: identities.userId })
    .from(identities)
    .where(eq(identities.learner, learner))
    .orderBy(identities.platform, identities.userIdScope, identities.userId);
  const getRank = ({ platform, workspaceId, id }: ExamAccount) => {
    const isPrompt = !PLATFORM_TRAITS[platform].deliversOnlyWhileOpen;
    return [
      platform === origin.account?.platform && id === origin.account.id,
      isPrompt && origin.scope === `${platform}:${workspaceId}`,
      isPrompt && origin.scope.startsWith(`${platform}:`),
      isPrompt,
      true,
    ].indexOf(true);
  };
  const recipients = accounts.sort((a, b) => getRank(a) - getRank(b));
  const [place] = recipients;
  const details: ExamNotice = { news, recipients };
  if (place) await enqueueMessage(tx, { kind: EXAM_NOTICE, subject: learner, learner, place, details });
}
