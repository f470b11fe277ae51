import type { TraceEvent } from '@quorum/sim';
import { MaelstromNetworkClient } from './client.ts';
import type { RealTimeClock } from './clock.ts';
import { planNemesisFaults } from './nemesis.ts';
import { type MaelstromHaltReason, type MaelstromMessageLogger, MaelstromNetwork } from './network.ts';
import type { NodeProcessLauncher } from './processes.ts';
import type { MaelstromSettings } from './settings.ts';
import type { MaelstromWorkload, WorkloadCall, WorkloadSession } from './workload.ts';

/** If timers fire later than this, the user is warned that the machine is too busy. */
const LAG_WARNING_MS = 250;

/** Everything that happened in one run. */
export interface MaelstromRecording {
  readonly workload: MaelstromWorkload;
  readonly settings: MaelstromSettings;
  readonly session: WorkloadSession;
  /** `at` is in microseconds since every node was ready. Messages sent before then have the time 0. */
  readonly events: readonly TraceEvent[];
  /** The calls in order of completion. */
  readonly calls: readonly WorkloadCall[];
  readonly clients: readonly string[];
  readonly warnings: readonly string[];
  /**
   * How much a measured latency may owe to the machine. It is the longest that any timer was late, or infinity if
   * the machine was overloaded.
   */
  readonly timingErrorMs: number;
  readonly haltReason: MaelstromHaltReason | undefined;
}

/** Runs the program under a workload, in real time. No process or timer outlives the call. */
export async function recordMaelstromRun(
  workload: MaelstromWorkload,
  settings: MaelstromSettings,
  launch: NodeProcessLauncher,
  logMessage?: MaelstromMessageLogger,
): Promise<MaelstromRecording> {
  const session = workload.createSession(settings);
  const network = new MaelstromNetwork(settings, launch, logMessage);
  const { clock } = network;
  const calls: WorkloadCall[] = [];
  const clients = Array.from(
    { length: Math.max(settings.clients, settings.nodeIds.length) },
    (_, i) => new MaelstromNetworkClient(i, network, settings, calls),
  );
  const runOnEachNode = (action: (client: MaelstromNetworkClient) => Promise<void>) =>
    Promise.all(clock.isStopped ? [] : clients.slice(0, settings.nodeIds.length).map(action));
  try {
    const { setup, readFinalState } = session;
    await runOnEachNode((client) =>
      client.sendSetupRequest({
        type: 'init',
        node_id: client.node,
        node_ids: settings.nodeIds,
      }),
    );
    if (setup) await runOnEachNode((client) => client.sendSetupRequest(setup));
    const readyAtUs = clock.isStopped ? 0 : clock.nowUs();
    for (const { atMs, fault } of planNemesisFaults(settings))
      clock.schedule(atMs, () => network.injectFault(fault));
    await Promise.all([
      clock.sleep(settings.loadMs),
      ...clients
        .slice(0, settings.clients)
        .map((client) => generateLoad(client, session, clock, settings, workload.sendsBursts)),
    ]);
    if (readFinalState) {
      await clock.sleep(settings.recoveryMs);
      await runOnEachNode(readFinalState);
    }
    if (settings.rate === 0)
      network.warn(
        'idle',
        'With --rate 0 there is no load, so a pass shows only that the nodes keep running.',
      );
    const wasOverloaded = clock.maxLagMs > LAG_WARNING_MS;
    if (wasOverloaded)
      network.warn(
        'late',
        `This machine fell up to ${Math.round(clock.maxLagMs)} ms behind, so timeouts and high latency may not be the program's fault. Try a lower --rate or fewer nodes.`,
      );
    return {
      workload,
      settings,
      session,
      events: network.events.map((event) => Object.assign(event, { at: Math.max(0, event.at - readyAtUs) })),
      calls,
      clients: clients.map((client) => client.process),
      warnings: [...network.warnings.values()],
      timingErrorMs: wasOverloaded ? Number.POSITIVE_INFINITY : clock.maxLagMs,
      haltReason: network.haltReason,
    };
  } finally {
    network.stop();
  }
}

/**
 * Divides the load into equal slots and sends one request at a random time in each. A client that is waiting for
 * a response skips the slots that it misses. Unless the rate is 0, every client sends at least one request, so that
 * a run cannot pass just because it had none.
 */
async function generateLoad(
  client: MaelstromNetworkClient,
  session: WorkloadSession,
  clock: RealTimeClock,
  { rate, clients, loadMs }: MaelstromSettings,
  sendsBursts = false,
): Promise<void> {
  if (rate === 0) return;
  const startUs = clock.nowUs();
  const getElapsedMs = () => (clock.nowUs() - startUs) / 1000;
  const slotMs = Math.min(loadMs, (1000 * clients) / rate);
  for (let slot = 0; ; slot = Math.max(slot + 1, Math.floor(getElapsedMs() / slotMs))) {
    const dueMs = (slot + (sendsBursts && slot % 2 === 1 ? 0 : client.random())) * slotMs;
    if (dueMs >= loadMs) return;
    await clock.sleep(Math.max(0, dueMs - getElapsedMs()));
    if (clock.isStopped) return;
    await session.sendNextRequest(client);
  }
}
