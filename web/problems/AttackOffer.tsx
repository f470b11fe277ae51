import type { Brief } from '@quorum/judge/notation';
import type { AttackView, PuzzleAction } from '@quorum/judge/puzzle-play';
import { Hammer } from 'lucide-react';
import { lazy, Suspense, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { designApi } from '../design/api.ts';
import { LOAD_ONCE } from '../lib/api.ts';
import { usePendingAction } from '../lib/pending-action.ts';

const AttackBoard = lazy(async () => ({ default: (await import('../judge/AttackBoard.tsx')).AttackBoard }));

interface AttackOfferProps {
  readonly brief: Brief;
  /** The Races test has rejected it. */
  readonly submission: DesignSubmission;
  /** Also called if there turns out to be nothing for a player to find. */
  onShowSteps(): void;
}

/** Lets a learner look for the failing order of events before the judge shows it. */
export function AttackOffer({ brief, submission: { id, text }, onShowSteps }: AttackOfferProps) {
  const start = designApi.useQuery('design/attack', { id, moves: [] }, LOAD_ONCE);
  const [turns, setTurns] = useState<readonly { move: number; attack: AttackView }[]>([]);
  const [isOpen, setIsOpen] = useState(false);
  const attack = turns.at(-1)?.attack ?? start.data?.attack;
  const offer = useRef<HTMLDivElement>(null);

  function showSteps() {
    // The offer is about to disappear, so the panel around it takes the focus, which an open dialog would prevent.
    offer.current?.querySelector('dialog')?.close();
    if (offer.current?.contains(document.activeElement))
      offer.current.closest<HTMLElement>('[tabindex]')?.focus({ preventScroll: true });
    onShowSteps();
  }
  const withdraw = useEffectEvent(showSteps);
  const isUnavailable = !start.isLoading && !attack;
  useEffect(() => {
    if (isUnavailable) withdraw();
  }, [isUnavailable]);

  const { run, error } = usePendingAction(async (action: PuzzleAction) => {
    if (action.kind === 'give up') return showSteps();
    if (action.kind !== 'move') return setTurns(action.kind === 'undo' ? turns.slice(0, -1) : []);
    const next = await designApi.callSlow('design/attack', {
      id,
      moves: [...turns.map(({ move }) => move), action.index],
    });
    if (!next.attack)
      throw new Error('That move couldn’t be played. Try again, or give up to see the steps.');
    setTurns([...turns, { move: action.index, attack: next.attack }]);
  });

  return (
    <div ref={offer} className="toolbar">
      <button type="button" className="primary" onClick={() => setIsOpen(true)}>
        <Hammer /> Try to break it yourself
      </button>
      <button type="button" onClick={showSteps}>
        Show the steps
      </button>
      {isOpen && (
        <Dialog
          title="Break your design"
          className="attack-dialog"
          onClose={attack?.status === 'broken' ? showSteps : () => setIsOpen(false)}
        >
          <Suspense fallback={<Loading />}>
            {attack ? <AttackBoard brief={brief} text={text} attack={attack} onAction={run} /> : <Loading />}
          </Suspense>
          {error !== undefined && <ErrorMessage error={error} />}
        </Dialog>
      )}
    </div>
  );
}
