import { and, desc, eq } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import { type Database, defineTables, fetchFirstRow } from '../../../infra/db/sql/index.ts';
import type { SavedStory, StoryContent } from '../api.ts';

export interface StoryRecord extends SavedStory {
  readonly learner: number;
  /** Names the request or the telling that it came from, so that neither is saved twice. */
  readonly origin: string;
  /** When it was first saved, in epoch milliseconds. */
  readonly at: number;
}

export const savedStoryTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, uniqueIndex } = schema;

  const savedStories = table(
    'saved_stories',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      title: text().notNull(),
      text: text().notNull(),
      principles: json<readonly string[]>().notNull(),
      origin: text().notNull(),
      revision: text().notNull(),
      at: integer().notNull(),
    },
    (t) => [uniqueIndex('saved_stories_origin').on(t.learner, t.origin)],
  );

  return { savedStories };
});

export type SavedStoryRepository = ReturnType<typeof createSavedStoryRepository>;

export function createSavedStoryRepository(database: Database) {
  const { savedStories: stories } = savedStoryTables(database);
  return {
    /** Returns the story with the same origin if there is one, and undefined if the learner already has `limit` stories. */
    create: (story: Omit<StoryRecord, 'id'>, limit: number): Promise<StoryRecord | undefined> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [story.learner]);
        const own = await tx.select().from(stories).where(eq(stories.learner, story.learner));
        const existing = own.find(({ origin }) => origin === story.origin);
        if (existing || own.length >= limit) return existing;
        return fetchFirstRow(tx.insert(stories).values(story).returning());
      }),
    get: (id: number): Promise<StoryRecord | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(stories).where(eq(stories.id, id)))),
    /** Lists a learner's stories, newest first. */
    listByLearner: (learner: number): Promise<StoryRecord[]> =>
      database.read((db) =>
        db.select().from(stories).where(eq(stories.learner, learner)).orderBy(desc(stories.id)),
      ),
    /** Does nothing unless the story is still at `fromRevision`. */
    async update(
      id: number,
      fromRevision: string,
      changes: StoryContent & { readonly revision: string },
    ): Promise<void> {
      await database.write((db) =>
        db
          .update(stories)
          .set(changes)
          .where(and(eq(stories.id, id), eq(stories.revision, fromRevision))),
      );
    },
    async delete(id: number): Promise<void> {
      await database.transaction(async (tx) => {
        await tx.delete(stories).where(eq(stories.id, id));
        purgeMemberData(tx);
      });
    },
  };
}
