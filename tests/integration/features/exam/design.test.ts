import { DAY_MS } from '@quorum/util';
import { sql } from 'drizzle-orm';
import { beforeEach, expect, it } from 'vitest';
import { examBudgetJob, examJudgeJob } from '../../../../src/features/exam/jobs.ts';
import { chooseVariantIndex, DESIGN_VARIANTS } from '../../../../src/features/exam/rules/design/variants.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { DESIGN_EXAM_DRAFT_NAME } from '../../../../src/lib/drafts.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { resolveTestDatabaseUrl } from '../../../support/database/engine.ts';
import { createTask, setInstances, solveVariant } from '../../../support/exam/design-exam.ts';
import { openExamGroup } from '../../../support/exam/examinees.ts';
import type { Member, TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';

// The judge's outputs for this variant are recorded.
const random = () => 47.5 / DESIGN_VARIANTS.length;
const getIndex = (attemptIndex: number): number =>
  chooseVariantIndex(attemptIndex > 0 ? getIndex(attemptIndex - 1) : undefined, random);
const getVariant = (attemptIndex: number) => DESIGN_VARIANTS[getIndex(attemptIndex)]!;

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openExamGroup({ random, isOnDisk: true });
  // The real pool caches this job too.
  group.workers.stub(
    examBudgetJob,
    ({ votesPerSecond }) =>
      createTask(DESIGN_VARIANTS.find((one) => one.votesPerSecond === votesPerSecond)!).monthlyBudget,
  );
  ana = group.join('Ana');
});

const beginDesignExam = (member: Member) => play(member, '/assess design', 'Start design exam');
const submit = (design: string) => ana.fill(/^(Write|Edit) design$/, { design });

it('grades one design per attempt, and gives a new task a day after a failure', {
  tags: 'slow',
}, async () => {
  const task = await beginDesignExam(ana);
  expect(task).toContain(`budget is $${createTask(getVariant(0)).monthlyBudget.toLocaleString('en-US')}`);
  const solution = solveVariant(getVariant(0));
  const firstTask = ana.findControl('Write design');
  const racy = solution.replace(' and counted = 0', '');
  expect(await submit(racy)).toMatch(
    /Design exam: not passed\nRejected: wrong answer.*new task after 2026-03-03/s,
  );
  expect(await ana.fill(firstTask, { design: racy })).toContain('Design exam: not passed');
  await expect(ana.fill(firstTask, { design: solution })).rejects.toThrow('That attempt has ended');
  expect(await ana.run('/assess design')).toContain('Design exam: not passed');

  group.now += DAY_MS;
  expect(await beginDesignExam(ana)).not.toBe(task);
  await expect(ana.fill(firstTask, { design: solution })).rejects.toThrow('That attempt has ended');
  await ana.run('/assess design');
  expect(await ana.fill('Edit design', { design: solveVariant(getVariant(1)) })).toContain(
    'Design exam: passed',
  );
  expect(await ana.run('/assess')).toContain('✓ Pass the design exam');
});

it('returns the starter, a notation mistake and a design that times out ungraded', {
  tags: 'slow',
}, async () => {
  await beginDesignExam(ana);
  expect(await ana.fill('Write design', {})).toMatch(/Rejected by the Paths test.*didn’t use up/s);
  expect(await submit('users -> api')).toMatch(/the text has mistakes.*didn’t use up/s);
  const solution = solveVariant(getVariant(0));
  expect(await submit(solution.replace(/api: .*/, ''))).toMatch(
    /size every service yourself.*didn’t use up/s,
  );
  group.workers.stub(examJudgeJob, () => Promise.reject(new JobTimeoutError(1000)));
  for (let i = 0; i < 3; i++) expect(await submit(solution)).toMatch(/ran out of time.*didn’t use up/s);
  expect(await ana.run('/assess design')).toContain('Speeds and prices');
  const { examUngradedDesigns } = await group.store.learners.exportData(await ana.getLearnerId());
  expect(examUngradedDesigns).toHaveLength(6);
  expect(examUngradedDesigns).toContainEqual(expect.objectContaining({ text: 'users -> api' }));
});

it('allows only two guesses at the sizes with a design that the judge cannot decide, and reveals no figures', {
  tags: 'slow',
}, async () => {
  await beginDesignExam(ana);
  // The table holds more than a copy, so the judge can't derive its hit rate.
  const withHandWrittenCache = setInstances(solveVariant(getVariant(0)), 2).replace(
    /on total:.*/s,
    `memory: redis, 1 replica
table copies in memory, key (act)
on total:
  select n, fills from copies where act = :act
  if found: return :n
  select n from totals where act = :act else return 0
  insert into copies (:act, :n, fills = :fills + 1) ttl 2 s on conflict do nothing
  return :n`,
  );
  expect(await submit(withHandWrittenCache)).toContain('can happen 1 more time');
  expect(ana.replyText).not.toMatch(/cores|utilization/);
  expect(await submit(withHandWrittenCache)).toContain('If that happens again, it counts as not passed');
  expect(await submit(withHandWrittenCache)).toContain('Design exam: not passed');
  expect((await group.store.learners.exportData(await ana.getLearnerId())).examUngradedDesigns).toHaveLength(
    2,
  );
});

it.each([
  ['fallen', 1, undefined],
  ['risen', undefined, 1],
])(
  'keeps an open task, and keeps it passable, after prices have %s',
  async (_name, budgetNow, budgetThen) => {
    const { monthlyBudget } = createTask(getVariant(0));
    group.workers.stub(examBudgetJob, () => budgetThen ?? monthlyBudget);
    const task = await beginDesignExam(ana);
    group.workers.stub(examBudgetJob, () => budgetNow ?? monthlyBudget);
    expect(await ana.run('/assess design')).toBe(task);
    expect(await submit(solveVariant(getVariant(0)))).toContain('Design exam: passed');
  },
);

it.each([
  ['pass', 1, /Design exam: passed/],
  ['failure', 0, /not passed\nYou can try again with a new task after 2026-03-03/],
])(
  'honors the %s from before the judge graded the exam',
  { tags: 'slow' },
  async (_name, passed, expected) => {
    const learner = await ana.getLearnerId();
    const earlier = await openDatabase(await resolveTestDatabaseUrl(group.databaseUrl), async () => {});
    await earlier.write((db) =>
      db.execute(sql`insert into exam_design_submissions (learner, at, text, seed, passed)
      values (${learner}, ${group.now}, 'buyers -> shop', 123456, ${passed})`),
    );
    await earlier.close();
    expect(await ana.run('/assess design')).toMatch(expected);
    expect((await ana.run('/assess')).includes('✓ Pass the design exam')).toBe(passed === 1);
  },
);

it('starts and locks nothing until the learner presses Start, and then draws a random task', async () => {
  const id = await ana.getLearnerId();
  group.workers.stub(examBudgetJob, () => 1000);
  expect(await ana.run('/assess design')).not.toContain('Speeds and prices');
  expect(await group.store.exams.listDesignAttempts(id)).toEqual([]);
  expect(await group.store.exams.isTakingExam(id, group.now)).toBe(false);
  const task = await ana.press('Start design exam');
  expect(await group.store.exams.isTakingExam(id, group.now)).toBe(true);
  Object.assign(group.services, { random: () => 0 });
  expect(await ana.forgePress('assess:begin-design')).toBe(task);
  expect(await beginDesignExam(group.join('Ben'))).toContain('1,000');
});

it('keeps an open task that an earlier version chose by the learner’s ID', async () => {
  await group.store.exams.startDesignAttempt({
    learner: await ana.getLearnerId(),
    at: group.now,
    task: createTask(getVariant(0)),
    seed: 47,
  });
  Object.assign(group.services, { random: () => 0 });
  expect(await ana.run('/assess design')).toContain('4,290');
  expect(await submit(solveVariant(getVariant(0)))).toContain('Design exam: passed');
});

it('takes no design from an assistant', async () => {
  const assistant = group.join('Ben', {}, { platform: 'mcp' });
  await expect(assistant.run('/assess design')).rejects.toThrow('takes no design from an assistant');
  const submission = { kind: 'submit', action: 'assess:solve:0', fields: { design: 'db: postgres' } };
  expectRejection(await assistant.forge(submission), 'takes no design from an assistant');
  expect(
    await group.store.drafts.listVersions(await assistant.getLearnerId(), DESIGN_EXAM_DRAFT_NAME),
  ).toEqual([]);
});
