import { eq, getTableColumns, type SQL } from 'drizzle-orm';
import { toAssistantUser } from '../../../chat/assistant-tokens.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { toPlatformIdentity } from '../../../infra/db/index.ts';
import { defineLearnerPrimaryKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables, fetchFirstRow, type RowOf } from '../../../infra/db/sql/index.ts';

export const assistantTokenTables = defineTables((schema) => {
  const { table, integer, text, json, index } = schema;

  const assistantTokens = table(
    'assistant_tokens',
    {
      learner: defineLearnerPrimaryKey(schema),
      tokenHash: text().notNull(),
      /** The learner's user id on the `mcp` platform. */
      assistantId: text().notNull(),
      /** The account that asked for the token, and where it did. */
      chatUserId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** When that account was last known to be a member of the workspace. */
      checkedAt: integer().notNull(),
      createdAt: integer().notNull(),
    },
    (t) => [index('assistant_tokens_hash').on(t.tokenHash)],
  );

  return { assistantTokens };
});

export type AssistantTokenRepository = ReturnType<typeof createAssistantTokenRepository>;

export function createAssistantTokenRepository(database: Database) {
  const { assistantTokens } = assistantTokenTables(database);
  const { learners, identities } = learnerTables(database);
  const hasHash = (tokenHash: string) => eq(assistantTokens.tokenHash, tokenHash);
  const findWhere = (condition: SQL) =>
    database.read((db) =>
      fetchFirstRow(
        db
          .select({ ...getTableColumns(assistantTokens), name: learners.name })
          .from(assistantTokens)
          .innerJoin(learners, eq(learners.id, assistantTokens.learner))
          .where(condition),
      ),
    );
  const deleteWhere = async (condition: SQL): Promise<void> => {
    await database.write((db) => db.delete(assistantTokens).where(condition));
  };

  return {
    /** Stores a token in place of the learner's earlier one, and makes the assistant one of their accounts. */
    save: (row: RowOf<typeof assistantTokenTables, 'assistantTokens'>): Promise<void> =>
      database.transaction(async (tx) => {
        await tx
          .insert(assistantTokens)
          .values(row)
          .onConflictDoUpdate({ target: assistantTokens.learner, set: row });
        const identity = toPlatformIdentity(toAssistantUser({ id: row.assistantId, name: '' }));
        await tx
          .insert(identities)
          .values({ ...identity, learner: row.learner })
          .onConflictDoNothing();
      }),
    /** Returns a token's row with its learner's name. */
    find: (tokenHash: string) => findWhere(hasHash(tokenHash)),
    findByLearner: (learner: number) => findWhere(eq(assistantTokens.learner, learner)),
    async markChecked(tokenHash: string, checkedAt: number): Promise<void> {
      await database.write((db) => db.update(assistantTokens).set({ checkedAt }).where(hasHash(tokenHash)));
    },
    delete: (tokenHash: string) => deleteWhere(hasHash(tokenHash)),
    deleteByLearner: (learner: number) => deleteWhere(eq(assistantTokens.learner, learner)),
    /** Deletes the tokens that were asked for in the matching channels. */
    async deleteByChannel(isMatch: (channelRef: ChannelRef) => boolean): Promise<void> {
      const rows = await database.read((db) => db.select().from(assistantTokens));
      for (const { tokenHash, channelRef } of rows)
        if (isMatch(channelRef)) await deleteWhere(hasHash(tokenHash));
    },
  };
}
