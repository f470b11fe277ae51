import type { RunConfig } from '@quorum/sim';
import { LRUCache } from 'lru-cache';
import { findUniqueContentHashId, toCanonicalJson } from '../../../infra/db/content-id.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';

export const runConfigTables = defineTables(({ table, integer, text, json }) => ({
  /** The configuration of each simulation run that a message refers to. */
  runs: table('runs', {
    id: text().primaryKey(),
    runConfig: json<RunConfig>().notNull(),
    at: integer().notNull(),
  }),
}));

const MAX_CACHED_CHARACTERS = 2 ** 19;

export type RunConfigRepository = ReturnType<typeof createRunConfigRepository>;

export function createRunConfigRepository(database: Database) {
  const { runs } = runConfigTables(database);
  const selectRun = prepareQuery((db) =>
    db.select({ config: runs.runConfig }).from(runs).where(equalsPlaceholder(runs.id)),
  );
  const insertRun = prepareQuery((db) =>
    db
      .insert(runs)
      .values(placeholdersFor(runs, 'id', 'runConfig', 'at'))
      .onConflictDoNothing(),
  );

  // A generated question saves its run again with every answer. Runs are never deleted, so their IDs can be cached.
  const idsByJson = new LRUCache<string, string>({
    maxSize: MAX_CACHED_CHARACTERS,
    sizeCalculation: (_id, json) => json.length,
  });

  return {
    /** Saves a run config and returns its short id. The id is derived from the config, so saving it twice adds one row. */
    async save(config: RunConfig, at: number): Promise<string> {
      const json = toCanonicalJson(config);
      // No lock is needed, because the primary key decides between two runs that want the same ID.
      const tryInsert = async (id: string) => {
        const [, stored] = await database.write((db) =>
          pipelineQueries([
            insertRun(db, { id, runConfig: config, at }),
            fetchFirstRow(selectRun(db, { id })),
          ]),
        );
        return stored && toCanonicalJson(stored.config);
      };
      const id = idsByJson.get(json) ?? (await findUniqueContentHashId(json, tryInsert));
      idsByJson.set(json, id);
      return id;
    },
    async get(id: string): Promise<RunConfig | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectRun(db, { id: id.toLowerCase() })));
      return row?.config;
    },
  };
}
