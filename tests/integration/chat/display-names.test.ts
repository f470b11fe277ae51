import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  disambiguateName,
  disambiguateNames,
  escapeDisplayName,
  getLookalikeNameKey,
  shortenDisplayName,
} from '../../../src/chat/display-names.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { truncateToWidth } from '../../../src/infra/render/text-metrics.ts';
import { CORRECT_CHOICE_KEY, createGroupMember, TestStudyGroup } from '../../support/group.ts';

const getDisplayNames = (...names: string[]) =>
  disambiguateNames(names.map((name, i) => ({ name, learner: i + 1 }))).map(({ name }) => name);
const CYRILLIC = '\u0410n\u0430';

it('numbers both of two names that look alike, and no others [IDENT-1]', () => {
  const alike = [
    ['Ana', 'Ana'],
    ['Ana', CYRILLIC],
    ['Ana', 'ＡＮＡ'],
    ['Ana', '𝐀na.'],
    ['Ana', 'A\u200bna\u3164'],
    ['Ian', 'lan'],
    ['Tom', 'T0rn'],
    ['José', 'Jose'],
  ];
  for (const pair of alike) expect(getDisplayNames(...pair, 'Ben').join()).toMatch(/ #1,.* #2,Ben$/);
  const distinct = ['Ana', 'Anna', 'Анна', '李明', '李朋', 'किरण', 'करण', 'علي', 'عمر', '🦊', '🐺', 'C# fan'];
  expect(getDisplayNames(...distinct)).toEqual(distinct);
});

it('numbers a name that imitates the bot or contains a fake number, even without a lookalike [IDENT-2]', () => {
  const names = ['Qu0rum', 'Quorum [APP]', 'Interviewer', 'Ana #1', '\u202eAna\nBen'];
  expect(names.map((name) => disambiguateName({ id: 9, name }))).toEqual([
    'Qu0rum #9',
    'Quorum [APP] #9',
    'Interviewer #9',
    'Ana 1 #9',
    'Ana Ben',
  ]);
  expect(toPlainText([{ kind: 'text', markdown: escapeDisplayName('{channel:C1}') }])).not.toContain('#C1');
});

it('keeps names distinct when they are shortened [IDENT-1]', () => {
  const part = fc.constantFrom('Ana', CYRILLIC, ' #1', ' #2', '#', ' ', '2', 'W'.repeat(19), '\u200b');
  const name = fc.array(part, { maxLength: 4 }).map((parts) => parts.join(''));
  fc.assert(
    fc.property(fc.array(name, { maxLength: 5 }), (names) => {
      const skeletons = getDisplayNames(...names).map((one) =>
        shortenDisplayName(one)
          .split(/ #(?=\d+$)/)
          .map(getLookalikeNameKey)
          .join('#'),
      );
      return new Set(skeletons).size === names.length;
    }),
    { seed: 1 },
  );
  expect(
    getDisplayNames('W'.repeat(80), 'W'.repeat(79))
      .map((one) => truncateToWidth(one, 150, 20))
      .join(),
  ).toMatch(/^W+… #1,W+… #2$/);
});

it('distinguishes users with the same name in leaderboards, results, interviews and lobbies [IDENT-1]', async () => {
  const group = await TestStudyGroup.open();
  const [ana, lookalike] = [
    createGroupMember('U1', { name: 'Ana', isManager: true }),
    createGroupMember('U2', { name: CYRILLIC }),
  ];
  const expectBothNumbered = (output: string) =>
    expect(
      ['Ana #1', `${CYRILLIC} #2`].filter((name) => !output.includes(name)),
      output,
    ).toEqual([]);
  const getLastPost = () =>
    toPlainText(group.platform.posts.findLast(({ channelRef }) => !channelRef.thread)!.reply.blocks);
  for (const user of [ana, lookalike]) {
    await group.earnPoints(user);
    const score = { task: 'two-leaders', encodedMoves: '', at: 1, moveCount: 1, failsAtUs: 1 };
    await group.site.store.bugHuntSolutions.saveIfBetter({
      ...score,
      learner: await group.getLearnerId(user),
      scope: 'slack:T1',
    });
  }
  expectBothNumbered(await group.perform(ana, '/leaderboard'));
  expectBothNumbered(
    toPlainText(
      (await group.attempt(ana, { kind: 'press', action: 'exercise:breakers:two-leaders' }))!.blocks,
    ),
  );
  expectBothNumbered(toPlainText((await group.attempt(ana, '/progress member=ana'))!.blocks));
  expect(await group.perform(ana, '/progress member=#2')).toContain(CYRILLIC);

  for (const line of ['/daily post at=23:00 level=2 runs=0 close=1h', '/daily now'])
    await group.perform(ana, line);
  for (const user of [ana, lookalike]) await group.perform(user, `daily:answer:1:${CORRECT_CHOICE_KEY}`);
  await group.advanceMinutes(29 * 60);
  expectBothNumbered(getLastPost());

  await group.startInterview(ana, '', lookalike);
  expectBothNumbered(getLastPost());
  for (const step of ['mock:end', 'mock:quit', 'mock:feedback']) await group.perform(lookalike, step);
  await group.perform(lookalike, 'mock:feedback-sent', {
    kind: 'submit',
    fields: { hire: 'yes', worked: 'So.' },
  });
  expectBothNumbered(getLastPost());

  await group.perform(ana, '/mock start payments');
  expectBothNumbered(await group.perform(lookalike, 'mock:lobby-join'));
});
