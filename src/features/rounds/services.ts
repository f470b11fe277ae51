import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { Outbox } from '../../chat/adapter.ts';
import type { ClusterCoordination } from '../../chat/cluster.ts';
import type { Platform } from '../../chat/index.ts';
import type { DeliveryRepository } from '../../infra/db/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { AnswerRepository } from '../practice/index.ts';
import type { RunConfigRepository } from '../run-view/index.ts';
import type { RoundRepository } from './store/rounds.ts';

/** The repositories that this feature uses. */
interface RoundStore {
  readonly answers: AnswerRepository;
  readonly deliveries: DeliveryRepository;
  readonly rounds: RoundRepository;
  readonly runs: RunConfigRepository;
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface RoundServices {
  readonly store: RoundStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  /** The other processes. It is absent when this is the only one. */
  readonly cluster?: ClusterCoordination;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Returns the outbox of a platform, or `undefined` while it is not connected. */
  outbox(platform: Platform): Outbox | undefined;
}

/** What this feature's handlers receive: the request and the services. */
export type RoundContext = RequestContext & RoundServices;
