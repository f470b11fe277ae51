/** Reads the text and files of a message, whether or not it uses Components V2. */
import { type APIMessage, type APIUnfurledMediaItem, ComponentType } from 'discord.js';
import type { DiscordJson } from './entities.ts';

interface MessageFields {
  readonly content?: unknown;
  readonly components?: unknown;
}

interface MediaItem {
  readonly media: APIUnfurledMediaItem;
  readonly description?: string | null;
}

export const flattenComponents = ({ components }: MessageFields): DiscordJson[] =>
  ((components ?? []) as DiscordJson[]).flatMap((component) => [
    component,
    ...flattenComponents(component),
    ...(component.accessory ? [component.accessory as DiscordJson] : []),
  ]);

export const listDisplayedTexts = (message: MessageFields): string[] =>
  flattenComponents(message).flatMap(({ type, content }) =>
    type === ComponentType.TextDisplay ? String(content) : [],
  );

export const getDisplayedText = (message: MessageFields): string =>
  String(message.content || listDisplayedTexts(message).join('\n')).trim();

export const listMediaItems = (message: MessageFields): MediaItem[] =>
  flattenComponents(message).flatMap(
    ({ items, file }) => (items ?? (file ? [{ media: file }] : [])) as MediaItem[],
  );

/** Lists a stored message's files. Each `id` is a key of the server's `files`. */
export const listDisplayedFiles = (message: APIMessage): { id: string; name: string; alt: string }[] => [
  ...message.attachments.map(({ id, filename, description }) => ({
    id,
    name: filename,
    alt: description ?? '',
  })),
  ...listMediaItems(message).map(({ media, description }) => ({
    id: media.attachment_id!,
    name: media.url.split('/').at(-1)!,
    alt: description ?? '',
  })),
];

/**
 * Moves each attachment into the component that refers to it, as Discord does:
 * https://github.com/discord/discord-api-docs/issues/8277
 */
export function resolveAttachments(message: APIMessage): void {
  const { attachments } = message;
  const find = (media: APIUnfurledMediaItem) =>
    attachments.find(({ filename }) => media.url === `attachment://${filename}`);
  for (const component of flattenComponents(message)) {
    const file = component.type === ComponentType.File && find(component.file as APIUnfurledMediaItem);
    if (file) Object.assign(component, { name: file.filename, size: file.size, spoiler: false });
  }
  for (const item of listMediaItems(message)) {
    const attachment = find(item.media);
    if (!attachment) continue;
    const { id, url, proxy_url, content_type } = attachment;
    Object.assign(item, { description: item.description ?? null, spoiler: false });
    Object.assign(item.media, { id, attachment_id: id, url, proxy_url, content_type });
    message.attachments = message.attachments.filter((other) => other !== attachment);
  }
}
