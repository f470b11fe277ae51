/** Names and explains the optional parts of a line for someone who has not read the notation's help. */

/** By a part's text without its separator. The first match wins, and ordinary SQL needs no description. */
const PARTS: readonly (readonly [pattern: RegExp, title: string, description?: string])[] = [
  [/^[\d,]+ at a time$/, 'Concurrency limit', 'Limits how many runs are in progress at once. The rest wait.'],
  [/^at most /, 'Rate limit', 'Limits how many runs start in a second. The rest wait.'],
  [/^batch /, 'Batching', 'Collects runs for this long, and combines their writes to the same row.'],
  [/^for each row /, 'Loop over rows', 'Runs the flow once for each row that matches.'],
  [/^with lease /, 'Lease', 'Lets one run at a time hold this value. A run that pauses can lose it.'],
  [/^routed by /, 'Routing', 'Runs the flow on the instance that owns this value. The owner can change.'],
  [
    /^one at a time$/,
    'Serial runs',
    'Has the owner finish one run for this value before it starts the next.',
  ],
  [/^in \w+$/, 'Service', 'Names the service that runs the flow.'],
  [/^unique /, 'Unique column', 'Lets only one row have this value.'],
  [/^index /, 'Index', 'Finds rows by this column without a scan.'],
  [/^starts with /, 'Existing data', 'Loads the problem’s existing data.'],
  [/^newest /, 'Row limit', 'Keeps only this many rows for each partition key.'],
  [
    /^split /,
    'Key splitting',
    'Spreads a hot key over pieces. A write goes to one, and a read of a counter or a range visits all.',
  ],
  [/^standby$/, 'Standby server', 'Takes over if the primary fails.'],
  [/^ttl /, 'Expiration', 'Expires the row after this long.'],
  [/^leases$/, 'Cache leases', 'Refuses to store what a reader loaded before the entry was invalidated.'],
  [/^returning /, 'Returned column', 'Makes a column of the row known to later steps.'],
  [/^commit$/, 'Commit', 'Ends the transaction, and keeps its writes.'],
  [/^rollback$/, 'Rollback', 'Ends the transaction, and undoes its writes.'],
  [/^for update$/, 'Row lock', 'Locks the rows until the transaction commits.'],
  [/^consistent$/, 'Consistent read', 'Reads the table’s latest writes, at twice the price of a plain read.'],
  [/^on replica$/, 'Replica read', 'Reads from a replica, which can be behind.'],
  [/^after /, 'Delay', 'Delays the message.'],
  [
    /^idempotency key /,
    'Idempotency key',
    'Makes calls with the same key take effect once, if the callee accepts keys.',
  ],
  [/^else /, 'Failure handling', 'Runs if no row matches, the key is taken or the call is refused.'],
  [/^on timeout/, 'Timeout handling', 'Runs if the call gets no answer. The call may still take effect.'],
  [/^\S+ vCPUs?$/, 'Server size'],
  [/^\S+ GB$/, 'Memory'],
  [/^\S+ shards?$/, 'Shards'],
  [/^\S+ replicas?$/, 'Read replicas'],
  [/^\S+ (instance|node)s?$/, 'Number of servers'],
  [/^\S+ partitions?$/, 'Partitions'],
  [/^kinesis$/, 'Kinesis instead of Kafka'],
  [/^shield$/, 'Origin shield'],
  [/^key \(/, 'Message order', 'Delivers the messages that have the same value in order.'],
  [/^loaded from /, 'Source table'],
  [/^on conflict /, 'If the key is taken'],
  [/^set /, 'Columns to change'],
  [/^(where|and) | (and|or)$/, 'Condition'],
  [/^or /, 'Alternative condition'],
  [/^not\b/, 'Opposite condition'],
  [/^as /, 'Name for the result'],
  [/^count\(/, 'Number of rows'],
  [/^sum\(/, 'Total'],
  [/^max\(/, 'Largest value'],
  [/^min\(/, 'Smallest value'],
  [/^order by /, 'Sort order'],
  [/^asc$/, 'Smallest first'],
  [/^desc$/, 'Largest first'],
  [/^limit /, 'Row limit'],
  [/^\+ /, 'Addition'],
  [/^- /, 'Subtraction'],
  [/^(ms|s|min|h|days)$/, 'Unit of time'],
  [/^(insert|update|delete|select|send|call|lease|run) (?!=)/, 'Step'],
];

/** An item of a list is named after the keyword that opens the list. */
const ITEM_TITLES: ReadonlyMap<string, string> = new Map([
  ['key', 'Key column'],
  ['index', 'Index column'],
  ['unique', 'Column of the unique key'],
  ['starts with', 'Column to load'],
  ['insert', 'Column to write'],
  ['set', 'Column to change'],
  ['select', 'Column to read'],
  ['returning', 'Returned column'],
  ['return', 'Reply'],
]);

export interface PartDescription {
  /** What the part is, in plain words. */
  readonly title: string;
  /** The part in the notation, without the separator that joins it to the line. */
  readonly code: string;
  readonly description?: string;
}

/**
 * @param text A part as the line has it, such as `, batch 1 min`.
 * @param keywords The line's keywords before the part.
 */
export function describePart(text: string, keywords: readonly string[]): PartDescription {
  const bare = text.replace(/^[,;] |[,;]$/g, '');
  const itemTitle = keywords.flatMap((keyword) => ITEM_TITLES.get(keyword) ?? []).at(-1);
  const match = PARTS.find(([pattern]) => pattern.test(bare));
  return {
    title: match?.[1] ?? itemTitle ?? 'Value',
    code: bare.replace(/ (and|or)$/, ''),
    description: match?.[2],
  };
}
