import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { FREQUENCY_SCORES, scoreFrequency } from '../../../../src/content/frequency.ts';
import { getProblemCatalog } from '../../../../src/content/problems/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { drawProblem } from '../../../../src/features/interview/lobby/choose-problem.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import type { VisibleMessage } from '../../../contracts/adapter.ts';
import { createGroupMember, type GroupMember, TestStudyGroup } from '../../../support/group.ts';
import { getProblem, startFromLobby } from '../../../support/interviews.ts';
import { platformStarters } from '../../../support/platforms.ts';
import { expectRejection } from '../../../support/replies.ts';

const [ana, ben, cho] = [createGroupMember('Ana'), createGroupMember('Ben'), createGroupMember('Cho')];
let group: TestStudyGroup;
beforeEach(async () => {
  group = await TestStudyGroup.open([mock]);
  Object.assign(group.platform, { findMember: async (id: string) => ({ id, name: id }) });
});

const press = (member: GroupMember, action: string) => group.attempt(member, { kind: 'press', action });
const loadSetup = async (id = 1) => (await group.site.store.lobbies.get(id))!.setup;
const loadState = async () => (await group.site.store.interviews.get(1))?.state;

it.each([
  ['quorum', []],
  ['pair', [ben, ben]],
  ['panel', [ben, cho]],
])('lets whoever has joined decide the format, and starts once: %s', async (kind, joiners) => {
  await group.startInterview(ana, '', ...joiners);
  expect(await loadState()).toMatchObject({ level: 3, interviewer: { kind }, clock: { status: 'running' } });
  expectRejection(await press(ana, 'mock:lobby-start:1'), 'already started');
  expectRejection(await press(cho, 'mock:lobby-join:1'), 'already started');
});

it.each([
  ['U0BEN0001', '**U0BEN0001** will'],
  ['<@1> <@2> <@3>', '**3** will'],
  ['@Ben Ali', '**Ben Ali** will'],
  ['@Ben chat', '(WhatsApp)*.\n**Ben** will'],
  ['problem=chat level=4 @Ben', '(WhatsApp)*.\n**Ben** will'],
  ['behavioral ownership @Ben', '*Ownership*.\n**Ben** will'],
])('invites whoever is mentioned in /mock start %s', async (options, expected) => {
  const card = await group.perform(ana, `/mock start ${options}`);
  expect([card[0], card]).toEqual(['@', expect.stringContaining(expected)]);
});

it.each(['format=panel', 'panel chat'])('says what replaces /mock start %s', async (options) => {
  expectRejection(await group.attempt(ana, `/mock start ${options}`), '`round`', 'Whoever joins');
});

it('offers common problems at the candidate’s level, and lets only the candidate choose', async () => {
  const goal = { level: 4, hoursPerWeek: 6, startedOn: '2026-12-01' } as const;
  await group.site.store.learners.updatePreferences(await group.getLearnerId(ana), { goal });
  expect(await group.perform(ana, '/mock start @Ben @Cho')).toContain('Level: Senior');
  await group.perform(ana, 'mock:lobby-level', { values: ['3'] });
  const offered = new Set<string>();
  for (let i = 0; i < 4; i++) {
    const { id, frequency } = getProblem((await loadSetup()).problem);
    expect(scoreFrequency(frequency, 3)).toBeGreaterThanOrEqual(FREQUENCY_SCORES.often);
    offered.add(id);
    await group.perform(ana, 'mock:lobby-problem');
  }
  expect(offered.size).toBe(4);
  for (const name of ['problem', 'start'])
    expectRejection(await press(ben, `mock:lobby-${name}:1`), 'candidate');
  expect(await group.perform(cho, 'mock:lobby-leave')).not.toContain('Cho');
  await group.perform(ana, 'mock:lobby-alone');
  expect(await loadState()).toMatchObject({
    problem: (await loadSetup()).problem,
    level: 3,
    interviewer: { kind: 'quorum' },
  });
});

it('refuses Join once the lobby is full', async () => {
  await group.perform(ana, '/mock start round=behavioral');
  await group.perform(ben, 'mock:lobby-join');
  expectRejection(await press(cho, 'mock:lobby-join:1'), 'full');
});

it('keeps a named problem when the level changes', async () => {
  await group.perform(ana, '/mock start stock-exchange');
  await group.perform(ana, 'mock:lobby-level', { values: ['4'] });
  expect(await loadSetup()).toMatchObject({ problem: 'stock-exchange', level: 4 });
});

it('starts no timer from a button, and leaves nothing behind if it never starts', async () => {
  for (const action of ['mock:book:chat', 'mock:solo', 'mock:again:chat', 'mock:behavioral:4'])
    expect(toPlainText((await press(ana, action))!.blocks)).toContain('[Start] [Join]');
  expect(await group.perform(ana, '/mock history')).toContain('haven’t taken');
  expect((await group.site.store.learners.exportData(await group.getLearnerId(ana))).lobbies).toHaveLength(4);
  group.now += 8 * 24 * 3_600_000;
  const alone = createGroupMember('Ana', {}, { channel: 'D1', isDirect: true });
  expect(await group.perform(alone, '/mock start')).toContain('[Start] [Propose a time]');
  expectRejection(await press(ana, 'mock:lobby-start:1'), 'expired');
  expect(await group.perform(alone, '/mock start chat')).toContain('started a mock interview');
});

it('swaps roles once, on a problem whose guide and answer the new candidate hasn’t read', async () => {
  await group.startInterview(ana, 'url-shortener', ben);
  await press(cho, 'mock:join:1:observer');
  await group.perform(ana, '/mock end');
  const unseen = 'stock-exchange';
  for (const member of [ben, cho]) {
    const learner = await group.getLearnerId(member);
    for (const { id: problem } of getProblemCatalog().problems)
      if (problem !== unseen && problem !== 'url-shortener')
        await group.site.store.designSubmissions.recordAnswerView(
          learner,
          { problem, followUp: 0 },
          group.now,
        );
    const scope = getWorkspaceScope(member.channelRef);
    expect((await drawProblem(learner, 3, group.site.services, { scope })).problem).toBe(unseen);
  }
  expect(await group.perform(ana, 'mock:swap-roles')).toContain('**Ana** will interview **Ben**');
  expectRejection(await press(ben, 'mock:swap-roles:1'), 'already');
  expect(await group.perform(ben, 'mock:lobby-start')).toContain(getProblem(unseen).title);
});

it('keeps the problem that a unit studies out of the swap after its second problem', async () => {
  await group.startInterview(ana, 'autocomplete', ben);
  await group.perform(ana, '/mock end');
  const learner = await group.getLearnerId(ben);
  for (const { id: problem } of getProblemCatalog().problems)
    if (problem !== 'stock-exchange' && problem !== 'url-shortener')
      await group.site.store.designSubmissions.recordAnswerView(learner, { problem, followUp: 0 }, group.now);
  await group.perform(ben, 'mock:swap-roles');
  expect(await group.perform(ben, 'mock:lobby-start')).toContain(getProblem('stock-exchange').title);
});

it('offers another Amazon round when roles are swapped after one', async () => {
  await group.startInterview(ana, 'chat', ben);
  await group.perform(ana, '/mock end');
  await group.site.store.interviews.applyUpdate(1, 'stories', ({ state }) => ({
    state: { ...state, stories: { roundId: 1, areAllTold: true } },
    lines: [],
  }));
  expect(await group.perform(ben, 'mock:swap-roles')).toContain('Round: Amazon');
});

it.each(Object.keys(platformStarters))(
  'seats three who join within moments on %s',
  { tags: 'slow' },
  async (name) => {
    const chat = await platformStarters[name]!(group.site.bot);
    onTestFinished(() => chat.close());
    Object.assign(group.site.services, { outbox: () => chat.adapter });
    const see = async (person: string, pattern: RegExp) => {
      const isMatch = ({ text }: VisibleMessage) => pattern.test(text);
      const found = (await chat.person(person).waitForMessages((all) => all.some(isMatch))).filter(isMatch);
      expect(found).toHaveLength(1);
      return found[0]!;
    };
    await chat.person('Ana').command('/mock start');
    const names = ['Ben', 'Cho', 'Dev'];
    if (name === 'the web app') {
      // The web app refuses a press on a card that has been replaced, so each member there uses the newest one.
      for (const [i, person] of names.entries())
        await chat
          .person(person)
          .press(await see(person, new RegExp(i ? `${names[i - 1]} has joined` : 'is setting up')), 'Join');
    } else {
      const cards = await Promise.all(names.map((person) => see(person, /is setting up/)));
      await Promise.all(names.map((person, i) => chat.person(person).press(cards[i]!, 'Join')));
    }
    await see('Ana', /((Ben|Cho|Dev).*){3}will interview/);
    await startFromLobby(chat.person('Ana'), 'Ana');
    expect((await see('Ana', /are interviewing.*This is question/s)).thread).toBeDefined();
    expect(await group.site.store.interviews.listParticipants(1)).toHaveLength(3);
  },
);
