/** Follows the reader through an article. */
import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { retry } from '../../src/lib/retry.ts';
import { courseApi, useReadingProgress } from '../api/course.ts';
import { reloadNextTask } from '../components/NextTask.tsx';
import { isTransientError } from '../lib/http.ts';

/** Scrolling past a section doesn't count as reading it. */
const MIN_READING_TIME_MS = 2000;
const RETRY_DELAY_MS = 15_000;

/** Returns the ids of the sections in the upper part of the window, from top to bottom. */
export function useVisibleSections(article: RefObject<HTMLElement | null>): readonly string[] {
  const [ids, setIds] = useState<readonly string[]>([]);
  useEffect(() => {
    const sections = [...(article.current?.querySelectorAll(':scope > section[id]') ?? [])];
    const visible = new Set<Element>();
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) visible[isIntersecting ? 'add' : 'delete'](target);
        setIds(sections.filter((section) => visible.has(section)).map(({ id }) => id));
      },
      { rootMargin: '-120px 0px -35% 0px' },
    );
    for (const section of sections) observer.observe(section);
    return () => observer.disconnect();
  }, [article]);
  return ids;
}

/** Records the sections that stay in view. If the connection is lost, it keeps trying while the app is open. */
export function useRecordReading(lessonId: string, visibleIds: readonly string[]): void {
  const { mutate } = useReadingProgress();
  const record = useEffectEvent(async (pageIds: readonly string[]) => {
    // The top section goes last, because the latest record is where the learner resumes.
    for (const pageId of pageIds.toReversed())
      await mutate(saveUntilDelivered(lessonId, pageId), { revalidate: false, throwOnError: false });
    await reloadNextTask();
  });
  /** When each section came into view, until it is recorded. */
  const arrivals = useRef(new Map<string, number>()).current;
  useEffect(() => {
    const now = performance.now();
    // For someone who scrolls steadily, the view changes too often for the timer below.
    for (const [id, arrivedAt] of arrivals) {
      if (visibleIds.includes(id)) continue;
      arrivals.delete(id);
      if (now - arrivedAt >= MIN_READING_TIME_MS) void record([id]);
    }
    for (const id of visibleIds) if (!arrivals.has(id)) arrivals.set(id, now);
    const timer = setTimeout(() => {
      arrivals.clear();
      void record(visibleIds);
    }, MIN_READING_TIME_MS);
    return () => clearTimeout(timer);
  }, [visibleIds, arrivals]);
}

const saveUntilDelivered = (lessonId: string, pageId: string) =>
  retry(() => courseApi.call('learn/read', { lessonId, pageId }), {
    delayMs: RETRY_DELAY_MS,
    shouldRetry: isTransientError,
  });
