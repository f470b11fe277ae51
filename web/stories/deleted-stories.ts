/** A story can be deleted in chat or on another device, so this browser asks the server which of its drafts to drop. */
import { useEffect } from 'react';
import { interviewApi } from '../api/interviews.ts';
import { storyApi } from '../api/stories.ts';
import { removeFromOutbox } from '../chat/outbox.ts';
import { isPrivateChannel, useChatStore } from '../chat/store.ts';
import { deleteUnsentMessage, readUnsentMessages } from '../chat/unsent-messages.ts';
import { isRefusal } from '../lib/api.ts';
import { getDraftKey } from '../lib/drafts.ts';
import { ApiResponseError, requestJson } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { listStoredKeys, writeStoredText } from '../lib/storage.ts';

const loadThread = (channel: string, thread: string) =>
  requestJson(`api/history?${new URLSearchParams({ channel, thread })}`);

/** Each pattern matches the names of some drafts, and captures what `load` needs to find their subject. */
const DRAFT_KINDS: readonly { readonly pattern: RegExp; load(...captures: string[]): Promise<unknown> }[] = [
  {
    pattern: /^(?:story\/|form\/[^/]+\/mock:story-edit:)(\d+)/,
    load: (id) => storyApi.call('mock/story', { id: Number(id) }),
  },
  {
    pattern: /^(?:room\/behavioral|form\/[^/]+\/mock:star-answer):(\d+)/,
    load: (id) => interviewApi.call('mock/behavioral-room', { roundId: Number(id) }),
  },
  {
    pattern: /^chat\/(@[^/]+)\/(.+)/,
    load: loadThread,
  },
];

const isRefused = (load: () => Promise<unknown>): Promise<boolean> =>
  load().then(
    () => false,
    (error) => isRefusal(error) || (error instanceof ApiResponseError && error.status === 404),
  );

/** A browser that has been signed out is refused too, and may be let in again at any moment, so this asks twice. */
async function isGone(load: () => Promise<unknown>): Promise<boolean> {
  const isSignedIn = () =>
    storyApi.call('mock/stories', {}).then(
      () => true,
      () => false,
    );
  return (await isRefused(load)) && (await isSignedIn()) && isRefused(load);
}

/** Deletes this browser's drafts of deleted stories and of their practice rounds. It never rejects. */
export async function deleteOrphanedDrafts(userId: string): Promise<void> {
  const prefix = getDraftKey(userId, '');
  for (const key of listStoredKeys(prefix))
    for (const { pattern, load } of DRAFT_KINDS) {
      const captures = pattern.exec(key.slice(prefix.length))?.slice(1);
      if (captures && (await isGone(() => load(...captures)))) writeStoredText(key, undefined);
    }
  for (const entry of readUnsentMessages(userId)) {
    const { event } = entry;
    if (event.kind !== 'write') continue;
    const { channel, thread } = event;
    if (!thread || !isPrivateChannel(channel) || !(await isGone(() => loadThread(channel, thread)))) continue;
    removeFromOutbox(event.id);
    deleteUnsentMessage(userId, entry);
  }
}

/** Checks the drafts now, whenever the window regains the focus, and whenever chat loses a message, as with a story. */
export function watchDeletedStories(userId: string, signal: AbortSignal): void {
  const check = () => void deleteOrphanedDrafts(userId);
  check();
  window.addEventListener('focus', check, { signal });
  const unsubscribe = useChatStore.subscribe(({ messages }, before) => {
    if (messages.size < before.messages.size) check();
  });
  signal.addEventListener('abort', unsubscribe);
}

/** Checks the drafts once a page finds that its story or round is gone. */
export function useDeletedStoryCheck(isMissing: boolean): void {
  const userId = useSession().me.id;
  useEffect(() => {
    if (isMissing) void deleteOrphanedDrafts(userId);
  }, [isMissing, userId]);
}
