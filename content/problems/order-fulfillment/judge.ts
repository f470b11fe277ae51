import type { History } from '@quorum/judge/problem';
import {
  atMostOnce,
  type Client,
  findForAnyClient,
  type Rule,
  type Scenario,
  type Script,
  type Specification,
  START_TIME,
  succeeds,
} from '@quorum/judge/problem';

const STATUSES: readonly unknown[] = ['in_transit', 'out_for_delivery', 'delivered'];

const hasCall = (history: History, call: string, client: Client) =>
  history.countCalls(call, history.getFields(client).order_id) > 0;
const isShipped = (history: History, client: Client) =>
  hasCall(history, 'ship', client) && !hasCall(history, 'stop', client);

const shippedOnce = atMostOnce('ship', 'An order ships at most once.', 'One order was shipped twice.');

const shippedOrRefunded: Rule = {
  requirement: 'An acknowledged order either ships, or is canceled by its customer and refunded.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => {
      if (!history.isOk(client, 'place')) return undefined;
      const isRefunded = hasCall(history, 'refund', client);
      if (isShipped(history, client)) return isRefunded && `${client}'s order was shipped and also refunded.`;
      if (!isRefunded) return `${client}'s order was neither shipped nor refunded.`;
      return !history.getStatus(client, 'cancel') && `${client}'s order was refunded, but never canceled.`;
    }),
};

const cancellationStops: Rule = {
  requirement: 'After `cancel` replies `ok`, the order does not ship, unless the warehouse has packed it.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('A', 'cancel') &&
    isShipped(history, 'A') &&
    'The order was canceled before it was packed, and it still shipped.',
};

const shippedInTime: Rule = {
  requirement: 'An order reaches the warehouse within a minute.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    !isShipped(history, 'A') && 'A minute later, the warehouse has not heard of the order.',
};

/** Lists the clients that sent a scan of C's order, the latest scan first. C is the one who tracks it. */
const listScanners = (history: History) =>
  (['A', 'B'] as const)
    .filter(
      (client) =>
        history.getStatus(client, 'scan') &&
        history.getFields(client).order_id === history.getFields('C').order_id,
    )
    .sort((a, b) => Number(history.getFields(b).scanned_at) - Number(history.getFields(a).scanned_at));

function findWrongStatus(history: History, scanners: readonly Client[]): string | false {
  const shown = history.listValues('C', 'track').filter((value) => STATUSES.includes(value));
  // A scan without a reply may or may not have been stored, so the first acknowledged one is the last that can be right.
  const certain = scanners.findIndex((client) => history.isOk(client, 'scan'));
  const possible = (certain === -1 ? scanners : scanners.slice(0, certain + 1)).map(
    (client) => history.getFields(client).status,
  );
  if (shown.length === 0) return certain !== -1 && '`track` shows no status.';
  if (shown.length > 1) return '`track` shows more than one status.';
  return !possible.includes(shown[0]) && `\`track\` says \`${shown[0]}\` instead of \`${possible.at(-1)}\`.`;
}

function findWrongTimeline(history: History): string | undefined {
  return findForAnyClient((client) => {
    const count = history
      .listValues('C', 'track')
      .filter((value) => value === history.getFields(client).details).length;
    if (!listScanners(history).some((scanner) => scanner === client))
      return count > 0 && '`track` lists a scan of another order.';
    if (count > 1) return `\`track\` lists ${client}'s scan twice.`;
    return count === 0 && history.isOk(client, 'scan') && `\`track\` does not list ${client}'s scan.`;
  });
}

const statusIsLatest: Rule = {
  requirement: 'Once all work has finished, `track` shows the status of the scan that was made last.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) => findWrongStatus(history, listScanners(history)),
};

const timelineIsComplete: Rule = {
  requirement: 'Once all work has finished, `track` lists each acknowledged scan of the order exactly once.',
  holds: 'always',
  checked: 'at the end',
  findViolation: findWrongTimeline,
};

const scanIsVisible: Rule = {
  requirement: '`track` shows a scan within a minute.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => findWrongStatus(history, listScanners(history)) || findWrongTimeline(history),
};

const statusNeverRegresses: Rule = {
  requirement: 'The status never moves back to that of an earlier scan, even for a moment.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) => findWrongStatus(history, ['B']),
};

const SUCCEEDS = 'Orders and scans are accepted, and so is the cancellation of an order that is not packed.';
const shipping = [shippedOnce, shippedOrRefunded];
const tracking = [statusIsLatest, timelineIsComplete, succeeds(['A', 'B'], ['scan'], SUCCEEDS)];
const bothScan: Script[] = [
  ['A', 'scan'],
  ['B', 'scan'],
];

/** A's scan was made an hour before B's. */
const createScans = (earlier: string, later: string) => ({
  A: { status: earlier, scanned_at: START_TIME - 7200 },
  B: { status: later, scanned_at: START_TIME - 3600 },
});

const onePackage = {
  shared: ['order_id'],
  clientFields: createScans('in_transit', 'out_for_delivery'),
  before: [['C', 'place']],
  later: [['C', 'track']],
} satisfies Partial<Scenario>;

const LONG_TIMELINE_SCANS = 25;
const manyScans = Array.from({ length: LONG_TIMELINE_SCANS }, (_, index) => ({
  operation: 'scan',
  as: `scan ${index + 1}`,
  fields: { event_id: `event-${index}`, details: `details-${index}`, scanned_at: START_TIME - 7200 + index },
}));

const longTimelineIsComplete: Rule = {
  ...timelineIsComplete,
  findViolation(history) {
    const shown = history.listValues('C', 'track');
    const count = manyScans.filter(({ fields }) => shown.includes(fields.details)).length;
    if (count < LONG_TIMELINE_SCANS) return `\`track\` lists only ${count} of them.`;
    return shown.filter((value) => value === 'details-0').length > 1 && '`track` lists the first scan twice.';
  },
};

const warehouseCall = { party: 'warehouse', fields: ['order_id'], medianMs: 300, p99Ms: 2000 };

const orderFulfillment = {
  simplifications: [
    'An order is one package from one warehouse, and carriers report on it by the order ID.',
    'Scans arrive late, twice and out of order. No two scans of one package have the same time.',
    'The database keeps 90 days of orders and scans. Older ones are archived.',
  ],
  fields: {
    order_id: { distinct: 1.35e9, has: { event_id: 10, scanned_at: 10, details: 10 } },
    event_id: { description: 'The carrier sends the same one when it repeats a scan.', distinct: 13.5e9 },
    scanned_at: {
      description: "The time of the scan, by the scanner's clock.",
      distinct: 13.5e9,
      bytes: 8,
      value: START_TIME - 60,
    },
    status: {
      description:
        "`'in_transit'`, `'out_for_delivery'` or `'delivered'`. After a failed delivery, a package is in transit again.",
      distinct: 3,
      value: 'in_transit',
    },
    details: { description: 'The rest of the scan, which takes 500 bytes.', distinct: 13.5e9, bytes: 500 },
  },
  retentionDays: { details: 90 },
  operations: {
    place: { description: 'Checkout reports a paid order, perhaps twice.', fields: ['order_id'] },
    cancel: {
      description:
        'The customer asks to cancel an acknowledged order. The reply `ok` promises to stop and refund it unless it is already packed.',
      fields: ['order_id'],
      refusals: ['too_late'],
    },
    scan: {
      description: 'A carrier reports a scan of a package that has shipped.',
      fields: ['order_id', 'event_id', 'scanned_at', 'status', 'details'],
      p99Ms: 200,
    },
    track: {
      description:
        "Returns the package's current `:status`, and the `:details` of all its scans in any order.",
      fields: ['order_id'],
      returns: ['status', 'details'],
    },
  },
  calls: {
    ship: {
      ...warehouseCall,
      description: 'Has the warehouse pick, pack and ship the order.',
      deduplicates: 'by key',
      isRequired: true,
    },
    stop: {
      ...warehouseCall,
      description:
        'Keeps the order from shipping, even if `ship` is called later. It is refused if the order is already packed.',
      deduplicates: 'always',
    },
    refund: {
      party: 'payments',
      description: 'Gives the customer the money back.',
      fields: ['order_id'],
      deduplicates: 'always',
      isRequired: true,
      medianMs: 400,
      p99Ms: 3000,
    },
  },
  scenarios: [
    {
      title: 'Checkout reports an order.',
      clients: [['A', 'place']],
      withinSeconds: 60,
      rules: [succeeds(['A'], ['place'], SUCCEEDS), shippedInTime],
    },
    { title: 'Checkout reports an order.', clients: [['A', 'place']], rules: shipping },
    {
      title: 'Checkout reports two orders.',
      clients: [
        ['A', 'place'],
        ['B', 'place'],
      ],
      rules: [...shipping, succeeds(['A', 'B'], ['place'], SUCCEEDS)],
    },
    {
      title: 'A customer cancels an order at once.',
      before: [['B', 'place']],
      clients: [['A', 'place', 'cancel']],
      rules: [...shipping, cancellationStops, succeeds(['A'], ['cancel'], SUCCEEDS)],
    },
    {
      title: 'A customer cancels an order that the warehouse has packed.',
      clients: [['A', 'place', { operation: 'cancel', afterCall: 'ship' }]],
      refusedCalls: { stop: ['A'] },
      rules: shipping,
    },
    { title: "A's scan was made before B's.", ...onePackage, clients: bothScan, rules: tracking },
    {
      title: 'Two scans have the same status.',
      ...onePackage,
      clientFields: createScans('in_transit', 'in_transit'),
      clients: bothScan,
      rules: tracking,
    },
    {
      title: "A delivery fails, so B's later scan has the package in transit again.",
      ...onePackage,
      clientFields: createScans('out_for_delivery', 'in_transit'),
      clients: bothScan,
      rules: tracking,
    },
    {
      title: 'Two packages are scanned.',
      ...onePackage,
      shared: [],
      clientFields: { ...createScans('in_transit', 'delivered'), C: { order_id: 'order-A' } },
      before: [
        ['A', 'place'],
        ['B', 'place'],
      ],
      clients: bothScan,
      rules: tracking,
    },
    {
      title: 'A package is scanned while its customer is watching.',
      ...onePackage,
      before: [
        ['C', 'place'],
        ['A', 'scan'],
        ['C', { operation: 'track', as: 'first track' }],
      ],
      clients: [['B', 'scan']],
      withinSeconds: 60,
      rules: [scanIsVisible],
    },
    {
      title: "A's scan was made before B's, but arrives after the customer has seen B's.",
      ...onePackage,
      before: [
        ['C', 'place'],
        ['B', 'scan'],
      ],
      clients: [
        ['A', 'scan'],
        ['C', 'track'],
      ],
      later: [],
      rules: [statusNeverRegresses],
    },
    {
      title: `A package has ${LONG_TIMELINE_SCANS} scans, and then the carrier repeats the first.`,
      before: [
        ['C', 'place'],
        ...[...manyScans, ...manyScans.slice(0, 1)].map((scan): Script => ['C', scan]),
      ],
      clients: [],
      later: [['C', 'track']],
      rules: [longTimelineIsComplete],
    },
  ],
  steadyReads: ['track'],
  traffic: [
    { name: 'orders', perSecond: 600, clients: [['A', 'place']], deadlineSeconds: 60 },
    { name: 'cancellations', perSecond: 10, before: [['A', 'place']], clients: [['A', 'cancel']] },
    {
      name: 'scans',
      perSecond: 6000,
      before: [['A', 'place']],
      clients: [['A', 'scan']],
      deadlineSeconds: 60,
    },
    { name: 'tracking views', perSecond: 3000, before: [['A', 'place', 'scan']], clients: [['A', 'track']] },
  ],
  peakToAverage: 3.5,
  faults: [
    { kind: 'lose a server' },
    { kind: 'outage', party: 'warehouse', seconds: 60, operations: ['place', 'scan', 'track'] },
  ],
  monthlyBudget: 70_000,
  notJudged: [
    'the choice of warehouse',
    'split shipments',
    'notifications',
    'lost packages and stuck orders',
    'polling carriers',
  ],
  deepDives: [
    {
      question:
        'Servers crash, and calls to warehouses time out. How do you make sure that an order ships exactly once?',
      coverage: 'judged',
    },
    {
      question:
        "A carrier's scan of a package from this morning arrives after the one from noon. What does the customer see?",
      coverage: 'judged',
    },
    { question: 'The customer cancels while the item is being packed. What happens?', coverage: 'judged' },
    {
      question:
        "A package hasn't been scanned for two days. How does your system notice, and what does it do?",
      coverage: 'not judged',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Only the warehouse knows whether an order is packed. Ask it before you refund, and make sure that a crash in between cannot lose the refund.',
    },
    {
      tests: ['Races'],
      text: 'The order in which scans arrive says nothing about the order in which they were made.',
    },
    {
      tests: ['Races'],
      text: 'Store each scan under a key that a repeat shares. Then either find the latest when you read, or update the status only if the scan is newer.',
    },
  ],
} satisfies Specification;

const deliveryIsFinal: Rule = {
  requirement: 'Once all work has finished, `track` says `delivered` if any scan does, whatever its time.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) => findWrongStatus(history, ['A', 'B']),
};

export default {
  ...orderFulfillment,
  followUps: [
    {
      name: 'wrong-clocks',
      change:
        'Some scanners have wrong clocks. A delivery is now final, so the times of the scans decide the status only until a package is delivered.',
      scenarios: [
        ...orderFulfillment.scenarios,
        {
          title: "A's scan reports the delivery, but B's has a later time.",
          ...onePackage,
          clientFields: createScans('delivered', 'in_transit'),
          clients: bothScan,
          rules: [deliveryIsFinal, timelineIsComplete],
        },
      ],
      hints: [
        {
          tests: ['Races'],
          text: 'The delivery can arrive before or after the scan with the wrong time. Both orders must end alike.',
        },
      ],
    },
  ],
} satisfies Specification;
