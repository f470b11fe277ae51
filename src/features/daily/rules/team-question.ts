/** A question that an organizer wrote for their own workspace. All of its text is plain text. */

import { hash } from 'node:crypto';
import { DAY_MS, InvalidInputError } from '@quorum/util';
import type { ChannelRef } from '../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';

export const MAX_TEAM_QUESTIONS = 200;
export const TEAM_POST_DURATION_MS = DAY_MS;
/** Five buttons fill a row. */
const MAX_CHOICES = 5;

export interface TeamQuestionContent {
  readonly prompt: string;
  readonly strongAnswer: string;
  /** Without choices, members answer in their own words. */
  readonly choices: readonly string[];
  readonly rightChoice: string | null;
}

export interface TeamQuestion extends TeamQuestionContent {
  readonly id: number;
  readonly scope: string;
  /** The channel in which it was written, whose organizers manage it. */
  readonly channelRef: ChannelRef;
}

/** Identifies a choice in a button and a stored answer, wherever an edit moves it in the list. */
export const getChoiceKey = (choice: string): string => hash('sha256', choice).slice(0, 8);

/** Removes the letters, numbers or bullets in front of the lines, if every line has its own. */
function removeListMarkers(lines: readonly string[]): readonly string[] {
  const bare = lines.map((line, index) =>
    line.replace(new RegExp(`^(?:\\(?(?:${OPTION_LETTERS[index]}|${index + 1})[.):]|[-*•]) (?=.)`, 'i'), ''),
  );
  return bare.every((line, index) => line !== lines[index]) ? bare : lines;
}

/**
 * @param right The right choice's text, letter or number. It may repeat the whole line.
 * @throws InvalidInputError if the choices or the right one can't be used.
 */
export function parseChoices(
  lines: readonly string[],
  right: string,
): Pick<TeamQuestionContent, 'choices' | 'rightChoice'> {
  if (lines.length === 0 && right === '') return { choices: [], rightChoice: null };
  if (lines.length < 2 || lines.length > MAX_CHOICES)
    throw new InvalidInputError(
      `Write 2 to ${MAX_CHOICES} choices, one on each line, or leave both the choices and the right one blank.`,
    );
  const choices = removeListMarkers(lines);
  if (new Set(choices).size < choices.length)
    throw new InvalidInputError('Two of the choices are the same. Change or remove one.');
  const marker = /^\(?(\w)[.):]?$/.exec(right)?.[1]?.toUpperCase();
  const isRight = (text = '') => text.toLowerCase() === right.toLowerCase();
  const byText =
    choices.find((choice) => choice === right) ??
    choices.find((choice, index) => isRight(choice) || isRight(lines[index]));
  const byMarker = choices.find(
    (_, index) => marker === OPTION_LETTERS[index] || marker === String(index + 1),
  );
  if (byText && byMarker && byText !== byMarker) {
    const [one, other] = [byText, byMarker].map((choice) => OPTION_LETTERS[choices.indexOf(choice)]).sort();
    throw new InvalidInputError(
      `The right choice could mean choice ${one} or choice ${other}. Enter \`${one})\` or \`${other})\`.`,
    );
  }
  const rightChoice = byText ?? byMarker;
  if (rightChoice === undefined)
    throw new InvalidInputError(
      `Name the one right choice by its letter, from A to ${OPTION_LETTERS[choices.length - 1]}, or repeat its text.`,
    );
  return { choices, rightChoice };
}
