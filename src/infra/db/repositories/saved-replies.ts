import { and, desc, eq, gt, isNull, lte, notInArray, or } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import { type Database, defineTables, fetchFirstRow, hasRows, type RowOf } from '../sql/index.ts';
import { defineLearnerForeignKey } from './learners.ts';

export const savedReplyTables = defineTables((schema) => {
  const { table, integer, text, json, flag, index } = schema;

  /** What the Details and Share buttons show when they are pressed. */
  const savedReplies = table(
    'saved_replies',
    {
      id: text().primaryKey(),
      kind: text().$type<'details' | 'share'>().notNull(),
      /** The learner who made the request. */
      learner: defineLearnerForeignKey(schema).notNull(),
      /** Where they made it. */
      channelRef: json<ChannelRef>().notNull(),
      /** The reply as JSON, with its images in base64. */
      content: text().notNull(),
      /** The key of the event that shared the reply, or a marker while a post may not have finished. */
      sharedBy: text(),
      expiresAt: integer().notNull(),
      /** Whether its command declares that it names no other member. */
      isImpersonal: flag(),
    },
    (t) => [index('saved_replies_learner').on(t.learner), index('saved_replies_expires').on(t.expiresAt)],
  );

  return { savedReplies };
});

export type SavedReply = RowOf<typeof savedReplyTables, 'savedReplies'>;

/** These replies include images, so only a learner's latest ones are kept. */
const MAX_SHAREABLE_REPLIES = 10;

export type SavedReplyRepository = ReturnType<typeof createSavedReplyRepository>;

export function createSavedReplyRepository(database: Database) {
  const { savedReplies } = savedReplyTables(database);
  const { id, kind, learner, sharedBy, expiresAt } = savedReplies;
  return {
    /** Saves a reply, replacing one with the same id, and deletes those that are no longer kept. */
    async save(reply: typeof savedReplies.$inferInsert, now: number): Promise<void> {
      const isOwnShareable = and(eq(learner, reply.learner), eq(kind, 'share'));
      await database.write((db) => {
        const latest = db
          .select({ id })
          .from(savedReplies)
          .where(isOwnShareable)
          .orderBy(desc(expiresAt))
          .limit(MAX_SHAREABLE_REPLIES - 1);
        const isSurplus = reply.kind === 'share' ? and(isOwnShareable, notInArray(id, latest)) : undefined;
        return db.delete(savedReplies).where(or(lte(expiresAt, now), isSurplus));
      });
      await database.write((db) =>
        db.insert(savedReplies).values(reply).onConflictDoUpdate({ target: id, set: reply }),
      );
    },
    get: (replyId: string, now: number): Promise<SavedReply | undefined> =>
      database.read((db) =>
        fetchFirstRow(
          db
            .select()
            .from(savedReplies)
            .where(and(eq(id, replyId), gt(expiresAt, now))),
        ),
      ),
    /** Gives one event the right to share a reply. It returns false if a different event already has it. */
    claim: (replyId: string, eventKey: string): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(savedReplies)
            .set({ sharedBy: eventKey })
            .where(and(eq(id, replyId), or(isNull(sharedBy), eq(sharedBy, eventKey))))
            .returning({ id }),
        ),
      ),
    /** Passes the claim on, to an event or to a marker that stands for an unfinished attempt. */
    async transferClaim(replyId: string, holder: string): Promise<void> {
      await database.write((db) => db.update(savedReplies).set({ sharedBy: holder }).where(eq(id, replyId)));
    },
  };
}
