import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { ProcessServices } from '../../bot/services.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { LearningService } from '../practice/index.ts';
import type { RunStore } from '../run-view/index.ts';

/** What this feature needs from the rest of the application. `src/app` provides it. */
export interface SimulateServices extends ProcessServices {
  readonly store: RunStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  readonly learning: LearningService;
}

/** What `commands/` and `flows/` receive: the request and the services. */
export type SimulateContext = RequestContext & SimulateServices;

/** What `views/` receives: the same, without any method that writes. */
export type SimulateViewContext = ReadOnly<SimulateContext>;
