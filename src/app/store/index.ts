/** Assembles the store from the shared repositories and those of each feature, on either database engine. */

import { toWebAccount } from '../../chat/guest-sessions.ts';
import { createAccountLinkRepository } from '../../features/account/store/account-links.ts';
import { createAssistantTokenRepository } from '../../features/account/store/assistant-tokens.ts';
import { createErasureRepository } from '../../features/account/store/erasures.ts';
import { createGuestSessionRepository } from '../../features/account/store/guest-sessions.ts';
import { createPrivacyRepository } from '../../features/account/store/privacy.ts';
import { recomputeAnswerDates } from '../../features/account/store/recount.ts';
import { createWorkspaceExpiryRepository } from '../../features/account/store/workspace-expiry.ts';
import { createPageViewRepository } from '../../features/course/store/page-views.ts';
import {
  createDailyAnswerRepository,
  selectUngradedDailyAnswers,
} from '../../features/daily/store/daily-answers.ts';
import { createDailyPostRepository } from '../../features/daily/store/daily-posts.ts';
import { selectGroupDaysOff } from '../../features/daily/store/days-off.ts';
import { createDiscussionRepository } from '../../features/daily/store/discussions.ts';
import { createScheduleRepository } from '../../features/daily/store/schedules.ts';
import { createTeamQuestionRepository } from '../../features/daily/store/team-questions.ts';
import { createPostTurnout } from '../../features/daily/store/turnout.ts';
import { createDesignTestRepository } from '../../features/design/store/design-tests.ts';
import { createDesignRepository } from '../../features/design/store/designs.ts';
import { createOwnProblemRepository } from '../../features/design/store/own-problems.ts';
import { createDesignSubmissionRepository } from '../../features/design/store/submissions.ts';
import { createDesignTranslationRepository } from '../../features/design/store/translations.ts';
import { createCertificateKeyRepository } from '../../features/exam/store/certificate-keys.ts';
import { createCertificateRepository } from '../../features/exam/store/certificates.ts';
import { createExamRepository } from '../../features/exam/store/exams.ts';
import { createBugHuntSolutionRepository } from '../../features/exercises/store/bug-hunt-solutions.ts';
import { createExerciseAttemptRepository } from '../../features/exercises/store/exercise-attempts.ts';
import { createAttendanceRepository } from '../../features/interview/store/attendance.ts';
import { createBehavioralRoundRepository } from '../../features/interview/store/behavioral-rounds.ts';
import { createInterviewRepository } from '../../features/interview/store/interviews.ts';
import { createLobbyRepository } from '../../features/interview/store/lobbies.ts';
import { createPairRepository } from '../../features/interview/store/pairs.ts';
import { createSavedStoryRepository } from '../../features/interview/store/saved-stories.ts';
import { createSketchRepository } from '../../features/interview/store/sketches.ts';
import { createLeaderboardRepository } from '../../features/leaderboard/store/leaderboards.ts';
import { createAnswerRepository } from '../../features/practice/store/answers.ts';
import { createCardRepository } from '../../features/practice/store/cards.ts';
import { createQuestionReportRepository } from '../../features/practice/store/question-reports.ts';
import { recordAnswers } from '../../features/practice/store/recording.ts';
import { createPracticeSessionRepository } from '../../features/practice/store/sessions.ts';
import { createPuzzlePlayRepository } from '../../features/puzzles/store/plays.ts';
import { createRunConfigRepository } from '../../features/run-view/store/runs.ts';
import { createSeasonRepository } from '../../features/season/store/seasons.ts';
import { openDatabase } from '../../infra/db/open.ts';
import { createDeliveryRepository } from '../../infra/db/repositories/deliveries.ts';
import { createDraftRepository } from '../../infra/db/repositories/drafts.ts';
import { createSlackInstallationStore } from '../../infra/db/repositories/installations.ts';
import { createLearnerRepository } from '../../infra/db/repositories/learners.ts';
import { createModelUsageRepository } from '../../infra/db/repositories/model-usage.ts';
import { createOutboxRepository } from '../../infra/db/repositories/outbox.ts';
import { createRatingRepository } from '../../infra/db/repositories/ratings.ts';
import { createSavedReplyRepository } from '../../infra/db/repositories/saved-replies.ts';
import { createSharingStopRepository } from '../../infra/db/repositories/sharing-stops.ts';
import { createThreadBindingRepository } from '../../infra/db/repositories/threads.ts';
import { createWebChatRepository } from '../../infra/db/repositories/web-chat/index.ts';
import { createWorkspaceMembershipRepository } from '../../infra/db/repositories/workspaces.ts';
import { createGroupCommit, type Database } from '../../infra/db/sql/index.ts';
import { enableSharedTransactions } from '../../infra/db/sql/shared-transaction.ts';
import { assertDatabaseIsNotLost } from './lost-database.ts';
import { migrateDatabase, type UpgradeContext } from './migrate.ts';
import { mergePreferences } from './preferences.ts';
import { repairFutureTimestamps } from './repair-timestamps.ts';
import { allTables } from './schema.ts';

/** Every repository in the application. Each feature declares the few that it uses. */
export type Store = Readonly<ReturnType<typeof createStore>>;

/** Creates every repository on an open database. Closing the store closes the database. */
export function createStore(opened: Database) {
  const { database, transaction } = enableSharedTransactions(opened);
  const answerQueue = createGroupCommit(database, recordAnswers);
  const { deliveries, flush: flushDeliveries } = createDeliveryRepository(database);
  const learners = { ...createLearnerRepository(database), ...createPrivacyRepository(database, allTables) };
  const erasures = createErasureRepository(database);
  const webChat = createWebChatRepository(database, (id) => erasures.has(toWebAccount(id)));
  return {
    /** See `TransactionalStore`. */
    async transaction<T>(work: () => Promise<T>): Promise<T> {
      // Some writes need the queued answers to be in the log, and can't wait for them once they hold locks.
      await answerQueue.flush();
      return transaction(work);
    },
    learners,
    erasures,
    workspaces: {
      ...createWorkspaceMembershipRepository(database),
      ...createWorkspaceExpiryRepository(database, allTables, { learners, webChat }),
    },
    runs: createRunConfigRepository(database),
    designs: createDesignRepository(database),
    ownProblems: createOwnProblemRepository(database),
    designSubmissions: createDesignSubmissionRepository(database),
    designTests: createDesignTestRepository(database),
    designTranslations: createDesignTranslationRepository(database),
    puzzlePlays: createPuzzlePlayRepository(database),
    drafts: createDraftRepository(database),
    threads: createThreadBindingRepository(database),
    savedReplies: createSavedReplyRepository(database),
    sharingStops: createSharingStopRepository(database),
    practiceSessions: createPracticeSessionRepository(database),
    installations: createSlackInstallationStore(database),
    interviews: createInterviewRepository(database),
    attendance: createAttendanceRepository(database),
    lobbies: createLobbyRepository(database),
    pairs: createPairRepository(database),
    savedStories: createSavedStoryRepository(database),
    sketches: createSketchRepository(database),
    behavioralRounds: createBehavioralRoundRepository(database),
    webChat,
    guestSessions: createGuestSessionRepository(database),
    assistantTokens: createAssistantTokenRepository(database),
    pageViews: createPageViewRepository(database),
    questionReports: createQuestionReportRepository(database),
    exerciseAttempts: createExerciseAttemptRepository(database),
    bugHuntSolutions: createBugHuntSolutionRepository(database),
    exams: createExamRepository(database),
    certificates: createCertificateRepository(database),
    certificateKeys: createCertificateKeyRepository(database),
    ratings: createRatingRepository(database),
    modelUsage: createModelUsageRepository(database),
    cards: createCardRepository(database),
    leaderboards: createLeaderboardRepository(database, createPostTurnout(database)),
    schedules: createScheduleRepository(database),
    seasons: createSeasonRepository(database),
    dailyPosts: { ...createDailyPostRepository(database), ...createDailyAnswerRepository(database) },
    discussions: createDiscussionRepository(database),
    teamQuestions: createTeamQuestionRepository(database),
    deliveries,
    outbox: createOutboxRepository(database),
    accountLinks: createAccountLinkRepository(database, { allTables, mergePreferences }, answerQueue.flush),
    answers: createAnswerRepository(database, answerQueue, {
      selectUngraded: (db, learner) => selectUngradedDailyAnswers(db, { learner }),
      selectGroupDaysOff,
      recomputeDates: recomputeAnswerDates,
    }),
    /**
     * Moves timestamps that were written by a clock running ahead back to `now`, so that cards come due after
     * their intended interval, schedules continue and open questions close. The answer log is not changed.
     */
    repairFutureTimestamps: (now: number) => database.transaction((tx) => repairFutureTimestamps(tx, now)),
    async close() {
      await Promise.all([answerQueue.flush(), flushDeliveries()]);
      await database.close();
    },
  };
}

/**
 * Opens the store and applies any pending migrations.
 *
 * @param url `file:` followed by an absolute path, a path relative to the working directory or `:memory:`; or
 *   `postgres://user:password@host/database`.
 * @throws DatabaseOpenError with a one-line explanation if the database cannot be used.
 * @example
 * const store = await openStore('file:./data/quorum.db');
 */
export async function openStore(url: string, upgrade?: UpgradeContext): Promise<Store> {
  await assertDatabaseIsNotLost(url);
  return createStore(
    await openDatabase(url, (database) => migrateDatabase(database, upgrade && { ...upgrade, url })),
  );
}
