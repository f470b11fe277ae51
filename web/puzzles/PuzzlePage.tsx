import './pages.css';
import { formatPuzzleScore, type PuzzleView } from '@quorum/judge/puzzle-play';
import { BookOpen } from 'lucide-react';
import { Link, useParams } from 'wouter';
import type { PuzzleRequest, PuzzleState } from '../../src/features/puzzles/api.ts';
import { matchesLoopbackHost } from '../../src/lib/loopback.ts';
import { puzzlesApi } from '../api/puzzles.ts';
import { CopyField } from '../components/CopyField.tsx';
import { DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { showToast } from '../lib/toasts.ts';
import { PuzzleBoard } from './PuzzleBoard.tsx';

export default function PuzzlePage() {
  const { puzzle = '' } = useParams();
  return <OpenPuzzle key={puzzle} id={puzzle} />;
}

function showNotice({ notice }: PuzzleState): void {
  if (notice) showToast(notice);
}

function OpenPuzzle({ id }: { readonly id: string }) {
  // The verdict on a player's own fix is sent only once, so a return to the tab must not reload the puzzle.
  const query = puzzlesApi.useQuery(
    'design/puzzle',
    { id },
    { ...ALWAYS_RELOAD, revalidateOnFocus: false, onSuccess: showNotice },
  );
  const state = query.data;
  const { run, isBusy, error } = usePendingAction(async (action: PuzzleRequest['action']) => {
    const call = action.kind === 'edit' ? puzzlesApi.callSlow : puzzlesApi.call;
    const next = await call('design/puzzle-act', { id, revision: state?.revision ?? 0, action });
    showNotice(next);
    await query.mutate(next, { revalidate: false });
  });
  if (!state) return <PendingPage query={query} />;
  const { view, isReplay } = state;
  return (
    <Page
      title={view.title}
      className="puzzle-page"
      actions={
        <>
          {isReplay && <span className="badge">Unscored replay</span>}
          <DifficultyBadge difficulty={view.level} />
        </>
      }
    >
      <PuzzleBoard
        view={view}
        isBusy={isBusy}
        onAction={run}
        ending={
          view.result && (
            <Ending state={state} result={view.result} onReplay={() => run({ kind: 'replay' })} />
          )
        }
      />
      {error !== undefined && <ErrorMessage error={error} />}
    </Page>
  );
}

interface EndingProps {
  readonly state: PuzzleState;
  readonly result: NonNullable<PuzzleView['result']>;
  onReplay(): void;
}

function Ending({
  state: {
    view: { id, title },
    score,
    isReplay,
    credit,
  },
  result,
  onReplay,
}: EndingProps) {
  // No one else could open a link to this computer.
  const invitation = matchesLoopbackHost(location.hostname)
    ? ''
    : ` · Try it: ${new URL(`puzzles/${id}`, document.baseURI).href}`;
  return (
    <>
      <div className="toolbar">
        <ContinueLink more={{ label: 'Next puzzle', path: '/puzzles/next' }} />
        <Link className="button" href={`/learn/${result.kind.lesson}#${result.kind.section}`}>
          <BookOpen /> Read the lesson
        </Link>
        <button type="button" onClick={onReplay}>
          Play again
        </button>
      </div>
      <details>
        <summary>{isReplay ? 'Your first result' : 'Your result'}</summary>
        <div className="sharing stack">
          {credit && <p>{credit}</p>}
          <CopyField
            label="Share your result, without spoilers"
            text={`Design review, “${title}”: ${formatPuzzleScore(score ?? result)}${invitation}`}
          />
        </div>
      </details>
    </>
  );
}
