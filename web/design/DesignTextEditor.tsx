import './text-editor.css';
import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { CircleX, TriangleAlert } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { CodeEditor, goToLine } from '../components/CodeEditor.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import type { DesignIssue } from './issues.ts';

export interface DesignTextEditorProps {
  readonly text: string;
  readonly issues: readonly DesignIssue[];
  /** The notation's highlighting, completion and linting. */
  readonly extensions: Extension;
  readonly editor: RefObject<EditorView | null>;
  /** Without it, the editor is read-only. */
  onChange?(text: string): void;
  onSubmit?(): void;
  /** Footers to show below the issues. */
  readonly children?: ReactNode;
}

const MAX_LISTED_ISSUES = 20;

/** The editor of the sandbox and of the judge, above a list of its issues for those who cannot hover over them. */
export function DesignTextEditor({
  text,
  issues,
  extensions,
  editor,
  onChange,
  onSubmit,
  children,
}: DesignTextEditorProps) {
  return (
    <div className="design-text-editor">
      <CodeEditor
        label="Design text"
        value={text}
        onChange={onChange}
        onSubmit={onSubmit}
        extensions={extensions}
        viewRef={editor}
      />
      {issues.length > 0 && (
        <ul className="issues" aria-label="Issues">
          {issues.slice(0, MAX_LISTED_ISSUES).map(({ line, severity, message }, i) => (
            <li key={i}>
              <button
                type="button"
                className={`ghost ${severity}`}
                onClick={() => goToLine(editor.current, line ?? 1)}
              >
                {severity === 'error' ? (
                  <CircleX aria-label="Error" />
                ) : (
                  <TriangleAlert aria-label="Warning" />
                )}
                <span>
                  {line !== undefined && `Line ${line}: `}
                  <InlineCode text={message} />
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
      {children}
    </div>
  );
}
