import { randomUUID } from 'node:crypto';
import { and, eq, getTableColumns, isNotNull, isNull, lte, sql } from 'drizzle-orm';
import type { PgColumn } from 'drizzle-orm/pg-core';
import { getWorkspaceScope, type WorkspaceIdentity } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { outboxTables } from '../../../infra/db/repositories/outbox.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import { sharingStopTables } from '../../../infra/db/repositories/sharing-stops.ts';
import { threadTables } from '../../../infra/db/repositories/threads.ts';
import { workspaceTables } from '../../../infra/db/repositories/workspaces.ts';
import { type Database, hasRows, type TableGroup, type Transaction } from '../../../infra/db/sql/index.ts';
import { teamQuestionTables } from '../../daily/store/team-questions.ts';
import { lobbyTables } from '../../interview/store/lobbies.ts';
import { pairTables } from '../../interview/store/pairs.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import { seasonTables } from '../../season/store/seasons.ts';
import { type ErasureStore, eraseLearnerData } from './privacy.ts';

/** Deletes the data of workspaces that have removed the bot. `docs/reference/data.md` says what is kept. */
export type WorkspaceExpiryRepository = ReturnType<typeof createWorkspaceExpiryRepository>;

/** @param allTables Every table in the database, so that no reference to the workspace is missed. */
export function createWorkspaceExpiryRepository(
  database: Database,
  allTables: TableGroup,
  store: ErasureStore,
) {
  const { workspaces } = workspaceTables(database);
  const { identities } = learnerTables(database);
  const { schedules } = scheduleTables(database);

  return {
    /**
     * If the bot has no record of joining a server, a removal during downtime only suspends its schedules. Its period
     * starts when this finds it.
     */
    async recordMissedRemovals(now: number): Promise<void> {
      const unrecorded = await database.read((db) =>
        db
          .selectDistinct({ platform: schedules.platform, workspaceId: schedules.workspaceId })
          .from(schedules)
          .leftJoin(
            workspaces,
            and(
              eq(workspaces.platform, schedules.platform),
              eq(workspaces.workspaceId, schedules.workspaceId),
            ),
          )
          .where(and(isNotNull(schedules.suspendedAt), isNull(workspaces.workspaceId))),
      );
      for (const workspace of unrecorded)
        await database.write((db) =>
          db
            .insert(workspaces)
            .values({ ...workspace, removedAt: now })
            .onConflictDoNothing(),
        );
    },
    /** Lists the workspaces that removed the bot at or before `cutoff` and have not added it again. */
    listExpired(cutoff: number): Promise<readonly WorkspaceIdentity[]> {
      return database.read((db) =>
        db
          .select({ platform: workspaces.platform, workspaceId: workspaces.workspaceId })
          .from(workspaces)
          .where(lte(workspaces.removedAt, cutoff))
          .orderBy(workspaces.removedAt, workspaces.platform, workspaces.workspaceId),
      );
    },
    /** Does nothing if the workspace is no longer expired. It is safe to repeat after an interruption. */
    async deleteExpired(workspace: WorkspaceIdentity, cutoff: number, now = cutoff): Promise<void> {
      const { platform, workspaceId } = workspace;
      const isExpired = and(
        eq(workspaces.platform, platform),
        eq(workspaces.workspaceId, workspaceId),
        lte(workspaces.removedAt, cutoff),
      );
      // Discord accounts belong to no server, so this matches none of them.
      const isLocalAccount = and(eq(identities.platform, platform), eq(identities.userIdScope, workspaceId));
      // A guest's or an assistant's account, whose realm starts with `@`, can be reached only through a chat account.
      const hasNoOtherAccount = sql`not exists (select 1 from identities other
        where other.learner = identities.learner and other."userIdScope" not like '@%'
          and (other.platform <> ${platform} or other."userIdScope" <> ${workspaceId}))`;
      const stranded = await database.read((db) =>
        db
          .selectDistinct({ id: identities.learner })
          .from(identities)
          .where(and(isLocalAccount, hasNoOtherAccount)),
      );
      // These learners can no longer reach the bot to erase their data themselves.
      for (const { id } of stranded) {
        if (!(await database.read((db) => hasRows(db.select().from(workspaces).where(isExpired))))) return;
        await eraseLearnerData(store, id, now);
      }
      await database.transaction(
        async (tx) => {
          if (!(await hasRows(tx.delete(workspaces).where(isExpired).returning()))) return;
          await deleteGroupData(tx, workspace);
          await detachLearnerData(tx, workspace, allTables);
          await tx.delete(identities).where(isLocalAccount);
          purgeMemberData(tx);
        },
        { isLongRunning: true },
      );
    },
  };
}

/** Unlike `like`, this is case-sensitive on both engines and has no wildcards. */
const startsWith = (column: PgColumn, prefix: string) =>
  sql`substr(${column}, 1, ${prefix.length}) = ${prefix}`;

async function deleteGroupData(tx: Transaction, workspace: WorkspaceIdentity): Promise<void> {
  const { platform, workspaceId } = workspace;
  const scope = getWorkspaceScope(workspace);
  const { schedules } = scheduleTables(tx);
  const { seasons } = seasonTables(tx);
  const { lobbies } = lobbyTables(tx);
  const { threads } = threadTables(tx);
  const { outbox } = outboxTables(tx);
  const { nicknames } = learnerTables(tx);
  const { sharingStops } = sharingStopTables(tx);
  const { pairingPool, pairings } = pairTables(tx);
  const { teamQuestions } = teamQuestionTables(tx);

  // A personal schedule on Discord sends direct messages, which do not depend on the server.
  const isChannelSchedule = platform === 'discord' ? isNull(schedules.owner) : undefined;
  await tx
    .delete(schedules)
    .where(and(eq(schedules.platform, platform), eq(schedules.workspaceId, workspaceId), isChannelSchedule));
  await tx.delete(outbox).where(and(eq(outbox.platform, platform), eq(outbox.workspaceId, workspaceId)));
  for (const table of [seasons, nicknames, sharingStops, teamQuestions, pairingPool, pairings])
    await tx.delete(table).where(eq(table.scope, scope));
  await tx.delete(threads).where(startsWith(threads.threadKey, `${platform} ${workspaceId} `));
  for (const { id, channelRef } of await tx
    .select({ id: lobbies.id, channelRef: lobbies.channelRef })
    .from(lobbies))
    if (getWorkspaceScope(channelRef) === scope) await tx.delete(lobbies).where(eq(lobbies.id, id));
}

/**
 * Moves answers, exams, certificates and the like to a scope that belongs to no workspace. They stay with their
 * learners, and count on no leaderboard.
 */
async function detachLearnerData(
  tx: Transaction,
  workspace: WorkspaceIdentity,
  allTables: TableGroup,
): Promise<void> {
  const scope = getWorkspaceScope(workspace);
  const { reviews } = reviewTables(tx);
  // The scope is unique because it is part of some primary keys.
  const detachedScope = `expired:${randomUUID()}`;
  await tx.update(reviews).set({ scope: detachedScope, channel: '' }).where(eq(reviews.scope, scope));
  for (const table of Object.values(allTables(tx)))
    if (table !== reviews && 'scope' in getTableColumns(table))
      await tx.execute(sql`update ${table} set scope = ${detachedScope} where scope = ${scope}`);
}
