import { ChartGantt, Play } from 'lucide-react';
import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { courseApi } from '../api/course.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useTheme } from '../lib/theme.ts';

const EmbeddedSimulation = lazy(async () => ({
  default: (await import('../simulator/EmbeddedSimulation.tsx')).EmbeddedSimulation,
}));

/**
 * A lesson's diagram, which loads when the reader gets near it. The text refers to the diagram's numbered events, so
 * the diagram comes first, and a button replaces it with the live simulation.
 */
export function Figure({ lessonId, figureId }: { readonly lessonId: string; readonly figureId: string }) {
  const element = useRef<HTMLElement>(null);
  const [isNear, setNear] = useState(false);
  const [liveIndex, setLiveIndex] = useState<number>();
  const theme = useTheme();
  const { data, error, isLoading, mutate } = courseApi.useQuery(
    'learn/figure',
    isNear ? { lessonId, figureId, theme } : null,
    {
      ...LOAD_ONCE,
      keepPreviousData: true,
    },
  );

  useEffect(() => {
    if (!element.current) return;
    const observer = new IntersectionObserver((entries) => setNear(entries.at(-1)?.isIntersecting ?? false), {
      root: element.current.closest('main, dialog'),
      rootMargin: '800px 0px',
    });
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);

  const liveRun = liveIndex === undefined ? undefined : data?.runs[liveIndex];
  if (data && !data.caption)
    return (
      <figure ref={element} className="lesson-figure drawn">
        <img src={data.image.url} width={data.image.width} height={data.image.height} alt={data.alt} />
      </figure>
    );
  return (
    <figure ref={element} className="lesson-figure" aria-busy={(!data || isLoading) && !error}>
      {!data &&
        (error ? (
          <ErrorMessage error={error} onRetry={() => mutate()} />
        ) : (
          <p className="placeholder">Drawing…</p>
        ))}
      {data && (
        <div className="toolbar">
          <button
            type="button"
            className="ghost"
            aria-pressed={!liveRun}
            onClick={() => setLiveIndex(undefined)}
          >
            <ChartGantt /> Diagram
          </button>
          {data.runs.map((_, i) => (
            <button
              key={i}
              type="button"
              className="ghost"
              aria-pressed={i === liveIndex}
              onClick={() => setLiveIndex(i)}
            >
              <Play /> {data.runs.length === 1 ? 'Run it live' : ['Top run', 'Bottom run'][i]}
            </button>
          ))}
        </div>
      )}
      {data && error && <ErrorMessage error={error} onRetry={() => mutate()} />}
      {liveRun ? (
        <Suspense fallback={<Loading />}>
          <EmbeddedSimulation key={JSON.stringify(liveRun)} config={liveRun} />
        </Suspense>
      ) : (
        data && (
          <DiagramImage
            src={data.image.url}
            width={data.image.width}
            height={data.image.height}
            alt={data.alt}
          />
        )
      )}
      {data?.moments && !liveRun && (
        <figcaption className="moments">
          <Markdown source={data.moments} />
        </figcaption>
      )}
      {data?.caption && !data.moments && !liveRun && (
        <figcaption>
          <Markdown source={data.caption} />
        </figcaption>
      )}
    </figure>
  );
}
