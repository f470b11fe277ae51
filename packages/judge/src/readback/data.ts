/** Puts components, tables and caches into words, with what their contracts say they can lose. */

import { formatCountWithNoun, formatThousands, joinWithAnd } from '@quorum/util';
import { sortBy } from 'es-toolkit';
import {
  findContract,
  getContract,
  listWriteLosses,
  needsConsensus,
  needsCopies,
} from '../catalog/contracts.ts';
import { SIZE_UNITS } from '../catalog/index.ts';
import { isInDax } from '../notation/aws/check.ts';
import { isLocalTable } from '../notation/memory.ts';
import { COPY_NUMBER_COLUMN } from '../notation/names.ts';
import { getPartitionKey } from '../notation/queries.ts';
import type { Cache, Component, ComponentSize, FlowDesign, Index, Table } from '../notation/syntax.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { type AddNote, joinParts, quote, type ReadbackSentence } from './sentence.ts';
import { describeCondition, describeRow, describeValue, type Scope } from './values.ts';

export const EXISTING_DATA: Scope = { trigger: { before: 'its' }, sources: new Map() };

const SIZE_FLAGS: Partial<Record<keyof ComponentSize, string>> = {
  standby: 'a synchronous standby',
  shield: 'an origin shield',
};

export const joinColumns = (columns: readonly string[]) => joinWithAnd(columns.map(quote));

export function describeKind({ type, size, product }: Component, title = ''): string {
  switch (type) {
    case 'postgres':
    case 'dynamodb':
    case 'redis':
    case 'cassandra':
    case 's3':
    case 'opensearch':
      return product?.pricedAs ? product.written : title;
    case 'cdn':
      return 'a CDN';
    case 'local':
      return 'the memory of each instance';
    case 'stream':
      return size.kinesis ? 'a Kinesis stream' : 'a Kafka stream';
    case 'queue':
    case 'service':
    case 'workflow':
      return `a ${type}`;
  }
}

function describeLoss(component: Component) {
  const losses = listWriteLosses(component, true);
  if (losses.includes('lose all writes')) return 'A failover can lose its latest writes, or all of its data.';
  if (losses.includes('lose last write')) return 'A failover to a replica can lose its latest commit.';
  if (!needsCopies(component)) return undefined;
  return component.size.standby ? 'A failover loses nothing.' : 'It has no standby.';
}

export const listSizes = (size: ComponentSize): string[] =>
  (Object.entries(size) as [keyof ComponentSize, number][]).flatMap(([unit, count]) => {
    const { singular, plural } = SIZE_UNITS[unit];
    return plural ? formatCountWithNoun(count, singular, plural) : (SIZE_FLAGS[unit] ?? []);
  });

/** Returns nothing if the name says it all, as `s3` and `api` do. */
function describeComponent(component: Component): string | undefined {
  const { name, type, size } = component;
  const sizes = listSizes(size);
  const loss = describeLoss(component);
  if (sizes.length === 0 && !loss && (name === type || ['service', 'queue', 'workflow'].includes(type)))
    return undefined;
  const sizing = sizes.length > 0 ? ` with ${joinWithAnd(sizes)}` : loss ? ' at its smallest size' : '';
  const kind = describeKind(component, getContract(component)?.title);
  return joinParts(' ', `${quote(name)} is ${kind}${sizing}.`, loss);
}

export function describeConstraints({ columns = [], checks = [], foreignKeys = [] }: Table): string[] {
  const required = columns.flatMap(({ name, isRequired }) => (isRequired ? name : []));
  return [
    ...(required.length > 0 ? [`Every row must have a value for ${joinColumns(required)}.`] : []),
    ...checks.map(
      (check) =>
        `A row can be written only if ${describeCondition(check, { ...EXISTING_DATA, hasRow: true })}.`,
    ),
    ...foreignKeys.map(
      (key) => `Its ${joinColumns(key.columns)} must refer to a row of ${quote(key.parent)}.`,
    ),
  ];
}

export function describeIndex(index: Index): string {
  const grouping = index.partitionKeyLength ? ` (grouped by ${joinColumns(getPartitionKey(index))})` : '';
  const scope = index.where ? ` for the rows where ${describeCondition(index.where, EXISTING_DATA)}` : '';
  return `by ${joinColumns(index.key)}${grouping}${scope}`;
}

export function describeTable(design: FlowDesign, table: Table): string {
  const { name, store, key, uniqueKeys, indexes, initialRows, loadedFrom, newest, pieces } = table;
  const partitionKey = joinColumns(getPartitionKey(table));
  const copies = initialRows?.copies;
  return joinParts(
    ' ',
    `${quote(name)} is a table in ${quote(store)} with at most one row per ${joinColumns(key)}${key.length > getPartitionKey(table).length ? `, grouped by ${partitionKey}` : ''}.`,
    isLocalTable(design, name) &&
      'Each instance has its own rows in memory, sees no others, and loses them in a crash.',
    ...uniqueKeys.map(
      ({ columns, where }) =>
        `No two rows ${where ? `where ${describeCondition(where, EXISTING_DATA)} ` : ''}can have the same ${joinColumns(columns)}.`,
    ),
    ...describeConstraints(table),
    indexes.length > 0 && `It is indexed ${indexes.map(describeIndex).join(', and also ')}.`,
    initialRows &&
      `Each existing record starts as a row with ${describeRow(initialRows.values, EXISTING_DATA)}.`,
    copies &&
      `The number of copies of that row, which ${quote(COPY_NUMBER_COLUMN)} tells apart, is ${describeValue(copies, EXISTING_DATA)}.`,
    loadedFrom &&
      `An instance copies the current rows of ${quote(loadedFrom)} into it when it starts, and sees no later changes by itself.`,
    newest !== undefined && `Only the newest ${formatThousands(newest)} rows per ${partitionKey} are kept.`,
    pieces !== undefined &&
      `Each ${partitionKey} is split ${pieces} ways: a write goes to one piece, and a read of a counter or a range visits all.`,
    findContract(design, name)?.consensus &&
      !needsConsensus(design, table) &&
      'Of two writes to a row, the one whose sender’s clock is later wins.',
  );
}

function describeCache(design: FlowDesign, cache: Cache, addNote: AddNote): string {
  const { name, source, store, ttlSeconds, hasLeases, isConsistent, line } = cache;
  // DAX writes through, as the sentence about its component says.
  if (!isInDax(design, name))
    addNote(
      'On a cache miss, the reader reads the source, and then stores any rows that it found in a separate step. Writing to a table doesn’t change its caches.',
      line,
    );
  const place = findContract(design, name)?.cache?.place;
  return joinParts(
    ' ',
    `${quote(name)} is a cache of ${quote(source)} ${place === 'instance' ? 'in each instance’s own memory' : `in ${quote(store)}`}, which keeps an entry for ${formatSpokenDuration(ttlSeconds)}.`,
    place === 'edge' && 'A hit never reaches the service.',
    findContract(design, source)?.eventualReads &&
      `A miss asks for ${isConsistent ? 'a strongly' : 'an eventually'} consistent read.`,
    hasLeases && 'Removing an entry also keeps a reader from storing what it read before the removal.',
  );
}

export function describeData(design: FlowDesign, addNote: AddNote): ReadbackSentence[] {
  const sentences = [
    ...(design.awsNotes ?? []).map(({ line, written, takenFor }) => ({
      line,
      text: `${quote(written)} is ${takenFor ? `taken for ${takenFor}` : 'not judged or priced'}.`,
    })),
    ...design.components.map(({ line, name, type, product }) => ({
      line,
      text:
        product?.timeoutSeconds &&
        `A timeout of ${quote(name)} is taken for ${type === 'queue' ? 'a second delivery' : 'a crash'}, which can come at any step.`,
    })),
    ...design.components.map((one) => ({ line: one.line, text: describeComponent(one) })),
    ...design.tables.map((one) => ({ line: one.line, text: describeTable(design, one) })),
    ...design.caches.map((one) => ({ line: one.line, text: describeCache(design, one, addNote) })),
  ];
  return sortBy(
    sentences.flatMap(({ line, text }) => (text ? { line, text } : [])),
    ['line'],
  );
}
