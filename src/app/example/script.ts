/** What the made-up members say. Every reply to it comes from the bot. */
import type { Drawing } from '../../lib/drawing.ts';

export const CAST = ['ana', 'ben', 'chen', 'dara', 'emeka'] as const;
type CastName = (typeof CAST)[number];

interface DailyAnswer {
  readonly isRight: boolean;
  /** Their answer to the question's follow-up, which they share with the channel. */
  readonly written?: string;
}

const answerRight = (written?: string): DailyAnswer => ({ isRight: true, written });
const answerWrong = (written?: string): DailyAnswer => ({ isRight: false, written });

/** The season's first six questions, by ID. Nobody plays any other, so no words appear under the wrong question. */
export const DAILY_ANSWERS: Readonly<Record<string, Partial<Record<CastName, DailyAnswer>>>> = {
  'interview-method-question-that-matters': {
    ana: answerRight(
      'I’d assume that a short outage is fine, but lost orders aren’t. I’d keep a replica in a second Region, and say how much a failover could lose.',
    ),
    ben: answerRight(
      'I’d assume not, since writing to two Regions slows every purchase. I’d still keep backups in another one.',
    ),
    chen: answerWrong(),
    emeka: answerRight(),
  },
  'daily-users-to-rate': {
    ana: answerRight(),
    ben: answerWrong(),
    chen: answerRight(
      'If half of the requests come in two hours, that’s 18,000 per second. I’d plan for 25,000, because noon is busier still.',
    ),
    dara: answerWrong(
      'About ten times the average, so 30,000. Everyone eats at once, and no other time zone evens it out.',
    ),
  },
  'unique-ids-for-shipments': {
    ana: answerRight(
      'I’d keep the counter, and print a keyed permutation of it. That never collides, but we have to keep the key for 20 years.',
    ),
    ben: answerRight(
      'Hand out the blocks in a shuffled order, so two labels say nothing about how many came between. It costs a table of unused blocks.',
    ),
    chen: answerRight(
      'I’d pick random numbers, and retry on a duplicate. By year 20, one try in five would collide, which I could live with.',
    ),
    dara: answerWrong(),
  },
  'caching-what-if-coalescing': {
    ana: answerRight(
      'The environments share no memory, so I’d put a short lease in the cache itself. One reader reloads, and the others get the old value.',
    ),
    ben: answerRight(
      'I’d refresh the hot keys on a schedule, so that they never expire under load. It only works if we know which ones are hot.',
    ),
    chen: answerWrong(),
    dara: answerRight(
      'Each reader reloads a little early, with a small probability. It needs no lock, but two of them will sometimes do it at once.',
    ),
    emeka: answerWrong(),
  },
  'url-shortener-design-review': {
    ana: answerWrong(),
    ben: answerRight(
      'More often, because the replica still has the link after we clear the cache. Any click in that gap brings it back for a day.',
    ),
    chen: answerRight(),
    emeka: answerRight(
      'More often, since replication lag widens the race. I’d cache a “removed” marker that a late reader can’t overwrite.',
    ),
  },
  'rate-limiting-for-a-partner': {
    ana: answerRight(),
    chen: answerRight(
      'We keep sending calls that nobody is waiting for, and new ones time out behind them. I’d drop a call once its deadline has passed.',
    ),
    dara: answerRight(
      'About 190 callers see a failure, although the partner still does their work. I’d cap the queue at ten, and refuse the rest right away.',
    ),
  },
};

/** What Dara says in a question's thread, which opens with its written answers on the next day. */
export const THREAD_REPLIES: Readonly<Record<string, string>> = {
  'unique-ids-for-shipments':
    'Chen, to notice a duplicate, wouldn’t every insert need a lookup in 20 years of numbers? Ana’s way needs none.',
  'caching-what-if-coalescing':
    'Ana, I like that better than mine. The lease needs a timeout, though, in case its reader crashes.',
  'url-shortener-design-review':
    'Emeka, I hadn’t thought of a marker. Does every refill then have to be a conditional write?',
};

/** No unit uses this problem, so the example spoils none of a real season's interviews. */
export const INTERVIEW_PROBLEM = 'hotel-booking';

/** One topic of an interview. */
export interface InterviewTurn {
  readonly topic: string;
  readonly minutes: number;
  /** The candidate speaks first, and then takes turns with the interviewer. */
  readonly lines: readonly string[];
  /** The indexes of the topic's points that the interviewer ticks. */
  readonly ticks?: readonly number[];
  readonly hasMissedRest?: boolean;
}

export const FINISHED_INTERVIEW: readonly InterviewTurn[] = [
  {
    topic: 'clarify',
    minutes: 4,
    lines: [
      'How many searches and bookings do we get? Can we ever oversell, and can search be a little stale?',
      'Two million bookings a day, and 200 searches for each. Never sell more than the hotel allows, but search can be a minute old.',
    ],
    ticks: [0, 1],
  },
  {
    topic: 'estimate',
    minutes: 3,
    lines: [
      'That’s about 23 bookings and 4,600 searches per second. The inventory is 900 million rows, or 45 GB. One database can take the bookings, but search needs its own path.',
    ],
    ticks: [0, 1, 2],
  },
  {
    topic: 'api',
    minutes: 3,
    lines: [
      'GET /hotels searches by place and dates, and GET /hotels/{id}/rooms lists the rooms. POST /reservations takes an idempotency key, so a double click books once, and DELETE cancels.',
    ],
    ticks: [0, 1],
  },
  {
    topic: 'design',
    minutes: 12,
    lines: [
      'Bookings go to PostgreSQL, which has a row per hotel, room type and night, so a stay is one transaction. Search reads its own index, which follows the database’s log.',
    ],
    ticks: [0, 1, 2],
  },
  {
    topic: 'last-room',
    minutes: 6,
    lines: [
      'The check is part of the update: take one from each night that still has a room. If fewer rows change than the stay has nights, I roll back.',
    ],
    ticks: [0, 1],
  },
  {
    topic: 'slow-payment',
    minutes: 6,
    lines: [
      'I hold the room for ten minutes, and a job releases the holds that have expired.',
      'And if the hold expires in the middle of the payment?',
      'I’m not sure. They’ve paid, so I think I’d confirm it anyway.',
    ],
    ticks: [0],
    hasMissedRest: true,
  },
  {
    topic: 'failure',
    minutes: 5,
    lines: [
      'A synchronous standby in another zone takes over, so no confirmed booking is lost. I retry payments with the same key, and reconcile the unfinished ones with the provider.',
    ],
    ticks: [0, 1],
  },
];

export const FEEDBACK = {
  hire: ['yes'],
  worked:
    'Your numbers drove the design, and you closed the race for the last room with one conditional update.',
  change:
    'Confirming after the hold expires can sell a room twice. Confirm only if it is still held, and otherwise void the payment.',
};

/** The visitor takes over from here. The candidate states her assumptions, so that no words are put in their mouth. */
export const LIVE_INTERVIEW: readonly InterviewTurn[] = [
  {
    topic: 'clarify',
    minutes: 4,
    lines: [
      'I’ll assume that guests book a room type, that we can never oversell, and that search can lag a little.',
    ],
  },
  {
    topic: 'estimate',
    minutes: 3,
    lines: ['Roughly 25 bookings and 5,000 searches per second, so it’s nearly all reads.'],
  },
  { topic: 'api', minutes: 2, lines: ['One call each to search, list a hotel’s rooms, reserve and cancel.'] },
  {
    topic: 'design',
    minutes: 3,
    lines: [
      'I’ve drawn two paths. Search has its own index, so it can’t slow down bookings. The inventory counts the rooms that are left for each hotel, room type and night.',
    ],
  },
];

/** Dara's answers to what the visitor can post from the guide, by the cue's ID. Any deep dive can follow the hardest part. */
export const LIVE_ANSWERS: Readonly<Record<string, string>> = {
  'design.pushback':
    'Counts, because guests book a type. For that hotel, I’d set Saturday’s limit to 22. What gets harder is promising anyone a particular room.',
  'design.hint-0':
    'Right, so each night has its own row. A stay from Friday to Sunday takes one from Friday’s and one from Saturday’s.',
  'design.hint-1':
    'Yes, the reservation and each of its nights. I’d keep them in one database, and change them in one transaction.',
  'design.hint-2':
    'There are 200 searches for each booking, and they go by place and dates. That’s why they never touch the inventory.',
  'hardest.question':
    'Never selling the last room twice. I rejected locking the whole hotel, because one slow booking would hold up all of its others.',
  'hardest.hint-0':
    'That we never oversell. The simplest design checks and then books, so two guests could both pass the check.',
  'search.question':
    'The index has a summary of each room type, and I cache popular searches for a minute. Booking checks the real inventory, so a stale result never oversells.',
  'search.pushback':
    'The index follows the database’s log, so the crash can’t skip it. But its lag comes on top of my cache’s minute, so I’d cut that to 30 seconds.',
  'last-room.question':
    'I read the count, and book if it’s above zero. Both steps are in one transaction, so I think that’s safe.',
  'last-room.hint-0':
    'Oh, another guest could book between my read and my write. The update itself has to check that a room is left.',
  'last-room.pushback':
    'I’d make the update check that a room is left, take the nights in date order, and roll back if any is full.',
  'slow-payment.question':
    'I take the room out of the count with a ten-minute hold. A job puts it back if they haven’t paid by then.',
  'slow-payment.pushback':
    'Confirming and expiring both need the status to still be held, so only one wins. If the hold expired, I void the payment.',
};

/** Dara says this instead of guessing at an answer to anything else. */
export const NO_ANSWER = 'I have no answer written for that. Press Switch sides to answer for me.';

export const DRAWING: Drawing = {
  boxes: [
    { id: 'traveler', name: 'Traveler', shape: 'client', x: 120, y: 0 },
    // The judge takes the first service for the one that handles its operations.
    { id: 'booking', name: 'Booking', shape: 'service', x: 240, y: 130 },
    { id: 'search', name: 'Search', shape: 'service', x: 0, y: 130 },
    { id: 'index', name: 'Hotel index', shape: 'store', x: 0, y: 260 },
    { id: 'inventory', name: 'Inventory', shape: 'store', x: 240, y: 260 },
    { id: 'changes', name: 'Change log', shape: 'queue', x: 120, y: 390 },
  ],
  arrows: (
    [
      ['traveler', 'search', 'find hotels'],
      ['traveler', 'booking', 'reserve'],
      ['search', 'index', 'query'],
      ['booking', 'inventory', 'hold nights'],
      ['inventory', 'changes', ''],
      ['changes', 'index', 'update'],
    ] as const
  ).map(([from, to, label]) => ({ id: `${from}-${to}`, from, to, label })),
  notes: [],
};
