import { reserveUniqueContentHashId, toCanonicalJson } from '../../../infra/db/content-id.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';
import { type DesignRunConfig, designRunConfigSchema } from '../../../load-simulator/model/run-config.ts';

export const designTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** One row per design and learner who ran it. Anyone with the ID can open it until all of them are erased. */
  const designs = table(
    'designs',
    {
      id: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The design and its run options, as canonical JSON. */
      runConfig: text().notNull(),
      /** When the learner ran it in the removed workspace, or else 0. Only `/privacy export` reads it. */
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.id), index('designs_id').on(t.id)],
  );

  return { designs };
});

/**
 * Stores run configs. A design is personal data, so it is removed when the last learner who ran it is
 * deleted.
 */
export type DesignRepository = ReturnType<typeof createDesignRepository>;

export function createDesignRepository(database: Database) {
  const { designs } = designTables(database);
  const selectById = prepareQuery((db) =>
    db.select({ json: designs.runConfig }).from(designs).where(equalsPlaceholder(designs.id)).limit(1),
  );
  const getJson = async (db: DatabaseConnection, id: string) =>
    (await fetchFirstRow(selectById(db, { id })))?.json;

  return {
    /** Saves a run config and returns its short id. Equal configs get the same id. */
    save: (design: DesignRunConfig, learnerId: number): Promise<string> =>
      database.transaction(async (tx) => {
        const json = toCanonicalJson(design);
        const id = await reserveUniqueContentHashId(tx, json, (candidate) => getJson(tx, candidate));
        await tx
          .insert(designs)
          .values({ id, learner: learnerId, runConfig: json, at: 0 })
          .onConflictDoNothing();
        return id;
      }),
    async get(id: string): Promise<DesignRunConfig | undefined> {
      const json = await database.read((db) => getJson(db, id.toLowerCase()));
      return json === undefined ? undefined : designRunConfigSchema.parse(JSON.parse(json));
    },
  };
}
