import { and, eq, isNotNull, isNull, sql } from 'drizzle-orm';
import type { Platform } from '../../../chat/index.ts';
import { getWorkspaceScope, type WorkspaceIdentity } from '../scope.ts';
import { type Database, defineTables } from '../sql/index.ts';

export const workspaceTables = defineTables(({ table, integer, text, primaryKey }) => ({
  /** The servers and workspaces that have added the bot. A row is deleted when its data expires. */
  workspaces: table(
    'workspaces',
    {
      platform: text().$type<Platform>().notNull(),
      workspaceId: text().notNull(),
      /** When the bot learned that it was removed, or null while it is a member. */
      removedAt: integer(),
      /** The channel outside which replies are private, if an administrator has chosen one. */
      homeChannel: text(),
    },
    (t) => [primaryKey(t.platform, t.workspaceId)],
  ),
}));

/** Records which servers and workspaces have the bot, since when the others have been without it, and their home channels. */
export type WorkspaceMembershipRepository = ReturnType<typeof createWorkspaceMembershipRepository>;

export function createWorkspaceMembershipRepository(database: Database) {
  const { workspaces } = workspaceTables(database);
  const target = [workspaces.platform, workspaces.workspaceId];
  /** Maps a workspace's scope to its home channel, because an acknowledgment has no time for a query. */
  const homeChannels = new Map<string, string>();
  const cacheHomeChannel = (workspace: WorkspaceIdentity, channel: string | null | undefined) =>
    channel
      ? homeChannels.set(getWorkspaceScope(workspace), channel)
      : homeChannels.delete(getWorkspaceScope(workspace));
  return {
    /** Returns the home channel as of the last time that this process loaded or set it. */
    getCachedHomeChannel: (workspace: WorkspaceIdentity): string | undefined =>
      homeChannels.get(getWorkspaceScope(workspace)),
    /** Refreshes the cached home channel of one workspace, or by default of all. */
    async loadHomeChannels(only?: WorkspaceIdentity): Promise<void> {
      const condition = only
        ? and(eq(workspaces.platform, only.platform), eq(workspaces.workspaceId, only.workspaceId))
        : isNotNull(workspaces.homeChannel);
      const rows = await database.read((db) => db.select().from(workspaces).where(condition));
      if (only) cacheHomeChannel(only, undefined);
      else homeChannels.clear();
      for (const row of rows) cacheHomeChannel(row, row.homeChannel);
    },
    /** @param channel The channel's id, or `undefined` for no home channel. */
    async setHomeChannel(workspace: WorkspaceIdentity, channel: string | undefined): Promise<void> {
      const { platform, workspaceId } = workspace;
      const set = { homeChannel: channel ?? null };
      await database.write((db) =>
        db
          .insert(workspaces)
          .values({ platform, workspaceId, ...set })
          .onConflictDoUpdate({ target, set }),
      );
      cacheHomeChannel(workspace, channel);
    },
    // A Discord shard has at most 2,500 servers, which fit in one statement on both engines.
    /** Records that the bot is a member, which stops the workspaces' data from expiring. */
    async markAdded(added: readonly WorkspaceIdentity[]): Promise<void> {
      if (added.length === 0) return;
      await database.write((db) =>
        db
          .insert(workspaces)
          .values(added.map(({ platform, workspaceId }) => ({ platform, workspaceId })))
          .onConflictDoUpdate({ target, set: { removedAt: null } }),
      );
    },
    /** Records a removal. If one is already recorded, its time is kept. */
    async markRemoved({ platform, workspaceId }: WorkspaceIdentity, now: number): Promise<void> {
      await database.write((db) =>
        db
          .insert(workspaces)
          .values({ platform, workspaceId, removedAt: now })
          .onConflictDoUpdate({ target, set: { removedAt: sql`coalesce(workspaces."removedAt", ${now})` } }),
      );
    },
    async isJoined({ platform, workspaceId }: WorkspaceIdentity): Promise<boolean> {
      const condition = and(eq(workspaces.platform, platform), eq(workspaces.workspaceId, workspaceId));
      const [row] = await database.read((db) => db.select().from(workspaces).where(condition));
      return row?.removedAt === null;
    },
    /** Lists the platform's workspaces that had the bot when it last heard from them. */
    listJoined: (platform: WorkspaceIdentity['platform']): Promise<readonly WorkspaceIdentity[]> =>
      database.read((db) =>
        db
          .select({ platform: workspaces.platform, workspaceId: workspaces.workspaceId })
          .from(workspaces)
          .where(and(eq(workspaces.platform, platform), isNull(workspaces.removedAt)))
          .orderBy(workspaces.workspaceId),
      ),
  };
}
