import { and, desc, eq, gt, sql } from 'drizzle-orm';
import { type DesignRunConfig, designRunConfigSchema } from '../../../design/model/run-config.ts';
import { reserveUniqueContentHashId, toCanonicalJson } from '../../../infra/db/content-id.ts';
import {
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';
import type { DesignsRepository } from './designs.ts';
import { designTables } from './designs-tables.ts';

/** The `at` of a design that the learner was offered but has not run. */
const NEVER_RAN = 0;

const parseDesign = (json: string): DesignRunConfig => designRunConfigSchema.parse(JSON.parse(json));

export function createDesignRepository(database: Database): DesignsRepository {
  const { designs: designsRepository } = designTables(database);
  const columns = { id: designsRepository.id, json: designsRepository.recipe };
  const selectById = prepareQuery((db) =>
    db.select(columns).from(designsRepository).where(equalsPlaceholder(designsRepository.id)).limit(1),
  );
  const selectLatest = prepareQuery((db) =>
    db
      .select(columns)
      .from(designsRepository)
      .where(and(equalsPlaceholder(designsRepository.learner), gt(designsRepository.at, NEVER_RAN)))
      .orderBy(desc(designsRepository.at), designsRepository.id)
      .limit(1),
  );
  const getJson = async (db: DatabaseConnection, id: string) =>
    (await fetchFirstRow(selectById(db, { id })))?.json;

  return {
    save: (design, learnerId, ranAtMs) =>
      database.transaction(async (tx) => {
        const json = toCanonicalJson(design);
        const id = await reserveUniqueContentHashId(tx, json, (candidate) => getJson(tx, candidate));
        await tx
          .insert(designsRepository)
          .values({ id, learner: learnerId, recipe: json, at: ranAtMs ?? NEVER_RAN })
          .onConflictDoUpdate({
            target: [designsRepository.learner, designsRepository.id],
            set: { at: ranAtMs ?? sql`${designsRepository.at}` },
          });
        return id;
      }),
    async get(id) {
      const json = await database.read((db) => getJson(db, id.toLowerCase()));
      return json === undefined ? undefined : parseDesign(json);
    },
    async listRuns(learnerId, limit) {
      const rows = await database.read((db) =>
        db
          .select({ ...columns, at: designsRepository.at })
          .from(designsRepository)
          .where(and(eq(designsRepository.learner, learnerId), gt(designsRepository.at, NEVER_RAN)))
          .orderBy(desc(designsRepository.at), designsRepository.id)
          .limit(limit),
      );
      return rows.map(({ id, json, at }) => ({ id, text: parseDesign(json).text, at }));
    },
    async findLatest(learnerId) {
      const row = await database.read((db) => fetchFirstRow(selectLatest(db, { learner: learnerId })));
      return row && { id: row.id, recipe: parseDesign(row.json) };
    },
  };
}
