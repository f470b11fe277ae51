import { and, eq, getTableColumns, like, or, sql } from 'drizzle-orm';
import type { PgColumn } from 'drizzle-orm/pg-core';
import { pick } from 'es-toolkit/object';
import { getDirectMessageChannelName } from '../../../chat/web-store.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { threadTables } from '../../../infra/db/repositories/threads.ts';
import { webChatTables } from '../../../infra/db/repositories/web-chat/tables.ts';
import { fetchFirstRow, type TableGroup, type Transaction } from '../../../infra/db/sql/index.ts';

/** The JSON columns that can hold a `ChannelRef`, in the tables that have a `channelRef` column. */
const CHANNEL_COLUMNS = ['channelRef', 'card', 'state'];

/**
 * Makes one member of two learners' members in the web app, so that every linked browser has the same name, private
 * channel and rounds. The source's user id stays among the learner's identities, which keeps its cookie valid.
 * Call it before the identities are merged.
 */
export async function mergeWebMembers(
  tx: Transaction,
  allTables: TableGroup,
  targetLearner: number,
  sourceLearner: number,
): Promise<void> {
  const { webMembers, webMessages, webFiles } = webChatTables(tx);
  const { threads } = threadTables(tx);
  const target = await findWebMember(tx, targetLearner);
  const source = await findWebMember(tx, sourceLearner);
  if (!target || !source) return;
  // An id is 64 random bits, so it occurs in a text only where it means that user.
  const replaceId = (column: PgColumn) => sql`replace(${column}, ${source.id}, ${target.id})`;
  const replaceIds = (columns: Readonly<Record<string, PgColumn>>) =>
    Object.fromEntries(Object.entries(columns).map(([name, column]) => [name, replaceId(column)]));
  const sourceChannel = getDirectMessageChannelName(source.id);

  const { author, onlyUserId, channel, body } = webMessages;
  await tx
    .update(webMessages)
    .set(replaceIds({ author, onlyUserId, channel, body }))
    .where(or(eq(author, source.id), eq(onlyUserId, source.id), eq(channel, sourceChannel)));
  await tx.update(webFiles).set({ onlyUserId: target.id }).where(eq(webFiles.onlyUserId, source.id));

  await tx
    .update(threads)
    .set({ threadKey: replaceId(threads.threadKey) })
    .where(like(threads.threadKey, `% ${sourceChannel} %`));
  for (const table of Object.values(allTables(tx))) {
    const columns = getTableColumns(table);
    if (columns.channelRef)
      await tx
        .update(table)
        .set(replaceIds(pick(columns, CHANNEL_COLUMNS)))
        .where(like(sql`${columns.channelRef}`, `%${sourceChannel}%`));
  }

  if (source.isAdministrator)
    await tx.update(webMembers).set({ isAdministrator: true }).where(eq(webMembers.id, target.id));
  await tx.delete(webMembers).where(eq(webMembers.id, source.id));
}

function findWebMember(tx: Transaction, learner: number) {
  const { identities } = learnerTables(tx);
  const { webMembers } = webChatTables(tx);
  return fetchFirstRow(
    tx
      .select({ id: webMembers.id, isAdministrator: webMembers.isAdministrator })
      .from(identities)
      .innerJoin(webMembers, eq(webMembers.id, identities.userId))
      .where(and(eq(identities.learner, learner), eq(identities.platform, 'page'))),
  );
}
