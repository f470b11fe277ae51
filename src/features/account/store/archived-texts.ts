import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { defineTables } from '../../../infra/db/sql/index.ts';

export const archivedTextTables = defineTables((schema) => {
  const { table, id, integer, text, index } = schema;

  /** What members wrote in features that have been removed. Migrations fill it, and only an export reads it. */
  const archivedTexts = table(
    'archived_texts',
    {
      id: id(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** What it was, in words for its author, such as `question to the group`. */
      kind: text().notNull(),
      text: text().notNull(),
      at: integer().notNull(),
    },
    (t) => [index('archived_texts_learner').on(t.learner)],
  );

  return { archivedTexts };
});
