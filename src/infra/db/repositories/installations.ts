import { and, count, eq } from 'drizzle-orm';
import type { SlackInstallation, SlackInstallationStore } from '../../../chat/installations.ts';
import { type Database, defineTables, equalsPlaceholder, fetchFirstRow, prepareQuery } from '../sql/index.ts';

export const slackInstallationTables = defineTables(({ table, integer, text }) => ({
  /** The Slack workspaces that have installed the bot. `SlackInstallation` documents the columns. */
  installations: table('installations', {
    workspaceId: text().primaryKey(),
    token: text().notNull(),
    keyId: text().notNull(),
    botUserId: text().notNull(),
    botId: text().notNull(),
    botName: text().notNull(),
    scopes: text().notNull(),
    at: integer().notNull(),
  }),
}));

export function createSlackInstallationStore(database: Database): SlackInstallationStore {
  const { installations } = slackInstallationTables(database);
  const selectByWorkspace = prepareQuery((db) =>
    db.select().from(installations).where(equalsPlaceholder(installations.workspaceId)),
  );
  // The encrypted token differs every time it is written, so it doubles as the row's version.
  const isUnchanged = ({ workspaceId, token }: SlackInstallation) =>
    and(eq(installations.workspaceId, workspaceId), eq(installations.token, token));

  return {
    get: (workspaceId) => database.read((db) => fetchFirstRow(selectByWorkspace(db, { workspaceId }))),
    async put(installation) {
      await database.write((db) =>
        db
          .insert(installations)
          .values(installation)
          .onConflictDoUpdate({ target: installations.workspaceId, set: installation }),
      );
    },
    async remove(installation) {
      await database.write((db) => db.delete(installations).where(isUnchanged(installation)));
    },
    reencrypt: (changes) =>
      database.transaction(async (tx) => {
        for (const change of changes)
          await tx.update(installations).set(change.replacement).where(isUnchanged(change.expected));
      }),
    async countByKeyId() {
      const rows = await database.read((db) =>
        db
          .select({ keyId: installations.keyId, total: count() })
          .from(installations)
          .groupBy(installations.keyId),
      );
      return new Map(rows.map(({ keyId, total }) => [keyId, total]));
    },
    list: (keyId, offset, limit) =>
      database.read((db) =>
        db
          .select()
          .from(installations)
          .where(eq(installations.keyId, keyId))
          .orderBy(installations.workspaceId)
          .limit(limit)
          .offset(offset),
      ),
  };
}
