import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { Messenger } from '../../chat/adapter.ts';
import type { Platform } from '../../chat/index.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { LearningService } from '../practice/index.ts';
import type { RunStore } from '../run-view/index.ts';

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface SimulateServices {
  readonly store: RunStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Returns the messenger of a platform, or `undefined` while it is not connected. */
  messenger(platform: Platform): Messenger | undefined;
}

/** What `commands/` and `flows/` receive: the request and the services. */
export type SimulateContext = RequestContext & SimulateServices;

/** What `views/` receives: the same, without any method that writes. */
export type SimulateViewContext = ReadOnly<SimulateContext>;
