/** Builds a design from its statements. It resolves names, fills in defaults and reports what it assumed. */

import { computeEditDistance, findClosestMatch, formatTruncatedInlineCode, getOrThrow } from '@quorum/util';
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
import { componentKinds } from '../model/kinds/index.ts';
import {
  createDesignCall,
  DESIGN_CALL_SETTINGS,
  type DesignCallSettingValues,
  parseCallSettingPhrase,
} from './call.ts';
import { type LaterComponentLine, parseDesignComponent } from './component.ts';
import { findUnknownComponentType, isSettingOfAnyKind, resolveComponentType } from './component-type.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import {
  applyImpliedCalls,
  inferFilterCalls,
  inferVisibilityTimeouts,
  parseInheritedCallSetting,
} from './implied-calls.ts';
import { inferCallClasses, inferTrafficSettings, parseRequestClassScope } from './implied-traffic.ts';
import {
  findComponentKindByAlias,
  inferComponentKindFromName,
  normalizeToLowercaseWords,
} from './kind-names.ts';
import { looksLikeSetting, suggestCallSetting } from './labels.ts';
import { formatCorrectedLine, isValidSettingPhrase, listPlainerPhrases } from './phrases.ts';
import { EXAMPLE_STATED_FAULTS, mentionsFault, parseStatedFault } from './stated-faults.ts';
import {
  type DesignCallArrow,
  type DesignStatement,
  splitSettingPhrases,
  startsWithName,
} from './statements.ts';
import {
  EXAMPLE_DESIGN_TARGETS,
  formatDesignTarget,
  looksLikeTarget,
  suggestDesignTargetCorrection,
} from './targets.ts';

export interface DesignParseResult {
  /** It is absent if the text has no components, too many of them, or one of an unknown type. */
  readonly design?: Design;
  readonly diagnostics: readonly DesignDiagnostic[];
}

const MAX_COMPONENTS = 100;
/** A short line such as `a, b, c -> d, e, f` multiplies into many calls, so the text's length does not bound them. */
const MAX_CALLS = 1000;

type StatementOf<Type extends DesignStatement['kind']> = Extract<DesignStatement, { kind: Type }>;

/** What is known about a component before its phrases are parsed. */
interface ComponentDraft {
  readonly name: string;
  readonly phrases: string[];
  readonly line: number;
  /** Whether it has a line of its own, as opposed to only appearing on an arrow. */
  readonly isDefined: boolean;
  readonly laterLines: LaterComponentLine[];
}

/** Separates a name from the count or the type that follows it, as in `web server (x4)` or `shop (service)`. */
function parseAnnotatedName(written: string): { readonly name: string; readonly phrases: string[] } {
  const [, countedName, count = ''] = /^(.*\S)\s+\(?[x×]\s?(\d+)\)?$/.exec(written) ?? [];
  if (countedName !== undefined) return { name: countedName, phrases: [`${count} instances`] };
  const [, name, annotation = ''] = /^(.*\S)\s*\(([^()]+)\)$/.exec(written) ?? [];
  const isTypeOrSetting =
    findComponentKindByAlias(annotation) !== undefined ||
    (/^\d.*[a-z]/i.test(annotation) && isSettingOfAnyKind(annotation));
  return name !== undefined && isTypeOrSetting
    ? { name, phrases: [annotation] }
    : { name: written, phrases: [] };
}

const toNameKey = (written: string): string => parseAnnotatedName(written).name.toLowerCase();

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
  /** The call settings that were written on a component's line, by the end of the call and its lowercase name. */
  readonly inheritedCallSettings = new Map<string, DesignCallSettingValues>();
  /** The calls that have been created so far. */
  readonly calls: DesignCall[] = [];
  hasUnknownType = false;

  /** Preserves a line that has no effect, and reports it with a corrected line. */
  ignore({ line, raw }: DesignStatement, message: string, suggestion: string): void {
    this.preservedLines.push({ line, text: raw });
    this.ignoredLines.push(raw);
    this.diagnostics.push({ line, kind: 'unrecognized', message, suggestion });
  }

  /** Returns the component's name as it was first written, and adds the component if it is new. */
  mention(written: string, line: number): string {
    const { name, phrases } = parseAnnotatedName(written);
    const key = name.toLowerCase();
    // Phone keyboards add a period at the end of a line.
    const known = this.components.get(key) ?? this.components.get(key.replace(/\.$/, ''));
    if (known !== undefined) return known.name;
    this.components.set(key, { name, phrases, line, isDefined: false, laterLines: [] });
    return name;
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
  const arrowEnds = statements.flatMap((s) =>
    s.kind === 'arrows' ? s.arrows.flatMap(({ from, to }) => [...from, ...to]) : [],
  );
  const placed = statements.flatMap((s) => (s.kind === 'placement' ? s.members : []));
  // Without any arrows, being unconnected says nothing about a line.
  const connectedKeys = new Set(arrowEnds.length === 0 ? [] : [...arrowEnds, ...placed].map(toNameKey));
  for (const s of statements) if (s.kind === 'component') defineComponent(draft, s, connectedKeys);
  moveCallSettings(
    draft,
    statements.flatMap((s) => (s.kind === 'arrows' ? s.arrows : [])),
  );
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

/** Names under which people state the load, as in `traffic: 10k rps`. */
const LOAD_LABEL = /^(?:(?:peak|expected|total) )?(?:traffic|load|[qrt]ps|requests|request rate|scale)$/i;

/** A line such as `each job finishes within 5 min` is a requirement, even though `job` names a type. */
const ENDS_IN_COMPARISON = /\b(?:within|under|below|above|than|most|least|in|by|after)$/i;

function defineComponent(
  draft: DesignDraft,
  statement: StatementOf<'component'>,
  connectedKeys: ReadonlySet<string>,
): void {
  const { line, raw, isBareName } = statement;
  const { name, phrases: annotations } = parseAnnotatedName(statement.name);
  const phrases = [...annotations, ...statement.phrases];
  const key = name.toLowerCase();
  const hasType = phrases.some((phrase) => findComponentKindByAlias(phrase) !== undefined);
  const known = draft.components.get(key);
  if (known !== undefined) {
    const message = `\`${known.name}\` is already defined on line ${known.line}, so this line is ignored.`;
    if (hasType)
      draft.ignore(statement, message, parseDesignComponent(`${name} 2`, phrases, line, true).correctedLine);
    else {
      known.phrases.push(...phrases);
      known.laterLines.push({ line, phrases });
    }
    return;
  }
  const isUnconnected = !isBareName && connectedKeys.size > 0 && !connectedKeys.has(key) && !hasType;
  if (isUnconnected && (mentionsFault(raw) || ENDS_IN_COMPARISON.test(name))) {
    draft.strayLines.push(statement);
    return;
  }
  const unknownType = findUnknownComponentType(name, phrases);
  if (unknownType !== undefined) {
    const suggestion = parseDesignComponent(name, unknownType.correctedPhrases, line, true).correctedLine;
    // A line such as `Consistency: eventual` is not a component, so it need not stop the design from running.
    if (isUnconnected && inferComponentKindFromName(name) === undefined) {
      draft.strayLines.push(statement);
      return;
    }
    draft.hasUnknownType = true;
    draft.diagnostics.push({ line, kind: 'unrecognized', message: unknownType.message, suggestion });
  } else if (isUnconnected && phrases.length > 0 && (LOAD_LABEL.test(name) || isProse(name, phrases))) {
    draft.strayLines.push(statement);
    return;
  }
  draft.components.set(key, {
    name,
    phrases: [...(unknownType?.correctedPhrases ?? phrases)],
    line,
    isDefined: true,
    laterLines: [],
  });
}

/** Checks whether nothing on a line implies a type, as in `Storage needed: 5 TB` or `cache hit rate 80%`. */
function isProse(name: string, phrases: readonly string[]): boolean {
  const { assumption, remainingPhrases } = resolveComponentType(name, phrases, true);
  const isTypeGuessed = assumption !== undefined && remainingPhrases[0] === phrases[0];
  const [, ...laterWords] = name.split(' ');
  const endsInSetting = [name, laterWords.join(' ')].some(
    (words) =>
      words !== '' &&
      findComponentKindByAlias(name) === undefined &&
      isSettingOfAnyKind(`${words} ${phrases[0]}`),
  );
  return endsInSetting || (isTypeGuessed && inferComponentKindFromName(name) === undefined);
}

function placeComponents(draft: DesignDraft, { location, members, line }: StatementOf<'placement'>): void {
  for (const member of members)
    getOrThrow(draft.components, draft.mention(member, line).toLowerCase()).phrases.push(location);
}

/** Takes phrases such as `timeout 2 s` off the components' lines, so that their calls can inherit them. */
function moveCallSettings(draft: DesignDraft, arrows: readonly DesignCallArrow[]): void {
  for (const [key, { name, phrases, line }] of draft.components) {
    const isAt = (end: 'from' | 'to') =>
      arrows.some((arrow) => arrow[end].some((one) => toNameKey(one) === key));
    const roles = { isCaller: isAt('from'), isCallee: isAt('to') };
    const { kind } = resolveComponentType(name, phrases, roles.isCallee);
    for (const phrase of [...phrases]) {
      const inherited = parseInheritedCallSetting(kind, phrase, roles);
      if (inherited === undefined) continue;
      const { end, setting, value } = inherited;
      phrases.splice(phrases.indexOf(phrase), 1);
      const earlier = draft.inheritedCallSettings.get(`${end} ${key}`);
      draft.inheritedCallSettings.set(`${end} ${key}`, { ...earlier, [setting]: value });
      const message = `${formatTruncatedInlineCode(phrase)} applies to the calls ${end} \`${name}\` that do not set their own.`;
      draft.diagnostics.push({ line, kind: 'assumed', message });
    }
  }
}

/** Marks the arrow to a router's passive side, as in `dns -> west: failover`. */
const PASSIVE_ROUTE = /^(?:(?:on |as )?fail[ -]?over(?: only| target)?|secondary|standby|backup|passive)$/i;

/** Makes a router active-passive, and returns false if the component is no router or has no earlier arrow. */
function markPassiveRoute(draft: DesignDraft, from: string): boolean {
  const router = draft.components.get(from.toLowerCase());
  if (router === undefined || !draft.calls.some((call) => call.from === from)) return false;
  const { kind } = resolveComponentType(router.name, router.phrases, true);
  if (kind !== 'dns' && kind !== 'balancer') return false;
  router.phrases.push('active passive');
  return true;
}

const EXAMPLE_CALL_SETTINGS = '`on a miss`, `20%`, `3 times`, `timeout 200 ms`, `2 retries` and `optional`';

function createCalls(draft: DesignDraft, { arrows, line }: StatementOf<'arrows'>): DesignCall[] {
  const parsedArrows = arrows.map((arrow) => ({ arrow, ...parseArrowPhrases(arrow) }));
  const suggestion = correctCallLine(parsedArrows);
  return parsedArrows.flatMap(({ arrow, values, label, invalidPhrases }) => {
    const calls = arrow.from.flatMap((from) =>
      arrow.to.map((to) =>
        createDesignCall(
          { from: draft.mention(from, line), to: draft.mention(to, line), label, line },
          {
            ...draft.inheritedCallSettings.get(`from ${toNameKey(from)}`),
            ...draft.inheritedCallSettings.get(`to ${toNameKey(to)}`),
            ...values,
          },
        ),
      ),
    );
    const isPassive =
      arrow.phrases.some((phrase) => PASSIVE_ROUTE.test(phrase)) &&
      calls.every(({ from }) => markPassiveRoute(draft, from));
    draft.calls.push(...calls);
    for (const { phrase, reason, suggestion: correction } of invalidPhrases) {
      if (isPassive && PASSIVE_ROUTE.test(phrase)) continue;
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
  /** The phrases that look like settings but set nothing. */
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
    } else if (
      (looksLikeSetting(phrase) ||
        listPlainerPhrases(phrase).some((one) => isValidSettingPhrase(DESIGN_CALL_SETTINGS, one))) &&
      !DEFAULT_CALL_BEHAVIOR.test(phrase) &&
      !RATE_LIMIT_CHECK.test(phrase)
    )
      invalidPhrases.push({ phrase, suggestion: suggestCallSetting(phrase), ...parsed });
  }
  const settingPhrases = new Set([...phraseBySetting.values(), DESIGN_CALL_SETTINGS.isOptional.phrase]);
  // This synonym of `optional` also stays in the label, where it marks the call's data as expendable.
  settingPhrases.delete('best effort');
  return {
    values,
    invalidPhrases,
    label: phrases.filter((phrase) => !settingPhrases.has(phrase)).join(', '),
  };
}

/** This label says why a component calls a rate limiter or its counters. It states no limit to apply. */
const RATE_LIMIT_CHECK = /^(?:checks? )?rate[- ]?limit(?:s|ing)?(?: checks?)?$/i;

/** These phrases describe what every call already does, so ignoring them changes nothing. */
const DEFAULT_CALL_BEHAVIOR =
  /^(?:sync(?:hronous(?:ly)?)?|no (?:retry|retries|timeout|jitter|(?:circuit )?breaker|hedging)|waits? for (?:all|the slowest)(?: \w+)?|(?:with )?(?:(?:exponential )?back-?off(?: (?:with|and|\+) (?:full )?jitter)?|jitter))$/i;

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

/** A unit price, as in `egress costs $0.09/GB`, is not a budget. */
const UNIT_PRICE = /\$ ?[\d.]+ ?(?:\/ ?|per |an? )(?:[GT]B|h(?:ou)?r|million|1?[MK]\b|request|instance)/i;

function assembleDesign(
  draft: DesignDraft,
  statements: readonly DesignStatement[],
  calls: readonly DesignCall[],
): DesignParseResult {
  const drafts = [...draft.components.values()].sort((a, b) => a.line - b.line);
  if (drafts.length > MAX_COMPONENTS) {
    const message = `A design can have at most ${MAX_COMPONENTS} components, but this one has ${drafts.length}. Remove components that receive no traffic, or combine related ones.`;
    return { diagnostics: [{ line: 1, kind: 'unrecognized', message }] };
  }
  const calledNames = new Set(calls.map((call) => call.to));
  const targetStatements = statements.filter((s) => s.kind === 'targets');
  const faults: DesignFault[] = [];
  const drafted =
    draft.strayLines.length === 0
      ? []
      : drafts.map(
          ({ name, phrases, line }) =>
            parseDesignComponent(name, phrases, line, calledNames.has(name)).component,
        );
  for (const statement of draft.strayLines.toSorted((a, b) => a.line - b.line)) {
    const { line, raw } = statement;
    const fault = parseStatedFault(raw, drafted);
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
    if (UNIT_PRICE.test(raw) && !/[<≤]|\b(?:budget|under|below|at most|less than|max)\b/i.test(raw)) {
      const quoted = formatTruncatedInlineCode(raw);
      const message = `${quoted} is not simulated, and the cost estimate uses AWS list prices without it.`;
      draft.preservedLines.push({ line, text: raw });
      draft.diagnostics.push({ line, kind: 'assumed', message });
      draft.doubts.push({ reason: `the cost estimate does not use ${quoted}`, targets: ['cost'] });
      continue;
    }
    if (looksLikeTarget(raw))
      targetStatements.push({ kind: 'targets', line, raw, targets: [{ kind: 'unrecognized', text: raw }] });
    else if (mentionsFault(raw))
      draft.ignore(
        statement,
        `${formatTruncatedInlineCode(raw)} was not recognized and is ignored. A fault names a component or zone of the design, as in ${EXAMPLE_STATED_FAULTS.map(formatTruncatedInlineCode).join(', ')}.`,
        suggestComponentLine(statement, drafts, calledNames) ?? `# ${raw}`,
      );
    else
      draft.ignore(
        statement,
        `${formatTruncatedInlineCode(raw)} was not recognized and is ignored. Each line must be a component (\`shop: service, 6 instances\`), a call (\`shop -> orders\`), an SLO (\`${EXAMPLE_DESIGN_TARGETS[0]}\`) or a comment.`,
        suggestComponentLine(statement, drafts, calledNames) ?? `# ${raw}`,
      );
  }
  for (const { name } of drafts) moveBatchSize(draft, name, calls);
  const components = drafts.map(({ name, phrases, line, isDefined, laterLines }): DesignComponent => {
    const { component, diagnostics, doubts } = parseDesignComponent(
      name,
      phrases,
      line,
      calledNames.has(name),
      laterLines,
    );
    draft.diagnostics.push(...diagnostics);
    draft.doubts.push(...doubts);
    if (!isDefined) reportMisspelledName(draft, name, line, statements);
    return component;
  });
  const names = components.map(({ name }) => name);
  const targets = targetStatements
    .sort((a, b) => a.line - b.line)
    .flatMap((s) => resolveTargets(draft, s, names));
  const classified = inferCallClasses(components, calls);
  const implied = applyImpliedCalls(components, classified.calls);
  const routed = inferFilterCalls(components, implied.calls);
  const visibility = inferVisibilityTimeouts(components, calls);
  const traffic = inferTrafficSettings({ components: visibility.components, calls, targets });
  const diagnostics = [
    ...draft.diagnostics,
    ...classified.diagnostics,
    ...implied.diagnostics,
    ...visibility.diagnostics,
    ...routed.diagnostics,
    ...traffic.diagnostics,
  ]
    .filter(
      (diagnostic, i, all) =>
        all.findIndex(
          (one) => one.message === diagnostic.message && one.suggestion === diagnostic.suggestion,
        ) === i,
    )
    .sort((a, b) => a.line - b.line);
  if (components.length === 0) return { diagnostics: [...diagnostics, NO_COMPONENTS] };
  if (draft.hasUnknownType) return { diagnostics: diagnostics.filter(({ kind }) => kind === 'unrecognized') };
  const preservedLines = draft.preservedLines.sort((a, b) => a.line - b.line);
  const doubts = [
    ...draft.doubts,
    ...implied.doubts,
    ...traffic.doubts,
    ...draft.ignoredLines.map((text) => createLineDoubt(text, names)),
  ].sort((a, b) => (a.reason < b.reason ? -1 : Number(a.reason > b.reason)));
  return {
    design: {
      title: statements.find((s) => s.kind === 'title')?.title ?? createDefaultTitle(components),
      components: traffic.components,
      calls: routed.calls.map((call) => ({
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

/** Adds the colon that a line such as `users 300/s` lacks, if it names a component that has no line of its own. */
function suggestComponentLine(
  { line, raw }: DesignStatement,
  drafts: readonly ComponentDraft[],
  calledNames: ReadonlySet<string>,
): string | undefined {
  const name = drafts.find((one) => !one.isDefined && startsWithName(raw, one.name))?.name;
  if (name === undefined) return undefined;
  const phrases = splitSettingPhrases(raw.slice(name.length));
  return parseDesignComponent(name, phrases, line, calledNames.has(name)).correctedLine;
}

/** A batch size is a setting of the Kafka cluster, but people write it on the cluster's only consumer. */
function moveBatchSize(draft: DesignDraft, name: string, calls: readonly DesignCall[]): void {
  const { phrases, line } = getOrThrow(draft.components, name.toLowerCase());
  const batch = phrases.find(
    (phrase) => /^batch/i.test(phrase) && isValidSettingPhrase(componentKinds.kafka.settings, phrase),
  );
  const [call, other] = calls.filter(({ to }) => to === name);
  if (batch === undefined || call === undefined || other !== undefined) return;
  const source = getOrThrow(draft.components, call.from.toLowerCase());
  const isOnlyConsumer = calls.every(({ from, to }) => from !== source.name || to === name);
  if (!isOnlyConsumer || resolveComponentType(source.name, source.phrases, true).kind !== 'kafka') return;
  source.phrases.push(batch);
  const kept = phrases
    .filter((phrase) => phrase !== batch)
    .map((phrase) => phrase.replace(/(?: per |\/)batch$/i, ''));
  phrases.splice(0, phrases.length, ...kept);
  const message = `${formatTruncatedInlineCode(batch)} was applied to \`${source.name}\`, so the processing time of \`${name}\` is per batch.`;
  draft.diagnostics.push({ line, kind: 'assumed', message });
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

/** Reports an undefined name that is one letter away from a defined one. `shop1` and `shop2` differ on purpose. */
function reportMisspelledName(
  draft: DesignDraft,
  name: string,
  line: number,
  statements: readonly DesignStatement[],
): void {
  if (/\d/.test(name) || name.length < 4) return;
  const similar = [...draft.components.values()].find(
    (one) => one.isDefined && computeEditDistance(name.toLowerCase(), one.name.toLowerCase()) === 1,
  );
  if (similar === undefined) return;
  const respell = (names: readonly string[]) => names.map((one) => (one === name ? similar.name : one));
  const arrows = statements
    .flatMap((s) => (s.kind === 'arrows' && s.line === line ? s.arrows : []))
    .map((arrow) => ({ ...arrow, from: respell(arrow.from), to: respell(arrow.to) }))
    .map((arrow) => ({ arrow, ...parseArrowPhrases(arrow) }));
  draft.diagnostics.push({
    line,
    kind: 'assumed',
    message: `\`${name}\` is not defined, but \`${similar.name}\` is.`,
    ...(arrows.length > 0 && { suggestion: correctCallLine(arrows) }),
  });
}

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
    const exactName =
      names.find((one) => one.toLowerCase() === scope.toLowerCase()) ?? parseRequestClassScope(target);
    // `upload p99` is about `uploaders`, provided that no other name starts that way.
    const stem = scope.toLowerCase().replace(/s$/, '');
    const similar = names.filter((one) => stem.length > 2 && one.toLowerCase().startsWith(stem));
    const name = exactName ?? (similar.length === 1 ? similar[0] : undefined);
    if (name !== exactName)
      draft.diagnostics.push({
        line,
        kind: 'assumed',
        message: `${quoted} is taken to be about \`${name}\`.`,
      });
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
