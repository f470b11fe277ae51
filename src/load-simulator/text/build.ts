/** Builds a design from its statements. It resolves names, fills in defaults and reports what it assumed. */

import { findClosestMatch, formatTruncatedInlineCode } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type {
  Design,
  DesignCall,
  DesignComponent,
  DesignDoubt,
  DesignFault,
  DesignTarget,
} from '../model/design.ts';
import { describeDesignFault } from '../model/fault-description.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { parseConsumerGroup } from '../model/subscriptions.ts';
import { createDesignCall, type DesignCallSettingValues, parseCallSettingPhrase } from './call.ts';
import { type LaterComponentLine, parseDesignComponent } from './component.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import {
  COMPONENT_KIND_NAMES,
  findComponentKindByAlias,
  formatComponentKind,
  normalizeToLowercaseWords,
} from './kind-names.ts';
import { formatCorrectedLine } from './phrases.ts';
import { assignConnections } from './shorthands.ts';
import { EXAMPLE_STATED_FAULTS, mentionsFault, parseStatedFault } from './stated-faults.ts';
import type { DesignCallArrow, DesignStatement } from './statements.ts';
import {
  EXAMPLE_DESIGN_TARGETS,
  formatDesignTarget,
  looksLikeTarget,
  suggestDesignTargetCorrection,
} from './targets.ts';

export interface DesignParseResult {
  /** It is absent if the text has no components, too many of them, or one without a known type. */
  readonly design?: Design;
  readonly diagnostics: readonly DesignDiagnostic[];
}

/** Each component is a box, and no more of them fit into the width of a chat. */
const MAX_COMPONENTS = 14;
/** A short line such as `a, b, c -> d, e, f` multiplies into many calls, so the text's length does not bound them. */
const MAX_CALLS = 1000;

type StatementOf<Type extends DesignStatement['kind']> = Extract<DesignStatement, { kind: Type }>;

/** What is known about a component before its phrases are parsed. */
interface ComponentDraft {
  readonly name: string;
  readonly kind: ComponentKindId;
  readonly phrases: string[];
  readonly line: number;
  readonly laterLines: LaterComponentLine[];
}

/** Accumulates the parts of a design while its statements are processed. */
class DesignDraft {
  readonly diagnostics: DesignDiagnostic[] = [];
  readonly doubts: DesignDoubt[] = [];
  readonly preservedLines: { line: number; text: string }[] = [];
  /** The components, by lowercase name. */
  readonly components = new Map<string, ComponentDraft>();
  /** Lines that are not a statement on their own. They may turn out to be a fault or an invalid SLO. */
  readonly strayLines: DesignStatement[] = [];
  /** The lines that were not understood and therefore put targets in doubt. */
  readonly ignoredLines: string[] = [];
  /** The lowercase names of the components without a known type. A design that has any cannot run. */
  readonly untypedNames = new Set<string>();

  /** Preserves a line that has no effect, and reports it with a corrected line. */
  ignore({ line, raw }: DesignStatement, message: string, suggestion: string): void {
    this.preservedLines.push({ line, text: raw });
    this.ignoredLines.push(raw);
    this.diagnostics.push({ line, kind: 'unrecognized', message, suggestion });
  }

  /** Reports a component whose type is missing or unknown, once. */
  rejectUntyped(name: string, line: number, message: string, suggestedType = 'service'): void {
    if (this.untypedNames.has(name.toLowerCase())) return;
    this.untypedNames.add(name.toLowerCase());
    this.diagnostics.push({ line, kind: 'unrecognized', message, suggestion: `${name}: ${suggestedType}` });
  }

  /** Returns the component that a line refers to, or reports that it is not defined. */
  resolve(name: string, line: number): ComponentDraft | undefined {
    const known = this.components.get(name.toLowerCase());
    if (known === undefined)
      this.rejectUntyped(name, line, `\`${name}\` is not defined. Add a line that states its type.`);
    return known;
  }
}

export function buildDesignFromStatements(statements: readonly DesignStatement[]): DesignParseResult {
  const callCount = sumBy(
    statements.flatMap((s) => (s.kind === 'arrows' ? s.arrows : [])),
    ({ from, to }) => from.length * to.length,
  );
  if (callCount > MAX_CALLS) {
    const message = `A design can have at most ${MAX_CALLS.toLocaleString('en-US')} calls, but this one has ${callCount.toLocaleString('en-US')}.`;
    return { diagnostics: [{ line: 1, kind: 'unrecognized', message }] };
  }
  const draft = new DesignDraft();
  for (const s of statements) if (s.kind === 'component') defineComponent(draft, s);
  const calls = statements.flatMap((s) => (s.kind === 'arrows' ? createCalls(draft, s) : []));
  for (const s of statements) {
    if (s.kind === 'placement') placeComponents(draft, s);
    if (s.kind === 'comment') draft.preservedLines.push({ line: s.line, text: s.raw });
    if (s.kind === 'unrecognized' && s.reason === '') draft.strayLines.push(s);
    else if (s.kind === 'unrecognized')
      draft.ignore(s, `${formatTruncatedInlineCode(s.raw)}: ${s.reason}.`, s.suggestion ?? `# ${s.raw}`);
  }
  return assembleDesign(draft, statements, calls);
}

function defineComponent(draft: DesignDraft, statement: StatementOf<'component'>): void {
  const { name, phrases, line } = statement;
  const [type = ''] = phrases;
  const kind = findComponentKindByAlias(type);
  const known = draft.components.get(name.toLowerCase());
  if (known !== undefined && kind !== undefined) {
    const message = `\`${known.name}\` is already defined on line ${known.line}, so this line is ignored.`;
    draft.ignore(statement, message, `${name} 2: ${type}`);
  } else if (known !== undefined) {
    known.phrases.push(...phrases);
    known.laterLines.push({ line, phrases });
  } else if (kind === undefined) {
    const problem =
      type === '' ? `\`${name}\` has no type` : `Unknown component type ${formatTruncatedInlineCode(type)}`;
    const message = `${problem}. Start with one of these types: ${COMPONENT_KIND_NAMES.join(', ')}.`;
    draft.rejectUntyped(name, line, message, findClosestMatch(type, COMPONENT_KIND_NAMES));
  } else {
    // A product name such as `redis` says more than `cache`, so it is kept as a note.
    const isGenericName = [kind, componentKinds[kind].title, formatComponentKind(kind)].some(
      (word) => normalizeToLowercaseWords(word) === normalizeToLowercaseWords(type),
    );
    draft.components.set(name.toLowerCase(), {
      name,
      kind,
      phrases: phrases.slice(isGenericName ? 1 : 0),
      line,
      laterLines: [],
    });
  }
}

function placeComponents(draft: DesignDraft, { location, members, line }: StatementOf<'placement'>): void {
  for (const member of members) draft.resolve(member, line)?.phrases.push(location);
}

const EXAMPLE_CALL_SETTINGS = '`on a miss`, `20%`, `3 times`, `timeout 200 ms`, `2 retries` and `optional`';

function createCalls(draft: DesignDraft, { arrows, line }: StatementOf<'arrows'>): DesignCall[] {
  const parsedArrows = arrows.map((arrow) => ({ arrow, ...parseArrowPhrases(arrow) }));
  const suggestion = correctCallLine(parsedArrows);
  const resolveName = (name: string) => draft.resolve(name, line)?.name ?? name;
  return parsedArrows.flatMap(({ arrow, values, label, invalidPhrases }) => {
    const calls = arrow.from.flatMap((from) =>
      arrow.to.map((to) =>
        createDesignCall({ from: resolveName(from), to: resolveName(to), label, line }, values),
      ),
    );
    for (const { phrase, reason, suggestion: correction } of invalidPhrases) {
      const quoted = formatTruncatedInlineCode(phrase);
      const examples = correction === undefined ? ` Valid settings include ${EXAMPLE_CALL_SETTINGS}.` : '';
      const message = `${quoted} is not a valid call setting, so it is used only as a label${reason === '' ? '' : ` (${reason})`}.${examples}`;
      draft.diagnostics.push({ line, kind: 'unrecognized', message, suggestion });
      for (const { from, to } of calls)
        draft.doubts.push({
          reason: `${quoted} on \`${from} -> ${to}\` was not understood`,
          components: [from],
        });
    }
    return calls;
  });
}

interface ParsedArrowPhrases {
  readonly values: DesignCallSettingValues;
  readonly label: string;
  /** The phrases that were not understood. */
  readonly invalidPhrases: readonly {
    readonly phrase: string;
    readonly reason: string;
    readonly suggestion?: string;
  }[];
}

function parseArrowPhrases({ phrases, async }: DesignCallArrow): ParsedArrowPhrases {
  const values: Record<string, DesignCallSettingValues[keyof DesignCallSettingValues]> = async
    ? { async }
    : {};
  const invalidPhrases: ParsedArrowPhrases['invalidPhrases'][number][] = [];
  // If two phrases set the same value, the later one wins, because the label is written first.
  const phraseBySetting = new Map<string, string>();
  for (const phrase of phrases) {
    const parsed = parseCallSettingPhrase(phrase);
    if ('setting' in parsed) {
      values[parsed.setting] = parsed.value;
      phraseBySetting.set(parsed.setting, phrase);
    } else if (parseConsumerGroup(phrase) === undefined) invalidPhrases.push({ phrase, ...parsed });
  }
  const settingPhrases = new Set(phraseBySetting.values());
  return {
    values,
    invalidPhrases,
    label: phrases.filter((phrase) => !settingPhrases.has(phrase)).join(', '),
  };
}

/** Rewrites a line of arrows with every invalid phrase corrected or moved to a comment. */
function correctCallLine(
  arrows: readonly (ParsedArrowPhrases & { readonly arrow: DesignCallArrow })[],
): string {
  const comments: string[] = [];
  let text = '';
  let openEnd: string | undefined;
  for (const { arrow, invalidPhrases } of arrows) {
    const phrases = arrow.phrases.flatMap((phrase) => {
      const invalid = invalidPhrases.find((one) => one.phrase === phrase);
      if (invalid !== undefined && invalid.suggestion === undefined) comments.push(phrase);
      return invalid === undefined ? phrase : (invalid.suggestion ?? []);
    });
    const [from, to] = [arrow.from.join(' & '), arrow.to.join(' & ')];
    const start = openEnd === from ? text : `${text}${text === '' ? '' : '; '}${from}`;
    text = formatCorrectedLine(`${start} ${arrow.async ? '~>' : '->'} ${to}`, phrases, []);
    openEnd = phrases.length === 0 ? to : undefined;
  }
  return formatCorrectedLine(text, [], comments);
}

function assembleDesign(
  draft: DesignDraft,
  statements: readonly DesignStatement[],
  calls: readonly DesignCall[],
): DesignParseResult {
  const drafts = [...draft.components.values()];
  if (drafts.length > MAX_COMPONENTS) {
    const message = `A design can have at most ${MAX_COMPONENTS} components, but this one has ${drafts.length}. Remove components that receive no traffic, or combine related ones.`;
    return { diagnostics: [{ line: 1, kind: 'unrecognized', message }] };
  }
  const targetStatements = statements.filter((s) => s.kind === 'targets');
  const faults: DesignFault[] = [];
  const parsed = drafts.map(({ name, kind, phrases, line, laterLines }) =>
    parseDesignComponent(name, kind, phrases, line, laterLines),
  );
  const components = parsed.map(({ component }) => component);
  for (const statement of draft.strayLines) {
    const { line, raw } = statement;
    const fault = parseStatedFault(raw, components);
    if (fault !== undefined) {
      faults.push(fault);
      draft.preservedLines.push({ line, text: raw });
      draft.diagnostics.push({
        line,
        kind: 'assumed',
        message: `Every run includes this fault: ${describeDesignFault(fault)}`,
      });
      continue;
    }
    if (looksLikeTarget(raw))
      targetStatements.push({ kind: 'targets', line, raw, targets: [{ kind: 'unrecognized', text: raw }] });
    else if (mentionsFault(raw))
      draft.ignore(
        statement,
        `${formatTruncatedInlineCode(raw)} was not recognized and is ignored. A fault names a component or zone of the design, as in ${EXAMPLE_STATED_FAULTS.map(formatTruncatedInlineCode).join(', ')}.`,
        `# ${raw}`,
      );
    else
      draft.ignore(
        statement,
        `${formatTruncatedInlineCode(raw)} was not recognized and is ignored. Each line must be a component (\`shop: service, 6 instances\`), a call (\`shop -> orders\`), an SLO (\`${EXAMPLE_DESIGN_TARGETS[0]}\`) or a comment.`,
        `# ${raw}`,
      );
  }
  for (const { diagnostics, doubts } of parsed) {
    draft.diagnostics.push(...diagnostics);
    draft.doubts.push(...doubts);
  }
  const names = components.map(({ name }) => name);
  const targets = targetStatements
    .sort((a, b) => a.line - b.line)
    .flatMap((s) => resolveTargets(draft, s, names));
  const connected = assignConnections({ components, calls });
  const diagnostics = [...draft.diagnostics, ...connected.diagnostics]
    .filter(
      (diagnostic, i, all) =>
        all.findIndex(
          (one) => one.message === diagnostic.message && one.suggestion === diagnostic.suggestion,
        ) === i,
    )
    .sort((a, b) => a.line - b.line);
  if (draft.untypedNames.size > 0)
    return { diagnostics: diagnostics.filter(({ kind }) => kind === 'unrecognized') };
  if (components.length === 0) return { diagnostics: [...diagnostics, NO_COMPONENTS] };
  const preservedLines = draft.preservedLines.sort((a, b) => a.line - b.line);
  const doubts = [
    ...draft.doubts,
    ...connected.doubts,
    ...draft.ignoredLines.map((text) => createLineDoubt(text, names)),
  ].sort((a, b) => (a.reason < b.reason ? -1 : Number(a.reason > b.reason)));
  return {
    design: {
      title: statements.find((s) => s.kind === 'title')?.title ?? createDefaultTitle(components),
      components: connected.components,
      calls: calls.map((call) => ({
        ...call,
        async: call.async || isCallImplicitlyAsync(call, components),
      })),
      targets,
      ...(faults.length > 0 && { faults }),
      ...(preservedLines.length > 0 && { preservedLines }),
      ...(doubts.length > 0 && { doubts }),
    },
    diagnostics,
  };
}

/** An ignored line is taken to be about the components that it mentions or, if there are none, about all of them. */
function createLineDoubt(text: string, names: readonly string[]): DesignDoubt {
  const words = ` ${normalizeToLowercaseWords(text)} `;
  const mentioned = names.filter((name) => words.includes(` ${normalizeToLowercaseWords(name)} `)).sort();
  return {
    reason: `the line ${formatTruncatedInlineCode(text)} was not understood`,
    ...(mentioned.length > 0 && { components: mentioned }),
  };
}

const NO_COMPONENTS: DesignDiagnostic = {
  line: 1,
  kind: 'unrecognized',
  message:
    'No components were found. Start with a client and a service, such as `users: client, 100/s; api: service; users -> api`.',
};

/** These targets can be limited to a request class, as in `p99 for reads < 50 ms`. */
const REQUEST_TARGETS: readonly DesignTarget['kind'][] = [
  'latency',
  'mean-latency',
  'availability',
  'throughput',
];

/** Resolves the names in a line's targets. A target with an unknown name becomes an unrecognized target. */
function resolveTargets(
  draft: DesignDraft,
  { targets, line, errors }: StatementOf<'targets'>,
  names: readonly string[],
): DesignTarget[] {
  const messages: string[] = [];
  const corrections: string[] = [];
  const resolved = targets.map((target): DesignTarget => {
    const text = formatDesignTarget(target);
    const quoted = formatTruncatedInlineCode(text);
    if (target.kind === 'unrecognized') {
      const reason = errors?.get(text);
      messages.push(reason === undefined ? `${quoted} is not a valid SLO.` : `${quoted}: ${reason}.`);
      corrections.push(suggestDesignTargetCorrection(text));
      return { ...target, line };
    }
    if (!('scope' in target) || target.scope === undefined) {
      corrections.push(text);
      return { ...target, line };
    }
    const scope = target.scope;
    const scopes = REQUEST_TARGETS.includes(target.kind) ? [...names, 'reads', 'writes'] : names;
    const name = scopes.find((one) => one.toLowerCase() === scope.toLowerCase());
    corrections.push(formatDesignTarget({ ...target, scope: name ?? findClosestMatch(scope, names) }));
    if (name !== undefined) return { ...target, scope: name, line };
    messages.push(`${quoted} refers to an unknown component, ${formatTruncatedInlineCode(scope)}.`);
    return { kind: 'unrecognized', text, line };
  });
  for (const message of messages)
    draft.diagnostics.push({ line, kind: 'unrecognized', message, suggestion: corrections.join('; ') });
  return resolved;
}

/** A producer does not wait for its message to be processed, and a queue does not wait for its consumers. */
export const isCallImplicitlyAsync = (
  call: Pick<DesignCall, 'from' | 'to'>,
  components: readonly DesignComponent[],
): boolean =>
  components.some(
    (c) => (c.name === call.to || c.name === call.from) && componentKinds[c.kind].stores === 'messages',
  );

function createDefaultTitle(components: readonly DesignComponent[]): string {
  const clients = components.filter((c) => c.kind === 'client').map((c) => c.name);
  return clients.length > 0 ? `Design for ${clients.slice(0, 3).join(' and ')}` : 'Untitled design';
}
