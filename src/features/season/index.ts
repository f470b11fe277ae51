/**
 * A workspace's season: which unit the group is on, until when, and what it has yet to use. `daily` does the posting.
 *
 * Reading order:
 * 1. `rules/`: `position.ts` says where a season stands and how a delivered post moves it, and `calendar.ts` fits the
 *   units to the calendar weeks of `week.ts`, and to the organizer's date.
 * 2. `store/`: `seasons.ts` holds the position, and reads it together with the schedule that posts it. That is why
 *   `schedule-tables.ts` defines the table of schedules here, although `daily` owns and writes it.
 * 3. `views/`: `exposure.ts` says what a member has seen, and what their season is saving for later.
 */

export {
  DESIGN_REVIEW_SLOT,
  findFinaleDay,
  formatUnitNumber,
  hasUnitsLeft,
  isUnderWay,
  listSeasonUnitIds,
  listUnitsAhead,
  PUZZLE_SLOT,
  planSeasonPost,
} from './rules/calendar.ts';
export {
  createNextSeason,
  findSeasonSpan,
  getSeasonStatus,
  isAwaitingFirstPost,
  isRestartPending,
  type Season,
  type SeasonChoice,
  type SeasonPlan,
  type SeasonPost,
  type SeasonSpan,
} from './rules/position.ts';
export {
  DEFAULT_SEASON_WEEKDAYS,
  getEndOfDay,
  getWeekSpan,
  isScheduledOn,
  type PostingDays,
} from './rules/week.ts';
export type { ExposureServices, ExposureStore, ExposureViewServices } from './services.ts';
export {
  DAILY_CONTENTS,
  type DailyContent,
  type DailyQuestionOrReminderKind,
} from './store/schedule-tables.ts';
export type { Group, SeasonRepository } from './store/seasons.ts';
export { type Exposure, loadExposure } from './views/exposure.ts';
