import { and, eq, gt, lte } from 'drizzle-orm';
import { defineLearnerForeignKey, defineLearnerPrimaryKey } from '../../../infra/db/repositories/learners.ts';
import {
  acquireNamedLock,
  type Database,
  defineTables,
  fetchFirstRow,
  hasRows,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { revokeUnearnedCertificates } from '../../exam/store/certificates.ts';
import type { LinkCodeRejection } from '../rules/credentials.ts';
import { type MergeRules, mergeLearners, type Replay } from './merge-learners.ts';

export const accountLinkTables = defineTables((schema) => {
  const { table, integer, text, index } = schema;

  /** Short-lived codes that link two accounts to one learner. */
  const linkCodes = table(
    'link_codes',
    {
      code: text().primaryKey(),
      learner: defineLearnerForeignKey(schema).notNull(),
      expiresAt: integer().notNull(),
    },
    (t) => [index('link_codes_learner').on(t.learner), index('link_codes_expires').on(t.expiresAt)],
  );

  /** Counts each learner's wrong codes since the first one, to limit guessing. */
  const linkCodeGuesses = table('link_code_guesses', {
    learner: defineLearnerPrimaryKey(schema),
    count: integer().notNull(),
    firstGuessAt: integer().notNull(),
  });

  return { linkCodes, linkCodeGuesses };
});

/** Only a few of the 33 million codes are valid at any time, so this many guesses per window are useless. */
const MAX_GUESSES = 5;
const GUESS_WINDOW_MS = 3_600_000;

/** One lock covers all linking, because it is rare and a code's owner is known only after the code has been read. */
const LOCK_NAME = 'links';

export type AccountLinkRepository = ReturnType<typeof createAccountLinkRepository>;

/**
 * @param mergeRules Its tables are all those in the database, so that a merge cannot miss one.
 * @param flushAnswers Waits for queued answers, which must be in the review log before a merge rewrites it.
 */
export function createAccountLinkRepository(
  database: Database,
  mergeRules: MergeRules,
  flushAnswers: () => Promise<void>,
) {
  const { linkCodes, linkCodeGuesses } = accountLinkTables(database);

  async function lockAndFindOwner(
    tx: Transaction,
    learner: number,
    code: string,
    now: number,
  ): Promise<number | LinkCodeRejection> {
    await acquireNamedLock(tx, LOCK_NAME);
    const isRecent = and(
      eq(linkCodeGuesses.learner, learner),
      gt(linkCodeGuesses.firstGuessAt, now - GUESS_WINDOW_MS),
    );
    const recent = (await fetchFirstRow(tx.select().from(linkCodeGuesses).where(isRecent))) ?? {
      learner,
      count: 0,
      firstGuessAt: now,
    };
    if (recent.count >= MAX_GUESSES) return 'too-many-guesses';
    const link = await fetchFirstRow(
      tx
        .select()
        .from(linkCodes)
        .where(and(eq(linkCodes.code, code), gt(linkCodes.expiresAt, now))),
    );
    if (!link) {
      const values = { ...recent, count: recent.count + 1 };
      await tx
        .insert(linkCodeGuesses)
        .values(values)
        .onConflictDoUpdate({ target: linkCodeGuesses.learner, set: values });
      return 'unknown';
    }
    return link.learner === learner ? 'own-code' : link.learner;
  }

  return {
    /** Returns the id of the learner who created the code, without using it up. A wrong code counts as a guess. */
    tryCode: (learner: number, code: string, now: number): Promise<number | LinkCodeRejection> =>
      database.transaction((tx) => lockAndFindOwner(tx, learner, code, now)),
    /**
     * Stores a link code in place of the learner's previous one. Returns false if another learner has the same
     * code.
     */
    issueCode: (learner: number, code: string, expiresAt: number, now: number): Promise<boolean> =>
      database.transaction(async (tx) => {
        await acquireNamedLock(tx, LOCK_NAME);
        await tx.delete(linkCodes).where(lte(linkCodes.expiresAt, now));
        await tx.delete(linkCodes).where(eq(linkCodes.learner, learner));
        return hasRows(
          tx.insert(linkCodes).values({ code, learner, expiresAt }).onConflictDoNothing().returning(),
        );
      }),
    /**
     * Merges the learner with the owner of the code in one transaction, including identities, answers, cards,
     * streaks, leaderboard points and settings.
     * @param replay A pure function that receives the reviews of a question that both have answered, oldest
     *   first.
     * @param toLocalDate Recomputes answer dates if only one of the two has set a time zone.
     * @returns The merged learner's id, or the reason for failure.
     */
    async redeemCode(
      learner: number,
      code: string,
      now: number,
      replay: Replay,
      toLocalDate: (timezone: string, at: number) => string,
    ): Promise<number | LinkCodeRejection> {
      await flushAnswers();
      return database.transaction(async (tx) => {
        const owner = await lockAndFindOwner(tx, learner, code, now);
        if (typeof owner === 'string') return owner;
        // The older ID survives, because leaderboards break ties in favor of the learner who joined first.
        const pair = { targetId: Math.min(learner, owner), sourceId: Math.max(learner, owner) };
        if (!(await mergeLearners(tx, mergeRules, pair, replay, toLocalDate))) return 'unknown';
        // Both accounts' codes now belong to the merged learner, and neither may be used again.
        await tx.delete(linkCodes).where(eq(linkCodes.learner, pair.targetId));
        await revokeUnearnedCertificates(tx, pair.targetId, now);
        return pair.targetId;
      });
    },
  };
}
