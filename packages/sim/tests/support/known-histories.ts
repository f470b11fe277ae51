import type { SequentialSpecName } from '@quorum/sim/checkers';

/** Histories with known verdicts, written in the notation of the history checker's tests. */
export const KNOWN_HISTORIES: readonly {
  readonly name: string;
  readonly model: SequentialSpecName;
  readonly history: Readonly<Record<string, string>>;
  readonly linearizable: boolean;
  readonly sequential: boolean;
}[] = [
  // These FIFO queue histories are from Herlihy & Wing 1990, Figure 1.
  {
    name: 'H1 (a): both enqueues overlap, so either may come out first',
    model: 'queue',
    history: { A: 'enqueue 1 [0 10] dequeue 2 [20 30]', B: 'enqueue 2 [5 15] dequeue 1 [25 35]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'H2 (b): 1 was in the queue before 2, yet 2 comes out first',
    model: 'queue',
    history: { A: 'enqueue 1 [0 10] dequeue 2 [40 50]', B: 'enqueue 2 [20 30]' },
    linearizable: false,
    sequential: true,
  },
  {
    name: 'H3 (c): an element is taken while its enqueue is still under way',
    model: 'queue',
    history: { A: 'enqueue 1 [0 50]', B: 'dequeue 1 [10 20]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'H4 (d): the same element comes out twice',
    model: 'queue',
    history: { A: 'enqueue 1 [0 10] dequeue 1 [20 30]', B: 'enqueue 2 [0 10] dequeue 1 [20 30]' },
    linearizable: false,
    sequential: false,
  },
  // These register histories are modeled on Herlihy & Wing 1990, Figure 2.
  {
    name: 'a read during a write sees it, a later one no longer does',
    model: 'register',
    history: { A: 'write 1 [0 100]', B: 'read 1 [10 20] read 0 [30 40]' },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'a read during two writes sees either of them',
    model: 'register',
    history: {
      A: 'write 0 [0 10] write 1 [20 50]',
      B: 'write 2 [15 40]',
      C: 'read 2 [30 60] read 1 [70 80]',
    },
    linearizable: true,
    sequential: true,
  },
  // Sequential consistency is not local (Herlihy & Wing 1990, §3.3): each queue satisfies it, but the two
  // together do not.
  {
    name: 'two queues, fine one by one and not together',
    model: 'queue',
    history: {
      A: 'enqueue 1 @p [0 1] enqueue 1 @q [2 3] dequeue 2 @p [8 9]',
      B: 'enqueue 2 @q [4 5] enqueue 2 @p [6 7] dequeue 1 @q [10 11]',
    },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'the first of these queues alone is sequentially consistent',
    model: 'queue',
    history: { A: 'enqueue 1 @p [0 1] dequeue 2 @p [8 9]', B: 'enqueue 2 @p [6 7]' },
    linearizable: false,
    sequential: true,
  },
  {
    name: 'and so is the second',
    model: 'queue',
    history: { A: 'enqueue 1 @q [2 3]', B: 'enqueue 2 @q [4 5] dequeue 1 @q [10 11]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'a stale read keeps program order and breaks real time',
    model: 'register',
    history: { A: 'write 1 [0 10]', B: 'read 0 [20 30]' },
    linearizable: false,
    sequential: true,
  },
  {
    name: 'equal end points overlap: the read may still come first',
    model: 'register',
    history: { A: 'write 1 [0 10]', B: 'read 0 [10 20]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'but operations of one process never do',
    model: 'register',
    history: { A: 'write 1 [0 10] read 0 [10 20]' },
    linearizable: false,
    sequential: false,
  },
  // Each key alone is linearizable. Together they are not, because one process must have read after the other
  // wrote.
  {
    name: 'two processes go from their write to their read at one instant, and miss each other',
    model: 'register',
    history: { A: 'write 1 @x [0 10] read 0 @y [10 20]', B: 'write 1 @y [0 10] read 0 @x [10 20]' },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'if only one of them misses the other, that one went first',
    model: 'register',
    history: { A: 'write 1 @x [0 10] read 0 @y [10 20]', B: 'write 1 @y [0 10] read 1 @x [10 20]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'one unit later it may not',
    model: 'register',
    history: { A: 'write 1 [0 10]', B: 'read 0 [11 20]' },
    linearizable: false,
    sequential: true,
  },
  {
    name: 'two operations at one instant, each the other’s only explanation',
    model: 'register',
    history: { A: 'write 1 [5 5]', B: 'read 1 [5 5]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'a write of unknown outcome takes effect long after its client gave up',
    model: 'register',
    history: { A: '?write 1 [0 10]', B: 'read 0 [20 30] read 0 [40 50] read 1 [60 70]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'but it takes effect once',
    model: 'register',
    history: { A: '?write 1 [0 never]', B: 'write 2 [20 30] read 1 [40 50] write 2 [60 70] read 1 [80 90]' },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'and not before it began',
    model: 'register',
    history: { A: '?write 1 [50 never]', B: 'read 1 [20 30]' },
    linearizable: false,
    sequential: true,
  },
  {
    name: 'a failed write never shows',
    model: 'register',
    history: { A: '!write 1 [0 10]', B: 'read 1 [20 30]' },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'a read of unknown outcome says nothing',
    model: 'register',
    history: { A: '?read 7 [0 10]', B: 'read 0 [20 30]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'of two compare-and-sets from one value one must fail',
    model: 'cas-register',
    history: { A: 'cas 0,1 [0 10]', B: 'cas 0,2 [5 15]' },
    linearizable: false,
    sequential: false,
  },
  {
    name: 'unknown compare-and-sets chain when somebody saw the end of the chain',
    model: 'cas-register',
    history: { A: '?cas 0,1 [0 never]', B: '?cas 1,2 [0 never]', C: 'read 2 [20 30]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'appends build a value up in order',
    model: 'map',
    history: { A: 'append "a" [0 10] append "b" [20 30]', B: 'get "ab" [40 50]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'a missing key reads as null, and an empty queue gives null',
    model: 'map',
    history: { A: 'get null [0 10]', B: 'put 1 [20 30] get 1 [40 50]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'an unknown dequeue may have taken the element',
    model: 'queue',
    history: { A: 'enqueue 1 [0 10] dequeue null [40 50]', B: '?dequeue [20 30]' },
    linearizable: true,
    sequential: true,
  },
  {
    name: 'but not two of them',
    model: 'queue',
    history: { A: 'enqueue 1 [0 10] enqueue 2 [11 15] dequeue null [40 50]', B: '?dequeue [20 30]' },
    linearizable: false,
    sequential: false,
  },
];
