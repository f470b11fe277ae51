/** Model-written notes for Checkout, in which a compensation can overtake its call, and a model's replies to them. */
import type {
  OpinionReply,
  SourcedTranslation,
} from '../../../src/features/design/rules/design-test/replies.ts';

export const FLAWED_WORDS = "the workflow drops whichever call it's waiting on";
export const UNTESTED_WORDS = 'Archive to S3 after 90 days.';

export const NOTES = `Saga, orchestrated with Temporal. The Place Order handler just inserts the order (PK is the id from the review page, so double clicks collapse) plus an outbox row in one Aurora Postgres transaction and returns. Payments being down doesn't touch that. A relay starts the workflow with workflow id = order id, then clears the outbox row.

Steps:
1. Hold the stock with the inventory service. None left -> fail the order.
2. Charge the card, order id as idempotency key. Declined -> give the stock back, fail the order.
3. Conditional update, pending -> shipping.
4. Hand to the warehouse. Last because it's irreversible.

Calls have a 10s timeout and retry with backoff until we get a real answer.

Cancellation is a conditional update pending -> canceled on the same row, with its own outbox entry to signal the workflow. It races step 3 and exactly one wins; a customer who loses is told it's too late. On the signal the workflow drops whichever call it's waiting on or retrying, immediately refunds and releases the stock, and finishes. Both are no-ops if nothing was taken, so we don't need to know how the dropped call turned out.

We have no per-SKU row, so the hot deal is inventory's problem. Archive to S3 after 90 days.`;

export const REPAIR =
  'On the signal, the workflow first lets the call in flight finish. The database has a standby.';

type QuotedLine = readonly [code: string, quote?: string];

/** The repair changes only these two lines. */
function translate(database: QuotedLine, workflow: QuotedLine): SourcedTranslation {
  const lines: QuotedLine[] = [
    database,
    ['table orders in db, key (order_id), ttl 90 days', 'PK is the id from the review page'],
    ['table outbox in db, key (order_id, kind)', 'plus an outbox row'],
    ['on place:'],
    ['  transaction:', 'one Aurora Postgres transaction'],
    ["    insert into orders (:order_id, :sku, state = 'pending') else return ok", 'just inserts the order'],
    ["    insert into outbox (:order_id, kind = 'start', :sku) on conflict do nothing", 'plus an outbox row'],
    ['  return ok'],
    ['on cancel:'],
    ['  transaction:', 'on the same row'],
    [
      "    update orders set state = 'canceled' where order_id = :order_id and state = 'pending' else return too_late",
      'conditional update pending -> canceled',
    ],
    ["    insert into outbox (:order_id, kind = 'cancel') on conflict do nothing", 'its own outbox entry'],
    ['  return ok'],
    ['on change in outbox:', 'A relay starts the workflow'],
    ["  if :kind = 'start':", 'A relay starts the workflow'],
    ['    start saga', 'A relay starts the workflow'],
    ['  else:', 'to signal the workflow'],
    ['    cancel saga', 'to signal the workflow'],
    ['  delete from outbox where order_id = :order_id and kind = :kind', 'then clears the outbox row'],
    workflow,
    ['  compensate: call refund; call release', 'refunds and releases the stock'],
    ['  call reserve else', 'Hold the stock'],
    ["    update orders set state = 'failed' where order_id = :order_id", 'None left -> fail the order'],
    ['    return'],
    ['  call charge idempotency key :order_id else', 'Charge the card'],
    ['    call release', 'give the stock back'],
    [
      "    update orders set state = 'failed' where order_id = :order_id",
      'give the stock back, fail the order',
    ],
    ['    return'],
    [
      "  update orders set state = 'shipping' where order_id = :order_id and state != 'canceled' else return failed",
      'pending -> shipping',
    ],
    ['  call ship', 'Hand to the warehouse'],
  ];
  return {
    lines: lines.map(([code, quote]) => ({ code, quote })),
    assumptions: [],
    untested: [{ kind: 'left-out', quote: UNTESTED_WORDS, note: 'The archive isn’t tested.', protects: [] }],
    remarks: [1, 3, 12, 13, 15, 17, 18],
  };
}

export const AS_SAID = translate(
  ['db: Aurora PostgreSQL', 'one Aurora Postgres transaction'],
  ['workflow saga, id (:order_id), cancel at once:', FLAWED_WORDS],
);
export const REPAIRED = translate(
  ['db: Aurora PostgreSQL, standby', 'has a standby'],
  ['workflow saga, id (:order_id), cancel between steps:', 'lets the call in flight finish'],
);

/** The repair, with the outbox's key marked as the translator's own guess. */
export const WITH_ASSUMPTION: SourcedTranslation = {
  ...REPAIRED,
  lines: REPAIRED.lines.map((line) =>
    line.code.startsWith('table outbox') ? { code: line.code, assumption: 1 } : line,
  ),
  assumptions: [
    {
      text: 'The outbox is keyed by the order and the kind of message.',
      question: 'What keeps a retried request from adding a second outbox row?',
      protects: [],
    },
  ],
};

export const OPINION: OpinionReply = {
  points: [
    {
      kind: 'flaw',
      quote: 'Both are no-ops if nothing was taken',
      text: 'A dropped call may still be on its way. The release then does nothing, the reservation lands after it, and the stock stays held for a canceled order. Wait for the call’s outcome before you compensate.',
    },
    { kind: 'gap', missing: 'Stuck workflows', text: 'Say who notices an order that never finishes.' },
  ],
};
