/** Where a booking's participants meet. Nobody else may see it. */

import { hash } from 'node:crypto';
import { InvalidInputError } from '@quorum/util';

/** A call's address, or the ID of a voice channel in the booking's workspace. */
export type MeetingPlace = { readonly link: string } | { readonly voiceChannel: string };

/** Identifies the place that a form opened with. It is empty for none. */
export const getPlaceKey = (place: MeetingPlace | null): string =>
  place ? hash('sha256', 'link' in place ? place.link : place.voiceChannel).slice(0, 8) : '';

/** Some invitations to Microsoft Teams have several hundred characters. */
export const MAX_LINK_LENGTH = 1000;

/**
 * Reads a link as people paste it, with or without `https://` and angle brackets.
 *
 * @returns Its address, in which nothing can end a Markdown link or start other markup.
 * @throws InvalidInputError if the text is anything but one web address.
 */
export function parseLink(typed: string): string {
  const bare = typed.trim().replace(/^<(.*)>$/, '$1');
  const address = /^https?:\/\//i.test(bare) ? bare : `https://${bare}`;
  const url = !/\s/.test(bare) && URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^[a-z\d-]+(\.[a-z\d-]+)+$/.test(url.hostname) || url.username || url.password)
    throw new InvalidInputError(
      'I can’t read that as a link. Paste only the call’s address, such as `meet.example.com/abc`, or leave it blank.',
    );
  const link = url.href.replace(
    /[()[\]{}|*`\\]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  if (link.length > MAX_LINK_LENGTH)
    throw new InvalidInputError(`A link can have up to ${MAX_LINK_LENGTH} characters. Use a shorter one.`);
  return link;
}
