/** The notices that go to one person. */

import { joinWithAnd } from '@quorum/util';
import { compact } from 'es-toolkit/array';
import { findChatUser } from '../../../bot/access.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import {
  buttons,
  type ChatUser,
  footnote,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  markChatOnly,
  mention,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { isGeneralProblem } from '../../../content/problems/index.ts';
import type { OutboxMessage } from '../../../infra/db/index.ts';
import { hasClosedUnused, type Lobby, type LobbyNotice } from '../rules/lobby.ts';
import { findPartner, putFirst } from '../rules/lobby-pairs.ts';
import { isOpenStage, lacksChannel } from '../rules/lobby-rules.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { LOBBY_MESSAGES } from '../store/lobbies.ts';
import { createCalendarFile } from '../views/calendar.ts';
import { createLobbyButton, loadPeople } from '../views/lobby-card.ts';
import { formatMeetingPlace, getMeetingUrl } from '../views/meeting-place.ts';
import { formatBoldName } from '../views/names.ts';
import { createSheetButton } from '../views/prep-sheet.ts';
import { openLobbyThread } from './post-card.ts';

/** Returns a learner's account in the lobby's workspace. */
export async function findAccount(
  learner: number,
  lobby: Lobby,
  services: InterviewServices,
): Promise<ChatUser | undefined> {
  const user = await findChatUser(learner, lobby.channelRef, services.store);
  const [person] = await loadPeople(lobby, services, [learner]);
  return user && person && { ...user, name: person.name };
}

type NoticeMessageKind = MessageKind<InterviewServices, LobbyNotice['kind']>;

async function loadNotice(
  { subject, learner, details: kind }: OutboxMessage<LobbyNotice['kind']>,
  audience: 'private' | 'public',
  services: InterviewServices,
) {
  const lobby = await services.store.lobbies.get(Number(subject));
  const user = lobby && (await findAccount(learner ?? lobby.learner, lobby, services));
  const blocks = user ? await buildNotice({ kind, learner }, lobby, user, audience, services) : [];
  return user && blocks.length > 0 ? { lobby, user, blocks } : undefined;
}

export const directNotice: NoticeMessageKind = {
  name: LOBBY_MESSAGES.notice,
  async render(message, services) {
    const notice = await loadNotice(message, 'private', services);
    if (!notice) return undefined;
    const { lobby, user, blocks } = notice;
    return {
      to: user,
      blocks,
      isFinal: true,
      async onSent({ channelRef }) {
        if (lacksChannel(lobby))
          await services.store.lobbies.update(lobby.id, {
            channelRef: { ...channelRef, isDirect: true },
            card: {},
          });
      },
    };
  },
  // It takes over the key and any earlier attempts, one of which may already have posted it in the thread.
  onUndeliverable: (
    { subject, learner, details, dedupeKey, attemptCount, platform, workspaceId },
    { store },
  ) =>
    store.outbox.enqueue({
      kind: publicNotice.name,
      subject,
      learner,
      details,
      dedupeKey,
      attemptCount: attemptCount - 1,
      place: { platform, workspaceId },
    }),
};

/** Someone who blocks direct messages is mentioned in the card's thread instead. */
export const publicNotice: NoticeMessageKind = {
  name: LOBBY_MESSAGES.publicNotice,
  async render(message, services) {
    const notice = await loadNotice(message, 'public', services);
    if (!notice?.lobby.card || notice.lobby.channelRef.isDirect) return undefined;
    const blocks = [mention(notice.user), ...notice.blocks].map(markChatOnly);
    if (!hasClosedUnused(notice.lobby))
      return { to: await openLobbyThread(notice.lobby, services), blocks, isFinal: true };
    // The card is gone. That it expired without a booking isn't worth a message in its channel.
    if (message.details === 'missed' && notice.lobby.startsAt === null) return undefined;
    return { to: notice.lobby.channelRef, blocks, isFinal: true };
  },
};

/** Returns no blocks if the notice is no longer true. A public one has only a button for the place to meet. */
async function buildNotice(
  { kind, learner }: LobbyNotice,
  lobby: Lobby,
  recipient: ChatUser,
  audience: 'private' | 'public',
  services: InterviewServices,
): Promise<MessageBlock[]> {
  const { id: lobbyId, startsAt, channelRef, stage } = lobby;
  const people = await loadPeople(lobby, services);
  const others = people.filter((one) => one.learner !== learner).map(formatBoldName);
  const isSeated = others.length < people.length;
  const isAttending = isSeated && isOpenStage(lobby);
  const subject = compact([
    'mock interview',
    others.length > 0 && `with ${joinWithAnd(others)}`,
    !channelRef.isDirect && `in ${formatChannelTag(channelRef.channel)}`,
  ]).join(' ');
  if (kind === 'missed') return buildMissedNotice(lobby, subject, learner);
  const cancellation =
    stage === 'closed'
      ? `Your ${subject} is canceled.`
      : isSeated
        ? `Your ${subject} has started early.`
        : `You no longer have a seat in the ${subject}.`;
  if (startsAt === null) return kind === 'canceled' && !isAttending ? [text(cancellation)] : [];

  const time = formatTimeTag(startsAt);
  const place = audience === 'private' && isAttending ? lobby.place : null;
  const buildFile = () =>
    buildCalendarEntry({ ...lobby, startsAt, place }, recipient, !isAttending, services);
  if (kind === 'canceled')
    return isAttending
      ? []
      : [
          text(`${cancellation} It was booked for ${time}.`),
          await buildFile(),
          footnote(
            'Open the file to remove the event from your calendar. If that doesn’t work, delete it manually.',
          ),
        ];
  if (!isAttending) return [];
  const hasSheet = learner !== lobby.learner || findPartner(lobby) !== undefined;
  const controls = buttons(
    ...(lobby.place && !place ? [createLobbyButton(lobby, 'place')] : []),
    ...(hasSheet ? [createSheetButton({ lobbyId })] : []),
    createLobbyButton(lobby, 'withdraw'),
  );
  const where = place ? `\n${formatMeetingPlace(place)}` : '';
  return kind === 'reminder'
    ? [text(`Reminder: your ${subject} starts ${time}.${where}`), controls]
    : [text(`Your ${subject} is booked for ${time}.${where}`), await buildFile(), controls];
}

async function buildCalendarEntry(
  lobby: Lobby & { readonly startsAt: number },
  recipient: ChatUser,
  isCancellation: boolean,
  services: InterviewServices,
): Promise<MessageBlock> {
  const { channelRef, startsAt, place } = lobby;
  const names = (await loadPeople(lobby, services)).map(({ name }) => name);
  const details = {
    title: `Mock interview: ${joinWithAnd(names)}`,
    startsAt,
    isCancellation,
    channelUrl: services.messenger(channelRef.platform)?.getChannelUrl?.(channelRef),
    meetingUrl: place ? getMeetingUrl(place, channelRef, services) : undefined,
  };
  return createCalendarFile(lobby, recipient, details, services.now());
}

/** Builds what Where to meet shows. Until the booked time, that includes the calendar entry, which a public notice has without the place. */
export async function buildPlaceBlocks(lobby: Lobby, context: InterviewContext): Promise<MessageBlock[]> {
  const { place, startsAt } = lobby;
  if (!place)
    return [text('This interview has no place to meet. To give it one, press *Propose a time* on its card.')];
  const isAhead = isOpenStage(lobby) && startsAt !== null && startsAt > context.now();
  // In Slack, a file would move the reply to a direct message, and everyone has already had the entry there.
  const canAttach = !PLATFORM_TRAITS[context.channelRef.platform].lacksPrivateImages;
  return compact([
    text(formatMeetingPlace(place)),
    isAhead && canAttach && (await buildCalendarEntry({ ...lobby, startsAt }, context.user, false, context)),
  ]);
}

/** Whoever lost a turn as the candidate is offered that turn with Quorum as the interviewer. */
function buildMissedNotice(stored: Lobby, subject: string, recipient: number | null): MessageBlock[] {
  const { learner, setup, startsAt, interviewers } = {
    ...stored,
    ...putFirst(stored, recipient ?? undefined),
  };
  const what = setup.turnCount ? `The next turn of your ${subject}` : `Your ${subject}`;
  const outcome =
    startsAt !== null
      ? `${what} was booked for ${formatTimeTag(startsAt)}, but it didn’t start.`
      : `${interviewers.length > 0 ? `${what} didn’t start` : `Nobody joined your ${subject}`}, so its card has closed.`;
  if (learner !== recipient) return [text(`${outcome} Use \`/mock start\` to arrange another.`)];
  const { round, level, problem } = setup;
  const args = { problemId: isGeneralProblem(problem) ? '' : problem, level };
  const action = crossFeatureActions.mock[round === 'design' ? 'solo' : round].id(args);
  return [
    text(`${outcome} I can interview you instead, whenever you like.`),
    buttons({ action, label: 'Start a solo interview', style: 'primary' }),
  ];
}
