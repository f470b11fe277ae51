/** Learners, their platform accounts and their settings. */

import { and, eq, getTableColumns, type SQL, type SQLWrapper, sql } from 'drizzle-orm';
import { omit } from 'es-toolkit/object';
import { sanitizeDisplayName } from '../../../chat/display-names.ts';
import { type ChatUser, getDatabaseUnwritableReason } from '../../../chat/index.ts';
import type { DatePreferences, PreferenceChange } from '../preferences.ts';
import { getWorkspaceScope, type PlatformIdentity, toPlatformIdentity } from '../scope.ts';
import {
  acquireNamedLock,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  lockRows,
  omitNulls,
  prepareQuery,
  type RowOf,
  type SchemaBuilder,
  type Transaction,
} from '../sql/index.ts';

export interface Learner {
  readonly id: number;
  readonly name: string;
  /** Their own IANA time zone, if they have one. To find their date or time, use `getLearnerTimezone`. */
  readonly timezone?: string;
  /** Whether the learner has opted out of leaderboards. */
  readonly hidden?: boolean;
  /** The local date of the learner's job interview, such as `2027-03-14`. */
  readonly interviewDate?: string;
  /** Weekdays with half the usual review load, from 1 (Monday) to 7 (Sunday). */
  readonly easyDays?: readonly number[];
  /** It also holds each feature's fields. See `definePreferences`. */
  readonly preferences?: DatePreferences;
}

export const learnerTables = defineTables(
  ({ table, permanentId, integer, text, json, flag, primaryKey, index }) => {
    const learners = table('learners', {
      /** IDs are never reused, so a job that outlives its learner cannot affect a later one. */
      id: permanentId(),
      name: text().notNull(),
      /** The IANA time zone that days and streaks follow. While it is null, dates are in the group's, or else in UTC. */
      timezone: text(),
      /** A hidden learner appears on no leaderboard. */
      hidden: flag(),
      /** The local date of the interview that the learner is preparing for. */
      interviewDate: text(),
      /** The weekdays with half the usual review load, from 1 (Monday) to 7 (Sunday). */
      easyDays: json<readonly number[]>().notNull().default(sql`'[]'`),
      preferences: json<DatePreferences>(),
      createdAt: integer().notNull(),
    });

    /** Maps platform accounts to learners. A learner can have several accounts. */
    const identities = table(
      'identities',
      {
        platform: text().$type<ChatUser['platform']>().notNull(),
        /** The scope in which `userId` is unique. It is empty on Discord, whose user IDs are global. */
        userIdScope: text().notNull(),
        userId: text().notNull(),
        learner: integer()
          .notNull()
          .references(() => learners.id, { onDelete: 'cascade' }),
      },
      (t) => [primaryKey(t.platform, t.userIdScope, t.userId), index('identities_learner').on(t.learner)],
    );

    /** The name under which a learner last acted in each workspace. `learners.name` is the latest of them all. */
    const nicknames = table(
      'nicknames',
      {
        learner: integer()
          .notNull()
          .references(() => learners.id, { onDelete: 'cascade' }),
        /** See `getWorkspaceScope`. */
        scope: text().notNull(),
        name: text().notNull(),
      },
      (t) => [primaryKey(t.learner, t.scope)],
    );

    return { learners, identities, nicknames };
  },
);

/** Builds a column that refers to a learner. Erasing the learner deletes the row. */
export const defineLearnerForeignKey = (schema: SchemaBuilder) =>
  schema.integer().references(() => learnerTables(schema).learners.id, { onDelete: 'cascade' });

/** Builds the primary key of a table that has at most one row per learner. Erasing the learner deletes the row. */
export const defineLearnerPrimaryKey = (schema: SchemaBuilder) =>
  schema.id().references(() => learnerTables(schema).learners.id, { onDelete: 'cascade' });

export type LearnerRow = RowOf<typeof learnerTables, 'learners'>;

export const selectLearner = prepareQuery((db) => {
  const { learners } = learnerTables(db);
  return db.select().from(learners).where(equalsPlaceholder(learners.id));
});

/**
 * Selects a learner's name in a workspace, for a query that joins `learners`. It falls back to their latest name if
 * they have not acted there since such names were first stored.
 *
 * @param scope See `getWorkspaceScope`.
 */
export const selectNameInWorkspace = (scope: string | SQLWrapper): SQL<string> =>
  sql`coalesce((select nicknames.name from nicknames
    where nicknames.learner = learners.id and nicknames.scope = ${scope}), learners.name)`;

export async function updateLearner(
  db: DatabaseConnection,
  id: number,
  changes: Partial<LearnerRow>,
): Promise<void> {
  const { learners } = learnerTables(db);
  await db.update(learners).set(changes).where(eq(learners.id, id));
}

/** Locks learners' rows. Every transaction that changes a learner's reviews or rollups does this first. */
export const lockLearners = (tx: Transaction, ids: readonly number[]): Promise<void> =>
  lockRows(tx, learnerTables(tx).learners.id, ids);

export type LearnerRepository = ReturnType<typeof createLearnerRepository>;

export function createLearnerRepository(database: Database) {
  const { learners, identities, nicknames } = learnerTables(database);
  const { platform, userIdScope, userId } = identities;

  const selectByIdentity = prepareQuery((db) =>
    db
      .select({ ...getTableColumns(learners), nickname: nicknames.name })
      .from(identities)
      .innerJoin(learners, eq(learners.id, identities.learner))
      .leftJoin(nicknames, and(eq(nicknames.learner, learners.id), equalsPlaceholder(nicknames.scope)))
      .where(and(equalsPlaceholder(platform), equalsPlaceholder(userIdScope), equalsPlaceholder(userId))),
  );
  const selectIdentities = prepareQuery((db) =>
    db
      .select({ platform, userIdScope, userId })
      .from(identities)
      .where(equalsPlaceholder(identities.learner))
      .orderBy(platform, userIdScope, userId),
  );

  const findByIdentity = (identity: PlatformIdentity, scope: string) =>
    database.read((db) => fetchFirstRow(selectByIdentity(db, { ...identity, scope })));
  const update = (id: number, changes: Partial<LearnerRow>) =>
    database.write((db) => updateLearner(db, id, changes));

  const saveNickname = (db: DatabaseConnection, learner: number, scope: string, name: string) =>
    db
      .insert(nicknames)
      .values({ learner, scope, name })
      .onConflictDoUpdate({ target: [nicknames.learner, nicknames.scope], set: { name } });

  const create = (identity: PlatformIdentity, scope: string, learner: typeof learners.$inferInsert) =>
    database.transaction(async (tx) => {
      await acquireNamedLock(tx, `identity ${identity.platform} ${identity.userIdScope} ${identity.userId}`);
      const existing = await fetchFirstRow(selectByIdentity(tx, { ...identity, scope }));
      if (existing) return existing;
      const row = await fetchFirstRowOrThrow(tx.insert(learners).values(learner).returning());
      await tx.insert(identities).values({ ...identity, learner: row.id });
      await saveNickname(tx, row.id, scope, row.name);
      return { ...row, nickname: row.name };
    });

  return {
    /**
     * Returns the user's learner and refreshes the display name. A new learner is created if needed, and only
     * then is `getTimeZone` called.
     */
    async getOrCreate(user: ChatUser, now: number, getTimeZone?: () => string | undefined): Promise<Learner> {
      const identity = toPlatformIdentity(user);
      const name = sanitizeDisplayName(user.name);
      const scope = getWorkspaceScope(user);
      const { nickname, ...row } =
        (await findByIdentity(identity, scope)) ??
        (await create(identity, scope, { name, createdAt: now, timezone: getTimeZone?.() }));
      if (row.name !== name) await update(row.id, { name });
      if (nickname !== name)
        await database
          .write((db) => saveNickname(db, row.id, scope, name))
          .catch((error) => {
            // People can still read while the disk is full, and a later request stores the name.
            if (!getDatabaseUnwritableReason(error)) throw error;
          });
      return toLearner({ ...row, name });
    },
    /** Returns the user's learner without creating one. */
    async find(user: Pick<ChatUser, 'platform' | 'workspaceId' | 'id'>): Promise<Learner | undefined> {
      const row = await findByIdentity(toPlatformIdentity(user), getWorkspaceScope(user));
      return row && toLearner(omit(row, ['nickname']));
    },
    async get(id: number): Promise<Learner | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectLearner(db, { id })));
      return row && toLearner(row);
    },
    setTimezone: (id: number, timezone: string): Promise<void> => update(id, { timezone }),
    /** Omitted fields are unchanged, and `null` clears a field. */
    async setStudyPlan(
      id: number,
      plan: {
        readonly interviewDate?: string | null;
        readonly easyDays?: readonly number[];
      },
    ): Promise<void> {
      if (Object.keys(plan).length > 0) await update(id, plan);
    },
    updatePreferences: (id: number, ...changes: readonly PreferenceChange[]): Promise<void> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [id]);
        const row = await fetchFirstRow(selectLearner(tx, { id }));
        const defined = Object.fromEntries(
          changes.flatMap(Object.entries).filter(([, value]) => value !== undefined),
        );
        await updateLearner(tx, id, { preferences: omitNulls({ ...row?.preferences, ...defined }) });
      }),
    /** Lists the platform accounts that are linked to a learner. */
    listIdentities: (learner: number): Promise<readonly PlatformIdentity[]> =>
      database.read((db) => selectIdentities(db, { learner })),
    /** Lists every platform account with its learner, oldest learner first. */
    listAllIdentities: (): Promise<readonly (PlatformIdentity & { learner: number; name: string })[]> =>
      database.read((db) =>
        db
          .select({ platform, userIdScope, userId, learner: learners.id, name: learners.name })
          .from(identities)
          .innerJoin(learners, eq(learners.id, identities.learner))
          .orderBy(learners.id, platform, userIdScope, userId),
      ),
    /** Lists the scopes of the workspaces in which the learner has used Quorum. Every request leaves a nickname in one. */
    async listWorkspaceScopes(learner: number): Promise<string[]> {
      const rows = await database.read((db) =>
        db
          .select({ scope: nicknames.scope })
          .from(nicknames)
          .where(eq(nicknames.learner, learner))
          .orderBy(nicknames.scope),
      );
      return rows.map(({ scope }) => scope);
    },
  };
}

const toLearner = ({ createdAt: _since, ...row }: LearnerRow): Learner =>
  omitNulls({ ...row, easyDays: row.easyDays.length > 0 ? row.easyDays : null });
