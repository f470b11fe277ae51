/** Summarizes each store with its size, tables and caches, and then the streams and services. */
import { formatThousands, joinWithAnd } from '@quorum/util';
import { partition } from 'es-toolkit';
import { getContract } from '../../catalog/contracts.ts';
import { COMPONENT_SIZES, getSize } from '../../catalog/index.ts';
import { getPartitionKey } from '../../notation/queries.ts';
import type { Cache, Component, ComponentSize, FlowDesign, Table } from '../../notation/syntax.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import {
  describeConstraints,
  describeIndex,
  describeKind,
  describeTable,
  EXISTING_DATA,
  joinColumns,
  listSizes,
} from '../data.ts';
import { joinParts, quote } from '../sentence.ts';
import { describeCondition, describeValue, joinPhrases } from '../values.ts';
import type { SummarySection, SummarySentence } from './section.ts';

/** Without these, a store doesn't survive the loss of a server, so their absence is worth saying. */
const COPIES: Partial<Record<Component['type'], keyof ComponentSize>> = {
  postgres: 'standby',
  redis: 'replicas',
};

function describeAssumedSize(component: Component): string | false {
  const { type, size } = component;
  const assumed = (Object.keys(COMPONENT_SIZES[type]) as (keyof ComponentSize)[])
    .filter((unit) => size[unit] === undefined)
    .flatMap((unit) => {
      const count = getSize(component, unit);
      return count > 0 ? listSizes({ [unit]: count }) : unit === COPIES[type] ? `no ${unit}` : [];
    });
  return assumed.length > 0 && `Sizing starts at ${joinWithAnd(assumed)}.`;
}

function summarizeTable(design: FlowDesign, table: Table): SummarySentence {
  const {
    name,
    key,
    partitionKeyLength,
    uniqueKeys,
    indexes,
    initialRows,
    loadedFrom,
    newest,
    pieces,
    line,
  } = table;
  const partitionKey = joinColumns(getPartitionKey(table));
  const traits = [
    `keyed by ${joinColumns(key)}`,
    partitionKeyLength && `partitioned by ${partitionKey}`,
    ...uniqueKeys.map(({ columns, where }) =>
      joinParts(
        ' where ',
        `unique on ${joinColumns(columns)}`,
        where && describeCondition(where, EXISTING_DATA),
      ),
    ),
    ...indexes.map((index) => `indexed ${describeIndex(index)}`),
    pieces && `split ${pieces} ways`,
    newest && `trimmed to the newest ${formatThousands(newest)} rows per ${partitionKey}`,
    loadedFrom && `loaded from ${quote(loadedFrom)} at startup`,
  ].flatMap((trait) => trait || []);
  const text = joinParts(
    ' ',
    `${quote(name)} is ${joinPhrases(traits)}.`,
    initialRows?.copies &&
      `It starts with ${describeValue(initialRows.copies, { ...EXISTING_DATA, trigger: { before: '' } })} rows per record.`,
    ...describeConstraints({ ...table, columns: [] }),
  );
  return { id: quote(name), line, text, fullText: describeTable(design, table) };
}

const summarizeCache = ({
  name,
  source,
  ttlSeconds,
  hasLeases,
  isConsistent,
  line,
}: Cache): SummarySentence => ({
  id: quote(name),
  line,
  text: `${quote(name)} caches ${quote(source)} for ${formatSpokenDuration(ttlSeconds)}${hasLeases ? ', with leases' : ''}${isConsistent ? ', filled by consistent reads' : ''}.`,
});

function summarizeStore(design: FlowDesign, store: Component): SummarySection {
  const { name, type, size, line } = store;
  const stated = joinWithAnd(listSizes(size));
  const sizing =
    type === 'cdn'
      ? `It has ${stated || 'no origin shield'}.`
      : joinParts(' ', stated && `It has ${stated}.`, describeAssumedSize(store));
  const needsName = design.components.some((one) => one !== store && one.type === type);
  const title = joinParts(
    ' ',
    `In ${describeKind(store, getContract(store)?.title)}`,
    needsName && `(${quote(name)})`,
  );
  return {
    id: title,
    kind: 'data',
    title,
    sentences: [
      ...(sizing ? [{ id: 'size', line, text: sizing }] : []),
      ...design.tables.filter((one) => one.store === name).map((one) => summarizeTable(design, one)),
      ...design.caches.filter((one) => one.store === name).map(summarizeCache),
    ],
  };
}

function summarizeStream(stream: Component): SummarySentence {
  const { name, size, line } = stream;
  const kind = joinParts(' with ', describeKind(stream), joinWithAnd(listSizes(size)));
  return {
    id: quote(name),
    line,
    text: joinParts(' ', `${quote(name)} is ${kind}.`, describeAssumedSize(stream)),
  };
}

function summarizeServices(services: readonly Component[]): SummarySentence {
  const [sized, unsized] = partition(services, ({ size }) => size.instances !== undefined);
  const text = joinParts(
    ' ',
    ...sized.map(({ name, size }) => `${quote(name)} has ${joinWithAnd(listSizes(size))}.`),
    unsized.length > 0 && `Quorum sizes the ${sized.length > 0 ? 'other ' : ''}services to fit the load.`,
  );
  return { id: 'services', line: services[0]?.line ?? 0, text };
}

/** Queues and workflows have no size, so only the flows mention them. */
export function summarizeData(design: FlowDesign): SummarySection[] {
  const list = (type: Component['type']) => design.components.filter((one) => one.type === type);
  const stores = design.components.filter(
    ({ type }) => !['stream', 'service', 'queue', 'workflow'].includes(type),
  );
  const others = [...list('stream').map(summarizeStream), summarizeServices(list('service'))];
  const sections: SummarySection[] = [
    ...stores.map((store) => summarizeStore(design, store)),
    { id: 'other sizes', kind: 'data', title: 'Other sizes', sentences: others.filter(({ text }) => text) },
  ];
  return sections.filter(({ sentences }) => sentences.length > 0);
}
