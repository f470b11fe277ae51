/** Stores learners' drafts. `src/lib/drafts.ts` explains their names and versions. */

import { InvalidInputError } from '@quorum/util';
import { and, desc, eq, inArray } from 'drizzle-orm';
import { sumBy } from 'es-toolkit/math';
import {
  DRAFT_LIMITS,
  type DraftSave,
  type DraftSummary,
  type DraftVersion,
  type Whiteboard,
} from '../../../lib/drafts.ts';
import { type Database, type DatabaseConnection, defineTables } from '../sql/index.ts';
import { defineLearnerForeignKey, lockLearners } from './learners.ts';

export const draftTables = defineTables((schema) => {
  const { table, integer, text, json, primaryKey } = schema;
  const drafts = table(
    'drafts',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      name: text().notNull(),
      version: text().notNull(),
      at: integer().notNull(),
      /** The characters in the text and the whiteboard, so that checking the quota need not read them. */
      size: integer().notNull(),
      text: text(),
      whiteboard: json<Whiteboard>(),
    },
    (t) => [primaryKey(t.learner, t.name, t.version)],
  );
  return { drafts };
});

/** Returns a draft's versions, newest first. */
export async function selectDraftVersions(
  db: DatabaseConnection,
  learner: number,
  name: string,
): Promise<DraftVersion[]> {
  const { drafts } = draftTables(db);
  const rows = await db
    .select()
    .from(drafts)
    .where(and(eq(drafts.learner, learner), eq(drafts.name, name)))
    .orderBy(desc(drafts.at), drafts.version);
  return rows.map(({ version, at, text, whiteboard }) => ({
    version,
    savedAt: at,
    text: text ?? undefined,
    whiteboard: whiteboard ?? undefined,
  }));
}

const HOW_TO_MAKE_ROOM =
  'To make room, press your name in the web app and then Manage drafts, and delete some.';

const sumSizes = (rows: readonly { readonly size: number }[]): number => sumBy(rows, ({ size }) => size);

export type DraftRepository = ReturnType<typeof createDraftRepository>;

export function createDraftRepository(database: Database) {
  const { drafts } = draftTables(database);

  return {
    /** Returns a draft's versions, newest first. There is more than one only after conflicting edits. */
    listVersions: (learner: number, name: string): Promise<DraftVersion[]> =>
      database.read((db) => selectDraftVersions(db, learner, name)),
    /** Lists every version of the learner's drafts, oldest first. */
    list(learner: number): Promise<DraftSummary[]> {
      const { name, version, at, size } = drafts;
      return database.read((db) =>
        db
          .select({ name, version, savedAt: at, size })
          .from(drafts)
          .where(eq(drafts.learner, learner))
          .orderBy(at, name, version),
      );
    },
    /**
     * Saves a version in place of those that it replaces. Repeating a save changes nothing.
     *
     * @returns The draft's other versions, newest first.
     * @throws InvalidInputError if the learner has no room for it. Nothing is deleted then.
     */
    save: (learner: number, save: DraftSave, at: number): Promise<DraftVersion[]> =>
      database.transaction(async (tx) => {
        const { name, version, replaces, text, whiteboard } = save;
        await lockLearners(tx, [learner]);
        const replaced = await tx
          .delete(drafts)
          .where(
            and(
              eq(drafts.learner, learner),
              eq(drafts.name, name),
              inArray(drafts.version, [...replaces, version]),
            ),
          )
          .returning({ size: drafts.size });
        const others = await selectDraftVersions(tx, learner, name);
        if (text === undefined && whiteboard === undefined) return others;
        // Linking accounts can leave a learner over a limit, and they must still be able to edit what they have.
        const isNew = replaced.length === 0;
        if (isNew && others.length >= DRAFT_LIMITS.versionsPerDraft)
          throw new InvalidInputError(
            `A draft can have at most ${DRAFT_LIMITS.versionsPerDraft} versions. ${HOW_TO_MAKE_ROOM}`,
          );
        const size = (text?.length ?? 0) + (whiteboard ? JSON.stringify(whiteboard).length : 0);
        const kept = await tx.select({ size: drafts.size }).from(drafts).where(eq(drafts.learner, learner));
        const { versionsPerLearner, lengthPerLearner } = DRAFT_LIMITS;
        const isTooLong = size > sumSizes(replaced) && sumSizes(kept) + size > lengthPerLearner;
        if ((isNew && kept.length >= versionsPerLearner) || isTooLong)
          throw new InvalidInputError(
            `Your account is full. An account holds at most ${versionsPerLearner} drafts, with ${lengthPerLearner.toLocaleString('en-US')} characters in all. ${HOW_TO_MAKE_ROOM}`,
          );
        await tx.insert(drafts).values({ learner, name, version, at, size, text, whiteboard });
        return others;
      }),
    async deleteAll(learner: number): Promise<void> {
      await database.write((db) => db.delete(drafts).where(eq(drafts.learner, learner)));
    },
  };
}
