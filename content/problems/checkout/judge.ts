import type { Client, Rule, Specification } from '@quorum/judge/problem';
import {
  CLIENTS,
  chargedAtMostOnce,
  createCardCalls,
  declineCard,
  findForAnyClient,
  type History,
  isPaid,
  succeeds,
} from '@quorum/judge/problem';

const hasCall = (history: History, call: string, client: Client) =>
  history.countCalls(call, history.getFields(client).order_id) > 0;
const hasPaid = (history: History, client: Client) => isPaid(history, history.getFields(client).order_id);
const holdsStock = (history: History, client: Client) =>
  hasCall(history, 'reserve', client) && !hasCall(history, 'release', client);

const shippedIsComplete: Rule = {
  requirement: 'An order ships only if it is paid for, has its stock and was not canceled.',
  holds: 'always',
  checked: 'at every step',
  findViolation: (history) =>
    findForAnyClient((client) => {
      if (!hasCall(history, 'ship', client)) return undefined;
      if (!hasPaid(history, client)) return `${client}'s order shipped but is not paid for.`;
      if (!holdsStock(history, client)) return `${client}'s order shipped without reserved stock.`;
      return (
        history.isOk(client, 'cancel') && `${client} was told that the order was canceled, but it shipped.`
      );
    }),
};

const unshippedIsUndone: Rule = {
  requirement: 'An order that does not ship ends up with no money taken and no stock reserved.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient((client) => {
      if (hasCall(history, 'ship', client)) return undefined;
      if (hasPaid(history, client)) return `${client} paid for an order that never ships.`;
      return holdsStock(history, client) && `${client}'s order never ships, and its stock is never released.`;
    }),
};

const acknowledgedShips: Rule = {
  requirement:
    'An order that is acknowledged ships, unless it is canceled or the card or the stock is refused.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    history.countReplies('place') > 0 &&
    history.countCalls('ship') === 0 &&
    'An order was acknowledged, but nothing ever ships.',
};

/** B's order has a good card and finds its stock, whatever happens to A's. */
const otherOrderShips: Rule = {
  ...acknowledgedShips,
  holds: 'normally',
  findViolation: (history) =>
    !hasCall(history, 'ship', 'B') && "Nothing was wrong with B's order, but it never ships.",
};

const shipsInTime: Rule = {
  requirement: 'An order that nothing holds up goes to shipping within a minute.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    history.countCalls('ship') < 2 && 'A minute later, one of the orders has not shipped.',
};

const cancellationWorks: Rule = {
  requirement: 'An order that has not gone to shipping can be canceled.',
  holds: 'normally',
  checked: 'at the end',
  findViolation: (history) =>
    !history.isOk('A', 'cancel') &&
    !hasCall(history, 'ship', 'A') &&
    'The cancellation was refused, although the order never ships.',
};

const safety = [
  chargedAtMostOnce('order_id', 'An order is charged at most once.'),
  shippedIsComplete,
  unshippedIsUndone,
];
const internalCall = {
  fields: ['order_id'],
  deduplicates: 'always',
  isRequired: true,
  medianMs: 30,
  p99Ms: 200,
} as const;

const checkout = {
  simplifications: [
    'An order is one unit of one item.',
    'The database keeps 90 days of orders. Older ones are archived.',
    'We assume one canceled order for every hundred others.',
  ],
  fields: {
    order_id: {
      description: 'The review page creates it, so a double click or a reload sends the same one.',
      distinct: 900e6,
    },
    sku: {
      description: 'The item, with its price and address details. It takes 2 KB.',
      distinct: 50e6,
      bytes: 2000,
    },
  },
  operations: {
    place: {
      description: 'A customer places an order. The reply `ok` means only that it was received.',
      fields: ['order_id', 'sku'],
      refusals: ['declined', 'sold_out'],
      p99Ms: 1000,
    },
    cancel: {
      description: 'The customer cancels. The reply `ok` promises that the order will not ship.',
      fields: ['order_id'],
      refusals: ['too_late'],
    },
  },
  calls: {
    ...createCardCalls('order_id', { party: 'payments', medianMs: 2000, p99Ms: 5000 }),
    reserve: {
      ...internalCall,
      party: 'inventory',
      description: 'Sets a unit aside. It is refused if none is left.',
      fields: ['order_id', 'sku'],
      // Each item has one unit left.
      answer: (history, { sku }) =>
        CLIENTS.some((client) => history.getFields(client).sku === sku && holdsStock(history, client))
          ? 'refused'
          : 'accepted',
    },
    release: {
      ...internalCall,
      party: 'inventory',
      description: 'Puts the unit back on sale. It does nothing if none is reserved yet.',
      answer: (history, { order_id }) =>
        history.countCalls('reserve', order_id) > 0 ? 'accepted' : 'ignored',
    },
    ship: {
      ...internalCall,
      party: 'shipping',
      description: 'Hands the order to the warehouse, which cannot be undone.',
    },
  },
  retentionDays: { sku: 90 },
  scenarios: [
    {
      title: 'A customer places an order.',
      clients: [['A', 'place']],
      rules: [...safety, acknowledgedShips],
    },
    {
      title: "A's card is declined.",
      clients: [['A', 'place']],
      refusedCalls: declineCard('A'),
      rules: safety,
    },
    {
      title: 'The item is sold out.',
      clients: [['A', 'place']],
      refusedCalls: { reserve: ['A'] },
      rules: safety,
    },
    {
      title: 'A customer places an order and cancels it.',
      clients: [['A', 'place', 'cancel']],
      rules: [...safety, cancellationWorks],
    },
    {
      title: 'Two customers order different items.',
      clients: [
        ['A', 'place'],
        ['B', 'place'],
      ],
      withinSeconds: 60,
      rules: [
        succeeds(['A', 'B'], ['place'], 'An order for an item in stock is acknowledged.'),
        shipsInTime,
        { ...shippedIsComplete, holds: 'normally' },
      ],
    },
    {
      title: 'Two customers order different items, and A cancels.',
      clients: [
        ['A', 'place', 'cancel'],
        ['B', 'place'],
      ],
      rules: [otherOrderShips],
    },
    {
      title: "Two customers order different items, and A's card is declined.",
      clients: [
        ['A', 'place'],
        ['B', 'place'],
      ],
      refusedCalls: declineCard('A'),
      rules: [otherOrderShips],
    },
    {
      title: "A's card is declined, and B orders the same item days later.",
      shared: ['sku'],
      clients: [['A', 'place']],
      refusedCalls: declineCard('A'),
      later: [['B', 'place']],
      rules: [otherOrderShips],
    },
    {
      title: 'Two customers order the last unit.',
      shared: ['sku'],
      clients: [
        ['A', 'place'],
        ['B', 'place'],
      ],
      rules: [...safety, acknowledgedShips],
    },
  ],
  traffic: [
    {
      name: 'orders',
      perSecond: 1200,
      clients: [['A', 'place']],
      hottest: { sku: 0.5 },
      deadlineSeconds: 60,
    },
    { name: 'canceled orders', perSecond: 12, clients: [['A', 'place', 'cancel']] },
  ],
  peakToAverage: 10,
  faults: [
    { kind: 'lose a server' },
    { kind: 'outage', party: 'payments', seconds: 60, operations: ['place'] },
  ],
  monthlyBudget: 400_000,
  notJudged: [
    'orders of several items',
    'the cart',
    'price changes',
    'the status page',
    'how promptly a cancellation must be accepted',
  ],
  deepDives: [
    {
      question:
        'Inventory, payment and shipping are separate services, and any of them can fail. How do you make an order all or nothing?',
      coverage: 'partly judged',
      note: 'The services are calls that no transaction can include, and the judge checks what you do instead.',
    },
    {
      question:
        "An order involves the customer's money, the stock and a shipment. In what sequence do you handle them, and why?",
      coverage: 'judged',
    },
    { question: 'The customer cancels just as the order goes to shipping. Who wins?', coverage: 'judged' },
    {
      question:
        'During a sale, one deal is in half of your 1,200 orders per second. What breaks, and how do you avoid overselling it?',
      coverage: 'judged',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Three other teams take part, and no transaction spans them. For each step, what undoes it if a later one is refused?',
    },
    {
      tests: ['Races'],
      text: 'Saving the order and telling a worker about it are two steps, and a crash can come between them.',
    },
    {
      tests: ['Races'],
      text: 'Canceling and shipping compete. Let one conditional write on the order decide between them, just before the step that cannot be undone.',
    },
  ],
} satisfies Specification;

export default {
  ...checkout,
  followUps: [
    {
      name: 'shipping-refusal',
      change: 'Shipping can now refuse an order, for example when the shelf turns out to be empty.',
      calls: {
        ...checkout.calls,
        ship: {
          ...checkout.calls.ship,
          description:
            'Hands the order to the warehouse, which cannot be undone. It is refused if the unit is missing.',
        },
      },
      scenarios: [
        ...checkout.scenarios,
        {
          title: 'Shipping refuses the order.',
          clients: [['A', 'place']],
          refusedCalls: { ship: ['A'] },
          rules: safety,
        },
      ],
      hints: [{ tests: ['Races'], text: 'What has already happened by the time that `ship` is refused?' }],
    },
  ],
} satisfies Specification;
