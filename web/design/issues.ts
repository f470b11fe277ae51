import { type Diagnostic, linter, lintGutter } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';

export interface DesignIssue {
  /** The line number, starting at 1. It is absent if the issue concerns the whole design. */
  readonly line?: number;
  /** An error keeps the design from running, or marks text that has no effect. */
  readonly severity: 'error' | 'warning';
  readonly message: string;
  readonly correction?: string;
}

/** Marks the lines that have issues whenever the user pauses. */
export function markIssues(findIssues: (text: string) => readonly DesignIssue[]): Extension {
  const lint = ({ state: { doc } }: EditorView): Diagnostic[] =>
    findIssues(doc.toString()).flatMap(({ line, severity, message, correction }) => {
      if (line === undefined || line > doc.lines) return [];
      const { from, to, text } = doc.line(line);
      const advice = correction ? ` Try: ${correction}` : '';
      return {
        from: from + text.length - text.trimStart().length,
        to,
        severity,
        message: `${message.replaceAll('`', '"')}${advice}`,
      };
    });
  return [linter(lint, { delay: 400 }), lintGutter()];
}
