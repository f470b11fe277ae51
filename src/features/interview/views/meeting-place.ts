/** A booking's place to meet, in words and in the form that proposes a time. */

import { compact } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { type ChannelRef, type FormField, formatChannelTag } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getPlaceKey, MAX_LINK_LENGTH, type MeetingPlace, parseLink } from '../rules/meeting-place.ts';
import type { InterviewViewServices } from '../services.ts';

/** Returns Markdown. A link's label is its host, so that it can't hide where it leads. */
export const formatMeetingPlace = (place: MeetingPlace): string =>
  `**Where to meet:** ${'link' in place ? `[${new URL(place.link).host}](${place.link})` : formatChannelTag(place.voiceChannel)}`;

export const getMeetingUrl = (
  place: MeetingPlace,
  channelRef: ChannelRef,
  { messenger }: InterviewViewServices,
): string | undefined =>
  'link' in place
    ? place.link
    : messenger(channelRef.platform)?.getChannelUrl?.({ ...channelRef, channel: place.voiceChannel });

export const buildPlaceFields = (
  place: MeetingPlace | null,
  { platform, isDirect }: ChannelRef,
): FormField[] =>
  compact<FormField | false | undefined>([
    {
      kind: 'line',
      name: 'link',
      label: 'A call’s link',
      hint: 'Only those on the card see it, and I remember it for next time.',
      maxLength: MAX_LINK_LENGTH,
      value: place && 'link' in place ? place.link : undefined,
    },
    PLATFORM_TRAITS[platform].hasVoiceChannels &&
      !isDirect && {
        kind: 'channel',
        isVoice: true,
        name: 'voice',
        label: 'Or a voice channel',
        value: place && 'voiceChannel' in place ? place.voiceChannel : undefined,
      },
  ]);

/**
 * @param shownKey Identifies the place that the form opened with. A member who fills in the other field means to replace it.
 * @throws UserError or InvalidInputError if the fields name no single place.
 */
export function parsePlaceFields(submission: ActionInteraction, shownKey: string): MeetingPlace | null {
  const typed = getFormFieldValue(submission, 'link').trim();
  const voiceChannel = getFormFieldValue(submission, 'voice');
  if (!/^\w{0,40}$/.test(voiceChannel)) throw new UserError('Choose a voice channel from the list.');
  const entered = compact<MeetingPlace | ''>([
    typed && { link: parseLink(typed) },
    voiceChannel && { voiceChannel },
  ]);
  const [place = null, second] =
    entered.length > 1 ? entered.filter((one) => getPlaceKey(one) !== shownKey) : entered;
  if (second) throw new UserError('Enter a link or choose a voice channel, but not both.');
  return place;
}
