/** News goes into the card's thread as a short mention, because an edit notifies nobody. */

import { compact, partition } from 'es-toolkit';
import type { MessageKind } from '../../../bot/outbox.ts';
import type { Button, MessageBlock } from '../../../chat/index.ts';
import { buttons, formatTimeTag, markChatOnly, text } from '../../../chat/index.ts';
import type { Lobby, LobbyCard, NewsKind } from '../rules/lobby.ts';
import { cancelLobby, isOpenStage, listPeople, needsProblem } from '../rules/lobby-rules.ts';
import type { InterviewServices } from '../services.ts';
import { LOBBY_MESSAGES } from '../store/lobbies.ts';
import { highlightFirst } from '../views/controls.ts';
import {
  createAcceptButton,
  createLobbyButton,
  type LobbyButtonName,
  loadPeople,
} from '../views/lobby-card.ts';
import { buildMentionBlocks, formatBoldName } from '../views/names.ts';
import { createSheetButton } from '../views/prep-sheet.ts';
import { openLobbyThread } from './post-card.ts';

/**
 * Returns nothing if the news is no longer true. Each piece takes the buttons from the one before it, so it has all that
 * the lobby is waiting for.
 *
 * @param actor The name of whoever made the news. Without it, the words name nobody, and can be stored.
 */
function wordNews(
  kind: NewsKind,
  lobby: Lobby,
  actor?: string,
): { words: string; controls: Button[] } | undefined {
  const { id: lobbyId, setup, stage, startsAt, proposedAt, interviewers } = lobby;
  const create = (name: LobbyButtonName) => createLobbyButton(lobby, name);
  if (kind === 'started-alone')
    return stage === 'started' && setup.nextTurn
      ? {
          words: `${actor ?? 'Your partner'} is taking their turn alone. Yours comes next, or you can take it now.`,
          controls: [create('split')],
        }
      : undefined;
  if (!isOpenStage(lobby)) return undefined;

  const hasCompany = interviewers.length > 0;
  const proposal = hasCompany && proposedAt !== null ? ` **Proposed:** ${formatTimeTag(proposedAt)}.` : '';
  const accept = hasCompany && proposedAt !== null && createAcceptButton(lobbyId, proposedAt);
  const sheet = hasCompany && createSheetButton({ lobbyId });
  const [start, time, alone] = [create('start'), create('time'), hasCompany && create('alone')];
  const offer = (...wanted: (Button | false)[]): Button[] => {
    if (needsProblem(lobby)) return [create('more')];
    const controls = [accept, ...wanted, stage === 'called' && alone, time];
    // Until the booked time comes near, there is nothing to do but wait.
    return !accept && startsAt !== null && stage === 'waiting'
      ? compact(controls)
      : highlightFirst(...controls);
  };
  switch (kind) {
    case 'joined':
      return setup.isMutual
        ? {
            words: `${actor ?? 'A partner'} has joined, and you’ll interview each other.${proposal}`,
            controls: offer(start, sheet),
          }
        : { words: `${actor ?? 'An interviewer'} has joined.${proposal}`, controls: offer(start) };
    case 'left':
      return {
        words: `${actor ?? 'Someone'} has left, so their seat is free.${proposal}`,
        controls: offer(start),
      };
    case 'changed':
      return {
        words: `${actor ?? 'The candidate'} changed the round, its level or its problem. The prep sheet is up to date.${proposal}`,
        controls: offer(sheet, start),
      };
    case 'proposed':
      if (proposedAt === null) return undefined;
      return {
        words: `Does ${formatTimeTag(proposedAt)} work?`,
        controls: highlightFirst(createAcceptButton(lobbyId, proposedAt), time),
      };
    case 'opened':
      if (stage !== 'called') return undefined;
      return {
        words: 'It’s time to start.',
        controls: highlightFirst(start, lobby.place !== null && create('place'), sheet, alone, time),
      };
    case 'next-turn':
      return {
        words: 'It’s your turn as the candidate. Start when you’re ready.',
        controls: highlightFirst(start, sheet, alone, time),
      };
  }
}

const buildNewsBlocks = (words: string, controls?: readonly Button[]): MessageBlock[] =>
  compact([text(words), controls && buttons(...controls)]).map(markChatOnly);

/** Tells those on the card but the message's learner, who made the news. That is null if it is nobody's doing. */
export const lobbyNews: MessageKind<InterviewServices, NewsKind> = {
  name: LOBBY_MESSAGES.news,
  async render({ subject, learner: actor, details: kind }, services) {
    const lobby = await services.store.lobbies.get(Number(subject));
    if (!lobby?.card) return undefined;
    const { id, channelRef } = lobby;
    const everyone = listPeople(lobby).filter((learner) => learner !== actor);
    // These two ask only the candidate, who is listed first, to act. A proposed time still awaits the others.
    const isForCandidate = (kind === 'joined' || kind === 'next-turn') && lobby.proposedAt === null;
    const told = isForCandidate ? everyone.slice(0, 1) : everyone;
    const people = await loadPeople(lobby, services, compact([...told, actor]));
    const [actors, others] = partition(people, ({ learner }) => learner === actor);
    const news = wordNews(kind, lobby, actors.map(formatBoldName)[0]);
    const words = wordNews(kind, lobby)?.words;
    if (!news || !words || others.length === 0) return undefined;

    return {
      to: channelRef.isDirect ? channelRef : await openLobbyThread(lobby, services),
      blocks: [
        ...(channelRef.isDirect ? [] : await buildMentionBlocks(others, channelRef, services)),
        ...buildNewsBlocks(news.words, news.controls),
      ],
      isFinal: true,
      onSent: (message) => replacePrompt(id, { message, words, kind }, services),
    };
  },
  // Other news can be done without, but an interview can't be held where nobody can be called to it.
  async onUndeliverable({ subject, details: kind }, { store, now }) {
    const lobby = kind === 'opened' && (await store.lobbies.get(Number(subject)));
    if (lobby && isOpenStage(lobby)) await store.lobbies.update(lobby.id, cancelLobby(lobby, now()));
  },
};

/**
 * Replaces news with the words that name nobody, which are this message's details. News that has been acted on or
 * overtaken also loses its buttons, and needs no further edit if one of its people erases their data.
 */
export const oldPrompt: MessageKind<InterviewServices, string> = {
  name: LOBBY_MESSAGES.oldPrompt,
  async render({ subject, messageId, details: words }, { store }) {
    const lobby = await store.lobbies.get(Number(subject));
    const prompt = lobby?.card?.prompt;
    const news = lobby && prompt?.message.messageId === messageId ? wordNews(prompt.kind, lobby) : undefined;
    return { blocks: buildNewsBlocks(words, news?.controls), isFinal: true };
  },
};

export async function retireOldPrompt(lobby: Lobby, services: InterviewServices): Promise<void> {
  const prompt = lobby.card?.prompt;
  if (prompt && wordNews(prompt.kind, lobby)?.words !== prompt.words)
    await replacePrompt(lobby.id, undefined, services);
}

/** Enqueues the edit that takes the names and mentions out of a lobby's latest news. */
export async function removeNamesFromPrompt(
  { id, card }: Lobby,
  { store }: InterviewServices,
): Promise<void> {
  if (!card?.prompt) return;
  const { channelRef: place, messageId } = card.prompt.message;
  await store.outbox.enqueue({
    kind: oldPrompt.name,
    subject: id,
    place,
    messageId,
    details: card.prompt.words,
  });
}

const replacePrompt = (id: number, prompt: LobbyCard['prompt'], services: InterviewServices): Promise<void> =>
  services.store.transaction(async () => {
    const { lobbies } = services.store;
    const lobby = await lobbies.get(id);
    if (!lobby?.card) return;
    await removeNamesFromPrompt(lobby, services);
    const news = compact([...(lobby.card.news ?? []), prompt?.message]);
    await lobbies.update(id, { card: { ...lobby.card, prompt, news } });
  });
