/** The review cards for kinds of bug. One is reviewed by playing a design review puzzle that the learner hasn't seen. */

import type { Bug } from '@quorum/judge/bugs';
import type { Puzzle } from '@quorum/judge/puzzle-play';
import { listPuzzles } from '../../content/puzzles.ts';
import type { PracticeViewStore } from './services.ts';
import type { CardRepository } from './store/cards.ts';

export const toBugCardId = ({ id }: Bug) => `bug:${id}` as const;

export const isBugCardId = (id: string): boolean => id.startsWith('bug:');

/** The puzzles feature builds on this one, so what is read from its repository is described here. */
export interface BugCardRepositories {
  readonly cards: CardRepository;
  readonly puzzlePlays: {
    list(learner: number): Promise<readonly { readonly puzzle: string; readonly score: unknown }[]>;
  };
}

/** Returns the easiest unfinished puzzle with the most overdue kind of bug. A kind with no such puzzle is skipped. */
export async function findDuePuzzle(
  learner: number,
  now: number,
  store: Pick<PracticeViewStore, 'cards' | 'puzzlePlays'>,
  isEligible: (puzzle: Puzzle) => boolean = () => true,
): Promise<Puzzle | undefined> {
  const due = (await store.cards.listDue(learner, now)).filter(({ question }) => isBugCardId(question));
  if (due.length === 0) return undefined;
  const plays = await store.puzzlePlays.list(learner);
  const finishedIds = new Set(plays.filter(({ score }) => score).map(({ puzzle }) => puzzle));
  const puzzles = listPuzzles().filter((puzzle) => !finishedIds.has(puzzle.id) && isEligible(puzzle));
  return due.flatMap(({ question }) => puzzles.filter(({ kind }) => toBugCardId(kind) === question))[0];
}
