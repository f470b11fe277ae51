/** In version 4.0, Start handed the channel's message to the round, as its invitation. The lobby now keeps it to the end. */
import { type SQL, sql } from 'drizzle-orm';
import type { PostedMessage } from '../../chat/adapter.ts';
import type { Transaction } from '../../infra/db/sql/index.ts';
import { convertTable } from './convert-table.ts';

interface OldPosts {
  invitation?: PostedMessage;
  readonly live?: Partial<PostedMessage>;
}

const parse = (stored: unknown) => JSON.parse(String(stored));

export async function moveCardsToLobbies(tx: Transaction): Promise<void> {
  await convertTable(
    tx,
    'lobbies',
    ['id'],
    {
      cardPosts: (stored) => stored,
      card(_stored, row) {
        const { channelRef, messageId } = (parse(row.cardPosts) as OldPosts).live ?? {};
        return JSON.stringify(messageId ? { message: { channelRef, messageId } } : {});
      },
    },
    sql`"cardPosts" is not null and stage not in ('started', 'closed')`,
  );
  await tx.execute(sql`update lobbies set stage = 'ended' where stage = 'started'`);
  await convertRounds(tx, 'interviews', '');
  await convertRounds(tx, 'behavioral_rounds', 'behavioral:');
}

async function convertRounds(tx: Transaction, table: string, keyPrefix: string): Promise<void> {
  const updates: SQL[] = [];
  const findPosts = (state: { cardPosts?: OldPosts; interviewer?: { cardPosts?: OldPosts } }) =>
    (state.interviewer ?? state).cardPosts ?? {};
  await convertTable(
    tx,
    table,
    ['id', 'learner', 'at'],
    {
      channelRef: (stored) => JSON.stringify({ isPrivateThread: false, ...parse(stored) }),
      state(stored, { id, learner, at }) {
        const state = parse(stored);
        const { channelRef, messageId } = findPosts(state).invitation ?? {};
        delete findPosts(state).invitation;
        const thread = { ...channelRef, thread: messageId, isPrivateThread: false };
        const card = JSON.stringify({ message: { channelRef, messageId }, thread });
        // A lobby last changed just after it created its round. The next tick ends it if that round is over.
        updates.push(sql`update lobbies
          set card = ${card}, "roundKey" = ${`${keyPrefix}${id}`}, stage = 'started'
          where id = (select id from lobbies where learner = ${learner} and stage = 'ended' and card is null
            and "activeAt" between ${Number(at)} and ${Number(at) + 60_000} order by "activeAt" limit 1)`);
        return JSON.stringify(state);
      },
    },
    sql`state like '%"invitation":{"channelRef"%'`,
  );
  for (const update of updates) await tx.execute(update);
}
