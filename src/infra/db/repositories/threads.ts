import { and, eq, getTableColumns, gte, like } from 'drizzle-orm';
import type { FollowedThread } from '../../../chat/inbox.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { type Database, defineTables, equalsPlaceholder, fetchFirstRow, prepareQuery } from '../sql/index.ts';
import { defineLearnerForeignKey } from './learners.ts';

export interface ThreadCommandBinding {
  readonly command: string;
  /** A string that the command uses to identify what the thread is about. */
  readonly subject: string;
  /** The learner who opened the thread. Erasing that learner deletes this record. */
  readonly learner: number;
  readonly at: number;
}

export const threadTables = defineTables((schema) => {
  const { table, integer, text, index } = schema;

  /** Records which command receives the messages of each thread. */
  const threads = table(
    'threads',
    {
      /** The platform, workspace, channel and thread, separated by spaces. */
      threadKey: text().primaryKey(),
      command: text().notNull(),
      /** The command's own identifier for the thread's subject. */
      subject: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      at: integer().notNull(),
    },
    (t) => [index('threads_learner').on(t.learner)],
  );

  return { threads };
});

/**
 * Records which command listens in which thread (see `Command.onThreadMessage`). A direct conversation
 * without threads counts as one thread.
 */
export type ThreadBindingRepository = ReturnType<typeof createThreadBindingRepository>;

export function createThreadBindingRepository(database: Database) {
  const { threads } = threadTables(database);
  const { threadKey: _place, ...ownerColumns } = getTableColumns(threads);
  const selectOwner = prepareQuery((db) =>
    db.select(ownerColumns).from(threads).where(equalsPlaceholder(threads.threadKey)),
  );

  return {
    /** Assigns the thread to a command, replacing any previous owner. */
    async assign(thread: ChannelRef, owner: ThreadCommandBinding): Promise<void> {
      await database.write((db) =>
        db
          .insert(threads)
          .values({ threadKey: toThreadKey(thread), ...owner })
          .onConflictDoUpdate({ target: threads.threadKey, set: owner }),
      );
    },
    getOwner: (thread: ChannelRef): Promise<ThreadCommandBinding | undefined> =>
      database.read((db) => fetchFirstRow(selectOwner(db, { threadKey: toThreadKey(thread) }))),
    /** Lists the platform's threads that were assigned at or after this time. */
    async listAssignedSince(
      platform: ChannelRef['platform'],
      at: number,
    ): Promise<readonly FollowedThread[]> {
      const rows = await database.read((db) =>
        db
          .select({ key: threads.threadKey, since: threads.at })
          .from(threads)
          .where(and(like(threads.threadKey, `${platform} %`), gte(threads.at, at)))
          .orderBy(threads.at, threads.threadKey),
      );
      return rows.map(({ key, since }) => ({ channelRef: parseThreadKey(platform, key), since }));
    },
    /** Stops any command from listening in the thread. */
    async release(thread: ChannelRef): Promise<void> {
      await database.write((db) => db.delete(threads).where(eq(threads.threadKey, toThreadKey(thread))));
    },
  };
}

/** A space is a safe separator, because no platform's IDs contain one. */
const toThreadKey = ({ platform, workspaceId, channel, thread }: ChannelRef): string =>
  [platform, workspaceId, channel, ...(thread === undefined ? [] : [thread])].join(' ');

function parseThreadKey(platform: ChannelRef['platform'], key: string): ChannelRef {
  const [, workspaceId = '', channel = '', thread] = key.split(' ');
  return { platform, workspaceId, channel, ...(thread === undefined ? { isDirect: true } : { thread }) };
}
