import { PuzzleGame } from '@quorum/judge/puzzle';
import {
  describeOutcome,
  NEW_PLAY,
  type Puzzle,
  type PuzzlePlay,
  type PuzzleView,
} from '@quorum/judge/puzzle-play';
import { expect, it } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { encodeSlackBlocks, packBlocksIntoSlackMessages } from '../../../../adapters/slack/encode.ts';
import { buildMovePicker, MAX_BUTTON_LABEL_LENGTH } from '../../../../src/bot/stepper.ts';
import { type MessageBlock, type Platform, toPlainText } from '../../../../src/chat/index.ts';
import { listPuzzles } from '../../../../src/content/puzzles.ts';
import type { Part, Wording } from '../../../../src/features/puzzles/actions.ts';
import { CODE_COLUMNS, wrapCode, wrapDiffLine } from '../../../../src/features/puzzles/chat/layout.ts';
import { buildPuzzleMessage } from '../../../../src/features/puzzles/chat/message.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

/** Lists every turn of a game at par, every move that leaves it, a given-up attack and every fix. */
function listViews(puzzle: Puzzle): PuzzleView[] {
  const game = new PuzzleGame(puzzle);
  const called = { ...NEW_PLAY, call: 0 };
  const givenUp: PuzzlePlay = { ...called, attack: 'given up' };
  const { moves } = game.getShortestAttack();
  return [
    ...[NEW_PLAY, called, givenUp].map((play) => game.show(play)),
    ...moves.flatMap((_, turn) => {
      const play = { ...called, moves: moves.slice(0, turn) };
      return game.show(play).attack!.choices.map((_, index) => game.act(play, { kind: 'move', index }).view);
    }),
    ...puzzle.fixes.map((_, index) => game.act(givenUp, { kind: 'fix', index }).view),
  ];
}

function listPages(
  view: PuzzleView,
  wording: Wording,
  platform: Platform,
  part: Part = 'fix',
  page = 0,
): MessageBlock[][] {
  const blocks = buildPuzzleMessage(
    { view, revision: 99_999, isReplay: false },
    { wording, page, part },
    {
      learner: { id: 999_999_999 },
      channelRef: { platform, workspaceId: '1', channel: '2' },
      user: { platform, workspaceId: '1', id: '3', name: 'Ana' },
    },
  );
  return [
    blocks,
    ...(toPlainText(blocks).includes('[More (') ? listPages(view, wording, platform, part, page + 1) : []),
  ];
}

const ENCODERS = {
  discord: (blocks: MessageBlock[]) => encodeDiscordReply(blocks, { extras: 'first' }).parts,
  slack: (blocks: MessageBlock[]) => packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => undefined)),
};

function listTooWide(block: MessageBlock): string[] {
  if (block.kind === 'code') return block.source.split('\n').filter((line) => line.length > CODE_COLUMNS);
  if (block.kind === 'buttons')
    return block.buttons.map(({ label }) => label).filter((label) => label.length > MAX_BUTTON_LABEL_LENGTH);
  return toPlainText([block])
    .split(/\s/)
    .filter((word) => word.length > CODE_COLUMNS);
}

/** The first page has the code that the next press depends on, and Slack folds none of it. */
function expectChoicesOnFirstPage(
  { stage, design, fixes, lastFix, attack }: PuzzleView,
  page: MessageBlock[],
) {
  const squeeze = (source: string) => source.replace(/[\s+-]/g, '');
  const needed = {
    call: design.split('\n'),
    break: design.split('\n'),
    fix: [
      lastFix?.verdict.headline ?? (attack?.verdict ? describeOutcome(attack.verdict) : ''),
      ...(fixes ?? []).flatMap(({ isTried, label, diff }) => (isTried ? [] : label + diff.join(''))),
    ],
    done: [],
  }[stage];
  const shown = squeeze(toPlainText(page));
  expect(
    needed.filter((part) => !shown.includes(squeeze(part))),
    stage,
  ).toEqual([]);
  expect(
    encodeSlackBlocks(page, () => undefined).filter((block) => block.type === 'section' && !block.expand),
  ).toEqual([]);
}

it('shows the fixes and their code on the first page after giving up', () => {
  const puzzle = listPuzzles().find(({ id }) => id === 'allergy-chart')!;
  const view = new PuzzleGame(puzzle).show({ ...NEW_PLAY, call: 0, attack: 'given up' });
  expectChoicesOnFirstPage(view, listPages(view, 'notation', 'discord')[0]!);
});

it('shows the row go wrong before it asks for a fix', () => {
  const game = new PuzzleGame(listPuzzles().find(({ id }) => id === 'allergy-chart')!);
  const view = game.show({ ...NEW_PLAY, call: 0, moves: game.getShortestAttack().moves, attack: 'won' });
  const shown = toPlainText(listPages(view, 'notation', 'discord', 'ending')[0]!);
  expect(shown).toMatch(
    /where it goes wrong.*❌ \*\*allergy\*\* `0`, phone `phone-B`.*should be 1.*\[Fix it\]/s,
  );
  expect(shown).not.toContain('Which change');
});

it.each(sampleSweep(listPuzzles(), 4))(
  'fits every turn of $id in one message on a phone',
  { tags: 'slow' },
  (puzzle) => {
    for (const view of listViews(puzzle))
      for (const platform of ['discord', 'slack'] as const)
        for (const wording of ['notation', 'english'] as const) {
          const pages = listPages(view, wording, platform);
          const ending =
            view.stage === 'fix' && !view.lastFix ? listPages(view, wording, platform, 'ending') : [];
          for (const blocks of [...pages, ...ending]) {
            expect(ENCODERS[platform](blocks), toPlainText(blocks)).toHaveLength(1);
            expect(blocks.flatMap(listTooWide)).toEqual([]);
          }
          if (wording === 'notation') expectChoicesOnFirstPage(view, pages[0]!);
          const shown = toPlainText(pages.flat());
          expect(shown.includes(puzzle.takeaway)).toBe(view.stage === 'done');
          for (const { label } of view.attack?.choices ?? []) expect(toPlainText(pages[0]!)).toContain(label);
          for (const { text } of view.lastFix?.verdict.counterexample ?? []) expect(shown).toContain(text);
        }
  },
);

it('wraps code without losing any, even without spaces or with a deep indent', () => {
  for (const line of ['x'.repeat(100), `${' '.repeat(60)}return ok`, '  select a from b '.repeat(9)]) {
    const lines = wrapCode(line);
    expect(lines.join('').replaceAll(' ', '')).toBe(line.replaceAll(' ', ''));
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(CODE_COLUMNS);
  }
});

it('repeats the sign of a changed line that wraps', () => {
  expect(wrapDiffLine(`+ ${'word '.repeat(10)}`).map(([sign]) => sign)).toEqual(['+', '+']);
});

/** Lists the labels of the moves from the bottom row up. Those that are disabled are in parentheses. */
function listMoveRows(puzzleId: string, moves: number[]): string[][] {
  const game = new PuzzleGame(listPuzzles().find(({ id }) => id === puzzleId)!);
  return listPages(game.show({ ...NEW_PLAY, call: 0, moves }), 'notation', 'discord')[0]!
    .filter((block) => block.kind === 'buttons')
    .map((row) => row.buttons.map(({ label, disabled }) => (disabled ? `(${label})` : label)))
    .toReversed()
    .slice(1);
}

it('keeps each button in its place while others come and go', () => {
  expect(
    [[], [0], [0, 0]].map((moves) => listMoveRows('allergy-chart', moves).map((row) => row.join(' | '))),
  ).toEqual([
    ['A: update charts | B: read charts', 'A: send it twice | B: send it twice'],
    ['A: reply ok | B: read charts', 'A: crash, then retry | B: send it twice', 'A: crash, no retry'],
    ['(A: reply ok) | B: read charts', '(A: crash, then retry) | B: send it twice', '(A: crash, no retry)'],
  ]);
});

it('shows on the buttons how similar moves differ', () => {
  expect(listMoveRows('parking-fine', []).flat()).toEqual(
    expect.arrayContaining(['Stall all work for 1 hour', 'Stall all work for 1 h 5 min']),
  );
  const labels = ['worker for A: update staff (v 1)', 'worker for B: call times out, no retry'];
  const { blocks } = buildMovePicker(
    labels.map((label, index) => ({ label, index })),
    String,
  );
  expect(toPlainText(blocks)).toMatch(/for A.*….*\(v 1\).*for B.*….*no retry/);
});

it('keeps each button in its row and column when the rows have to grow', () => {
  const listRows = (length: number) =>
    buildMovePicker(
      Array.from({ length }, (_, index) => ({ label: String(index), index })),
      String,
    ).blocks.map((row) => row.kind === 'buttons' && row.buttons.map(({ label }) => label).join(' '));
  expect(listRows(8)).toEqual(['6 7', '4 5', '2 3', '0 1']);
  expect(listRows(12)).toEqual(['6 7 8 9 10', '4 5 11', '2 3', '0 1']);
});

it('uses a menu only for more moves than buttons can hold', () => {
  const listKinds = (length: number) =>
    buildMovePicker(
      Array.from({ length }, (_, index) => ({ label: 'Wait', index })),
      String,
    ).blocks.map(({ kind }) => kind);
  expect(listKinds(20)).toEqual(Array(4).fill('buttons'));
  expect(listKinds(21)).toEqual(['select']);
});
