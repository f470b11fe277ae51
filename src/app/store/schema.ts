import { accountLinkTables } from '../../features/account/store/account-links.ts';
import { archivedTextTables } from '../../features/account/store/archived-texts.ts';
import { assistantTokenTables } from '../../features/account/store/assistant-tokens.ts';
import { erasureTables } from '../../features/account/store/erasures.ts';
import { guestSessionTables } from '../../features/account/store/guest-sessions.ts';
import { pageViewTables } from '../../features/course/store/page-views.ts';
import { dailyAnswerTables, dailyPostTables, discussionTables } from '../../features/daily/store/tables.ts';
import { teamQuestionTables } from '../../features/daily/store/team-questions.ts';
import { designTestTables } from '../../features/design/store/design-tests.ts';
import { designTables } from '../../features/design/store/designs.ts';
import { ownProblemTables } from '../../features/design/store/own-problems.ts';
import { designSubmissionTables } from '../../features/design/store/submissions.ts';
import { designTranslationTables } from '../../features/design/store/translations.ts';
import { certificateKeyTables } from '../../features/exam/store/certificate-keys.ts';
import { certificateTables } from '../../features/exam/store/certificates.ts';
import { examTables } from '../../features/exam/store/exam-tables.ts';
import { bugHuntSolutionTables } from '../../features/exercises/store/bug-hunt-solutions.ts';
import { exerciseAttemptTables } from '../../features/exercises/store/exercise-attempts.ts';
import { attendanceTables } from '../../features/interview/store/attendance.ts';
import { behavioralTables } from '../../features/interview/store/behavioral-rounds.ts';
import { interviewTables } from '../../features/interview/store/interviews.ts';
import { lobbyTables } from '../../features/interview/store/lobbies.ts';
import { pairTables } from '../../features/interview/store/pairs.ts';
import { savedStoryTables } from '../../features/interview/store/saved-stories.ts';
import { sketchTables } from '../../features/interview/store/sketches.ts';
import { reviewTables } from '../../features/leaderboard/store/review-tables.ts';
import { activityTables } from '../../features/practice/store/activity.ts';
import { cardTables } from '../../features/practice/store/cards.ts';
import { questionReportTables } from '../../features/practice/store/question-reports.ts';
import { sessionTables } from '../../features/practice/store/sessions.ts';
import { puzzlePlayTables } from '../../features/puzzles/store/plays.ts';
import { runConfigTables } from '../../features/run-view/store/runs.ts';
import { scheduleTables } from '../../features/season/store/schedule-tables.ts';
import { seasonTables } from '../../features/season/store/seasons.ts';
import { deliveryTables } from '../../infra/db/repositories/deliveries.ts';
import { draftTables } from '../../infra/db/repositories/drafts.ts';
import { slackInstallationTables } from '../../infra/db/repositories/installations.ts';
import { learnerTables } from '../../infra/db/repositories/learners.ts';
import { modelUsageTables } from '../../infra/db/repositories/model-usage.ts';
import { outboxTables } from '../../infra/db/repositories/outbox.ts';
import { ratingTables } from '../../infra/db/repositories/ratings.ts';
import { savedReplyTables } from '../../infra/db/repositories/saved-replies.ts';
import { sharingStopTables } from '../../infra/db/repositories/sharing-stops.ts';
import { threadTables } from '../../infra/db/repositories/threads.ts';
import { webChatTables } from '../../infra/db/repositories/web-chat/tables.ts';
import { workspaceTables } from '../../infra/db/repositories/workspaces.ts';
import { defineTables, type TableGroup } from '../../infra/db/sql/index.ts';

const TABLE_GROUPS: readonly TableGroup[] = [
  sessionTables,
  reviewTables,
  cardTables,
  activityTables,
  attendanceTables,
  behavioralTables,
  lobbyTables,
  pairTables,
  sketchTables,
  savedStoryTables,
  exerciseAttemptTables,
  bugHuntSolutionTables,
  deliveryTables,
  outboxTables,
  threadTables,
  scheduleTables,
  seasonTables,
  dailyPostTables,
  dailyAnswerTables,
  discussionTables,
  teamQuestionTables,
  designTables,
  designSubmissionTables,
  designTestTables,
  designTranslationTables,
  ownProblemTables,
  puzzlePlayTables,
  draftTables,
  examTables,
  certificateTables,
  certificateKeyTables,
  slackInstallationTables,
  interviewTables,
  learnerTables,
  erasureTables,
  archivedTextTables,
  accountLinkTables,
  guestSessionTables,
  assistantTokenTables,
  ratingTables,
  modelUsageTables,
  pageViewTables,
  questionReportTables,
  runConfigTables,
  savedReplyTables,
  sharingStopTables,
  webChatTables,
  workspaceTables,
];

/**
 * Every table in the database, sorted by name. All timestamps are in epoch milliseconds.
 *
 * After changing a table, run `npm run task -- migrations what-changed`. If the generated SQLite migration recreates a table
 * to change a column, write it by hand instead: dropping the old table deletes every row that refers to it.
 */
export const allTables: TableGroup = defineTables((schema) =>
  Object.fromEntries(
    TABLE_GROUPS.flatMap((group) => Object.entries(group(schema))).sort(([a], [b]) => (a < b ? -1 : 1)),
  ),
);
