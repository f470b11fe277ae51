/** The controls of every game that is played one move at a time: `/puzzle`, an attack on a submission and `/exercise break`. */
import { truncateAtWord } from '@quorum/util';
import { chunk } from 'es-toolkit';
import { type Button, buttons, type MessageBlock } from '../chat/index.ts';

/** A longer label is cut off on a phone. */
export const MAX_BUTTON_LABEL_LENGTH = 30;
/** Discord allows five buttons in a row, and more than four rows of moves would fill a phone's screen. */
const ROW_LENGTH = 5;
const MAX_MOVE_BUTTONS = 4 * ROW_LENGTH;

/**
 * Offers each move as a button, or all of them in a menu if there are too many.
 *
 * @param toAction Returns a button's action ID, or without an index the menu's, which supplies the index as its value.
 * @returns The controls, and the lines for the message's body that spell out the labels that had to be shortened.
 */
export function buildMovePicker(
  moves: readonly Pick<Button, 'label' | 'style'>[],
  toAction: (index?: number) => string,
): { blocks: MessageBlock[]; legend: string[] } {
  if (moves.length > MAX_MOVE_BUTTONS) {
    const options = moves.map(({ label }, index) => ({ value: String(index), label }));
    return {
      blocks: [{ kind: 'select', action: toAction(), placeholder: 'Choose a move', options }],
      legend: [],
    };
  }
  const legend: string[] = [];
  const moveButtons = moves.map(({ label, style }, index) => {
    const button = { action: toAction(index), label, style };
    if (label.length <= MAX_BUTTON_LABEL_LENGTH) return button;
    const numbered = `(${legend.length + 1}) ${label}`;
    legend.push(numbered);
    return { ...button, label: truncateAtWord(numbered, MAX_BUTTON_LABEL_LENGTH) };
  });
  return { blocks: chunk(moveButtons, ROW_LENGTH).map((row) => buttons(...row)), legend };
}

/** Both buttons are there before the first move too, so that the others keep their places. */
export const createRewindButtons = (
  moveCount: number,
  toAction: (kind: 'undo' | 'restart') => string,
): Button[] => [
  { action: toAction('undo'), label: 'Undo', disabled: moveCount === 0 },
  { action: toAction('restart'), label: 'Start over', disabled: moveCount === 0 },
];
