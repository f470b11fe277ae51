/** Derives the boxes and arrows of a design's diagram from its statements. */

import { getElementOrThrow } from '@quorum/util';
import { groupBy, uniq } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { findSequenceStore } from './ids.ts';
import { flattenStatements, getWrittenType, getWrittenVerb } from './queries.ts';
import type { ComponentType, Flow, FlowDesign } from './syntax.ts';

/** The parser lowercases every name, so this never collides with one of the learner's. */
export const CLIENTS_BOX = 'Clients';

export interface GraphBox {
  readonly name: string;
  readonly kind: ComponentType | 'client' | 'third party';
  /** What it is and what it holds, such as `postgres: seats, orders`. */
  readonly definition: string;
}

export interface GraphArrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** The sender does not wait. */
  readonly async?: boolean;
}

export interface ArchitectureGraph {
  /** The clients, the design's components, and all of the problem's third parties, whether or not they are called. */
  readonly components: readonly GraphBox[];
  /** There is at most one arrow from one box to another. */
  readonly calls: readonly GraphArrow[];
}

/** Returns the name of the component that holds a table or a cache, or an empty name if the text defines neither. */
export const findStoreName = ({ tables, caches }: FlowDesign, table: string): string =>
  [...tables, ...caches].find(({ name }) => name === table)?.store ?? '';

/** Lists an arrow for a flow's trigger and for each of its statements. An end is empty if there is no such box. */
export function listFlowArrows(brief: Brief, design: FlowDesign, flow: Flow): GraphArrow[] {
  const { trigger, forEachRow, service, statements } = flow;
  const arrows: GraphArrow[] = [];
  const add = (to: string, label: string) => arrows.push({ from: service, to, label });
  if (trigger.kind === 'operation') arrows.push({ from: CLIENTS_BOX, to: service, label: trigger.operation });
  if (trigger.kind === 'message') arrows.push({ from: trigger.queue, to: service, label: '', async: true });
  if (trigger.kind === 'change')
    arrows.push({ from: findStoreName(design, trigger.table), to: service, label: 'changes', async: true });
  if (forEachRow) add(findStoreName(design, forEachRow.table), 'select');
  for (const statement of flattenStatements(statements)) {
    if ('table' in statement) add(findStoreName(design, statement.table), getWrittenVerb(statement));
    if (statement.verb === 'compute') add(findSequenceStore(design, statement)?.name ?? '', 'nextval');
    if (statement.verb === 'send') add(statement.queue, statement.command ?? 'send');
    if (statement.verb === 'call') add(brief.calls[statement.name]?.party ?? '', statement.name);
  }
  return arrows;
}

/** It also works on a design that has mistakes, so that an editor can draw every change. */
export function buildArchitectureGraph(brief: Brief, design: FlowDesign): ArchitectureGraph {
  const stored = [...design.tables, ...design.caches];
  const own = design.components.map((component): GraphBox => {
    const { name, type } = component;
    const word = getWrittenType(component);
    const tables = stored.filter(({ store }) => store === name).map((table) => table.name);
    return { name, kind: type, definition: tables.length > 0 ? `${word}: ${tables.join(', ')}` : word };
  });
  const parties = uniq(Object.values(brief.calls).flatMap(({ party }) => party ?? []))
    .filter((party) => !own.some(({ name }) => name === party))
    .map((name): GraphBox => ({ name, kind: 'third party', definition: 'third party' }));
  const components: GraphBox[] = [{ name: CLIENTS_BOX, kind: 'client', definition: '' }, ...own, ...parties];

  // A text with errors may name things that don't exist, and a task such as transcoding has no third party.
  const names = new Set(components.map(({ name }) => name));
  const drawable = design.flows
    .flatMap((flow) => listFlowArrows(brief, design, flow))
    .filter(({ from, to }) => from !== to && names.has(from) && names.has(to));
  const calls = Object.values(groupBy(drawable, ({ from, to }) => `${from} ${to}`)).map((parallel) => ({
    ...getElementOrThrow(parallel, 0),
    label: uniq(parallel.map(({ label }) => label)).join(', '),
  }));
  return { components, calls };
}
