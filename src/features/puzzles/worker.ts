import { readFlowDesign } from '@quorum/judge/notation';
import { PuzzleGame } from '@quorum/judge/puzzle';
import type { Puzzle } from '@quorum/judge/puzzle-play';
import { LRUCache } from 'lru-cache';
import { BudgetExhaustedError } from '../../infra/workers/errors.ts';
import { defineJobHandler, type JobHandler } from '../../infra/workers/job.ts';
import { editPuzzleJob, playPuzzleJob, shortestAttackJob } from './jobs.ts';

const games = new LRUCache<string, PuzzleGame, Puzzle>({
  max: 80,
  memoMethod: (_key, _stale, { context }) => new PuzzleGame(context),
});

const getGame = (puzzle: Puzzle): PuzzleGame => games.memo(puzzle.id, { context: puzzle });

export const puzzleJobHandlers: readonly JobHandler[] = [
  ...[playPuzzleJob, editPuzzleJob].map((job) =>
    defineJobHandler(job, ({ puzzle, play, action }, { readText, isExhausted }) => {
      const game = getGame(puzzle);
      if (!action) return { play, view: game.show(play) };
      if (action.kind !== 'edit') return game.act(play, action);
      const { brief } = game.show(play);
      // The tests poll the budget, but the parser cannot, so the text first has to prove that it parses in time.
      readText(() => readFlowDesign(brief, action.design));
      const result = game.act(play, action, isExhausted);
      // The pool then retries with a longer budget.
      if (result.view.lastFix?.verdict.verdict === 'not-judged' && isExhausted())
        throw new BudgetExhaustedError();
      return result;
    }),
  ),
  defineJobHandler(shortestAttackJob, (puzzle) => getGame(puzzle).getShortestAttack()),
];
