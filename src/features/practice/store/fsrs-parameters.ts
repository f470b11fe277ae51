/** Storage for the FSRS parameters that were trained on each learner's log. */

import { defineLearnerPrimaryKey } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  omitNulls,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';

/** How the parameters performed on the held-out end of the log. */
export interface FsrsTrainingReport {
  /** When training ran, in epoch milliseconds. */
  readonly at: number;
  /** The number of reviews in the log at that time. */
  readonly reviews: number;
  /**
   * The number of held-out reviews that were predicted. First answers and repeats within a day are excluded.
   */
  readonly held: number;
  /** The mean log loss of the trained parameters, if there are any. Lower is better. */
  readonly trained?: number;
  /** The mean log loss of the default FSRS-6 parameters. */
  readonly published: number;
  /** The mean log loss of always predicting the earlier recall rate. */
  readonly naive: number;
  readonly kept: boolean;
}

interface StoredFsrsParameters {
  /** The FSRS-6 weights. They are absent if the defaults predicted better. */
  readonly parameters?: readonly number[];
  readonly report: FsrsTrainingReport;
}

export const fsrsParameterTables = defineTables((schema) => {
  const { table, json } = schema;

  /** FSRS parameters that were trained on one learner's reviews, with their accuracy on held-out reviews. */
  const memories = table('memories', {
    learner: defineLearnerPrimaryKey(schema),
    /** This is null if the default parameters predicted better. */
    parameters: json<readonly number[]>(),
    report: json<FsrsTrainingReport>().notNull(),
  });

  return { memories };
});

export type FsrsParameterRepository = ReturnType<typeof createFsrsParameterRepository>;

export function createFsrsParameterRepository(database: Database) {
  const { memories } = fsrsParameterTables(database);
  const selectByLearner = prepareQuery((db) =>
    db
      .select({ report: memories.report, parameters: memories.parameters })
      .from(memories)
      .where(equalsPlaceholder(memories.learner)),
  );

  return {
    async get(learner: number): Promise<StoredFsrsParameters | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectByLearner(db, { learner })));
      return row && omitNulls(row);
    },
    async save(learner: number, { parameters, report }: StoredFsrsParameters): Promise<void> {
      const values = { parameters: parameters ?? null, report };
      await database.write((db) =>
        db
          .insert(memories)
          .values({ learner, ...values })
          .onConflictDoUpdate({ target: memories.learner, set: values }),
      );
    },
  };
}
