import { and, desc, eq, gt, sql } from 'drizzle-orm';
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
import { upgradeDesignRunConfig } from './legacy-designs.ts';

export const designTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** One row per design and learner who ran it. Anyone with the ID can open it until all of them are erased. */
  const designs = table(
    'designs',
    {
      id: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The design and its run options, as canonical JSON. */
      runConfig: text('recipe').notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.id), index('designs_id').on(t.id)],
  );

  return { designs };
});

/** The `at` of a design that the learner was offered but has not run. */
const NEVER_RAN = 0;

const parseStoredRunConfig = (json: string): DesignRunConfig =>
  designRunConfigSchema.parse(upgradeDesignRunConfig(JSON.parse(json)));

/**
 * Stores run configs. A design is personal data, so it is removed when the last learner who ran it is
 * deleted.
 */
export type DesignRepository = ReturnType<typeof createDesignRepository>;

export function createDesignRepository(database: Database) {
  const { designs } = designTables(database);
  const columns = { id: designs.id, json: designs.runConfig };
  const selectById = prepareQuery((db) =>
    db.select(columns).from(designs).where(equalsPlaceholder(designs.id)).limit(1),
  );
  const getJson = async (db: DatabaseConnection, id: string) =>
    (await fetchFirstRow(selectById(db, { id })))?.json;

  return {
    /**
     * Saves a run config and returns its short id. Equal configs get the same id.
     *
     * @param ranAtMs When the learner ran it, which only earlier versions recorded. It makes the design one of their
     *   saved designs. Omit it for a design that is only kept for a button or a form.
     */
    save: (design: DesignRunConfig, learnerId: number, ranAtMs?: number): Promise<string> =>
      database.transaction(async (tx) => {
        const json = toCanonicalJson(design);
        const id = await reserveUniqueContentHashId(tx, json, (candidate) => getJson(tx, candidate));
        await tx
          .insert(designs)
          .values({ id, learner: learnerId, runConfig: json, at: ranAtMs ?? NEVER_RAN })
          .onConflictDoUpdate({
            target: [designs.learner, designs.id],
            set: { at: ranAtMs ?? sql`${designs.at}` },
          });
        return id;
      }),
    async get(id: string): Promise<DesignRunConfig | undefined> {
      const json = await database.read((db) => getJson(db, id.toLowerCase()));
      return json === undefined ? undefined : parseStoredRunConfig(json);
    },
    /** Like `get`, for a design that some learner ran. The others, such as a figure's source, are not for reading. */
    async getRun(id: string): Promise<DesignRunConfig | undefined> {
      const [row] = await database.read((db) =>
        db
          .select(columns)
          .from(designs)
          .where(and(eq(designs.id, id.toLowerCase()), gt(designs.at, NEVER_RAN)))
          .limit(1),
      );
      return row && parseStoredRunConfig(row.json);
    },
    /** Returns the designs that the learner has run and when each last ran, most recent first. */
    async listRuns(
      learnerId: number,
      limit: number,
    ): Promise<{ readonly id: string; readonly text: string; readonly at: number }[]> {
      const rows = await database.read((db) =>
        db
          .select({ ...columns, at: designs.at })
          .from(designs)
          .where(and(eq(designs.learner, learnerId), gt(designs.at, NEVER_RAN)))
          .orderBy(desc(designs.at), designs.id)
          .limit(limit),
      );
      return rows.map(({ id, json, at }) => ({ id, text: parseStoredRunConfig(json).text, at }));
    },
  };
}
