/**
 * Points, streaks and the boards (`/leaderboard`). Other features say what a member did, and this one decides what it is
 * worth. It owns the answer log's table, because a board is a sum of its points. `practice` writes the rows.
 *
 * Reading order:
 * 1. `rules/`: `points.ts` has every rule for points, and `streak.ts` counts days of practice.
 * 2. `store/`: `review-tables.ts` defines the log, `leaderboards.ts` sums a board, and `merge.ts` keeps linked accounts
 *    within the limits.
 * 3. `views/`: `ties.ts` breaks ties, `ranking.ts` leaves out former members, `boards.ts` shows a board, and
 *    `week-board.ts` marks who took part on each day.
 * 4. `commands/` has the command and its endpoint. Both only read, so there are no flows.
 */

export {
  type Award,
  type Credit,
  decideAward,
  describeAward,
  type EarlierCredit,
  LIMIT_NOTICE,
  type OpenPost,
  type PointRule,
  TEAM_INTERVIEW_MINUTES,
  type Work,
} from './rules/points.ts';
export { streakPreferences } from './rules/preferences.ts';
export type { GroupDaysOff, StudyStreak } from './rules/streak.ts';
export type { LeaderboardServices, LeaderboardStore } from './services.ts';
export type { LeaderboardRepository } from './store/leaderboards.ts';
export { MAX_FORMER_MEMBERS, takeCurrentMembers } from './views/current-members.ts';
export { describeStanding, loadRanking } from './views/ranking.ts';
export { loadCurrentStreak } from './views/streak.ts';
export { buildWeekBoardBlocks, createWeekRankButton } from './views/week-board.ts';
