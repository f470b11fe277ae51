/** The lobby's card. It is edited in place, and posted again when there is news, because an edit notifies nobody. */

import { joinWithAnd } from '@quorum/util';
import { compact } from 'es-toolkit/array';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  type ChannelRef,
  footnote,
  formatTimeTag,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { buildMentionBlocks } from '../card/invitation.ts';
import type { CardSource } from '../card/live-card.ts';
import { LEVEL_NAMES } from '../preparation/agenda.ts';
import { createSheetButton } from '../preparation/sheet.ts';
import { MAX_INTERVIEWERS } from '../running/participants.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyNewsKind, RoundSetup } from '../store/lobbies.ts';
import { getProblemTitle, loadDisplayNames } from '../views/display-names.ts';
import { isSharedPlace } from './access.ts';
import { lobbyActions } from './actions.ts';
import { getClosingTime, isOpenStage, listPeople, needsProblem } from './lifecycle.ts';
import { buildProblemChoiceBlocks } from './problem-blocks.ts';
import { ROUND_OPTIONS, ROUNDS, type RoundKind } from './rounds.ts';

export const LOBBY_SECTION = 'lobby';

export const countSeats = (round: RoundKind): number => (round === 'behavioral' ? 1 : MAX_INTERVIEWERS);

/** Whether the bot can post there later, as a booked card needs. */
export const canBookIn = ({ platform, isBotAbsent }: ChannelRef): boolean =>
  !isBotAbsent && !PLATFORM_TRAITS[platform].isSingleUser;

/** Returns plain text, which may be the candidate's own. */
export const formatLobbyTitle = (setup: RoundSetup): string =>
  setup.round === 'behavioral' ? (setup.principle ?? 'Leadership Principles') : getProblemTitle(setup);

export const loadPeople = (lobby: Lobby, services: InterviewServices, learners = listPeople(lobby)) =>
  loadDisplayNames(
    learners.map((learner) => ({ learner })),
    lobby.channelRef,
    services,
  );

export const createLobbyCardSource = (id: number, services: InterviewServices): CardSource => ({
  key: `lobby-card-${id}`,
  async load() {
    const lobby = await services.store.lobbies.get(id);
    if (!lobby?.cardPosts) return undefined;
    const { channelRef, cardPosts: posts, news, stage } = lobby;
    if (isOpenStage(lobby)) {
      const status = await buildLobbyCard(lobby, services);
      const card = { section: LOBBY_SECTION, alert: news?.count.toString(), summary: [], status };
      return { channelRef, invitation: [], posts, card };
    }
    const summary = [
      footnote(
        stage === 'started'
          ? 'This interview has started.'
          : 'This card has closed. Use `/mock start` to open a new one.',
      ),
    ];
    return {
      channelRef,
      invitation: [],
      card: undefined,
      posts: { ...posts, live: posts.live && { ...posts.live, summary } },
    };
  },
  save: (cardPosts) => services.store.lobbies.update(id, { cardPosts }),
});

/** Lists everyone on the card except whoever made the latest news, where that is known. */
function listNotified(lobby: Lobby): readonly number[] {
  const { news, interviewers, proposedBy } = lobby;
  if (!news) return lobby.stage === 'called' ? listPeople(lobby) : [];
  if (news.kind === 'joined') return listPeople(lobby).slice(0, -1);
  if (news.kind === 'left' || news.kind === 'called') return listPeople(lobby);
  if (news.kind !== 'proposed' || proposedBy === 'candidate') return interviewers;
  return interviewers.length > 1 ? listPeople(lobby) : [lobby.learner];
}

/** @param notified The learners to mention. */
export async function buildLobbyCard(
  lobby: Lobby,
  services: InterviewServices,
  notified = listNotified(lobby),
): Promise<MessageBlock[]> {
  const { channelRef, setup, news, startsAt, proposedAt } = lobby;
  const isShared = isSharedPlace(channelRef);
  const people = await loadPeople(lobby, services);
  const [candidate, ...interviewers] = people.map(({ name }) => `**${escapeDisplayName(name)}**`);
  const headlines: Record<LobbyNewsKind, string | false> = {
    joined: interviewers.length > 0 && `${interviewers.at(-1)} has joined.`,
    left: 'An interviewer has left.',
    proposed: proposedAt !== null && 'Does this time work?',
    unseated: 'The round has changed, and only the first interviewer kept a seat.',
    changed: 'The round or its problem has changed, so read the prep sheet again.',
    called: lobby.stage === 'called' && 'It’s time to start.',
  };
  const seating = compact([
    interviewers.length > 0
      ? `${joinWithAnd(interviewers)} will interview ${candidate}.`
      : `Press *Join* to interview ${candidate}.`,
    setup.isMutual
      ? 'Then you’ll swap roles.'
      : interviewers.length === 0 && 'If nobody joins, I’ll be the interviewer.',
    setup.round === 'behavioral' && 'This round has one seat.',
  ]);
  const lines = compact([
    news && headlines[news.kind],
    `${candidate} ${startsAt === null ? 'is setting up' : 'has scheduled'} a mock interview: *${escapeDisplayName(formatLobbyTitle(setup))}*.`,
    isShared && seating.join(' '),
    news?.kind === 'joined' &&
      (startsAt ?? proposedAt) === null &&
      'If now doesn’t suit everyone, press *Propose a time*.',
    startsAt !== null && `**Booked for** ${formatTimeTag(startsAt)}.`,
    proposedAt !== null &&
      `**Proposed:** ${formatTimeTag(proposedAt)}. ${lobby.proposedBy === 'candidate' ? 'An interviewer' : candidate} can accept it or propose another time.`,
    setup.suggestsAmazon &&
      setup.round === 'design' &&
      'For this unit, try the Amazon round, which adds two stories. Choose it under *Round*.',
    isShared &&
      setup.round !== 'design' &&
      'Anyone in this channel can read the stories. For privacy, use `/mock start` in a direct message.',
  ]);
  const mentioned = people.filter(({ learner }) => isShared && notified.includes(learner));
  return [
    ...(await buildMentionBlocks(mentioned, channelRef, services)),
    ...lines.map((line) => text(line)),
    ...buildProblemChoiceBlocks(lobby),
    ...buildControls(lobby),
    footnote(
      `${ROUNDS[setup.round].description}, at the ${LEVEL_NAMES[setup.level]} level. It begins when the candidate presses Start. If unused, this card closes ${formatTimeTag(getClosingTime(lobby))}.`,
    ),
  ];
}

function buildControls(lobby: Lobby): MessageBlock[] {
  const { id: lobbyId, setup, channelRef, startsAt, proposedAt } = lobby;
  const createButton = (name: 'start' | 'join' | 'time' | 'leave' | 'withdraw' | 'alone', label: string) => ({
    action: lobbyActions[`lobby-${name}`].id({ lobbyId }),
    label,
  });
  const isReady = !needsProblem(lobby);
  const hasInterviewers = lobby.interviewers.length > 0;
  const leaveButton = createButton(
    startsAt === null ? 'leave' : 'withdraw',
    hasInterviewers ? 'Leave' : 'Cancel',
  );
  const primary = { style: 'primary' } as const;
  const mainButtons = compact([
    proposedAt !== null && {
      action: lobbyActions['lobby-accept'].id({ lobbyId, at: proposedAt }),
      label: 'Accept',
      ...primary,
    },
    isReady && { ...createButton('start', 'Start'), ...(proposedAt === null && primary) },
    isSharedPlace(channelRef) && createButton('join', 'Join'),
    isReady && canBookIn(channelRef) && createButton('time', 'Propose a time'),
    // A card that commits nobody can be left to close by itself.
    (hasInterviewers || setup.isMutual || (startsAt ?? proposedAt) !== null) && leaveButton,
  ]);
  return [
    {
      kind: 'select',
      action: lobbyActions['lobby-round'].id({ lobbyId }),
      placeholder: `Round: ${ROUNDS[setup.round].label}`,
      options: ROUND_OPTIONS,
    },
    {
      kind: 'select',
      action: lobbyActions['lobby-level'].id({ lobbyId }),
      placeholder: `Level: ${LEVEL_NAMES[setup.level]}`,
      options: INTERVIEW_LEVELS.map((level) => ({ value: String(level), label: LEVEL_NAMES[level] })),
    },
    buttons(...mainButtons),
    ...(isReady && hasInterviewers
      ? [buttons(createSheetButton({ lobbyId }), createButton('alone', 'Start alone'))]
      : []),
  ];
}
