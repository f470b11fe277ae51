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

/** Why a text isn't shown unasked: it is too large or too slow, or the worker that would tell didn't load. */
type HoldReason = 'too-costly' | 'not-loaded';

async function tryOutText(text: string): Promise<HoldReason | undefined> {
  const response = await worker.send(text).catch(() => 'error' as const);
  if (response === true) return undefined;
  worker.stop();
  return response === 'error' ? 'not-loaded' : 'too-costly';
}

/** A busy machine can make any text look slow once. The second try is in a new worker, which has cached nothing. */
const findHoldReason = async (text: string): Promise<HoldReason | undefined> =>
  (await tryOutText(text)) && tryOutText(text);

interface ScreenedText {
  /** The latest text that passed. It lags behind while a newer one is tried out, and is absent until one has passed. */
  readonly safeText: string | undefined;
  /** It is present if the latest text that was tried out didn't pass. */
  readonly holdReason: HoldReason | undefined;
  /** Lets a text pass at once, because the user wrote it or asked for it. */
  accept(text: string): void;
}

export function useScreenedText(text: string): ScreenedText {
  const [safeText, setSafeText] = useState(text === '' ? text : undefined);
  const [holdReason, setHoldReason] = useState<HoldReason>();
  const isSafe = text === safeText;

  useEffect(() => {
    if (isSafe) return setHoldReason(undefined);
    let isLatest = true;
    void worker.enqueue(async () => {
      const reason = isLatest ? await findHoldReason(text) : undefined;
      if (!isLatest) return;
      setHoldReason(reason);
      if (!reason) setSafeText(text);
    });
    return () => {
      isLatest = false;
    };
  }, [text, isSafe]);

  return { safeText, holdReason: isSafe ? undefined : holdReason, accept: setSafeText };
}
