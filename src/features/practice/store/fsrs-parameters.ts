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
  readonly heldOutCount: number;
  /** The mean log loss of the trained parameters, if there are any. Lower is better. */
  readonly trainedLogLoss?: number;
  /** The mean log loss of the default FSRS-6 parameters. */
  readonly defaultLogLoss: number;
  /** The mean log loss of always predicting the earlier recall rate. */
  readonly baselineLogLoss: number;
  readonly isAdopted: boolean;
}

interface StoredFsrsParameters {
  /** The FSRS-6 weights. They are absent if the defaults predicted better. */
  readonly parameters?: readonly number[];
  readonly report: FsrsTrainingReport;
}

export const fsrsParameterTables = defineTables((schema) => {
  const { table, json } = schema;

  /** FSRS parameters that were trained on one learner's reviews, with their accuracy on held-out reviews. */
  const fsrsParameters = table('fsrs_parameters', {
    learner: defineLearnerPrimaryKey(schema),
    /** This is null if the default parameters predicted better. */
    parameters: json<readonly number[]>(),
    report: json<FsrsTrainingReport>().notNull(),
  });

  return { fsrsParameters };
});

export type FsrsParameterRepository = ReturnType<typeof createFsrsParameterRepository>;

export function createFsrsParameterRepository(database: Database) {
  const { fsrsParameters } = fsrsParameterTables(database);
  const selectByLearner = prepareQuery((db) =>
    db
      .select({ report: fsrsParameters.report, parameters: fsrsParameters.parameters })
      .from(fsrsParameters)
      .where(equalsPlaceholder(fsrsParameters.learner)),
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
          .insert(fsrsParameters)
          .values({ learner, ...values })
          .onConflictDoUpdate({ target: fsrsParameters.learner, set: values }),
      );
    },
  };
}
