import { createRandomStream } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import type { CacheModel } from '../../model/mechanisms/cache-models.ts';
import type { AdmissionGate } from '../../model/mechanisms/gates.ts';
import type { ReplicationLagModel } from '../../model/mechanisms/replication-lag.ts';
import type { CompiledDesign } from '../plan.ts';

/** The stateful models that component kinds bring with them. Each array is indexed by component. */
export interface ComponentModels {
  readonly gates: readonly (AdmissionGate | undefined)[];
  readonly caches: readonly (CacheModel | undefined)[];
  readonly replicationModels: readonly (ReplicationLagModel | undefined)[];
}

export function createComponentModels({ design, stations }: CompiledDesign, seed: number): ComponentModels {
  const createRng = (component: number, purpose: string) =>
    createRandomStream(seed, `${getElementOrThrow(design.components, component).name}: ${purpose}`);
  return {
    gates: stations.map((station, c) => station.createGate?.(createRng(c, 'gate'))),
    caches: stations.map((station, c) => station.createCache?.(createRng(c, 'keys'))),
    replicationModels: stations.map((station, c) => station.createReplicationModel?.(createRng(c, 'rows'))),
  };
}
