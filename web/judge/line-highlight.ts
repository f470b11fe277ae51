/** Highlights the line of a design that a step of its counterexample concerns. */
import { type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** Carries the position at which the line starts, or undefined to clear the highlight. */
const setHighlight = StateEffect.define<number | undefined>();
const highlightMark = Decoration.line({ class: 'cm-highlightedLine' });

/** This much of the text around a highlighted line comes into view with it. */
const CONTEXT_PX = 80;

export const lineHighlight: Extension = [
  StateField.define({
    create: () => Decoration.none,
    update(highlight, { effects, changes }) {
      const effect = effects.findLast((one) => one.is(setHighlight));
      if (!effect) return highlight.map(changes);
      return effect.value === undefined ? Decoration.none : Decoration.set(highlightMark.range(effect.value));
    },
    provide: (field) => EditorView.decorations.from(field),
  }),
  EditorView.theme({
    '.cm-line.cm-highlightedLine': {
      // An opaque color would hide the selection, which is drawn behind the line.
      backgroundColor: 'rgb(240 190 40 / 16%)',
      boxShadow: 'inset 3px 0 var(--warning)',
    },
  }),
];

/**
 * Highlights a line of the text that was judged, and scrolls to it. The learner may have edited the text since, so this
 * finds the nearest line that still reads the same. If there is none, or no line is given, it clears the highlight.
 *
 * @param line The line's number in `judgedText`, starting at 1.
 */
export function highlightLine(view: EditorView | null, judgedText: string, line: number | undefined): void {
  if (!view) return;
  const { doc } = view.state;
  const wanted = line && judgedText.split('\n')[line - 1]?.trim();
  const [position] = Array.from({ length: doc.lines }, (_, i) => doc.line(i + 1))
    .filter(({ text }) => text.trim() === wanted)
    .sort((a, b) => Math.abs(a.number - (line ?? 0)) - Math.abs(b.number - (line ?? 0)))
    .map(({ from }) => from);
  view.dispatch({
    effects: [
      setHighlight.of(position),
      ...(position === undefined ? [] : [EditorView.scrollIntoView(position, { yMargin: CONTEXT_PX })]),
    ],
  });
}
