/** Compiles a route into a design for the load simulator, and runs it. */

import type { ArrivalProcess, DistributionSampler } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { partition, sumBy } from 'es-toolkit';
import type { Design, DesignCall, DesignComponent } from '../../../../src/design/model/design.ts';
import type { ComponentSetting } from '../../../../src/design/model/kind.ts';
import { componentKinds } from '../../../../src/design/model/kinds/index.ts';
import { simulateDesign } from '../../../../src/design/simulation/index.ts';
import { getDefaultSettingValue } from '../../../../src/design/text/phrases.ts';
import { getUtilization } from '../capacity/resources.ts';
import type { Bottleneck } from './bottlenecks.ts';
import type { Route } from './routes.ts';

/** Every run has this many requests, whatever the real rate, which puts 30 of them beyond the 99th percentile. */
const REQUEST_COUNT = 3000;

/** Time is scaled so that the target is this long, which keeps targets of 1 ms and of a day within the histograms. */
const SCALED_TARGET_MS = 100;

/** No timeout, queue limit or end of the run may cut a request short. Simulated time without events costs nothing. */
const UNLIMITED = 1e15;

/** The bottleneck as the simulator sees it. */
interface Station {
  readonly servers: number;
  readonly holdMs: number;
  readonly share: number;
  /** The mean time between two of the route's requests. */
  readonly gapMs: number;
  readonly isPoisson: boolean;
}

/** The route's requests stand for all the work that competes with them, so they arrive at the rate of that work. */
function toStation(bottleneck: Bottleneck): Station {
  const utilization = getUtilization(bottleneck.resource);
  if ('servers' in bottleneck) {
    const { servers, holdMs, share } = bottleneck;
    return { servers, holdMs, share, gapMs: (share * holdMs) / (servers * utilization), isPoisson: true };
  }
  // A backlog depends only on the ratio of rate to capacity, so both are scaled until the requests span the spike. They
  // arrive evenly, because so few would bunch up far more than the real ones.
  const gapMs = (bottleneck.seconds * 1000) / REQUEST_COUNT;
  return { servers: 1, holdMs: utilization * gapMs, share: 1, gapMs, isPoisson: false };
}

function createArrivals(gapMs: number, isPoisson: boolean): ArrivalProcess {
  return {
    text: `${REQUEST_COUNT} requests`,
    rate: 1000 / gapMs,
    start(random) {
      let count = 0;
      return () =>
        count++ < REQUEST_COUNT ? gapMs * 1000 * (isPoisson ? -Math.log(1 - random()) : 1) : undefined;
    },
  };
}

function createComponent(
  name: string,
  kind: DesignComponent['kind'],
  settings: DesignComponent['settings'],
): DesignComponent {
  const defaults = Object.entries<ComponentSetting<unknown>>(componentKinds[kind].settings).map(
    ([key, setting]) => [key, getDefaultSettingValue(setting)],
  );
  return { name, kind, settings: { ...Object.fromEntries(defaults), ...settings }, defaultedSettings: [] };
}

const createFixedTime = (ms: number): DistributionSampler => ({
  text: `fixed:${ms}`,
  mean: ms,
  min: ms,
  sample: () => ms,
});

/** @param scale The simulated milliseconds per real one. */
function compileRoute({ delays }: Route, station: Station | undefined, scale: number): Design {
  // The delays that are the same for every request become one, which saves most of the events.
  const [fixed, varying] = partition(delays, ({ time, share }) => time.min === time.mean && share === 1);
  const stops = [
    ...(station ? [{ ...station, time: createFixedTime(station.holdMs) }] : []),
    ...[{ time: createFixedTime(sumBy(fixed, ({ time }) => time.mean)), share: 1 }, ...varying].map(
      (delay) => ({
        ...delay,
        servers: UNLIMITED,
      }),
    ),
  ];
  const client = createComponent('client', 'client', {
    requestRate: createArrivals((station?.gapMs ?? 1) * scale, station?.isPoisson ?? false),
    timeout: UNLIMITED,
  });
  const servers = stops.map(({ servers: concurrency, time }, index) =>
    createComponent(`stop ${index}`, 'service', {
      instances: 1,
      concurrency,
      queue: UNLIMITED,
      errors: 0,
      processingTime: {
        text: time.text,
        mean: time.mean * scale,
        min: time.min * scale,
        sample: (random) => time.sample(random) * scale,
      },
    }),
  );
  const calls = stops.map(
    ({ share }, index): DesignCall => ({
      from: client.name,
      to: `stop ${index}`,
      label: '',
      share,
      times: 1,
      onMiss: false,
      async: false,
      isParallel: false,
      retries: { maxRetries: 0, backoff: 0 },
      idempotent: true,
    }),
  );
  return { title: 'Route', components: [client, ...servers], calls, targets: [] };
}

/**
 * Returns the 99th percentile of the time that a route takes, in milliseconds.
 *
 * @param bottleneck Without one, nothing waits.
 */
export function simulateRoute(route: Route, bottleneck: Bottleneck | undefined, seed: number): number {
  const station = bottleneck && toStation(bottleneck);
  const scale = SCALED_TARGET_MS / route.targetMs;
  const { clients } = simulateDesign(compileRoute(route, station, scale), {
    seed,
    seconds: UNLIMITED / 1e6,
    warmUpSeconds: 0,
    sampleWeight: 1,
  });
  // The route's delays already include its own turn at the bottleneck, so only the wait for that turn is added.
  return getElementOrThrow(clients, 0).latency.p99 / scale - (station?.holdMs ?? 0);
}
