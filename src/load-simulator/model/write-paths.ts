/** Decides which calls carry writes that must not be lost. */
import { getElementOrThrow } from '@quorum/util';
import { type Design, type DesignCall, type DesignComponent, getDesignComponent } from './design.ts';
import { componentKinds } from './kinds/index.ts';

/** Data that is named this way can be dropped or rebuilt, so losing it is not data loss. */
const EXPENDABLE =
  /\b(?:metrics?|telemetry|traces?|tracing|monitoring|logging|statsd|prometheus|best[ -]effort|lossy|(?:fills?|warms?|invalidates?|refresh(?:es)?) (?:the )?cache|cache (?:fill|warming|invalidation))\b/i;
const READ_LABEL = /^(?:reads?|gets?|looks? ?ups?|fetch(?:es)?|selects?)\b/i;
const WRITE_LABEL = /\b(?:writes?|stores?|saves?|sets?|puts?|inserts?|updates?|incr\w*|appends?)\b/i;

export const getStorageType = (design: Design, name: string) =>
  componentKinds[getDesignComponent(design, name).kind].stores;

/** Checks whether a component is, or leads to, something that stores data or messages durably. */
function leadsToStorage(design: Design, start: string): boolean {
  const reached = new Set([start]);
  for (const name of reached)
    for (const call of design.calls) if (call.from === name && !isExpendable(call)) reached.add(call.to);
  return [...reached].some((name) => getStorageType(design, name) !== undefined);
}

const isExpendable = ({ label, to }: DesignCall): boolean => EXPENDABLE.test(`${label}, ${to}`);

/** Checks whether a call is made only on reads or has a label such as `reads prices`. */
const isReadOnlyCall = ({ operation, label }: DesignCall): boolean =>
  operation === 'reads' || (READ_LABEL.test(label) && !WRITE_LABEL.test(label));

/** Checks whether a call copies writes from one data store to another of the same kind. */
export const isReplicationCall = (design: Design, { from, to }: DesignCall): boolean =>
  from !== to &&
  getStorageType(design, from) === 'data' &&
  getDesignComponent(design, from).kind === getDesignComponent(design, to).kind;

/**
 * Checks whether an asynchronous call is a durable write. It is one if it leads to a data store or a queue,
 * unless its label or callee marks it as expendable (`metrics`, `best effort`) or it follows a cache miss.
 * Replication is not one, because a replica that misses a write catches up later.
 */
export const isDurableAsyncWrite = (design: Design, call: DesignCall): boolean =>
  call.async &&
  !call.onMiss &&
  !isExpendable(call) &&
  !isReplicationCall(design, call) &&
  leadsToStorage(design, call.to);

/** Checks whether a call may carry a write to storage although its caller ignores its failure. */
export const isOptionalWrite = (design: Design, call: DesignCall): boolean =>
  call.isOptional === true && !isExpendable(call) && !isReadOnlyCall(call) && leadsToStorage(design, call.to);

/** Checks whether a write that passes through a component can reach a data store without any optional call. */
export function hasRequiredDataStore(design: Design, name: string): boolean {
  const reached = new Set([name]);
  for (const callee of reached) for (const { from, to } of design.calls) if (to === callee) reached.add(from);
  const required = design.calls.filter(
    (call) => !call.isOptional && !isExpendable(call) && !isReadOnlyCall(call),
  );
  for (const caller of reached) for (const { from, to } of required) if (from === caller) reached.add(to);
  return [...reached].some((one) => getStorageType(design, one) === 'data');
}

/**
 * Checks whether the callee keeps what this call writes. A cache counts only if it holds the only copy, which
 * means that the design has no storage at all, or that the arrow is labeled as a write and its caller reaches
 * no storage.
 */
export function isStoringCall(design: Design, call: DesignCall): boolean {
  if (isExpendable(call) || isReplicationCall(design, call)) return false;
  if (getStorageType(design, call.to) !== undefined) return true;
  if (getDesignComponent(design, call.to).kind !== 'cache') return false;
  return WRITE_LABEL.test(call.label)
    ? !leadsToStorage(design, call.from)
    : design.components.every(({ kind }) => componentKinds[kind].stores === undefined);
}

/** We assume this lag for replication between data stores that do not state one. */
const DEFAULT_REPLICATION_LAG_MS = 1000;

/** Returns how far, in milliseconds, an asynchronous copy of a component is behind it. */
export function getReplicationLagMs(design: Design, component: number): number {
  const source = getElementOrThrow(design.components, component);
  // The lag may be written on the source or on its copy.
  const copy = listCopies(design, source.name).find(
    ({ defaultedSettings }) => !defaultedSettings.includes('lag'),
  );
  const { lag } = (copy && source.defaultedSettings.includes('lag') ? copy : source).settings;
  return typeof lag === 'number' ? lag : DEFAULT_REPLICATION_LAG_MS;
}

/** Lists the data stores that copy the named one or, without a name, any other. */
const listCopies = (design: Design, source?: string): readonly DesignComponent[] =>
  design.calls
    .filter((call) => (source ?? call.from) === call.from && isReplicationCall(design, call))
    .map(({ to }) => getDesignComponent(design, to));

/** Returns the longest time, in milliseconds, that the design states for promoting a copy of a data store. */
export const getPromotionMs = (design: Design): number =>
  Math.max(
    0,
    ...listCopies(design).map(({ settings, defaultedSettings }) =>
      defaultedSettings.includes('failover') ? 0 : Number(settings.failover ?? 0),
    ),
  );
