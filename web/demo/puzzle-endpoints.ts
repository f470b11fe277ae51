/** Plays puzzles in the Web Worker. The published files hold the answers, so nothing is scored. */
import { NEW_PLAY, type Puzzle } from '@quorum/judge/puzzle-play';
import type {
  PuzzleRequest,
  PuzzleState,
  PuzzleSummary,
  PuzzlesApi,
} from '../../src/features/puzzles/api.ts';
import type { LocalEndpoints } from '../lib/api.ts';
import { readPublished } from './files.ts';
import { readPuzzleProgress, writePuzzleProgress } from './progress.ts';
import { runInWorker } from './worker-client.ts';

export const puzzleEndpoints: LocalEndpoints<PuzzlesApi> = {
  async 'design/puzzles'() {
    const published = await readPublished<PuzzlesApi['design/puzzles']['output']>('design/puzzles');
    // A protocol puzzle needs a server.
    const puzzles = published.puzzles
      .filter(({ type }) => type === 'design')
      .map((one): PuzzleSummary => ({ ...one, status: readPuzzleProgress(one.id)?.status ?? 'not-started' }));
    const findId = (wanted: PuzzleSummary['status']) => puzzles.find(({ status }) => status === wanted)?.id;
    return { puzzles, nextId: findId('started') ?? findId('not-started') };
  },
  'design/puzzle': ({ id }) => playPuzzle(id),
  'design/puzzle-act': async ({ id, revision, action }) =>
    revision === (readPuzzleProgress(id)?.revision ?? 0)
      ? playPuzzle(id, action)
      : {
          ...(await playPuzzle(id)),
          notice: 'This puzzle went on in another tab. Here is where you are now.',
        },
};

/** A move must not wait for the network. */
let lastPuzzle: Puzzle | undefined;

async function playPuzzle(id: string, action?: PuzzleRequest['action']): Promise<PuzzleState> {
  const puzzle =
    lastPuzzle?.id === id ? lastPuzzle : await readPublished<Puzzle>('design/puzzle-content', { id });
  lastPuzzle = puzzle;
  const saved = readPuzzleProgress(id);
  const result = await runInWorker(
    'puzzle',
    action?.kind === 'replay'
      ? { puzzle, play: NEW_PLAY }
      : { puzzle, play: saved?.play ?? NEW_PLAY, action },
  );
  if (!result) throw new Error('The judge ran out of time. Simplify the design, and try again.');
  const { play, view } = result;
  const revision = (saved?.revision ?? 0) + (action ? 1 : 0);
  if (action || saved)
    writePuzzleProgress(id, {
      play,
      revision,
      status: view.result ? 'finished' : (saved?.status ?? 'started'),
    });
  return { view, revision, isReplay: false };
}
