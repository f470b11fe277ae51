import { and, count, desc, eq, getTableColumns, gt, isNotNull, type SQL } from 'drizzle-orm';
import type { ChannelRef, ChatUser } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  acquireNamedLock,
  type Database,
  type DatabaseConnection,
  defineTables,
  fetchFirstRow,
  type Transaction,
} from '../../../infra/db/sql/index.ts';

/** A learner who can be paired, with their latest preferences. */
export interface PracticePartner {
  readonly learner: number;
  readonly user: ChatUser;
  /** The channel in which they asked for a partner, where the meeting's thread may be opened. */
  readonly channelRef: ChannelRef;
  /** The level is 3 for mid-level, 4 for senior and 5 for principal. */
  readonly level: number;
  /** The learner's IANA time zone. */
  readonly timezone: string;
  /** The local hours of the week at which they can start, where 0 is Monday 00:00. */
  readonly availableHours: readonly number[];
  /** When they joined the queue, in epoch milliseconds. It is absent if they are not waiting. */
  readonly waitingSince?: number;
  /** True if their last meeting fell through, which gives them priority in matching. */
  readonly hasPriority: boolean;
}

export const partnerTables = defineTables((schema) => {
  const { table, integer, text, json, boolean, primaryKey, index } = schema;

  /** The learners who can be paired for an interview in each workspace, with their availability. */
  const partners = table(
    'partners',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      platform: text().$type<ChannelRef['platform']>().notNull(),
      workspaceId: text().notNull(),
      user: json<ChatUser>().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      level: integer().notNull(),
      /** The hours of the week in which the learner is available, where 0 is Monday 00:00. */
      availableHours: json<readonly number[]>().notNull(),
      /** When the learner started waiting for a partner, or null if they are not waiting. */
      waitingSince: integer(),
      /** Whether the learner is matched first because their last partner did not show up. */
      hasPriority: boolean().notNull(),
    },
    (t) => [
      primaryKey(t.learner, t.platform, t.workspaceId),
      index('partners_waiting').on(t.platform, t.workspaceId, t.waitingSince),
    ],
  );

  return { partners };
});

/** Returns the condition that selects a workspace's rows in `partners`. */
export function buildPartnerWorkspaceFilter(
  db: DatabaseConnection,
  { platform, workspaceId }: WorkspaceIdentity,
): SQL | undefined {
  const { partners } = partnerTables(db);
  return and(eq(partners.platform, platform), eq(partners.workspaceId, workspaceId));
}

/** Keeps learners from joining or leaving a workspace's queue while pairs are being formed. */
export const lockPartnerQueue = (
  tx: Transaction,
  { platform, workspaceId }: WorkspaceIdentity,
): Promise<void> => acquireNamedLock(tx, `partners ${platform} ${workspaceId}`);

/** Lists the learners who are waiting for a partner. Those who were stood up come first, then those who waited longest. */
export const listWaitingPartners = (
  db: DatabaseConnection,
  workspace: WorkspaceIdentity,
): Promise<PracticePartner[]> =>
  listPartners(db, workspace, isNotNull(partnerTables(db).partners.waitingSince));

async function listPartners(
  db: DatabaseConnection,
  workspace: WorkspaceIdentity,
  condition: SQL,
): Promise<PracticePartner[]> {
  const { partners } = partnerTables(db);
  const { learners } = learnerTables(db);
  const { platform: _platform, workspaceId: _space, ...partnerColumns } = getTableColumns(partners);
  const rows = await db
    .select({ ...partnerColumns, timezone: learners.timezone })
    .from(partners)
    .innerJoin(learners, eq(learners.id, partners.learner))
    .where(and(buildPartnerWorkspaceFilter(db, workspace), condition))
    .orderBy(desc(partners.hasPriority), partners.waitingSince, partners.learner);
  return rows.map(({ waitingSince, timezone, ...partner }) => ({
    ...partner,
    timezone: timezone ?? 'UTC',
    ...(waitingSince !== null && { waitingSince }),
  }));
}

export type PartnerRepository = ReturnType<typeof createPartnerRepository>;

export function createPartnerRepository(database: Database) {
  const { partners } = partnerTables(database);
  return {
    get: (learner: number, workspace: WorkspaceIdentity): Promise<PracticePartner | undefined> =>
      database.read((db) => fetchFirstRow(listPartners(db, workspace, eq(partners.learner, learner)))),
    /** Replaces the learner's preferences in that workspace. */
    save: ({ waitingSince, ...partner }: Omit<PracticePartner, 'timezone'>): Promise<void> =>
      database.transaction(async (tx) => {
        const { platform, workspaceId } = partner.channelRef;
        const values = { ...partner, platform, workspaceId, waitingSince: waitingSince ?? null };
        await lockPartnerQueue(tx, partner.channelRef);
        await tx
          .insert(partners)
          .values(values)
          .onConflictDoUpdate({
            target: [partners.learner, partners.platform, partners.workspaceId],
            set: values,
          });
      }),
    /** Returns the workspace's waiting partners in priority order. */
    listWaiting: (workspace: WorkspaceIdentity): Promise<readonly PracticePartner[]> =>
      database.read((db) => listWaitingPartners(db, workspace)),
    /** Returns the workspaces in which at least two people are waiting. */
    listMatchableWorkspaces: (): Promise<readonly WorkspaceIdentity[]> =>
      database.read((db) =>
        db
          .select({ platform: partners.platform, workspaceId: partners.workspaceId })
          .from(partners)
          .where(isNotNull(partners.waitingSince))
          .groupBy(partners.platform, partners.workspaceId)
          .having(gt(count(), 1))
          .orderBy(partners.platform, partners.workspaceId),
      ),
  };
}
