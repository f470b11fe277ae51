/** What must hold whatever members do. */
import type { Database } from 'better-sqlite3';
import { encodeDiscordReply } from '../../adapters/discord/encode.ts';
import { toCreateBody } from '../../adapters/discord/message.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../adapters/slack/encode.ts';
import { type MessageBlock, toPlainText } from '../../src/chat/index.ts';
import { listPeople } from '../../src/features/interview/rules/lobby-rules.ts';
import { markUnits } from '../../src/features/plan/rules/marks.ts';
import { loadStudyHistory } from '../../src/features/plan/views/history.ts';
import { findAlteredText, MARKED_UP_SUFFIX } from '../support/app/typed-text.ts';
import { checkDiscordMessage } from '../support/discord/rules.ts';
import { type ChatMessage, listControls } from '../support/group/chat.ts';
import type { Member, TestGroup } from '../support/group/index.ts';
import { findBlockErrors } from '../support/slack/blockkit.ts';

/** Text from these sources is meant for the channel. */
const PUBLIC_SOURCE = /^(say|\/ask|\/simulate|\/mock|mock:(said|asked|figured|drawn|lobby-pick|star-answer))/;
/** These actions take back an answer, or what two linked accounts both earned. */
const LOWERING_ACTION = /undo|merge|restore|unhide|flagged|reported/;
/** A team's own question outlasts its author's data. */
const TEAM_SOURCE = /^(daily:team-write|\/daily add)/;
const WRONG_ROLE =
  /^Only |only for interviewers|someone else’s|You’re the candidate|private to the candidate/;
const LIVE_LABEL = /^(Join|Start|Start alone|Accept|Propose a time|Interviewer guide|Partner guide)$/;

const getBareName = (name: string) => name.replace(MARKED_UP_SUFFIX, '');
const findMarkers = (text: string): string[] => text.match(/zq\d+z/g) ?? [];
const readWithFiles = (blocks: readonly MessageBlock[]) =>
  toPlainText(blocks) +
  blocks.map((block) => (block.kind === 'file' ? Buffer.from(block.bytes) : '')).join('');

/** @throws Error if the message's platform would refuse it. */
function assertEncodable({ channelRef, blocks, dedupeKey }: ChatMessage): void {
  if (channelRef.platform === 'slack') {
    const parts = packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => 'F0123456789'));
    const errors = parts.flatMap((part) => findBlockErrors(part.blocks, 'message', () => 'ready'));
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return;
  }
  for (const part of encodeDiscordReply(blocks, { extras: 'last', dedupeKey }).parts) {
    const fileNames = part.files.map(({ name }) => name);
    checkDiscordMessage(toCreateBody(part), fileNames);
  }
}

export interface Step {
  readonly member?: Member;
  /** A command line, or the action ID of a control or a form. */
  readonly action?: string;
  /** Whether the bot has only just offered this control or form, to this member alone. */
  readonly isOffered?: boolean;
}

/** `fail` receives each broken property and its evidence. Accounts with the same user ID are one person's. */
export function watchProperties(
  group: TestGroup,
  members: readonly Member[],
  database: Database,
  fail: (property: string, evidence: string) => void,
) {
  const { store } = group;
  const markers = new Map<string, { author: Member; source: string; isErased?: boolean }>();
  const learnerIds = new Map<Member, number | undefined>();
  const standings = new Map<Member, Map<string, number>>();
  /** Those who haven't come back since they erased their data. */
  const erased = new Set<Member>();
  /** By marker, the user IDs of those who had an interviewer's seat in a round when its candidate shared that focus. */
  const focusReaders = new Map<string, Set<string>>();
  /** The markers of answers that were not shared at some point after their post closed. */
  const withdrawnMarkers = new Set<string>();
  const postedAnswers = new Set<ChatMessage>();
  let seats: string[] = [];
  const select = (query: string, ...args: unknown[]) =>
    database
      .prepare(query)
      .all(...args)
      .map((row) => JSON.stringify(row));
  const dumpRows = () =>
    database
      .prepare(`select name from sqlite_master where type = 'table' and name != 'deliveries'`)
      .pluck()
      .all()
      .flatMap((table) => select(`select '${table}' as tableName, * from "${table}"`));

  /** Restates the rule from the tables: an answer is shared, and its reader has either waited, or played and written. */
  const mayReadAnswer = (reader: Member, marker: string) =>
    select(
      `select 1 from (
        select p.closesAt <= :now as isClosed,
          exists (select 1 from practice_sessions where learner = :reader and instr(filter, '"daily ' || p.id || '"'))
            or exists (select 1 from daily_answers where learner = :reader and postId = p.id and p.teamQuestion) as hasPlayed,
          exists (select 1 from written_answers own
            where own.learner = :reader and own.postId = p.id) as hasWritten
        from written_answers a join learners author on author.id = a.learner
        join daily_posts p on p.id = a.postId
        where instr(a.text, :marker) and a.isShared and not author.hidden
      ) where isClosed or (hasPlayed and (hasWritten or :isOrganizer))`,
      { marker, now: group.now, reader: learnerIds.get(reader), isOrganizer: reader.user.isManager ? 1 : 0 },
    ).length > 0;

  function checkLeaks(text: string, readerId?: string): void {
    for (const marker of findMarkers(text)) {
      const { author, source, isErased } = markers.get(marker)!;
      const evidence = `${marker}, from ${source}, reached ${readerId ?? 'the channel'}`;
      if (isErased) fail('erased text is never shown', evidence);
      if (PUBLIC_SOURCE.test(source) || readerId === author.user.id) continue;
      if (TEAM_SOURCE.test(source)) {
        if (source.endsWith(' strong') && !readerId) fail('a strong answer is never public', evidence);
        continue;
      }
      if (source === 'link') {
        const readers = select('select learner from lobbies union select learner from lobby_interviewers');
        const isOnCard = (one: Member) => readers.includes(JSON.stringify({ learner: learnerIds.get(one) }));
        if (!members.some((one) => one.user.id === readerId && isOnCard(one)))
          fail('only those on a card see a link', evidence);
        continue;
      }
      if (source.startsWith('mock:focus-saved')) {
        if (!readerId || !focusReaders.get(marker)?.has(readerId))
          fail('nobody reads a focus that wasn’t shared with them', evidence);
        continue;
      }
      if (source.startsWith('daily:say')) {
        // `checkThreads` covers the answers that everyone can see.
        if (readerId && !members.some((one) => one.user.id === readerId && mayReadAnswer(one, marker)))
          fail('nobody reads an answer before they may', evidence);
        continue;
      }
      const isFeedbackFor = (reader: Member) =>
        select(
          `select 1 from (
            select p.feedback, i.learner a, o.learner b from participants p join interviews i on i.id = p.interview
            left join participants o on o.interview = i.id and o.feedback is not null
            union select feedback, r.learner, null from behavioral_partners join behavioral_rounds r on r.id = round
          ) where instr(feedback, ?) and ? in (a, b)`,
          marker,
          learnerIds.get(reader),
        ).length > 0;
      if (!members.some((one) => one.user.id === readerId && isFeedbackFor(one)))
        fail('private text stays private', evidence);
    }
  }

  /** Takes the seats from the tables, and the focus from the candidate's receipt, so that it trusts no list of readers. */
  async function recordSharing(candidate: Member, action: string): Promise<void> {
    const [, , designId, storiesId] = action.split(':');
    const stories = storiesId ? await store.behavioralRounds.get(Number(storiesId)) : undefined;
    const interviewId = Number(designId) || stories?.state.amazon?.interviewId;
    const seated = interviewId
      ? (await store.interviews.listParticipants(interviewId)).flatMap(({ role, learner }) =>
          role === 'interviewer' ? learner : [],
        )
      : [stories?.partner?.learner, ...(stories?.state.otherInterviewers ?? [])];
    const userIds = members.flatMap((one) => (seated.includes(learnerIds.get(one) ?? 0) ? one.user.id : []));
    for (const marker of findMarkers(candidate.replyText))
      focusReaders.set(marker, new Set([...(focusReaders.get(marker) ?? []), ...userIds]));
  }

  const listMessages = () => Object.values(group.chats).flatMap(({ messages }) => messages);

  /** Goes by who shares what, and not by the bot's own record of what belongs in a thread. */
  function checkThreads(): void {
    const selectMarkers = (condition: string) =>
      findMarkers(
        select(`select a.text from written_answers a join learners author on author.id = a.learner
          join daily_posts p on p.id = a.postId where p.revealedAt is not null and ${condition}`).join(),
      );
    const shared = selectMarkers('a.isShared and not author.hidden');
    for (const marker of selectMarkers('(not a.isShared or author.hidden)')) withdrawnMarkers.add(marker);
    for (const message of listMessages().filter((one) => !one.author && !getReaderId(one)))
      for (const marker of findMarkers(toPlainText(message.blocks))) {
        if (!markers.get(marker)!.source.startsWith('daily:say')) continue;
        postedAnswers.add(message);
        const evidence = `${marker} in ${message.messageId}`;
        if (!message.channelRef.thread || message.notified.length > 0)
          fail('an answer is posted only in a thread, and notifies nobody', evidence);
        if (!shared.includes(marker) || withdrawnMarkers.has(marker))
          fail('no withdrawn answer remains in a thread', evidence);
      }
  }

  function checkTeamPosts(): void {
    const kept = select('select prompt from team_questions').join();
    const isPending =
      select(`select 1 from outbox where kind = 'daily-post' and dueAt is not null`).length > 0;
    for (const { blocks, onlyFor } of isPending ? [] : listMessages()) {
      const shown = toPlainText(blocks);
      if (
        !onlyFor &&
        shown.includes('**Your team’s own question**') &&
        findMarkers(shown).some((one) => !kept.includes(one))
      )
        fail('no post shows a question that was changed or deleted', shown);
    }
  }

  const countWithdrawals = () => [...postedAnswers].filter((one) => !listMessages().includes(one)).length;

  function checkErasure(member: Member): void {
    erased.add(member);
    for (const marker of markers.values())
      marker.isErased ||= marker.author === member && !TEAM_SOURCE.test(marker.source);
    for (const row of dumpRows())
      if (
        row.includes(getBareName(member.user.name)) ||
        findMarkers(row).some((one) => markers.get(one)!.isErased)
      )
        fail('erasure leaves no name or text', row);
  }

  async function checkStep({ member, action = '', isOffered }: Step, shown: readonly ChatMessage[]) {
    for (const error of group.errors.splice(0)) fail('there is no internal error', error);
    for (const one of members) {
      const id = (await store.learners.find(one.user))?.id;
      if (one.user.id === member?.user.id) erased.delete(one);
      if (!id && learnerIds.get(one)) checkErasure(one);
      if (!id || (one.user.id === member?.user.id && LOWERING_ACTION.test(action))) standings.delete(one);
      learnerIds.set(one, id);
    }
    if (action.startsWith('mock:focus-share') && member?.reply && !member.reply.isRejection)
      await recordSharing(member, action);
    for (const message of shown) {
      const text = readWithFiles(message.blocks);
      checkLeaks(text, getReaderId(message));
      if (message.edits.length === 0 && [...erased].some(({ user }) => text.includes(getBareName(user.name))))
        fail('no new message names an erased member', text);
      const altered = findAlteredText(message.blocks);
      if (altered) fail('a member’s text appears as typed', altered);
      try {
        assertEncodable(message);
      } catch (error) {
        fail('the platform accepts every message', `${error} in ${text}`);
      }
    }
    checkThreads();
    checkTeamPosts();
    // Back to form repeats the heading that the member already had, which was checked when the form first opened.
    if (member?.hasOpenForm)
      checkLeaks(
        JSON.stringify(action.startsWith('form:') ? member.form.fields : member.form),
        member.user.id,
      );
    if (isOffered && member?.reply?.isRejection && WRONG_ROLE.test(member.replyText))
      fail('a private control or a form is only for those who may use it', member.replyText);
    if (action === '/privacy export' && member?.reply && !member.reply.isRejection) {
      const exported = readWithFiles(member.reply.blocks);
      const orphaned = select('select * from team_questions where author is null').join();
      for (const marker of findMarkers(dumpRows().join()).filter((one) => !orphaned.includes(one)))
        if (markers.get(marker)!.author === member && !exported.includes(marker))
          fail('an export has all of a member’s text', marker);
    }
    const before = seats;
    seats = (await store.lobbies.listOpen())
      .filter(({ interviewers }) => interviewers.length > 0)
      .flatMap((lobby) => listPeople(lobby).map((learner) => JSON.stringify({ lobby: lobby.id, learner })))
      .concat(
        select(
          `select interview, p.learner from participants p join interviews on id = interview where not isOver and role = 'interviewer'`,
        ),
      );
    const lost = before.find((seat) => !seats.includes(seat));
    if (
      lost &&
      !action.includes('merge') &&
      shown.every((one) => member && getReaderId(one) === member.user.id)
    )
      fail('nobody loses a seat or a partner unannounced', lost);
  }

  /** This is too slow for every step. */
  async function checkStandings(): Promise<void> {
    const readActivity = () => select('select * from activity where answers > 0').sort().join();
    const activity = readActivity();
    await store.answers.rebuildActivity();
    if (activity !== readActivity())
      fail('points agree with the answer log', `${activity}\n${readActivity()}`);
    for (const member of members) {
      const { user, channelRef } = member;
      const learner = await store.learners.find(user);
      if (!learner) continue;
      const units = markUnits(await loadStudyHistory({ ...group.services, learner, channelRef }));
      const standing = new Map(
        units.flatMap(({ id, marks }) => marks.map(({ kind, share }) => [`${kind} in ${id}`, share])),
      );
      standing.set(
        'points',
        await store.leaderboards.sumPoints({ scope: `${user.platform}:T1` }, learner.id),
      );
      for (const [name, value] of standings.get(member) ?? [])
        if (standing.get(name)! < value)
          fail('marks and points never fall', `${user.name}’s ${name}: ${value} to ${standing.get(name)}`);
      standings.set(member, standing);
      const isPaid =
        select(`select 1 from reviews where pointRule = 'interview' and learner = ?`, learner.id).length > 0;
      if (isPaid && !units.some(({ id }) => standing.get(`interview in ${id}`)))
        fail('interview points imply a mark', user.name);
    }
  }

  /** Call it once everyone has been away for longer than any time limit. */
  async function checkClosed(): Promise<void> {
    const open = [
      ...select('select id as interview from interviews where not isOver'),
      ...(await store.behavioralRounds.listActive()),
      ...(await store.lobbies.listOpen()),
      ...(await store.exams.listUnfinished()),
    ];
    if (open.length > 0) fail('every activity closes by itself', JSON.stringify(open));
    const cards = Object.values(group.chats).flatMap(({ messages }) =>
      messages.filter((one) => !getReaderId(one)),
    );
    // A quoted answer has a lone link to the guide, and isn't a card.
    for (const { action, label, message } of cards.flatMap(listControls))
      if (action.startsWith('mock:') && LIVE_LABEL.test(label) && listControls(message).length > 1)
        fail(
          'no card stays live after everyone has left',
          `${message.messageId} ${toPlainText(message.blocks)}`,
        );
  }

  /** Only an interview may answer a reply that doesn't name Quorum, and never with a direct message. */
  async function checkSilence(
    member: Member,
    target: ChatMessage,
    reply: () => Promise<string>,
  ): Promise<void> {
    const { channelRef, messageId } = target;
    const thread = channelRef.thread ?? (channelRef.platform === 'discord' ? undefined : messageId);
    const isInInterview = thread !== undefined && (await group.bot.isListening({ ...channelRef, thread }));
    const chat = group.chats[channelRef.platform];
    const { revision } = chat;
    // A refusal is an answer too.
    await reply().catch((error) => {
      if (!member.reply?.isRejection) throw error;
    });
    for (const message of chat.messages.filter((one) => one.revision > revision && !one.author))
      if (!isInInterview || (message.channelRef.isDirect && message.reply === member.reply))
        fail('Quorum stays silent while members chat', toPlainText(message.blocks));
  }

  /** Returns a unique word to put in a member's text, by which it can be traced. */
  function createMarker(author: Member, source: string): string {
    const marker = `zq${markers.size}z`;
    markers.set(marker, { author, source });
    return marker;
  }

  return { erased, createMarker, checkStep, checkSilence, checkStandings, checkClosed, countWithdrawals };
}

/** Returns the ID of the only user who can see a message, or undefined if it is public. */
export const getReaderId = ({ onlyFor, channelRef }: ChatMessage): string | undefined =>
  channelRef.isDirect ? channelRef.channel.slice(1) : onlyFor;
