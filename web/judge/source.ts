import { redo, undo } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import type { FlowDesign } from '@quorum/judge/notation';
import type { RefObject } from 'react';
import type { DesignSource } from '../design/clipboard.ts';

/** Lets the canvas copy and paste the components that a text declares, without their tables and flows, and undo edits. */
export function createDesignSource(
  text: string,
  design: FlowDesign,
  editor: RefObject<EditorView | null>,
  onChange?: (text: string) => void,
): DesignSource {
  const lines = text.split('\n');
  // A component that is used without being declared has the line of its first use.
  const declared = design.components.filter(
    ({ name, line }) => lines[line - 1]?.split(':')[0]?.trim().toLowerCase() === name,
  );
  const lastLine = Math.max(0, ...declared.map(({ line }) => line));
  return {
    findDefinition(name) {
      const component = declared.find((one) => one.name === name);
      return component && lines[component.line - 1]?.replace(/^[^:]*:/, '').trim();
    },
    addLines: onChange && ((added) => onChange(lines.toSpliced(lastLine, 0, ...added).join('\n'))),
    travel: (direction) => editor.current && { undo, redo }[direction](editor.current),
  };
}
