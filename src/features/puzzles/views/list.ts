/** Finds and lists puzzles. `/puzzle list` has the design puzzles and the protocol puzzles of one level. */

import { PUZZLE_LEVELS, type Puzzle, type PuzzleLevel } from '@quorum/judge/puzzle-play';
import { capitalize } from '@quorum/util';
import { chunk, sortBy } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import type { SelectOption } from '../../../chat/index.ts';
import { type Button, buttons, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { findPuzzle, listPuzzles } from '../../../content/puzzles.ts';
import { listProtocolPuzzles } from '../../exercises/index.ts';
import { findDuePuzzle } from '../../practice/index.ts';
import { puzzleActions } from '../actions.ts';
import type { PuzzleSummary } from '../api.ts';
import type { PuzzleViewContext } from '../services.ts';

const TYPES = { design: 'Design puzzle', protocol: 'Protocol puzzle' };
const STATUSES = { 'not-started': '', started: ' · Started', finished: ' · ✓ Finished' };

export const createListButton = (level: PuzzleLevel): Button => ({
  action: puzzleActions.puzzles.id({ level }),
  label: 'All puzzles',
});

export async function buildPuzzleList(
  context: PuzzleViewContext,
  level: PuzzleLevel = 'easy',
): Promise<MessageBlock[]> {
  const listed = (await listPuzzleSummaries(context)).filter((one) => one.level === level);
  const finishedCount = listed.filter(({ status }) => status === 'finished').length;
  const menus = chunk(listed, SELECT_MENU_LIMITS.options);
  return [
    heading(`${capitalize(level)} puzzles`),
    text(
      `A design puzzle has you find, trigger and fix a bug in a short design. A protocol puzzle has you inject faults until a protocol fails. You have finished **${finishedCount} of ${listed.length}**.`,
    ),
    ...menus.map(
      (options, menu): MessageBlock => ({
        kind: 'select',
        action: puzzleActions.puzzle.id({ menu }),
        placeholder: menu === 0 ? 'Choose a puzzle' : 'More puzzles',
        options: options.map(({ id, title, type, status }) => ({
          value: id,
          label: title,
          description: TYPES[type] + STATUSES[status],
        })),
      }),
    ),
    buttons(
      ...PUZZLE_LEVELS.map((one) => ({
        ...createListButton(one),
        label: capitalize(one),
        disabled: one === level,
      })),
    ),
  ];
}

/**
 * Chooses an unfinished puzzle, or else one whose kind of bug is due, or else the easiest unplayed one. It returns
 * undefined if all are finished.
 */
export async function chooseNextPuzzle(
  { store, learner, now }: PuzzleViewContext,
  level?: PuzzleLevel,
): Promise<Puzzle | undefined> {
  const plays = await store.puzzlePlays.list(learner.id);
  const puzzles = listPuzzles().filter((puzzle) => level === undefined || puzzle.level === level);
  const [unfinished] = plays.flatMap(({ puzzle, score }) =>
    score ? [] : puzzles.filter(({ id }) => id === puzzle),
  );
  return (
    unfinished ??
    (await findDuePuzzle(learner.id, now(), store, (puzzle) => puzzles.includes(puzzle))) ??
    puzzles.find(({ id }) => !plays.some(({ puzzle }) => puzzle === id))
  );
}

/** @throws UserError if there is no such puzzle. */
export function requirePuzzle(id: string): Puzzle {
  const puzzle = findPuzzle(id.toLowerCase());
  if (!puzzle) throw new UserError('There is no puzzle with that ID. Run `/puzzle list` to see them all.');
  return puzzle;
}

/** Lists the design puzzles and the protocol puzzles together, by level. */
export async function listPuzzleSummaries(context: PuzzleViewContext): Promise<PuzzleSummary[]> {
  const { store, learner } = context;
  const plays = await store.puzzlePlays.list(learner.id);
  const solutions = await store.bugHuntSolutions.listSolved(learner.id);
  const designPuzzles = listPuzzles().map(({ id, title, level, story }): PuzzleSummary => {
    const row = plays.find(({ puzzle }) => puzzle === id);
    const status = row?.score ? 'finished' : row ? 'started' : 'not-started';
    const score = row?.score ?? undefined;
    return { id, type: 'design', title, level, story, path: `/puzzles/${id}`, status, score };
  });
  const protocolPuzzles = listProtocolPuzzles(context).map(
    (puzzle): PuzzleSummary => ({
      ...puzzle,
      type: 'protocol',
      path: `/puzzles/protocol/${puzzle.id}`,
      status: solutions.some(({ task }) => task === puzzle.id) ? 'finished' : 'not-started',
    }),
  );
  return sortBy([...designPuzzles, ...protocolPuzzles], [({ level }) => PUZZLE_LEVELS.indexOf(level)]);
}

export const completePuzzle = (
  query: string,
  chosenLevel: unknown,
  services: Pick<PuzzleViewContext, 'scenarios'>,
): SelectOption[] =>
  [...listPuzzles(), ...listProtocolPuzzles(services)]
    .filter(({ level }) => level === (chosenLevel ?? level))
    .map(({ id, title, level }) => ({ value: id, label: `${title} (${level})` }))
    .filter(({ value, label }) => `${value} ${label}`.toLowerCase().includes(query.toLowerCase()));
