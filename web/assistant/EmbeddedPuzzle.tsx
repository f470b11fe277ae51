import type { CallToolResult } from '@modelcontextprotocol/client';
import { formatPuzzleScore } from '@quorum/judge/puzzle-play';
import { useState } from 'react';
import { PUZZLE_MOVE_TOOL } from '../../adapters/mcp/wire.ts';
import type { PuzzleRequest, PuzzleState } from '../../src/features/puzzles/api.ts';
import { DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { usePendingAction } from '../lib/pending-action.ts';
import { PuzzleBoard } from '../puzzles/PuzzleBoard.tsx';
import { requestFromHost } from './host.ts';

interface EmbeddedPuzzleProps {
  readonly initialState: PuzzleState;
}

/** @throws Error with a message for the player. */
async function sendAction({ id, revision, action }: PuzzleRequest): Promise<PuzzleState> {
  const result = await requestFromHost<CallToolResult>('tools/call', {
    name: PUZZLE_MOVE_TOOL,
    arguments: { id, revision, ...action },
  }).catch(() => undefined);
  if (!result) throw new Error('Quorum didn’t answer. Try again, or tell your assistant what you choose.');
  if (result.isError) throw new Error(result.content.find((part) => part.type === 'text')?.text);
  return result.structuredContent as unknown as PuzzleState;
}

/** The model doesn't see the view's calls, and would otherwise go on asking the first question. */
function informModel({ view: { id, stage, result } }: PuzzleState): void {
  const text = result
    ? `The user finished the puzzle ${id}: ${formatPuzzleScore(result)}. ${result.takeaway}`
    : `The user is playing the puzzle ${id} in the view, and has reached “${stage} it”. The command /puzzle ${id} shows the current turn.`;
  // Not every host supports this, and the move is saved either way.
  requestFromHost('ui/update-model-context', { content: [{ type: 'text', text }] }).catch(() => {});
}

export function EmbeddedPuzzle({ initialState }: EmbeddedPuzzleProps) {
  const [{ view, revision, score, isReplay, credit, notice }, setState] = useState(initialState);
  const { run, isBusy, error } = usePendingAction(async (action: PuzzleRequest['action']) => {
    const next = await sendAction({ id: view.id, revision, action });
    setState(next);
    if (next.view.stage !== view.stage) informModel(next);
  });
  const ending = score && (
    <>
      <p>
        {isReplay && 'First attempt: '}
        {formatPuzzleScore(score)}
      </p>
      <p className="hint">{credit} Ask your assistant for the next puzzle.</p>
      <div className="toolbar">
        <button type="button" onClick={() => run({ kind: 'replay' })}>
          Play again
        </button>
      </div>
    </>
  );
  return (
    <section className="stack">
      <header className="toolbar">
        <h1>{view.title}</h1>
        <DifficultyBadge difficulty={view.level} />
        {isReplay && <span className="badge">Unscored replay</span>}
      </header>
      {notice && (
        <p className="callout warning" role="alert">
          {notice}
        </p>
      )}
      <PuzzleBoard view={view} isBusy={isBusy} onAction={run} ending={ending} />
      {error !== undefined && <ErrorMessage error={error} />}
    </section>
  );
}
