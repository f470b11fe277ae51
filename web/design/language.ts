/** CodeMirror's highlighting, completion and linting for the sandbox's notation. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { StreamLanguage } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView, placeholder } from '@codemirror/view';
import {
  type ComponentKindId,
  type ComponentSettingDefinitions,
  componentKinds,
  DESIGN_CALL_SETTINGS,
  EXAMPLE_DESIGN_TARGETS,
  findComponentKindByAlias,
  formatComponentKind,
  inferComponentKindFromName,
  listExampleSettingPhrases,
  parseDesign,
} from '../../src/design/browser.ts';
import { analyzeDesign } from './analysis.ts';
import { markIssues } from './issues.ts';

const ARROW = /<?[-=.~]+>|>>|→/;

const notation = StreamLanguage.define({
  startState: () => ({ isAfterColon: false }),
  token(stream, state) {
    if (stream.sol()) state.isAfterColon = false;
    const isFirstToken = stream.string.slice(0, stream.pos).trim() === '';
    if (stream.eatSpace()) return null;
    if (stream.match(isFirstToken ? /^(?:#|\/\/|%%).*/ : /^(?:#|\/\/)\s.*/)) return 'comment';
    if (stream.match(/^(?:<?[-=.~]+>|[<>]=?|→)/)) return 'keyword';
    if (stream.match(/^\$?\d(?:[\d.]|,\d)*(?:%|k?\/s|\s?(?:ms|s|min|h|[KMG]B)\b)?/)) return 'number';
    const phrase = state.isAfterColon && stream.match(/^[a-z][\w /-]*(?=[,;]|$)/i, false);
    state.isAfterColon = false;
    if (Array.isArray(phrase) && findComponentKindByAlias(phrase[0])) {
      stream.pos += phrase[0].length;
      return 'typeName';
    }
    if (!stream.match(/^\w+/)) state.isAfterColon = stream.next() === ':';
    return null;
  },
  languageData: { commentTokens: { line: '#' }, autocomplete: completeNotation },
});

const KIND_COMPLETIONS = Object.entries(componentKinds).map(
  ([id, { description }]): Completion => ({
    label: formatComponentKind(id as ComponentKindId),
    info: description,
    type: 'class',
  }),
);

function listSettingCompletions(settings: ComponentSettingDefinitions): Completion[] {
  const definitions = Object.values(settings);
  return listExampleSettingPhrases(settings).map((label, i) => ({
    label,
    info: definitions[i]?.param.description,
    type: 'property',
  }));
}

function completeNotation({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const statement =
    line.text
      .slice(0, pos - line.from)
      .split(';')
      .at(-1) ?? '';
  if (/(?:^|\s)(?:#|\/\/)/.test(statement)) return null;
  const typed = (statement.split(/[:,]|[-=~]>|→/).at(-1) ?? '').trimStart();
  // The first line is usually a title.
  if (!explicit && line.number === 1 && !statement.includes(':')) return null;
  if (!explicit && typed === '' && !/[:,>] $/.test(statement)) return null;
  const options = listCompletions(statement, state.doc.toString(), line.number);
  // After a complete phrase, Enter must start a new line instead of accepting a similar phrase.
  if (!explicit && (/\d/.test(typed) || options.some(({ label }) => label === typed))) return null;
  return { from: pos - typed.length, options };
}

function listCompletions(statement: string, text: string, lineNumber: number): Completion[] {
  const [head = '', tail] = statement.split(':');
  if (tail === undefined) {
    // The line that is being typed would offer its own unfinished name.
    const others = text
      .split('\n')
      .toSpliced(lineNumber - 1, 1)
      .join('\n');
    const names = (parseDesign(others).design?.components ?? []).map(
      ({ name, kind }): Completion => ({
        label: name,
        detail: formatComponentKind(kind),
        type: 'variable',
      }),
    );
    return ARROW.test(head)
      ? names
      : [...names, ...EXAMPLE_DESIGN_TARGETS.map((label) => ({ label, type: 'keyword' }))];
  }
  if (ARROW.test(head)) return listSettingCompletions(DESIGN_CALL_SETTINGS);
  if (!tail.includes(',')) return KIND_COMPLETIONS;
  const kind = findComponentKindByAlias(tail.split(',')[0]?.trim() ?? '') ?? inferComponentKindFromName(head);
  return listSettingCompletions(componentKinds[kind ?? 'service'].settings);
}

export const designLanguage: Extension = [
  notation,
  markIssues((text) => analyzeDesign(text).issues),
  EditorView.lineWrapping,
  placeholder('Write one component, call or SLO per line, or paste a drawing.'),
];
