/** Marks what stands out in the diagram of a design. */
import {
  type Brief,
  buildArchitectureGraph,
  CLIENTS_BOX,
  type FlowDesign,
  findEnclosingFlow,
  findStoreName,
  flattenStatements,
  listFlowArrows,
} from '@quorum/judge/notation';
import { describeBox, type StressResult } from '@quorum/judge/stress-report';
import type { Verdict } from '@quorum/judge/verdict';
import { maxBy } from 'es-toolkit';
import type { DesignOutline, OutlineComponent } from '../design/layout.ts';

type Arrow = DesignOutline['calls'][number];
type Step = Verdict['counterexample'][number];

/** What stands out in the diagram: the flow that starts on a line, a step of a counterexample, or a stress test's result. */
export type DiagramFocus =
  | { readonly flowLine: number }
  | { readonly stress: StressResult }
  /** The layout leaves room for the labels of all `steps`, so that nothing moves from one to the next. */
  | { readonly step: Step; readonly steps: readonly Step[] };

const toBoxName = (participant: string | undefined) =>
  participant?.startsWith('client ') ? CLIENTS_BOX : participant;

export function outlineFlowDesign(brief: Brief, design: FlowDesign, focus?: DiagramFocus): DesignOutline {
  const outline = { title: 'your design', ...buildArchitectureGraph(brief, design) };
  if (!focus) return outline;
  if ('stress' in focus) return addStress(outline, focus.stress);
  if ('flowLine' in focus)
    return emphasizeArrows(
      outline,
      design.flows
        .filter(({ line }) => line === focus.flowLine)
        .flatMap((flow) => listFlowArrows(brief, design, flow)),
    );

  const used = focus.steps.flatMap(({ event }) => (event ? findArrow(outline, event) : []));
  const calls = outline.calls.map((call) => {
    const matching = used.filter(({ from, to }) => from === call.from && to === call.to);
    return { ...call, ...maxBy(matching, ({ label }) => label.length) };
  });
  return markStep({ ...outline, calls }, design, focus.step);
}

/** A reply, and the row that a timer picks up, travel against the arrow that asked for them. */
function findArrow({ calls }: DesignOutline, event: NonNullable<Step['event']>): Arrow {
  const [from = '', to = ''] = [event.from, event.to].map(toBoxName);
  const isForward = calls.some((call) => call.from === from && call.to === to);
  return { ...(isForward ? { from, to } : { from: to, to: from }), label: event.label };
}

function markStep(outline: DesignOutline, design: FlowDesign, { event, line = 0 }: Step): DesignOutline {
  if (event) {
    const [from = '', to = ''] = [event.from, event.to].map(toBoxName);
    const label = event.client ? `${event.client}: ${event.label}` : event.label;
    const marked = markComponents(outline, [from, to], {
      label,
      hasFailed: event.hasFailed || event.kind === 'fault',
    });
    const arrow = findArrow(outline, event);
    return emphasizeArrows(marked, [arrow], arrow.from !== from);
  }
  // Without an event, the step's line says which components it concerns.
  const declared = [
    ...design.tables,
    ...design.caches,
    ...design.components.map((one) => ({ ...one, store: one.name })),
  ].find((one) => one.line === line);
  const flow = findEnclosingFlow(design, line + 1);
  const statement = flattenStatements(flow?.statements ?? []).find((one) => one.line === line);
  const concerned =
    flow && (statement || flow.line === line)
      ? [flow.service, statement && 'table' in statement ? findStoreName(design, statement.table) : '']
      : [declared?.store ?? ''];
  return emphasizeArrows(markComponents(outline, concerned), [
    { from: concerned[0] ?? '', to: concerned[1] ?? '', label: statement?.verb },
  ]);
}

/** Keeps only the two ends of the step that is marked. A step without any, such as a wait, keeps the first arrow's. */
export function cropToStep(outline: DesignOutline, isOneRow = false): DesignOutline {
  const marked = outline.components.flatMap(({ name, activity }) => (activity ? name : []));
  const names = marked.length > 0 ? marked : [outline.calls[0]?.from, outline.calls[0]?.to];
  const call =
    marked.length > 0 ? outline.calls.find(({ emphasis }) => emphasis === 'active') : outline.calls[0];
  return {
    ...outline,
    components: outline.components.filter(({ name }) => names.includes(name)),
    // Without a label, the boxes fit side by side, and one of them already says what the step does.
    calls: call ? [isOneRow ? { ...call, label: '', activeLabel: '' } : call] : [],
  };
}

function addStress(outline: DesignOutline, result: StressResult): DesignOutline {
  const components = outline.components.map((box) => {
    const component = result.components.find(({ name }) => name === box.name);
    return component ? { ...box, stress: describeBox(result, component) } : box;
  });
  return { ...outline, components };
}

/** An active arrow has only the labels that are given for it, or else all of its own. */
function emphasizeArrows(
  outline: DesignOutline,
  active: readonly (Pick<Arrow, 'from' | 'to'> & Partial<Arrow>)[],
  isReversed = false,
): DesignOutline {
  const calls = outline.calls.map((call): Arrow => {
    const matching = active.filter(({ from, to }) => from === call.from && to === call.to);
    const activeLabel = [...new Set(matching.flatMap(({ label }) => label ?? []))].join(', ');
    return matching.length > 0
      ? { ...call, emphasis: 'active', activeLabel, isReversed }
      : { ...call, emphasis: 'muted' };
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
