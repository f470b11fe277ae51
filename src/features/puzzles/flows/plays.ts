/**
 * Opens puzzles and saves each action. Chat and the web app's endpoints both call these functions. An attack is stored
 * as its moves, which the judge replays at each press, so play survives a restart and any attack that works counts.
 */
import { hash } from 'node:crypto';
import { NEW_PLAY, type Puzzle, type PuzzleLevel, type PuzzleView } from '@quorum/judge/puzzle-play';
import { JUDGE_VERSION } from '@quorum/judge/verdict';
import { InvalidInputError } from '@quorum/util';
import { memoize } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { privateReply, type Reply } from '../../../chat/index.ts';
import { listProtocolPuzzles, renderProtocolPuzzle } from '../../exercises/index.ts';
import type { Wording } from '../actions.ts';
import type { PuzzleRequest, PuzzleState } from '../api.ts';
import { editPuzzleJob, playPuzzleJob } from '../jobs.ts';
import type { PuzzleContext } from '../services.ts';
import type { StoredPuzzlePlay } from '../store/plays.ts';
import { buildPuzzleList, chooseNextPuzzle, requirePuzzle } from '../views/list.ts';
import { buildPuzzleMessage } from '../views/message.ts';
import { creditAttempt } from './scoring.ts';

const OLD_REVISION_NOTICE =
  'That choice was for an earlier turn, so nothing changed. Here is where you are now.';
const CHANGED_PUZZLE_NOTICE = 'This puzzle has been updated since you last played, so your moves were reset.';

/** A new title, story or label leaves the moves valid, so it keeps the fingerprint. */
const getFingerprint = memoize(({ problem, design, fixes, answer }: Puzzle): string =>
  hash(
    'sha256',
    JSON.stringify([JUDGE_VERSION, problem, design, fixes.map((fix) => fix.design), answer]),
  ).slice(0, 16),
);

/** Checks whether an attack that won in another version of the puzzle wins in this one too. */
async function isStillWinning(
  puzzle: Puzzle,
  { play, score }: StoredPuzzlePlay,
  { workers }: PuzzleContext,
): Promise<boolean> {
  if (score || play.attack !== 'won') return false;
  try {
    const { view } = await workers.run(playPuzzleJob, { puzzle, play: { ...play, fixes: [] } });
    return view.attack?.status === 'broken';
  } catch (error) {
    if (error instanceof InvalidInputError) return false;
    throw error;
  }
}

/** Drops what can't be carried over to another version of the puzzle. Mistakes that were already made still count. */
function carryOver(
  { play, score }: StoredPuzzlePlay,
  keepsMoves: boolean,
): Pick<StoredPuzzlePlay, 'play' | 'isReplay'> {
  if (score) return { play: NEW_PLAY, isReplay: true };
  const attack = play.attack === 'won' && !keepsMoves ? undefined : play.attack;
  return {
    play: {
      ...play,
      moves: keepsMoves ? play.moves : [],
      attack,
      fixes: play.fixes.length > 0 ? ['rejected'] : [],
    },
    isReplay: false,
  };
}

/** Returns the learner's play. If the puzzle or the judge has changed since, it first saves what can be carried over. */
async function carryOverPlay(
  puzzle: Puzzle,
  context: PuzzleContext,
): Promise<{ row: StoredPuzzlePlay; notice?: string }> {
  const { store, learner, now } = context;
  const fingerprint = getFingerprint(puzzle);
  const row = (await store.puzzlePlays.get(learner.id, puzzle.id)) ?? {
    learner: learner.id,
    puzzle: puzzle.id,
    fingerprint,
    revision: 0,
    eventKey: '',
    updatedAt: now(),
    play: NEW_PLAY,
    isReplay: false,
    score: null,
    finishedAt: null,
  };
  if (row.fingerprint === fingerprint) return { row };
  const keepsMoves = await isStillWinning(puzzle, row, context);
  const reset = { ...row, ...carryOver(row, keepsMoves), fingerprint, revision: row.revision + 1 };
  return (await store.puzzlePlays.save(reset))
    ? { row: reset, notice: keepsMoves ? undefined : CHANGED_PUZZLE_NOTICE }
    : carryOverPlay(puzzle, context);
}

/** Credits the attempt if it has ended. Crediting again earns nothing more, and says what the attempt earned. */
async function creditAndDescribe(
  puzzle: Puzzle,
  row: StoredPuzzlePlay,
  view: PuzzleView,
  context: PuzzleContext,
): Promise<PuzzleState> {
  const credit = view.result && (await creditAttempt(puzzle, row, view.result, context));
  return { view, revision: row.revision, score: row.score ?? undefined, isReplay: row.isReplay, credit };
}

/**
 * Returns a puzzle where the learner left it, and credits the attempt if it has ended.
 *
 * @throws UserError if there is no such puzzle.
 */
export async function resumePuzzle(id: string, context: PuzzleContext): Promise<PuzzleState> {
  const puzzle = requirePuzzle(id);
  const { row, notice } = await carryOverPlay(puzzle, context);
  const { view } = await context.workers.run(playPuzzleJob, { puzzle, play: row.play });
  return { ...(await creditAndDescribe(puzzle, row, view, context)), notice };
}

/**
 * Takes one action and saves it. With an old revision, it changes nothing and returns the current state with a notice.
 *
 * @throws UserError or InvalidInputError if there is no such puzzle, or the action was not on offer.
 */
export async function actOnPuzzle(
  { id, revision, action }: PuzzleRequest,
  context: PuzzleContext,
): Promise<PuzzleState> {
  const { store, workers, eventKey, now } = context;
  const puzzle = requirePuzzle(id);
  const { row, notice } = await carryOverPlay(puzzle, context);
  const refuse = async () => ({
    ...(await resumePuzzle(id, context)),
    notice: notice ?? OLD_REVISION_NOTICE,
  });
  // This request was saved, and then interrupted before it could reply.
  if (row.eventKey === eventKey) return resumePuzzle(id, context);
  if (row.revision !== revision) return refuse();
  if (action.kind === 'replay' && !row.score)
    throw new UserError('Finish your first attempt before you play this puzzle again.');

  const { play, view } = await workers.run(
    action.kind === 'edit' ? editPuzzleJob : playPuzzleJob,
    action.kind === 'replay' ? { puzzle, play: NEW_PLAY } : { puzzle, play: row.play, action },
  );
  const usedAssistant =
    (action.kind !== 'replay' && row.play.usedAssistant) || !canSender('compete', context);
  const mark = usedAssistant ? { usedAssistant } : {};
  const next: StoredPuzzlePlay = {
    ...row,
    play: { ...play, ...mark },
    eventKey,
    revision: revision + 1,
    updatedAt: now(),
    isReplay: row.score !== null,
  };
  if (view.result && !row.score) {
    const { isCalled, movesOverPar, isFixed } = view.result;
    next.score = { isCalled, movesOverPar, isFixed, ...mark };
    next.finishedAt = next.updatedAt;
  }
  const state = await store.transaction(async () =>
    (await store.puzzlePlays.save(next)) ? creditAndDescribe(puzzle, next, view, context) : undefined,
  );
  // An action that lost the race must not show its outcome, or a player could try every answer at once.
  return state ?? refuse();
}

export async function resumePuzzleInChat(
  { puzzleId, level, wording }: { puzzleId?: string; level?: PuzzleLevel; wording?: Wording },
  context: PuzzleContext,
): Promise<Reply> {
  const id = puzzleId ?? (await chooseNextPuzzle(context, level))?.id;
  if (id === undefined) return privateReply(...(await buildPuzzleList(context, level)));
  if (listProtocolPuzzles(context).some((one) => one.id === id.toLowerCase()))
    return privateReply(...(await renderProtocolPuzzle(id, context)));
  return privateReply(...buildPuzzleMessage(await resumePuzzle(id, context), { wording }, context));
}
