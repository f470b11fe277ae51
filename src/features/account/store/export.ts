import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { and, eq, getTableColumns, inArray, isNotNull } from 'drizzle-orm';
import type { PgTable } from 'drizzle-orm/pg-core';
import { omit } from 'es-toolkit/object';
import type { SavedReply } from '../../../infra/db/index.ts';
import { deliveryTables } from '../../../infra/db/repositories/deliveries.ts';
import { learnerTables, selectLearner } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  getPrimaryKey,
  type TableGroup,
} from '../../../infra/db/sql/index.ts';
import { dailyPostTables } from '../../daily/store/tables.ts';
import { teamQuestionTables } from '../../daily/store/team-questions.ts';
import { certificateTables } from '../../exam/store/certificates.ts';
import { examTables } from '../../exam/store/exam-tables.ts';
import { selectExamHolds } from '../../exam/store/holds.ts';
import { behavioralTables } from '../../interview/store/behavioral-rounds.ts';
import { exportInterviews } from '../../interview/store/export.ts';
import { interviewTables } from '../../interview/store/interviews.ts';
import { lobbyTables } from '../../interview/store/lobbies.ts';
import { sessionTables } from '../../practice/store/sessions.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';

type RowsByTable = Record<string, readonly object[]>;

/** Reading this many rows takes a few milliseconds. Other requests are served between pages. */
const PAGE_SIZE = 500;

/**
 * Returns every row that is stored about a learner, by the table's name in code. Tables with a `learner` or `owner` column are found
 * automatically, so a new table cannot be forgotten. Rows that belong to the learner indirectly are listed by hand.
 */
export async function exportLearnerData(
  database: Database,
  allTables: TableGroup,
  id: number,
): Promise<RowsByTable> {
  const specialTables: PgTable[] = [
    examTables(database).examAttempts,
    interviewTables(database).interviews,
    behavioralTables(database).behavioralRounds,
  ];
  const data: RowsByTable = { learners: await database.read((db) => selectLearner(db, { id })) };
  for (const [name, table] of Object.entries(allTables(database)))
    if (!specialTables.includes(table)) data[name] ??= await readOwnedRows(database, table, id);
  // A reply's effects repeat its text.
  data.transcriptLines =
    data.transcriptLines?.map((row) => omit(row as { effects: unknown }, ['effects'])) ?? [];
  // Someone who knows both a token and its hash could guess `WEB_TOKEN`, which is the hash's key, offline.
  for (const name of ['guestSessions', 'assistantTokens'])
    data[name] = data[name]?.map((row) => omit(row as { tokenHash: string }, ['tokenHash'])) ?? [];
  data.savedReplies = data.savedReplies?.map(omitImageData) ?? [];
  Object.assign(data, await database.read((db) => exportInterviews(db, id, data.designSubmissions ?? [])));
  Object.assign(data, await database.read((db) => readRelatedRows(db, id)));
  return Object.fromEntries(Object.entries(data).filter(([, rows]) => rows.length > 0));
}

/** Images would make the export too large to send, and their alt text says what they show. */
const omitImageData = (row: object) => ({
  ...row,
  content: JSON.parse((row as SavedReply).content, (name, value) => (name === 'bytes' ? undefined : value)),
});

async function readOwnedRows(database: Database, table: PgTable, id: number): Promise<object[]> {
  const columns = getTableColumns(table);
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
  const { sessionItems, practiceSessions } = sessionTables(db);
  const { schedules } = scheduleTables(db);
  const { dailyPosts, questionUsage } = dailyPostTables(db);
  const { certificateHolders, certificates } = certificateTables(db);
  const { examAttempts } = examTables(db);
  const { lobbies, lobbyInterviewers: seats } = lobbyTables(db);
  const { behavioralRounds, behavioralPartners } = behavioralTables(db);
  const { learners } = learnerTables(db);
  const { teamQuestions } = teamQuestionTables(db);
  const sessionIds = db
    .select({ id: practiceSessions.id })
    .from(practiceSessions)
    .where(eq(practiceSessions.learner, id));
  const scheduleIds = db.select({ id: schedules.id }).from(schedules).where(eq(schedules.owner, id));
  const certificateCodes = db
    .select({ code: certificateHolders.code })
    .from(certificateHolders)
    .where(eq(certificateHolders.learner, id));
  const lobbyIds = db.select({ id: seats.lobby }).from(seats).where(eq(seats.learner, id));
  const attemptRows = await db
    .select()
    .from(examAttempts)
    .where(eq(examAttempts.learner, id))
    .orderBy(examAttempts.id);
  return {
    sessionItems: await db
      .select()
      .from(sessionItems)
      .where(inArray(sessionItems.session, sessionIds))
      .orderBy(sessionItems.session, sessionItems.position),
    dailyPosts: await db
      .select()
      .from(dailyPosts)
      .where(inArray(dailyPosts.schedule, scheduleIds))
      .orderBy(dailyPosts.schedule, dailyPosts.day),
    questionUsage: await db
      .select()
      .from(questionUsage)
      .where(inArray(questionUsage.schedule, scheduleIds))
      .orderBy(questionUsage.schedule, questionUsage.question),
    certificates: await db
      .select()
      .from(certificates)
      .where(inArray(certificates.code, certificateCodes))
      .orderBy(certificates.at),
    examHolds: await selectExamHolds(db, id),
    joinedLobbies: await db
      .select({
        id: lobbies.id,
        channelRef: lobbies.channelRef,
        // It has a partner's own turn, and otherwise what the card shows.
        setup: lobbies.setup,
        stage: lobbies.stage,
        startsAt: lobbies.startsAt,
        proposedAt: lobbies.proposedAt,
      })
      .from(lobbies)
      .where(inArray(lobbies.id, lobbyIds))
      .orderBy(lobbies.id),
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
    channelSchedulesCreated: await db
      .select({
        platform: schedules.platform,
        workspaceId: schedules.workspaceId,
        channelRef: schedules.channelRef,
      })
      .from(schedules)
      .where(eq(schedules.creator, id))
      .orderBy(schedules.id),
    teamQuestionsWritten: await db
      .select()
      .from(teamQuestions)
      .where(eq(teamQuestions.author, id))
      .orderBy(teamQuestions.id),
    // The seed of an open exam question would reveal its solution.
    examAttempts: attemptRows.map((row) =>
      row.endedAt === null ? { ...row, items: 'hidden until this exam ends' } : row,
    ),
    // A reply address may contain a token, so it is left out. Only the web app keeps uploaded files in it.
    inbox: (await selectLearnerUnansweredEvents(db, id)).map(({ replyContext, ...row }) =>
      row.event.channelRef.platform === 'page'
        ? { ...row, files: (replyContext as { readonly files?: unknown } | null)?.files }
        : row,
    ),
  };
}

/** Selects the events from any of the learner's accounts that have not been answered yet. */
export function selectLearnerUnansweredEvents(db: DatabaseConnection, learner: number) {
  const { inbox } = deliveryTables(db);
  const { identities } = learnerTables(db);
  return db
    .select({
      key: inbox.key,
      at: inbox.at,
      event: inbox.event,
      storedReply: inbox.storedReply,
      replyContext: inbox.replyContext,
    })
    .from(inbox)
    .innerJoin(
      identities,
      and(
        eq(identities.platform, inbox.platform),
        eq(identities.userIdScope, inbox.userIdScope),
        eq(identities.userId, inbox.userId),
      ),
    )
    .where(eq(identities.learner, learner));
}
