import '../problems/problems.css';
import './editor.css';
import type { EditorView } from '@codemirror/view';
import { MAX_PROBLEM_CHARS, PROBLEM_TEMPLATE, parseProblem } from '@quorum/judge/problem-text';
import { formatThousands } from '@quorum/util';
import { kebabCase } from 'es-toolkit';
import { ArrowRight, Download, FolderOpen, Trash2 } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useLocation, useSearchParams } from 'wouter';
import type { OwnProblem } from '../../src/features/design/api.ts';
import { getWorkspacePath, MAX_SAVED_PROBLEM_LENGTH } from '../../src/features/design/browser.ts';
import { decodeText } from '../../src/lib/decode-text.ts';
import { designApi } from '../api/design.ts';
import { OwnProblemBadge } from '../components/Badges.tsx';
import { goToLine } from '../components/CodeEditor.tsx';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { DraftNotices, DraftStatus } from '../components/DraftStatus.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { SplitPanes } from '../components/SplitPanes.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { DesignTextEditor } from '../design/DesignTextEditor.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { downloadFile } from '../lib/download.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { showToast } from '../lib/toasts.ts';
import { BriefPreview, FormatReference, Templates } from './EditorPanels.tsx';
import { problemLanguage } from './language.ts';
import { getEditorPath } from './paths.ts';
import { useProblemDraft } from './useProblemDraft.ts';

/** Checking a text generates its scenarios, which is too slow to do after every key. */
const CHECK_DELAY_MS = 400;

/** Edits the user's problem `?id=`, or a new one. */
export default function ProblemEditorPage() {
  const id = useSearchParams()[0].get('id');
  const query = designApi.useQuery('design/own-problem', id ? { id } : null, ALWAYS_RELOAD);
  if (id && !query.data) return <PendingPage query={query} />;
  return <ProblemEditor key={id} saved={query.data} />;
}

/** Edits are a draft until they are saved, so that a half-written rule doesn't break a problem that is in use. */
function ProblemEditor({ saved }: { readonly saved: OwnProblem | undefined }) {
  const [, navigate] = useLocation();
  const direction = useIsWideScreen() ? 'row' : 'column';
  const editor = useRef<EditorView>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const [panelId, setPanelId] = useState('brief');
  const [isBusy, setIsBusy] = useState(false);
  const [isDeleting, setIsDeleting] = useState(false);
  const [failure, setFailure] = useState<unknown>();
  const draft = useProblemDraft(saved?.id);
  const savedText = saved?.text ?? PROBLEM_TEMPLATE;
  const text = draft.text ?? savedText;
  const [checkedText, setCheckedText] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setCheckedText(text), CHECK_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { problem, errors, warnings } = useMemo(() => parseProblem(checkedText), [checkedText]);
  const title = problem?.title ?? saved?.title ?? 'New problem';
  useDocumentTitle(title);
  useSaveShortcut(() => perform(() => save().then(() => showToast('Your problem is saved.'))));
  // The first save gives the problem an id and a new editor, in which the user goes on typing.
  useEffect(() => {
    const cursor: number | undefined = history.state?.cursor;
    const view = editor.current;
    if (cursor === undefined || !view) return;
    view.dispatch({ selection: { anchor: Math.min(cursor, view.state.doc.length) }, scrollIntoView: true });
    view.focus();
  }, []);

  /** The text is read-only meanwhile, because saving clears the draft. */
  async function perform(action: () => Promise<unknown>) {
    if (isBusy) return;
    setFailure(undefined);
    setIsBusy(true);
    await action().catch(setFailure);
    setIsBusy(false);
  }
  function edit(edited: string) {
    setFailure(undefined);
    if (edited === savedText) draft.clear();
    else draft.setText(edited);
  }
  async function save() {
    if (saved?.text === text) return saved;
    const result = await designApi.call('design/save-problem', { id: saved?.id, text });
    await designApi.setQueryData('design/own-problem', { id: result.id }, result);
    const cursor = editor.current?.hasFocus ? editor.current.state.selection.main.head : undefined;
    // The user may have left the page while this was being saved.
    if (fileInput.current) navigate(getEditorPath(result.id), { replace: true, state: { cursor } });
    draft.clear();
    return result;
  }
  async function solve() {
    const [error] = parseProblem(text).errors;
    if (!error)
      return navigate(`${getWorkspacePath({ problem: (await save()).id, followUp: 0 })}&tab=design`);
    setFailure('Fix the marked errors first. Your text is kept.');
    goToLine(editor.current, error.line);
  }
  async function startFrom(source: string) {
    const { id } = await designApi.call('design/save-problem', { text: source });
    if (text !== savedText) showToast(`“${(await save()).title}” is saved under Your problems.`);
    navigate(getEditorPath(id));
  }
  async function openFile(file: File) {
    if (file.size > MAX_SAVED_PROBLEM_LENGTH)
      throw new Error(
        `That file is too large. A problem has at most ${formatThousands(MAX_PROBLEM_CHARS)} characters.`,
      );
    const content = decodeText(new Uint8Array(await file.arrayBuffer()), file.name);
    if (content.trim() === '') throw new Error(`${file.name} is empty. Choose a file that has a problem.`);
    await startFrom(content);
  }
  async function remove() {
    if (saved) await designApi.call('design/delete-problem', { id: saved.id });
    draft.clear();
    navigate('/practice?kind=problem', { replace: true });
  }

  const panels = [
    { id: 'brief', label: 'Brief', content: <BriefPreview problem={problem} /> },
    { id: 'reference', label: 'Reference', content: <FormatReference /> },
    {
      id: 'templates',
      label: 'Templates',
      content: panelId === 'templates' && (
        <Templates onChoose={(source) => perform(() => startFrom(source))} />
      ),
    },
  ];
  return (
    <div className="problem-page problem-editor">
      <header className="toolbar">
        <div className="toolbar">
          <h1>{title}</h1>
          {saved?.text === text ? (
            <OwnProblemBadge state={saved.state} />
          ) : (
            <span className="hint">
              <DraftStatus draft={draft} />
            </span>
          )}
        </div>
        <input
          ref={fileInput}
          type="file"
          hidden
          onChange={({ target }) => {
            const file = target.files?.[0];
            if (file) void perform(() => openFile(file));
            target.value = '';
          }}
        />
        <IconButton
          icon={FolderOpen}
          label="Open a .problem file"
          onClick={() => fileInput.current?.click()}
        />
        <IconButton
          icon={Download}
          label="Download as a .problem file"
          onClick={() => downloadFile(`${kebabCase(title) || 'untitled'}.problem`, new Blob([text]))}
        />
        <IconButton icon={Trash2} label="Delete" onClick={() => setIsDeleting(true)} />
        <button
          type="button"
          title="Ctrl+S or ⌘+S"
          disabled={saved?.text === text}
          onClick={() => perform(save)}
        >
          Save
        </button>
        <button
          type="button"
          className="primary"
          title="Save, and open the design (Ctrl+Enter or ⌘+Enter)"
          aria-busy={isBusy}
          onClick={() => perform(solve)}
        >
          Go to design <ArrowRight />
        </button>
      </header>
      {failure !== undefined && <ErrorMessage error={failure} />}
      <DraftNotices draft={draft} />
      <SplitPanes
        layoutName={`problem-editor/${direction}`}
        label="Editor size"
        direction={direction}
        defaultFirstPanePercent={55}
        firstPane={
          <DesignTextEditor
            label="Problem text"
            text={text}
            errors={errors}
            warnings={warnings}
            extensions={problemLanguage}
            editor={editor}
            onChange={isBusy ? undefined : edit}
            onSubmit={() => perform(solve)}
          />
        }
        secondPane={<Tabs label="Problem panels" tabs={panels} selectedId={panelId} onSelect={setPanelId} />}
      />
      {isDeleting && (
        <ConfirmDialog
          title="Delete this problem?"
          confirmLabel="Delete problem"
          onConfirm={() => perform(remove)}
          onClose={() => setIsDeleting(false)}
        >
          This deletes its text, and your designs for it. It can’t be undone.
        </ConfirmDialog>
      )}
    </div>
  );
}
