import type { Brief } from '@quorum/judge/notation';
import type { AttackView, PuzzleAction } from '@quorum/judge/puzzle-play';
import { Hammer } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import type { DesignSubmission } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { usePendingAction } from '../lib/pending-action.ts';

const AttackBoard = lazy(async () => ({ default: (await import('../judge/AttackBoard.tsx')).AttackBoard }));

interface AttackOfferProps {
  readonly brief: Brief;
  /** The Races test has rejected it. */
  readonly submission: DesignSubmission;
}

/** Lets a learner play the failing order of events. It shows nothing if there is none for a player to find. */
export function AttackOffer({ brief, submission: { id, text } }: AttackOfferProps) {
  const start = designApi.useQuery('design/attack', { id, moves: [] }, LOAD_ONCE);
  const [turns, setTurns] = useState<readonly { move: number; attack: AttackView }[]>([]);
  const [isOpen, setIsOpen] = useState(false);
  const attack = turns.at(-1)?.attack ?? start.data?.attack;

  const { run, error } = usePendingAction(async (action: PuzzleAction) => {
    if (action.kind === 'give up') return setIsOpen(false);
    if (action.kind !== 'move') return setTurns(action.kind === 'undo' ? turns.slice(0, -1) : []);
    const next = await designApi.callSlow('design/attack', {
      id,
      moves: [...turns.map(({ move }) => move), action.index],
    });
    if (!next.attack)
      throw new Error('That move couldn’t be played. Try again, or give up to see the steps.');
    setTurns([...turns, { move: action.index, attack: next.attack }]);
  });

  if (!attack) return null;
  return (
    <>
      <button type="button" onClick={() => setIsOpen(true)}>
        <Hammer /> Try to break it yourself
      </button>
      {isOpen && (
        <Dialog title="Break your design" className="attack-dialog" onClose={() => setIsOpen(false)}>
          <Suspense fallback={<Loading />}>
            <AttackBoard brief={brief} text={text} attack={attack} onAction={run} />
          </Suspense>
          {error !== undefined && <ErrorMessage error={error} />}
        </Dialog>
      )}
    </>
  );
}
