import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { getProblemCatalog, MODEL_ANSWER_SECTIONS } from '../../../../src/content/problems/index.ts';
import { findListedDesign } from '../../../../src/content/problems/judged.ts';
import { requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getProblem, startMockInterview } from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const problem = getProblem('web-crawler');

let site: TestApp;
let ana: TestUser;
let ben: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
  ben = new TestUser(() => site, 'Ben');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

it('shows every page of the model answer, with its figures and the verdicts of its options', {
  tags: 'slow',
}, async () => {
  expect(await ana.runCommand('/mock problems')).toContain(`${problem.title} \`${problem.id}\``);
  await ana.runCommand(`/mock problems ${problem.aliases[0]}`);
  const pages = Object.values(problem.modelAnswer).flat();
  for (const [i, { figure, designPath }] of pages.entries()) {
    if (i > 0) await ana.press(ana.buttons.find(({ label }) => label.startsWith('Next: '))!.label);
    expect(ana.replyText).toContain(`page ${i + 1} of ${pages.length}`);
    expect(ana.replyText).not.toMatch(/sandbox example|<!--|\]\(\S+\.(?:svg|design)\)|^\|/m);
    if (figure)
      expect(ana.reply!.blocks).toContainEqual(expect.objectContaining({ alt: figure.description }));
    if (!designPath) continue;
    expect(ana.replyText).toContain(designPath.startsWith('accepted') ? '**Accepted.**' : '**Rejected by');
    const { title } = findListedDesign(problem.id, designPath)!;
    expect(ana.form('Edit a copy').fields[0]).toMatchObject({ value: expect.stringContaining(title) });
  }
  // The copy of an accepted option doesn't count as the reader's own solution.
  const [accepted] = (await requireJudgedTarget(problem.id)).answers;
  expect(await ana.runCommand(`/design submit ${problem.id}\n${accepted!.text}`)).toContain(
    'Solved with help',
  );
});

it('counts the model answer as help only past the estimates, and warns of that first', async () => {
  const target = { problem: problem.id, followUp: 0 };
  const findView = async () =>
    site.store.designSubmissions.findLastAnswerView((await ana.learner()).id, target);
  const warning = 'Reading past the estimates counts as help';
  expect(await ana.runCommand(`/mock problems ${problem.id}`)).toContain(warning);
  expect(await ana.press('Next: Estimates')).toContain(warning);
  for (const forged of ['-1', '99', 'constructor'])
    expect(await ana.choose('Go to a section', forged)).toContain('Model answer, page 1 ');
  expect(await findView()).toBeUndefined();
  await ana.sendEvent({ kind: 'press', action: `mock:section:${problem.id}:4` });
  expect(await findView()).toBeDefined();
});

it('offers an interview instead of the judge for a problem that the judge doesn’t have', async () => {
  // Every problem that we ship has a specification, so this one stands for a problem that is still being written.
  const draft = { ...getProblem('llm-inference'), id: 'draft' };
  const find = vi.spyOn(getProblemCatalog(), 'find').mockReturnValue(draft);
  onTestFinished(() => find.mockRestore());
  const answer = await ana.runCommand('/mock problems draft');
  expect(answer).toContain('Model answer, page 1 ');
  expect(answer).not.toContain('judge');
  expect(await ana.runCommand('/design submit draft')).toContain('`/mock start draft`');
});

it('withholds the model answer only while the reader is being interviewed on that problem', async () => {
  await ana.runCommand(`/mock problems ${problem.id}`);
  const { action } = ana.button(`Next: ${MODEL_ANSWER_SECTIONS[1]}`);
  await startMockInterview(ana, problem.id);
  const refusal = 'The model answer is available once you finish';
  expect(await ana.runCommand(`/mock problems ${problem.id}`)).toContain(refusal);
  expect(await ana.sendEvent({ kind: 'press', action })).toContain(refusal);
  await ana.sendEvent({ kind: 'press', action: 'mock:reference:1' });
  expect(ana.reply?.isRejection).toBe(true);
  expect(await ana.runCommand('/mock problems chat')).toContain('Model answer, page 1');
  expect(await ben.sendEvent({ kind: 'press', action })).toContain('Model answer, page 2');
  await ana.runCommand('/mock end');
  await ana.press('My debrief');
  expect(await ana.press('Model answer')).toContain('Model answer, page 1');
});
