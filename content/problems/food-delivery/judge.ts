import type { Client, Request, Rule, Scenario, Script, Specification } from '@quorum/judge/problem';
import {
  CLIENTS,
  createOverlappingRetry,
  findForAnyClient,
  type History,
  NO_REPLY,
  succeeds,
} from '@quorum/judge/problem';

const mayHaveAccepted = (history: History, client: Client) =>
  history.isOk(client, 'accept') || history.getStatus(client, 'accept') === NO_REPLY;

const oneCourierPerOrder: Rule = {
  requirement: 'An order is given to at most one courier.',
  holds: 'always',
  checked: 'at every step',
  findViolation: (history) => history.countReplies('accept') > 1 && 'Two couriers were given the order.',
};

/** @param limit The courier has room for one more order, which makes this many. */
const courierIsNotOverloaded = (limit: number): Rule => ({
  requirement: `A courier has at most ${limit === 1 ? 'one order' : `${limit} orders`} at a time.`,
  holds: 'always',
  checked: 'at every step',
  findViolation: (history) =>
    history.countReplies('accept') > 1 && `The courier was given ${limit + 1} orders at once.`,
});

const ACCEPT_IS_TRUE =
  '`accept` is refused only if another courier has the order, or this one has no room for it. That also goes for a retry.';

const someoneAccepts: Rule = {
  requirement: ACCEPT_IS_TRUE,
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    !CLIENTS.some((client) => mayHaveAccepted(history, client)) &&
    'Every `accept` was refused, although one of them should have succeeded.',
};

const acceptSucceeds = (client: Client): Rule => ({
  requirement: ACCEPT_IS_TRUE,
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    !mayHaveAccepted(history, client) &&
    `${client}'s \`accept\` was refused, although the order had no courier and the courier had room.`,
});

/** Returns a rule that applies only if A's request was acknowledged. */
const afterOk = (request: string, rule: Rule): Rule => ({
  ...rule,
  findViolation: (history) => history.isOk('A', request) && rule.findViolation(history),
});

const neverAssignedAgain: Rule = {
  ...oneCourierPerOrder,
  findViolation: (history) =>
    history.isOk('A', 'accept') && history.isOk('C', 'accept') && 'A second courier was given the order.',
};

const TRACK_IS_FRESH = "Within 10 seconds, `track` shows the latest position of the order's own courier.";

const showsOwnCourier: Rule = {
  requirement: TRACK_IS_FRESH,
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => {
      const shown = listPositions(history, client);
      const { position } = history.getFields(client);
      return (
        history.getStatus(client, 'track') !== undefined &&
        (shown.length !== 1 || shown[0] !== position) &&
        `${client}'s \`track\` shows ${shown.join(' and ') || 'nothing'} instead of ${position}.`
      );
    }),
};

const showsNobody: Rule = {
  requirement:
    '`track` shows no position before a courier has the order, or more than 10 seconds after its delivery.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    listPositions(history, 'A').length > 0 && 'The customer can see a courier who does not have the order.',
};

function listPositions(history: History, client: Client): unknown[] {
  return history.listValues(client, 'track').filter((value) => String(value).startsWith('position'));
}

const SUCCEEDS = '`place`, `deliver` and `locate` succeed.';
const bothAccept: Script[] = [
  ['A', 'accept'],
  ['B', 'accept'],
];
const placeAll = CLIENTS.map((client): Script => [client, 'place']);
const locateAndTrackEarlier: Request[] = [
  { operation: 'locate', as: 'first locate', fields: { position: 'position-0', cell: 'cell-0' } },
  { operation: 'track', as: 'first track' },
];

/** @param limit How many orders a courier can carry, which is 1 or 2. */
function listScenarios(limit: number): Scenario[] {
  const fields = { order_id: 'order-0' };
  const leaveRoomForOne: Script[] =
    limit === 1
      ? []
      : [
          [
            'C',
            { operation: 'place', as: 'first place', fields },
            { operation: 'accept', as: 'first accept', fields },
          ],
        ];
  const oneCourier = { shared: ['courier'], before: [...leaveRoomForOne, ...placeAll] };
  return [
    {
      title: 'Two couriers accept the same order.',
      shared: ['order_id'],
      before: [['C', 'place']],
      clients: bothAccept,
      later: [['C', 'accept']],
      rules: [oneCourierPerOrder, someoneAccepts],
    },
    {
      title: 'A courier has room for one more order, and accepts two at once.',
      ...oneCourier,
      clients: bothAccept,
      later: [['C', 'accept']],
      rules: [courierIsNotOverloaded(limit), someoneAccepts],
    },
    {
      title: 'An order is placed, and a courier accepts it.',
      clients: [['A', 'place', 'accept']],
      rules: [afterOk('place', acceptSucceeds('A')), succeeds(['A'], ['place'], SUCCEEDS)],
    },
    createOverlappingRetry('accept', {
      shared: ['courier', 'order_id'],
      before: [...leaveRoomForOne, ['C', 'place']],
    }),
    {
      title: 'An order is delivered, and then another courier accepts it.',
      shared: ['order_id'],
      clients: [['A', 'place', 'accept', 'deliver']],
      later: [['C', 'accept']],
      rules: [neverAssignedAgain],
    },
    {
      title: 'A courier delivers an order, and accepts another.',
      ...oneCourier,
      clients: [['A', 'accept', 'deliver']],
      later: [['C', 'accept']],
      rules: [afterOk('deliver', acceptSucceeds('C')), succeeds(['A'], ['deliver'], SUCCEEDS)],
    },
    {
      title: 'A courier delivers an order, which makes room for one more, and accepts two.',
      ...oneCourier,
      before: [...oneCourier.before, ['A', { operation: 'accept', as: 'first accept' }]],
      clients: [
        ['A', 'deliver'],
        ['B', 'accept'],
      ],
      later: [['C', 'accept']],
      rules: [courierIsNotOverloaded(limit)],
    },
    {
      title: 'A courier accepts an order that is taken (as A), and then one that is not (as C).',
      ...oneCourier,
      clientFields: { B: { courier: 'courier-B', order_id: 'order-A' } },
      before: [...leaveRoomForOne, ['A', 'place'], ['C', 'place'], ['B', 'accept']],
      clients: [['A', 'accept']],
      later: [['C', 'accept']],
      rules: [acceptSucceeds('C')],
    },
    {
      title: 'A courier who has no room accepts an order (as A), and then another courier does (as C).',
      ...oneCourier,
      clientFields: { C: { courier: 'courier-C', order_id: 'order-A' } },
      before: [
        ...leaveRoomForOne.map(([, ...requests]): Script => ['B', ...requests]),
        ['A', 'place'],
        ['B', 'place', 'accept'],
      ],
      clients: [['A', 'accept']],
      later: [['C', 'accept']],
      rules: [acceptSucceeds('C')],
    },
    {
      title: "Two couriers are on their way. A moves into B's cell, and B moves within it.",
      shared: ['cell'],
      before: [
        ['A', 'place', 'accept', ...locateAndTrackEarlier],
        [
          'B',
          'place',
          'accept',
          { operation: 'locate', as: 'first locate', fields: { position: 'position-1' } },
        ],
      ],
      clients: [
        ['A', 'locate'],
        ['B', 'locate'],
      ],
      withinSeconds: 10,
      later: [
        ['A', 'track'],
        ['B', 'track'],
      ],
      rules: [succeeds(['A', 'B'], ['locate'], SUCCEEDS), showsOwnCourier],
    },
    {
      title: 'A courier reports a position, and has not accepted the order.',
      clients: [['A', 'place', 'locate']],
      withinSeconds: 10,
      later: [['A', 'track']],
      rules: [showsNobody],
    },
    {
      title: 'A courier delivers an order and moves on.',
      before: [['A', 'place', 'accept', ...locateAndTrackEarlier]],
      clients: [['A', 'deliver', 'locate']],
      withinSeconds: 10,
      later: [['A', 'track']],
      rules: [showsNobody],
    },
  ];
}

export default {
  simplifications: [
    'The restaurant has accepted the order, and the card has been charged, before `place`.',
    'Dispatch offers orders to couriers. Offers can overlap and answers can be late, so `accept` decides who gets what.',
    'A quarter of the customers whose food is on its way have the map open, and it refreshes every five seconds.',
    'The database keeps 90 days of orders. Older ones are archived.',
  ],
  fields: {
    order_id: { description: 'The app creates it, and sends the same one when it retries.', distinct: 325e6 },
    items: {
      description: 'The dishes, the prices and the address, which take 2 KB.',
      distinct: 325e6,
      bytes: 2000,
    },
    courier: { distinct: 200_000 },
    cell: { description: 'The area of the map that the courier is in.', distinct: 20_000 },
    position: { description: 'It takes 100 bytes.', distinct: 1e9, bytes: 100 },
  },
  retentionDays: { items: 90 },
  operations: {
    place: { description: 'An order is ready for a courier.', fields: ['order_id', 'items'], p99Ms: 300 },
    accept: {
      description: 'A courier accepts an offer. The reply `ok` gives them the order.',
      fields: ['order_id', 'courier'],
      refusals: ['taken', 'busy'],
      p99Ms: 300,
    },
    deliver: {
      description: "The order's courier hands it over. The reply `ok` frees them for another.",
      fields: ['order_id', 'courier'],
      p99Ms: 300,
    },
    locate: {
      description: 'A courier reports a position, every five seconds. Losing a few is fine.',
      fields: ['courier', 'cell', 'position'],
      p99Ms: 300,
    },
    track: {
      description:
        "Returns the `:position` of the order's courier, or nothing if no courier has the order now.",
      fields: ['order_id'],
      returns: ['position'],
      p99Ms: 300,
    },
  },
  scenarios: listScenarios(1),
  steadyReads: ['track'],
  traffic: [
    { name: 'orders', perSecond: 170, clients: [['A', 'place', 'accept', 'deliver']] },
    {
      name: 'location updates',
      perSecond: 40_000,
      before: [['A', 'place', 'accept']],
      clients: [['A', 'locate']],
      withinSeconds: 10,
      deadlineSeconds: 10,
    },
    {
      name: 'map views',
      perSecond: 10_000,
      before: [['A', 'place', 'accept', 'locate']],
      clients: [['A', 'track']],
      withinSeconds: 10,
    },
  ],
  peakToAverage: 4,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 70_000,
  notJudged: [
    'the timing of dispatch',
    'the choice of courier',
    'restaurants and menus',
    'payments and cancellations',
    'couriers who vanish',
    'push notifications',
  ],
  deepDives: [
    {
      question: 'Couriers send 40,000 location updates per second. How do you store and search them?',
      coverage: 'judged',
    },
    {
      question: 'When do you send for a courier, and which one?',
      coverage: 'not judged',
      note: 'No rule says which courier is the right one.',
    },
    { question: 'How does an order get exactly one courier, and a courier one order?', coverage: 'judged' },
    {
      question:
        "Restaurants have old tablets on unreliable Wi-Fi. How do you make sure that an order isn't missed?",
      coverage: 'not judged',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'There are two things to guard: an order has one courier, and a courier has one order. Can a crash leave one claimed without the other?',
    },
    {
      tests: ['Races'],
      text: 'A courier whose `accept` timed out sends it again. What does your flow say if the order is already theirs?',
    },
    {
      tests: ['Capacity', 'Load'],
      text: 'Positions are more than 99% of the writes, and each is replaced in five seconds. Do they need the same store as the orders?',
    },
  ],
  followUps: [
    {
      name: 'two-orders',
      change: 'A courier can now carry two orders at once.',
      limits: [{ value: 2 }],
      scenarios: listScenarios(2),
      hints: [
        {
          tests: ['Races'],
          text: "Count each courier's orders. The count must change together with the order, and only once if the request is repeated.",
        },
      ],
    },
  ],
} satisfies Specification;
