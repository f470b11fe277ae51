/** Remedies for lost instances, zones and writes, against which extra capacity does little. */
import {
  type Design,
  type DesignComponent,
  getDesignComponent,
  isFailureTarget,
} from '../../model/design.ts';
import { isRegionLocation } from '../../model/wording.ts';
import { isCallImplicitlyAsync } from '../../text/build.ts';
import { withCallsReplaced, withComponentSettings } from '../../text/model-changes.ts';
import { computeStaleReadRate } from '../targets.ts';
import type { FailedTrialDiagnosis } from './diagnosis.ts';
import { type ChangeSeries, joinNames, type Remedy } from './remedy.ts';

const ZONE_COUNT = 3;

/** Returns the components that an injected fault or a missed survival target can take down. */
function listExposedComponents({ design, trial }: FailedTrialDiagnosis): readonly DesignComponent[] {
  const areAllExposed =
    trial.targetResults.some(({ target, verdict }) => isFailureTarget(target) && verdict !== 'met') ||
    trial.faults.some(({ effect }) => effect.kind === 'lose-zone');
  return design.components.filter(
    ({ name, kind }) =>
      kind !== 'client' &&
      (areAllExposed ||
        trial.faults.some(
          ({ effect }) => (effect.kind === 'kill' || effect.kind === 'errors') && effect.component === name,
        )),
  );
}

/** Applies one edit to all of the components at once, because any one that is left out still fails. */
function proposeForAll(
  design: Design,
  components: readonly DesignComponent[],
  change: string,
  tradeOff: string,
  edit: (design: Design, component: DesignComponent) => Design,
): ChangeSeries {
  if (components.length === 0) return [];
  const description = `${joinNames(components.map(({ name }) => name))}: ${change}`;
  return [{ description, tradeOff, design: components.reduce(edit, design) }];
}

/** Removes single points of failure: lone instances, and components that are confined to one zone. */
export const spreadOverZones: Remedy = (diagnosis) => {
  const isInOneZone = ({ zone }: DesignComponent) => zone !== undefined && !isRegionLocation(zone);
  const components = listExposedComponents(diagnosis).filter(
    (c) => c.settings.instances === 1 || isInOneZone(c),
  );
  const spread = (design: Design, component: DesignComponent): Design => {
    const { instances } = component.settings;
    const unpinned = isInOneZone(component) ? { ...component, zone: undefined } : component;
    const overrides =
      typeof instances === 'number' && instances < ZONE_COUNT ? { instances: ZONE_COUNT } : undefined;
    return withComponentSettings(design, unpinned, overrides ?? {});
  };
  return [
    proposeForAll(
      diagnosis.design,
      components,
      'run in three zones',
      'calls cross zones, and spare instances sit idle',
      spread,
    ),
  ];
};

export const addStandby: Remedy = (diagnosis) => [
  proposeForAll(
    diagnosis.design,
    listExposedComponents(diagnosis).filter(
      ({ settings }) => settings.standby === 'no-standby' || settings.standby === 'async-standby',
    ),
    'add a synchronous standby in another zone',
    'commits wait for the second zone, and failover still takes time',
    (design, database) => withComponentSettings(design, database, { standby: 'standby' }),
  ),
];

/** The utilization that the remaining instances may reach after a zone is lost. */
const MAX_UTILIZATION_AFTER_LOSS = 0.8;

/** Provisions for the loss of a zone in advance (static stability), since the other two must take its load. */
export const addSpareCapacity: Remedy = (diagnosis) => {
  const countNeeded = ({ name, settings }: DesignComponent): number => {
    const busy = diagnosis.run.components.find((metrics) => metrics.name === name)?.utilization ?? 0;
    const perZone = (Number(settings.instances) * busy) / MAX_UTILIZATION_AFTER_LOSS / (ZONE_COUNT - 1);
    return ZONE_COUNT * Math.ceil(perZone);
  };
  const components = listExposedComponents(diagnosis).filter(
    (component) => countNeeded(component) > Math.max(ZONE_COUNT, Number(component.settings.instances)),
  );
  return [
    proposeForAll(
      diagnosis.design,
      components,
      `grow to ${joinNames(components.map((component) => `${countNeeded(component)}`))} instances, so that two zones can carry the load`,
      'a third of the capacity sits idle',
      (design, component) => withComponentSettings(design, component, { instances: countNeeded(component) }),
    ),
  ];
};

/** An Application Load Balancer can check every 5 s and needs at least two failed checks. */
const FASTEST_DETECTION_MS = 10_000;

export const detectFailuresSooner: Remedy = (diagnosis) => [
  proposeForAll(
    diagnosis.design,
    listExposedComponents(diagnosis).length === 0
      ? []
      : diagnosis.design.components.filter(
          ({ settings }) => Number(settings.detectionDelay) > FASTEST_DETECTION_MS,
        ),
    `detect failures in ${FASTEST_DETECTION_MS / 1000} s`,
    'a brief stall can take a healthy instance out of service',
    (design, router) => withComponentSettings(design, router, { detectionDelay: FASTEST_DETECTION_MS }),
  ),
];

export const replicateCache: Remedy = (diagnosis) => [
  proposeForAll(
    diagnosis.design,
    listExposedComponents(diagnosis).filter(
      ({ kind, settings }) => kind === 'cache' && settings.replicas === 0,
    ),
    'add a replica to each node',
    'a failover can lose the latest writes',
    (design, cache) => withComponentSettings(design, cache, { replicas: 1 }),
  ),
];

/** Hides transient failures, whether from a fault or from a component's own error rate. */
export const addRetries: Remedy = (diagnosis) => {
  const { design, run, failingComponents } = diagnosis;
  const exposed = listExposedComponents(diagnosis);
  const isUnreliable = (name: string) =>
    exposed.some((component) => component.name === name) ||
    // Retries would make an overload worse.
    (failingComponents.size === 0 &&
      Number(getDesignComponent(design, name).settings.errors) > 0 &&
      run.components.some((c) => c.name === name && c.errors > 0));
  const calls = design.calls.filter(
    (call) => !call.async && call.retries.maxRetries === 0 && isUnreliable(call.to),
  );
  const [first] = calls;
  if (first === undefined) return [];
  const subject = calls.length === 1 ? `${first.from} → ${first.to}` : `${calls.length} calls`;
  return [
    [2, 5].map((maxRetries) => ({
      description: `${subject}: ${maxRetries} retries with idempotency`,
      tradeOff: 'retries add latency and can amplify an overload',
      design: withCallsReplaced(design, calls, (call) => [
        { ...call, retries: { maxRetries, backoff: 10 }, idempotent: true },
      ]),
    })),
  ];
};

/** Waits for a write that is lost whenever a fire-and-forget call fails. */
export const awaitLostWrites: Remedy = ({ design, run }) =>
  run.writes.losses
    .filter(({ cause }) => cause === 'async-call-failed' || cause === 'sender-failed')
    .flatMap(({ component }) =>
      design.calls.filter(
        ({ from, to, async }) =>
          async && [from, to].includes(component) && !isCallImplicitlyAsync({ from, to }, design.components),
      ),
    )
    .map((call) => [
      {
        description: `${call.from} → ${call.to}: wait for the write before acknowledging it`,
        tradeOff: 'its latency and its failures reach users',
        design: withCallsReplaced(design, [call], () => [{ ...call, async: false }]),
      },
    ]);

/** Extra capacity does not prevent stale reads, but reading from the primary or from a quorum does. */
export const readConsistently: Remedy = ({ design, run }) => {
  if (!design.targets.some(({ kind }) => kind === 'stale-reads')) return [];
  return run.components
    .filter(({ replicas }) => replicas && computeStaleReadRate(replicas) > 0)
    .map(({ name }) => getDesignComponent(design, name))
    .map((store) => [
      store.kind === 'cassandra'
        ? {
            description: `${store.name}: read and write at QUORUM`,
            tradeOff: 'every request waits for a majority of the replicas',
            design: withComponentSettings(design, store, {
              readConsistency: 'QUORUM',
              writeConsistency: 'QUORUM',
            }),
          }
        : {
            description: `${store.name}: send all reads to the primary`,
            tradeOff: 'the primary takes the whole load',
            design: withComponentSettings(design, store, { readFrom: 'primary' }),
          },
    ]);
};
