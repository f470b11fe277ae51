import { AttachmentReadError } from '../../src/chat/attachments.ts';
import {
  type DownloadOptions,
  downloadFile,
  isUrlOnAllowedHost,
  withDownloadTimeout,
} from '../../src/chat/download.ts';
import type { AttachmentsByField } from '../../src/chat/index.ts';
import { formatMissingScopeError, getSlackErrorCode, type SlackApiClients } from './api.ts';
import { SLACK_LIMITS } from './limits.ts';

/** References to the files uploaded with a form or a message, keyed by field name. */
export type SlackAttachments = Readonly<
  Record<string, readonly { readonly id: string; readonly name: string; readonly size: number }[]>
>;

interface SlackDownloadOptions {
  readonly botToken: string;
  /** A custom API URL, if the API is not at slack.com. */
  readonly apiUrl?: string;
  /** The timeout for each download, in milliseconds. */
  readonly fileTimeoutMs?: number;
}

export type SlackAttachmentOpener = (attachments: SlackAttachments) => AttachmentsByField;

/** This host requires the bot token. The hosts below use signed URLs and must never receive it. */
const AUTHENTICATED_HOST = 'slack.com';
const SIGNED_URL_HOSTS = ['slack-edge.com', 'slack-files.com'];

/**
 * Creates a function that makes attachments readable. It downloads only from Slack's own hosts, because a
 * file can point to Google Drive or any other address (`is_external`,
 * https://docs.slack.dev/reference/objects/file-object).
 *
 * On Enterprise Grid, files.slack.com redirects to another host that also needs the token
 * (https://github.com/NousResearch/hermes-agent/pull/114483). Without the files:read scope, Slack returns a
 * sign-in page with status 200 instead of an error (https://github.com/vercel/eve/pull/1531).
 */
export function createSlackAttachmentOpener(
  { client }: SlackApiClients,
  { botToken, apiUrl, fileTimeoutMs: timeoutMs = SLACK_LIMITS.downloadTimeoutMs }: SlackDownloadOptions,
): SlackAttachmentOpener {
  const api = new URL(apiUrl ?? `https://${AUTHENTICATED_HOST}/`);
  const options: DownloadOptions = {
    platformName: 'Slack',
    timeoutMs,
    htmlResponseErrorMessage: `could not be read. ${formatMissingScopeError('files:read')}`,
    getHeaders(url): Readonly<Record<string, string>> | undefined {
      if (isUrlOnAllowedHost(url, [AUTHENTICATED_HOST, api.hostname], api.protocol))
        return { authorization: `Bearer ${botToken}` };
      return isUrlOnAllowedHost(url, SIGNED_URL_HOSTS) ? {} : undefined;
    },
  };
  const read = async (file: string, maxBytes: number) => {
    const info = await withDownloadTimeout(client.files.info({ file }), options).catch((error: unknown) => {
      if (error instanceof AttachmentReadError) throw error;
      throw new AttachmentReadError(
        FILE_ERROR_MESSAGES[getSlackErrorCode(error) ?? ''] ??
          'could not be downloaded from Slack. Please upload it again.',
      );
    });
    const address = info.file?.url_private_download ?? info.file?.url_private;
    if (address === undefined) throw new AttachmentReadError(FILE_ERROR_MESSAGES.file_not_found);
    return downloadFile(address, maxBytes, options);
  };
  return (attachments) =>
    Object.fromEntries(
      Object.entries(attachments).map(([field, files]) => [
        field,
        files.map(({ id, name, size }) => ({
          name,
          sizeBytes: size,
          read: (maxBytes: number) => read(id, maxBytes),
        })),
      ]),
    );
}

const FILE_DELETED_MESSAGE = 'was deleted from Slack. Please upload it again.';
/**
 * Messages for the errors of https://docs.slack.dev/reference/methods/files.info. Each is appended to the
 * file's name.
 */
const FILE_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  file_deleted: FILE_DELETED_MESSAGE,
  file_not_found: FILE_DELETED_MESSAGE,
  missing_scope: `could not be read. ${formatMissingScopeError('files:read')}`,
};
