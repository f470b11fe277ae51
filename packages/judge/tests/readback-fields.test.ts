/**
 * The readback's switches are exhaustive, so a new statement or value can't be left out of it. This does the same for
 * a new field: the file doesn't compile until the field is listed. List it once `src/readback` puts it into words,
 * both in full and in the summary.
 */
import { assertType, it } from 'vitest';
import type { Cache, Component, Flow, Output, StatementOf, Table, Workflow } from '../src/notation/syntax.ts';

type Words<List> = List extends `${infer Word} ${infer Rest}` ? Word | Words<Rest> : List;

/** The fields of a node that a list, separated by spaces, lacks. */
type Unlisted<Node, List> = Exclude<
  keyof Node,
  Words<List> | Words<'line runLine text awsRequest verb exit otherwise needsOneRow isSubquery requiresRow'>
>;

/** No text sets these. */
type SearchFields = Words<'newest missesCache'>;

type UnlistedFields =
  | Unlisted<Component, 'name type size key product'>
  | Unlisted<
      Omit<Table, 'ageSeconds' | 'indexOptions'>,
      'name store key partitionKeyLength uniqueKeys indexes initialRows loadedFrom newest pieces columns checks foreignKeys keyNames ttlSeconds'
    >
  | Unlisted<Cache, 'name source store ttlSeconds hasLeases isConsistent'>
  | Unlisted<
      Flow,
      'trigger workflow forEachRow lease routing batchSeconds concurrency maxRunsPerSecond service statements'
    >
  | Unlisted<
      StatementOf<'insert'>,
      'table values ttlSeconds onConflict conflictTarget isStandard where outputs'
    >
  | Unlisted<
      StatementOf<'update'>,
      'table values ttlSeconds where orderBy limit skipsLocked pickedBy allowsKeyShare outputs'
    >
  | Unlisted<StatementOf<'delete'>, 'table where outputs'>
  | Unlisted<
      Omit<StatementOf<'select'>, SearchFields>,
      'table outputs where orderBy limit isForUpdate skipsLocked isOnReplica isConsistent allowsKeyShare pickedBy'
    >
  | Unlisted<StatementOf<'transaction'>, 'statements isolation isImplicit isReadOnly'>
  | Unlisted<StatementOf<'send'>, 'queue delay command signal'>
  | Unlisted<StatementOf<'wait'>, 'signal delay'>
  | Unlisted<Workflow, 'name id uniqueSeconds cancellation'>
  | Unlisted<StatementOf<'call'>, 'name arguments idempotencyKey'>
  | Unlisted<StatementOf<'lease'>, 'name'>
  | Unlisted<StatementOf<'return'>, 'status values'>
  | Unlisted<Output, 'name column aggregate isDistinct ifNull isVariable spelling type'>;

it('reads back every field of the syntax tree', () => {
  assertType<never[]>([] as UnlistedFields[]);
});
