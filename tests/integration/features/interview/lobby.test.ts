import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { FREQUENCY_SCORES, scoreFrequency } from '../../../../src/content/frequency.ts';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import { drawProblem } from '../../../../src/features/interview/flows/choose-problem.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import { getProblem, startFromLobby } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play, startInterview } from '../../../support/group/steps.ts';
import { platformStarters } from '../../../support/platforms/platforms.ts';
import type { TestChat, VisibleMessage } from '../../../support/platforms/test-chat.ts';
import { createBrowserFixture, openUserPage, sendComposerMessage } from '../../../support/web/web-driver.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
let cho: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  [ana, ben, cho] = [group.join('Ana'), group.join('Ben'), group.join('Cho')];
});

const loadSetup = async (id = 1) => (await group.store.lobbies.get(id))!.setup;
const loadState = async () => (await group.store.interviews.get(1))?.state;

it.each([
  ['quorum', []],
  ['pair', ['Ben', 'Ben']],
  ['panel', ['Ben', 'Cho']],
])('lets whoever has joined decide the format, and starts once: %s', async (kind, joiners) => {
  await ana.run('/mock start');
  for (const name of joiners) await group.join(name).press('Join');
  const [start, join] = [ana.findControl('Start'), cho.findControl('Join')];
  await ana.press(start);
  expect(await loadState()).toMatchObject({ level: 4, interviewer: { kind }, clock: { status: 'running' } });
  await expect(ana.press(start)).rejects.toThrow('already started');
  await expect(cho.press(join)).rejects.toThrow('already started');
});

it.each([
  ['U0BEN0001', '**U0BEN0001** will'],
  ['<@1> <@2> <@3>', '**3** will'],
  ['@Ben Ali', '**Ben Ali** will'],
  ['@Ben chat', '(WhatsApp)*, at the Senior SDE level.\n**Ben** will'],
  ['problem=chat level=4 @Ben', '(WhatsApp)*, at the Senior SDE level.\n**Ben** will'],
  ['behavioral ownership @Ben', '*Ownership*, at the Senior SDE level.\n**Ben** will'],
])('invites whoever is mentioned in /mock start %s', async (options, expected) => {
  for (const id of ['U0BEN0001', '1', '2', '3', 'Ben Ali']) group.join(id);
  const card = await ana.run(`/mock start ${options}`);
  expect([card[0], card]).toEqual(['@', expect.stringContaining(expected)]);
});

it.each(['format=panel', 'panel chat'])('says what replaces /mock start %s', async (options) => {
  await expect(ana.run(`/mock start ${options}`)).rejects.toThrow(inOrder('`round`', 'Whoever joins'));
});

it('offers common problems at the candidate’s level, and lets only the candidate choose', async () => {
  await ana.run('/plan');
  await ana.fill('Set up study plan', { interview: 'in 4 weeks', level: 'Senior SDE' });
  expect(await play(ana, '/mock start @Ben @Cho', 'More')).toContain('Level: Senior');
  await ana.choose(/^Level/, '3');
  const offered = new Set<string>();
  for (let i = 0; i < 4; i++) {
    await ana.press('Another problem');
    const { id, frequency } = getProblem((await loadSetup()).problem);
    expect(scoreFrequency(frequency, 3)).toBeGreaterThanOrEqual(FREQUENCY_SCORES.often);
    offered.add(id);
  }
  expect(offered.size).toBe(4);
  for (const label of ['Another problem', 'Start'])
    await expect(ben.press(ana.findControl(label))).rejects.toThrow('candidate');
  expect(await play(cho, 'More', 'Leave')).toContain('\n**Ben** will interview');
  await ana.press('Start alone');
  expect(await loadState()).toMatchObject({
    problem: (await loadSetup()).problem,
    level: 3,
    interviewer: { kind: 'quorum' },
  });
});

it('refuses Join once the lobby is full', async () => {
  await ana.run('/mock start round=behavioral');
  const join = cho.findControl('Join');
  await ben.press('Join');
  await expect(cho.press(join)).rejects.toThrow('full');
});

it('starts no timer from a button, and leaves nothing behind if it never starts', async () => {
  for (const action of ['mock:book:chat', 'mock:solo', 'mock:again:chat', 'mock:behavioral:4'])
    await ana.forgePress(action);
  expect(ana.read().filter((card) => card.includes('[Start] [Join]'))).toHaveLength(4);
  expect(await ana.run('/mock history')).toContain('haven’t taken');
  expect((await group.store.learners.exportData(await ana.getLearnerId())).lobbies).toHaveLength(4);
  const start = ana.findControl('Start');
  await group.advance({ days: 8 });
  const alone = ana.openDirectMessages();
  expect(await alone.run('/mock start')).toContain('[Start] [Propose a time]');
  await expect(ana.press(start)).rejects.toThrow('expired');
  expect(await alone.run('/mock start chat')).toContain('started a mock interview');
});

it.each([
  ['rate limiter senior', 'Senior SDE'],
  ['rate limiter at the Principal level', 'Principal'],
  ['problem=rate limiter SDE II', 'SDE II'],
  ['rate limiter senior level=3', 'SDE II'],
])('reads the level in /mock start %s', async (words, level) => {
  const card = await ana.run(`/mock start ${words}`);
  expect(card).toContain(getProblemCatalog().find('rate limiter')!.title);
  expect(card).toContain(level);
  expect(card).not.toContain('by that name');
});

async function readAnswersExcept(member: Member, ...ids: string[]) {
  for (const { id } of getProblemCatalog().problems)
    if (!ids.includes(id)) await member.callEndpoint('mock/model-answer', { problem: id });
}

it('swaps roles once, on a problem whose guide and answer the new candidate hasn’t read', async () => {
  await startInterview(ana, 'url-shortener', ben);
  await ben.say('Let’s begin.');
  await play(cho, 'More', 'Join as observer');
  await ana.run('/mock end');
  const unseen = 'stock-exchange';
  for (const member of [ben, cho]) {
    const learner = await member.getLearnerId();
    await readAnswersExcept(member, unseen, 'url-shortener');
    const scope = getWorkspaceScope(member.channelRef);
    expect((await drawProblem(learner, 3, group.services, { scope })).problem).toBe(unseen);
  }
  const swap = ben.findControl('Swap roles');
  expect(await ana.press('Swap roles')).toContain('**Ana** will interview **Ben**');
  expect(await ben.press(swap)).toContain('next turn is ready');
  expect(await ben.press('Start')).toContain(getProblem(unseen).title);
});

it('keeps the problem that a unit studies out of the swap after its second problem', async () => {
  await startInterview(ana, 'autocomplete', ben);
  await ana.run('/mock end');
  await readAnswersExcept(ben, 'stock-exchange', 'url-shortener');
  await ben.press('Swap roles');
  expect(await ben.press('Start')).toContain(getProblem('stock-exchange').title);
});

it('offers another Amazon round when roles are swapped after one', async () => {
  await startInterview(ana, 'amazon chat', ben);
  for (let story = 0; story < 2; story++) {
    await ana.say('I led a migration of our billing database.');
    await group.advance({ minutes: 5 });
    await ben.press(/^Next story|design/);
  }
  await ana.run('/mock end');
  expect(await ben.press('Swap roles')).toContain('Amazon round');
});

it.each(Object.keys(platformStarters))(
  'seats three who join within moments on %s',
  { tags: 'slow' },
  async (name) => {
    await group.restart({ messenger: () => chat.adapter });
    const chat: TestChat = await platformStarters[name]!(group.bot);
    onTestFinished(() => chat.close());
    const see = async (person: string, pattern: RegExp) => {
      const isMatch = ({ text }: VisibleMessage) => pattern.test(text);
      const found = (await chat.person(person).waitForMessages((all) => all.some(isMatch))).filter(isMatch);
      expect(found).toHaveLength(1);
      return found[0]!;
    };
    await chat.person('Ana').command('/mock start');
    const names = ['Ben', 'Cho', 'Dev'];
    const cards = await Promise.all(names.map((person) => see(person, /is setting up/)));
    await Promise.all(names.map((person, i) => chat.person(person).press(cards[i]!, 'Join')));
    await see('Ana', /((Ben|Cho|Dev).*){3}will interview/);
    await startFromLobby(chat.person('Ana'), 'Ana');
    expect((await see('Ana', /are interviewing.*This is question/s)).thread).toBeDefined();
    expect(await group.store.interviews.listParticipants(1)).toHaveLength(3);
  },
);

it('keeps the focus on Join when someone else’s join moves the button', {
  tags: ['slow', 'browser'],
}, async () => {
  await group.restart({ messenger: () => server });
  const fixture = await createBrowserFixture();
  onTestFinished(() => fixture.close());
  const server: Awaited<ReturnType<typeof fixture.serve>> = await fixture.serve(group.bot);
  onTestFinished(() => server.close());
  const openPage = (name: string) => openUserPage(fixture.browser, server.url, name);
  const [candidate, early, late] = await Promise.all([openPage('Ana'), openPage('Ben'), openPage('Cho')]);
  await sendComposerMessage(candidate, '/mock start');
  await late.getByRole('button', { name: 'Join', exact: true }).focus();
  await early.getByRole('button', { name: 'Join', exact: true }).click();
  await late.getByText('Ben will interview').waitFor();
  expect(await late.locator(':focus').textContent()).toBe('Join');
  // Two who join at the same instant are named in the order in which their pages opened.
  await group.advance({ minutes: 1 });
  await late.keyboard.press('Enter');
  await candidate.getByText('Ben and Cho will interview').waitFor();
});
