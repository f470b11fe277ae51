import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { and, eq, getTableColumns, getTableName, inArray, isNotNull } from 'drizzle-orm';
import type { PgTable } from 'drizzle-orm/pg-core';
import { deliveryTables } from '../../../infra/db/repositories/deliveries.ts';
import { learnerTables, selectLearner } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  getPrimaryKey,
  type TableGroup,
} from '../../../infra/db/sql/index.ts';
import { dailyPostTables } from '../../daily/store/daily-posts.ts';
import { scheduleTables } from '../../daily/store/schedules.ts';
import { certificateTables } from '../../exam/store/certificates.ts';
import { examTables, selectExamHolds } from '../../exam/store/exams.ts';
import { behavioralTables } from '../../interview/store/behavioral-rounds.ts';
import { interviewTables } from '../../interview/store/interviews.ts';
import { meetingTables } from '../../interview/store/meetings.ts';
import { sessionTables } from '../../practice/store/sessions.ts';
import { leaderboardTables } from '../../practice/store/standings.ts';

type RowsByTable = Record<string, readonly object[]>;

/** Reading this many rows takes a few milliseconds. Other requests are served between pages. */
const PAGE_SIZE = 500;

/**
 * Returns every row that is stored about a learner, by table name. Tables with a `learner` or `owner` column are found
 * automatically, so a new table cannot be forgotten. Rows that belong to the learner indirectly are listed by hand.
 */
export async function exportLearnerData(
  database: Database,
  allTables: TableGroup,
  id: number,
): Promise<RowsByTable> {
  const specialTables: PgTable[] = [leaderboardTables(database).standings, examTables(database).sittings];
  const data: RowsByTable = { learners: await database.read((db) => selectLearner(db, { id })) };
  for (const table of Object.values(allTables(database)))
    if (!specialTables.includes(table))
      data[getTableName(table)] ??= await readOwnedRows(database, table, id);
  Object.assign(data, await database.read((db) => readRelatedRows(db, id)));
  return Object.fromEntries(Object.entries(data).filter(([, rows]) => rows.length > 0));
}

async function readOwnedRows(database: Database, table: PgTable, id: number): Promise<object[]> {
  // `reviews.after` identifies a different learner, so it is left out.
  const { after: _after, ...columns } = getTableColumns(table);
  const ownerColumn = columns.learner ?? columns.owner;
  // `inbox.owner` identifies a process, not a learner.
  if (ownerColumn === undefined || table === deliveryTables(database).inbox) return [];
  // Ordering by time puts rows that are added during the export on the last page.
  const order = [...(columns.at ? [columns.at] : []), ...getPrimaryKey(database, table)];
  const rows: object[] = [];
  while (true) {
    const page = await database.read((db) =>
      db
        .select(columns)
        .from(table)
        .where(eq(ownerColumn, id))
        .orderBy(...order)
        .limit(PAGE_SIZE)
        .offset(rows.length),
    );
    rows.push(...page);
    if (page.length < PAGE_SIZE) return rows;
    await yieldToEventLoop();
  }
}

/** Reads the rows that need a join to find, or that have to be redacted. */
async function readRelatedRows(db: DatabaseConnection, id: number): Promise<RowsByTable> {
  const { asks, sessions } = sessionTables(db);
  const { boards, standings } = leaderboardTables(db);
  const { schedules, uses } = scheduleTables(db);
  const { slots } = dailyPostTables(db);
  const { awards, certificates } = certificateTables(db);
  const { sittings } = examTables(db);
  const { guests, meetings } = meetingTables(db);
  const { interviews, seats } = interviewTables(db);
  const { behavioralRounds, behavioralPartners } = behavioralTables(db);
  const { learners } = learnerTables(db);
  const sessionIds = db.select({ id: sessions.id }).from(sessions).where(eq(sessions.learner, id));
  const scheduleIds = db.select({ id: schedules.id }).from(schedules).where(eq(schedules.owner, id));
  const certificateCodes = db.select({ code: awards.code }).from(awards).where(eq(awards.learner, id));
  const meetingIds = db.select({ id: guests.meeting }).from(guests).where(eq(guests.learner, id));
  const sittingRows = await db.select().from(sittings).where(eq(sittings.learner, id)).orderBy(sittings.id);
  return {
    standings: await db
      .select({ scope: boards.scope, period: boards.period, topic: boards.topic, points: standings.points })
      .from(standings)
      .innerJoin(boards, eq(boards.id, standings.board))
      .where(eq(standings.learner, id))
      .orderBy(standings.board),
    asks: await db
      .select()
      .from(asks)
      .where(inArray(asks.session, sessionIds))
      .orderBy(asks.session, asks.position),
    slots: await db
      .select()
      .from(slots)
      .where(inArray(slots.schedule, scheduleIds))
      .orderBy(slots.schedule, slots.day),
    uses: await db
      .select()
      .from(uses)
      .where(inArray(uses.schedule, scheduleIds))
      .orderBy(uses.schedule, uses.question),
    certificates: await db
      .select()
      .from(certificates)
      .where(inArray(certificates.code, certificateCodes))
      .orderBy(certificates.at),
    exam_holds: await selectExamHolds(db, id),
    meetings: await db.select().from(meetings).where(inArray(meetings.id, meetingIds)).orderBy(meetings.id),
    // A vote is stored with its author, but it is also personal data about the candidate.
    interviewVotesReceived: await db
      .select({ interview: seats.interview, voter: learners.name, role: seats.role, ballot: seats.ballot })
      .from(seats)
      .innerJoin(interviews, eq(interviews.id, seats.interview))
      .innerJoin(learners, eq(learners.id, seats.learner))
      .where(and(eq(interviews.learner, id), isNotNull(seats.ballot)))
      .orderBy(seats.interview, seats.at, seats.learner),
    behavioralFeedbackReceived: await db
      .select({
        round: behavioralPartners.round,
        partner: learners.name,
        feedback: behavioralPartners.feedback,
      })
      .from(behavioralPartners)
      .innerJoin(behavioralRounds, eq(behavioralRounds.id, behavioralPartners.round))
      .innerJoin(learners, eq(learners.id, behavioralPartners.learner))
      .where(and(eq(behavioralRounds.learner, id), isNotNull(behavioralPartners.feedback)))
      .orderBy(behavioralPartners.round),
    madeForChannels: await db
      .select({ platform: schedules.platform, space: schedules.space, place: schedules.place })
      .from(schedules)
      .where(eq(schedules.maker, id))
      .orderBy(schedules.id),
    // The seed of an open exam question would reveal its solution.
    sittings: sittingRows.map((row) =>
      row.ended === null ? { ...row, items: 'hidden until this exam ends' } : row,
    ),
    // A reply address may contain a token, so it is left out. Only the web app keeps uploaded files in it.
    inbox: (await selectLearnerUnansweredEvents(db, id)).map(({ way: replyAddress, ...row }) =>
      row.incoming.place.platform === 'page'
        ? { ...row, files: (replyAddress as { readonly files?: unknown } | null)?.files }
        : row,
    ),
  };
}

/** Selects the events from any of the learner's accounts that have not been answered yet. */
export function selectLearnerUnansweredEvents(db: DatabaseConnection, learner: number) {
  const { inbox } = deliveryTables(db);
  const { identities } = learnerTables(db);
  return db
    .select({ key: inbox.key, at: inbox.at, incoming: inbox.incoming, answer: inbox.answer, way: inbox.way })
    .from(inbox)
    .innerJoin(
      identities,
      and(
        eq(identities.platform, inbox.platform),
        eq(identities.realm, inbox.realm),
        eq(identities.person, inbox.person),
      ),
    )
    .where(eq(identities.learner, learner));
}
