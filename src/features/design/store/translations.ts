/** Each learner's latest translation for a problem, outside an interview. */
import { getElementOrThrow } from '@quorum/util';
import { and, desc, eq } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables } from '../../../infra/db/sql/index.ts';
import type { JudgeTarget, TranslationReview } from '../api.ts';
import type { TranslationSource } from '../rules/translation-review.ts';

export interface TranslationContent extends Pick<TranslationSource, 'shownDesign'> {
  /** The text that was read back. It is absent while there is nothing to confirm. */
  readonly design?: string;
  /** The readback of `design`, which is kept for the button that shows it in full. */
  readonly review?: TranslationReview;
  /** The test whose design is read back, to which a correction is added. */
  readonly testId?: number;
  /** A description and its answers that were saved in 6.0. The form of Test my design opens with them. */
  readonly messages?: readonly string[];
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
  return {
    /** Returns the learner's translations, most recent first. */
    list: (learner: number) =>
      database.read((db) =>
        db
          .select()
          .from(translations)
          .where(eq(translations.learner, learner))
          .orderBy(desc(translations.id)),
      ),
    /** Saves a translation in place of the one for the same problem, and returns its id. */
    replace: (
      learner: number,
      { problem, followUp }: JudgeTarget,
      content: TranslationContent,
    ): Promise<number> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        await tx
          .delete(translations)
          .where(
            and(
              eq(translations.learner, learner),
              eq(translations.problem, problem),
              eq(translations.followUp, followUp),
            ),
          );
        const inserted = await tx
          .insert(translations)
          .values({ learner, problem, followUp, content })
          .returning({ id: translations.id });
        return getElementOrThrow(inserted, 0).id;
      }),
  };
}
