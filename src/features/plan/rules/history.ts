/** What a learner has done, from which everything in this folder is derived. `views/history.ts` loads it. */

import type { ScenarioRegistry } from '@quorum/sim';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import type { QuestionBank } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import type { Lesson } from '../../course/index.ts';
import type { DesignSubmission } from '../../design/index.ts';
import type { buildStoryInventory } from '../../interview/index.ts';
import type { AnswerSummary } from '../../practice/index.ts';
import type { Exposure } from '../../season/index.ts';

type Log<Row> = readonly Readonly<Row & { at: number }>[];

/** Times are in epoch milliseconds, and days are the learner's local dates, as `YYYY-MM-DD`. */
export interface StudyHistory {
  readonly scenarios: ScenarioRegistry;
  readonly learning: { readonly bank: QuestionBank };
  readonly learner: Learner;
  readonly level: InterviewLevel;
  readonly skippedKeys: ReadonlySet<string>;
  readonly now: number;
  readonly today: string;
  readonly lastActiveAt: number;
  toDay(at: number): string;

  readonly exposure: Omit<Exposure, `list${string}`>;
  /** Whether the request comes from a group without a season, so that `exposure.season` is another group's. */
  readonly isSeasonElsewhere: boolean;
  /** The season's latest post, if that asked a prediction. It may have closed. */
  readonly predictionPost?: { readonly id: number; readonly closesAt?: number };

  readonly readPages: Log<{ lesson: string; page: string }>;
  findReadingTime(lessonId: string, pageId: string): number | undefined;
  readonly answers: readonly AnswerSummary[];
  /** By question. The log has a twin's answer under the ID of its pair. */
  readonly firstAnswers: ReadonlyMap<string, AnswerSummary>;
  /** The first answers to generated and retired questions, which no lesson lists, by their lesson. */
  readonly unlistedAnswers: ReadonlyMap<Lesson | undefined, readonly AnswerSummary[]>;
  readonly hiddenQuestionIds: ReadonlySet<string>;
  readonly hasPassedExam: boolean;

  readonly seenProblems: ReadonlyMap<string, number>;
  readonly viewedAnswerIds: readonly string[];
  readonly sketches: Log<{ problem: string; retickedAt: number | null; pointIds: readonly string[] }>;
  readonly acceptedDesigns: Log<{ problem: string; followUp: number }>;
  readonly unacceptedDesigns: readonly DesignSubmission[];
  readonly exerciseAttempts: Log<{ exercise: string; verdict: string }>;
  readonly finishedPuzzles: Log<{ id: string }>;
  readonly puzzlePlays: readonly {
    readonly puzzle: string;
    readonly score: { readonly isCalled: boolean; readonly movesOverPar: number | null } | null;
  }[];

  /** The interviews that counted. */
  readonly interviews: Log<{
    problem: string | null;
    role: string;
    unitId: string | null;
    isAmazonRound: boolean;
  }>;
  /** The interviews in which the learner told stories. */
  readonly storyRounds: Log<unknown>;
  readonly savedStories: Parameters<typeof buildStoryInventory>[0];
  readonly behavioralRounds: Parameters<typeof buildStoryInventory>[1];
}
