/**
 * Plants study records in their older shapes, and reads what their owners see. `older-study-records.json` is what
 * `readMembers` returned for these rows when version 6.0 (776dc3681) ran it, on both engines.
 */
import { openStore } from '../../../src/app/store/index.ts';
import { loadExposure } from '../../../src/features/season/index.ts';
import { TestGroup } from '../group/index.ts';
import { createUsedDatabase, query } from './used-database.ts';

/** Ana and Ben are learners 1 and 2 in both. The `candidate` finished the `interview`. */
export const FIXTURES = {
  played: {
    platform: 'slack',
    startsAt: '2026-12-21T17:10:59Z',
    interviewDate: '2027-01-07',
    candidate: 'Lea',
    interview: 6,
    problem: 'autocomplete',
  },
  'played-6.0': {
    platform: 'discord',
    startsAt: '2027-01-05T10:13:00Z',
    interviewDate: '2027-01-22',
    candidate: 'Cem',
    interview: 1,
    problem: 'url-shortener',
  },
} as const;

export type Fixture = keyof typeof FIXTURES;

const ENDPOINTS = [
  'progress/overview',
  'plan/today',
  'plan/all',
  'plan/list',
  'assess/exam',
  'assess/design',
  'assess/progress',
];

const TUTORIALS = ['1-tables', '2-conditions', '3-transactions', '4-background-work', '5-sizes'];

/** Each is the chance of guessing, the response, and the kind if the item has one. */
const EXAM_ITEMS = [
  [0.25, { kind: 'choice', option: 7 }],
  [1 / 6, { kind: 'choice', option: 7 }],
  [0.5, { kind: 'multi', options: [7] }],
  [0, { kind: 'number', value: 2.5, text: '2.5\0' }],
  [0.25, { kind: 'none' }],
  [1 / 14, { kind: 'none' }],
  [0, { kind: 'none' }],
  [1 / 6, { kind: 'none' }, 'choice'],
] as const;

const quote = (value: unknown): string => `'${JSON.stringify(value)}'`;

function listStatements(fixture: Fixture): string[] {
  const { platform, startsAt, interviewDate, candidate, interview, problem } = FIXTURES[fixture];
  const at = Date.parse(startsAt) - 20 * 86_400_000;
  const verdict = { verdict: 'accepted', judgeVersion: 1, test: null, passedTests: [], components: [] };
  const solveTutorials = (learner: number, count: number) =>
    TUTORIALS.slice(0, count).map(
      (
        name,
        index,
      ) => `insert into design_submissions (learner, problem, "followUp", event, at, "isAccepted", text, verdict)
        values (${learner}, 'tutorial-${name}', 0, '${learner} ${name}', ${at + index}, 1, 'api: service', ${quote(verdict)})`,
    );
  const items = EXAM_ITEMS.map(([guessing, response, kind], index) => ({
    ...{ id: `q${index}`, instanceId: `q${index}`, topic: 'aws', level: 3, kind, wordCount: 9, at },
    ...{ difficulty: 0.1, difficultyStdDev: 0.7, guessing, answer: { response, right: index < 3, at } },
  }));
  return [
    // The candidate's interview names its problem by a former ID, and their own interview date has passed.
    `update interviews set state = replace(state, '"problem":"${problem}"', '"problem":"search-suggestions"') where id = ${interview}`,
    `update interview_attendance set "seenProblem" = 'search-suggestions' where round = '${interview}'`,
    `update learners set "interviewDate" = '2026-12-01' where name = '${candidate}'`,
    // No day has times, and the log has nothing for one of Ben's.
    'update activity set "firstAnswerAt" = null, "lastAnswerAt" = null',
    `insert into activity (learner, day, answers, "right", points) values (2, '2026-11-02', 1, 0, 0)`,
    // Ben has a date without a goal. Postgres can't parse his focus as JSON, but 5.0 had no focus.
    `update learners set "interviewDate" = '${interviewDate}',
      preferences = ${quote({ interviewLevel: 5, ...(fixture === 'played-6.0' && { focus: 'Say "goal": \0' }) })} where id = 2`,
    // Ben solved all five tutorials of version 1.0, and Ana two.
    ...solveTutorials(2, 5),
    ...solveTutorials(1, 2),
    // Ben failed an exam that has no account and few kinds, and passed a design exam that has no task.
    `insert into exam_attempts (learner, scope, at, "endedAt", items) values (2, '${platform}:T1', ${at}, ${at}, ${quote(items)})`,
    `insert into exam_design_submissions (learner, at, text, seed, passed) values (2, ${at}, 'api: 4 boxes', 9, 1)`,
  ];
}

/** Opens a used database with the planted rows, which upgrades it, and reads three of its members. */
export async function readMembers(engine: string, fixture: Fixture) {
  const { platform, startsAt, candidate } = FIXTURES[fixture];
  const { url } = await createUsedDatabase(engine, fixture);
  await query(url, ...listStatements(fixture));
  const group = await TestGroup.open({ store: await openStore(url), platform, startsAt });
  const members: Record<string, object> = {};
  for (const name of ['Ana', 'Ben', candidate]) {
    const member = group.join(name);
    const learner = (await group.store.learners.find(member.user))!;
    // The export comes first, because viewing a plan saves the day's list.
    const exported = await group.store.learners.exportData(learner.id);
    const exposure = await loadExposure({ learner }, group.services, group.now);
    const shown: Record<string, unknown> = {
      seenProblems: [...(await exposure.listSeenProblems())],
      reviewLoad: await group.services.learning.getReviewLoad(learner, group.now),
    };
    for (const endpoint of ENDPOINTS) shown[endpoint] = await member.callEndpoint(endpoint, {});
    const { problems } = await member.callEndpoint<{ problems: { id: string; attempts: number }[] }>(
      'mock/problems',
      {},
    );
    shown.attempts = problems.flatMap(({ id, attempts }) => (attempts > 0 ? `${id} ${attempts}` : []));
    members[name] = { exported, shown };
  }
  return JSON.parse(JSON.stringify(members));
}
