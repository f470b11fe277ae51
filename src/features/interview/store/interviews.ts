/** Storage for mock interviews, including their state and transcript. */

import {
  and,
  desc,
  eq,
  getTableColumns,
  gt,
  inArray,
  isNull,
  like,
  max,
  min,
  ne,
  type SQL,
  sql,
} from 'drizzle-orm';
import { pick } from 'es-toolkit/object';
import type { ChannelRef } from '../../../chat/index.ts';
import { selectDraftVersions } from '../../../infra/db/repositories/drafts.ts';
import {
  defineLearnerForeignKey,
  learnerTables,
  lockLearners,
  selectNameInWorkspace,
} from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  omitNulls,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { getInterviewDraftName } from '../../../lib/drafts.ts';
import { type Drawing, getDrawing } from '../../../lib/drawing.ts';
import { type InterviewState, isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { formatReplyText, type InterviewEffect } from '../rules/effects.ts';
import type { InterviewFeedback, InterviewParticipant, ParticipantRole } from '../rules/participants.ts';
import { behavioralTables } from './behavioral-rounds.ts';

export interface InterviewRecord {
  readonly id: number;
  /** The candidate's learner id. The candidate owns the transcript. */
  readonly learner: number;
  /** The channel in which the interview takes place, or its thread once that exists. */
  readonly channelRef: ChannelRef;
  readonly state: InterviewState;
  /** The start time in epoch milliseconds. */
  readonly at: number;
}

/** One message in a transcript. */
export interface TranscriptLine {
  readonly speaker: 'candidate' | 'interviewer';
  readonly text: string;
  readonly at: number;
  /** The learner id of a human interviewer. Their lines are deleted when they are erased. */
  readonly learner?: number;
  /**
   * The effects that the bot's reply came from, so that a request which runs again after a crash can perform them. They
   * are read only with the lines of one event.
   */
  readonly effects?: readonly InterviewEffect[];
}

/** Returns the line that records the bot's reply, or none if there are no effects. */
export const toReplyLines = (effects: readonly InterviewEffect[], at: number): TranscriptLine[] =>
  effects.length === 0 ? [] : [{ speaker: 'interviewer', text: formatReplyText(effects), effects, at }];

/** Returns the effects of the bot's reply, given the lines of one event. */
export const listReplyEffects = (lines: readonly TranscriptLine[]): InterviewEffect[] =>
  lines.flatMap(({ effects }) => effects ?? []);

export const listCandidateMessages = (lines: readonly TranscriptLine[]): string[] =>
  lines.flatMap(({ speaker, text }) => (speaker === 'candidate' ? text : []));

/** What an interview keeps of the candidate's drawing. The live one is in their draft. */
interface DrawingRecord {
  /** The drawing at the end. Only a running interview has none. */
  readonly final?: Drawing;
  /** What the last drawing from chat added to the whiteboard, so that the next can take its place. The end clears it. */
  readonly imported?: Drawing;
  /** The candidate's messages with a file that Quorum can't read. `url` is absent if the platform gave none. */
  readonly attachments?: readonly { readonly event: string; readonly url?: string }[];
}

/** The result of a move. It must depend only on the stored state, so that the transaction can be retried. */
interface InterviewUpdate {
  readonly state: InterviewState;
  /** The lines to append to the transcript, if any. */
  readonly lines?: readonly TranscriptLine[];
}

/** An interviewer who leaves keeps their row, for their feedback. */
type SeatRole = ParticipantRole | 'former-interviewer';

export interface SeatFilter {
  /** Whether to include the interviewers who have left. */
  readonly includesFormer?: boolean;
}

export const interviewTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, flag, primaryKey, index } = schema;

  const interviews = table(
    'interviews',
    {
      id: permanentId(),
      /** The candidate. */
      learner: defineLearnerForeignKey(schema).notNull(),
      channelRef: json<ChannelRef>().notNull(),
      state: json<InterviewState>().notNull(),
      /** This is derived from `state` and indexed, because a job looks for running interviews every minute. */
      isOver: flag(),
      at: integer().notNull(),
    },
    (t) => [index('interviews_learner').on(t.learner, t.at), index('interviews_open').on(t.isOver)],
  );

  const interviewReference = () =>
    integer()
      .notNull()
      .references(() => interviews.id, { onDelete: 'cascade' });

  /** The append-only transcript of each interview. */
  const transcriptLines = table(
    'transcript_lines',
    {
      interview: interviewReference(),
      position: integer().notNull(),
      /** The learner whose erasure deletes this line: its author, or the candidate if the bot wrote it. */
      learner: defineLearnerForeignKey(schema).notNull(),
      speaker: text().$type<'candidate' | 'interviewer'>().notNull(),
      text: text().notNull(),
      effects: json<readonly InterviewEffect[]>(),
      /** The key of the event that contained this line, or that this line answers. */
      event: text().notNull(),
      at: integer().notNull(),
    },
    (t) => [
      primaryKey(t.interview, t.position),
      index('transcript_lines_learner').on(t.learner),
      index('transcript_lines_event').on(t.interview, t.event),
    ],
  );

  /** The participants in a peer interview other than the candidate, with their feedback. */
  const participants = table(
    'participants',
    {
      interview: interviewReference(),
      learner: defineLearnerForeignKey(schema).notNull(),
      role: text().$type<SeatRole>().notNull(),
      feedback: json<InterviewFeedback>(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.interview, t.learner), index('participants_learner').on(t.learner)],
  );

  /** These are kept apart from the state, which every move rewrites. */
  const interviewDrawings = table(
    'interview_drawings',
    {
      interview: interviewReference(),
      /** The candidate. */
      learner: defineLearnerForeignKey(schema).notNull(),
      final: json<Drawing>(),
      imported: json<Drawing>(),
      attachments: json<DrawingRecord['attachments']>(),
    },
    (t) => [primaryKey(t.interview), index('interview_drawings_learner').on(t.learner)],
  );

  return { interviews, transcriptLines, participants, interviewDrawings };
});

type InterviewRow = RowOf<typeof interviewTables, 'interviews'>;

const toInterview = (row: InterviewRow): InterviewRecord =>
  pick(row, ['id', 'learner', 'channelRef', 'state', 'at']);

export type InterviewRepository = ReturnType<typeof createInterviewRepository>;

export function createInterviewRepository(database: Database) {
  const {
    interviews,
    transcriptLines,
    participants: seats,
    interviewDrawings: drawings,
  } = interviewTables(database);
  const { learners } = learnerTables(database);
  const isRunning = eq(interviews.isOver, false);
  const isSeated = ne(seats.role, 'former-interviewer');
  const isParticipant = (id: number, learner: number) =>
    and(eq(seats.interview, id), eq(seats.learner, learner));

  const selectById = prepareQuery((db) =>
    db.select().from(interviews).where(equalsPlaceholder(interviews.id)),
  );
  const selectRunning = prepareQuery((db) =>
    db
      .select()
      .from(interviews)
      .where(and(equalsPlaceholder(interviews.learner), isRunning))
      .orderBy(interviews.at, interviews.id),
  );
  const selectHistory = prepareQuery((db) =>
    db
      .select()
      .from(interviews)
      .where(equalsPlaceholder(interviews.learner))
      .orderBy(desc(interviews.at), desc(interviews.id))
      .limit(sql.placeholder('limit')),
  );

  const lineColumns = {
    speaker: transcriptLines.speaker,
    text: transcriptLines.text,
    at: transcriptLines.at,
    learner: transcriptLines.learner,
  };
  const isInInterview = equalsPlaceholder(transcriptLines.interview, 'id');
  const selectTranscript = prepareQuery((db) =>
    db.select(lineColumns).from(transcriptLines).where(isInInterview).orderBy(transcriptLines.position),
  );
  const selectLinesOfEvent = prepareQuery((db) =>
    db
      .select({ ...lineColumns, effects: transcriptLines.effects })
      .from(transcriptLines)
      .where(and(isInInterview, equalsPlaceholder(transcriptLines.event)))
      .orderBy(transcriptLines.position),
  );
  const selectLastPosition = prepareQuery((db) =>
    db
      .select({ position: max(transcriptLines.position) })
      .from(transcriptLines)
      .where(isInInterview),
  );
  const insertLine = prepareQuery((db) =>
    db
      .insert(transcriptLines)
      .values(
        placeholdersFor(
          transcriptLines,
          'interview',
          'position',
          'learner',
          'speaker',
          'text',
          'effects',
          'event',
          'at',
        ),
      ),
  );

  const selectParticipants = prepareQuery((db) =>
    db
      .select({
        learner: seats.learner,
        name: learners.name,
        role: seats.role,
        feedback: seats.feedback,
      })
      .from(seats)
      .innerJoin(learners, eq(learners.id, seats.learner))
      .where(equalsPlaceholder(seats.interview, 'id'))
      .orderBy(seats.at, seats.learner),
  );

  const readInterviews = async (query: (db: DatabaseConnection) => PromiseLike<InterviewRow[]>) =>
    (await database.read(query)).map(toInterview);

  async function update(db: DatabaseConnection, id: number, changes: Partial<InterviewRow>): Promise<void> {
    await db.update(interviews).set(changes).where(eq(interviews.id, id));
  }

  async function saveSeat(
    db: DatabaseConnection,
    interview: number,
    learner: number,
    role: SeatRole,
    at: number,
  ): Promise<void> {
    await db
      .insert(seats)
      .values({ interview, learner, role, at })
      .onConflictDoUpdate({ target: [seats.interview, seats.learner], set: { role, at } });
  }

  /** Frees seats without losing any feedback, which someone who left and came back may have given. */
  async function freeSeats(tx: Transaction, condition: SQL | undefined): Promise<void> {
    await tx.delete(seats).where(and(condition, isSeated, isNull(seats.feedback)));
    await tx.update(seats).set({ role: 'former-interviewer' }).where(condition);
  }

  async function updateDrawing(
    db: DatabaseConnection,
    { id, learner }: InterviewRecord,
    changes: DrawingRecord | { readonly final: Drawing; readonly imported: null },
  ): Promise<void> {
    await db
      .insert(drawings)
      .values({ interview: id, learner, ...changes })
      .onConflictDoUpdate({ target: drawings.interview, set: changes });
  }

  async function appendLines(
    tx: Transaction,
    interview: InterviewRecord,
    event: string,
    lines: readonly TranscriptLine[],
    lastPosition: number,
  ): Promise<void> {
    await pipelineQueries(
      lines.map((line, index) =>
        insertLine(tx, {
          ...line,
          effects: line.effects ?? null,
          interview: interview.id,
          position: lastPosition + 1 + index,
          event,
          learner: line.learner ?? interview.learner,
        }),
      ),
    );
  }

  const selectActive = prepareQuery((db) =>
    db.select().from(interviews).where(isRunning).orderBy(interviews.at, interviews.id),
  );

  return {
    /**
     * Creates an interview, or returns undefined if the learner already has an active one. A redelivered event
     * returns the interview that it created before, even if that has ended since.
     */
    create: (
      interview: Omit<InterviewRecord, 'id'>,
      event: string,
      openingLines: readonly TranscriptLine[],
    ): Promise<InterviewRecord | undefined> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [interview.learner]);
        const running = await fetchFirstRow(selectRunning(tx, interview));
        const latest =
          running ?? (await fetchFirstRow(selectHistory(tx, { learner: interview.learner, limit: 1 })));
        if (latest && (await hasRows(selectLinesOfEvent(tx, { id: latest.id, event }))))
          return toInterview(latest);
        if (running) return undefined;
        const { id } = await fetchFirstRowOrThrow(
          tx.insert(interviews).values(interview).returning({ id: interviews.id }),
        );
        await appendLines(tx, { ...interview, id }, event, openingLines, 0);
        return { ...interview, id };
      }),
    /**
     * Saves a move's state and transcript lines in one transaction. A redelivered event changes nothing and
     * returns the lines saved the first time. Returns undefined if the interview does not exist. If `decide`
     * throws, nothing changes.
     */
    applyUpdate: (
      id: number,
      event: string,
      decide: (record: InterviewRecord) => InterviewUpdate,
    ): Promise<{ readonly record: InterviewRecord; readonly lines: readonly TranscriptLine[] } | undefined> =>
      database.transaction(async (tx) => {
        const [, row, existingLines, last] = await pipelineQueries([
          lockRows(tx, interviews.id, [id]),
          fetchFirstRow(selectById(tx, { id })),
          selectLinesOfEvent(tx, { id, event }),
          fetchFirstRowOrThrow(selectLastPosition(tx, { id })),
        ]);
        if (!row) return undefined;
        const interview = toInterview(row);
        if (existingLines.length > 0) return { record: interview, lines: existingLines.map(omitNulls) };
        const { state, lines = [] } = decide(interview);
        const isOver = isInterviewOver(state);
        await update(tx, id, { state, isOver });
        // Every ending passes through here, including those that no request causes.
        if (isOver && !row.isOver) {
          const [draft] = await selectDraftVersions(tx, interview.learner, getInterviewDraftName(id));
          await updateDrawing(tx, interview, { final: getDrawing(draft?.whiteboard), imported: null });
        }
        // A candidate who continues alone unseats everyone.
        if (isTeamInterview(interview.state) && !isTeamInterview(state))
          await freeSeats(tx, eq(seats.interview, id));
        await appendLines(tx, interview, event, lines, last.position ?? 0);
        return { record: { ...interview, state }, lines };
      }),
    get: (id: number): Promise<InterviewRecord | undefined> =>
      fetchFirstRow(readInterviews((db) => selectById(db, { id }))),
    /** Returns the learner's unfinished interview, if any. */
    findActive: (learner: number): Promise<InterviewRecord | undefined> =>
      fetchFirstRow(readInterviews((db) => selectRunning(db, { learner }))),
    /** Moves the interview to another channel or thread. */
    setChannel: (id: number, channelRef: ChannelRef): Promise<void> =>
      database.write((db) => update(db, id, { channelRef })),
    /** Returns the learner's interviews, newest first. */
    listByLearner: (learner: number, limit: number): Promise<readonly InterviewRecord[]> =>
      readInterviews((db) => selectHistory(db, { learner, limit })),
    /** Returns other people's interviews in which the learner has a seat, in no particular order. */
    listJoined: (learner: number, { includesFormer }: SeatFilter = {}): Promise<InterviewRecord[]> =>
      readInterviews((db) =>
        db
          .select(getTableColumns(interviews))
          .from(seats)
          .innerJoin(interviews, eq(interviews.id, seats.interview))
          // Linking two accounts can make a candidate their own interviewer.
          .where(
            and(
              eq(seats.learner, learner),
              ne(interviews.learner, learner),
              includesFormer ? undefined : isSeated,
            ),
          ),
      ),
    /** Returns when the first interview or behavioral round after the time `after` started in a thread, if any did. */
    async findNextStartInThread(thread: string, after: number): Promise<number | undefined> {
      const starts = await database.read((db) =>
        pipelineQueries(
          [interviews, behavioralTables(db).behavioralRounds].map((rounds) =>
            db
              .select({ at: min(rounds.at) })
              .from(rounds)
              .where(and(like(sql`${rounds.channelRef}`, `%"thread":"${thread}"%`), gt(rounds.at, after))),
          ),
        ),
      );
      return starts.flatMap(([row]) => row?.at ?? []).sort((a, b) => a - b)[0];
    },
    async getDrawingRecord(id: number): Promise<DrawingRecord> {
      const [row] = await database.read((db) => db.select().from(drawings).where(eq(drawings.interview, id)));
      return row ? omitNulls(row) : {};
    },
    updateDrawingRecord: (interview: InterviewRecord, changes: Omit<DrawingRecord, 'final'>): Promise<void> =>
      database.write((db) => updateDrawing(db, interview, changes)),
    getTranscript: (id: number): Promise<readonly TranscriptLine[]> =>
      database.read((db) => selectTranscript(db, { id })),
    /** Returns the lines that `applyUpdate` saved for an event, which are none if it has not been applied. */
    listLinesOfEvent: async (id: number, event: string): Promise<readonly TranscriptLine[]> =>
      (await database.read((db) => selectLinesOfEvent(db, { id, event }))).map(omitNulls),
    /** Returns all unfinished interviews. */
    listActive: (): Promise<readonly InterviewRecord[]> => readInterviews(selectActive),
    /** Returns everyone except the candidate, in the order they joined. */
    listParticipants: async (
      id: number,
      { includesFormer }: SeatFilter = {},
    ): Promise<readonly InterviewParticipant[]> =>
      (await database.read((db) => selectParticipants(db, { id })))
        .map(({ role, ...seat }): InterviewParticipant => {
          const hasLeft = role === 'former-interviewer';
          return { ...omitNulls(seat), role: hasLeft ? 'interviewer' : role, hasLeft };
        })
        .filter(({ hasLeft }) => includesFormer || !hasLeft),
    /** Returns the learners' names in the workspace with this scope. See `getWorkspaceScope`. */
    listNames: (ids: readonly number[], scope: string): Promise<readonly { id: number; name: string }[]> =>
      database.read((db) =>
        db
          .select({ id: learners.id, name: selectNameInWorkspace(scope) })
          .from(learners)
          .where(inArray(learners.id, [...ids])),
      ),
    /**
     * Returns `full` if the role is at capacity, or `already-joined` if the learner has a seat, in which case
     * they keep their role.
     */
    addParticipant: (
      id: number,
      learner: number,
      role: ParticipantRole,
      capacity: number,
      at: number,
    ): Promise<'joined' | 'already-joined' | 'full'> =>
      database.transaction(async (tx) => {
        await lockRows(tx, interviews.id, [id]);
        const participants = await selectParticipants(tx, { id });
        if (participants.some((one) => one.learner === learner && one.role !== 'former-interviewer'))
          return 'already-joined';
        if (participants.filter((participant) => participant.role === role).length >= capacity) return 'full';
        await saveSeat(tx, id, learner, role, at);
        return 'joined';
      }),
    removeParticipant: (id: number, learner: number): Promise<void> =>
      database.transaction((tx) => freeSeats(tx, isParticipant(id, learner))),
    /** Frees any seat that the learner has, and lets them give feedback without one. */
    saveFormerInterviewer: (id: number, learner: number, at: number): Promise<void> =>
      database.write((db) => saveSeat(db, id, learner, 'former-interviewer', at)),
    /** Keeps only a participant's first feedback. */
    async saveFeedback(id: number, learner: number, feedback: InterviewFeedback): Promise<void> {
      await database.write((db) =>
        db
          .update(seats)
          .set({ feedback })
          .where(and(isParticipant(id, learner), isNull(seats.feedback))),
      );
    },
  };
}

export interface TurnResult {
  readonly record: InterviewRecord;
  readonly effects: readonly InterviewEffect[];
}
