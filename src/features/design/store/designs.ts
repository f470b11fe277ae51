import { reserveUniqueContentHashId } from '../../../infra/db/content-id.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { replaceUnstorableCharacters } from '../../../infra/db/sql/encoding.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';

export const designTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** One row per design and learner who saved it. Its ID doesn't entitle anyone else to open it. */
  const designs = table(
    'designs',
    {
      id: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      text: text().notNull(),
      /** When the learner ran it in the removed workspace, or else 0. Only `/privacy export` reads it. */
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.id), index('designs_id').on(t.id)],
  );

  return { designs };
});

/**
 * Stores the texts of designs. A design is personal data, so it is removed when the last learner who saved it is
 * deleted.
 */
export type DesignRepository = ReturnType<typeof createDesignRepository>;

export function createDesignRepository(database: Database) {
  const { designs } = designTables(database);
  const selectById = prepareQuery((db) =>
    db.select({ text: designs.text }).from(designs).where(equalsPlaceholder(designs.id)).limit(1),
  );
  const selectIds = prepareQuery((db) =>
    db.select({ id: designs.id }).from(designs).where(equalsPlaceholder(designs.learner)),
  );
  const getText = async (db: DatabaseConnection, id: string) =>
    (await fetchFirstRow(selectById(db, { id })))?.text;

  return {
    /** Saves a design and returns its short id. Equal texts get the same id. */
    save: (design: string, learnerId: number): Promise<string> =>
      database.transaction(async (tx) => {
        const text = replaceUnstorableCharacters(design);
        const id = await reserveUniqueContentHashId(tx, text, (candidate) => getText(tx, candidate));
        await tx.insert(designs).values({ id, learner: learnerId, text, at: 0 }).onConflictDoNothing();
        return id;
      }),
    async listIds(learnerId: number): Promise<string[]> {
      const rows = await database.read((db) => selectIds(db, { learner: learnerId }));
      return rows.map(({ id }) => id);
    },
    /** Returns anyone's design. The caller decides who may see it. */
    get: (id: string): Promise<string | undefined> => database.read((db) => getText(db, id.toLowerCase())),
  };
}
