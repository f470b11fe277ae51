/** The words that act as buttons in every kind of round, because some platforms have no slash commands in threads. */

export type TypedControl = 'done' | 'hint' | 'next' | 'pause' | 'resume' | 'end';

const TYPED_CONTROLS = new Map<string, TypedControl>([
  ['done', 'done'],
  ['continue', 'done'],
  ['hint', 'hint'],
  ['next', 'next'],
  ['move on', 'next'],
  ['pause', 'pause'],
  ['resume', 'resume'],
  ['end', 'end'],
  ['stop', 'end'],
  ['end interview', 'end'],
  ['end the interview', 'end'],
]);

/**
 * Returns the control that a whole message names, ignoring its case and final punctuation. Anything else is part of an
 * answer. Don't call this where people interview each other, because there “Stop.” is addressed to a person.
 */
export const parseTypedControl = (message: string): TypedControl | undefined =>
  TYPED_CONTROLS.get(
    message
      .trim()
      .toLowerCase()
      .replace(/[.!?]$/, ''),
  );
