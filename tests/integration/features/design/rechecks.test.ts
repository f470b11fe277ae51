/** What learners are told about the solutions that version 1 of the judge accepted. The judge is real. */
import { requireDefined } from '@quorum/util';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { MCP_USER } from '../../../../adapters/mcp/decode.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import { JobTimeoutError, WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
import {
  ASYNC_REPLICA_DESIGN,
  createVersion1Solution,
} from '../../../support/database/version-1-solutions.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../../support/judge/judged-designs.ts';
import { connectMcpClient, getResultText } from '../../../support/platforms/mcp-client.ts';

let group: TestGroup;
let ana: Member;
let judgedCount: number;
/** How far the clock moves while a design is judged. */
let judgingMs: number;
beforeEach(async () => {
  [judgedCount, judgingMs] = [0, 0];
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
  const run = group.workers.run.bind(group.workers);
  vi.spyOn(group.workers, 'run').mockImplementation((job, input) => {
    if (job.name === judgeJob.name) [judgedCount, group.now] = [judgedCount + 1, group.now + judgingMs];
    return run(job, input);
  });
});

let savedCount = 0;
async function saveSolution(text = ASYNC_REPLICA_DESIGN, overrides = {}): Promise<void> {
  const solution = { ...createVersion1Solution(text), ...overrides };
  await group.store.designSubmissions.save(await ana.getLearnerId(), `old ${savedCount++}`, solution);
}
const readListLine = async () => /`payments`: (.*)/.exec(await ana.run('/design submit'))?.[1];
const NOTICE =
  /no longer passes\. The problem stays solved.*Rejected by the Races test.*Step 5:.*where it goes wrong.*Sequence diagram/s;

it('says that a solution no longer passes, and why, until another design does', async () => {
  await saveSolution();
  expect(await readListLine()).toBe('**Solved** · No longer passes');
  expect(await ana.run('/design submit payments')).toMatch(NOTICE);
  expect(ana.replyText).toContain('Status: Solved');
  expect(await ana.press('Submissions')).toContain('1. Accepted · No longer passes');
  expect(await ana.choose('Open a submission', '1')).toMatch(NOTICE);
  expect(await ana.run('/design submit payments:follow-up')).toContain('Status: Not started');
  expect(judgedCount).toBe(1);

  await ana.run(`/design submit payments\n${LOST_CHARGE_DESIGN}`);
  expect(await readListLine()).toBe('**Solved** · No longer passes');
  await ana.run(`/design submit payments\n${RIGHT_DESIGN}`);
  expect(await readListLine()).toBe('**Solved**');
  expect(await ana.run('/design submit payments')).not.toMatch(/no longer passes/i);
  expect(judgedCount).toBe(3);
});

it('judges only the latest solution, and keeps it however many attempts follow', async () => {
  await saveSolution();
  await saveSolution(RIGHT_DESIGN);
  const { verdict } = createVersion1Solution();
  for (let i = 0; i < 60; i++)
    await saveSolution(LOST_CHARGE_DESIGN, { verdict: { ...verdict, verdict: 'rejected' } });
  expect([await readListLine(), await readListLine()]).toEqual(['**Solved**', '**Solved**']);
  expect(judgedCount).toBe(1);
});

it('says nothing about a solution that the judge can’t decide, and doesn’t try again', async () => {
  await saveSolution();
  group.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await readListLine()).toBe('**Solved**');
  expect(await ana.run('/design submit payments')).not.toMatch(/no longer passes/i);
  expect(judgedCount).toBe(1);
});

it('counts a text that the notation no longer allows as failing', { tags: 'slow' }, async () => {
  await saveSolution(RIGHT_DESIGN.replace('insert into', 'upsert into'));
  expect(await ana.run('/design submit payments')).toMatch(/no longer passes.*Line 4: /s);
});

it('still lists the problems if the queue is full or a problem is gone, and tries again later', async () => {
  await saveSolution();
  await saveSolution(RIGHT_DESIGN, { problem: 'removed-problem' });
  vi.mocked(group.workers.run).mockRejectedValueOnce(new WorkerQueueFullError());
  expect(await readListLine()).toBe('**Solved** · Not yet checked by the new judge');
  expect(await readListLine()).toBe('**Solved** · No longer passes');
});

it('leaves the other solutions to the next request after a slow one', async () => {
  await saveSolution(ASYNC_REPLICA_DESIGN, { followUp: 1 });
  await saveSolution(RIGHT_DESIGN);
  judgingMs = 10_000;
  expect(await readListLine()).toBe('**Solved** (follow-up: Solved · Not yet checked by the new judge)');
  expect(await readListLine()).toBe('**Solved** (follow-up: Solved · No longer passes)');
});

it('tells an AI assistant', async () => {
  const { adapter, call } = await connectMcpClient(group.bot);
  onTestFinished(adapter.close);
  await call('design_submit');
  const { id } = requireDefined(await group.store.learners.find(MCP_USER), 'the assistant’s user');
  await group.store.designSubmissions.save(id, 'old', createVersion1Solution());
  expect(getResultText(await call('design_submit'))).toMatch(/`payments`: .*Solved.* No longer passes/);
  expect(getResultText(await call('design_submit', { problem: 'payments' }))).toMatch(NOTICE);
});

it('exports and erases the later verdict', async () => {
  await saveSolution();
  await readListLine();
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toMatch(/"recheck".*"rejected"/s);
  const { id } = await ana.loadLearner();
  await group.store.learners.erase(id);
  expect(await group.store.designSubmissions.listSolutions(id)).toEqual([]);
});
