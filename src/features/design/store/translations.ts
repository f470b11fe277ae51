/** Each learner's latest translation for a problem, outside an interview. */
import { getElementOrThrow } from '@quorum/util';
import { desc, eq, inArray } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { type Database, type DatabaseConnection, defineTables } from '../../../infra/db/sql/index.ts';
import type { JudgeTarget, TranslationReview } from '../api.ts';
import { isSameTarget } from '../judge/rules.ts';
import type { TranslationSource } from '../translation/review.ts';

const MAX_KEPT_TRANSLATIONS = 25;

export interface TranslationContent
  extends Pick<TranslationSource, 'messages' | 'previousDesign' | 'shownDesign' | 'judgedMessageCount'> {
  /** The text that was read back. It is absent while there is nothing to confirm. */
  readonly design?: string;
  /** The readback of `design`, which is kept for the button that shows it in full. */
  readonly review?: TranslationReview;
  /** When an assistant sent the translation, in milliseconds since the epoch. */
  readonly receivedAt?: number;
}

export const designTranslationTables = defineTables((schema) => {
  const { table, permanentId, smallInteger, text, json, index } = schema;

  /** A row never changes and its id is never reused, so a button that has the id stands for exactly one text. */
  const designTranslations = table(
    'design_translations',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      problem: text().notNull(),
      followUp: smallInteger().notNull(),
      content: json<TranslationContent>().notNull(),
    },
    (t) => [index('design_translations_learner').on(t.learner)],
  );

  return { designTranslations };
});

export type DesignTranslationRepository = ReturnType<typeof createDesignTranslationRepository>;

export function createDesignTranslationRepository(database: Database) {
  const { designTranslations: translations } = designTranslationTables(database);
  const select = (db: DatabaseConnection, learner: number) =>
    db.select().from(translations).where(eq(translations.learner, learner)).orderBy(desc(translations.id));
  return {
    /** Returns the learner's translations, most recent first. */
    list: (learner: number) => database.read((db) => select(db, learner)),
    /** Saves a translation in place of the one for the same problem, and returns its id. */
    replace: (
      learner: number,
      { problem, followUp }: JudgeTarget,
      content: TranslationContent,
    ): Promise<number> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        const staleIds = (await select(tx, learner))
          .filter(
            (row, index) => isSameTarget(row, { problem, followUp }) || index >= MAX_KEPT_TRANSLATIONS - 1,
          )
          .map(({ id }) => id);
        if (staleIds.length > 0) await tx.delete(translations).where(inArray(translations.id, staleIds));
        const inserted = await tx
          .insert(translations)
          .values({ learner, problem, followUp, content })
          .returning({ id: translations.id });
        return getElementOrThrow(inserted, 0).id;
      }),
  };
}
