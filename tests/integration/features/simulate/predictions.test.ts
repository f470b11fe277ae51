import { describe, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { buildExamItemPool } from '../../../../src/features/exam/rules/items.ts';
import type { PlanApi, UnitCard, WholePlan } from '../../../../src/features/plan/api.ts';
import { allScenarios, fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, play } from '../../../support/group/steps.ts';

const unit = listUnits()[0]!;
const prediction = fullBank.getPrediction(unit.simulation)!;
const twin = fullBank.getTwin(prediction.id)!;

/** Returns the shares of the first unit's Simulation and Questions marks. */
async function loadShares(member: Member) {
  const { marks } = await member.callEndpoint<UnitCard>('plan/card', { unitId: unit.id });
  return [marks[0]!.share, marks[2]!.share];
}

const findLastImage = ({ messages }: Member) =>
  messages.at(-1)!.blocks.find((block) => block.kind === 'image');

/** Returns everything that the key moments showed. */
async function stepToEnd(member: Member): Promise<string> {
  let shown = '';
  do shown += await member.press('Key moment ⏭');
  while (member.buttons.some(({ label, disabled }) => label === 'Key moment ⏭' && !disabled));
  return shown;
}

describe('a story', () => {
  it.each([
    ['timeout-retry', 'storm', /backoff/],
    ['lock', 'lease-expired-in-pause', /renews/],
  ])('asks a guess about %s before it names a cure', async (scenarioId, preset, change) => {
    const ana = (await TestGroup.open()).join('Ana');
    const { contrast, takeaway } = allScenarios.get(scenarioId).stories![preset]!;
    const before = [
      await ana.run(`/simulate ${scenarioId}`),
      await stepToEnd(ana),
      await ana.press('What if…?'),
    ];
    expect(before.join()).not.toContain(contrast.label);
    expect(before.join()).not.toContain('Takeaway');
    expect(before.at(-1)).toMatch(change);
    await answerQuestion(ana, false);
    expect(findLastImage(ana)?.alt).toMatch(/The top run.*The bottom run/s);
    expect(await ana.press('Takeaway')).toContain(takeaway);
    expect(await ana.choose('Change one thing', contrast.label)).toContain(contrast.tradeOff);
  });

  it('earns its marks with a wrong answer, and then asks the twin', async () => {
    const group = await TestGroup.open();
    const ana = group.join('Ana');
    await play(ana, '/simulate cache', 'What if…?');
    expect(findLastImage(ana)?.alt).not.toContain(allScenarios.get('cache').stories!.stampede!.why);
    expect(await loadShares(ana)).toEqual([0, 0]);
    await answerQuestion(ana, false);
    expect(await loadShares(ana)).toEqual([1, 0.2]);
    expect(await ana.press('Details')).toMatch(/Read: Stopping a stampede.*Report/s);
    expect(await ana.fill('Say it in two sentences', { answer: 'A lease.' })).toContain(
      prediction.strongAnswer,
    );
    expect(await play(ana, '/simulate cache', 'What if…?')).toContain(twin.prompt);
    await group.advance({ days: 1 });
    expect(await ana.run('/review')).toContain(twin.prompt);
  });

  it('can be skipped, which records nothing and doesn’t lead back to it', async () => {
    const ana = (await TestGroup.open()).join('Ana');
    expect(await play(ana, '/season', 'Simulation', 'What if…?', 'Skip')).toContain('Takeaway');
    expect(await ana.press('Continue')).toContain('Next: Read');
    expect(await loadShares(ana)).toEqual([0, 0]);
  });

  it.each(['cache seed=9', 'cache stale-set'])('offers a contrast instead for %s', async (request) => {
    const ana = (await TestGroup.open()).join('Ana');
    expect(await ana.run(`/simulate ${request}`)).toContain('[With a lease]');
    expect(await stepToEnd(ana)).toContain('Takeaway');
  });

  it('keeps the question and its verdict in a Slack channel', async () => {
    const ana = (await TestGroup.open({ platform: 'slack' })).join('Ana');
    await play(ana, '/simulate cache', 'What if…?');
    expect(findLastImage(ana)).toBeUndefined();
    expect(await answerQuestion(ana)).toContain('Coalescing runs 4 queries');
    expect(findLastImage(ana)).toBeUndefined();
    expect(await ana.press('See both runs')).toContain('Trade-off');
  });
});

it('is asked by a season on Thursday, and by no story or plan before then', async () => {
  const group = await TestGroup.open();
  const [mia, ben] = [group.join('Mia', { isManager: true }), group.join('Ben')];
  await ben.run('/simulate cache');
  await mia.run('/setup');
  await mia.submit({ at: '09:00', timezone: 'UTC' });
  await mia.run('/settings timezone=UTC');
  await mia.callEndpoint('plan/save', { interviewDate: '2027-06-01', level: 3, hoursPerWeek: 6 });
  const findTask = async () =>
    (await mia.callEndpoint<WholePlan>('plan/all')).weeks
      .flat()
      .flatMap(({ open }) => open)
      .find(({ key }) => key === `simulation_${unit.id}`);

  expect(await ben.press('What if…?')).not.toContain(prediction.prompt);
  expect(await mia.run('/simulate cache')).toContain('[With a lease]');
  expect(await mia.callEndpoint('simulate/predict', unit.simulation)).toEqual({
    notice: expect.stringContaining('saving this prediction'),
  });
  expect(await findTask()).toBeUndefined();
  expect(await mia.run('/season')).toMatch(/Simulation:.* still to be posted/);

  await group.advance({ days: 2, hours: 2 });
  const messageCount = ben.messages.filter(({ channelRef }) => !channelRef.thread).length;
  await group.advance({ days: 1 });
  const [post, ...others] = ben.messages.filter(({ channelRef }) => !channelRef.thread).slice(messageCount);
  expect(others).toEqual([]);
  expect(toPlainText(post!.blocks)).toContain(prediction.prompt);
  expect(post!.blocks.map(({ kind }) => kind)).toContain('image');
  expect(mia.findControl('Interview each other').message.messageId).toBe(post!.messageId);
  expect(await findTask()).toBeDefined();
  expect(await play(mia, '/season', 'Simulation')).toContain(prediction.prompt);
  await answerPost(mia, false);
  expect(findLastImage(mia)?.alt).toContain('The bottom run');
  expect(await loadShares(mia)).toEqual([1, 0.2]);

  await group.advance({ days: 1 });
  expect(await play(ben, '/season', 'Simulation', 'What if…?')).toContain(prediction.prompt);
});

describe('the Simulation task on Thursday', () => {
  async function reachThursday() {
    const group = await TestGroup.open();
    const mia = group.join('Mia', { isManager: true });
    await mia.run('/setup');
    await mia.submit({ at: '09:00', timezone: 'UTC' });
    await group.advance({ days: 3, hours: 2 });
    return mia;
  }

  it('opens the group’s post from a direct message, which on Discord belongs to no server', async () => {
    const mia = (await reachThursday()).openDirectMessages();
    expect(await play(mia, '/season', 'Simulation')).toContain(prediction.prompt);
    await answerPost(mia);
    expect(await loadShares(mia)).toEqual([1, 0.2]);
  });

  it('isn’t suggested once a pause has closed the post', async () => {
    const mia = await reachThursday();
    await mia.run('/daily pause 2027-03-20');
    await mia.group.advance({ days: 2 });
    const { task } = await mia.callEndpoint<PlanApi['plan/next']['output']>('plan/next');
    expect(task?.title).toMatch(/^Read/);
    expect(await mia.run('/season')).toContain('Caching, to play in the channel');
  });
});

it('stays out of the exam', async () => {
  const pool = buildExamItemPool((await TestGroup.open()).services.learning);
  expect(pool.filter(({ id }) => fullBank.get(id)?.outcomes)).toEqual([]);
});

it('stays out of the search, which would quote its answer', { tags: ['slow'] }, async () => {
  const ana = (await TestGroup.open()).join('Ana').openDirectMessages();
  expect(await ana.say(prediction.prompt)).not.toContain(prediction.prompt.slice(0, 40));
});
