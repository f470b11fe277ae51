/** Tests the design section, in which the candidate submits to the judge. */

import { readFileSync } from 'node:fs';
import { createBrief, createStarter } from '@quorum/judge/notation';
import { beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { loadJudgedProblem } from '../../../../src/content/problems/judged.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { getListedDesign, getRequirement, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, play, skipToTopic, startInterview } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  ana = group.join('Ana');
});

const PROBLEM_ID = 'payments';
const brief = createBrief((await loadJudgedProblem(PROBLEM_ID))!.specification);
const ACCEPTED = await getListedDesign(PROBLEM_ID, 'accepted');
const REJECTED = await getListedDesign(PROBLEM_ID, 'rejected', 'save-then-send');

async function startAtDesign(problemId = PROBLEM_ID): Promise<string> {
  await startInterview(ana, problemId);
  return skipToTopic(ana, 'design');
}

const DESIGN_BUTTON = /^(Write it down|Edit design)$/;
const handIn = (text: string, next = 'submit') => ana.fill(DESIGN_BUTTON, { text, next });
async function enterDesign(text: string, next = 'submit'): Promise<string> {
  const shown = await handIn(text, next);
  return shown.includes('I have your design') ? ana.press('Done') : shown;
}
const readFormText = () => ana.press(DESIGN_BUTTON).then(() => ana.form.fields[0]?.value);
const openDebrief = () => play(ana, '/mock end', 'My debrief');

it('opens an entered design only for its author, whoever knows its ID', async () => {
  await startAtDesign();
  const design = `${ACCEPTED}\n# Not for anyone else`;
  await handIn(design, 'check');
  expect(await readFormText()).toContain('Not for anyone else');
  const { action } = ana.findControl('Edit design');
  const ben = group.join('Ben');
  await startInterview(ben, PROBLEM_ID);
  await skipToTopic(ben, 'design');
  const own = await loadOwnInterview(ben);
  const shown = await ben.forgePress(action.replace('mock:draw:1:', `mock:draw:${own.id}:`));
  expect(shown).toContain(createStarter(brief).trim());
  await ben.press('Edit design');
  expect(ben.form.fields[0]?.value).toBe(createStarter(brief));
});

it('gives the brief and the starter in the Design section, on request, and not before', async () => {
  await startInterview(ana, PROBLEM_ID);
  expect(await ana.forgePress('mock:brief:1')).toContain('no design brief');
  const early = { kind: 'submit', action: 'mock:drawn:1', fields: { text: ACCEPTED } };
  expectRejection(await ana.forge(early), 'from the Design section');
  expect(await skipToTopic(ana, 'design')).not.toContain(brief.always[0]);
  expect(await readFormText()).toBe(createStarter(brief));
  expect(await play(ana, 'More', 'Design brief')).toContain(brief.always[0]);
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
  expect(await readFormText()).toBe(mistaken);
  expect(await enterDesign(REJECTED, 'check')).toContain('hasn’t been submitted');
  expect((await loadOwnInterview(ana)).state.design.submissions).toEqual([]);

  expect(await enterDesign(REJECTED)).toMatch(/Rejected by the \w+ test/);
  expect(await ana.say(`Here is my fix.\n\`\`\`\n${ACCEPTED}\`\`\``)).toMatch(/Accepted/);
  expect((await loadOwnInterview(ana)).state.topic).toBe('design');
  const verdictReply = await ana.press('Design and verdict');
  expect(verdictReply).toContain('Headroom');
  expect(verdictReply).not.toMatch(/Next question|listed design/);
  expect(await openDebrief()).toMatch(
    /earlier design was rejected for this bug: \*\*Dual write.*last design was accepted/s,
  );
  expect(await group.store.designSubmissions.listProgress(await ana.getLearnerId())).toMatchObject([
    { problem: PROBLEM_ID, status: 'solved' },
  ]);
});

it('applies the advised sizes with one press, unless the design has changed since', {
  tags: 'slow',
}, async () => {
  await startAtDesign();
  await enterDesign(`api: service, 5000 instances\n${ACCEPTED}`);
  const apply = ana.findControl('Apply the sizes');
  expect(await ana.press(apply)).toContain('Accepted');
  await handIn(REJECTED, 'check');
  await expect(ana.press(apply)).rejects.toThrow('for an earlier design');
});

it('asks about a counterexample before it shows the trace, and answers a question meanwhile', async () => {
  await startAtDesign();
  const challenge = await handIn(REJECTED);
  const { verdict } = (await group.store.designSubmissions.get(1, 1))!;
  expect(challenge).toContain(verdict.requirement);
  const { question, answer } = getRequirement(PROBLEM_ID);
  await ana.press('More');
  expect(await ana.fill('Ask', { question })).toContain(answer);
  await ana.say('What instance size did you assume?');
  await ana.run('/mock status');
  await ana.forgePress('mock:verdict:1');
  await ana.say(VAGUE_ANSWER);
  for (const secret of ['Rejected', verdict.summary!.happened])
    expect(ana.read().join()).not.toContain(secret);
  expect(await ana.say('done')).toContain(verdict.summary!.happened);
  expect((await loadOwnInterview(ana)).state.topic).toBe('design');
});

it('puts a bug first in the debrief, even if the interview ends before its trace', async () => {
  await startAtDesign();
  await ana.say('Not sure.');
  await handIn(REJECTED);
  expect(await openDebrief()).toMatch(/was rejected.*Practice next:\W*Repair/s);
});

/** Handles the last event again, as if the process had died before it stored the reply. */
const recoverLastEvent = async () =>
  toPlainText((await group.bot.handle({ ...ana.lastEvent!, crashedAttemptCount: 1 }))?.blocks ?? []);

it('gives the same replies after a crash, without revealing a held verdict', async () => {
  await startAtDesign();

  expect(await handIn(`${ACCEPTED}\n  frobnicate payments`)).toBe(await recoverLastEvent());
  expect(await handIn(REJECTED)).toBe(await recoverLastEvent());
  expect(await ana.press('Done')).toBe(await recoverLastEvent());
  expect((await loadOwnInterview(ana)).state.design.submissions).toHaveLength(1);
});

it('exports a held verdict once it is shown, and the agenda and assessments at the end', async () => {
  const exportData = async () =>
    JSON.stringify(await group.store.learners.exportData(await ana.getLearnerId()));
  await startAtDesign();
  await handIn(REJECTED);
  expect(await exportData()).not.toMatch(/counterexample|"rejected"|deepDives|discussions|"estimates"/);
  await ana.press('Done');
  expect(await exportData()).toContain('counterexample');
  await ana.run('/mock end');
  expect(await exportData()).toContain('deepDives');
});

it('submits a design once if the process dies while saving it', async () => {
  await startAtDesign();
  vi.spyOn(group.store.designSubmissions, 'save').mockRejectedValueOnce(new Error('The process died.'));
  await expect(handIn(ACCEPTED)).rejects.toThrow('Something went wrong');
  expect(group.errors.splice(0)).toHaveLength(1);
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
  expect((await group.store.designSubmissions.get(1, 1))?.text).toMatch(/standby, \d+ vCPUs/);
  expect(await readFormText()).not.toContain('vCPUs');
  expect(await enterDesign(unsized.replace('standby', 'standby, 2 vCPUs'))).toContain(
    'Rejected by the Capacity',
  );
  await ana.run('/mock end');
  expect(await ana.run(`/design submit promo-codes\n${unsized}`)).toContain('Rejected by the Capacity');
});

it('reports the sizing of a problem that is never accepted', async () => {
  await startAtDesign('key-value-store');
  await handIn(await getListedDesign('key-value-store', 'sized'));
  const { verdict } = (await group.store.designSubmissions.get(1, 1))!;
  expect(await openDebrief()).toContain(verdict.headline);
  expect(ana.replyText).not.toContain('✗');
});

it('says in the debrief that a design was not judged', async () => {
  await startAtDesign();
  group.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await enterDesign(ACCEPTED)).toContain('Not judged');
  expect(await openDebrief()).toContain('no verdict');
});

it('marks a disputed verdict in the debrief, and saves it for the operator', async () => {
  await startAtDesign();
  await enterDesign(REJECTED);
  await ana.press('Design and verdict');
  await ana.fill('Dispute', { note: 'This cannot happen.' });
  expect(await openDebrief()).toContain('disputed');
  expect(await group.store.designSubmissions.listDisputed()).toMatchObject([{ text: REJECTED }]);
});

it('withholds the problem’s brief, hints, answer and practice verdicts until the interview ends', {
  tags: 'slow',
}, async () => {
  const attempts = [
    `/design submit ${PROBLEM_ID}`,
    `/design submit ${PROBLEM_ID}\n${REJECTED}`,
    { kind: 'press', action: `design:hint:${PROBLEM_ID}::0` },
    { kind: 'press', action: `design:flawed:${PROBLEM_ID}` },
    { kind: 'press', action: `design:summary:${PROBLEM_ID}` },
    { kind: 'press', action: `design:answer:${PROBLEM_ID}::confirmed` },
    { kind: 'submit', action: `design:write:${PROBLEM_ID}`, fields: { design: REJECTED } },
  ];
  await startAtDesign();
  await ana.say('pause');
  for (const attempt of attempts) expectRejection(await ana.forge(attempt), 'being interviewed');
  await ana.run('/mock end');
  for (const attempt of attempts) {
    await ana.forge(attempt);
    expect(ana.replyText).toMatch(/Estimates|Status:|one flaw|Rejected|Hint 1|: answer/);
  }
});

it('shows the brief and the verdict to everyone in a pair interview', async () => {
  const ben = group.join('Ben');
  await startInterview(ana, PROBLEM_ID, ben);
  expect(await skipToTopic(ana, 'design')).not.toContain(brief.always[0]);
  expect(await ben.press('Design brief')).toContain(brief.always[0]);
  await enterDesign('on nothing at all:');
  expect(ana.reply?.private).toBe(true);
  await handIn(REJECTED);
  expect(await ana.press('Show result')).toContain('Rejected by');
  const verdict = await ben.press('Design and verdict');
  expect(verdict).toContain('Rejected by');
  expect(verdict).not.toContain('[Dispute]');
});
