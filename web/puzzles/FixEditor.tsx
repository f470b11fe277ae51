import type { EditorView } from '@codemirror/view';
import { type Brief, readFlowDesign } from '@quorum/judge/notation';
import { Send } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { goToLine } from '../components/CodeEditor.tsx';
import { DesignTextEditor } from '../design/DesignTextEditor.tsx';
import { createFlowLanguage } from '../judge/language.ts';

export interface FixEditorProps {
  readonly brief: Brief;
  readonly text: string;
  readonly isBusy?: boolean;
  onChange(text: string): void;
  /** Called only if the text has no mistakes. */
  onSubmit(): void;
}

export default function FixEditor({ brief, text, isBusy, onChange, onSubmit }: FixEditorProps) {
  const editor = useRef<EditorView>(null);
  const extensions = useMemo(() => createFlowLanguage(brief), [brief]);
  const { errors } = useMemo(() => readFlowDesign(brief, text), [brief, text]);
  const submit = () => (errors[0] ? goToLine(editor.current, errors[0].line) : onSubmit());
  return (
    <div className="fix-editor stack">
      <DesignTextEditor {...{ text, errors, extensions, editor, onChange }} onSubmit={submit} />
      <div className="toolbar">
        <button
          type="button"
          className="primary"
          title="Ctrl+Enter or ⌘+Enter"
          aria-busy={isBusy}
          onClick={submit}
        >
          <Send /> {isBusy ? 'Judging…' : 'Judge my fix'}
        </button>
        <span className="hint">
          {errors[0] ? 'Fix the marked mistakes first.' : 'To leave the editor, press Escape and then Tab.'}
        </span>
      </div>
    </div>
  );
}
