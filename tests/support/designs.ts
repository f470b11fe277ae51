import { formatDuration } from '@quorum/util';
import { findRootCauseBottleneck } from '../../src/load-simulator/analysis/bottleneck.ts';
import { formatTargetResult } from '../../src/load-simulator/analysis/report-text.ts';
import { evaluateDesignTargets } from '../../src/load-simulator/analysis/targets.ts';
import type { MultiSeedDesignTrial } from '../../src/load-simulator/analysis/trial.ts';
import {
  buildDesignRunView,
  type DesignDiagramFindings,
  type DesignRunView,
} from '../../src/load-simulator/diagram/view.ts';
import type {
  Design,
  DesignCall,
  DesignComponent,
  DesignFault,
  DesignTarget,
} from '../../src/load-simulator/model/design.ts';
import { simulateDesign } from '../../src/load-simulator/simulation/index.ts';
import type { DesignRunMetrics } from '../../src/load-simulator/simulation/metrics.ts';
import { createCall, createComponent, createDesign } from './design.ts';

/** A simulated design with its measurements and diagnosis. */
export interface DesignRunFixture {
  readonly design: Design;
  readonly metrics: DesignRunMetrics;
  readonly annotations: DesignDiagramFindings;
}

const createTitledDesign = (
  title: string,
  components: DesignComponent[],
  calls: DesignCall[],
  targets: DesignTarget[] = [],
): Design => ({
  ...createDesign(components, calls),
  title,
  targets,
});

function runFixture(subject: Design, seconds = 60, faults: readonly DesignFault[] = []): DesignRunFixture {
  const seed = 7;
  const measured = simulateDesign(subject, { seed, seconds, faults });
  const diagnosis = findRootCauseBottleneck(subject, measured);
  const missed = evaluateDesignTargets(subject.targets, [measured], undefined).filter(
    ({ status }) => status !== 'met',
  ).length;
  const dragged = diagnosis?.affected.map((one) => one.name) ?? [];
  return {
    design: subject,
    metrics: measured,
    annotations: {
      headline: diagnosis
        ? `${diagnosis.bottleneck.name} became the bottleneck at ${formatDuration(diagnosis.bottleneck.atMs)}${dragged.length > 0 ? `, affecting ${dragged.join(' and ')}` : ''}.`
        : 'No bottleneck.',
      subtitle: `${subject.title} · seed ${seed} · ${seconds} s`,
      ...(subject.targets.length > 0 && {
        badge:
          missed === 0
            ? { text: 'SLOs met ✓', tone: 'good' }
            : { text: `${missed} of ${subject.targets.length} SLOs missed ×`, tone: 'bad' },
      }),
      ...(diagnosis && { bottleneck: diagnosis.bottleneck.name }),
      affectedComponents: dragged,
      faults,
    },
  };
}

/** Runs any design under its own load, without targets. */
export const runComponents = (components: DesignComponent[], calls: DesignCall[]): DesignRunFixture =>
  runFixture(createTitledDesign('A design', components, calls), 10);

/** Runs a parsed design briefly under its own load. */
export const runParsedDesign = (parsed: Design): DesignRunFixture => runFixture(parsed, 3);

export const createFixtureView = ({ design, metrics, annotations }: DesignRunFixture): DesignRunView =>
  buildDesignRunView(design, metrics, annotations);

const createP99Target = (ms: number): DesignTarget => ({ kind: 'latency', share: 0.99, ms });

/**
 * Runs a design of six components. The sale opens at 20 s, and by default the database has too few
 * connections for it.
 */
export const runTicketShop = (
  connections = 5,
  requestRate = 'burst:400:5:20',
  faults: readonly DesignFault[] = [],
): DesignRunFixture =>
  runFixture(
    createTitledDesign(
      'Ticket shop',
      [
        createComponent('Buyers', 'client', { requestRate, timeout: 2000 }),
        createComponent('Balancer', 'balancer'),
        createComponent('Booking API', 'service', { instances: 4, concurrency: 50, processingTime: 'exp:5' }),
        createComponent('Seat cache', 'cache', { hitRate: 0.6, instances: 2 }),
        createComponent('Seats', 'database', { connections, processingTime: 'exp:10', queue: 2000 }),
        createComponent('Payments', 'external'),
      ],
      [
        createCall('Buyers', 'Balancer'),
        createCall('Balancer', 'Booking API'),
        createCall('Booking API', 'Seat cache', { label: 'reads seats' }),
        createCall('Booking API', 'Seats', { label: 'on a miss', onMiss: true, timeout: 1000 }),
        createCall('Booking API', 'Payments', { share: 0.05, label: 'pays' }),
      ],
      [createP99Target(300), { kind: 'availability', share: 0.999 }],
    ),
    60,
    faults,
  );

/** Runs the ticket shop under light load, with its database down for 15 seconds. */
export const runTicketShopWithOutage = (): DesignRunFixture =>
  runTicketShop(50, 'poisson:400', [
    { atMs: 25_000, durationMs: 15_000, effect: { kind: 'kill', component: 'Seats' } },
  ]);

/** Runs the orders design with one of its two zones permanently lost. */
export const runOrdersWithZoneLoss = (): DesignRunFixture =>
  runOrdersDesign([
    { atMs: 30_000, durationMs: Number.POSITIVE_INFINITY, effect: { kind: 'lose-zone', zone: 'zone a' } },
  ]);

/** Runs a design of twelve components in two zones, with a queue that is not drained fast enough. */
export function runOrdersDesign(faults: readonly DesignFault[] = []): DesignRunFixture {
  const a = { zone: 'zone a' };
  const b = { zone: 'zone b' };
  return runFixture(
    createTitledDesign(
      'Orders',
      [
        createComponent('Shoppers', 'client', { requestRate: 'poisson:300' }),
        createComponent('CDN', 'cdn', { hitRate: 0.5 }),
        createComponent('Gateway', 'gateway'),
        createComponent('Orders a', 'service', {}, a),
        createComponent('Orders b', 'service', {}, b),
        createComponent('Cart cache', 'cache', { hitRate: 0.95 }, a),
        createComponent('Orders table', 'dynamodb', {}, a),
        createComponent('Order events', 'queue'),
        createComponent(
          'Packing workers',
          'service',
          { instances: 6, concurrency: 1, processingTime: 'exp:40' },
          b,
        ),
        createComponent('Warehouse', 'database', {}, b),
        createComponent('Mail', 'external'),
        createComponent('Stock', 'service', {}, b),
      ],
      [
        createCall('Shoppers', 'CDN'),
        createCall('CDN', 'Gateway', { onMiss: true, label: 'misses' }),
        createCall('Gateway', 'Orders a', { share: 0.5 }),
        createCall('Gateway', 'Orders b', { share: 0.5 }),
        createCall('Orders a', 'Cart cache', { label: 'cart' }),
        createCall('Orders b', 'Cart cache', { label: 'cart' }),
        createCall('Orders a', 'Orders table', { label: 'writes' }),
        createCall('Orders b', 'Orders table', { label: 'writes' }),
        createCall('Orders a', 'Order events', { async: true }),
        createCall('Orders b', 'Order events', { async: true }),
        createCall('Order events', 'Packing workers', { async: true }),
        createCall('Packing workers', 'Warehouse', { label: 'takes stock' }),
        createCall('Packing workers', 'Mail', { async: true, label: 'tells the buyer' }),
        createCall('Packing workers', 'Stock', { label: 'reserves' }),
        createCall('Stock', 'Orders table', { label: 'marks' }),
      ],
      [createP99Target(250), { kind: 'message-age', ms: 10_000, scope: 'Order events' }],
    ),
    60,
    faults,
  );
}

/** Formats the result of a trial's last target as a report would. */
export function formatLastTarget({ targetResults }: MultiSeedDesignTrial): string {
  const result = targetResults.at(-1)!;
  return formatTargetResult({ ...result, verdict: result.status });
}
