/**
 * Runs unmodified programs written for Maelstrom (github.com/jepsen-io/maelstrom). They have their own clocks
 * and threads, so unlike every other run, these take real time and cannot be reproduced from a run config.
 * They produce the same kind of trace as a simulated run.
 *
 * Reading order:
 * 1. `wire.ts` is the protocol, with one JSON object per line.
 * 2. `workload.ts` defines what clients request and what must hold. `workloads/` has the workloads.
 * 3. `run.ts` performs one run: startup, load under faults, recovery and final reads.
 * 4. `network.ts` carries messages between `processes.ts`, `services.ts` and `client.ts`. `nemesis.ts` plans
 *   its faults.
 * 5. `result.ts` checks the properties and computes the metrics, `efficiency.ts` compares them with the Gossip Glomers
 *    targets, and `diagram.ts` draws the run.
 */

import { growOnlyCounterWorkload, positiveNegativeCounterWorkload } from './workloads/counters.ts';
import { echoWorkload } from './workloads/echo.ts';
import { kafkaWorkload } from './workloads/kafka.ts';
import { linearizableKvWorkload } from './workloads/lin-kv.ts';
import { broadcastWorkload, growOnlySetWorkload } from './workloads/sets.ts';
import { listAppendWorkload, readWriteRegisterWorkload } from './workloads/transactions.ts';
import { uniqueIdsWorkload } from './workloads/unique-ids.ts';

export { createNodeProcessLauncher } from './processes.ts';
export { checkMaelstromRun, type MaelstromResult } from './result.ts';
export { recordMaelstromRun } from './run.ts';

export const MAELSTROM_WORKLOADS = {
  echo: echoWorkload,
  'unique-ids': uniqueIdsWorkload,
  broadcast: broadcastWorkload,
  'g-set': growOnlySetWorkload,
  'g-counter': growOnlyCounterWorkload,
  'pn-counter': positiveNegativeCounterWorkload,
  kafka: kafkaWorkload,
  'txn-rw-register': readWriteRegisterWorkload,
  'txn-list-append': listAppendWorkload,
  'lin-kv': linearizableKvWorkload,
};
