/** Derives the boxes and arrows of a design from its statements. */
import { type Brief, type Flow, type FlowDesign, flattenStatements } from '@quorum/judge/notation';
import type { Verdict } from '@quorum/judge/verdict';
import type { DesignOutline, OutlineComponent } from '../design/layout.ts';

type Arrow = DesignOutline['calls'][number];

/** The parser lowercases every name, so this never collides with one of the learner's. */
const CLIENTS = 'Clients';

/** What stands out in the diagram: the flow that starts on a line, or a step of a counterexample. */
export type DiagramFocus =
  | { readonly flowLine: number }
  | { readonly step: Verdict['counterexample'][number] };

const toBoxName = (participant: string | undefined) =>
  participant?.startsWith('client ') ? CLIENTS : participant;

export function outlineFlowDesign(brief: Brief, design: FlowDesign, focus?: DiagramFocus): DesignOutline {
  const stored = [...design.tables, ...design.caches];
  const findStore = (table: string) => stored.find(({ name }) => name === table)?.store ?? '';

  function listArrows({ trigger, forEachRow, service, statements }: Flow): Arrow[] {
    const arrows: Arrow[] = [];
    if (trigger.kind === 'operation') arrows.push({ from: CLIENTS, to: service, label: trigger.operation });
    if (trigger.kind === 'message') arrows.push({ from: trigger.queue, to: service, label: '', async: true });
    if (trigger.kind === 'change')
      arrows.push({ from: findStore(trigger.table), to: service, label: 'changes', async: true });
    if (forEachRow) arrows.push({ from: service, to: findStore(forEachRow.table), label: 'select' });
    for (const statement of flattenStatements(statements)) {
      const add = (to: string, label: string) => arrows.push({ from: service, to, label });
      if ('table' in statement) add(findStore(statement.table), statement.verb);
      if (statement.verb === 'send') add(statement.queue, 'send');
      if (statement.verb === 'call') add(brief.calls[statement.name]?.party ?? '', statement.name);
    }
    return arrows;
  }

  const arrows = design.flows.flatMap(listArrows);
  const own = design.components.map(({ name, type }): OutlineComponent => {
    const tables = stored.filter(({ store }) => store === name).map((table) => table.name);
    return {
      name,
      kind: type,
      definition: tables.length > 0 ? `${type}: ${tables.join(', ')}` : type,
    };
  });
  const parties = [...new Set(Object.values(brief.calls).flatMap(({ party }) => party ?? []))]
    // A third party is drawn before anything calls it, so that an arrow can be dragged to it.
    .filter((party) => !own.some(({ name }) => name === party))
    .map((name): OutlineComponent => ({ name, kind: 'third party', definition: 'third party' }));
  const components: OutlineComponent[] = [
    { name: CLIENTS, kind: 'client', definition: '' },
    ...own,
    ...parties,
  ];

  // A text with errors may name things that don't exist, and a task such as transcoding has no third party.
  const names = new Set(components.map(({ name }) => name));
  const drawable = arrows.filter(({ from, to }) => from !== to && names.has(from) && names.has(to));
  const calls = [...Map.groupBy(drawable, ({ from, to }) => `${from} ${to}`).values()].flatMap((parallel) =>
    parallel
      .slice(0, 1)
      .map((first) => ({ ...first, label: [...new Set(parallel.map(({ label }) => label))].join(', ') })),
  );
  const outline = { title: 'your design', components, calls };
  if (!focus) return outline;
  if ('flowLine' in focus)
    return emphasizeArrows(
      outline,
      design.flows.filter(({ line }) => line === focus.flowLine).flatMap(listArrows),
    );

  const { event, line = 0 } = focus.step;
  if (event) {
    const [from = '', to = ''] = [event.from, event.to].map(toBoxName);
    const label = event.client ? `${event.client}: ${event.label}` : event.label;
    const marked = markComponents(outline, [from, to], {
      label,
      hasFailed: event.hasFailed || event.kind === 'fault',
    });
    // A reply, and the row that a timer picks up, travel against the arrow that asked for them.
    const isForward = calls.some((call) => call.from === from && call.to === to);
    return emphasizeArrows(marked, [isForward ? { from, to } : { from: to, to: from }]);
  }
  // Without an event, the step's line says which components it concerns.
  const declared = [...stored, ...design.components.map((one) => ({ ...one, store: one.name }))].find(
    (one) => one.line === line,
  );
  const flow = design.flows.findLast((one) => one.line <= line);
  const statement = flattenStatements(flow?.statements ?? []).find((one) => one.line === line);
  const concerned =
    flow && (statement || flow.line === line)
      ? [flow.service, statement && 'table' in statement ? findStore(statement.table) : '']
      : [declared?.store ?? ''];
  return emphasizeArrows(markComponents(outline, concerned), [
    { from: concerned[0] ?? '', to: concerned[1] ?? '' },
  ]);
}

/** An active arrow has only the labels that are given for it, or else all of its own. */
function emphasizeArrows(
  outline: DesignOutline,
  active: readonly (Pick<Arrow, 'from' | 'to'> & Partial<Arrow>)[],
): DesignOutline {
  const calls = outline.calls.map((call): Arrow => {
    const matching = active.filter(({ from, to }) => from === call.from && to === call.to);
    const activeLabel = [...new Set(matching.flatMap(({ label }) => label ?? []))].join(', ');
    return { ...call, emphasis: matching.length > 0 ? 'active' : 'muted', activeLabel };
  });
  return { ...outline, calls };
}

/** The last of the components that is drawn gets the activity's label. */
function markComponents(
  outline: DesignOutline,
  names: readonly string[],
  activity: OutlineComponent['activity'] = {},
): DesignOutline {
  const labeled = names.findLast((name) => outline.components.some((one) => one.name === name));
  return {
    ...outline,
    components: outline.components.map((one) =>
      names.includes(one.name) ? { ...one, activity: one.name === labeled ? activity : {} } : one,
    ),
  };
}
