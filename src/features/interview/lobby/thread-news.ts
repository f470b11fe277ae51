/** News goes into the card's thread as a short mention, because an edit notifies nobody. */

import { compact, partition } from 'es-toolkit';
import type { MessageKind } from '../../../bot/outbox.ts';
import type { Button } from '../../../chat/index.ts';
import { buttons, formatTimeTag, markChatOnly, text } from '../../../chat/index.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyCard, NewsKind } from '../state/lobby.ts';
import { cancelLobby, isOpenStage, listPeople } from '../state/lobby-rules.ts';
import { LOBBY_MESSAGES } from '../store/lobbies.ts';
import { highlightFirst } from '../views/controls.ts';
import { createAcceptButton, createLobbyButton, formatBoldName, loadPeople } from '../views/lobby-card.ts';
import { buildMentionBlocks } from '../views/names.ts';
import { createSheetButton } from '../views/prep-sheet.ts';
import { openLobbyThread } from './post-card.ts';

/**
 * Returns nothing if the news is no longer true. News with controls is stored until they are removed, so it names nobody.
 *
 * @param actor The name of whoever made the news.
 */
function wordNews(
  kind: NewsKind,
  lobby: Lobby,
  actor = 'Someone',
): { words: string; controls?: Button[] } | undefined {
  const { id: lobbyId, setup, stage, startsAt, proposedAt, interviewers } = lobby;
  if (kind === 'started-alone')
    return stage === 'started'
      ? {
          words: `${actor} is taking their turn alone. Yours comes next, or you can press *Take my turn* on the card.`,
        }
      : undefined;
  if (!isOpenStage(lobby)) return undefined;
  const time = createLobbyButton(lobby, 'time');
  const withOthers =
    interviewers.length > 0 ? [createSheetButton({ lobbyId }), createLobbyButton(lobby, 'alone')] : [];
  const controls = highlightFirst(createLobbyButton(lobby, 'start'), ...withOthers, time);
  switch (kind) {
    case 'joined': {
      const next =
        (startsAt ?? proposedAt) === null ? ' Press *Start* on the card, or *Propose a time*.' : '';
      return {
        words: `${actor} has joined${setup.isMutual ? ', and you’ll interview each other' : ''}.${next}`,
      };
    }
    case 'left':
      return { words: `${actor} has left, so their seat is free.` };
    case 'changed':
      return { words: `${actor} changed the round, its level or its problem. The prep sheet is up to date.` };
    case 'proposed':
      if (proposedAt === null) return undefined;
      return {
        words: `Does ${formatTimeTag(proposedAt)} work?`,
        controls: highlightFirst(createAcceptButton(lobbyId, proposedAt), time),
      };
    case 'opened':
      return stage === 'called' ? { words: 'It’s time to start.', controls } : undefined;
    case 'next-turn':
      return { words: 'It’s your turn as the candidate. Start when you’re ready.', controls };
  }
}

/** Tells those on the card but the message's learner, who made the news. That is null if it is nobody's doing. */
export const lobbyNews: MessageKind<InterviewServices, NewsKind> = {
  name: LOBBY_MESSAGES.news,
  async render({ subject, learner: actor, details: kind }, services) {
    const lobby = await services.store.lobbies.get(Number(subject));
    if (!lobby?.card) return undefined;
    const { id, channelRef } = lobby;
    const everyone = listPeople(lobby).filter((learner) => learner !== actor);
    // These two ask the candidate, who is listed first, to act.
    const told = kind === 'joined' || kind === 'next-turn' ? everyone.slice(0, 1) : everyone;
    const people = await loadPeople(lobby, services, compact([...told, actor]));
    const [actors, others] = partition(people, ({ learner }) => learner === actor);
    const news = wordNews(kind, lobby, actors.map(formatBoldName)[0]);
    if (!news || others.length === 0) return undefined;

    const { words, controls } = news;
    return {
      to: channelRef.isDirect ? channelRef : await openLobbyThread(lobby, services),
      blocks: [
        ...(channelRef.isDirect ? [] : await buildMentionBlocks(others, channelRef, services)),
        markChatOnly(text(words)),
        ...(controls ? [markChatOnly(buttons(...controls))] : []),
      ],
      isFinal: true,
      onSent: controls && ((message) => replacePrompt(id, { message, words, kind }, services)),
    };
  },
  // Other news can be done without, but an interview can't be held where nobody can be called to it.
  async onUndeliverable({ subject, details: kind }, { store, now }) {
    const lobby = kind === 'opened' && (await store.lobbies.get(Number(subject)));
    if (lobby && isOpenStage(lobby)) await store.lobbies.update(lobby.id, cancelLobby(lobby, now()));
  },
};

/** News that has been acted on or overtaken keeps only its words, which are this message's details. */
export const oldPrompt: MessageKind<InterviewServices, string> = {
  name: LOBBY_MESSAGES.oldPrompt,
  render: async ({ details: words }) => ({ blocks: [markChatOnly(text(words))], isFinal: true }),
};

export async function retireOldPrompt(lobby: Lobby, services: InterviewServices): Promise<void> {
  const prompt = lobby.card?.prompt;
  if (prompt && wordNews(prompt.kind, lobby)?.words !== prompt.words)
    await replacePrompt(lobby.id, undefined, services);
}

const replacePrompt = (
  id: number,
  prompt: LobbyCard['prompt'],
  { store }: InterviewServices,
): Promise<void> =>
  store.transaction(async () => {
    const card = (await store.lobbies.get(id))?.card;
    if (!card) return;
    if (card.prompt) {
      const { channelRef: place, messageId } = card.prompt.message;
      await store.outbox.enqueue({
        kind: oldPrompt.name,
        subject: id,
        place,
        messageId,
        details: card.prompt.words,
      });
    }
    await store.lobbies.update(id, { card: { ...card, prompt } });
  });
