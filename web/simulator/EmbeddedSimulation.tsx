import type { Playback } from '@quorum/sim';
import { Maximize2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { findFirstViolation } from './Results.tsx';
import { RunPlayer } from './RunPlayer.tsx';
import { formatRunUrl } from './run-url.ts';
import { type RunRequest, useSimulation } from './useSimulation.ts';

const findHeadlineTime = (playback: Playback): number =>
  findFirstViolation(playback)?.at ??
  playback.span?.to ??
  playback.keyMoments.at(-1)?.at ??
  playback.durationUs;

/** A compact simulator for an article. It runs once it is about to be scrolled into view. Another run needs a new `key`. */
export function EmbeddedSimulation({ config }: { readonly config: RunRequest }) {
  const container = useRef<HTMLDivElement>(null);
  const [request, setRequest] = useState<RunRequest>();
  const { playback, explanation, faultExplanation, extendedConfig, error, retry } = useSimulation(request);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) =>
        entries.some(({ isIntersecting }) => isIntersecting) && setRequest((current) => current ?? config),
      { rootMargin: '200px' },
    );
    if (container.current) observer.observe(container.current);
    return () => observer.disconnect();
  }, [config]);

  return (
    <div className="embedded-simulation" ref={container}>
      {error && <ErrorMessage error={error} onRetry={retry} />}
      {playback ? (
        <RunPlayer
          isCompact
          playback={playback}
          explanation={explanation}
          faultExplanation={faultExplanation}
          initialTimeUs={explanation?.story?.moments[0]?.atUs ?? findHeadlineTime(playback)}
          extendedConfig={extendedConfig}
          onChange={(changed) => setRequest(changed)}
          renderActions={(time) => (
            <Link className="open-link" href={formatRunUrl(playback.config, time)}>
              <Maximize2 /> Open in the simulator
            </Link>
          )}
        />
      ) : (
        request && !error && <Loading />
      )}
    </div>
  );
}
