/** Downloads attachments, allowing only the platform's own hosts. */

import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../lib/retry.ts';
import { AttachmentReadError, AttachmentTooLargeError } from './attachments.ts';

export interface DownloadOptions {
  /**
   * Returns the request headers for a URL, or undefined if the URL is not allowed. Users can point a file at
   * any address.
   */
  getHeaders(url: URL): Readonly<Record<string, string>> | undefined;
  /** The timeout for the entire download, in milliseconds. */
  readonly timeoutMs: number;
  /** The error text to use if an HTML page arrives instead of a file. It is appended to the file's name. */
  readonly htmlResponseErrorMessage: string;
  /** The platform's name, for error messages. */
  readonly platformName: string;
}

const MAX_REDIRECTS = 3;
const MAX_ATTEMPTS = 3;
const RETRY_DELAY_MS = 200;

/** Checks whether a URL uses the given protocol and belongs to one of the hosts or their subdomains. */
export const isUrlOnAllowedHost = (url: URL, hosts: readonly string[], protocol = 'https:'): boolean =>
  url.protocol === protocol &&
  hosts.some((host) => url.hostname === host || url.hostname.endsWith(`.${host}`));

/**
 * Downloads a file, enforcing `maxBytes` regardless of the size that the sender declared.
 *
 * @throws AttachmentTooLargeError if the file exceeds `maxBytes`.
 * @throws AttachmentReadError if the download fails for any other reason.
 */
export async function downloadFile(
  address: string,
  maxBytes: number,
  options: DownloadOptions,
): Promise<Uint8Array> {
  const signal = AbortSignal.timeout(options.timeoutMs);
  try {
    return await retry(
      async () => readLimitedBody(maxBytes, await fetchFollowingRedirects(address, options, signal)),
      {
        maxAttempts: MAX_ATTEMPTS,
        delayMs: RETRY_DELAY_MS,
        shouldRetry: (error) => !(error instanceof AttachmentReadError || signal.aborted),
      },
    );
  } catch (error) {
    if (error instanceof AttachmentReadError) throw error;
    if (signal.aborted) throw createTimeoutError(options);
    throw new AttachmentReadError(
      `could not be downloaded from ${options.platformName}. Please upload it again.`,
    );
  }
}

const createTimeoutError = ({ platformName, timeoutMs }: DownloadOptions) =>
  new AttachmentReadError(
    `did not download from ${platformName} within ${timeoutMs / 1000} s. Please upload it again.`,
  );

/**
 * Applies the download timeout to a platform call that must precede the download.
 *
 * @throws AttachmentReadError if the call times out.
 */
export async function withDownloadTimeout<T>(work: Promise<T>, options: DownloadOptions): Promise<T> {
  const controller = new AbortController();
  const timeout = sleep(options.timeoutMs, undefined, { signal: controller.signal }).then(() =>
    Promise.reject(createTimeoutError(options)),
  );
  try {
    return await Promise.race([work, timeout]);
  } finally {
    controller.abort();
  }
}

/** Follows redirects manually, because `fetch` drops the authorization header when the host changes. */
async function fetchFollowingRedirects(
  address: string,
  options: DownloadOptions,
  signal: AbortSignal,
): Promise<Response> {
  const { getHeaders, platformName, htmlResponseErrorMessage } = options;
  let url = new URL(address);
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    const headers = getHeaders(url);
    if (headers === undefined)
      throw new AttachmentReadError(
        `is hosted outside ${platformName}, so I can’t read it. Please upload the file directly.`,
      );
    const response = await fetch(url, { headers, redirect: 'manual', signal });
    const location = response.headers.get('location');
    if (response.status >= 300 && response.status < 400 && location !== null) {
      await response.body?.cancel();
      url = new URL(location, url);
      continue;
    }
    if (response.ok && !isWebPage(response)) return response;
    await response.body?.cancel();
    if (response.ok) throw new AttachmentReadError(htmlResponseErrorMessage);
    if (response.status < 500)
      throw new AttachmentReadError(`is no longer available on ${platformName}. Please upload it again.`);
    throw new Error(`${platformName} returned HTTP ${response.status}`);
  }
  throw new AttachmentReadError(htmlResponseErrorMessage);
}

/** A platform may take a file of markup, such as a drawing, for HTML. Unlike a sign-in page, it is sent as an attachment. */
const isWebPage = ({ headers }: Response): boolean =>
  /^text\/html/.test(headers.get('content-type') ?? '') &&
  !/^attachment/i.test(headers.get('content-disposition') ?? '');

async function readLimitedBody(maxBytes: number, { body }: Response): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body ?? []) {
    length += chunk.length;
    // Leaving the loop closes the connection.
    if (length > maxBytes) throw new AttachmentTooLargeError('is too large.');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
