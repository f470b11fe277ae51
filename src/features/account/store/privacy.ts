import { and, eq, inArray } from 'drizzle-orm';
import { chunk } from 'es-toolkit';
import type { WebChatStore } from '../../../chat/web-store.ts';
import { getWorkspaceScope, type LearnerRepository, type SavedReply } from '../../../infra/db/index.ts';
import { deliveryTables } from '../../../infra/db/repositories/deliveries.ts';
import {
  learnerTables,
  lockLearners,
  selectLearner,
  updateLearner,
} from '../../../infra/db/repositories/learners.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import { savedReplyTables } from '../../../infra/db/repositories/saved-replies.ts';
import {
  type Database,
  fetchFirstRow,
  lockRowsForDelete,
  type TableGroup,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { withdrawThreadAnswers } from '../../daily/store/discussions.ts';
import { markLearnerPostsStale } from '../../daily/store/stale-messages.ts';
import { holdExamWaitingPeriod } from '../../exam/store/holds.ts';
import { markLearnerCardsStale } from '../../interview/store/lobbies.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { recordErasure } from './erasures.ts';
import { exportLearnerData, selectLearnerUnansweredEvents } from './export.ts';

/** Operations on a learner that reach into the tables of every feature. */
export type PrivacyRepository = ReturnType<typeof createPrivacyRepository>;

/** @param allTables Every table in the database, so that an export cannot miss one. */
export function createPrivacyRepository(database: Database, allTables: TableGroup) {
  const { learners } = learnerTables(database);
  const { inbox } = deliveryTables(database);
  return {
    /** Hides the learner from every leaderboard and post, or shows them again. Their points are kept. */
    setHidden: (id: number, hidden: boolean): Promise<void> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [id]);
        const learner = await fetchFirstRow(selectLearner(tx, { id }));
        if (!learner || learner.hidden === hidden) return;
        await updateLearner(tx, id, { hidden });
        if (hidden) {
          await deleteRepliesThatMayName(tx, id, ['share']);
          await withdrawThreadAnswers(tx, id);
          await markLearnerCardsStale(tx, id);
        }
        await markLearnerPostsStale(tx, id);
      }),
    /** Returns every row stored about the learner, grouped by table. */
    exportData: (id: number): Promise<Readonly<Record<string, readonly object[]>>> =>
      exportLearnerData(database, allTables, id),
    /** Lists the events from any of the learner's accounts that are running or waiting for their turn. */
    listUnansweredEventKeys: (id: number): Promise<readonly string[]> =>
      database.read(async (db) => (await selectLearnerUnansweredEvents(db, id)).map(({ key }) => key)),
    /**
     * Deletes all of the learner's rows and the saved replies that may name them, marks posts that name them for an
     * update, and records the erasure.
     * @param now Without it, the record gets the earliest time that `recordErasure` allows.
     * @param requestEventKey The event that requested the erasure. It stays in the inbox until it has been
     *   answered.
     */
    erase: (id: number, now = 0, requestEventKey?: string): Promise<void> =>
      database.transaction(async (tx) => {
        await lockRowsForDelete(tx, learners.id, [id]);
        await markLearnerPostsStale(tx, id);
        await markLearnerCardsStale(tx, id);
        for (const { key } of await selectLearnerUnansweredEvents(tx, id))
          if (key !== requestEventKey) await tx.delete(inbox).where(eq(inbox.key, key));
        await deleteRepliesThatMayName(tx, id, ['share', 'details']);
        await holdExamWaitingPeriod(tx, id);
        await recordErasure(tx, id, now);
        await tx.delete(learners).where(eq(learners.id, id));
        purgeMemberData(tx, 'account');
      }),
  };
}

export interface ErasureStore {
  readonly learners: LearnerRepository & PrivacyRepository;
  readonly webChat: Pick<WebChatStore, 'deleteUserData'>;
}

/** Erases everything that is stored about a learner, including in the web chat. See `PrivacyRepository.erase`. */
export async function eraseLearnerData(
  store: ErasureStore,
  id: number,
  now: number,
  requestEventKey?: string,
): Promise<void> {
  // The web app's data is erased first. If the process stops between the two steps, the learner still exists
  // and can ask again.
  for (const userId of await listWebUserIds(id, store)) await store.webChat.deleteUserData(userId);
  await store.learners.erase(id, now, requestEventKey);
}

/**
 * Returns the learner's user ids in the web app. They come from the database because an MCP server process
 * does not run the web app.
 */
export async function listWebUserIds(
  learnerId: number,
  store: { readonly learners: Pick<LearnerRepository, 'listIdentities'> },
): Promise<readonly string[]> {
  const identities = await store.learners.listIdentities(learnerId);
  return identities.filter(({ platform }) => platform === 'page').map(({ userId }) => userId);
}

/** A statement can have only so many parameters. */
const DELETE_BATCH_SIZE = 1000;

/**
 * Deletes everyone's saved replies in the workspaces where a learner has acted or earned points, except impersonal ones.
 * Searching for the name would miss a former one, a shortened one and one in a picture.
 */
export async function deleteRepliesThatMayName(
  tx: Transaction,
  learner: number,
  kinds: SavedReply['kind'][],
): Promise<void> {
  const { nicknames } = learnerTables(tx);
  const { reviews } = reviewTables(tx);
  const { savedReplies } = savedReplyTables(tx);
  const { id, kind, channelRef, isImpersonal } = savedReplies;
  const workspaces = await tx
    .select({ scope: nicknames.scope })
    .from(nicknames)
    .where(eq(nicknames.learner, learner))
    .union(tx.select({ scope: reviews.scope }).from(reviews).where(eq(reviews.learner, learner)));
  const scopes = new Set(workspaces.map(({ scope }) => scope));
  const replies = await tx
    .select({ id, channelRef })
    .from(savedReplies)
    .where(and(inArray(kind, kinds), eq(isImpersonal, false)));
  const ids = replies.flatMap((reply) => (scopes.has(getWorkspaceScope(reply.channelRef)) ? reply.id : []));
  for (const batch of chunk(ids, DELETE_BATCH_SIZE)) await tx.delete(savedReplies).where(inArray(id, batch));
}
