/**
 * Points, streaks and the boards (`/leaderboard`). Other features say what a member did, and this one decides what it
 * is worth. The points are stored in the answer log, which `practice` writes.
 *
 * Reading order:
 * 1. `rules.ts` has every rule for points.
 * 2. `store/leaderboards.ts` sums a board, `ranking.ts` leaves out former members, and `boards.ts` shows it.
 * 3. `week-board.ts` marks who took part on each day of a week.
 * 4. `streak.ts` counts days of practice.
 */

export { MAX_FORMER_MEMBERS, takeCurrentMembers } from './current-members.ts';
export { describeStanding, loadRanking } from './ranking.ts';
export { decideAward, describeAward, LIMIT_NOTICE, TEAM_INTERVIEW_MINUTES } from './rules/points.ts';
export { streakPreferences } from './rules/preferences.ts';
export type { LeaderboardServices, LeaderboardStore, LeaderboardViewServices } from './services.ts';
export type { LeaderboardRepository } from './store/leaderboards.ts';
export { type GroupDaysOff, loadCurrentStreak, type StudyStreak } from './streak.ts';
export type { Award, Credit, EarlierCredit, PointRule, Work } from './types.ts';
export { buildWeekBoardBlocks, createWeekRankButton } from './week-board.ts';
