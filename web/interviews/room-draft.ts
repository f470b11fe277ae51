/** What is in a room's message box belongs to its round, which may share a thread with others or move to a private one. */
import { useEffect, useEffectEvent } from 'react';
import type { WebVenue } from '../../src/features/interview/api.ts';
import { getChatDraftName } from '../chat/store.ts';
import { useDraft } from '../lib/drafts.ts';

export const getRoomDraftName = ({ roundKey }: WebVenue): string => `room/${roundKey}`;

/** Brings along what the user was typing in the thread, under Chat, when they opened a running round's room. */
export function useAdoptChatDraft(venue: WebVenue, isRunning: boolean): void {
  const [chatText, setChatText] = useDraft(getChatDraftName(venue));
  const [roomText, setRoomText] = useDraft(getRoomDraftName(venue));
  const adopt = useEffectEvent(() => {
    if (!isRunning || !chatText || roomText) return;
    setRoomText(chatText);
    setChatText(undefined);
  });
  useEffect(() => adopt(), []);
}
