/** Saves and loads designs by short id for every command that shows one. */
import { LRUCache } from 'lru-cache';
import { subscribeToFormDrafts } from '../../bot/form-drafts.ts';
import type { ClusterCoordination } from '../../chat/cluster.ts';
import type { DesignRunConfig } from '../../load-simulator/model/run-config.ts';
import type { DesignContext } from './services.ts';

type DesignCacheContext = Pick<DesignContext, 'learner' | 'cluster'> & {
  readonly store: Pick<DesignContext['store'], 'designs'>;
};

/**
 * Recently used designs stay in memory because a form must open immediately, with no time for a database
 * query.
 */
const recentDesigns = new LRUCache<string, DesignRunConfig>({ max: 500 });

export const getCachedDesign = (id: string): DesignRunConfig | undefined => recentDesigns.get(id);

/** Mirrors the caches of other processes, because the click that opens a form can reach any of them. */
export function subscribeToDesignCacheUpdates(cluster: ClusterCoordination): void {
  cluster.subscribe<{ id: string; runConfig?: DesignRunConfig }>('design', ({ id, runConfig }) =>
    recentDesigns.set(id, runConfig),
  );
  subscribeToFormDrafts(cluster);
}

function cacheDesign(
  id: string,
  runConfig: DesignRunConfig | undefined,
  cluster: ClusterCoordination | undefined,
): void {
  recentDesigns.set(id, runConfig);
  void cluster?.publish('design', { id, runConfig });
}

/** Saves a run config for the current learner and returns an id that anyone can use to open it. */
export async function saveDesign(
  runConfig: DesignRunConfig,
  { store, learner, cluster }: DesignCacheContext,
): Promise<string> {
  const id = await store.designs.save(runConfig, learner.id);
  cacheDesign(id, runConfig, cluster);
  return id;
}

/** Loads a design from the database, which alone knows whether it was deleted, and caches it for forms. */
export async function loadDesign(
  id: string,
  { store, cluster }: DesignCacheContext,
): Promise<DesignRunConfig | undefined> {
  const runConfig = await store.designs.get(id);
  cacheDesign(id, runConfig, cluster);
  return runConfig;
}

export const createDesignRunConfig = (text: string): DesignRunConfig => ({ text, seed: 1, faults: [] });
