/** The JSON API of design review puzzles. This file has only types, so that the browser can import it. */
import type { Puzzle, PuzzleAction, PuzzleScore, PuzzleView } from '@quorum/judge/puzzle-play';

export type PuzzlesApi = {
  /** Lists the design puzzles and the protocol puzzles by level. `nextId` is the design puzzle to play next, unless all have been played. */
  'design/puzzles': {
    input: Record<string, never>;
    output: { puzzles: readonly PuzzleSummary[]; nextId?: string };
  };
  /** Opens a puzzle where the user left it, which for a finished one is its end. */
  'design/puzzle': { input: { id: string }; output: PuzzleState };
  /** Takes one action. One that was not on offer is refused. */
  'design/puzzle-act': { input: PuzzleRequest; output: PuzzleState };
};

export interface PuzzleRequest {
  readonly id: string;
  /** That of the state in which the user chose the action. */
  readonly revision: number;
  /** `replay` starts again without a score. It is refused until the first attempt is finished. */
  readonly action: PuzzleAction | { readonly kind: 'replay' };
}

export interface PuzzleSummary extends Pick<Puzzle, 'id' | 'title' | 'level' | 'story'> {
  readonly type: 'design' | 'protocol';
  /** The page of the web app on which it is played, such as `/puzzles/shelter-adoption`. */
  readonly path: string;
  /** It is about the first attempt, like `score`. A protocol puzzle has no score, and is `finished` once it is solved. */
  readonly status: 'not-started' | 'started' | 'finished';
  readonly score?: PuzzleScore;
}

export interface PuzzleState {
  readonly view: PuzzleView;
  readonly revision: number;
  /** The result of the first attempt, once that is finished. It is the one that counts and is shared. */
  readonly score?: PuzzleScore;
  readonly isReplay: boolean;
  /** A sentence about the points and the streak, at the end of an attempt that counted. */
  readonly credit?: string;
  /** A sentence to show if the request changed nothing because its revision was old, or if the puzzle has changed. */
  readonly notice?: string;
}
