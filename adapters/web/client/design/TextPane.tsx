import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { CircleX, TriangleAlert } from 'lucide-react';
import { type RefObject, useMemo } from 'react';
import {
  applySuggestedCorrections,
  formatInterpretedDesign,
  isImportedDiagram,
} from '../../../../src/design/browser.ts';
import { CodeEditor, goToLine } from '../components/CodeEditor.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import type { DesignAnalysis } from './analysis.ts';

interface TextPaneProps {
  readonly text: string;
  readonly analysis: DesignAnalysis;
  readonly extensions: Extension;
  readonly editor: RefObject<EditorView | null>;
  onChange?(text: string): void;
  onSubmit?(): void;
}

const MAX_LISTED_ISSUES = 20;

/** The text editor, above a list of its issues for those who cannot hover over them. */
export function TextPane({
  text,
  analysis: { design, issues },
  extensions,
  editor,
  onChange,
  onSubmit,
}: TextPaneProps) {
  const hasCorrections = issues.some(({ correction }) => correction);
  const corrected = useMemo(
    () => (hasCorrections ? applySuggestedCorrections(text) : undefined),
    [hasCorrections, text],
  );
  return (
    <div className="text-pane">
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
      {onChange && corrected && (
        <footer>
          <button type="button" onClick={() => onChange(corrected.text)}>
            {corrected.count === 1 ? 'Apply correction' : `Apply ${corrected.count} corrections`}
          </button>
        </footer>
      )}
      {onChange && design && isImportedDiagram(design) && (
        <footer>
          <span className="hint">This is a diagram, so types and traffic are assumed.</span>
          <button type="button" onClick={() => onChange(formatInterpretedDesign(design))}>
            Convert to notation
          </button>
        </footer>
      )}
    </div>
  );
}
