import { escapeMarkdown } from '@quorum/util';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  disambiguateName,
  disambiguateNames,
  getLookalikeNameKey,
  shortenDisplayName,
} from '../../../src/chat/display-names.ts';
import { toPlainText } from '../../../src/chat/index.ts';
import { truncateToWidth } from '../../../src/infra/render/text-metrics.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { answerPost, earnPoints, giveFeedback, play, startInterview } from '../../support/group/steps.ts';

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
  expect(toPlainText([{ kind: 'text', markdown: escapeMarkdown('{channel:C1}') }])).not.toContain('#C1');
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

it('distinguishes users with the same name in leaderboards, posts, interviews and lobbies [IDENT-1]', async () => {
  const group = await openSampleGroup();
  const [ana, lookalike] = [
    group.join('U1', { name: 'Ana', isManager: true }),
    group.join('U2', { name: CYRILLIC }),
  ];
  const expectBothNumbered = (output: string) =>
    expect(
      ['Ana #1', `${CYRILLIC} #2`].filter((name) => !output.includes(name)),
      output,
    ).toEqual([]);
  const getLastPost = () =>
    toPlainText(group.chat.posts.findLast(({ channelRef }) => channelRef.thread)!.blocks);
  for (const user of [ana, lookalike]) {
    await earnPoints(user);
    const score = { task: 'two-leaders', encodedMoves: '', at: 1, moveCount: 1, failsAtUs: 1 };
    await group.store.bugHuntSolutions.saveIfBetter({
      ...score,
      learner: await user.getLearnerId(),
      scope: 'slack:T1',
    });
  }
  expectBothNumbered(await ana.run('/leaderboard'));
  expectBothNumbered(
    toPlainText((await ana.forge({ kind: 'press', action: 'exercise:breakers:two-leaders' }))!.blocks),
  );
  expectBothNumbered(toPlainText((await ana.forge('/progress member=ana'))!.blocks));
  expect(await ana.run('/progress member=#2')).toContain(CYRILLIC);

  for (const line of ['/daily post at=23:00 level=2 runs=0 close=1h', '/daily now']) await ana.run(line);
  for (const user of [ana, lookalike]) await answerPost(user);
  await group.advance({ days: 5 });
  expectBothNumbered(toPlainText(ana.findControl('My rank', 'Last week:').message.blocks));

  await startInterview(ana, '', lookalike);
  expectBothNumbered(getLastPost());
  await play(lookalike, 'More', 'End interview', 'End now');
  await giveFeedback(lookalike, 'So.');
  expectBothNumbered(getLastPost());

  await ana.run('/mock start payments');
  expectBothNumbered(await lookalike.press('Join'));
});
