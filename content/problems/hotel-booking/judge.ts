import type { Client, Rule, Scenario, Specification } from '@quorum/judge/problem';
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

const getRooms = (history: History) => Number(history.getFields('A').rooms);
const hasPaid = (history: History, client: Client) => isPaid(history, history.getFields(client).booking_id);
const isConfirmed = (history: History, client: Client) =>
  history.listValues(client, 'status').includes('confirmed');
const countConfirmed = (history: History) => CLIENTS.filter((client) => isConfirmed(history, client)).length;
const hasTriedToCancel = (history: History, client: Client) =>
  history.getStatus(client, 'cancel') !== undefined;

const neverOverbooked: Rule = {
  requirement: 'No more bookings are confirmed than the hotel has rooms.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    CLIENTS.filter(
      (client) =>
        isConfirmed(history, client) || (history.isOk(client, 'pay') && !hasTriedToCancel(history, client)),
    ).length > getRooms(history) && 'More guests have a confirmed booking than there are rooms.',
};

const paidIfConfirmed: Rule = {
  requirement: 'Once all work has finished, a guest has paid if the booking is confirmed, and not otherwise.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient(
      (client) =>
        isConfirmed(history, client) !== hasPaid(history, client) &&
        (hasPaid(history, client)
          ? `${client} paid, and got no room and no refund.`
          : `${client}'s booking is confirmed but not paid for.`),
    ),
};

const confirmedIsKept: Rule = {
  requirement: 'A booking whose `pay` was answered with `ok` stays confirmed.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    findForAnyClient(
      (client) =>
        history.isOk(client, 'pay') &&
        !hasTriedToCancel(history, client) &&
        !isConfirmed(history, client) &&
        `${client}'s confirmed booking was lost.`,
    ),
};

const freeRoomIsSold: Rule = {
  requirement: 'A room that nobody has paid for can be booked by a later guest.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    !history.isOk('C', 'pay') &&
    countConfirmed(history) < getRooms(history) &&
    'A room is free, but a later guest could not book it.',
};

const heldOnce: Rule = {
  requirement: 'A reservation keeps its room from other guests for ten minutes.',
  holds: 'normally',
  checked: 'at every step',
  findViolation: (history) => history.countReplies('reserve') > 1 && 'The one room was reserved twice.',
};

const rules = [
  chargedAtMostOnce('booking_id', 'A booking is charged at most once.'),
  neverOverbooked,
  paidIfConfirmed,
  confirmedIsKept,
  freeRoomIsSold,
];
const lastRoom = {
  shared: ['room_type'],
  fields: { rooms: 1 },
  later: [
    ['C', 'reserve', 'pay'],
    ['A', 'status'],
    ['B', 'status'],
    ['C', 'status'],
  ],
  rules,
} satisfies Partial<Scenario>;
const bothBook = [
  ['A', 'reserve', 'pay'],
  ['B', 'reserve', 'pay'],
] as const;
const HOLD_ENDS = 'An unpaid room can be reserved again within two minutes after its hold ends.';
const CAN_BOOK = 'A guest with a valid card can book a free room.';

/** B has booked the last room of another type than A's, and C wants that one. */
const otherTypeIsFull = {
  fields: { rooms: 1 },
  clientFields: { C: { room_type: 'room_type-B' } },
  before: [['B', 'reserve', 'pay']],
  later: [['C', 'reserve', 'pay']],
  rules: [succeeds(['A', 'B'], ['reserve'], CAN_BOOK), { ...neverOverbooked, holds: 'normally' }],
} satisfies Partial<Scenario>;

const hotelBooking = {
  simplifications: [
    'A stay is one room for one night, so `:room_type` stands for a room type of one hotel on one date.',
    'The database keeps a year of bookings. Older ones are archived.',
    'We assume that one reservation in four is never paid for.',
  ],
  fields: {
    booking_id: {
      description: 'The app creates it, and sends the same one when it retries.',
      distinct: 730e6,
    },
    room_type: { distinct: 912e6, has: { booking_id: 10 } },
    rooms: {
      description: 'The number of rooms that the hotel lets us sell.',
      distinct: 100,
      bytes: 8,
      value: 10,
    },
  },
  data: {
    allotments: {
      description: 'The rooms of each type, for 500,000 hotels and 365 nights.',
      fields: ['room_type', 'rooms'],
    },
  },
  operations: {
    reserve: {
      description: 'A guest starts to book. The reply `ok` keeps a room for ten minutes.',
      fields: ['booking_id', 'room_type'],
      refusals: ['full'],
      p99Ms: 300,
    },
    pay: {
      description:
        'The guest pays, perhaps after the ten minutes. It may take a few seconds. The reply `ok` confirms the booking.',
      fields: ['booking_id', 'room_type'],
      refusals: ['expired', 'declined'],
    },
    status: {
      description:
        "Returns the value `'confirmed'` if the booking is confirmed, and anything else if it is not.",
      fields: ['booking_id', 'room_type'],
      refusals: ['not_found'],
    },
  },
  calls: createCardCalls('booking_id', { party: 'provider', medianMs: 2000, p99Ms: 5000 }),
  retentionDays: { booking_id: 365 },
  scenarios: [
    {
      title: 'Two guests want the last room.',
      ...lastRoom,
      clients: [
        ['A', 'reserve'],
        ['B', 'reserve'],
      ],
      withinSeconds: 590,
      isWindow: true,
      later: [['C', 'reserve']],
      rules: [heldOnce],
    },
    {
      title: 'A guest reserves the last room and leaves.',
      ...lastRoom,
      clients: [['A', 'reserve']],
      withinSeconds: 720,
      later: [['C', 'reserve']],
      rules: [succeeds(['C'], ['reserve'], HOLD_ENDS)],
    },
    {
      title: 'Two guests reserve the last two rooms and leave.',
      ...lastRoom,
      fields: { rooms: 2 },
      clients: [
        ['A', 'reserve'],
        ['B', 'reserve'],
      ],
      withinSeconds: 720,
      later: [
        [
          'C',
          'reserve',
          { operation: 'reserve', as: 'second reserve', fields: { booking_id: 'booking-2-C' } },
        ],
      ],
      rules: [succeeds(['C'], ['reserve', 'second reserve'], HOLD_ENDS)],
    },
    {
      title: 'A guest books the last room.',
      ...lastRoom,
      clients: [['A', 'reserve', 'pay']],
      rules: [...rules, succeeds(['A'], ['reserve', 'pay'], CAN_BOOK)],
    },
    { title: 'A guest reserves the last room and leaves.', ...lastRoom, clients: [['A', 'reserve']] },
    { title: 'Two guests want the last room.', ...lastRoom, clients: bothBook },
    {
      title: "Two guests want the last room, and A's card is declined.",
      ...lastRoom,
      clients: bothBook,
      refusedCalls: declineCard('A'),
    },
    {
      title: 'Two guests book the last two rooms.',
      ...lastRoom,
      fields: { rooms: 2 },
      clients: bothBook,
      rules: [...rules, succeeds(['A', 'B'], ['reserve', 'pay'], CAN_BOOK)],
    },
    {
      title: 'B has booked the last room of one type, which C wants. A reserves another type and leaves.',
      ...otherTypeIsFull,
      clients: [['A', 'reserve']],
    },
  ],
  traffic: [
    { name: 'bookings', perSecond: 75, clients: [['A', 'reserve', 'pay', 'status']] },
    { name: 'reservations that are never paid for', perSecond: 25, clients: [['A', 'reserve']] },
  ],
  peakToAverage: 3,
  faults: [{ kind: 'lose a server' }],
  monthlyBudget: 50_000,
  notJudged: ['search', 'stays of several nights', 'prices', 'cancellation'],
  deepDives: [
    { question: 'Two guests want the last room. What stops both from getting it?', coverage: 'judged' },
    {
      question:
        'A guest may take ten minutes to pay, or just walk away. What happens to the room in the meantime?',
      coverage: 'judged',
    },
    {
      question:
        'How do you answer 15,000 searches per second by place and dates, when availability and prices change all day?',
      coverage: 'not judged',
    },
  ],
  hints: [
    {
      tests: ['Races'],
      text: 'Two guests can both see one free room. Which single statement, or which lock, decides who gets it?',
    },
    {
      tests: ['Races'],
      text: 'A payment can finish just as the hold expires. Both the expiry and the confirmation must check what the other has done.',
    },
    {
      tests: ['Races'],
      text: 'A server can crash right after the charge, and the guest may never retry. Something in the background has to notice, and return or never take the money.',
    },
  ],
} satisfies Specification;

const canceledIsUndone: Rule = {
  requirement: 'A booking whose `cancel` was answered with `ok` is no longer confirmed.',
  holds: 'always',
  checked: 'at the end',
  findViolation: (history) =>
    history.isOk('A', 'cancel') &&
    isConfirmed(history, 'A') &&
    'The booking was canceled, but it is still confirmed.',
};

export default {
  ...hotelBooking,
  followUps: [
    {
      name: 'cancellation',
      change:
        'A guest can now cancel a confirmed booking. They get their money back, and the room goes back on sale.',
      operations: {
        ...hotelBooking.operations,
        cancel: {
          description: 'The guest cancels a confirmed booking.',
          fields: ['booking_id', 'room_type'],
        },
      },
      scenarios: [
        ...hotelBooking.scenarios,
        {
          title: 'A guest books the last room and cancels, while another wants it.',
          ...lastRoom,
          before: [['A', 'reserve', 'pay']],
          clients: [
            ['A', 'cancel'],
            ['B', 'reserve', 'pay'],
          ],
          rules: [
            ...rules,
            canceledIsUndone,
            succeeds(['A'], ['cancel'], 'A confirmed booking can be canceled.'),
          ],
        },
        {
          title: 'B has booked the last room of one type, which C wants. A books another type and cancels.',
          ...otherTypeIsFull,
          clients: [['A', 'reserve', 'pay', 'cancel']],
        },
      ],
      notJudged: ['search', 'stays of several nights', 'prices', 'cancellation deadlines'],
      hints: [
        {
          tests: ['Races'],
          text: 'A cancellation can be sent twice, and its server can crash before the refund.',
        },
      ],
    },
  ],
} satisfies Specification;
