/** The MCP App: an AI assistant embeds this page beside a tool's result. It has no height unless there is something to play. */
import '../shell/base.css';
import './assistant.css';
import { createRoot } from 'react-dom/client';
import { ErrorBoundary } from 'react-error-boundary';
import { PLAYABLE_KEY } from '../../adapters/mcp/wire.ts';
import type { PlayableCounterexample } from '../../src/features/design/api.ts';
import type { PuzzleState } from '../../src/features/puzzles/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ignoreHeldEnter } from '../lib/keyboard.ts';
import { EmbeddedCounterexample } from './EmbeddedCounterexample.tsx';
import { EmbeddedPuzzle } from './EmbeddedPuzzle.tsx';
import { connectToHost } from './host.ts';

interface Playable {
  readonly counterexample?: PlayableCounterexample;
  readonly puzzle?: PuzzleState;
}

ignoreHeldEnter();
const root = createRoot(document.body.appendChild(document.createElement('main')));

// A dialog opens in the middle of the frame, which may be much taller than the screen.
addEventListener('focusin', ({ target }) =>
  (target as Element).closest('dialog')?.scrollIntoView({ block: 'nearest' }),
);

let resultCount = 0;
await connectToHost(({ _meta }) => {
  const { counterexample, puzzle } = (_meta?.[PLAYABLE_KEY] ?? {}) as Playable;
  // A host may also pass on the results of the view's own calls, which must not clear it.
  if (!counterexample && !puzzle) return;
  root.render(
    <ErrorBoundary
      key={++resultCount}
      fallback={<ErrorMessage error="This can’t be played here. Ask your assistant to show it as text." />}
    >
      {counterexample && <EmbeddedCounterexample {...counterexample} />}
      {puzzle && <EmbeddedPuzzle initialState={puzzle} />}
    </ErrorBoundary>,
  );
});
