/**
 * The DNS Planner creates numbered plans. DNS Enactors apply them to one DNS record and then delete old
 * plans. Clients resolve the record.
 */

import type { StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  createScenarioEventHelpers,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  recordSample,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { DnsRaceParams } from './params.ts';

type DnsRaceMessage =
  | { readonly type: 'Fetch' }
  | { readonly type: 'Plan'; readonly plan: number }
  | { readonly type: 'Check'; readonly plan: number }
  | { readonly type: 'Checked'; readonly plan: number; readonly record: DnsActivePlanState }
  | { readonly type: 'Apply'; readonly plan: number }
  | { readonly type: 'Applied'; readonly plan: number }
  | { readonly type: 'Clean'; readonly below: number }
  | { readonly type: 'Lookup'; readonly group: number }
  | { readonly type: 'Answer'; readonly group: number; readonly empty: boolean };

export interface DnsActivePlanState {
  /** The number of the active plan. */
  readonly plan: number;
  /** True if the active plan was deleted, which removed all IP addresses from the record. */
  readonly empty: boolean;
}

type DnsRaceEventData =
  | { readonly eventType: 'overwrite' }
  | { readonly eventType: 'refuse'; readonly plan: number }
  | { readonly eventType: 'check'; readonly plan: number }
  | { readonly eventType: 'keep active plan'; readonly plan: number }
  | { readonly eventType: 'empty record' }
  | { readonly eventType: 'repair' };
const { logEvent, ...eventQueries } = createScenarioEventHelpers<DnsRaceEventData>();
export const { findEvents, matchEvent } = eventQueries;

export const DNS_NODE_ID = 'dns';
export const PLANNER_NODE_ID = 'planner';

const publishPlan = (
  plan: number,
  { params }: NodeContext<DnsRaceParams>,
): HandlerResult<{ plan: number }, DnsRaceMessage, 'plan'> => [
  { plan },
  saveToDisk(plan),
  setStateLabel('plans', String(plan)),
  recordSample('newest', plan),
  setTimer('plan', params.planEvery * US_PER_MS),
];

const dnsPlannerProtocol: Protocol<{ plan: number }, DnsRaceMessage, 'plan', DnsRaceParams, 'Fetch'> = {
  start: (ctx, disk) => publishPlan(((disk as number | undefined) ?? 1) + 1, ctx),
  onMessage: { Fetch: (state, _, from) => [state, send(from, { type: 'Plan', plan: state.plan })] },
  onTimer: { plan: ({ plan }, ctx) => publishPlan(plan + 1, ctx) },
};

interface DnsEnactorState {
  /** The plan that this Enactor is applying. */
  readonly planNumber?: number;
  /** Set once the write is acknowledged. The Enactor deletes old plans only after that. */
  readonly isApplied?: true;
  /** True until this Enactor has experienced its one long delay. */
  readonly hasPendingDelay: boolean;
}

const scheduleFetch = (ctx: NodeContext<DnsRaceParams>) =>
  setTimer('fetch', Math.max(100 * US_PER_MS, ctx.sampleUs(ctx.params.rest)));

const dnsEnactorProtocol: Protocol<
  DnsEnactorState,
  DnsRaceMessage,
  'fetch' | 'write' | 'clean',
  DnsRaceParams,
  'Plan' | 'Checked' | 'Applied'
> = {
  start(ctx) {
    const hasPendingDelay = ctx.nodeId === 'e1';
    return [
      { hasPendingDelay },
      setStateLabel('idle'),
      hasPendingDelay ? setTimer('fetch', 1000 * US_PER_MS) : scheduleFetch(ctx),
    ];
  },
  onMessage: {
    Plan: (state, { plan }) => [state, send(DNS_NODE_ID, { type: 'Check', plan })],
    Applied: (state, { plan }) => [plan === state.planNumber ? { ...state, isApplied: true } : state],
    Checked(state, { plan, record }, _, ctx) {
      if (state.planNumber !== undefined) return [state];
      if (record.empty)
        return [
          state,
          setStateLabel('stuck'),
          addTraceNote(`cannot apply plan ${plan} because plan ${record.plan} is missing`),
        ];
      if (plan <= record.plan) return [state];
      const delayUs = state.hasPendingDelay ? ctx.params.delay * US_PER_MS : 0;
      return [
        { planNumber: plan, hasPendingDelay: false },
        setStateLabel(delayUs > 0 ? 'delayed' : 'applies', `plan ${plan}`),
        logEvent(`checks that plan ${plan} is newer than plan ${record.plan}`, { eventType: 'check', plan }),
        setTimer('write', ctx.sampleUs(ctx.params.work) + delayUs),
      ];
    },
  },
  onTimer: {
    fetch: (state, ctx) =>
      state.planNumber === undefined
        ? [state, send(PLANNER_NODE_ID, { type: 'Fetch' }), scheduleFetch(ctx)]
        : [state],
    write: (state, ctx) => [
      state,
      addTraceNote(`writes plan ${state.planNumber}`),
      send(DNS_NODE_ID, { type: 'Apply', plan: requireDefined(state.planNumber, 'the plan being applied') }),
      setTimer('clean', ctx.sampleUs(ctx.params.work)),
    ],
    clean(state, ctx) {
      const below = requireDefined(state.planNumber, 'the plan being applied') - ctx.params.keep;
      const cleanupEffects =
        state.isApplied && below > 1
          ? [
              addTraceNote(`deletes plans older than plan ${below}`),
              send<DnsRaceMessage>(DNS_NODE_ID, { type: 'Clean', below }),
            ]
          : [];
      return [{ hasPendingDelay: false }, ...cleanupEffects, setStateLabel('idle'), scheduleFetch(ctx)];
    },
  },
};

function writeRecord(
  record: DnsActivePlanState,
  { params }: NodeContext<DnsRaceParams>,
  state = 'serves',
): HandlerResult<DnsActivePlanState, DnsRaceMessage, 'repair'> {
  if (record.empty)
    return [
      record,
      saveToDisk(record),
      setStateLabel('empty'),
      recordSample('active', 0),
      setTimer('repair', params.operator * US_PER_MS),
    ];
  return [
    record,
    saveToDisk(record),
    setStateLabel(state, `plan ${record.plan}`),
    recordSample('active', record.plan),
  ];
}

/** Creates the protocol of the DNS service. A mutant skips `ignoredSafeguard` even if the run enables it. */
export const createDnsServiceProtocol = (
  ignoredSafeguard?: 'conditional' | 'spareActive',
): Protocol<
  DnsActivePlanState,
  DnsRaceMessage,
  'repair',
  DnsRaceParams,
  'Check' | 'Apply' | 'Clean' | 'Lookup' | 'Plan'
> => ({
  start: (ctx, disk) =>
    writeRecord((disk as DnsActivePlanState | undefined) ?? { plan: 1, empty: false }, ctx),
  onMessage: {
    Lookup: (record, { group }, from) => [record, send(from, { type: 'Answer', group, empty: record.empty })],
    Check: (record, { plan }, from) => [record, send(from, { type: 'Checked', plan, record })],
    Plan: (record, { plan }, _, ctx) =>
      record.empty
        ? [
            ...writeRecord({ plan, empty: false }, ctx),
            logEvent(`is manually restored to plan ${plan}`, { eventType: 'repair' }),
          ]
        : [record],
    Apply(record, { plan }, from, ctx) {
      if (record.empty || plan === record.plan) return [record];
      const applied = send<DnsRaceMessage>(from, { type: 'Applied', plan });
      const description = `replaces plan ${record.plan} with plan ${plan} from ${from}`;
      if (plan > record.plan)
        return [...writeRecord({ plan, empty: false }, ctx), addTraceNote(description), applied];
      if (ctx.params.conditional && ignoredSafeguard !== 'conditional')
        return [
          record,
          logEvent(`rejects plan ${plan} because the newer plan ${record.plan} is active`, {
            eventType: 'refuse',
            plan,
          }),
        ];
      return [
        ...writeRecord({ plan, empty: false }, ctx, 'stale'),
        logEvent(description, { eventType: 'overwrite' }),
        applied,
      ];
    },
    Clean(record, { below }, from, ctx) {
      if (record.empty || record.plan >= below) return [record];
      if (ctx.params.spareActive && ignoredSafeguard !== 'spareActive')
        return [
          record,
          logEvent(`keeps plan ${record.plan} because it is active`, {
            eventType: 'keep active plan',
            plan: record.plan,
          }),
        ];
      return [
        ...writeRecord({ ...record, empty: true }, ctx),
        logEvent(`deletes the active plan ${record.plan} at ${from}’s request, leaving the record empty`, {
          eventType: 'empty record',
        }),
      ];
    },
  },
  onTimer: {
    repair: (record, ctx) =>
      record.empty
        ? [
            record,
            send(PLANNER_NODE_ID, { type: 'Fetch' }),
            setTimer('repair', ctx.params.operator * US_PER_MS),
          ]
        : [record],
  },
});

/** Clients are split into groups whose cached DNS answers expire one after another. */
const CLIENT_GROUP_COUNT = 10;

const dnsClientsProtocol: Protocol<
  { nextGroup: number; failingGroups: readonly number[] },
  DnsRaceMessage,
  'expire',
  DnsRaceParams,
  'Answer'
> = {
  start: () => [
    { nextGroup: 0, failingGroups: [] },
    recordSample('connect', 100),
    setTimer('expire', US_PER_MS),
  ],
  onMessage: {
    Answer(state, { group, empty }) {
      const failingGroups = [
        ...state.failingGroups.filter((other) => other !== group),
        ...(empty ? [group] : []),
      ];
      return [
        { ...state, failingGroups },
        recordSample('connect', 100 - (100 * failingGroups.length) / CLIENT_GROUP_COUNT),
      ];
    },
  },
  onTimer: {
    expire: (state, { params }) => [
      { ...state, nextGroup: (state.nextGroup + 1) % CLIENT_GROUP_COUNT },
      send(DNS_NODE_ID, { type: 'Lookup', group: state.nextGroup }),
      setTimer('expire', (params.ttl * US_PER_MS) / CLIENT_GROUP_COUNT),
    ],
  },
};

export const dnsRaceRoles = {
  planner: dnsPlannerProtocol,
  enactor: dnsEnactorProtocol,
  dns: createDnsServiceProtocol(),
  clients: dnsClientsProtocol,
};

export type DnsRaceStates = StatesByRole<typeof dnsRaceRoles>;
