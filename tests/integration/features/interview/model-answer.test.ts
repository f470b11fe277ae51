import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { findListedDesign } from '../../../../src/content/problems/judged.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { chooseOption, eraseData, play, startInterview } from '../../../support/group/steps.ts';
import { GUEST_PLATFORMS, press, run } from '../../../support/platforms/guest-bot.ts';

const problem = getProblem('web-crawler');

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const openSketch = (problemId: string) => ana.run('/mock problems').then(() => chooseOption(ana, problemId));

it('shows every page of the model answer, with its figures and the verdicts of its options', {
  tags: 'slow',
}, async () => {
  expect(await ana.run('/mock problems')).toContain(`${problem.title} \`${problem.id}\``);
  await ana.run(`/mock problems ${problem.aliases[0]}`);
  const pages = Object.values(problem.modelAnswer).flat();
  for (const [i, { figure, designPath }] of pages.entries()) {
    if (i > 0) await ana.press(/^Next: /);
    expect(ana.replyText).toContain(`page ${i + 1} of ${pages.length}`);
    expect(ana.replyText).not.toMatch(/sandbox example|<!--|\]\(\S+\.(?:svg|design)\)|^\|/m);
    if (figure)
      expect(ana.reply!.blocks).toContainEqual(expect.objectContaining({ alt: figure.description }));
    if (!designPath) continue;
    expect(ana.replyText).toContain(designPath.startsWith('accepted') ? '**Accepted.**' : '**Rejected');
    const { title } = findListedDesign(problem.id, designPath)!;
    await ana.press('Edit a copy');
    expect(ana.form.fields[0]).toMatchObject({ value: expect.stringContaining(title) });
  }
});

it.for(GUEST_PLATFORMS)('turns the pages in place on %s', { tags: 'slow' }, async ([, start]) => {
  const { member } = await start(group.services);
  const first = await run(member, '/mock problems chat', /page 1 of/);
  const second = await press(member, first, 'Next: Requirements', /page 2 of/);
  expect(second).toMatchObject({ id: first.id, private: true });
});

it('records a look at the solution, but not at the requirements and estimates', async () => {
  const [opening] = problem.modelAnswer.Summary[0]!.above.split('\n');
  const listViewed = async () => group.store.designSubmissions.listViewedProblems(await ana.getLearnerId());
  // Menus that are already posted name the requirements as section 0, and are confirmed.
  const action = `mock:section:${problem.id}:::confirmed`;
  await ana.forge({ kind: 'choose', action, values: ['0'] });
  expect(ana.replyText).toContain(': Requirements');
  expect(await ana.press('Sketch it first')).not.toContain(opening);
  await play(ana, 'Requirements', 'Next: Estimates');
  for (const forged of ['-1', '99', 'constructor']) {
    await ana.forge({ kind: 'choose', action: ana.findControl('Go to a section').action, values: [forged] });
    expect(ana.replyText).toContain(': Requirements');
  }
  expect(await listViewed()).toEqual([]);
  expect(await ana.press('Read the summary')).toContain(opening);
  expect(await listViewed()).toEqual([problem.id]);
});

it('offers an interview instead of the judge for a problem that the judge doesn’t have', async () => {
  // Every problem that we ship has a specification, so this one stands for a problem that is still being written.
  const draft = { ...getProblem('llm-inference'), id: 'draft' };
  const find = vi.spyOn(getProblemCatalog(), 'find').mockReturnValue(draft);
  onTestFinished(() => find.mockRestore());
  // A member's first reply comes with a welcome, which mentions the judge.
  const answer = await play(ana, '/mock history', '/mock problems draft');
  expect(answer).toContain('Model answer, page 1');
  expect(answer).not.toMatch(/judge/);
  await expect(ana.run('/design submit draft')).rejects.toThrow('`/mock start draft`');
});

it('withholds the model answer only while the reader is being interviewed on that problem', async () => {
  await ana.run(`/mock problems ${problem.id}`);
  const nextPage = ana.findControl('Next: Requirements');
  await startInterview(ana, problem.id);
  const refusal = 'You’re being interviewed on this problem';
  await expect(ana.run(`/mock problems ${problem.id}`)).rejects.toThrow(refusal);
  await expect(ana.press(nextPage)).rejects.toThrow(refusal);
  for (const name of ['sketch', 'compare-sketch', 'sketch-points', 'sketched', 'test-sketch'])
    expect(await ana.forgePress(`mock:${name}:${problem.id}`)).toContain(refusal);
  await ana.forgePress('mock:reference:1');
  expect(ana.reply?.isRejection).toBe(true);
  expect(await ana.run('/mock problems chat')).toContain('Model answer, page 1');
  expect(await play(ben, `/mock problems ${problem.id}`, 'Next: Requirements')).toContain(
    'Model answer, page 2',
  );
  expect(await play(ana, '/mock end', 'My debrief', 'Details', 'Model answer')).toContain(
    'Model answer, page 1',
  );
});

it('pays for a sketch once, and brings back what it missed, including the hard part', async () => {
  const { design, deepDives } = getProblem('url-shortener').rubric.agenda;
  expect(await openSketch('url-shortener')).toContain('3. How do you count 10,000 clicks');
  await play(ana, 'Read the answer', 'Check my sketch');
  const menu = ana.findControl('Tick the points that you had');
  const tick = (pointIds: string[]) => ana.choose(menu, ...pointIds);
  const id = await ana.getLearnerId();
  const listDue = async () =>
    (await group.store.cards.listDue(id, group.now)).map(({ question }) => question);
  const all = [design, deepDives.codes!, deepDives['click-counts']!].flatMap(({ points }) => points);
  expect(await tick(all.slice(0, -1))).toMatch(/10 points.*come back.*\[Continue\]/s);
  expect(await listDue()).toEqual(['dive/url-shortener/click-counts']);
  const log = await group.store.answers.listByLearner(id);
  expect(await tick(all.slice(0, -1))).not.toContain('earned');
  expect(await group.store.answers.listByLearner(id)).toEqual(log);
  expect(await tick(all)).not.toContain('come back');
  expect(await listDue()).toEqual([]);
});

it('shows a sketch’s result on a later day, and asks before another attempt takes a tick away', async () => {
  const pointIds = getProblem('chat').rubric.agenda.design.points.slice(0, 2);
  const loadResult = () => ana.callEndpoint('mock/sketches');
  await openSketch('chat');
  await play(ana, 'Read the answer', 'Check my sketch');
  const menu = ana.findControl('Tick the points that you had');
  await ana.choose(menu, ...pointIds);
  await group.advance({ days: 1 });
  expect(await loadResult()).toMatchObject({ sketches: [{ pointIds }] });
  expect(await ana.press('Check my sketch')).toMatch(/you had 2 of.*1\. ✓.*2\. ✓/s);
  expect(await ana.press('None of these')).toContain('Replace your result');
  const replaceWithNone = ana.findControl('Replace my result');
  expect(await ana.press('Keep my result')).toContain('you had 2 of');
  expect(await loadResult()).toMatchObject({ sketches: [{ pointIds }] });

  await ana.choose(menu, pointIds[1]!);
  expect(await ana.press('Replace my result')).toContain('You had 1 of');
  expect(await ana.press(replaceWithNone), 'it was about another result').toContain('Replace your result');
  expect(await loadResult()).toMatchObject({ sketches: [{ pointIds: [pointIds[1]] }] });
});

it('takes a sketch from its notes to its ticked points, which are exported and erased', async () => {
  expect(await openSketch('chat')).toContain('ten minutes');
  await ana.fill('Write notes', { notes: 'Store first, then push.' });
  await ana.press('Edit notes');
  expect(ana.form.fields[0]?.value).toBe('Store first, then push.');
  expect(await ana.forgePress('mock:sketched:chat')).toContain('answer first');
  expect(await ana.press('Read the answer')).toContain(': Summary');
  expect(ana.buttons).toContainEqual(expect.objectContaining({ label: 'Check my sketch', style: 'primary' }));
  await ana.press('Full answer');
  expect(await ana.press('Next: Estimates')).toContain(': Estimates');
  expect(await ana.press('Previous')).toContain(': Requirements');
  expect(await ana.press('Check my sketch')).toContain('Store first, then push.');
  const pointId = getProblem('chat').rubric.agenda.design.points[0]!;
  const { action } = ana.findControl('Tick the points that you had');
  await ana.forge({ kind: 'choose', action, values: [pointId, pointId, 'forged'] });
  expect(ana.replyText).toContain('You had 1 of');
  expect(await ana.press('Model answers')).toContain(`✓ ${getProblem('chat').title}`);
  expect(await ben.run('/mock problems')).not.toContain('✓');

  const id = await ana.getLearnerId();
  const { learners, sketches, drafts } = group.store;
  const exported = await learners.exportData(id);
  expect(exported.sketches).toMatchObject([{ problem: 'chat', pointIds: [pointId] }]);
  expect(JSON.stringify(exported.drafts)).toContain('Store first, then push.');
  await eraseData(ana);
  expect([await sketches.listByLearner(id), await drafts.listVersions(id, 'sketch/chat')]).toEqual([[], []]);
});
