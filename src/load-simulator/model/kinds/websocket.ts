import { intParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { defineComponentKind } from '../kind.ts';
import type { AdmissionGate } from '../mechanisms/gates.ts';
import { OUTCOME_REFUSED } from '../mechanisms/outcomes.ts';
import {
  defineCoresSetting,
  defineCpuTimeSetting,
  deriveWorkFromCpuTime,
  describeCpuAssumptions,
  toOptionalCpuSpec,
} from './cpu-settings.ts';
import {
  defineConcurrencySetting,
  defineErrorRateSetting,
  defineInstancesSetting,
  defineOpenConnectionsSetting,
  defineQueueLimitSetting,
  defineServiceTimeSetting,
} from './shared.ts';

/**
 * The defaults are our assumptions for the instance that is billed, which has 2 vCPUs and 8 GiB: 100,000
 * connections at about 50 KB each, and 1,000 TLS handshakes per second at about 2 ms of CPU time each.
 */
export default defineComponentKind({
  id: 'websocket',
  title: 'WebSocket gateway',
  notationName: 'WebSocket gateway',
  description:
    'Holds long-lived connections to clients, forwards their messages and pushes messages to them. Users who cannot connect get no messages.',
  aliases: [
    'websocket server',
    'ws',
    'socket.io',
    'sse',
    'connection gateway',
    'push gateway',
    'wss',
    'websocket service',
    'websocket handler',
    'ws server',
    'ws gateway',
    'ws gw',
    'socket server',
    'sse server',
    'server-sent events',
    'connection server',
    'realtime gateway',
    'signalr',
  ],
  settings: {
    instances: defineInstancesSetting(2),
    connections: defineOpenConnectionsSetting(
      'the total number of open connections (0 uses the number that its clients state)',
    ),
    maxConnections: {
      param: intParam({
        description: 'the maximum number of open connections per instance',
        unit: 'connections',
        default: 100_000,
        min: 1,
        max: 100_000_000,
      }),
      phrase: '# connections per instance',
    },
    handshakes: {
      param: numberParam({
        description: 'how fast each instance accepts the users who reconnect after an instance is lost',
        unit: 'per second',
        default: 1000,
        min: 1,
        max: 1e7,
      }),
      phrase: 'handshakes #',
    },
    concurrency: defineConcurrencySetting(10_000),
    queue: defineQueueLimitSetting(1000),
    processingTime: defineServiceTimeSetting('exp:1'),
    cores: defineCoresSetting(0),
    cpuTime: defineCpuTimeSetting(0, 'message'),
    errors: defineErrorRateSetting(),
  },
  deriveSettings: deriveWorkFromCpuTime,
  describeAssumptions: describeCpuAssumptions,
  findIneffectiveSettings: ({ connections }) => {
    const reason =
      'the number of open connections is not stated (add `1M connections` to it or to its client)';
    return connections > 0 ? {} : { maxConnections: reason, handshakes: reason };
  },
  getBilledUsage: ({ cores }, month) => [
    cores > 0
      ? ['ec2.m7g.vcpu', toMonthlyInstanceHours(month.instances * cores)]
      : ['ec2.m7g.large', toMonthlyInstanceHours(month.instances)],
  ],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: settings.concurrency,
    queueLimit: settings.queue,
    serviceTime: settings.processingTime,
    cpu: toOptionalCpuSpec(settings),
    errorRate: settings.errors,
    isProxy: true,
    createGate: (rng) =>
      new ConnectionGate(
        {
          instances: settings.instances,
          // Losing an instance must disconnect its share of the users even if their number is not stated.
          demand: Math.max(1, settings.connections),
          capacityPerInstance: settings.maxConnections,
          handshakesPerSecond: settings.handshakes,
        },
        rng,
      ),
  }),
});

interface ConnectionGateSpec {
  readonly instances: number;
  /** The number of connections that users want to keep open. */
  readonly demand: number;
  readonly capacityPerInstance: number;
  /** The number of new connections that one instance accepts per second. */
  readonly handshakesPerSecond: number;
}

/**
 * Models long-lived connections as a quantity rather than one by one, because there can be millions. A message
 * from or to a user who is not connected is refused. The users of a lost instance all reconnect at once, and the
 * other instances accept them as fast as their handshake rate and their spare capacity allow.
 */
class ConnectionGate implements AdmissionGate {
  readonly resourceId = -1;
  readonly billableUsage = {};
  readonly usedCapacity = new Float64Array(1);
  readonly #spec: ConnectionGateSpec;
  readonly #rng: () => number;
  #instances: number;
  #openConnections: number;
  #updatedAtUs = 0;
  #usedSeconds = 0;

  constructor(spec: ConnectionGateSpec, rng: () => number) {
    this.#spec = spec;
    this.#rng = rng;
    this.#instances = spec.instances;
    this.#openConnections = Math.min(spec.demand, spec.instances * spec.capacityPerInstance);
  }

  admit(nowUs: number): number {
    this.#advance(nowUs);
    const { demand } = this.#spec;
    return this.#openConnections >= demand || this.#rng() * demand < this.#openConnections
      ? 0
      : -OUTCOME_REFUSED;
  }

  leave(): void {}

  onInstanceDown(nowUs: number): void {
    this.#advance(nowUs);
    this.#openConnections -= this.#openConnections / this.#instances;
    this.#instances--;
  }

  onInstanceUp(nowUs: number): void {
    this.#advance(nowUs);
    this.#instances++;
  }

  #advance(nowUs: number): void {
    const { demand, capacityPerInstance, handshakesPerSecond } = this.#spec;
    const seconds = (nowUs - this.#updatedAtUs) / 1e6;
    const capacity = this.#instances * capacityPerInstance;
    this.#updatedAtUs = nowUs;
    this.#openConnections = Math.min(
      demand,
      capacity,
      this.#openConnections + seconds * handshakesPerSecond * this.#instances,
    );
    if (capacity > 0) this.#usedSeconds += (seconds * this.#openConnections) / capacity;
    this.usedCapacity[0] = this.#usedSeconds;
  }
}
