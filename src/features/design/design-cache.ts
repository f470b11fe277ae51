/** Saves and loads designs by short id for the buttons and forms that refer to one. */
import { LRUCache } from 'lru-cache';
import { subscribeToFormDrafts } from '../../bot/form-drafts.ts';
import type { ClusterCoordination } from '../../chat/cluster.ts';
import type { DesignContext } from './services.ts';

type DesignCacheContext = Pick<DesignContext, 'learner' | 'cluster'> & {
  readonly store: Pick<DesignContext['store'], 'designs'>;
};

/**
 * Recently used designs stay in memory because a form must open immediately, with no time for a database
 * query.
 */
const recentDesigns = new LRUCache<string, string>({ max: 500 });

/** Mirrors the caches of other processes, because the click that opens a form can reach any of them. */
export function subscribeToDesignCacheUpdates(cluster: ClusterCoordination): void {
  cluster.subscribe<{ id: string; text?: string }>('design', ({ id, text }) => recentDesigns.set(id, text));
  subscribeToFormDrafts(cluster);
}

function cacheDesign(id: string, text: string | undefined, cluster: ClusterCoordination | undefined): void {
  recentDesigns.set(id, text);
  void cluster?.publish('design', { id, text });
}

/** Drops deleted designs from memory, in every process. One that someone else also saved is loaded again when needed. */
export function evictDesigns(ids: readonly string[], { cluster }: Pick<DesignCacheContext, 'cluster'>): void {
  for (const id of ids) cacheDesign(id, undefined, cluster);
}

/** Saves a design's text for the current learner and returns its id. */
export async function saveDesign(
  text: string,
  { store, learner, cluster }: DesignCacheContext,
): Promise<string> {
  const id = await store.designs.save(text, learner.id);
  cacheDesign(id, text, cluster);
  return id;
}

/** Loads a design that the current learner has saved. Its id alone gives nobody access. */
export async function loadOwnDesign(
  id: string,
  { store, learner }: DesignCacheContext,
): Promise<string | undefined> {
  return (await store.designs.listIds(learner.id)).includes(id) ? store.designs.get(id) : undefined;
}
