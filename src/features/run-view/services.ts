import type { ScenarioRegistry } from '@quorum/sim';
import type { RequestContext } from '../../bot/command.ts';
import type { ReadOnly } from '../../bot/read-only.ts';
import type { WorkerPool } from '../../infra/workers/pool.ts';
import type { ExposureServices, ExposureStore } from '../season/index.ts';
import type { RunConfigRepository } from './store/runs.ts';

/** The repositories that this feature uses. */
export interface RunStore extends ExposureStore {
  readonly runs: RunConfigRepository;
  readonly questionReports: { listSetAside(learner: number): Promise<ReadonlySet<string>> };
}

/** What this feature needs from the rest of the application. `src/app` provides it. */
interface RunServices extends ExposureServices {
  readonly store: RunStore;
  readonly scenarios: ScenarioRegistry;
  readonly workers: WorkerPool;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
}

/** What this feature's handlers receive: the request and the services. */
export type RunContext = RequestContext & RunServices;

/** What `views/` receives: the same, without any method that writes. */
export type RunViewContext = ReadOnly<RunContext>;
