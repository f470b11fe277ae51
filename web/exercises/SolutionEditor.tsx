import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { Download, Info, Play, RotateCcw, Send, Square } from 'lucide-react';
import { type RefObject, useEffect, useMemo, useState } from 'react';
import type { EditorLanguage, ExerciseDetails, ExerciseSolution } from '../../src/features/exercises/api.ts';
import { getExerciseDraftName } from '../../src/lib/drafts.ts';
import { exerciseApi } from '../api/exercises.ts';
import { CodeEditor } from '../components/CodeEditor.tsx';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { DraftNotices, DraftStatus, saveAndAnnounce } from '../components/DraftStatus.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { downloadFile } from '../lib/download.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { showToast } from '../lib/toasts.ts';
import { loadLanguageSupport, markErrorLine } from './editor-extensions.ts';
import { LocalGradeDialog } from './LocalGradeDialog.tsx';
import { LANGUAGE_NAMES } from './labels.tsx';
import type { Submission } from './useSubmission.ts';

interface SolutionEditorProps {
  readonly exercise: ExerciseDetails;
  readonly language: EditorLanguage;
  readonly submission: Submission;
  readonly viewRef: RefObject<EditorView | null>;
  onLanguageChange(language: string): void;
  onRun(solution: ExerciseSolution): void;
  onSubmit(solution: ExerciseSolution): void;
}

/** The editor and its toolbar. It opens with the draft, or else the last attempt, or else the starter. */
export function SolutionEditor({
  exercise,
  language,
  submission,
  viewRef,
  onLanguageChange,
  onRun,
  onSubmit,
}: SolutionEditorProps) {
  const { id, starters, lastSolution, apiReferences } = exercise;
  const starter = starters[language];
  const draft = useSyncedDraft(getExerciseDraftName(id, language));
  useSaveShortcut(() => saveAndAnnounce(draft));
  const source = draft.text ?? (lastSolution?.language === language ? lastSolution : starter).source;
  const [isConfirmingReset, setIsConfirmingReset] = useState(false);
  const javaSupport = exerciseApi.useQuery('exercise/java-support', language === 'java' ? {} : null);
  const unavailableReason = javaSupport.data?.unavailableReason;
  const [isGradingLocally, setIsGradingLocally] = useState(false);

  const [languageSupport, setLanguageSupport] = useState<Extension>([]);
  const [nodeMembers] = useState(apiReferences.typescript.members);
  useEffect(() => {
    let isCurrent = true;
    loadLanguageSupport(language, nodeMembers).then(
      (support) => isCurrent && setLanguageSupport(support),
      () => showToast('Syntax highlighting couldn’t be loaded. You can still edit your code.'),
    );
    return () => {
      isCurrent = false;
    };
  }, [language, nodeMembers]);
  const { result, example, isGrading } = submission;
  const extensions = useMemo(() => {
    const failure = result?.attempt?.hasUnlockedStage ? undefined : result?.report.problem;
    const errorMark = example
      ? markErrorLine(example.problem, example.solution)
      : markErrorLine(failure, result?.solution);
    return [languageSupport, EditorView.lineWrapping, errorMark];
  }, [languageSupport, result, example]);

  const send = (handle: (solution: ExerciseSolution) => void) => {
    if (unavailableReason) return setIsGradingLocally(!isGrading);
    draft.setText(source);
    handle({ exercise: id, language, source });
  };
  const submit = () => send(onSubmit);
  const download = () => downloadFile(starter.fileName, new Blob([source], { type: 'text/plain' }));

  return (
    <section className="exercise-pane solution" aria-label="Your solution">
      <div className="toolbar">
        <select
          aria-label="Language"
          value={language}
          onChange={({ target }) => onLanguageChange(target.value)}
        >
          {Object.entries(LANGUAGE_NAMES).map(([value, name]) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
        </select>
        <IconButton
          icon={RotateCcw}
          label="Reset to the starter code"
          disabled={source === starter.source}
          onClick={() => setIsConfirmingReset(true)}
        />
        <IconButton icon={Download} label="Download your code" onClick={download} />
        <span className="hint draft-status">
          <DraftStatus draft={draft} />
        </span>
        <button
          type="button"
          title={isGrading ? undefined : 'Try your code on one example, without recording an attempt'}
          disabled={unavailableReason !== undefined && !isGrading}
          onClick={isGrading ? submission.cancel : () => send(onRun)}
        >
          {isGrading ? <Square fill="currentColor" /> : <Play />} {isGrading ? 'Cancel' : 'Run'}
        </button>
        {/* It keeps its place while grading, so that pressing it again can't cancel. */}
        <button
          type="button"
          className="primary"
          title="Ctrl+Enter or ⌘+Enter"
          aria-disabled={isGrading}
          aria-busy={isGrading}
          onClick={submit}
        >
          <Send /> Submit
        </button>
      </div>
      <DraftNotices draft={draft} />
      {unavailableReason && (
        <div className="callout info" role="status">
          <Info />
          <p>
            <strong>This server can’t run Java. Press Submit to grade it in a terminal.</strong> If it’s your
            server: <InlineCode text={unavailableReason} /> Then restart Quorum.
          </p>
        </div>
      )}
      {isGradingLocally && (
        <LocalGradeDialog
          exercise={exercise}
          onDownload={download}
          onSubmit={submission.submitLocalGrade}
          onClose={() => setIsGradingLocally(false)}
        />
      )}
      {/* Each language has its own undo history. */}
      <CodeEditor
        key={language}
        label="Solution code"
        value={source}
        onChange={draft.setText}
        onSubmit={submit}
        extensions={extensions}
        viewRef={viewRef}
      />
      {isConfirmingReset && (
        <ConfirmDialog
          title="Reset to the starter code?"
          confirmLabel="Reset"
          onConfirm={() => draft.setText(starter.source)}
          onClose={() => setIsConfirmingReset(false)}
        >
          This replaces your {LANGUAGE_NAMES[language]} draft. Until you leave this page, Undo in the editor
          brings it back.
        </ConfirmDialog>
      )}
    </section>
  );
}
