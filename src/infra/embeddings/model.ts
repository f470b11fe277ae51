import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { FairQueue } from '../../chat/fair-queue.ts';
import { getCurrentRequester } from '../../chat/request-context.ts';
import type { CorpusStore } from './corpus-store.ts';

export interface EmbeddingModel {
  /** The model's name, for telling users which method produced a result. */
  readonly name: string;
  /**
   * Returns one unit vector per text, in order. The vectors are cached and shared, so don't modify them. Only about the
   * first 200 words of a text count, so split longer texts. A call takes at most 4,000 texts, unless they are a corpus.
   *
   * It never rejects. It returns `undefined` if the model isn't ready, has failed, is overloaded or runs out of time.
   * The caller then falls back to keywords and says so. Vectors that were finished in time stay cached.
   */
  embed(texts: readonly string[], options?: EmbedOptions): Promise<readonly Float32Array[] | undefined>;
}

interface EmbedOptions {
  /**
   * Names a large, fixed set of texts, such as `lessons`. Its vectors are saved on disk under this name, and the call may
   * take minutes, so no user should wait for it. Never use it for what users wrote.
   */
  readonly corpusName?: string;
}

export interface EmbeddingModelParts {
  readonly name: string;
  /** Is never called concurrently. It returns `undefined` on failure and must not reject. */
  embedText(text: string): Promise<Float32Array | undefined>;
  readonly corpusStore: CorpusStore;
  /** The limit for a whole call, including its time in the queue. */
  readonly timeoutMs: number;
}

/** Returns the cosine similarity of two unit vectors, from -1 to 1. Unrelated texts score near 0. */
export function cosineSimilarity(a: Float32Array, b: Float32Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += (a[i] as number) * (b[i] as number);
  return sum;
}

const MAX_TEXTS_PER_CALL = 4000;
/** This bounds the tokenizer's work. It is more than the 256 tokens that the model reads. */
const MAX_TEXT_LENGTH = 2000;
const CORPUS_TIMEOUT_MS = 600_000;
const MAX_WAITING_CALLS = { total: 1000, perUser: 100 };
/** About 30 MB, which holds every lesson and every problem's reference texts. */
const MAX_CACHED_VECTORS = 16_000;

/**
 * Adds caching, fair queuing and limits to a function that embeds one text at a time.
 *
 * A call queues its next text only when the previous one is done, so a bulk job delays another call by one text per
 * turn. Batching would also make a vector depend on its neighbors, because a quantized model scales a batch as a whole.
 */
export function createEmbeddingModel({
  name,
  embedText,
  corpusStore,
  timeoutMs,
}: EmbeddingModelParts): EmbeddingModel {
  // The keys are hashes, so that the cache doesn't retain what users wrote.
  const cache = new LRUCache<string, Float32Array>({ max: MAX_CACHED_VECTORS });
  const queue = new FairQueue<() => Promise<void>>();
  let isDraining = false;

  async function drainQueue(): Promise<void> {
    if (isDraining) return;
    isDraining = true;
    for (let task = queue.dequeue(); task; task = queue.dequeue()) await task();
    isDraining = false;
  }

  function embedInTurn(text: string, key: string, deadline: AbortSignal): Promise<Float32Array | undefined> {
    const { fairnessKey } = getCurrentRequester();
    const [, waitingForUser] = queue.countWaiting(fairnessKey);
    const { promise, resolve } = Promise.withResolvers<Float32Array | undefined>();
    if (
      deadline.aborted ||
      queue.size >= MAX_WAITING_CALLS.total ||
      waitingForUser >= MAX_WAITING_CALLS.perUser
    )
      return Promise.resolve(undefined);
    const task = async () => {
      // Another call may have embedded the same text while this one waited.
      const vector = cache.get(key) ?? (await embedText(text));
      if (vector) cache.set(key, vector);
      resolve(vector);
    };
    const giveUp = () => {
      queue.remove(task);
      resolve(undefined);
    };
    deadline.addEventListener('abort', giveUp);
    queue.enqueue(fairnessKey, task);
    void drainQueue();
    return promise.finally(() => deadline.removeEventListener('abort', giveUp));
  }

  async function embedAll(texts: readonly string[], limitMs: number): Promise<Float32Array[] | undefined> {
    const deadline = AbortSignal.timeout(limitMs);
    const vectors: Float32Array[] = [];
    for (const fullText of texts) {
      const text = fullText.slice(0, MAX_TEXT_LENGTH);
      const key = hash('sha256', text, 'base64');
      const vector = cache.get(key) ?? (await embedInTurn(text, key, deadline));
      if (!vector) return undefined;
      vectors.push(vector);
    }
    return vectors;
  }

  return {
    name,
    async embed(texts, { corpusName } = {}) {
      if (corpusName === undefined)
        return texts.length > MAX_TEXTS_PER_CALL ? undefined : embedAll(texts, timeoutMs);
      const saved = await corpusStore.load(corpusName, texts);
      if (saved) return saved;
      const vectors = await embedAll(texts, CORPUS_TIMEOUT_MS);
      if (vectors) corpusStore.save(corpusName, texts, vectors);
      return vectors;
    },
  };
}
