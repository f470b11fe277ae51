import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly, ReadOnlyStore } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { SubjectResolver } from '../../bot/subjects.ts';
import type { Button } from '../../chat/index.ts';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import type {
  LearnerResponse,
  Question,
  QuestionBank,
  QuestionGeneratorRegistry,
} from '../../content/questions/index.ts';
import type {
  Learner,
  LearnerRepository,
  RatingRepository,
  TransactionalStore,
} from '../../infra/db/index.ts';
import type { LanguageModel } from '../../infra/llm/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { LeaderboardRepository } from '../leaderboard/index.ts';
import type { RunConfigRepository } from '../run-view/index.ts';
import type { ExposureStore } from '../season/index.ts';
import type {
  FsrsGrade,
  LearnerProgress,
  QuestionRecall,
  ReplayedCardHistory,
  Review,
} from './rules/answer-log.ts';
import type { FsrsMemoryModel } from './rules/fsrs.ts';
import type {
  AnsweredQuizItem,
  PracticeSession,
  PracticeSessionItem,
  PresentedQuestion,
  QuizFilter,
  QuizItem,
} from './rules/sessions.ts';
import type { ReviewWorkload } from './rules/workload.ts';
import type { AnswerRepository, AnswerSummary } from './store/answers.ts';
import type { CardRepository } from './store/cards.ts';
import type { QuestionReportRepository } from './store/question-reports.ts';
import type { PracticeSessionRepository } from './store/sessions.ts';

/** The repositories behind asking, answering and spaced repetition. */
export interface LearningStore extends TransactionalStore, Omit<ExposureStore, 'cards'> {
  readonly learners: LearnerRepository;
  readonly practiceSessions: PracticeSessionRepository;
  readonly answers: AnswerRepository;
  readonly cards: CardRepository;
  readonly questionReports: QuestionReportRepository;
  readonly leaderboards: LeaderboardRepository;
  /** The exercise feature builds on this one, so what is read from its repository is described here. */
  readonly exerciseAttempts: {
    listByLearner(learner: number): Promise<
      readonly {
        readonly exercise: string;
        readonly verdict: string;
        readonly reviewQuestionIds: readonly string[];
      }[]
    >;
  };
}

/** The repositories that this feature uses. Exams and puzzles build on it too. */
interface PracticeStore extends LearningStore {
  readonly ratings: RatingRepository;
  readonly runs: RunConfigRepository;
  readonly exams: { isTakingExam(learner: number, now: number): Promise<boolean> };
  readonly puzzlePlays: {
    list(learner: number): Promise<readonly { readonly puzzle: string; readonly score: unknown }[]>;
  };
}

/** Presents questions in sessions, which can be a quiz, a review, a drill or a daily question. */
export interface PracticeSessionService {
  /**
   * Returns a question from the bank or an agenda, or regenerates it from its run. Returns `undefined` if it
   * no longer exists.
   */
  getQuestion(instanceId: string): Promise<Question | undefined>;
  /**
   * Opens a session for a question that was posted elsewhere. `shuffleSeed` reproduces the order of its
   * options.
   */
  startPostedSession(
    learner: number,
    instanceId: string,
    question: Question,
    filter: QuizFilter,
    at: number,
  ): Promise<QuizItem>;
  /** Starts a session with these question instances, and returns its first item, or `undefined` if there are none. */
  openSession(
    learner: Learner,
    mode: PracticeSession['mode'],
    questions: readonly string[],
    filter: QuizFilter,
    now: number,
  ): Promise<QuizItem | undefined>;
  /**
   * Starts a quiz and returns its first item, or `undefined` if no question matches. It leaves out the questions that
   * the learner's season has yet to use.
   */
  startQuiz(
    learner: Learner,
    filter: QuizFilter,
    now: number,
    random: () => number,
    options?: {
      /** With `focusRun`, these related questions are chosen before any others. */
      isPreferred?: (questionId: string) => boolean;
    },
  ): Promise<QuizItem | undefined>;
  /**
   * Starts a review of up to `count` due questions: misses first, and then written ones and the most at risk. It respects
   * the daily limit unless told otherwise, and returns `undefined` if nothing is due.
   */
  startReview(
    learner: Learner,
    count: number,
    now: number,
    shouldExceedLimit?: boolean,
  ): Promise<QuizItem | undefined>;
  /** Starts a session with exactly the given questions. */
  startDrill(
    learner: Learner,
    questions: readonly string[],
    now: number,
    filter?: QuizFilter,
  ): Promise<QuizItem | undefined>;
  /**
   * Returns an item that was already presented, or `undefined` if it or its question does not exist.
   * @param postedQuestion A saved copy of the question, to use instead of its current version.
   */
  findItem(
    session: number,
    position: number,
    now: number,
    postedQuestion?: Question,
  ): Promise<QuizItem | undefined>;
  /** Works like `findItem` for a session item that the caller has already read. */
  loadItem(sessionItem: PracticeSessionItem, now: number): Promise<QuizItem | undefined>;
  useHint(item: QuizItem): Promise<QuizItem>;
  /** Saves a free-text answer until it is marked. */
  saveDraft(item: QuizItem, draftText: string): Promise<QuizItem>;
  /** Returns how many questions a review would contain now. */
  countDueReviews(learner: Learner, now: number): Promise<number>;
  getReviewLoad(learner: Learner, now: number): Promise<ReviewWorkload>;
}

/** Scores answers, writes them to the log and reschedules their cards. */
export interface AnswerService {
  /** Records an answer once per event and once per item. A repeated call returns the first result. */
  submitAnswer(
    item: PresentedQuestion,
    response: LearnerResponse,
    context: AnswerContext,
  ): Promise<AnsweredQuizItem>;
  /** Returns the due time that each grade would give if the item were answered now. */
  previewDueDates(item: QuizItem, now: number): Promise<Readonly<Record<FsrsGrade, number>>>;
  /** Adds the outcome and the due dates to an item that has a review. */
  toAnsweredItem(item: QuizItem & { readonly review: Review }): AnsweredQuizItem;
  /** Changes the grade. Returns `stale` if the question has been answered again since. */
  regrade(item: AnsweredQuizItem, grade: FsrsGrade): Promise<AnsweredQuizItem | 'stale'>;
  undo(item: AnsweredQuizItem, now: number): Promise<AnsweredQuizItem | 'stale'>;
  /** Returns the session's reviews, except for those that were undone. */
  listSessionReviews(session: PracticeSession): Promise<readonly Review[]>;
}

interface AnswerContext {
  readonly learner: Learner;
  /** The workspace whose leaderboard the answer counts for. */
  readonly scope: string;
  /** The channel, which has its own leaderboard. */
  readonly channel?: string;
  readonly eventKey: string;
  readonly now: number;
  /** The learner's own grade, for an answer that they only recalled mentally. */
  readonly grade?: FsrsGrade;
  /** The learner's local date, if it was saved with the answer. */
  readonly day?: string;
}

/** The service behind quizzes and reviews: it asks questions, records answers and reports progress. */
export interface LearningService extends PracticeSessionService, AnswerService {
  readonly bank: QuestionBank;
  /** Generates questions from new simulation runs. */
  readonly generators: QuestionGeneratorRegistry;
  /** Returns whether a card's question, generator or deep dive is still asked. */
  isKnownQuestion(card: string): boolean;
  /** A written question is retired by its header, and a generator by being deleted. */
  isRetiredQuestion(card: string): boolean;
  getProgress(learner: Learner, scope: string, now: number): Promise<LearnerProgress>;
  /**
   * Lists the written and generated questions that the learner was asked and would be asked again: first the missed ones,
   * oldest first, and then the most likely to be forgotten. An interview's questions count under their problem instead.
   *
   * @param answers The learner's log, if the caller has read it already.
   */
  listRecalls(learner: Learner, now: number, answers?: readonly AnswerSummary[]): Promise<QuestionRecall[]>;
  /** Returns the model that schedules the learner's cards. */
  loadMemoryModel(learner: number, now: number): Promise<FsrsMemoryModel>;
  /** Returns a function that merges two histories of one question when accounts are linked. */
  getReplayer(learner: Learner): (log: readonly Review[]) => ReplayedCardHistory;
}

export interface LearnerMemoryModels {
  load(learner: number, now: number): Promise<FsrsMemoryModel>;
  /** Returns the model that was last loaded for the learner, or the default model. */
  getCached(learner: number): FsrsMemoryModel;
  /** Returns a function that replays a merged review history in the learner's calendar. */
  getReplayer(learner: Learner): (log: readonly Review[]) => ReplayedCardHistory;
}

/** What `LearningService` chooses questions and counts reviews from. */
export interface LearningViewServices {
  readonly store: ReadOnlyStore<LearningStore>;
  readonly bank: QuestionBank;
  readonly generators: QuestionGeneratorRegistry;
  readonly models: LearnerMemoryModels;
  isKnownQuestion(card: string): boolean;
  rankWeakProblems(learner: Learner): Promise<readonly string[]>;
}

/** Pass marks belong to the course, which builds on this feature. */
interface QuizOutcomeSource {
  /** Says whether a session's answers pass a lesson's quiz. Returns `undefined` for any other session. */
  getQuizOutcome(answers: readonly Review[]): string | undefined;
}

export interface ReviewPuzzleSource {
  /** Returns the button that replaces **Continue** if this is a design review that leads to a puzzle. */
  findReviewPuzzleButton(questionId: string, learner: Learner, now: number): Promise<Button | undefined>;
}

/** The plan feature provides this, because it builds on the course and on this feature. */
export type StudyPlanAdvisor = QuizOutcomeSource & ReviewPuzzleSource;

export interface LessonQuiz {
  readonly filter: QuizFilter;
  /** Whether a question or a generator is the lesson's own. */
  isPreferred(questionId: string): boolean;
}

/** What a quiz needs from the course and the judge, which both build on this feature. */
export interface QuestionGuide {
  getLessonQuiz(lesson: Lesson, context: Pick<PracticeViewServices, 'scenarios' | 'learning'>): LessonQuiz;
  /** Returns a button for the lesson section that explains a question, with the section's path in the web app. */
  findSectionLink(
    question: Question,
    context: Pick<PracticeViewServices, 'scenarios' | 'learning'>,
  ): { button: Button; path: string } | undefined;
  /** Returns the judge's finding as Markdown. */
  describeFixVerdict(
    problem: string,
    path: string,
    context: Pick<PracticeViewServices, 'workers'>,
  ): Promise<string>;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface PracticeServices extends ProcessServices {
  readonly store: PracticeStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  readonly planAdvisor: StudyPlanAdvisor;
  readonly questionGuide: QuestionGuide;
  readonly subjects: SubjectResolver;
  /** An optional language model. It gives opinions on written answers, but never grades them. */
  readonly model?: LanguageModel;
}

/** What this feature's handlers receive: the request and the services. */
export type PracticeContext = RequestContext & PracticeServices;

/** What `views/` receives: the same, without any method that writes. */
export type PracticeViewServices = ReadOnly<PracticeServices>;
export type PracticeViewContext = ReadOnly<PracticeContext>;
export type PracticeViewStore = ReadOnlyStore<PracticeStore>;
