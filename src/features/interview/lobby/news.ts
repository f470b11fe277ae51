/** News goes into the card's thread as a short mention, because an edit notifies nobody. */

import { compact, partition } from 'es-toolkit';
import type { Messenger } from '../../../chat/adapter.ts';
import type { Button } from '../../../chat/index.ts';
import { buttons, formatTimeTag, markChatOnly, text } from '../../../chat/index.ts';
import { postOnce } from '../../../chat/post-once.ts';
import { buildMentionBlocks } from '../card/invitation.ts';
import { createSheetButton } from '../preparation/sheet.ts';
import type { InterviewServices } from '../services.ts';
import type { Lobby, LobbyCard, LobbyNotice, NewsKind } from '../store/lobbies.ts';
import { NEWS_KINDS } from '../store/lobbies.ts';
import { highlightFirst } from '../views/highlight.ts';
import { createAcceptButton, createLobbyButton } from './actions.ts';
import { formatBoldName, loadPeople } from './card.ts';
import { cancelLobby, isOpenStage, listPeople } from './lifecycle.ts';
import { openLobbyThread } from './post.ts';

export const isNews = (kind: LobbyNotice['kind']): kind is NewsKind => NEWS_KINDS.some((one) => one === kind);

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

/**
 * Tells those on the card but the actor, whose learner ID is null if the news is nobody's doing.
 *
 * @returns A last step to take once the notice is deleted, and no retry will look for the message.
 */
export async function postNews(
  {
    kind,
    actor,
    dedupeKey,
    isRetry,
  }: { kind: NewsKind; actor: number | null; dedupeKey: string; isRetry: boolean },
  lobby: Lobby,
  messenger: Messenger,
  services: InterviewServices,
): Promise<(() => Promise<void>) | undefined> {
  const { lobbies } = services.store;
  const { id, channelRef, card } = lobby;
  const everyone = listPeople(lobby).filter((learner) => learner !== actor);
  // These two ask the candidate, who is listed first, to act.
  const told = kind === 'joined' || kind === 'next-turn' ? everyone.slice(0, 1) : everyone;
  const people = await loadPeople(lobby, services, compact([...told, actor]));
  const [actors, others] = partition(people, ({ learner }) => learner === actor);
  const news = wordNews(kind, lobby, actors.map(formatBoldName)[0]);
  if (!news || !card || others.length === 0) return undefined;

  const { words, controls } = news;
  const blocks = [
    ...(channelRef.isDirect ? [] : await buildMentionBlocks(others, channelRef, services)),
    markChatOnly(text(words)),
    ...(controls ? [markChatOnly(buttons(...controls))] : []),
  ];
  try {
    const place = channelRef.isDirect ? channelRef : await openLobbyThread(lobby, messenger, services);
    const message = await postOnce(messenger, place, { blocks, dedupeKey }, isRetry);
    // With no button to hide it in, Discord shows the key below the text.
    if (!controls) return () => messenger.edit(message, { blocks, dedupeKey: '' }).catch(() => undefined);
    if (message.messageId !== card.prompt?.message.messageId)
      await replacePrompt(id, { message, words, kind }, services);
  } catch (error) {
    if (!(await messenger.checkCanPost(channelRef))) throw error;
    // Other news can be done without, but an interview can't be held where nobody can be called to it.
    if (kind === 'opened') await lobbies.update(id, cancelLobby(lobby, services.now()));
  }
  return undefined;
}

/** Removes the buttons from news that has been acted on or overtaken. */
export async function retireOldPrompt(lobby: Lobby, services: InterviewServices): Promise<void> {
  const prompt = lobby.card?.prompt;
  if (prompt && wordNews(prompt.kind, lobby)?.words !== prompt.words)
    await replacePrompt(lobby.id, undefined, services);
}

async function replacePrompt(
  id: number,
  prompt: LobbyCard['prompt'],
  { store, messenger }: InterviewServices,
): Promise<void> {
  const card = (await store.lobbies.get(id))?.card;
  if (!card) return;
  if (card.prompt) {
    const { message, words } = card.prompt;
    // If this fails, the buttons still say what became of the interview.
    await messenger(message.channelRef.platform)
      ?.edit(message, { blocks: [markChatOnly(text(words))], dedupeKey: '' })
      .catch(() => undefined);
  }
  await store.lobbies.update(id, { card: { ...card, prompt } });
}
