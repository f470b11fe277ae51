import { PuzzleGame } from '@quorum/judge/puzzle';
import {
  describeDamage,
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
import { listPuzzles, readPuzzle } from '../../../../src/content/puzzles.ts';
import type { Part, Wording } from '../../../../src/features/puzzles/actions.ts';
import { buildPuzzleMessage } from '../../../../src/features/puzzles/views/message.ts';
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
    ...(/\[(More|Details)\]/.test(toPlainText(blocks))
      ? listPages(view, wording, platform, part, page + 1)
      : []),
  ];
}

const ENCODERS = {
  discord: (blocks: MessageBlock[]) => encodeDiscordReply(blocks, { extras: 'first' }).parts,
  slack: (blocks: MessageBlock[]) => packBlocksIntoSlackMessages(encodeSlackBlocks(blocks, () => undefined)),
};

const listLongLabels = (block: MessageBlock): string[] =>
  block.kind === 'buttons'
    ? block.buttons.map(({ label }) => label).filter((label) => label.length > MAX_BUTTON_LABEL_LENGTH)
    : [];

/** The front has what the next press depends on, and Slack folds none of it. */
function expectChoicesOnFront(view: PuzzleView, page: MessageBlock[]) {
  const { stage, design, facts, fixes = [], lastFix } = view;
  const needed = {
    call: [...design.split('\n'), ...facts],
    break: design.split('\n'),
    fix: [
      lastFix?.verdict.headline ?? describeDamage(view),
      ...fixes.flatMap(({ isTried, label }) => (isTried ? [] : label)),
    ],
    done: [],
  }[stage];
  expect(
    needed.filter((part) => !toPlainText(page).includes(part)),
    stage,
  ).toEqual([]);
  expect(
    encodeSlackBlocks(page, () => undefined).filter((block) => block.type === 'section' && !block.expand),
  ).toEqual([]);
}

/** Returns the text of each page of the ending, after these moves. */
function readEnding(puzzleId: string, ...labels: string[]): string[] {
  const game = new PuzzleGame(readPuzzle(puzzleId));
  const { view } = labels.reduce(
    ({ play, view }, label) =>
      game.act(play, { kind: 'move', index: view.attack!.choices.findIndex((one) => one.label === label) }),
    game.act(NEW_PLAY, { kind: 'call', index: 0 }),
  );
  return listPages(view, 'notation', 'discord', 'ending').map((page) => toPlainText(page));
}

it('lists the fixes by what they do, with their code behind Details', () => {
  const view = new PuzzleGame(readPuzzle('allergy-chart')).show({ ...NEW_PLAY, call: 0, attack: 'given up' });
  const [front, details] = listPages(view, 'notation', 'discord');
  expectChoicesOnFront(view, front!);
  expect(front!.filter(({ kind }) => kind === 'code')).toEqual([]);
  for (const { diff } of view.fixes!) expect(toPlainText(details!)).toContain(diff.join('\n'));
});

it('ends in the story’s words, in the order that the player chose', () => {
  const [front, details] = readEnding('drug-interactions', 'B: read meds', 'A: read meds');
  expect(front).toContain(
    [
      '**Doctor B** sees no committed order for warfarin.',
      '**Doctor A** sees no committed order for aspirin.',
      '**Doctor B** prescribes aspirin.',
      '❌ **Doctor A** prescribes warfarin.',
    ].join('\n'),
  );
  expect(front).toContain('The patient has both drugs.');
  expect(front).not.toMatch(/another|meds/);
  expect(details).toContain('insert into meds');
});

it('doesn’t credit the written moves to a player who broke the design another way', () => {
  const moves = ['B: update barges', 'A: update barges', 'B: crash, then retry'];
  const [front, details] = readEnding('pallet-count', ...moves);
  expect(front).toMatch(/Your way is under Details. Here is another:.*Scanner A\*\* retries/s);
  expect(details).toContain('(for B) crashes');
});

it('shows the decisive steps of a puzzle with no written ending, and the wrong row behind Details', () => {
  const [front, details] = readEnding(
    'swim-laps',
    'A: insert laps',
    'A: read teams',
    'B: insert laps',
    'B: read teams',
  );
  expect(front).toMatch(/has made stale.*should be at least 2.*\[Fix it\]/s);
  expect(front).not.toMatch(/Which change|Tables now/);
  expect(details).toContain('❌ **n** `1`');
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
            expect(blocks.flatMap(listLongLabels)).toEqual([]);
            // On Slack, a private picture would move the game to a direct message.
            expect(blocks.map(({ kind }) => kind)).not.toContain('image');
          }
          if (wording === 'notation') expectChoicesOnFront(view, pages[0]!);
          const shown = toPlainText(pages.flat());
          expect(shown.includes(puzzle.takeaway)).toBe(view.stage === 'done');
          for (const { label } of view.attack?.choices ?? []) expect(toPlainText(pages[0]!)).toContain(label);
          if (view.stage === 'fix')
            for (const { text } of view.lastFix?.verdict.counterexample ?? []) expect(shown).toContain(text);
        }
  },
);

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
