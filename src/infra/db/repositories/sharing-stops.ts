import { and, desc, eq } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../scope.ts';
import { type Database, defineTables, hasRows } from '../sql/index.ts';
import { defineLearnerForeignKey, learnerTables, selectNameInWorkspace } from './learners.ts';

export const sharingStopTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** The members whom a moderator has stopped from sharing. A stop covers one channel, as a moderator's rights may. */
  const sharingStops = table(
    'sharing_stops',
    {
      scope: text().notNull(),
      channel: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.scope, t.channel, t.learner), index('sharing_stops_learner').on(t.learner)],
  );

  return { sharingStops };
});

export type SharingStopRepository = ReturnType<typeof createSharingStopRepository>;

export function createSharingStopRepository(database: Database) {
  const { sharingStops: stops } = sharingStopTables(database);
  const { learners } = learnerTables(database);
  const isIn = (place: ChannelRef) =>
    and(eq(stops.scope, getWorkspaceScope(place)), eq(stops.channel, place.channel));
  const isOf = (learner: number, place: ChannelRef) => and(isIn(place), eq(stops.learner, learner));

  return {
    /** Returns false if the learner was already stopped. */
    add: (learner: number, place: ChannelRef, at: number): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .insert(stops)
            .values({ scope: getWorkspaceScope(place), channel: place.channel, learner, at })
            .onConflictDoNothing()
            .returning(),
        ),
      ),
    /** Returns false if the learner wasn't stopped. */
    remove: (learner: number, place: ChannelRef): Promise<boolean> =>
      database.write((db) => hasRows(db.delete(stops).where(isOf(learner, place)).returning())),
    has: (learner: number, place: ChannelRef): Promise<boolean> =>
      database.read((db) => hasRows(db.select().from(stops).where(isOf(learner, place)))),
    /** Lists a channel's stopped members, latest first, under their names in its workspace. */
    list: (place: ChannelRef) =>
      database.read((db) =>
        db
          .select({ learner: stops.learner, name: selectNameInWorkspace(getWorkspaceScope(place)) })
          .from(stops)
          .innerJoin(learners, eq(learners.id, stops.learner))
          .where(isIn(place))
          .orderBy(desc(stops.at), stops.learner),
      ),
  };
}
