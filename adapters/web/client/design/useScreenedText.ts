/**
 * Keeps someone else's design from freezing the page. The workspace parses and lays out its text on the main thread,
 * so a text that the user did not type is first tried out in a Web Worker, which can be stopped.
 */
import workerFileName from 'virtual:design-worker';
import { useEffect, useState } from 'react';
import { createWorkerClient } from '../lib/workers.ts';

/** The worker judges a text by its own clock. This stops one that is stuck, and allows for downloading it. */
const WORKER_TIMEOUT_MS = 15_000;

const worker = createWorkerClient<string, boolean>(workerFileName, WORKER_TIMEOUT_MS);

async function tryOutText(text: string): Promise<boolean> {
  const isAffordable = (await worker.send(text)) === true;
  if (!isAffordable) worker.stop();
  return isAffordable;
}

/** A busy machine can make any text look slow once. The second try is in a new worker, which has cached nothing. */
const isTextAffordable = async (text: string): Promise<boolean> =>
  (await tryOutText(text)) || tryOutText(text);

interface ScreenedText {
  /** The latest text that passed. It lags behind while a newer one is tried out, and is absent until one has passed. */
  readonly safeText: string | undefined;
  /** Whether the latest text that was tried out is too large or too slow to show unasked. */
  readonly isHeldBack: boolean;
  /** Lets a text pass at once, because the user wrote it or asked for it. */
  accept(text: string): void;
}

export function useScreenedText(text: string): ScreenedText {
  const [safeText, setSafeText] = useState(text === '' ? text : undefined);
  const [isHeldBack, setIsHeldBack] = useState(false);
  const isSafe = text === safeText;

  useEffect(() => {
    if (isSafe) return setIsHeldBack(false);
    let isLatest = true;
    void worker.enqueue(async () => {
      const isAffordable = isLatest && (await isTextAffordable(text).catch(() => false));
      if (!isLatest) return;
      setIsHeldBack(!isAffordable);
      if (isAffordable) setSafeText(text);
    });
    return () => {
      isLatest = false;
    };
  }, [text, isSafe]);

  return { safeText, isHeldBack: isHeldBack && !isSafe, accept: setSafeText };
}
