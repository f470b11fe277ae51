import { type Entry, listEntries, removeEntry } from '@quorum/judge/forms';
import type { Brief, FlowDesign } from '@quorum/judge/notation';
import { useMemo, useState } from 'react';
import type { CanvasEdit } from '../design/DesignCanvas.tsx';
import { showToast } from '../lib/toasts.ts';
import { BuilderDialog, type BuilderTask } from './BuilderDialog.tsx';

export type Builder = ReturnType<typeof useBuilder>;

/** The state that the menus and the diagram share: the flow that they show, and the dialog that either can open. */
export function useBuilder(
  brief: Brief,
  design: FlowDesign,
  text: string,
  onChange: ((text: string) => void) | undefined,
) {
  const entries = useMemo(() => listEntries(text), [text]);
  const flows = entries.filter(({ kind }) => kind === 'flow');
  const [flowIndex, setFlowIndex] = useState(0);
  const flow = flows[flowIndex] ?? flows.at(-1);
  // A task refers to line numbers, so it ends if the text changes meanwhile, as it can from another tab.
  const [opened, setOpened] = useState<{ task: BuilderTask; text: string }>();
  const [highlight, setHighlight] = useState<{ line: number | undefined; text: string }>();
  const open = (task: BuilderTask) => setOpened({ task, text });

  /** Opens what an arrow between two boxes can mean. */
  function connect(from: string, to: string) {
    const findType = (name: string) => design.components.find((one) => one.name === name)?.type;
    const holdsRows = (name: string) =>
      [...design.tables, ...design.caches].some(({ store }) => store === name);
    const [source, target] = [findType(from), findType(to)];
    if (target === 'service' && source !== 'service') return open({ kind: 'flow', target: source && from });
    if (target === 'service') return open({ kind: 'step' });
    if (target && target !== 'queue' && target !== 'stream' && !holdsRows(to))
      return open({
        kind:
          ['cdn', 'local'].includes(target) || (target === 'redis' && design.tables.length > 0)
            ? 'cache'
            : 'table',
        target: to,
      });
    const own = design.flows.filter(({ service }) => service === from);
    if (own[0] && !own.some(({ line }) => line === flow?.line)) showLine(own[0].line);
    open(flow ? { kind: 'step', target: to } : { kind: 'flow' });
  }

  /** An arrow stands for statements, and so does a box that no line declares. Those are removed in their flows. */
  function applyCanvasEdit(edit: CanvasEdit) {
    if (!onChange) return showToast('Change this design in its text.');
    if (edit.type === 'connect') return connect(edit.from, edit.to);
    const lines = design.components.filter(({ name }) => edit.names.includes(name)).map(({ line }) => line);
    const declared = entries.filter(({ kind, line }) => kind === 'component' && lines.includes(line));
    if (declared.length === 0)
      return showToast('This is drawn because a table or a step uses it. Remove that line instead.');
    onChange(declared.reduceRight(removeEntry, text));
  }

  function showLine(line: number) {
    const index = flows.findIndex((one) => one.line <= line && line <= one.lastLine);
    if (index >= 0) setFlowIndex(index);
  }

  /** Shows the flow that has a line, and marks the line until the text changes. */
  function highlightLine(line: number | undefined) {
    setHighlight({ line, text });
    if (line !== undefined) showLine(line);
  }
  const highlightedLine = highlight?.text === text ? highlight.line : undefined;

  /** The next steps belong in a new flow, unless it only receives what the current one has begun to send. */
  function revealFlow({ text: trigger, children }: Entry, task: BuilderTask) {
    if (task.kind === 'flow' || children.length > 0) setFlowIndex(flows.length);
    else showToast(`Added the flow “${trigger.replace(/:$/, '')}”. Choose it under Flow to add its steps.`);
  }

  const dialog = onChange && opened?.text === text && (
    <BuilderDialog
      brief={brief}
      design={design}
      text={text}
      task={opened.task}
      flow={flow}
      onSave={(edited) => {
        onChange(edited);
        const added = listEntries(edited).filter(({ kind }) => kind === 'flow')[flows.length];
        if (added) revealFlow(added, opened.task);
        setOpened(undefined);
      }}
      onClose={() => setOpened(undefined)}
    />
  );
  return {
    entries,
    flows,
    flow,
    showFlow: setFlowIndex,
    highlightedLine,
    highlightLine,
    open,
    applyCanvasEdit,
    dialog,
  };
}
