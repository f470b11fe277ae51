/** `/puzzle list`: the design puzzles and the protocol puzzles of one level. */
import { PUZZLE_LEVELS, type PuzzleLevel } from '@quorum/judge/puzzle-play';
import { capitalize } from '@quorum/util';
import { chunk } from 'es-toolkit';
import { type Button, buttons, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { SELECT_MENU_LIMITS } from '../../run-view/index.ts';
import { puzzleActions } from '../actions.ts';
import type { PuzzleSummary } from '../api.ts';

const TYPES = { design: 'Design puzzle', protocol: 'Protocol puzzle' };
const STATUSES = { 'not-started': '', started: ' · Started', finished: ' · ✓ Finished' };

export const createListButton = (level: PuzzleLevel): Button => ({
  action: puzzleActions.puzzles.id({ level }),
  label: 'All puzzles',
});

export function buildPuzzleList(puzzles: readonly PuzzleSummary[], level: PuzzleLevel): MessageBlock[] {
  const listed = puzzles.filter((one) => one.level === level);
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
