/** Hints for the way in which a design failed. They come before the problem's own hints for the failed test. */
import type { Hint } from '../problem/specification.ts';
import type { CauseKind } from '../verdict/bugs.ts';
import type { DesignMistake, TestName, Verdict } from '../verdict/index.ts';

const UNCACHED_HINTS = [
  'Many of these reads ask for the same thing. How old may the answer be?',
  'Read through a `cache`. Only one in a CDN keeps the bytes from passing through your services.',
];

const UNDERSIZED_HINTS = [
  'Compare what the component needs with what it has. Can you send it less work, or must it grow?',
  'State a larger size on the component’s line, with room to spare. A `cache` reduces reads, a `batch` reduces writes, and a queue can absorb a spike.',
];

/** Each list goes from a nudge to the usual remedies. A cause that has none gets those of its broad class. */
const HINTS: Readonly<Partial<Record<CauseKind | DesignMistake, readonly string[]>>> = {
  scan: [
    'A store finds rows quickly only by the first columns of a key or an index. Which columns does the marked statement look rows up by?',
    'Add `index (column)` to the table, with the column that the `where` compares, or start the key with that column.',
  ],
  'wide-read': [
    'Compare the rows that the marked statement reads with the size of its answer. Could the store stop sooner?',
    'Give the table a key or index with the filter’s columns and then the sort column, and use `limit`. Or keep the answer up to date as you write.',
  ],
  'hot-key': [
    'One key lives in one place, so more shards don’t help. Does the key have enough different values, and must every request reach it?',
    'Choose a key that spreads the traffic. For a popular key, `cache` its reads, `batch` its writes or `split` it, and keep its transactions short.',
  ],
  'optimistic-contention': [
    'Of all the runs that read the same version, only one can write. Does the write need to know the old value?',
    'Let the store compute the new value, as in `n = n + 1`, or have one writer for each key that takes a `batch` at a time.',
  ],
  'serial-work': [
    'These runs take turns, so their times add up. Which of them really have to be in order?',
    'Shorten each turn or `batch` the runs. Or let more run at once, with a finer key or more partitions.',
  ],
  'fan-out': [
    'One event causes work for many rows. Is that work cheaper when the data is written, or when it is read?',
    'Do the work on the cheaper side, and treat the few largest cases separately. If all of it is needed, spread it over more shards or workers.',
  ],
  'cache-misses': [
    'The store gets every read that misses the cache. How often is an entry read again before it expires or is evicted?',
    'Use the longest `ttl` that the requirements allow, give the cache enough memory, or size the store for the misses.',
  ],
  'uncached-reads': UNCACHED_HINTS,
  'origin-bandwidth': UNCACHED_HINTS,
  undersized: UNDERSIZED_HINTS,
  'overloaded-store': UNDERSIZED_HINTS,
  oversized: [
    'Servers cost the same whether or not they are busy. How much of each component is in use at the peak?',
    'Reduce the sizes of the marked component, but leave room for a spike and for the loss of a server.',
  ],
  'costly-work': [
    'Start with the largest item on the bill. What would make it do less work?',
    'A `cache` reduces reads, and a `batch` reduces writes. At a high, steady rate, servers can cost less than paying for each request.',
  ],
  'stored-data': [
    'Which columns make the table so large, and how long must its rows be kept?',
    'Give rows a `ttl` where the requirements allow, and keep bulky data in `s3`. If a store is full of data that it needs, make it larger.',
  ],
  'large-item': ['Keep the large value in `s3`, and store or send only its key.'],
  'large-partition': [
    'All rows with the same partition key are stored together. What keeps their number from growing?',
    'Add a column to the partition key, such as the day, or `split` the table.',
  ],
  'stated-limit': [
    'The design sets this limit itself. It must let the flow keep up with the peak, without exceeding what anything that it calls allows.',
  ],
  'call-limit': [
    'You can’t raise a third party’s limit. Is every call needed, and must it be made right away?',
    'Save answers that can be reused, and let the calls that can wait go through a queue of their own.',
  ],
  'shared-queue': [
    'A queue doesn’t know which work is urgent. What is ahead of the work that came late?',
    'Give the urgent work its own queue and flow.',
  ],
  'slow-step': [
    'More servers won’t shorten this. Does anyone have to wait for the marked step?',
    'Save the request, reply, and do slow work in a background flow. Divide long work among several runs, and `cache` a slow read.',
  ],
  'long-interval': [
    'Work can arrive just after a tick or a batch. Choose an interval that leaves time to do the work before its deadline.',
  ],
  retention: [
    'At least one durable table must hold this field for the whole period. Check each table’s store, key and `ttl`, and what overwrites or deletes its rows.',
  ],
  'single-server': [
    'What takes over when the marked component loses a server?',
    'On its line, give Postgres a `standby`, Redis a replica, or a service at least 2 instances.',
  ],
  'no-spare-server': ['Size the marked component so that it carries the peak with one server fewer.'],
  'blocking-call': [
    'Does the reply need the third party’s answer, or only a promise that the call will be made?',
    'Save the request and make the call in a background flow, or give the call an `else` that still replies `ok`.',
  ],
  'cold-cache': [
    'An empty cache passes every read on. Size the store behind it for the misses of the warm-up, and not just for those of a full cache.',
  ],
  'timeout-as-failure': [
    'A call that times out may have taken effect, may do so later, or may never arrive. How can the design find out which?',
    'Repeat the call with the same idempotency key until it answers, at once or from a row that records the outcome as unknown.',
  ],
  'missing-owner-check': [
    'A request or a message can arrive after its row has passed to someone else. How can the marked write tell whose the row is now?',
    'Add the owner to the write’s `where`, so that it changes nothing once the row has a new one.',
  ],
  race: ['Another run can act between any two statements. Can the check and the write be a single step?'],
  'repeated-request': [
    'A client that gets no reply sends its request again. Which value is the same both times, and what remembers it?',
  ],
  'repeated-message': ['Background work can run twice. What would make the second run change nothing?'],
  'partial-failure': [
    'A server can crash between any two statements. What is saved by then, and what finishes the rest?',
  ],
  'lost-lease': ['A paused run doesn’t know that its lease has expired. What could refuse its late write?'],
  'stale-read': ['A copy of the data can be behind. Which decision needs the latest write?'],
  'stale-cache': ['A cache can still hold the old value. How long may it, and what removes it?'],
};

/** Returns the topic of a rejection's hints, which is short enough for a button's id. */
export const findHintTopic = ({ verdict, causeKind, mistake }: Verdict): string | undefined =>
  verdict === 'rejected' && causeKind ? [causeKind, mistake].find((one) => one && one in HINTS) : undefined;

/** Returns the hints for a topic as Markdown. An unknown topic has none. */
export const listRejectionHints = (topic: string | undefined): readonly string[] =>
  Object.entries(HINTS).find(([name]) => name === topic)?.[1] ?? [];

/** Returns the test whose hints to offer, if a design was rejected. */
export const findFailedTest = ({ verdict, test }: Verdict): TestName | undefined =>
  verdict === 'rejected' && test ? test : undefined;

/** Returns the hints for a failed test, or all of them without one. A design that fails Paths is unfinished, so any can help. */
export const listProblemHints = (hints: readonly Hint[], test: TestName = 'Paths'): string[] =>
  hints.flatMap((hint) => {
    if (typeof hint === 'string') return hint;
    return test === 'Paths' || hint.tests.includes(test) ? hint.text : [];
  });
