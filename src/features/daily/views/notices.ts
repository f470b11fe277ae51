/** The messages that tell a channel or an organizer why posts have stopped, moved or changed. */

import { formatCountWithNoun } from '@quorum/util';
import type { MessageKind } from '../../../bot/outbox.ts';
import { buttons, footnote, formatChannelTag, text } from '../../../chat/index.ts';
import { formatDay } from '../../../lib/time/format.ts';
import { findFinaleDay, listUnitsAhead } from '../../season/index.ts';
import { MAX_LOST_POSTS, MAX_UNPLAYED_POSTS } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';
import { buildResumeButton } from './setup/schedule.ts';

export const pauseNotice: MessageKind<DailyViewServices> = {
  name: 'pause-notice',
  async render({ subject }, { store }) {
    const schedule = await store.schedules.get(Number(subject));
    if (schedule?.autoPausedAt === undefined) return undefined;
    const notice = `Nobody played the last ${MAX_UNPLAYED_POSTS} posts, so I’ve paused them. Anyone here can pick up where you left off.`;
    return { blocks: [text(notice), buttons(buildResumeButton(schedule))], isFinal: true };
  },
};

/** A direct message to the creator of a schedule. */
export const blockedNotice: MessageKind<DailyViewServices, { reason: string; hasStopped?: true }> = {
  name: 'blocked-channel',
  async render({ subject, details: { reason, hasStopped } }, { store }) {
    const schedule = await store.schedules.get(Number(subject));
    const isTrue = hasStopped ? schedule?.nextDueAt === undefined : schedule?.lastError === reason;
    const to = schedule && isTrue && (await store.schedules.findCreator(schedule));
    if (!to) return undefined;
    const channel = formatChannelTag(schedule.channelRef.channel);
    const news = hasStopped
      ? `I’ve stopped the question of the day in ${channel}, because I couldn’t post the last ${MAX_LOST_POSTS}. ${reason} Once that is fixed, use \`/daily post\` there to continue.`
      : `I couldn’t post the question of the day in ${channel}. ${reason} I’ll retry every hour, and stop if ${MAX_LOST_POSTS} posts in a row are lost.`;
    const advice = `If the channel is gone, use \`/setup\` in another one${schedule.content === 'season' ? ', and press **Move the season here**. It keeps its position and leaderboard' : ''}.`;
    return { to, blocks: [text(news), footnote(advice)], isFinal: true };
  },
};

/** Tells the channel that a season has left why its posts stop. Its subject is the schedule that took the season. */
export const moveNotice: MessageKind<DailyViewServices> = {
  name: 'season-moved',
  async render({ subject }, { store }) {
    const season = await store.seasons.findBySchedule(Number(subject));
    if (!season) return undefined;
    return {
      blocks: [text(`The season has moved to ${formatChannelTag(season.channelRef.channel)}.`)],
      isFinal: true,
    };
  },
  // A season often moves because its channel is gone.
  onUndeliverable: async () => {},
};

/** An opening says how many units the season has, so the channel hears when a new date changes that. */
export const dateNotice: MessageKind<DailyViewServices> = {
  name: 'season-date-changed',
  async render({ subject }, { store, now }) {
    const season = await store.seasons.findBySchedule(Number(subject));
    if (!season || season.isStopped) return undefined;
    const finaleDay = findFinaleDay(season, now());
    const left = `It has ${formatCountWithNoun(listUnitsAhead(season, now()).length, 'unit')} to go`;
    const news = finaleDay
      ? `The season’s date has changed. ${left}, and ends on ${formatDay(finaleDay)}.`
      : `The season no longer has a date. ${left}.`;
    return { blocks: [text(news)], isFinal: true };
  },
};

/** Tells the creator of a schedule that its posts have stopped paying more for a right answer. */
export const pointsNotice: MessageKind<DailyViewServices> = {
  name: 'points-changed',
  async render({ subject }, { store }) {
    const schedule = await store.schedules.get(Number(subject));
    const to = schedule && !schedule.countsRightAnswers && (await store.schedules.findCreator(schedule));
    if (!to) return undefined;
    const news = `From today, the posts in ${formatChannelTag(schedule.channelRef.channel)} earn points for playing and for sharing two sentences, so the board no longer shows who was right. Everyone keeps their points.`;
    const advice = 'To have right answers count again, use `/daily post points=right-answers` there.';
    return { to, blocks: [text(news), footnote(advice)], isFinal: true };
  },
};
