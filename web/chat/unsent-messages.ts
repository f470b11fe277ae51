/** Keeps the outbox's messages in the browser. Each has its own key, so that two tabs never overwrite each other's. */
import { MINUTE_MS } from '@quorum/util';
import type { ClientEvent } from '../../adapters/web/wire.ts';
import { getDraftKey } from '../lib/drafts.ts';
import { listStoredKeys, readStoredText, writeStoredText } from '../lib/storage.ts';

/** Maps the name of a command option or a form field to its file. */
export type Attachments = Readonly<Record<string, File>>;

export interface OutboxEntry {
  readonly event: ClientEvent;
  /** In epoch milliseconds. */
  readonly queuedAt: number;
  readonly files?: Attachments;
  /** The reason why the server rejected a message. The entry stays until the user edits or discards it. */
  readonly rejection?: string;
}

const FILE_LOST = 'The page was closed before its file was sent. Press Edit, and attach the file again.';

/** A command acts on whatever is current, so an old End must not reach a later interview. */
const MAX_COMMAND_AGE_MS = 10 * MINUTE_MS;
const COMMAND_EXPIRED = 'The page was closed before this command was sent. Press Edit to send it now.';

/** The example group shares the origin, and its unsent text must not reach a real channel. */
const getKey = (userId: string, eventId: string) =>
  getDraftKey(userId, `outbox ${new URL(document.baseURI).pathname} ${eventId}`);

export function saveUnsentMessage(userId: string, { files, ...entry }: OutboxEntry): void {
  if (entry.event.kind === 'write')
    writeStoredText(
      getKey(userId, entry.event.id),
      JSON.stringify(files ? { rejection: FILE_LOST, ...entry } : entry),
    );
}

export const deleteUnsentMessage = (userId: string, { event }: OutboxEntry): void =>
  void writeStoredText(getKey(userId, event.id), undefined);

/** Returns them oldest first. A damaged one is left out, or it would break every view that has a conversation. */
export const readUnsentMessages = (userId: string): OutboxEntry[] =>
  listStoredKeys(getKey(userId, ''))
    .flatMap((key) => {
      try {
        const entry: OutboxEntry = JSON.parse(readStoredText(key) ?? '');
        if (entry.event.kind !== 'write') return [];
        const isStale = entry.event.text.startsWith('/') && Date.now() - entry.queuedAt > MAX_COMMAND_AGE_MS;
        return [isStale ? { rejection: COMMAND_EXPIRED, ...entry } : entry];
      } catch {
        return [];
      }
    })
    .sort((a, b) => a.queuedAt - b.queuedAt);
