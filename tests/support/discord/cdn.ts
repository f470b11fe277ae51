import { randomBytes } from 'node:crypto';
import type { APIAttachment } from 'discord.js';
import type { TestUpload } from '../platforms/test-chat.ts';
import type { DiscordRestCall, DiscordRestResponse } from './http.ts';
import { DiscordRejectionError } from './rules.ts';
import type { FakeDiscordState } from './state.ts';

/** Models file uploads from Discord's client and downloads from its CDN. */

/** The upload limit without a paid plan, which an interaction reports as `attachment_size_limit`. */
const MAX_DISCORD_UPLOAD_BYTES = 20_971_520;
/** How long a signed URL stays valid. Discord does not document the real value. */
const URL_LIFETIME_SECONDS = 24 * 3600;

const signatures = new WeakMap<FakeDiscordState, Map<string, string>>();

/**
 * Uploads a file as Discord's client would.
 *
 * @param types The `file_types` of the option or component. The client filters by file name only:
 *   https://docs.discord.com/developers/reference#file-type-filtering
 * @throws Error if the client would reject the file's type or size.
 */
export function uploadAttachment(
  world: FakeDiscordState,
  { name, bytes, size }: TestUpload,
  types: readonly string[] = [],
): APIAttachment {
  if (types.length > 0 && !types.some((type) => name.toLowerCase().endsWith(type)))
    throw new Error(`Discord's client does not offer ${name} where ${types.join(', ')} are wanted`);
  if (bytes.length > MAX_DISCORD_UPLOAD_BYTES)
    throw new Error(`Discord's client refuses ${name}: it is too powerful`);
  const id = world.nextSnowflake();
  const filename = name.replace(/[^\w.-]/g, '_');
  world.files.set(id, { bytes: Buffer.from(bytes), type: 'text/plain; charset=utf-8' });
  const url = `${world.cdn}/ephemeral-attachments/${world.application}/${id}/${filename}?${signUrl(world, id)}`;
  const type = 'text/plain; charset=utf-8';
  return {
    id,
    filename,
    size: size ?? bytes.length,
    url,
    proxy_url: url,
    content_type: type,
    ephemeral: true,
  };
}

/**
 * Returns the three required signature parameters:
 * https://docs.discord.com/developers/reference#signed-attachment-cdn-urls
 */
function signUrl(world: FakeDiscordState, id: string): URLSearchParams {
  const known = signatures.get(world) ?? new Map<string, string>();
  signatures.set(world, known);
  const now = Math.floor(Date.now() / 1000);
  const hm = randomBytes(32).toString('hex');
  const ex = (now + URL_LIFETIME_SECONDS).toString(16);
  known.set(id, `${ex} ${hm}`);
  return new URLSearchParams({ ex, is: now.toString(16), hm });
}

/**
 * Serves a file. An upload needs a valid signature, but the bot's own attachments do not. Deleted files get a
 * 404.
 */
export function serveAttachment(
  world: FakeDiscordState,
  { path, params, query }: DiscordRestCall,
): DiscordRestResponse {
  const id = params[1]!;
  const file = world.files.get(id);
  const [ex, hm] = [query.get('ex') ?? '', query.get('hm') ?? ''];
  const isAuthorized =
    !path.startsWith('/ephemeral-attachments/') ||
    (signatures.get(world)?.get(id) === `${ex} ${hm}` && Number.parseInt(ex, 16) * 1000 > Date.now());
  if (!file || !isAuthorized) throw new DiscordRejectionError(404, 0, 'This content is no longer available.');
  return { raw: file };
}
