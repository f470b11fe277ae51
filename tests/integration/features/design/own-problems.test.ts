import { parseProblem } from '@quorum/judge/problem-text';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import type { DesignApi } from '../../../../src/features/design/api.ts';
import { removeSpoilers } from '../../../../src/features/design/browser.ts';
import { judgeJob, readProblemJob } from '../../../../src/features/design/jobs.ts';
import { WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
import { readMarkdown } from '../../../support/app/typed-text.ts';
import { FakeWorkers } from '../../../support/app/workers.ts';
import { waitForIdleStores } from '../../../support/database/engine.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, eraseData, play, startInterview } from '../../../support/group/steps.ts';
import { RIGHT_DESIGN } from '../../../support/judge/judged-designs.ts';
import {
  findOwnProblemId,
  LOCKER_PROBLEM,
  LOCKER_RULES,
  RIGHT_LOCKER_DESIGN,
  WRONG_LOCKER_DESIGN,
} from '../../../support/judge/own-problems.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana', { isManager: true });
  ben = group.join('Ben');
});
afterEach(waitForIdleStores);

async function call<Name extends keyof DesignApi>(
  member: Member,
  endpoint: Name,
  input: DesignApi[Name]['input'],
) {
  return member.callEndpoint<DesignApi[Name]['output']>(endpoint, input);
}

const attempt = async (member: Member, input: string | object) =>
  toPlainText((await member.forge(input))!.blocks);
const save = (text: string, id?: string) => call(ana, 'design/save-problem', { id, text });
const submit = async (problem: string, text = RIGHT_LOCKER_DESIGN, member = ana) =>
  (await call(member, 'design/submit', { problem, followUp: 0, text })).submission;
const exportData = async () => group.store.learners.exportData(await ana.getLearnerId());

async function createProvenProblem(text = LOCKER_PROBLEM): Promise<string> {
  const { id } = await save(text);
  expect((await submit(id)).verdict).toMatchObject({ verdict: 'accepted', errors: [] });
  return id;
}

it('is proven only while its text is one that accepted a design', async () => {
  const { id, state } = await save(LOCKER_PROBLEM);
  expect(state).toBe('unproven');
  await submit(id, WRONG_LOCKER_DESIGN);
  await expect(call(ana, 'design/audit-problem', { id })).rejects.toThrow('unproven');
  const accepted = await submit(id);
  const target = { problem: id, followUp: 0 };
  expect(await call(ana, 'design/problem', target)).toMatchObject({
    own: { isProven: true, version: accepted.problemVersion },
  });
  expect((await save(LOCKER_RULES, id)).state).toBe('unproven');
  expect(await save('nonsense', id)).toMatchObject({
    state: 'invalid',
    text: 'nonsense',
    title: 'Marzipan lockers',
  });
  await expect(submit(id)).rejects.toThrow('has errors');
  expect((await save(LOCKER_PROBLEM.trim(), id)).state).toBe('proven');
});

it('keeps a text that the pool could not read, and reads it when it is next opened', async () => {
  group.workers.stub(readProblemJob, () => Promise.reject(new WorkerQueueFullError()));
  const { id, errors } = await save(LOCKER_PROBLEM);
  expect(errors[0]?.message).toContain('too many requests');
  group.workers.stub(readProblemJob, (text) => new FakeWorkers().run(readProblemJob, text));
  expect(await call(ana, 'design/own-problem', { id })).toMatchObject({ state: 'unproven', errors: [] });
});

it('keeps a text with characters that a database may refuse', async () => {
  const { id } = await save('problem "a\0b\ud800"');
  expect(await call(ana, 'design/own-problem', { id })).toMatchObject({
    state: 'invalid',
    text: expect.stringContaining('problem "a'),
  });
  await expect(call(ana, 'design/own-problem', { id: 'own-\0' })).rejects.toThrow('isn’t yours');
});

it('opens a follow-up at once, and judges its changed load', async () => {
  const { id } = await save(
    `${LOCKER_PROBLEM}follow-up rush: "Everyone comes at once."\nload 1 million/s of rent`,
  );
  expect(await ana.run(`/design submit ${id}:follow-up-rush\n${RIGHT_LOCKER_DESIGN}`)).toContain(
    'Rejected by the Capacity test',
  );
  expect(await attempt(ana, `/design submit ${id}:follow-up-2`)).toContain('no such follow-up');
});

it('does not let a form overwrite an edit from the web app', async () => {
  const id = findOwnProblemId(await ana.run(`/design problem\n${LOCKER_PROBLEM}`));
  const inBrowser = await ana.openBrowser();
  await ana.press('Edit problem');
  await call(inBrowser, 'design/save-problem', { id, text: LOCKER_RULES });
  await expect(ana.submit({ problem: '# Mine' })).rejects.toThrow(/changed somewhere else.*# Mine/s);
  expect((await call(ana, 'design/own-problem', { id })).text).toBe(LOCKER_RULES);
});

it('shows a warning on Accepted as one line, with its steps a press away', async () => {
  const { id } = await save(LOCKER_PROBLEM);
  const { verdict } = await submit(id);
  const warning = {
    kind: 'several-faults',
    headline: 'It is rare.',
    trace: [{ text: 'It crashes twice.' }],
  } as const;
  group.workers.stub(judgeJob, () => ({ ...verdict, warnings: [warning] }));
  const reply = await ana.run(`/design submit ${id}\n${RIGHT_LOCKER_DESIGN}# Again`);
  expect(reply).toMatch(/Accepted.*Warning:.* It is rare\./s);
  expect(reply).not.toContain('It crashes twice.');
  expect(await ana.press('Details')).toContain('1. It crashes twice.');
});

it('never counts toward progress, a plan, points or a certificate [AUTH-13]', {
  tags: 'slow',
}, async () => {
  await ana.run('/settings interview=2027-02-01');
  async function readProgress() {
    const replies = [];
    for (const line of [
      '/design submit',
      '/progress',
      '/plan',
      '/plan all',
      '/leaderboard',
      '/assess status',
    ])
      replies.push(await ana.run(line));
    return replies;
  }
  // Any new design keeps the streak, so the day must already count.
  await earnPoints(ana);
  await readProgress();
  const before = await readProgress();
  await submit(await createProvenProblem(), WRONG_LOCKER_DESIGN);
  expect(await readProgress()).toEqual(before);
  const { designSubmissions } = group.store;
  const learner = await ana.getLearnerId();
  for (const query of ['listProgress', 'listAccepted', 'listSolutions', 'listUnaccepted'] as const)
    expect(await designSubmissions[query](learner, 0, 10), query).toEqual([]);
});

it('treats another member’s problem like one that does not exist [AUTH-12]', async () => {
  const id = await createProvenProblem();
  await ana.run(`/design problem ${id}`);
  const before = await exportData();
  const admin = group.join('Root', { isManager: true });
  const input = { id, problem: id, followUp: 0, text: 'mine', traffic: 1, killed: [], index: 0 };
  for (const name of [
    'own-problem',
    'save-problem',
    'delete-problem',
    'audit-problem',
    'problem',
    'submit',
    'stress',
    'hint',
    'answer',
  ] as const)
    await expect(call(admin, `design/${name}`, input), name).rejects.toThrow(
      'isn’t yours or no longer exists',
    );
  for (const name of ['own', 'compose', 'download', 'audit', 'delete', 'brief', 'write', 'history']) {
    const press = { kind: 'press', action: `design:${name}:${id}` };
    expect(group.bot.getAckMode(admin.createEvent(press)).type).toBe('reply');
    expect(await attempt(admin, press), name).toContain('isn’t yours or no longer exists');
  }
  expect(await call(admin, 'design/own-problems', {})).toEqual({ problems: [] });
  await expect(call(ana, 'design/dispute', { id: 1, note: '' })).rejects.toThrow('private');
  expect(await exportData()).toEqual(before);
});

it('is available during an interview', async () => {
  const { id } = await save(LOCKER_PROBLEM);
  await startInterview(ana, 'payments');
  await expect(submit(id)).resolves.toHaveProperty('verdict');
});

it('is exported, and deleted with its submissions and drafts', async () => {
  const { id } = await save(LOCKER_PROBLEM);
  await ana.run(`/design submit ${id}\n${WRONG_LOCKER_DESIGN}`);
  expect(await exportData()).toMatchObject({
    ownProblems: [{ text: LOCKER_PROBLEM }],
    drafts: [{}],
    designSubmissions: [{}],
  });
  await play(ana, `/design problem ${id}`, /^Delete/, /^Delete/);
  expect(JSON.stringify(await exportData())).not.toContain('locker');
});

it('offers valid templates without spoilers', { tags: 'slow' }, async () => {
  const spoilers = '\n# Spoiler\nhint "Spoiler"\ndeep dive "Spoiler":\n\n  "Spoiler"\n';
  expect(
    removeSpoilers(`${LOCKER_RULES}${spoilers}load 100/s of rent\n# Spoiler\nfollow-up x\nload 1/s of rent`),
  ).toBe(LOCKER_PROBLEM);
  for (const { id, text } of (await call(ana, 'design/templates', {})).templates) {
    const { problem, errors } = parseProblem(text);
    expect(errors, id).toEqual([]);
    const { hints, followUps = [], deepDives = [] } = problem!.specification;
    expect([...hints, ...followUps, ...deepDives], id).toEqual([]);
  }
});

it('starts a problem from a built-in one', async () => {
  await ana.run('/design problem');
  await ana.choose('Start from a template', 'payments');
  expect(await ana.fill('Edit a copy')).toMatch(/Payment.*Unproven/is);
});

it('offers no audit for a built-in text problem', async () => {
  const reply = await ana.run(`/design submit payments\n${RIGHT_DESIGN}`);
  expect(reply).toContain('Accepted');
  expect(reply).not.toContain('Audit');
});

it('is shared by passing on its text, and the copy outlives its author’s data', async () => {
  const { text } = await call(ana, 'design/own-problem', { id: await createProvenProblem() });
  const id = findOwnProblemId(await ben.run(`/design problem\n${text}`));
  await eraseData(ana);
  expect((await submit(id, RIGHT_LOCKER_DESIGN, ben)).verdict.verdict).toBe('accepted');
  expect(await group.store.answers.listByLearner(await ben.getLearnerId())).toEqual([]);
});

it('shows a problem’s sentences as they were typed', async () => {
  const { id } = await save(LOCKER_PROBLEM.replace(/marzipan/gi, '3*4*5 _big_'));
  const verdict = await ana.run(`/design submit ${id}\n${WRONG_LOCKER_DESIGN}`);
  for (const shown of [verdict, await ana.run(`/design submit ${id}`)])
    expect(readMarkdown(shown)).toContain('one 3*4*5 _big_ renter');
});

it('lets no tag from a problem into a message [INPUT-4]', async () => {
  const { id } = await save(LOCKER_PROBLEM.replace(/marzipan/gi, '*a* {channel:1} {time:1} `/help`'));
  const verdict = await ana.run(`/design submit ${id}\n${WRONG_LOCKER_DESIGN}`);
  expect(verdict).toContain('\\*a\\*');
  for (const shown of [verdict, await ana.run(`/design submit ${id}`)]) {
    expect(readMarkdown(shown)).toContain('{channel:1} {time:1}');
    expect(shown).not.toMatch(/#1|1970|^-.*`\/help/m);
  }
});
