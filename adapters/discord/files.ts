import type { APIAttachment } from 'discord.js';
import { type DownloadOptions, downloadFile, isUrlOnAllowedHost } from '../../src/chat/download.ts';
import type { AttachmentsByField } from '../../src/chat/index.ts';
import { DISCORD_LIMITS } from './limits.ts';

/** Discord's attachment objects, keyed by option or field name. */
export type DiscordAttachments = Readonly<Record<string, readonly APIAttachment[]>>;

export type DiscordAttachmentOpener = (attached: DiscordAttachments) => AttachmentsByField;

/**
 * Creates a function that makes attachments readable, downloading only from Discord's own hosts. Their URLs
 * are signed and expire. See https://docs.discord.com/developers/reference#signed-attachment-cdn-urls.
 *
 * @param apiUrl A custom API URL, whose host is also allowed because a test server serves its own files.
 * @param timeoutMs The timeout for each download.
 */
export function createDiscordAttachmentOpener(
  apiUrl?: string,
  timeoutMs: number = DISCORD_LIMITS.downloadTimeoutMs,
): DiscordAttachmentOpener {
  const customApi = apiUrl === undefined ? undefined : new URL(apiUrl);
  const options: DownloadOptions = {
    platformName: 'Discord',
    timeoutMs,
    htmlResponseErrorMessage: 'could not be downloaded from Discord. Please upload it again.',
    getHeaders: (url) =>
      isUrlOnAllowedHost(url, CDN_HOSTS) ||
      (customApi && isUrlOnAllowedHost(url, [customApi.hostname], customApi.protocol))
        ? {}
        : undefined,
  };
  return (attached) =>
    Object.fromEntries(
      Object.entries(attached).map(([name, files]) => [
        name,
        files.map(({ filename, size, url }) => ({
          name: filename,
          sizeBytes: size,
          read: (maxBytes: number) => downloadFile(url, maxBytes, options),
        })),
      ]),
    );
}

const CDN_HOSTS = ['cdn.discordapp.com', 'media.discordapp.net'];
