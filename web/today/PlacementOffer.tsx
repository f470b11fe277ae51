import { formatCountWithNoun } from '@quorum/util';
import { ArrowRight } from 'lucide-react';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { todayApi } from './api.ts';
import { Panel } from './Panel.tsx';

export function PlacementOffer({
  questionCount,
  isPrimary,
}: {
  readonly questionCount: number;
  readonly isPrimary?: boolean;
}) {
  const [, navigate] = useLocation();
  const [error, setError] = useState<unknown>();
  const start = () =>
    todayApi
      .call('learn/start-placement', {})
      .then(
        ({ item }) => navigate(item ? `/placement?session=${item.sessionId}&question=1` : '/placement'),
        setError,
      );
  return (
    <Panel title="Find your starting point">
      <footer>
        <p>
          Answer {formatCountWithNoun(questionCount, 'question')}, one per topic. Your study plan will give
          more time to the topics that you miss.
        </p>
        <button type="button" className={isPrimary ? 'primary' : undefined} onClick={start}>
          Take the placement quiz <ArrowRight />
        </button>
      </footer>
      {error !== undefined && <ErrorMessage error={error} />}
    </Panel>
  );
}
