import type { EditorView } from '@codemirror/view';
import { type Brief, readFlowDesign } from '@quorum/judge/notation';
import { Send } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { goToLine } from '../components/CodeEditor.tsx';
import { announceBrowserSave } from '../components/DraftStatus.tsx';
import { DesignTextEditor } from '../design/DesignTextEditor.tsx';
import { ResetDesignButton } from '../design/ResetDesignButton.tsx';
import { createFlowLanguage } from '../judge/language.ts';
import { useDraft } from '../lib/drafts.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';

interface FixEditorProps {
  readonly brief: Brief;
  readonly puzzleId: string;
  /** The faulty design, from which the fix starts. */
  readonly design: string;
  readonly isBusy?: boolean;
  /** Called only if the text has no mistakes. */
  onSubmit(text: string): void;
}

export default function FixEditor({ brief, puzzleId, design, isBusy, onSubmit }: FixEditorProps) {
  const [text = design, onChange] = useDraft(`puzzle/${puzzleId}/fix`);
  useSaveShortcut(() => announceBrowserSave(onChange(text)));
  const editor = useRef<EditorView>(null);
  const extensions = useMemo(() => createFlowLanguage(brief), [brief]);
  const { errors } = useMemo(() => readFlowDesign(brief, text), [brief, text]);
  const submit = () => (errors[0] ? goToLine(editor.current, errors[0].line) : onSubmit(text));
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
        <ResetDesignButton
          description="This replaces your fix with the puzzle’s design."
          onReset={() => onChange(undefined)}
        />
        {errors[0] && <span className="hint">Fix the marked mistakes first.</span>}
      </div>
    </div>
  );
}
