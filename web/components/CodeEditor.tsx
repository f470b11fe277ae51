import { indentWithTab, isolateHistory } from '@codemirror/commands';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { Annotation, Compartment, EditorState, type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap, tooltips } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { type RefObject, useEffect, useEffectEvent, useId, useRef, useState } from 'react';
import { useTheme } from '../lib/theme.ts';

interface CodeEditorProps {
  /** The accessible name of the text box. */
  readonly label: string;
  readonly value: string;
  /** Called after the user edits the text. Without it, the editor is read-only. */
  onChange?(text: string): void;
  /** Called on Ctrl+Enter or Cmd+Enter. */
  onSubmit?(): void;
  /** The language, completion and linting. A new value reconfigures the editor, so memoize it. */
  readonly extensions?: Extension;
  /** Receives the editor, for example to move its cursor to a line. */
  readonly viewRef?: RefObject<EditorView | null>;
}

/** Marks a change that came from the `value` property, which must not be reported back as an edit. */
const externalChange = Annotation.define<boolean>();

const SYNTAX_COLORS = HighlightStyle.define([
  { tag: [tags.keyword, tags.modifier, tags.bool, tags.null], color: 'var(--syntax-keyword)' },
  { tag: [tags.string, tags.regexp], color: 'var(--success)' },
  { tag: tags.number, color: 'var(--danger)' },
  {
    tag: [tags.typeName, tags.className, tags.function(tags.variableName), tags.special(tags.variableName)],
    color: 'var(--accent)',
  },
  { tag: tags.comment, color: 'var(--text-muted)', fontStyle: 'italic' },
]);

const createTheme = (dark: boolean) =>
  EditorView.theme(
    {
      '&': { backgroundColor: 'var(--surface)', color: 'var(--text)', fontSize: '13.5px' },
      // A plain `&` also matches the tooltips' container in the body, which would add a blank screen below the page.
      '&.cm-editor': { height: '100%' },
      '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.55' },
      '.cm-gutters': { backgroundColor: 'var(--surface)', color: 'var(--text-muted)', border: 'none' },
      '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'rgb(128 150 175 / 10%)' },
      // The default marks for diagnostics are images, whose colors don't follow the theme.
      '.cm-lintRange, .cm-lint-marker': { '--mark': 'var(--warning)' },
      '.cm-lintRange-error, .cm-lint-marker-error': { '--mark': 'var(--danger)' },
      '.cm-content .cm-lintRange': {
        backgroundImage: 'none',
        textDecoration: 'underline wavy var(--mark)',
        textDecorationSkipInk: 'none',
      },
      '.cm-gutter .cm-lint-marker': {
        content: 'normal',
        margin: '2px 0',
        backgroundColor: 'var(--mark)',
        scale: '0.75',
      },
      '.cm-lint-marker-error': { borderRadius: '50%' },
      '.cm-lint-marker-warning': { clipPath: 'polygon(50% 0, 100% 100%, 0 100%)' },
      '.cm-tooltip-lint': { maxWidth: 'min(480px, 90vw)' },
      '.cm-tooltip': { backgroundColor: 'var(--surface-raised)', border: '1px solid var(--border)' },
    },
    { dark },
  );
const THEMES = { light: createTheme(false), dark: createTheme(true) };

/** By itself, CodeMirror releases Tab for only two seconds, and not at all if Escape also ended a selection. */
const releaseTabAfterEscape = EditorView.domEventObservers({
  keyup({ key }, view) {
    if (key === 'Escape') view.setTabFocusMode(Number.POSITIVE_INFINITY);
  },
  blur: (_, view) => view.setTabFocusMode(0),
});

/** A CodeMirror editor that fills its container. Tab indents, and Escape followed by Tab leaves the editor. */
export function CodeEditor({ label, value, onChange, onSubmit, extensions, viewRef }: CodeEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView>();
  const [settings] = useState(() => new Compartment());
  const hintId = useId();
  const theme = useTheme();
  const isReadOnly = onChange === undefined;
  const getInitialText = useEffectEvent(() => value);
  const reportChange = useEffectEvent((text: string) => onChange?.(text));
  const submit = useEffectEvent(() => {
    onSubmit?.();
    return onSubmit !== undefined;
  });

  useEffect(() => {
    const editor = new EditorView({
      parent: container.current ?? undefined,
      doc: getInitialText(),
      extensions: [
        basicSetup,
        Prec.high(keymap.of([{ key: 'Mod-Enter', run: () => submit() }])),
        keymap.of([indentWithTab]),
        releaseTabAfterEscape,
        syntaxHighlighting(SYNTAX_COLORS),
        // Inside split panes, a divider would take the clicks on a suggestion that covers it.
        tooltips({ parent: document.body }),
        EditorView.cspNonce.of(
          document.querySelector<HTMLMetaElement>('meta[name=style-nonce]')?.content ?? '',
        ),
        EditorView.updateListener.of(({ state, transactions }) => {
          if (transactions.some((change) => change.docChanged && !change.annotation(externalChange)))
            reportChange(state.doc.toString());
        }),
        settings.of([]),
      ],
    });
    setView(editor);
    if (viewRef) viewRef.current = editor;
    return () => editor.destroy();
  }, [settings, viewRef]);

  useEffect(() => {
    view?.dispatch({
      effects: settings.reconfigure([
        THEMES[theme],
        EditorState.readOnly.of(isReadOnly),
        EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': hintId, tabindex: '0' }),
        extensions ?? [],
      ]),
    });
  }, [view, settings, theme, isReadOnly, label, hintId, extensions]);

  useEffect(() => {
    const current = view?.state.doc.toString() ?? value;
    if (current === value) return;
    // CodeMirror would otherwise merge changes that are less than 500 ms apart into one step to undo, as it does keystrokes.
    const annotations = [externalChange.of(true), isolateHistory.of('full')];
    view?.dispatch({ changes: findChange(current, value), annotations });
  }, [view, value]);

  return (
    <div className="code-editor">
      <div ref={container} />
      <p id={hintId} className="hint">
        To leave the editor, press Esc and then Tab.
      </p>
    </div>
  );
}

/** Focuses the editor and moves its cursor to the end of a line. Line numbers start at 1. */
export function goToLine(view: EditorView | null, line: number): void {
  view?.dispatch({
    selection: { anchor: view.state.doc.line(Math.min(line, view.state.doc.lines)).to },
    scrollIntoView: true,
  });
  view?.focus();
}

/** Returns the smallest single replacement that turns one text into the other, so that the cursor keeps its place. */
function findChange(before: string, after: string) {
  const maxShared = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < maxShared && before[prefix] === after[prefix]) prefix++;
  let suffix = 0;
  while (prefix + suffix < maxShared && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}
