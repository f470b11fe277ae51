import type { Verdict } from '@quorum/judge/verdict';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { assumeFilled, defineTables } from '../../../infra/db/sql/index.ts';
import type { DesignTask } from '../rules/design/variants.ts';
import type { ExamAccount, PresentedExamItem } from '../rules/records.ts';

export const examTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, boolean, flag, index, primaryKey } = schema;

  /** Attempts at the knowledge part of the exam. */
  const examAttempts = table(
    'exam_attempts',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      scope: text().notNull(),
      at: integer().notNull(),
      endedAt: integer(),
      items: json<readonly PresentedExamItem[]>().notNull(),
      account: assumeFilled(json<ExamAccount>()),
      isUnmanaged: flag(),
      lastReachableAt: integer(),
      outageMs: integer().notNull().default(0),
      extraMs: integer().notNull().default(0),
      warned: flag(),
      voided: flag(),
      cooldownWaiver: text().$type<'outage' | 'reset'>(),
    },
    (t) => [
      index('exam_attempts_learner').on(t.learner),
      index('exam_attempts_scope').on(t.scope),
      index('exam_attempts_ended').on(t.endedAt),
    ],
  );

  /** Attempts at the design part of the exam. */
  const examDesignSubmissions = table(
    'exam_design_submissions',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      at: integer().notNull(),
      text: text().notNull(),
      seed: integer().notNull(),
      passed: boolean(),
      task: json<DesignTask>(),
      verdict: json<Verdict>(),
      undecidedCount: integer().notNull().default(0),
    },
    (t) => [index('exam_design_submissions_learner').on(t.learner)],
  );

  /** The designs that were returned ungraded, and so didn't end their attempt. Only an export reads them. */
  const examUngradedDesigns = table(
    'exam_ungraded_designs',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The key of the request that delivered it. */
      event: text().notNull(),
      at: integer().notNull(),
      text: text().notNull(),
    },
    (t) => [primaryKey(t.learner, t.event)],
  );

  /** The extra time that a workspace's administrators have granted to a learner for each attempt. */
  const examAccommodations = table(
    'exam_accommodations',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      scope: text().notNull(),
      extraMs: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.scope)],
  );

  /** Waiting periods that were running when their learner was erased. A row is deleted when its period ends. */
  const examHolds = table('exam_holds', {
    /** The SHA-256 hash of a platform account's id. */
    accountHash: text().primaryKey(),
    until: integer().notNull(),
  });

  return { examAttempts, examDesignSubmissions, examUngradedDesigns, examAccommodations, examHolds };
});
