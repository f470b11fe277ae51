import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { webApi } from '@slack/bolt';
import { LRUCache } from 'lru-cache';
import type { AppLogger } from '../../src/chat/adapter.ts';
import { trackPlatformCall } from '../../src/chat/metrics.ts';
import { retry } from '../../src/lib/retry.ts';
import { getSlackErrorCode, performAtMostOnce, type SlackApiClients } from './api.ts';
import { SLACK_LIMITS, truncateLabel } from './limits.ts';

export interface SlackUpload {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly title?: string;
  readonly alt?: string;
}

/**
 * The thread where an uploaded file is posted as its own message. Without one, the file appears only in
 * blocks that reference it.
 */
export interface SlackFileShareThread {
  readonly channel: string;
  readonly thread: string;
}

/** Sending a file's bytes failed. The API client does not send them, so its retries do not cover this step. */
class UploadTransferError extends Error {}
const UPLOAD_RETRY_DELAYS_MS = [200, 500, 1500, 3000];

/**
 * Uploads a file using Slack's three-step flow and returns its id. See
 * https://docs.slack.dev/messaging/working-with-files#uploading_files.
 */
export async function uploadSlackFile(
  { client, singleAttemptClient, onCreated }: SlackApiClients,
  file: SlackUpload,
  share?: SlackFileShareThread,
): Promise<string> {
  const sendBytes = async () => {
    // Use `apiCall` because the client's own method sends the description as `alt_text`, which Slack does not
    // recognize.
    const uploadTicket: webApi.FilesGetUploadURLExternalResponse = await client.apiCall(
      'files.getUploadURLExternal',
      {
        filename: file.name,
        length: file.bytes.byteLength,
        ...(file.alt && { alt_txt: truncateLabel(file.alt, SLACK_LIMITS.fileAlt) }),
      },
    );
    const { upload_url: url, file_id: id } = uploadTicket;
    if (!url || !id) throw new Error('Slack did not return an upload URL');
    const sending = fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/octet-stream' },
      body: Buffer.from(file.bytes),
      signal: AbortSignal.timeout(30_000),
    });
    const response = await trackPlatformCall('slack', sending).catch((cause: unknown) => {
      throw new UploadTransferError('the upload was interrupted', { cause });
    });
    if (!response.ok) throw new UploadTransferError(`the upload failed with status ${response.status}`);
    return id;
  };
  // Nobody sees an upload that is never completed, so retrying is safe.
  const id = await retry(sendBytes, {
    delayMs: UPLOAD_RETRY_DELAYS_MS,
    shouldRetry: (error) => error instanceof UploadTransferError,
  });
  const files: [{ id: string; title: string }] = [{ id, title: file.title ?? file.name }];
  const complete = async () => {
    if (share)
      await singleAttemptClient.files.completeUploadExternal({
        files,
        channel_id: share.channel,
        thread_ts: share.thread,
      });
    else await singleAttemptClient.files.completeUploadExternal({ files });
    return id;
  };
  // The file exists only once its upload is completed.
  await performAtMostOnce(
    complete,
    async () => (await client.files.info({ file: id }).catch(ignoreMissingFile)) && id,
  );
  onCreated?.({ file: id, thread: share?.thread });
  return id;
}

/** Swallows errors that mean that the file does not exist, and rethrows all others. */
export const ignoreMissingFile = (error: unknown): undefined => {
  if (!/^file_(?:not_found|deleted)$/.test(getSlackErrorCode(error) ?? '')) throw error;
};

export interface ImageUploader {
  /** Returns the file id of an image that is ready, or nearly ready, to display. */
  getFileId(image: SlackUpload): Promise<string>;
  /** Whether `getFileId` would resolve at once. */
  isUploaded(image: SlackUpload): boolean;
  /**
   * Evicts the files that Slack no longer has. Call it after Slack rejects a message that references them.
   */
  evictMissingFiles(ids: readonly string[]): Promise<void>;
}

interface CachedUpload {
  readonly pendingFileId: Promise<string>;
  /** The resolved id, once the upload has finished. */
  fileId?: string;
}

/**
 * The cache size across all workspaces. Caching pays off because everyone who steps through a run sees the
 * same images.
 */
const MAX_CACHED_IMAGES = 5000;
/**
 * The delays before each check of whether a new image is ready. After one final delay, it is shown without a
 * check. Slack takes one to three seconds, and more checks would exceed the rate limit with eight users
 * stepping through runs.
 */
const POLL_DELAYS_MS = [1700, 700];
const FINAL_DELAY_MS = 600;

/**
 * Uploads each image once per workspace and reuses it by content hash, for as long as the process runs and
 * Slack keeps the file. Only hashes and file ids are cached, never personal data.
 */
export function createImageUploaderFactory(
  log: AppLogger,
): (api: SlackApiClients, workspaceId: string) => ImageUploader {
  const cache = new LRUCache<string, CachedUpload>({ max: MAX_CACHED_IMAGES });
  return (api, workspaceId) => createWorkspaceUploader(api, workspaceId, cache, log);
}

function createWorkspaceUploader(
  api: SlackApiClients,
  workspaceId: string,
  cache: LRUCache<string, CachedUpload>,
  log: AppLogger,
): ImageUploader {
  const getFileInfo = async (file: string) => (await api.client.files.info({ file })).file;

  /**
   * Files have no ready flag, but they have no MIME type until they are ready. See
   * https://github.com/slackapi/java-slack-sdk/issues/1349.
   */
  const isReady = async (file: string): Promise<boolean> => {
    if (api.getRemainingCalls('files.info') <= 0) return false;
    try {
      return Boolean((await getFileInfo(file))?.mimetype);
    } catch (error) {
      log.warn({ err: error, file }, 'failed to check whether a Slack image is ready');
      return false;
    }
  };

  const uploadAndWait = async (image: SlackUpload): Promise<string> => {
    const file = await uploadSlackFile(api, image);
    for (const delayMs of POLL_DELAYS_MS) {
      await sleep(delayMs);
      if (await isReady(file)) return file;
    }
    await sleep(FINAL_DELAY_MS);
    return file;
  };

  const getKey = ({ bytes }: SlackUpload) =>
    createHash('sha256').update(`${workspaceId} `).update(bytes).digest('base64');

  return {
    isUploaded: (image) => cache.get(getKey(image))?.fileId !== undefined,
    getFileId(image) {
      const key = getKey(image);
      const entry: CachedUpload = cache.get(key) ?? { pendingFileId: uploadAndWait(image) };
      cache.set(key, entry);
      entry.pendingFileId.then(
        (file) => {
          entry.fileId = file;
        },
        () => cache.delete(key),
      );
      return entry.pendingFileId;
    },
    async evictMissingFiles(ids) {
      for (const [key, { fileId }] of cache)
        if (fileId !== undefined && ids.includes(fileId)) {
          const lookup = getFileInfo(fileId).catch(ignoreMissingFile);
          const exists = await lookup.catch((error: unknown) => {
            log.warn({ err: error, file: fileId }, 'failed to check whether a Slack image still exists');
            return true;
          });
          if (!exists) cache.delete(key);
        }
    },
  };
}
