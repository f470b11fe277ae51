import {
  defineScenario,
  describeNodesByRole,
  getEventsOfKind,
  getNetworkConfig,
  hasCustomFaults,
  NON_BYZANTINE_FAULTS,
  type PropertyMonitor,
  rejectWipedDisks,
  type SimulationRun,
} from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import { dnsRaceParams } from './params.ts';
import {
  createDnsServiceProtocol,
  DNS_NODE_ID,
  type DnsActivePlanState,
  type DnsRaceStates,
  dnsRaceRoles,
  findEvents,
  matchEvent,
  PLANNER_NODE_ID,
} from './protocol.ts';
import { stories } from './stories.ts';
import { vocabulary } from './vocabulary.ts';

/** What the live simulator shows about each node. */
const describeNode = describeNodesByRole<DnsRaceStates>({
  planner: ({ plan }) => ({ fields: { 'Latest plan': plan } }),
  enactor: ({ planNumber, isApplied }) => ({
    fields: {
      'Current plan': planNumber ?? null,
      Applied: planNumber === undefined ? undefined : isApplied === true,
    },
  }),
  dns: ({ plan, empty }) => ({
    fields: { 'Active plan': plan, 'Record is empty': empty },
  }),
});

/** With this seed, a cleanup directly follows the delayed write. */
const RACE_SEED = 1;

const monitorDnsRecord =
  (findViolation: (before: DnsActivePlanState, after: DnsActivePlanState) => string | false) =>
  (): PropertyMonitor<DnsRaceStates> => ({
    changed({ role, before, after }, { now }) {
      const violation = role === 'dns' && before && after && findViolation(before, after);
      return violation ? `${violation} at ${formatUsAsSeconds(now)}` : undefined;
    },
  });

function findOutageSpan(run: SimulationRun) {
  const from = findEvents(run, 'empty record')[0]?.at;
  const to = findEvents(run, 'repair')[0]?.at ?? run.durationUs;
  return from === undefined
    ? undefined
    : { from, to, label: `${formatUsAsSeconds(to - from, 0)} with no IP addresses` };
}

/** Finds the period in which a stale plan was active and was protected from cleanup. */
function findSparedPlanSpan(run: SimulationRun) {
  const [spared] = findEvents(run, 'keep active plan');
  if (!spared) return undefined;
  const changes = getEventsOfKind(run, 'state').filter(({ node }) => node === DNS_NODE_ID);
  const active = changes.findLast(({ at }) => at <= spared.at);
  const to = changes.find(({ at }) => at > spared.at)?.at ?? run.durationUs;
  return active && { from: active.at, to, label: `cleanup keeps plan ${spared.plan} while it is active` };
}

/** Finds the period from an Enactor's version check to the rejection of its write. */
function findRejectedPlanSpan(run: SimulationRun) {
  const [rejection] = findEvents(run, 'refuse');
  if (!rejection) return undefined;
  const start = findEvents(run, 'check').find(({ plan }) => plan === rejection.plan);
  return (
    start && {
      from: start.at,
      to: rejection.at,
      label: `${start.node} writes plan ${rejection.plan} after ${formatUsAsSeconds(rejection.at - start.at, 0)}, and DNS rejects it`,
    }
  );
}

function formatHeadline(run: SimulationRun): string {
  const outage = findOutageSpan(run);
  if (outage)
    return `A race condition leaves the DNS record empty for ${formatUsAsSeconds(outage.to - outage.from, 0)}`;
  if (findEvents(run, 'keep active plan').length > 0)
    return 'Cleanup skips the stale plan because it is active';
  if (findEvents(run, 'overwrite').length > 0) return 'A stale plan overwrites a newer one';
  return findEvents(run, 'refuse').length > 0
    ? 'A conditional write rejects the stale plan'
    : hasCustomFaults(run)
      ? 'No stale plan is applied'
      : 'All plans are applied in order';
}

export default defineScenario({
  id: 'dns-race',
  title: 'The October 2025 DynamoDB DNS outage',
  summary: 'How a delayed write and a cleanup job emptied the DNS record for DynamoDB in us-east-1.',
  topic: 'aws',
  sources: [
    'AWS post-event summary, DynamoDB in us-east-1, October 2025, https://aws.amazon.com/message/101925/',
  ],
  params: dnsRaceParams,
  presets: {
    'empty-record': {
      title: 'A delayed write races with cleanup',
      description:
        'e1 checks its plan, stalls, and then overwrites a much newer one. Another Enactor deletes e1’s plan because it is old.',
      seed: RACE_SEED,
    },
    'conditional-write': {
      title: 'Fix: a conditional write',
      description:
        'e1 stalls between its check and its write, but the write checks the version atomically and rejects the stale plan.',
      settings: { conditional: true },
      seed: RACE_SEED,
    },
    'careful-cleanup': {
      title: 'Fix: never delete the active plan',
      description:
        'The stale plan still overwrites the new one, but its addresses stay in place until the next plan replaces it.',
      settings: { spareActive: true },
      seed: RACE_SEED,
    },
    'cached-answers': {
      title: 'DNS caching delays the recovery',
      description:
        'Clients cache each answer, even an empty one, so both the outage and the repair take one TTL to reach everyone.',
      settings: { duration: 45_000 },
      seed: RACE_SEED,
    },
  },
  roles: dnsRaceRoles,
  actors: (params) => [
    { id: PLANNER_NODE_ID, role: 'planner' },
    ...Array.from({ length: params.enactors }, (_, i) => ({ id: `e${i + 1}`, role: 'enactor' })),
    { id: DNS_NODE_ID, role: 'dns' },
    { id: 'clients', role: 'clients' },
  ],
  durationMs: (params) => params.duration,
  network: getNetworkConfig,
  rejectFault: rejectWipedDisks(/^dns$/, 'Route 53'),
  faultModel: NON_BYZANTINE_FAULTS,
  properties: {
    'DNS record is never empty': {
      kind: 'always',
      description: 'The DNS record always points to a plan that exists.',
      exemptions: [
        {
          applies: (params) => !params.spareActive && !params.conditional,
          reason:
            'Nothing stops the cleanup from deleting a stale plan that a slow Enactor has just made active.',
        },
      ],
      monitor: monitorDnsRecord((_, after) => after.empty && `the active plan ${after.plan} is deleted`),
    },
    'plans applied in order': {
      kind: 'always',
      description: 'An older plan never replaces a newer one.',
      exemptions: [
        {
          applies: (params) => !params.conditional,
          reason:
            'Without a conditional write, an Enactor’s check that its plan is the newest can be out of date by the time it writes.',
        },
      ],
      monitor: monitorDnsRecord(
        (before, after) =>
          after.plan < before.plan && `the stale plan ${after.plan} replaces plan ${before.plan}`,
      ),
    },
  },
  mutants: {
    'no-conditional-write': {
      description: 'an Enactor checks the plan’s version when it starts, but the write does not check again',
      breaks: 'plans applied in order',
      roles: { dns: createDnsServiceProtocol('conditional') },
      preset: 'conditional-write',
    },
    'deletes-by-age': {
      description: 'cleanup deletes every old plan, even the active one',
      breaks: 'DNS record is never empty',
      roles: { dns: createDnsServiceProtocol('spareActive') },
      preset: 'careful-cleanup',
    },
  },
  metrics: {
    stale_writes: {
      title: 'stale writes',
      unit: 'writes',
      description: 'old plans that replaced a newer one',
    },
  },
  createMetricsCollector() {
    let staleWrites = 0;
    return {
      eventKinds: ['note'],
      event(event) {
        if (matchEvent(event, 'overwrite')) staleWrites++;
        return undefined;
      },
      end: () => ({ stale_writes: staleWrites }),
    };
  },
  describeNode,
  stories,
  vocabulary,
  presentation: {
    lanes: ['enactor', 'dns'],
    states: {
      idle: { tone: 'quiet', legend: 'idle' },
      plans: { tone: 'quiet', verb: 'publishes plan' },
      applies: { tone: 'strong', legend: 'applying a plan', verb: 'is applying' },
      delayed: { tone: 'warning', legend: 'delayed or stuck', verb: 'is delayed while applying' },
      stuck: { tone: 'warning', legend: 'delayed or stuck' },
      serves: { tone: 'good', legend: 'healthy record', verb: 'serves' },
      stale: { tone: 'accent', legend: 'stale plan', verb: 'serves the stale' },
      empty: { tone: 'bad', legend: 'empty record', verb: 'has no addresses for' },
    },
    messages: {
      Fetch: { style: 'quiet', legend: 'read or ack', noun: 'plan request' },
      Plan: { style: 'quiet', legend: 'read or ack', noun: 'plan' },
      Check: { style: 'quiet', legend: 'read or ack', noun: 'version check' },
      Checked: { style: 'quiet', legend: 'read or ack', noun: 'active version' },
      Apply: { style: 'data', legend: 'write or cleanup', noun: 'write' },
      Applied: { style: 'quiet', legend: 'read or ack', noun: 'acknowledgment' },
      Clean: { style: 'data', legend: 'write or cleanup', noun: 'cleanup request' },
      Lookup: { style: 'quiet', legend: 'read or ack', noun: 'DNS query' },
      Answer: { style: 'quiet', legend: 'read or ack', noun: 'DNS response' },
    },
    charts: [
      {
        title: 'Clients',
        unit: '%',
        series: [{ name: 'connect', legend: 'able to connect', tone: 'strong' }],
      },
      {
        title: 'DNS plan',
        unit: 'version',
        series: [
          { name: 'newest', legend: 'newest', tone: 'warning', chartType: 'step' },
          { name: 'active', legend: 'active', tone: 'strong', chartType: 'step' },
        ],
      },
    ],
    headline: formatHeadline,
    span: (run) => findOutageSpan(run) ?? findSparedPlanSpan(run) ?? findRejectedPlanSpan(run),
    footer:
      'e1, e2 and so on are DNS Enactors, and P7 means plan 7. Based on the AWS post-event summary. Simplified to one endpoint, with assumed timings and hours compressed to seconds.',
  },
});
