import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ChannelRef } from '../../chat/index.ts';
import type { Learner, TransactionalStore } from '../../infra/db/index.ts';
import type { CourseServices } from '../course/index.ts';
import type { DailyServices } from '../daily/index.ts';
import type { DesignSubmissionRepository, DesignTestRepository } from '../design/index.ts';
import type { ExamServices } from '../exam/index.ts';
import type { InterviewServices } from '../interview/index.ts';
import type { LeaderboardStore } from '../leaderboard/index.ts';
import type { LearningService, QuestionReportRepository } from '../practice/index.ts';
import type { PuzzlePlayRepository } from '../puzzles/index.ts';

/** What computing a plan reads. This feature has no tables, because the goal and the skips are part of the learner's settings. */
export interface PlanSources {
  readonly store: TransactionalStore &
    LeaderboardStore &
    Omit<CourseServices['store'], 'attendance' | 'exams'> &
    Pick<DailyServices['store'], 'dailyPosts'> &
    Pick<ExamServices['store'], 'exams'> &
    Pick<
      InterviewServices['store'],
      'attendance' | 'behavioralRounds' | 'drafts' | 'interviews' | 'lobbies' | 'savedStories' | 'sketches'
    > & {
      readonly designSubmissions: DesignSubmissionRepository;
      readonly designTests: DesignTestRepository;
      readonly questionReports: QuestionReportRepository;
      readonly puzzlePlays: PuzzlePlayRepository;
    };
  readonly scenarios: ScenarioRegistry;
  readonly learning: LearningService;
}

/** A request for a learner's plan. A reminder has no channel, and so uses the season of any workspace that they belong to. */
export interface StudyContext extends PlanSources {
  readonly learner: Learner;
  readonly channelRef?: ChannelRef;
  now(): number;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export type PlanServices = PlanSources & CourseServices & DailyServices;

/** What this feature's handlers receive: the request and the services. */
export type PlanContext = RequestContext & PlanServices;

export type PlanViewContext = ReadOnly<PlanContext>;
export type StudyViewContext = ReadOnly<StudyContext>;
