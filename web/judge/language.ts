/** CodeMirror's highlighting, completion, indentation and linting for the design notation. The problem format builds on it. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { indentService, StreamLanguage, type StringStream } from '@codemirror/language';
import { type Diagnostic, linter, lintGutter } from '@codemirror/lint';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import {
  type Brief,
  extractDesign,
  listCompletions,
  type NotationError,
  readFlowDesign,
} from '@quorum/judge/notation';
import { readDesignTokens } from './tokens.ts';

interface Syntax {
  /** Consumes one token, and returns its highlighting tag. */
  token(stream: StringStream): string | null;
  listCompletions(text: string, offset: number): ReturnType<typeof listCompletions>;
  check(text: string): { readonly errors: readonly Issue[]; readonly warnings?: readonly Issue[] };
}

/** The column counts from 1. */
type Issue = NotationError & { readonly column?: number };

function readDesignToken(stream: StringStream): string | null {
  const [{ text, tag } = { text: '', tag: null }] = readDesignTokens(stream.string.slice(stream.pos));
  stream.pos += text.length;
  return tag === 'variable' ? 'variableName.special' : tag;
}

/** The words after `on` that name a source of events, in the notation or as AWS has them. */
const EVENT_SOURCE =
  /(?:(?:sqs|sns|kinesis|dynamo ?db|ddb) ?)?(?:message|record|event|stream)s?|insert|modify|change|schedule/;

const TOP_LEVEL_STARTS = [
  /on (?!(?:conflict|replica|timeout)\b)\w+(?:,.*[\w')])?:/.source,
  String.raw`(?:on (?:${EVENT_SOURCE.source}) (?=\w)|on rate ?\(|every |workflow |state ?machine |steps ).*[\w')]:`,
  /table \w+ in|cache \w+ of|create table/.source,
];

/** Matches an indented line as soon as enough is typed to tell that it starts a flow or a declaration. */
const INDENTED_TOP_LEVEL = new RegExp(String.raw`^\s+(?:${TOP_LEVEL_STARTS.join('|')})$`, 'i');

/** After such a line, `on id:` is the beginning of a condition with a cast, such as `on id::text = code`. */
const UNFINISHED_JOIN = /^[^#]*\bjoin(?: +\w+){1,3}\s*$/i;

/** A line that ends with a colon, `THEN`, `ELSE` or `LOOP` opens a block. Any other line passes on its own indentation. */
const indentation = indentService.of((context, position) => {
  const { text, from } = context.lineAt(position, -1);
  if (context.simulatedBreak === null && INDENTED_TOP_LEVEL.test(text))
    return from > 0 && UNFINISHED_JOIN.test(context.lineAt(from - 1).text) ? context.lineIndent(from) : 0;
  return (
    context.lineIndent(from, -1) +
    (/^[^#]*(?::|\bthen|\belse|(?<!end )\bloop)\s*$/i.test(text) ? context.unit : 0)
  );
});

/** Statements are often wider than the editor, and a wrapped one must not look like the start of a flow. */
const hangingIndent = EditorView.theme({
  '.cm-line': { paddingLeft: 'calc(6ch + 6px)', textIndent: '-6ch' },
});

function complete(syntax: Syntax, { state, pos, explicit }: CompletionContext): CompletionResult | null {
  const { from, options } = syntax.listCompletions(state.doc.toString(), pos);
  const typed = state.sliceDoc(from, pos);
  // At the end of a word or of a flow's first line, Enter must start a new line instead of accepting a suggestion.
  const line = state.sliceDoc(state.doc.lineAt(pos).from, pos);
  const isFinished = options.some(({ label }) => label === typed) || /^\s*$|\w:$|[)'"\d]$/.test(line);
  if (isFinished && !explicit) return null;
  return {
    from,
    options: options.map(({ label, kind }) => ({ label, detail: kind === 'keyword' ? undefined : kind })),
  };
}

/** Marks each issue from its column, if it has one within the text, to the end of its line. */
function lint(syntax: Syntax, { state: { doc } }: EditorView): Diagnostic[] {
  const { errors, warnings = [] } = syntax.check(doc.toString());
  return [...errors, ...warnings].flatMap(({ line, column = Infinity, message }, i) => {
    if (line > doc.lines) return [];
    const { from, to, text } = doc.line(line);
    return {
      from: from + (column <= text.length ? column - 1 : text.length - text.trimStart().length),
      to,
      severity: i < errors.length ? 'error' : 'warning',
      message: message.replaceAll('`', '"'),
    };
  });
}

export const createLanguage = (syntax: Syntax): Extension => [
  StreamLanguage.define({
    token: syntax.token,
    languageData: {
      commentTokens: { line: '#' },
      autocomplete: (context: CompletionContext) => complete(syntax, context),
    },
  }),
  EditorView.lineWrapping,
  hangingIndent,
  linter((view) => lint(syntax, view), { delay: 400 }),
  lintGutter(),
];

export const createFlowLanguage = (brief: Brief): Extension => [
  createLanguage({
    token: readDesignToken,
    listCompletions: (text, offset) => listCompletions(brief, text, offset),
    check: (text) => ({ errors: readFlowDesign(brief, text).errors }),
  }),
  indentation,
  EditorState.languageData.of(() => [{ indentOnInput: INDENTED_TOP_LEVEL }]),
  // Fences are removed on the way in, so that the editor shows exactly what is judged.
  EditorView.clipboardInputFilter.of((pasted) => extractDesign(pasted)),
];
