/**
 * The messages that come before a day's question: a unit's opening, with the winners of a season that has ended, or last
 * week's board. Each is enqueued for an occasion, so that losing the question doesn't repeat it.
 */

import { MINUTE_MS } from '@quorum/util';
import { compact } from 'es-toolkit';
import {
  createInterviewEachOtherButton,
  createUnitButton,
  PAIR_ME_BUTTON,
  SET_UP_PLAN_BUTTON,
  WEAK_SPOTS_BUTTON,
} from '../../../bot/links.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { buttons, type MessageBlock, text } from '../../../chat/index.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { findUnit, type Unit } from '../../../content/syllabus.ts';
import { formatUnitNumber, type SeasonPost } from '../../season/index.ts';
import { type DailyPost, isOpening } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';
import { NAMING_KINDS } from '../store/stale-messages.ts';
import { type Announcement, buildWeeklyBoard, hasGroup, loadLastBoard, loadWeek } from './boards.ts';
import { loadEnding, WEAK_SPOTS_REMINDER } from './finale.ts';

const INTRODUCTION =
  'Play each question privately, then explain your thinking in two sentences, and compare with the others.';
const PLAN_OFFER = 'Studying on your own? A study plan fits the course to your interview date.';

function describeUnit({ title, secondProblem }: Unit, post: SeasonPost): string {
  const problem = getProblemCatalog().find(secondProblem)?.title ?? secondProblem;
  return `**Unit ${formatUnitNumber(post)}: ${title}**\nThis unit’s interview: *${problem}*`;
}

/** Builds the message that opens a unit. After a season's last unit, it also names the winners. */
async function buildOpening(
  announcement: Announcement,
  schedule: DailySchedule,
  services: DailyViewServices,
): Promise<MessageBlock[]> {
  const { season, day } = announcement;
  const unit = season && findUnit(season.unitId);
  const ending = season?.ending && (await loadEnding(season.ending, day, schedule, services));
  const missing = season?.missingUnitId === undefined ? undefined : findUnit(season.missingUnitId);
  // Nobody can have played before a channel's first post, so that says nothing about who will.
  const isNewChannel = (await services.store.dailyPosts.findPrevious(schedule.id, day)) === undefined;
  const isAlone = !isNewChannel && !(ending?.isGroup ?? (await hasGroup(announcement, services)));
  const board = isAlone ? undefined : await loadLastBoard(announcement, schedule, services);
  const controls = compact([
    unit && { ...createInterviewEachOtherButton(unit.secondProblem), style: 'primary' as const },
    unit && !season.isLast && PAIR_ME_BUTTON,
    missing && { ...createUnitButton(missing.id), label: 'Study what it builds on' },
    season?.isLast && WEAK_SPOTS_BUTTON,
    ...(ending?.buttons ?? [board?.rankButton]),
    isAlone && SET_UP_PLAN_BUTTON,
  ]);
  return compact([
    ending && text(ending.markdown),
    unit && text(`${ending ? 'The next season starts now.\n' : ''}${describeUnit(unit, season)}`),
    missing && text(`It builds on *${missing.title}*, which this season leaves out.`),
    season?.isLast && text(`This is the season’s last unit. ${WEAK_SPOTS_REMINDER}`),
    isNewChannel && text(INTRODUCTION),
    ...(board?.blocks ?? []),
    isAlone && text(PLAN_OFFER),
    controls.length > 0 && buttons(...controls),
  ]);
}

/** An empty board is never posted, but a posted one empties if everyone on it hides. */
const EMPTY_BOARD = text('Nobody is on this board anymore.');

/** A rushed announcement may name a member who has left, so it is rendered again this much later. */
const RECHECK_DELAY_MS = 3 * MINUTE_MS;

/** `isAheadOfPost` is set while its question waits for it. At any other time, it would arrive out of order. */
type AnnouncementViewServices = DailyViewServices & { readonly isAheadOfPost?: true };

const defineAnnouncement = (
  name: string,
  build: (
    details: Announcement,
    schedule: DailySchedule,
    services: DailyViewServices,
  ) => Promise<MessageBlock[]>,
): MessageKind<AnnouncementViewServices, Announcement> => ({
  name,
  async render({ details }, services) {
    const schedule = await services.store.schedules.get(details.schedule);
    if (!schedule) return undefined;
    if (schedule.suspendedAt !== undefined) return { nextAt: null };
    const blocks = await build(details, schedule, services);
    return {
      blocks: blocks.length > 0 ? blocks : [EMPTY_BOARD],
      isEditOnly: blocks.length === 0 || !services.isAheadOfPost,
      nextAt: services.isRushed ? services.now() + RECHECK_DELAY_MS : undefined,
    };
  },
});

const opening = defineAnnouncement(NAMING_KINDS.opening, buildOpening);

const board = defineAnnouncement(NAMING_KINDS.board, buildWeeklyBoard);

export const ANNOUNCEMENTS = [opening, board];

/** Lists what comes before a post, in order, whether or not it has been sent. */
export async function listAnnouncements(
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyViewServices,
): Promise<{ readonly kind: string; readonly occasion: string }[]> {
  if (schedule.kind !== 'channel') return [];
  const { store } = services;
  const { season } = post;
  const previous = await store.dailyPosts.findPrevious(schedule.id, post.day);
  const previousDay = previous?.day ?? '';
  if (season) {
    // The post that replaces a lost one follows the same post, and so has the same occasion.
    const occasion = `${season.unitId} after ${previousDay}`;
    return isOpening(season, previous) ? [{ kind: opening.name, occasion }] : [];
  }
  const hasBoard =
    previous &&
    (await hasGroup(post, services)) &&
    previous.at < (await loadWeek(post.at, schedule, services)).from;
  return hasBoard ? [{ kind: board.name, occasion: previousDay }] : [];
}
