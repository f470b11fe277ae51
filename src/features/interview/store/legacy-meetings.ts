import { renameLegacyTag } from '@quorum/util';

const CURRENT_TAGS: Readonly<Record<string, string>> = {
  alone: 'partner-absent',
  away: 'bot-offline',
  back: 'bot-back-online',
  blocked: 'cannot-post',
  gone: 'guest-erased',
  half: 'halftime',
  missed: 'no-show',
  moved: 'rescheduled',
};

/**
 * Converts a meeting's stage, its end reason or the kind of a notice, as an earlier version stored it. A query that
 * filters on one of the renamed values must also match its former spelling.
 */
export const upgradeMeetingTag = <Tag extends string>(stored: Tag): Tag =>
  renameLegacyTag<string>(stored, CURRENT_TAGS) as Tag;
