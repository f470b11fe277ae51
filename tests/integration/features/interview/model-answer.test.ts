import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { findListedDesign } from '../../../../src/content/problems/judged.ts';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { getProblem, startMockInterview } from '../../../support/app/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { GUEST_PLATFORMS, press, run } from '../../../support/platforms/guest-bot.ts';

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
    expect(ana.replyText).toContain(designPath.startsWith('accepted') ? '**Accepted.**' : '**Rejected');
    const { title } = findListedDesign(problem.id, designPath)!;
    expect(ana.form('Edit a copy').fields[0]).toMatchObject({ value: expect.stringContaining(title) });
  }
});

it.for(GUEST_PLATFORMS)('turns the pages in place on %s', { tags: 'slow' }, async ([, start]) => {
  const { member } = await start(site.services);
  const first = await run(member, '/mock problems chat', /page 1 of/);
  const second = await press(member, first, 'Next: Requirements', /page 2 of/);
  expect(second).toMatchObject({ id: first.id, private: true });
});

it('records a look at the solution, but not at the requirements and estimates', async () => {
  const [opening] = problem.modelAnswer.Summary[0]!.above.split('\n');
  const listViewed = async () => site.store.designSubmissions.listViewedProblems((await ana.learner()).id);
  // Menus that are already posted name the requirements as section 0, and are confirmed.
  const action = `mock:section:${problem.id}:::confirmed`;
  expect(await ana.sendEvent({ kind: 'choose', action, values: ['0'] })).toContain(': Requirements');
  expect(await ana.press('Sketch it first')).not.toContain(opening);
  await ana.press('Requirements');
  await ana.press('Next: Estimates');
  for (const forged of ['-1', '99', 'constructor'])
    expect(await ana.choose('Go to a section', forged)).toContain(': Requirements');
  expect(await listViewed()).toEqual([]);
  expect(await ana.press('Read the summary')).toContain(opening);
  expect(await listViewed()).toEqual([problem.id]);
});

it('offers an interview instead of the judge for a problem that the judge doesn’t have', async () => {
  // Every problem that we ship has a specification, so this one stands for a problem that is still being written.
  const draft = { ...getProblem('llm-inference'), id: 'draft' };
  const find = vi.spyOn(getProblemCatalog(), 'find').mockReturnValue(draft);
  onTestFinished(() => find.mockRestore());
  const answer = await ana.runCommand('/mock problems draft');
  expect(answer).toContain('Model answer, page 1');
  expect(answer).not.toMatch(/judge/);
  expect(await ana.runCommand('/design submit draft')).toContain('`/mock start draft`');
});

it('withholds the model answer only while the reader is being interviewed on that problem', async () => {
  await ana.runCommand(`/mock problems ${problem.id}`);
  const { action } = ana.button('Next: Requirements');
  await startMockInterview(ana, problem.id);
  const refusal = 'You’re being interviewed on this problem';
  expect(await ana.runCommand(`/mock problems ${problem.id}`)).toContain(refusal);
  expect(await ana.sendEvent({ kind: 'press', action })).toContain(refusal);
  for (const name of ['sketch', 'compare-sketch', 'sketch-points', 'sketched', 'test-sketch'])
    expect(await ana.sendEvent({ kind: 'press', action: `mock:${name}:${problem.id}` })).toContain(refusal);
  await ana.sendEvent({ kind: 'press', action: 'mock:reference:1' });
  expect(ana.reply?.isRejection).toBe(true);
  expect(await ana.runCommand('/mock problems chat')).toContain('Model answer, page 1');
  expect(await ben.sendEvent({ kind: 'press', action })).toContain('Model answer, page 2');
  await ana.runCommand('/mock end');
  await ana.press('My debrief');
  await ana.press('Details');
  expect(await ana.press('Model answer')).toContain('Model answer, page 1');
});

it('pays for a sketch once, and brings back what it missed, including the hard part', async () => {
  const { design, deepDives } = getProblem('url-shortener').rubric.agenda;
  const tick = (values: string[]) =>
    ana.sendEvent({ kind: 'choose', action: 'mock:sketched:url-shortener', values });
  expect(await ana.sendEvent({ kind: 'press', action: 'mock:sketch:url-shortener' })).toContain(
    '3. How do you count 10,000 clicks',
  );
  await ana.sendEvent({ kind: 'press', action: 'mock:sketch-points:url-shortener' });
  const { id } = await ana.learner();
  const listDue = async () =>
    (await site.store.cards.listDue(id, site.services.now())).map(({ question }) => question);
  const all = [design, deepDives.codes!, deepDives['click-counts']!].flatMap(({ points }) => points);
  expect(await tick(all.slice(0, -1))).toMatch(/10 points.*come back.*\[Continue\]/s);
  expect(await listDue()).toEqual(['dive/url-shortener/click-counts']);
  const log = await site.store.answers.listByLearner(id);
  expect(await tick(all.slice(0, -1))).not.toContain('earned');
  expect(await site.store.answers.listByLearner(id)).toEqual(log);
  expect(await tick(all)).not.toContain('come back');
  expect(await listDue()).toEqual([]);
});

it('takes a sketch from its notes to its ticked points, which are exported and erased', async () => {
  await ana.sendEvent({ kind: 'press', action: 'mock:answers' });
  expect(await ana.sendEvent({ kind: 'choose', action: 'mock:sketch::0', values: ['chat'] })).toContain(
    'ten minutes',
  );
  await ana.fill('Write notes', { notes: 'Store first, then push.' });
  expect(ana.form('Edit notes').fields[0]?.value).toBe('Store first, then push.');
  const { action } = ana.button('Read the answer');
  expect(await ana.sendEvent({ kind: 'press', action: 'mock:sketched:chat' })).toContain('answer first');
  expect(await ana.sendEvent({ kind: 'press', action })).toContain(': Summary');
  expect(ana.button('Check my sketch').style).toBe('primary');
  await ana.press('Full answer');
  expect(await ana.press('Next: Estimates')).toContain(': Estimates');
  expect(await ana.press('Previous')).toContain(': Requirements');
  expect(await ana.press('Check my sketch')).toContain('Store first, then push.');
  const pointId = getProblem('chat').rubric.agenda.design.points[0]!;
  const values = [pointId, pointId, 'forged'];
  expect(await ana.sendEvent({ kind: 'choose', action: 'mock:sketched:chat', values })).toContain(
    'You had 1 of',
  );
  expect(await ana.press('Model answers')).toContain(`✓ ${getProblem('chat').title}`);
  expect(await ben.runCommand('/mock problems')).not.toContain('✓');

  const { id } = await ana.learner();
  const { learners, sketches, drafts } = site.store;
  const exported = await learners.exportData(id);
  expect(exported.sketches).toMatchObject([{ problem: 'chat', pointIds: [pointId] }]);
  expect(JSON.stringify(exported.drafts)).toContain('Store first, then push.');
  await learners.erase(id);
  expect([await sketches.listByLearner(id), await drafts.listVersions(id, 'sketch/chat')]).toEqual([[], []]);
});
