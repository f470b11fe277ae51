import { useEffect, useState } from 'react';
import { puzzlesApi } from '../api/puzzles.ts';
import { PendingPage, RedirectPage } from '../components/Page.tsx';

/** Opens whichever puzzle is next when the link is followed. A cached list could name the one that was just played. */
export default function NextPuzzlePage() {
  const [path, setPath] = useState<string>();
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    if (error) return;
    puzzlesApi
      .call('design/puzzles', {})
      .then(({ nextId }) => setPath(nextId ? `/puzzles/${nextId}` : '/practice?kind=puzzle'), setError);
  }, [error]);
  return path ? (
    <RedirectPage to={path} replace />
  ) : (
    <PendingPage query={{ error, mutate: () => setError(undefined) }} />
  );
}
