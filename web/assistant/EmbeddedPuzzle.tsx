import type { App } from '@modelcontextprotocol/ext-apps/app-with-deps';
import { formatPuzzleScore } from '@quorum/judge/puzzle-play';
import { useState } from 'react';
import { PUZZLE_MOVE_TOOL } from '../../adapters/mcp/wire.ts';
import type { PuzzleRequest, PuzzleState } from '../../src/features/puzzles/api.ts';
import { DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { usePendingAction } from '../lib/pending-action.ts';
import { PuzzleBoard } from '../puzzles/PuzzleBoard.tsx';

interface EmbeddedPuzzleProps {
  readonly app: App;
  readonly initialState: PuzzleState;
}

/** @throws Error with a message for the player. */
async function sendAction(app: App, { id, revision, action }: PuzzleRequest): Promise<PuzzleState> {
  const result = await app
    .callServerTool({ name: PUZZLE_MOVE_TOOL, arguments: { id, revision, ...action } })
    .catch(() => undefined);
  if (!result) throw new Error('Quorum didn’t answer. Try again, or tell your assistant what you choose.');
  if (result.isError) throw new Error(result.content.find((part) => part.type === 'text')?.text);
  return result.structuredContent as unknown as PuzzleState;
}

/** The model doesn't see the view's calls, and would otherwise go on asking the first question. */
function informModel(app: App, { view: { id, stage, result } }: PuzzleState): void {
  if (!app.getHostCapabilities()?.updateModelContext) return;
  const text = result
    ? `The user finished the puzzle ${id}: ${formatPuzzleScore(result)}. ${result.takeaway}`
    : `The user is playing the puzzle ${id} in the view, and has reached “${stage} it”. The command /design review ${id} shows the current turn.`;
  // The move is saved whether or not the model hears of it.
  app.updateModelContext({ content: [{ type: 'text', text }] }).catch(() => {});
}

export function EmbeddedPuzzle({ app, initialState }: EmbeddedPuzzleProps) {
  const [{ view, revision, score, isReplay, credit, notice }, setState] = useState(initialState);
  const { run, isBusy, error } = usePendingAction(async (action: PuzzleRequest['action']) => {
    const next = await sendAction(app, { id: view.id, revision, action });
    setState(next);
    if (next.view.stage !== view.stage) informModel(app, next);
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
