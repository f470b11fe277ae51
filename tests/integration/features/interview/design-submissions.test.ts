/** Tests the design section, in which the candidate submits to the judge. */

import { readFileSync } from 'node:fs';
import { createBrief, createStarter } from '@quorum/judge/notation';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import design from '../../../../src/features/design/commands/index.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import {
  getListedDesign,
  getRequirement,
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  startTeamInterview,
  VAGUE_ANSWER,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const PROBLEM_ID = 'payments';
const brief = createBrief((await loadJudgedProblem(PROBLEM_ID))!.specification);
const ACCEPTED = await getListedDesign(PROBLEM_ID, 'accepted');
const REJECTED = await getListedDesign(PROBLEM_ID, 'rejected');

async function startAtDesign(problemId = PROBLEM_ID): Promise<string> {
  await startMockInterview(ana, problemId);
  return skipToTopic(ana, 'design');
}

const getDesignButton = () =>
  ana.buttons.find(({ label }) => /^(Write it down|Edit design)$/.test(label))!.label;
const handIn = (text: string, next = 'submit') => ana.fill(getDesignButton(), { text, next: [next] });
async function enterDesign(text: string, next = 'submit'): Promise<string> {
  await handIn(text, next);
  return ana.replyText.includes('I have your design') ? ana.press('Done') : ana.replyText;
}
const readFormText = () => ana.form(getDesignButton()).fields[0]?.value;

async function openDebrief(): Promise<string> {
  await ana.runCommand('/mock end');
  return ana.press('My debrief');
}

it('gives the brief and the starter in the Design section, on request, and not before', async () => {
  await startMockInterview(ana, PROBLEM_ID);
  const { id } = await loadOwnInterview(ana);
  const opening = ana.reply;
  expect(await ana.sendEvent({ kind: 'press', action: `mock:brief:${id}` })).toContain('no design brief');
  const early = { kind: 'submit', action: `mock:drawn:${id}`, fields: { text: ACCEPTED } } as const;
  expect(await ana.sendEvent(early)).toContain('from the Design section');
  ana.reply = opening;
  expect(await skipToTopic(ana, 'design')).not.toContain(brief.always[0]);
  expect(readFormText()).toBe(createStarter(brief));
  await ana.press('More');
  expect(await ana.press('Design brief')).toContain(brief.always[0]);
  expect(ana.replyText).not.toContain('Clocks differ');
  expect(await ana.press('Details')).toMatch(/Clocks differ.*on buy:/s);
  expect(ana.replyText).not.toMatch(/out of scope|not tested/i);
});

it('checks the text without submitting it, names the first bug, and marks the repaired problem as solved', {
  tags: 'slow',
}, async () => {
  await startAtDesign();
  const mistaken = `${ACCEPTED}\n  frobnicate payments`;
  expect(await enterDesign(mistaken)).toMatch(/Line \d+: /);
  expect(readFormText()).toBe(mistaken);
  expect(await enterDesign(REJECTED, 'check')).toContain('hasn’t been submitted');
  expect((await loadOwnInterview(ana)).state.design.submissions).toEqual([]);

  expect(await enterDesign(REJECTED)).toMatch(/Rejected by the \w+ test/);
  expect(await writeInThread(ana, `Here is my fix.\n\`\`\`\n${ACCEPTED}\`\`\``)).toMatch(/Accepted/);
  expect((await loadOwnInterview(ana)).state.topic).toBe('design');
  const verdictReply = await ana.press('Design and verdict');
  expect(verdictReply).toContain('Headroom');
  expect(verdictReply).not.toMatch(/Next question|listed design/);
  expect(await openDebrief()).toMatch(
    /earlier design was rejected for this bug: \*\*Dual write.*last design was accepted/s,
  );
  expect(await site.store.designSubmissions.listProgress((await ana.learner()).id)).toMatchObject([
    { problem: PROBLEM_ID, status: 'solved' },
  ]);
});

it('applies the advised sizes with one press, unless the design has changed since', {
  tags: 'slow',
}, async () => {
  await startAtDesign();
  await enterDesign(`api: service, 5000 instances\n${ACCEPTED}`);
  const { action } = ana.button('Apply the sizes');
  expect(await ana.press('Apply the sizes')).toContain('Accepted');
  await handIn(REJECTED, 'check');
  expect(await ana.sendEvent({ kind: 'press', action })).toContain('for an earlier design');
});

it('asks about a counterexample before it shows the trace, and answers a question meanwhile', async () => {
  await startAtDesign();
  const challenge = await handIn(REJECTED);
  const { verdict } = (await site.store.designSubmissions.get(1, 1))!;
  expect(challenge).toContain(verdict.requirement);
  const { question, answer } = getRequirement(PROBLEM_ID);
  await ana.press('More');
  expect(await ana.fill('Ask', { question })).toContain(answer);
  for (const shown of [
    challenge,
    ana.replyText,
    await writeInThread(ana, 'What instance size did you assume?'),
    await ana.runCommand('/mock status'),
    await ana.sendEvent({ kind: 'press', action: 'mock:verdict:1' }),
  ])
    for (const secret of ['Rejected', verdict.summary!.happened]) expect(shown).not.toContain(secret);
  expect(await writeInThread(ana, VAGUE_ANSWER)).not.toContain(verdict.summary!.happened);
  expect(await writeInThread(ana, 'done')).toContain(verdict.summary!.happened);
  expect((await loadOwnInterview(ana)).state.topic).toBe('design');
});

it('puts a bug first in the debrief, even if the interview ends before its trace', async () => {
  await startAtDesign();
  await writeInThread(ana, 'Not sure.');
  await handIn(REJECTED);
  expect(await openDebrief()).toMatch(/was rejected.*Practice next:\W*Repair/s);
});

/** Handles the last event again, as if the process had died before it stored the reply. */
const recoverLastEvent = async () =>
  toPlainText((await site.bot.handle({ ...ana.lastEvent!, crashedAttemptCount: 1 }))?.blocks ?? []);

it('gives the same replies after a crash, without revealing a held verdict', async () => {
  await startAtDesign();

  expect(await handIn(`${ACCEPTED}\n  frobnicate payments`)).toBe(await recoverLastEvent());
  expect(await handIn(REJECTED)).toBe(await recoverLastEvent());
  expect(await ana.press('Done')).toBe(await recoverLastEvent());
  expect((await loadOwnInterview(ana)).state.design.submissions).toHaveLength(1);
});

it('exports a held verdict once it is shown, and the agenda and assessments at the end', async () => {
  const exportData = async () =>
    JSON.stringify(await site.store.learners.exportData((await ana.learner()).id));
  await startAtDesign();
  await handIn(REJECTED);
  expect(await exportData()).not.toMatch(/counterexample|"rejected"|deepDives|discussions|"estimates"/);
  await ana.press('Done');
  expect(await exportData()).toContain('counterexample');
  await ana.runCommand('/mock end');
  expect(await exportData()).toContain('deepDives');
});

it('submits a design once if the process dies while saving it', async () => {
  await startAtDesign();
  vi.spyOn(site.store.designSubmissions, 'save').mockRejectedValueOnce(new Error('The process died.'));
  await handIn(ACCEPTED);
  expect(site.errors.splice(0)).toHaveLength(1);
  await recoverLastEvent();
  const { state } = await loadOwnInterview(ana);
  expect(state.design.submissions).toHaveLength(1);
});

it('fits a size that the candidate never gave, but not a stated one, and not in written practice', {
  tags: 'slow',
}, async () => {
  const unsized = readFileSync(
    new URL('../../../fixtures/translations/promo-codes-unsized.design', import.meta.url),
    'utf8',
  );
  await startAtDesign('promo-codes');
  expect(await enterDesign(unsized)).toMatch(/Accepted.*fitted the sizes.*standby, \d+ vCPUs/s);
  expect((await site.store.designSubmissions.get(1, 1))?.text).toMatch(/standby, \d+ vCPUs/);
  expect(readFormText()).not.toContain('vCPUs');
  expect(await enterDesign(unsized.replace('standby', 'standby, 2 vCPUs'))).toContain(
    'Rejected by the Capacity',
  );
  await ana.runCommand('/mock end');
  expect(await ana.runCommand(`/design submit promo-codes\n${unsized}`)).toContain(
    'Rejected by the Capacity',
  );
});

it('reports the sizing of a problem that is never accepted', async () => {
  await startAtDesign('key-value-store');
  await handIn(await getListedDesign('key-value-store', 'sized'));
  const { verdict } = (await site.store.designSubmissions.get(1, 1))!;
  expect(await openDebrief()).toContain(verdict.headline);
  expect(ana.replyText).not.toContain('✗');
});

it('says in the debrief that a design was not judged', async () => {
  await startAtDesign();
  site.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await enterDesign(ACCEPTED)).toContain('Not judged');
  expect(await openDebrief()).toContain('no verdict');
});

it('marks a disputed verdict in the debrief, and saves it for the operator', async () => {
  await startAtDesign();
  await enterDesign(REJECTED);
  await ana.press('Design and verdict');
  await ana.fill('Dispute', { note: 'This cannot happen.' });
  expect(await openDebrief()).toContain('disputed');
  expect(await site.store.designSubmissions.listDisputed()).toMatchObject([{ text: REJECTED }]);
});

it('withholds the problem’s brief, hints, answer and practice verdicts until the interview ends', {
  tags: 'slow',
}, async () => {
  const attempts = [
    () => ana.runCommand(`/design submit ${PROBLEM_ID}`),
    () => ana.runCommand(`/design submit ${PROBLEM_ID}\n${REJECTED}`),
    () => ana.sendEvent({ kind: 'press', action: `design:hint:${PROBLEM_ID}::0` }),
    () => ana.sendEvent({ kind: 'press', action: `design:answer:${PROBLEM_ID}::confirmed` }),
    () =>
      ana.sendEvent({ kind: 'submit', action: `design:write:${PROBLEM_ID}`, fields: { design: REJECTED } }),
  ];
  await startAtDesign();
  await writeInThread(ana, 'pause');
  for (const attempt of attempts) expect(await attempt()).toContain('being interviewed');
  await ana.runCommand('/mock end');
  for (const attempt of attempts)
    expect(await attempt()).toMatch(/Estimates|Status:|Rejected by|Hint 1|: answer/);
});

it('shows the brief and the verdict to everyone in a pair interview', async () => {
  const ben = new TestUser(() => site, 'Ben');
  await startTeamInterview(ana, PROBLEM_ID, ben);
  expect(await skipToTopic(ana, 'design')).not.toContain(brief.always[0]);
  ben.reply = ana.reply;
  expect(await ben.press('Design brief')).toContain(brief.always[0]);
  await enterDesign('on nothing at all:');
  expect(ana.reply?.private).toBe(true);
  await handIn(REJECTED);
  expect(await ana.press('Show result')).toContain('Rejected by');
  ben.reply = ana.reply;
  const verdict = await ben.press('Design and verdict');
  expect(verdict).toContain('Rejected by');
  expect(verdict).not.toContain('[Dispute]');
});
