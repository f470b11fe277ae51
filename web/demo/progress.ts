/** Keeps the visitor's progress in the browser. Whatever is damaged counts as missing, and the rest is still used. */

import { TEST_NAMES, WARNING_KINDS } from '@quorum/judge/verdict';
import * as z from 'zod/mini';
import type { DesignSubmission, JudgeTarget } from '../../src/features/design/api.ts';
import { formatFollowUpSlug } from '../../src/lib/drafts.ts';
import { showToast } from '../components/Toasts.tsx';
import { listStoredKeys, readStoredText, writeStoredText } from '../lib/storage.ts';

function read<Value>(key: string, schema: z.ZodMiniType<Value>): Value | undefined {
  try {
    return schema.parse(JSON.parse(readStoredText(`progress/${key}`) ?? ''));
  } catch {
    return undefined;
  }
}

const write = (key: string, value: unknown): boolean =>
  writeStoredText(`progress/${key}`, JSON.stringify(value));

const warnOfUnsavedProgress = () =>
  showToast(
    'This browser’s storage is full or turned off, so new progress lasts only until you reload or leave.',
  );

const optionalText = z.optional(z.string());
const testName = z.enum(TEST_NAMES);

const stepSchema = z.object({
  text: z.string(),
  line: z.optional(z.int()),
  shortText: optionalText,
  cause: optionalText,
  isDecisive: z.optional(z.boolean()),
  isImplied: z.optional(z.boolean()),
  values: optionalText,
  event: z.optional(
    z.object({
      kind: z.enum(['request', 'reply', 'read', 'write', 'send', 'delivery', 'call', 'fault', 'time']),
      from: optionalText,
      to: optionalText,
      label: z.string(),
      client: optionalText,
      hasFailed: z.optional(z.boolean()),
    }),
  ),
  changes: z.optional(
    z.array(
      z.object({
        table: z.string(),
        id: z.number(),
        row: z.nullable(z.record(z.string(), z.string())),
        pending: z.optional(z.enum(['write', 'delete'])),
      }),
    ),
  ),
});

const verdictSchema = z.looseObject({
  verdict: z.enum(['accepted', 'rejected', 'not-judged']),
  judgeVersion: z.int(),
  test: z.nullable(testName),
  passedTests: z.array(testName),
  headline: z.string(),
  requirement: z.nullable(z.string()),
  summary: z.optional(
    z.object({
      expected: optionalText,
      happened: z.string(),
      story: z.string(),
      conditions: z.string(),
      clients: optionalText,
      isWrongAnswer: z.boolean(),
    }),
  ),
  counterexample: z.array(stepSchema),
  foldedSteps: z.optional(
    z.array(
      z.object({ text: z.string(), shortText: optionalText, line: z.optional(z.int()), after: z.int() }),
    ),
  ),
  errors: z.array(z.object({ line: z.int(), message: z.string() })),
  monthlyCost: z.nullable(z.number()),
  headroom: z.nullable(z.looseObject({ factor: z.number(), limitedBy: z.string() })),
  components: z.array(
    z.object({
      name: z.string(),
      description: z.string(),
      monthlyCost: z.number(),
      utilization: z.nullable(z.number()),
      billedUse: optionalText,
    }),
  ),
  notJudged: z.array(z.string()),
  bounds: z.optional(
    z.nullable(
      z.object({
        scenarios: z.int(),
        states: z.int(),
        clients: z.int(),
        faults: z.int(),
        pauseSeconds: z.number(),
        horizonSeconds: z.number(),
      }),
    ),
  ),
  warnings: z.optional(
    z.array(
      z.object({
        kind: z.enum(WARNING_KINDS),
        headline: z.string(),
        requirement: optionalText,
        trace: z.array(stepSchema),
      }),
    ),
  ),
});

/** The storage key says what a submission is for, so the fields that earlier versions used for that are never read. */
const submissionSchema: z.ZodMiniType<Omit<DesignSubmission, keyof JudgeTarget>> = z.object({
  id: z.int(),
  at: z.number().check(z.refine((at) => !Number.isNaN(new Date(at).getTime()))),
  text: z.string(),
  isDisputed: z.boolean(),
  verdict: verdictSchema,
  problemVersion: optionalText,
  recheck: z.optional(verdictSchema),
});

const formatTarget = ({ problem, followUp }: JudgeTarget) =>
  followUp > 0 ? `${problem}/${formatFollowUpSlug(followUp)}` : problem;

/** Returns the submissions to a problem or follow-up, most recent first. */
export const readSubmissions = (target: JudgeTarget): DesignSubmission[] =>
  (read(`submissions/${formatTarget(target)}`, z.array(z.unknown())) ?? [])
    .flatMap((stored) => submissionSchema.safeParse(stored).data ?? [])
    .map((submission) => ({ ...submission, problem: target.problem, followUp: target.followUp }));

export function writeSubmissions(target: JudgeTarget, submissions: readonly DesignSubmission[]): void {
  if (!write(`submissions/${formatTarget(target)}`, submissions)) warnOfUnsavedProgress();
}

const problemSchema = z.object({
  id: z.string(),
  title: z.string(),
  text: z.string(),
  version: z.string(),
  isValid: z.boolean(),
  updatedAt: z.number(),
});

export type StoredProblem = z.infer<typeof problemSchema>;

/** Returns the problems that the visitor wrote, most recently changed first. */
export const readOwnProblems = (): StoredProblem[] =>
  [...new Set(listStoredKeys('progress/problems/'))]
    .flatMap((key) => read(key.replace('progress/', ''), problemSchema) ?? [])
    .sort((a, b) => b.updatedAt - a.updatedAt);

export function writeOwnProblem(problem: StoredProblem): void {
  if (!write(`problems/${problem.id}`, problem)) warnOfUnsavedProgress();
}

/** Deletes a problem with its submissions and drafts, whose keys all have its id. */
export function deleteOwnProblem(id: string): void {
  for (const key of listStoredKeys('')) if (key.split('/').includes(id)) writeStoredText(key, undefined);
}

export const readSketches = () =>
  read('sketches', z.array(z.object({ problem: z.string(), pointIds: z.array(z.string()) }))) ?? [];

export function writeSketch(problem: string, pointIds: readonly string[]): void {
  const others = readSketches().filter((sketch) => sketch.problem !== problem);
  if (!write('sketches', [{ problem, pointIds }, ...others])) warnOfUnsavedProgress();
}

export const readSectionIds = (lessonId: string): string[] =>
  read(`sections/${lessonId}`, z.array(z.string())) ?? [];

let hasWarnedReader = false;

export function writeSectionIds(lessonId: string, ids: readonly string[]): void {
  // A section is recorded every few seconds, so one warning is enough.
  if (write(`sections/${lessonId}`, ids) || hasWarnedReader) return;
  hasWarnedReader = true;
  warnOfUnsavedProgress();
}

const puzzleProgressSchema = z.object({
  status: z.enum(['started', 'finished']),
  revision: z.int(),
  play: z.object({
    call: z.optional(z.int()),
    moves: z.readonly(z.array(z.int())),
    attack: z.optional(z.enum(['won', 'given up'])),
    fixes: z.readonly(z.array(z.union([z.int(), z.enum(['accepted', 'rejected'])]))),
  }),
});

export const readPuzzleProgress = (id: string) => read(`puzzles/${id}`, puzzleProgressSchema);

export const writePuzzleProgress = (id: string, progress: z.infer<typeof puzzleProgressSchema>): void =>
  void write(`puzzles/${id}`, progress);
