/** The one record of each member's part in a round. Points, marks, the plan, history and the debrief all follow it. */

import { and, eq } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  type Database,
  defineTables,
  equalsPlaceholder,
  prepareQuery,
  type RowOf,
  sqlGreatest,
} from '../../../infra/db/sql/index.ts';
import type { ParticipantRole } from '../rules/participants.ts';

export const attendanceTables = defineTables((schema) => {
  const { table, integer, text, flag, primaryKey, index } = schema;

  /** Someone who was named, or who joined the card, has no row until they turn up. */
  const attendance = table(
    'interview_attendance',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      /** See `getRoundKey`. It is no foreign key, so that the row outlives the candidate's erasure. */
      round: text().notNull(),
      /** Whoever takes an interviewer's seat is an observer until they act. */
      role: text().$type<ParticipantRole | 'candidate'>().notNull(),
      /** It is null unless they were there for a design. */
      seenProblem: text(),
      /** The unpaused time from Start to their last action with the team. */
      teamMs: integer().notNull().default(0),
      /** The time of their last recorded action, until the round counts, and from then on of its end. */
      at: integer().notNull(),
      /** Whether an assistant answered for them, in which case it earns them no points. */
      usedAssistant: flag(),
      /** The rule under which the round counts for them. It is null unless it does. */
      countedAs: text().$type<'team' | 'solo'>(),
      /** The problem whose design counted. It is null if only stories did. */
      problem: text(),
      /** The unit whose Interview mark it fills. It is null if every unit already had one. */
      unitId: text(),
      /** Whether it counts as their own behavioral round, and as a whole Amazon round, in a study plan. */
      hasStories: flag(),
      isAmazonRound: flag(),
    },
    (t) => [primaryKey(t.learner, t.round), index('interview_attendance_round').on(t.round)],
  );

  return { attendance };
});

export type Attendance = RowOf<typeof attendanceTables, 'attendance'>;

type Action = Pick<
  Attendance,
  'learner' | 'round' | 'role' | 'seenProblem' | 'teamMs' | 'at' | 'usedAssistant'
>;

export type AttendanceRepository = ReturnType<typeof createAttendanceRepository>;

export function createAttendanceRepository(database: Database) {
  const { attendance } = attendanceTables(database);
  const selectByRound = prepareQuery((db) =>
    db.select().from(attendance).where(equalsPlaceholder(attendance.round)).orderBy(attendance.learner),
  );
  const selectByLearner = prepareQuery((db) =>
    db
      .select()
      .from(attendance)
      .where(equalsPlaceholder(attendance.learner))
      .orderBy(attendance.at, attendance.round),
  );

  return {
    /** Adds an action to the member's record, which loses nothing by it. */
    async recordAction(action: Action): Promise<void> {
      const { role, seenProblem, teamMs, at, usedAssistant } = action;
      await database.write((db) =>
        db
          .insert(attendance)
          .values(action)
          .onConflictDoUpdate({
            target: [attendance.learner, attendance.round],
            set: {
              teamMs: sqlGreatest(db, attendance.teamMs, bindSqlInteger(teamMs)),
              at: sqlGreatest(db, attendance.at, bindSqlInteger(at)),
              ...(role !== 'observer' && { role }),
              ...(seenProblem && { seenProblem }),
              ...(usedAssistant && { usedAssistant }),
            },
          }),
      );
    },
    async update({ learner, round }: Attendance, changes: Partial<Attendance>): Promise<void> {
      await database.write((db) =>
        db
          .update(attendance)
          .set(changes)
          .where(and(eq(attendance.learner, learner), eq(attendance.round, round))),
      );
    },
    async deleteByRound(round: string): Promise<void> {
      await database.write((db) => db.delete(attendance).where(eq(attendance.round, round)));
    },
    listByRound: (round: string): Promise<readonly Attendance[]> =>
      database.read((db) => selectByRound(db, { round })),
    /** Locks the round's members before it reads their records, so that two rounds can't fill the same unit. */
    lockRound: (round: string): Promise<readonly Attendance[]> =>
      database.transaction(async (tx) => {
        await lockLearners(
          tx,
          (await selectByRound(tx, { round })).map(({ learner }) => learner),
        );
        return selectByRound(tx, { round });
      }),
    /** Lists a member's rounds in any role, oldest first. */
    listByLearner: (learner: number): Promise<readonly Attendance[]> =>
      database.read((db) => selectByLearner(db, { learner })),
  };
}
