/** Storage for meetings and their pending notices. `partners.ts` has the queue from which pairs are matched. */

import { and, desc, eq, getTableColumns, inArray, lt, lte, ne, type SQL, sql } from 'drizzle-orm';
import type { ChannelRef, ChatUser } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  acquireNamedLock,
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
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import {
  buildPartnerWorkspaceFilter,
  listWaitingPartners,
  lockPartnerQueue,
  type PracticePartner,
  partnerTables,
} from './partners.ts';

/**
 * Why a meeting ended. `guest-erased` means that a guest was erased, `no-show` that someone did not show up, `bot-offline`
 * that the bot was offline, and `cannot-post` that the bot could not post.
 */
type MeetingEndReason = 'done' | 'cancelled' | 'guest-erased' | 'no-show' | 'bot-offline' | 'cannot-post';

/** The subject of a notice to one guest or to the channel. */
export type MeetingNoticeKind =
  | 'agreed'
  | 'announced'
  | 'reminder'
  | 'rescheduled'
  /** Sent to a guest who withdrew from a team's meeting, so that they can remove it from their calendar. */
  | 'withdrawn'
  | 'opened'
  /** The bot is back after being offline during check-in. */
  | 'bot-back-online'
  | 'halftime'
  | 'over'
  /** Sent to a guest whose partner did not show up. */
  | 'partner-absent'
  | 'no-show'
  | Exclude<MeetingEndReason, 'done' | 'no-show'>;

export interface MeetingAttendee {
  readonly learner: number;
  readonly user: ChatUser;
  /** The guest's IANA time zone, if known. */
  readonly timezone?: string;
  /** True for the guest who scheduled the meeting. */
  readonly isHost: boolean;
  readonly isAttending: boolean;
  /** True if the guest was invited and has not responded yet. */
  readonly invited?: boolean;
  /** When the guest checked in, in epoch milliseconds. */
  readonly checkedInAt?: number;
}

export interface NewMeeting {
  readonly kind: 'pair' | 'team';
  /** The channel in which the meeting's thread is opened. */
  readonly channelRef: ChannelRef;
  /** The problem id. It is absent if the problem is to be chosen at random. */
  readonly problem?: string;
  /**
   * The agreed time is a local time in `timezone`, given as this date and `minuteOfDay` minutes after midnight.
   */
  readonly day: string;
  readonly minuteOfDay: number;
  readonly timezone: string;
  /** The start time under the current time zone rules, in epoch milliseconds. */
  readonly at: number;
  /** When the meeting was scheduled, in epoch milliseconds. */
  readonly createdAt: number;
  readonly guests: readonly MeetingAttendee[];
}

export interface Meeting extends NewMeeting {
  readonly id: number;
  /** `halftime` means that the first of a pair's two interviews has ended. */
  readonly stage: 'agreed' | 'reminded' | 'open' | 'halftime' | 'over';
  readonly endReason?: MeetingEndReason;
  /**
   * Explains why the bot could not post. A cancellation has no text, and instead marks the guest who canceled
   * as not attending.
   */
  readonly failureReason?: string;
  readonly thread?: ChannelRef;
  /** When the guests were called to the thread, in epoch milliseconds. */
  readonly openedAt?: number;
  /**
   * The time of the latest tick while the meeting was open, in epoch milliseconds. A gap means that the bot
   * was offline.
   */
  readonly lastTickAt?: number;
  /** The ids of the meeting's interviews, in order. */
  readonly interviewIds: readonly number[];
  /** Increases with every change that calendars need to know about. */
  readonly revision: number;
}

interface NewMeetingNotice {
  readonly kind: MeetingNoticeKind;
  /** The recipient's learner id. It is absent for a notice to the thread or channel. */
  readonly recipient?: number;
}

export interface MeetingNotice extends NewMeetingNotice {
  readonly id: number;
  readonly meeting: number;
  /** The number of delivery attempts so far. */
  readonly attemptCount: number;
  /** When the current delivery lease expires, in epoch milliseconds. */
  readonly leaseExpiresAt: number;
}

/** A change to a meeting, which is applied atomically. */
export interface MeetingChange
  extends Partial<
    Pick<
      Meeting,
      | 'stage'
      | 'endReason'
      | 'failureReason'
      | 'thread'
      | 'openedAt'
      | 'lastTickAt'
      | 'interviewIds'
      | 'at'
      | 'revision'
    >
  > {
  /** The guests to add or update. */
  readonly guests?: readonly MeetingAttendee[];
  readonly notices?: readonly NewMeetingNotice[];
  /** The learners who get priority the next time they join the queue, because this meeting fell through. */
  readonly prioritizedLearnerIds?: readonly number[];
}

/** Returns the time of two learners' latest meeting in epoch milliseconds, whether or not it took place. */
export type LastMeetingTimeLookup = (learner: number, other: number) => number | undefined;

export const meetingTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, boolean, flag, primaryKey, index } = schema;

  const meetings = table(
    'meetings',
    {
      id: permanentId(),
      /** The key of the event that scheduled the meeting, or null if it came from automatic pairing. */
      event: text().unique(),
      kind: text().$type<Meeting['kind']>().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      problem: text(),
      /** The agreed time is this local date plus `minuteOfDay` minutes, in `timezone`. */
      day: text().notNull(),
      minuteOfDay: integer().notNull(),
      timezone: text().notNull(),
      /** The agreed time as a timestamp. */
      at: integer().notNull(),
      createdAt: integer().notNull(),
      stage: text().$type<Meeting['stage']>().notNull().default('agreed'),
      endReason: text().$type<MeetingEndReason>(),
      failureReason: text(),
      thread: json<ChannelRef>(),
      openedAt: integer(),
      lastTickAt: integer(),
      interviewIds: json<readonly number[]>().notNull(),
      revision: integer().notNull().default(0),
    },
    (t) => [index('meetings_stage').on(t.stage, t.at)],
  );

  const meetingReference = () =>
    integer()
      .notNull()
      .references(() => meetings.id, { onDelete: 'cascade' });

  const guests = table(
    'guests',
    {
      meeting: meetingReference(),
      learner: defineLearnerForeignKey(schema).notNull(),
      user: json<ChatUser>().notNull(),
      isHost: boolean().notNull(),
      isAttending: boolean().notNull(),
      /** Whether the guest has been invited and has not responded yet. */
      invited: flag(),
      checkedInAt: integer(),
    },
    (t) => [primaryKey(t.meeting, t.learner), index('guests_learner').on(t.learner)],
  );

  /** A transactional outbox. A notice is inserted with the change it announces, and deleted once it has been sent. */
  const notices = table(
    'notices',
    {
      /** IDs are never reused, because they identify the messages that were sent. */
      id: permanentId(),
      meeting: meetingReference(),
      /** The recipient, or null if the notice is for everyone. */
      learner: defineLearnerForeignKey(schema),
      kind: text().$type<MeetingNoticeKind>().notNull(),
      attemptCount: integer().notNull().default(0),
      /** When the lease of the process that is sending this notice expires. */
      leaseExpiresAt: integer().notNull(),
    },
    (t) => [index('notices_lease').on(t.leaseExpiresAt), index('notices_meeting').on(t.meeting)],
  );

  return { meetings, guests, notices };
});

export type MeetingRepository = ReturnType<typeof createMeetingRepository>;

export function createMeetingRepository(database: Database) {
  const { meetings, guests, notices } = meetingTables(database);
  const { partners } = partnerTables(database);
  const { learners } = learnerTables(database);
  const { meeting: _meeting, ...guestColumns } = getTableColumns(guests);
  const isActive = ne(meetings.stage, 'over');
  const hasGuest = (db: DatabaseConnection, learner: number) =>
    inArray(meetings.id, db.select({ id: guests.meeting }).from(guests).where(eq(guests.learner, learner)));

  const selectById = prepareQuery((db) => db.select().from(meetings).where(equalsPlaceholder(meetings.id)));
  const selectGuests = prepareQuery((db) =>
    db
      .select({ ...guestColumns, timezone: learners.timezone })
      .from(guests)
      .innerJoin(learners, eq(learners.id, guests.learner))
      .where(equalsPlaceholder(guests.meeting))
      .orderBy(desc(guests.isHost), sql`${guests}.rowid`),
  );

  async function loadGuests(
    db: DatabaseConnection,
    { event: _event, ...row }: typeof meetings.$inferSelect,
  ): Promise<Meeting> {
    const guestRows = await selectGuests(db, { meeting: row.id });
    return {
      ...omitNulls(row),
      guests: guestRows.map((guest) => omitNulls({ ...guest, invited: guest.invited || null })),
    };
  }

  async function getMeeting(db: DatabaseConnection, id: number): Promise<Meeting | undefined> {
    const row = await fetchFirstRow(selectById(db, { id }));
    return row && loadGuests(db, row);
  }

  async function listMeetings(db: DatabaseConnection, condition: SQL | undefined): Promise<Meeting[]> {
    const rows = await db.select().from(meetings).where(condition).orderBy(meetings.at, meetings.id);
    return pipelineQueries(rows.map((row) => loadGuests(db, row)));
  }

  async function insertMeeting(
    tx: Transaction,
    { guests: guestList, ...meeting }: NewMeeting,
    event: string | null,
  ): Promise<Meeting> {
    const row = await fetchFirstRowOrThrow(
      tx
        .insert(meetings)
        .values({ ...meeting, event, interviewIds: [] })
        .returning(),
    );
    for (const guest of guestList) await upsertGuest(tx, row.id, guest);
    return loadGuests(tx, row);
  }

  async function upsertGuest(
    tx: Transaction,
    meeting: number,
    { checkedInAt, timezone: _timezone, invited = false, ...guest }: MeetingAttendee,
  ): Promise<void> {
    const values = { ...guest, meeting, invited, checkedInAt: checkedInAt ?? null };
    await tx
      .insert(guests)
      .values(values)
      .onConflictDoUpdate({ target: [guests.meeting, guests.learner], set: values });
  }

  async function enqueueNotices(
    tx: Transaction,
    meeting: number,
    now: number,
    newNotices: readonly NewMeetingNotice[],
  ): Promise<void> {
    for (const notice of newNotices)
      await tx
        .insert(notices)
        .values({ meeting, kind: notice.kind, learner: notice.recipient ?? null, leaseExpiresAt: now });
  }

  async function updatePartners(
    tx: Transaction,
    workspace: WorkspaceIdentity,
    learnerIds: readonly number[],
    changes: Partial<typeof partners.$inferSelect>,
  ): Promise<void> {
    await tx
      .update(partners)
      .set(changes)
      .where(and(buildPartnerWorkspaceFilter(tx, workspace), inArray(partners.learner, learnerIds)));
  }

  /** Returns a function that gives the time at which a learner in the workspace was last paired with another learner. */
  async function loadPairingHistory(
    db: DatabaseConnection,
    workspace: WorkspaceIdentity,
  ): Promise<LastMeetingTimeLookup> {
    const otherGuests = db.schema.alias(guests, 'other');
    const pairs = await db
      .select({ a: guests.learner, b: otherGuests.learner, at: meetings.at })
      .from(partners)
      .innerJoin(guests, eq(guests.learner, partners.learner))
      .innerJoin(
        otherGuests,
        and(eq(otherGuests.meeting, guests.meeting), ne(otherGuests.learner, guests.learner)),
      )
      .innerJoin(meetings, and(eq(meetings.id, guests.meeting), eq(meetings.kind, 'pair')))
      .where(buildPartnerWorkspaceFilter(db, workspace))
      .orderBy(meetings.at);
    const lastPairedAt = new Map(pairs.map(({ a, b, at }) => [`${a} ${b}`, at]));
    return (a, b) => lastPairedAt.get(`${a} ${b}`);
  }

  return {
    /**
     * Creates meetings from the workspace's queue in one transaction, removing the matched partners and queuing
     * their notices. `decide` must be pure, because it may be called again.
     */
    createMatches: (
      workspace: WorkspaceIdentity,
      now: number,
      decide: (
        waiting: readonly PracticePartner[],
        getLastMeetingTime: LastMeetingTimeLookup,
      ) => readonly NewMeeting[],
    ): Promise<readonly Meeting[]> =>
      database.transaction(async (tx) => {
        await lockPartnerQueue(tx, workspace);
        const [waiting, history] = await pipelineQueries([
          listWaitingPartners(tx, workspace),
          loadPairingHistory(tx, workspace),
        ]);
        const created: Meeting[] = [];
        for (const proposal of decide(waiting, history)) {
          const meeting = await insertMeeting(tx, proposal, null);
          const learnerIds = meeting.guests.map(({ learner }) => learner);
          await updatePartners(tx, workspace, learnerIds, { waitingSince: null, hasPriority: false });
          await enqueueNotices(
            tx,
            meeting.id,
            now,
            learnerIds.map((recipient) => ({ kind: 'agreed', recipient })),
          );
          created.push(meeting);
        }
        return created;
      }),
    /** Creates a meeting. A redelivered event returns the meeting that it created before. */
    create: (
      proposal: NewMeeting,
      event: string,
      newNotices: readonly NewMeetingNotice[],
    ): Promise<Meeting> =>
      database.transaction(async (tx) => {
        await acquireNamedLock(tx, `meeting ${event}`);
        const existing = await fetchFirstRow(listMeetings(tx, eq(meetings.event, event)));
        if (existing) return existing;
        const meeting = await insertMeeting(tx, proposal, event);
        await enqueueNotices(tx, meeting.id, proposal.createdAt, newNotices);
        return meeting;
      }),
    get: (id: number): Promise<Meeting | undefined> => database.read((db) => getMeeting(db, id)),
    /** Returns the learner's meetings, including those that have ended, earliest first. */
    listByLearner: (learner: number): Promise<readonly Meeting[]> =>
      database.read((db) => listMeetings(db, hasGuest(db, learner))),
    /** Returns the learner's unfinished meetings, soonest first. */
    listActiveByLearner: (learner: number): Promise<readonly Meeting[]> =>
      database.read((db) => listMeetings(db, and(hasGuest(db, learner), isActive))),
    /** Returns all unfinished meetings. */
    listActive: (): Promise<readonly Meeting[]> => database.read((db) => listMeetings(db, isActive)),
    /**
     * Reads and updates a meeting in one transaction, or returns undefined if it does not exist. `decide` may
     * throw, or return undefined to leave it unchanged.
     */
    update: (
      id: number,
      now: number,
      decide: (meeting: Meeting) => MeetingChange | undefined,
    ): Promise<Meeting | undefined> =>
      database.transaction(async (tx) => {
        await lockRows(tx, meetings.id, [id]);
        const meeting = await getMeeting(tx, id);
        const decision = meeting && decide(meeting);
        if (!meeting || !decision) return meeting;
        const {
          guests: changedGuests = [],
          notices: newNotices = [],
          prioritizedLearnerIds: stoodUp = [],
          ...changes
        } = decision;
        if (Object.keys(changes).length > 0)
          await tx.update(meetings).set(changes).where(eq(meetings.id, id));
        for (const guest of changedGuests) await upsertGuest(tx, id, guest);
        // Unsent notices about a meeting that has ended would only be confusing.
        if (changes.endReason) await tx.delete(notices).where(eq(notices.meeting, id));
        await enqueueNotices(tx, id, now, newNotices);
        if (stoodUp.length > 0) await updatePartners(tx, meeting.channelRef, stoodUp, { hasPriority: true });
        return getMeeting(tx, id);
      }),
    /** Deletes meetings that ended before that time. */
    async deleteEndedBefore(before: number): Promise<void> {
      await database.write((db) =>
        db.delete(meetings).where(and(eq(meetings.stage, 'over'), lt(meetings.at, before))),
      );
    },
    /** Returns the unleased notices of one meeting or of all meetings, in order. */
    async listDueNotices(now: number, meeting?: number): Promise<readonly MeetingNotice[]> {
      const isDue = and(
        lte(notices.leaseExpiresAt, now),
        meeting === undefined ? undefined : eq(notices.meeting, meeting),
      );
      const rows = await database.read((db) => db.select().from(notices).where(isDue).orderBy(notices.id));
      return rows.map(({ learner, ...notice }) => omitNulls({ ...notice, recipient: learner }));
    },
    /** Leases or postpones a notice until the given time. Returns false if another process leased it first. */
    leaseNotice: ({ id, leaseExpiresAt, attemptCount }: MeetingNotice, until: number): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(notices)
            .set({ leaseExpiresAt: until, attemptCount: attemptCount + 1 })
            .where(and(eq(notices.id, id), eq(notices.leaseExpiresAt, leaseExpiresAt)))
            .returning({ id: notices.id }),
        ),
      ),
    /** Removes a notice that was delivered or has run out of attempts. */
    async deleteNotice({ id }: MeetingNotice): Promise<void> {
      await database.write((db) => db.delete(notices).where(eq(notices.id, id)));
    },
  };
}
