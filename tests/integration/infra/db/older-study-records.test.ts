// @module-tag slow

/** Upgrades study records in their older shapes, and compares what their owners see and export with version 6.0. */
import { beforeEach, describe, expect, it } from 'vitest';
import recorded from '../../../fixtures/upgrade/older-study-records.json' with { type: 'json' };
import { FIXTURES, readMembers } from '../../../support/database/older-study-records.ts';
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';

type Row = Record<string, unknown>;

interface Exported {
  learners: [{ preferences: Row }];
  activity: Row[];
  reviews: { day: string; at: number; undoneAt: number | null }[];
  attendance: [Row];
  interviews: [{ state: Row }];
  examAttempts: [{ account: Row; items: Row[] }];
  writtenAnswers?: Row[];
  designSubmissions?: Row[];
  archivedTexts?: unknown;
}

type Members = Record<string, { exported: Exported; shown: Record<string, Row> }>;

const BENS_EXAM_KINDS = ['choice', 'choice', 'multi', 'number', 'choice', 'multi', 'number', 'choice'];

/** The days ahead aren't stored, and a plan that is behind chooses their work by today's rules. */
const omitDaysAhead = (shown: object) =>
  JSON.parse(JSON.stringify(shown), (key, value) => {
    if (key === 'footnote') return undefined;
    return key === 'weeks' && Array.isArray(value)
      ? value.flat().filter((day) => day.isToday || day.completed.length > 0)
      : value;
  });

describe.each(['SQLite', 'Postgres'])('older study records on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  it.each([
    ['played', { startedOn: '2026-12-17', percent: 3 }],
    ['played-6.0', { startedOn: '2027-01-01', percent: 6 }],
  ] as const)('in %s differ from 6.0 only in the values that were filled in', async (fixture, plan) => {
    const { platform, candidate } = FIXTURES[fixture];
    const expected = structuredClone(recorded[fixture]) as unknown as Members;
    const [ana, ben] = [expected.Ana!.exported, expected.Ben!.exported];

    // A problem has its current ID.
    expected[candidate]!.exported.interviews[0].state.problem = 'autocomplete';
    expected[candidate]!.exported.attendance[0].seenProblem = 'autocomplete';

    // A day has the times of its answers, or else noon.
    for (const { exported } of Object.values(expected))
      for (const row of exported.activity) {
        const answers = exported.reviews.filter(({ day, undoneAt }) => day === row.day && !undoneAt);
        const times = answers.length > 0 ? answers.map(({ at }) => at) : [Date.parse(`${row.day}T12:00Z`)];
        Object.assign(row, { firstAnswerAt: Math.min(...times), lastAnswerAt: Math.max(...times) });
      }

    // A date that is still ahead has a goal, so progress is measured against the plan.
    Object.assign(ben.learners[0].preferences, {
      goal: { level: 5, hoursPerWeek: 6, startedOn: plan.startedOn },
      maxDailyReviews: 40,
    });
    Object.assign(expected.Ben!.shown['progress/overview']!, {
      percent: plan.percent,
      caption: 'of your plan',
    });

    // Those who began with five tutorials keep that number.
    for (const { learners } of [ana, ben]) learners[0].preferences.tutorialCount = 5;

    // An exam attempt has an account, and each of its questions a kind.
    ana.examAttempts[0].account = { platform, workspaceId: 'T1', id: 'Ana' };
    ben.examAttempts[0].account = { platform, workspaceId: 'T1', id: 'Ben' };
    for (const item of ana.examAttempts[0].items) item.kind = 'number';
    for (const [index, item] of ben.examAttempts[0].items.entries()) item.kind = BENS_EXAM_KINDS[index];

    // Other migrations since 6.0 add these.
    for (const exported of [ana, ben]) {
      for (const answer of exported.writtenAnswers ?? []) answer.refusal = null;
      for (const submission of exported.designSubmissions ?? []) submission.translation = null;
      if (fixture === 'played') exported.archivedTexts = expect.any(Array);
    }

    const members = await readMembers(engine, fixture);
    for (const one of [members, expected].flatMap(Object.values)) one.shown = omitDaysAhead(one.shown);
    expect(members).toEqual(expected);
  });
});
