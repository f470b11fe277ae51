import { eq } from 'drizzle-orm';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { defineTables, type Transaction } from '../../../infra/db/sql/index.ts';
import type { ExamAccount } from '../records.ts';

export type AttemptNoticeKind = 'warning' | 'result' | 'paused' | 'extended' | 'reset';

/** A direct message that is waiting to be sent. */
export interface ExamNotice {
  readonly id: number;
  readonly learner: number;
  readonly subject:
    | { readonly kind: AttemptNoticeKind; readonly attemptId: number }
    | { readonly kind: 'revoked'; readonly code: string };
  /** The learner's accounts. The message goes to the first one that accepts it. */
  readonly recipients: readonly ExamAccount[];
  readonly attemptCount: number;
  /** When the next try may begin. */
  readonly dueAt: number;
}

export const examNoticeTables = defineTables((schema) => {
  const { table, permanentId, integer, json, index } = schema;

  /** A transactional outbox. A notice is inserted with the change it announces, and deleted once it has been sent. */
  const examNotices = table(
    'exam_notices',
    {
      /** IDs are never reused, because they identify the messages that were sent. */
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      subject: json<ExamNotice['subject']>().notNull(),
      recipients: json<readonly ExamAccount[]>().notNull(),
      attemptCount: integer().notNull().default(0),
      dueAt: integer().notNull().default(0),
    },
    (t) => [index('exam_notices_learner').on(t.learner)],
  );

  return { examNotices };
});

/**
 * Queues a direct message to a learner, in the transaction that makes the change it announces.
 *
 * @param origin Where the exam was taken. The account used there is tried first, and then the linked ones.
 */
export async function queueExamNotice(
  tx: Transaction,
  learner: number,
  subject: ExamNotice['subject'],
  origin: { readonly scope: string; readonly account?: ExamAccount | null },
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
  if (recipients.length > 0)
    await tx.insert(examNoticeTables(tx).examNotices).values({ learner, subject, recipients });
}
