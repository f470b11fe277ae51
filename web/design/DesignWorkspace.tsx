/**
 * The sandbox's workspace. The text is the only state of the design: `analysis.ts` parses it, `DesignCanvas` and
 * `Inspector` show the result, and their edits go back into the text through `applyDesignEdit`.
 */
import './workspace.css';
import { redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { Gauge, Info, Play, Plus, Redo2, Square, Undo2, X, Zap } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useMemo, useRef, useState } from 'react';
import {
  applyDesignEdit,
  applyDesignFix,
  type Design,
  type DesignEdit,
  type EditedDesign,
  formatCallPhrases,
  formatComponentDefinition,
  parseDesign,
} from '../../src/design/browser.ts';
import type { DesignExperiment } from '../../src/features/design/api.ts';
import { ErrorMessage, getErrorText } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { SplitPanes } from '../components/SplitPanes.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { ImportButton } from '../import/ImportButton.tsx';
import { useElementSize } from '../lib/element-size.ts';
import type { WhiteboardBinding } from '../lib/synced-drafts.ts';
import { analyzeDesign } from './analysis.ts';
import type { DesignSource } from './clipboard.ts';
import { DesignCanvas, type DesignSelection } from './DesignCanvas.tsx';
import { FaultDialog, PaletteDialog } from './dialogs.tsx';
import { Inspector } from './Inspector.tsx';
import { designLanguage } from './language.ts';
import type { DesignOutline } from './layout.ts';
import { Results } from './Results.tsx';
import { SyntaxHelp } from './SyntaxHelp.tsx';
import { TextPane } from './TextPane.tsx';
import { useDesignRun } from './useDesignRun.ts';
import { useScreenedText } from './useScreenedText.ts';

interface DesignWorkspaceProps {
  /** The design in the text notation, which is the source of truth for the diagram. */
  readonly text: string;
  /** Called after every edit of the text or the diagram. */
  onChange(text: string): void;
  /** The diagram's positions and notes. */
  readonly whiteboard: WhiteboardBinding;
  /** Callouts to show below the toolbar. */
  readonly notices?: ReactNode;
  /** Identifies the workspace, as in `saved/chat`. The last result is stored under it. */
  readonly storageKey: string;
  /** The id of a saved design whose faults the user can replay. */
  readonly replayDesignId?: string;
  /** Extra buttons for the toolbar. */
  readonly actions?: ReactNode;
}

type PaneId = 'diagram' | 'text' | 'results' | 'settings' | 'help';

/** Each layout needs this many pixels of width. Its panes are always visible, and the others become tabs. */
const LAYOUTS = [
  { name: 'wide', minWidth: 960, panes: ['diagram', 'text'] },
  { name: 'medium', minWidth: 560, panes: ['diagram'] },
] as const;
const NARROW_LAYOUT = { name: 'narrow', panes: [] } as const;

const EMPTY_DESIGN: Design = { title: 'an empty design', components: [], calls: [], targets: [] };

const PROGRESS_MESSAGES: Readonly<Record<DesignExperiment['type'], string>> = {
  run: 'Simulating the design and testing fixes…',
  fault: 'Simulating the fault and testing fixes…',
  replay: 'Simulating the fault and testing fixes…',
  'worst-fault': 'Trying one fault after another…',
  'load-test': 'Raising the load until an SLO is missed…',
};

/** A diagram editor and the text notation, kept in sync. It fills its container and adapts to the container's width. */
export function DesignWorkspace(props: DesignWorkspaceProps) {
  // The undo history, the selection and a pending run must not carry over to another design.
  return <ScreenedWorkspace key={props.storageKey} {...props} />;
}

function ScreenedWorkspace({ text, onChange, ...props }: DesignWorkspaceProps) {
  const { safeText, holdReason, accept } = useScreenedText(text);
  if (holdReason)
    return (
      <div className="held-back-design stack">
        <p>
          {holdReason === 'not-loaded'
            ? 'The check for designs that could freeze this page didn’t load. Check your connection, then reload the page.'
            : 'This design is large or slow to read, so opening it could freeze this page for a while.'}
        </p>
        <div className="toolbar">
          <button type="button" onClick={() => accept(text)}>
            Open anyway
          </button>
          {props.actions}
        </div>
        <textarea aria-label="Design text" value={text} readOnly />
      </div>
    );
  if (safeText === undefined) return <progress aria-label="Opening the design" />;
  const handleChange = (edited: string) => {
    accept(edited);
    onChange(edited);
  };
  return <Workspace {...props} text={safeText} onChange={handleChange} />;
}

const outlineDesign = (design: Design): DesignOutline => ({
  title: design.title,
  components: design.components.map((one) => ({ ...one, definition: formatComponentDefinition(one) })),
  calls: design.calls.map((call) => ({ ...call, label: formatCallPhrases(design, call) })),
});

function Workspace({
  text,
  onChange,
  whiteboard,
  notices,
  storageKey,
  replayDesignId,
  actions,
}: DesignWorkspaceProps) {
  const [container, { width }] = useElementSize<HTMLDivElement>();
  const layout = LAYOUTS.find(({ minWidth }) => width >= minWidth) ?? NARROW_LAYOUT;
  const [tab, setTab] = useState<PaneId>();
  const [dialog, setDialog] = useState<'palette' | 'fault'>();
  const [selection, setSelection] = useState<DesignSelection>();
  const [notice, setNotice] = useState<EditedDesign>();
  const { lastRun, pending, error, start, cancel } = useDesignRun(storageKey);
  const { editor, extensions, canUndo, canRedo } = useEditorHistory();

  const analysis = useMemo(() => analyzeDesign(text), [text]);
  const current = analysis.isBlank ? EMPTY_DESIGN : analysis.design;
  const [design, setDesign] = useState(current ?? EMPTY_DESIGN);
  // The last valid diagram stays while the text has errors.
  if (current && current !== design) setDesign(current);
  const outline = useMemo(() => outlineDesign(design), [design]);
  const isEditable = current !== undefined;
  const isStale = lastRun?.text !== text;
  const diagramResult = isStale ? undefined : lastRun?.result.diagram;

  const commit = (edited: EditedDesign) => {
    onChange(edited.text);
    setNotice(edited);
  };
  /** @throws Error with a message for the user if an edit is invalid. Then none of them is applied. */
  const applyEdits = (...edits: DesignEdit[]) => {
    let edited: EditedDesign = { text };
    for (const edit of edits) edited = { notice: edited.notice, ...applyDesignEdit(edited.text, edit) };
    commit(edited);
    for (const edit of edits) followEdit(edit, edited);
  };
  /** Updates the selection and the whiteboard to match an edit. */
  const followEdit = (edit: DesignEdit, edited: EditedDesign) => {
    if (edit.type === 'remove-component' || edit.type === 'remove-call') setSelection(undefined);
    if (edit.type === 'add-component') {
      const { components = [] } = parseDesign(edited.text).design ?? {};
      setSelection(components.find(({ name }) => !design.components.some((old) => old.name === name))?.name);
      if (layout.name === 'wide') setTab('settings');
    }
    if (edit.type === 'rename-component') {
      const newName = edit.newName.trim();
      setSelection(newName);
      const positions = whiteboard.value.positions
        .filter(({ name }) => name === edit.name || name !== newName)
        .map((position) => (position.name === edit.name ? { ...position, name: newName } : position));
      whiteboard.onChange?.({ ...whiteboard.value, positions });
    }
  };
  const tryEdit = (...edits: DesignEdit[]) => {
    try {
      applyEdits(...edits);
    } catch (reason) {
      setNotice({ text, notice: getErrorText(reason) });
    }
  };
  const run = (experiment: DesignExperiment, runText = text) => {
    setDialog(undefined);
    setTab('results');
    void start(runText, experiment);
  };
  const applyFix = (fixedText: string) => {
    const edited = applyDesignFix(text, fixedText);
    commit(edited);
    run(lastRun?.experiment ?? { type: 'run' }, edited.text);
  };
  const runHistoryCommand = (command: typeof undo) => editor.current && command(editor.current);
  const handleShortcut = (event: KeyboardEvent) => {
    // Text fields have their own undo.
    if (
      !(event.ctrlKey || event.metaKey) ||
      event.defaultPrevented ||
      event.target instanceof HTMLInputElement
    )
      return;
    if (event.key.toLowerCase() === 'z') runHistoryCommand(event.shiftKey ? redo : undo);
    else if (event.key === 'Enter') run({ type: 'run' });
    else return;
    event.preventDefault();
  };

  const source: DesignSource = {
    notation: 'sandbox',
    findDefinition: (name) => outline.components.find((one) => one.name === name)?.definition,
    addLines: isEditable
      ? (lines) => onChange([text.trimEnd() || 'My design', ...lines].join('\n'))
      : undefined,
  };
  const addButton = (
    <button type="button" disabled={!isEditable} onClick={() => setDialog('palette')}>
      <Plus />
      Add component
    </button>
  );
  const status = !current
    ? 'The text has errors, so this is the last valid diagram.'
    : analysis.isBlank
      ? 'Add a component, or write the design as text.'
      : (diagramResult?.caption ?? 'Click anything to edit it. Drag from a dot to add a call.');
  const errorCount = analysis.issues.filter(({ severity }) => severity === 'error').length;
  const panes: { id: PaneId; label: ReactNode; content: ReactNode }[] = [
    {
      id: 'diagram',
      label: 'Diagram',
      content: (
        <div className={current ? 'diagram-pane' : 'diagram-pane outdated'}>
          <p className={current ? 'hint' : 'error-text'}>{status}</p>
          <DesignCanvas
            design={outline}
            result={diagramResult}
            selection={selection}
            onSelect={setSelection}
            onInspect={() => setTab('settings')}
            onEdit={isEditable ? tryEdit : undefined}
            whiteboard={whiteboard}
            source={source}
            tools={addButton}
          />
        </div>
      ),
    },
    {
      id: 'text',
      label: (
        <>
          Text
          {errorCount > 0 && (
            <span className="badge danger">
              {errorCount}
              <span className="sr-only"> errors</span>
            </span>
          )}
        </>
      ),
      content: (
        <TextPane
          text={text}
          analysis={analysis}
          extensions={extensions}
          editor={editor}
          onChange={onChange}
          onSubmit={() => run({ type: 'run' })}
        />
      ),
    },
    {
      id: 'results',
      label: 'Results',
      content: (
        <div className="results stack">
          {pending ? (
            <>
              <p>{PROGRESS_MESSAGES[pending.type]}</p>
              <progress aria-label="Simulation" />
            </>
          ) : (
            <>
              {error !== undefined && <ErrorMessage error={error} />}
              {lastRun ? (
                <Results
                  run={lastRun}
                  isStale={isStale}
                  onRunAgain={() => run(lastRun.experiment)}
                  onApplyFix={applyFix}
                />
              ) : (
                <ul className="introduction">
                  <li>
                    <Play />
                    <p>
                      <strong>Run</strong> simulates the traffic, checks each SLO, finds the bottleneck and
                      suggests fixes.
                    </p>
                  </li>
                  <li>
                    <Zap />
                    <p>
                      <strong>Break</strong> injects a fault, such as an outage or a traffic spike.
                    </p>
                  </li>
                  <li>
                    <Gauge />
                    <p>
                      <strong>Load test</strong> finds the highest load at which the SLOs are met.
                    </p>
                  </li>
                </ul>
              )}
            </>
          )}
        </div>
      ),
    },
    {
      id: 'settings',
      label: 'Settings',
      content: (
        <Inspector
          design={design}
          assumptions={analysis.assumptions}
          selection={selection}
          isReadOnly={!isEditable}
          onSelect={setSelection}
          onEdit={applyEdits}
        />
      ),
    },
    { id: 'help', label: 'Help', content: <SyntaxHelp /> },
  ];
  const fixedPanes = panes.filter(({ id }) => layout.panes.some((fixed) => fixed === id));
  const tabs = panes.filter((pane) => !fixedPanes.includes(pane));
  const tabsPane = (
    <Tabs<PaneId>
      label="Design panels"
      tabs={tabs}
      selectedId={(tabs.find(({ id }) => id === tab) ?? tabs[0])?.id ?? 'help'}
      onSelect={setTab}
    />
  );
  const [diagramPane, textPane] = fixedPanes.map(({ content }) => content);
  const sidePane = textPane ? (
    <SplitPanes
      layoutName="sandbox/text"
      label="Editor size"
      direction="column"
      defaultFirstPanePercent={40}
      firstPane={textPane}
      secondPane={tabsPane}
    />
  ) : (
    tabsPane
  );

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: The shortcuts come from the focusable elements inside.
    <div ref={container} className={`design-workspace ${layout.name}`} onKeyDown={handleShortcut}>
      <div className="toolbar">
        <button
          type="button"
          className={pending ? 'run' : 'run primary'}
          title="Ctrl+Enter"
          onClick={() => (pending ? cancel() : run({ type: 'run' }))}
        >
          {pending ? (
            <>
              <Square fill="currentColor" />
              Cancel
            </>
          ) : (
            <>
              <Play />
              Run
            </>
          )}
        </button>
        <button type="button" disabled={!analysis.design} onClick={() => setDialog('fault')}>
          <Zap />
          Break
        </button>
        <button type="button" disabled={!analysis.design} onClick={() => run({ type: 'load-test' })}>
          <Gauge />
          Load test
        </button>
        {replayDesignId && (
          <button type="button" onClick={() => run({ type: 'replay', id: replayDesignId })}>
            Replay saved fault
          </button>
        )}
        <div className="toolbar edit-tools">
          {addButton}
          <ImportButton notation="sandbox" text={text} onChange={onChange} whiteboard={whiteboard} />
          <IconButton icon={Undo2} label="Undo" disabled={!canUndo} onClick={() => runHistoryCommand(undo)} />
          <IconButton icon={Redo2} label="Redo" disabled={!canRedo} onClick={() => runHistoryCommand(redo)} />
        </div>
        {actions && <div className="toolbar actions">{actions}</div>}
      </div>
      <div className="notices">{notices}</div>
      <div role="status">
        <span className="sr-only">
          {pending ? PROGRESS_MESSAGES[pending.type] : diagramResult && lastRun?.result.verdict?.label}
        </span>
        {notice?.notice && notice.text === text && (
          <div className="callout info">
            <Info />
            <p>
              <InlineCode text={notice.notice} />
            </p>
            <button type="button" className="ghost" aria-label="Dismiss" onClick={() => setNotice(undefined)}>
              <X />
            </button>
          </div>
        )}
      </div>
      <div className="panes">
        {width > 0 &&
          (diagramPane ? (
            <SplitPanes
              layoutName={`sandbox/${layout.name}`}
              label="Diagram size"
              direction={textPane ? 'row' : 'column'}
              defaultFirstPanePercent={textPane ? 60 : 50}
              firstPane={diagramPane}
              secondPane={sidePane}
            />
          ) : (
            tabsPane
          ))}
      </div>
      {dialog === 'palette' && (
        <PaletteDialog
          onClose={() => setDialog(undefined)}
          onAdd={(kind) => {
            setDialog(undefined);
            tryEdit({ type: 'add-component', kind });
          }}
        />
      )}
      {dialog === 'fault' && (
        <FaultDialog design={design} selection={selection} onRun={run} onClose={() => setDialog(undefined)} />
      )}
    </div>
  );
}

/** Diagram edits reach the text editor like any other change, so its history is the undo stack for both. */
function useEditorHistory() {
  const editor = useRef<EditorView>(null);
  const [canUndo, setCanUndo] = useState(false);
  const [canRedo, setCanRedo] = useState(false);
  const [extensions] = useState(() => [
    designLanguage,
    EditorView.updateListener.of(({ state }) => {
      setCanUndo(undoDepth(state) > 0);
      setCanRedo(redoDepth(state) > 0);
    }),
  ]);
  return { editor, extensions, canUndo, canRedo };
}
