import type {
  Actor,
  CorrectnessProperty,
  LiveSimulationState,
  PropertyMonitor,
  ViolationMessage,
} from '@quorum/sim';
import { createHistoryConsistencyMonitor, FaultFreePeriodTracker, formatOperationCall } from '@quorum/sim';
import { isNetworkReliableAndFast, type NetworkAndDiskParams } from './scenario-helpers.ts';
import { createClientCallMonitor } from './script.ts';
import type { SubmissionNodeState, SubmissionStates } from './submission-adapter.ts';

/**
 * This file has the properties that several exercises share. They look at the state that nodes report with
 * `become` and at what clients receive, never at message names or at how a program stores its state.
 */

const isLeader = (
  state: SubmissionNodeState | undefined,
): state is SubmissionNodeState & { readonly state: 'leader' } => state?.state === 'leader';

/** Reads the term from a leader's state detail, which may be written as `3`, `'3'` or `'term 3'`. */
const getTerm = ({ detail }: SubmissionNodeState): number =>
  typeof detail === 'number' ? detail : Number(/\d+/.exec(detail)?.[0] ?? Number.NaN);

const becomesLeader = (before: SubmissionNodeState | undefined, after: SubmissionNodeState): boolean =>
  isLeader(after) && !(isLeader(before) && getTerm(before) === getTerm(after));

export const oneLeaderPerTermProperty: CorrectnessProperty<unknown, SubmissionStates> = {
  kind: 'always',
  description:
    'At most one node becomes leader in each term (election safety in Ongaro & Ousterhout 2014, Figure 3).',
  monitor: () => {
    const leaders = new Map<number, string>();
    return {
      changed({ role, node, before, after }): ViolationMessage {
        if (role !== 'server' || !after || !becomesLeader(before, after)) return undefined;
        const term = getTerm(after);
        if (Number.isNaN(term))
          return `${node} became leader without a term, so pass the term to node.become('leader', term)`;
        const other = leaders.get(term) ?? node;
        leaders.set(term, other);
        return other === node ? undefined : `${other} and ${node} both became leader in term ${term}`;
      },
    };
  },
};

interface LivenessParams {
  /** How many milliseconds must pass without faults before progress is required. */
  readonly livenessTimeout: number;
}

/** Returns a view without the crashed nodes if a majority is up, because progress must not depend on them. */
function excludeCrashedMinority(world: LiveSimulationState): readonly Actor[] {
  const servers = world.actors.filter(({ role }) => role === 'server');
  const up = servers.filter(({ id }) => world.isUp(id));
  if (up.length * 2 <= servers.length) return world.actors;
  return world.actors.filter(({ id }) => world.isUp(id));
}

/**
 * Creates a monitor for a property that requires a stable network. Whenever a fault or the end of the run
 * ends a stable period of at least `minStableMs`, `check` learns how long a majority has been up and connected.
 */
const createStablePeriodMonitor = (
  minStableMs: number,
  check: (
    stableMs: number,
    stableSinceUs: number,
    world: LiveSimulationState<SubmissionStates>,
  ) => ViolationMessage,
  baseMonitor: PropertyMonitor<SubmissionStates> = {},
): PropertyMonitor<SubmissionStates> => {
  const stablePeriod = new FaultFreePeriodTracker();
  let wasChecked = false;
  const checkPeriod = (world: LiveSimulationState<SubmissionStates>) => {
    const stableSinceUs = stablePeriod.getStableSinceUs(world, excludeCrashedMinority(world));
    if (stableSinceUs === undefined || world.now - stableSinceUs < minStableMs * 1000) return undefined;
    wasChecked = true;
    return check((world.now - stableSinceUs) / 1000, stableSinceUs, world);
  };
  return {
    ...baseMonitor,
    eventKinds: ['fault'],
    event(event, world) {
      if (event.kind !== 'fault') return undefined;
      const violation = checkPeriod(world);
      stablePeriod.observe(event);
      return violation;
    },
    end: checkPeriod,
    wasChecked: () => wasChecked,
  };
};

const formatStablePeriod = (stableMs: number, stableSinceUs: number): string =>
  `${Math.round(stableMs)} ms after the ${stableSinceUs > 0 ? 'last fault' : 'run started'}`;

const listLeaders = (world: LiveSimulationState<SubmissionStates>) =>
  world.listStates('server').filter(({ state }) => isLeader(state));

/**
 * When heartbeats are lost, a correct protocol holds a new election now and then, and the run may end in the
 * middle of one. The timeout therefore restarts from the last time there was a leader.
 */
export const leaderElectedProperty: CorrectnessProperty<
  LivenessParams & { readonly loss: number },
  SubmissionStates
> = {
  kind: 'eventually',
  description: 'A leader is elected after the faults end.',
  monitor({ livenessTimeout: timeoutMs, loss }) {
    let lastLedAtUs = Number.NEGATIVE_INFINITY;
    let hasEverLed = false;
    return createStablePeriodMonitor(
      timeoutMs,
      (stableMs, stableSinceUs, world) =>
        listLeaders(world).length > 0 || (loss > 0 && world.now - lastLedAtUs < timeoutMs * 1000)
          ? undefined
          : `There was no leader ${formatStablePeriod(stableMs, stableSinceUs)}${!hasEverLed ? ", and no node ever called node.become('leader', term)" : ''}`,
      {
        changed({ role, before, after }, { now }) {
          if (role !== 'server') return undefined;
          hasEverLed ||= isLeader(after);
          if (isLeader(before)) lastLedAtUs = now;
          return undefined;
        },
      },
    );
  },
};

/** Lost heartbeats can cause an election just before a run ends, and the old leader needs time to hear of it. */
const STEP_DOWN_GRACE_US = 1_000_000;

export const oldLeadersStepDownProperty: CorrectnessProperty<LivenessParams, SubmissionStates> = {
  kind: 'eventually',
  description: 'After the faults end, every leader except the newest one steps down.',
  monitor({ livenessTimeout: timeoutMs }) {
    let newestTerm = 0;
    let electedAtUs = 0;
    return createStablePeriodMonitor(
      timeoutMs,
      (stableMs, stableSinceUs, world) => {
        if (world.now - electedAtUs < STEP_DOWN_GRACE_US) return undefined;
        const leaders = listLeaders(world);
        const claim = `${leaders.map(({ id }) => id).join(' and ')} still claimed to be leader ${formatStablePeriod(stableMs, stableSinceUs)}`;
        if (leaders.length > 1) return claim;
        return leaders.some(({ state }) => getTerm(state) < newestTerm)
          ? `${claim}, even though the later term ${newestTerm} had a leader`
          : undefined;
      },
      {
        changed({ role, before, after }, { now }) {
          if (role !== 'server' || !after || !becomesLeader(before, after)) return undefined;
          newestTerm = Math.max(newestTerm, getTerm(after));
          electedAtUs = now;
          return undefined;
        },
      },
    );
  },
};

export const stableLeaderProperty: CorrectnessProperty<LivenessParams, SubmissionStates> = {
  kind: 'eventually',
  description: 'The leader does not change as long as there are no faults.',
  monitor({ livenessTimeout: timeoutMs }) {
    let last: { readonly node: string; readonly term: number; readonly at: number } | undefined;
    return createStablePeriodMonitor(
      2 * timeoutMs,
      (_stableMs, stableSinceUs) =>
        last !== undefined && last.at > stableSinceUs + timeoutMs * 1000
          ? `${last.node} became leader in term ${last.term} at ${Math.round(last.at / 1000)} ms, even though there had been no faults for ${Math.round((last.at - stableSinceUs) / 1000)} ms`
          : undefined,
      {
        changed({ role, node, before, after }, world) {
          if (role === 'server' && after && becomesLeader(before, after))
            last = { node, term: getTerm(after), at: world.now };
          return undefined;
        },
      },
    );
  },
};

export const linearizableStoreProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'Every put and get appears to take effect atomically at some point between its request and its response (Herlihy & Wing 1990).',
  monitor: () => createHistoryConsistencyMonitor('map', 'linearizable', (f) => f === 'put' || f === 'get'),
};

export const answersAfterFaultsProperty: CorrectnessProperty<LivenessParams, SubmissionStates> = {
  kind: 'eventually',
  description: 'Client requests succeed again after the faults end.',
  monitor({ livenessTimeout: timeoutMs }) {
    let lastSuccessAtUs = 0;
    const stableMonitor = createStablePeriodMonitor(timeoutMs, (stableMs, _since, world) =>
      lastSuccessAtUs > world.now - timeoutMs * 1000
        ? undefined
        : `No request succeeded after ${Math.round(lastSuccessAtUs / 1000)} ms, even though there were no faults in the last ${Math.round(stableMs)} ms`,
    );
    return {
      ...stableMonitor,
      eventKinds: ['fault', 'return'],
      event(event, world) {
        if (event.kind === 'return' && event.outcome === 'ok') lastSuccessAtUs = event.at;
        return stableMonitor.event?.(event, world);
      },
    };
  },
};

/**
 * Pass `getServer` if each client talks to only one server. Its operations are then checked only while that
 * server is up.
 */
export const createMajorityAvailableProperty = (
  getServer?: (client: string) => string,
): CorrectnessProperty<NetworkAndDiskParams> => ({
  kind: 'eventually',
  description: 'Every request succeeds as long as a majority of the nodes is up and connected.',
  isChecked: isNetworkReliableAndFast,
  monitor() {
    const stablePeriod = new FaultFreePeriodTracker();
    let wasChecked = false;
    return createClientCallMonitor({
      wasChecked: () => wasChecked,
      onFault: (fault) => stablePeriod.observe(fault),
      onComplete(call, world) {
        if ((wasChecked && call.answer !== undefined) || (getServer && !world.isUp(getServer(call.process))))
          return undefined;
        if (
          call.at <
          (stablePeriod.getStableSinceUs(world, excludeCrashedMinority(world)) ?? Number.POSITIVE_INFINITY)
        )
          return undefined;
        wasChecked = true;
        if (call.answer !== undefined) return undefined;
        const servers = world.actors.filter(({ role }) => role === 'server');
        const up = servers.filter(({ id }) => world.isUp(id));
        return `${call.process} timed out with ${up.length} of ${servers.length} nodes up: ${formatOperationCall(call)} got no response for ${Math.round((call.endUs - call.at) / 1000)} ms, even though there were no faults during that time`;
      },
    });
  },
});

/** `maxValues` limits the primitive values (numbers, strings and so on) in a node's latest write. */
export const createBoundedDiskProperty = (
  maxValues: number,
): CorrectnessProperty<unknown, SubmissionStates> => ({
  kind: 'always',
  description: `A node stores at most ${maxValues} values on disk.`,
  monitor: () => ({
    changed: ({ role, node, after }) => {
      const size = role === 'server' && after ? after.diskValueCount : 0;
      return size > maxValues ? `${node} persisted ${size} values, but the limit is ${maxValues}` : undefined;
    },
  }),
});
