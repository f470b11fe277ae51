/** Changes a design's text as little as possible so that it describes another design. */

import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import type { Design, DesignCall, DesignComponent } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { parseCallSettingPhrase } from '../text/call.ts';
import { formatComponentDefinition } from '../text/component.ts';
import { formatCallChains, formatCallPhrases, formatDesign } from '../text/format.ts';
import { parseDesign } from '../text/parse.ts';
import {
  type ParsedSettingPhrase,
  parseSettingPhrase,
  type SettingPhraseParseFailure,
} from '../text/phrases.ts';
import { type DesignStatement, parseDesignStatements, splitSettingPhrases } from '../text/statements.ts';
import { formatDesignTarget } from '../text/targets.ts';
import {
  countDifferences,
  type DesignDifferences,
  findDesignDifferences,
  listComponentFacts,
  subtractItems,
} from './differences.ts';

export interface RewrittenDesign {
  readonly text: string;
  /** The author's wording could not be kept, so the whole text was formatted again. Comments are kept. */
  readonly isReformatted: boolean;
  /** How the text differs from the goal, because the parser infers some settings from their surroundings. */
  readonly sideEffects: DesignDifferences;
}

/** The parser gives no line numbers to the parts of a Mermaid diagram or a drawing. */
export const isImportedDiagram = ({ components }: Design): boolean =>
  components.some(({ line }) => line === undefined);

/**
 * Tries ever larger changes: single phrases, whole statements, and finally the whole text. Each result is parsed
 * again, and the smallest change that comes closest to `desired` wins.
 *
 * @throws InvalidInputError if no text can describe the goal, for example because it has too many components.
 */
export function rewriteDesignText(text: string, desired: Design): RewrittenDesign {
  const attempts: RewrittenDesign[] = [];
  let refusal: string | undefined;
  const attempt = (candidate: string, isReformatted = false): Design | undefined => {
    const { design, diagnostics } =
      desired.components.length > 0 ? parseDesign(candidate) : { design: desired, diagnostics: [] };
    if (design)
      attempts.push({ text: candidate, isReformatted, sideEffects: findDesignDifferences(desired, design) });
    else refusal = diagnostics[0]?.message;
    return design;
  };
  const findExact = () => attempts.find(({ sideEffects }) => countDifferences(sideEffects) === 0);

  const statements = parseDesignStatements(text);
  // With one statement on each line, a line number in `current` identifies a statement.
  const original = parseDesign(text).design;
  const current =
    original && !isImportedDiagram(original)
      ? parseDesign(statements.map(({ raw }) => raw).join('\n')).design
      : undefined;
  if (current) {
    const edit = (componentsToWriteInFull?: ReadonlySet<string>) =>
      spliceStatements(
        text,
        statements,
        planChanges({ statements, current, desired, componentsToWriteInFull }),
      );
    const result = attempt(edit());
    if (!findExact()) {
      const misread = desired.components.filter(
        (one) => !isSameComponent(one, findComponent(result, one.name)),
      );
      attempt(edit(new Set(misread.map(({ name }) => name))));
    }
  }
  if (!findExact()) attempt(formatDesign(desired), true);
  const [best] = attempts.toSorted(
    (a, b) => countDifferences(a.sideEffects) - countDifferences(b.sideEffects),
  );
  if (!best) throw new InvalidInputError(refusal ?? 'This change cannot be written in the design notation.');
  return best;
}

const findComponent = (design: Design | undefined, name: string) =>
  design?.components.find((component) => component.name.toLowerCase() === name.toLowerCase());

const isSameComponent = (a: DesignComponent, b: DesignComponent | undefined): boolean =>
  b !== undefined && listComponentFacts(a).join() === listComponentFacts(b).join();

interface RewriteContext {
  readonly statements: readonly DesignStatement[];
  readonly current: Design;
  readonly desired: Design;
  /** If it is set, changed calls and these components are written out in full instead of phrase by phrase. */
  readonly componentsToWriteInFull: ReadonlySet<string> | undefined;
}

/** The changes to a text. Statements are numbered from 1, like the lines of `RewriteContext.current`. */
class StatementChanges {
  /** An empty replacement deletes the statement. */
  readonly replacements = new Map<number, string>();
  /** The new lines after each statement. */
  readonly insertions = new Map<number, string[]>();

  insertAfter(statement: number, line: string): void {
    this.insertions.set(statement, [...(this.insertions.get(statement) ?? []), line]);
  }
}

function planChanges(context: RewriteContext): StatementChanges {
  const changes = new StatementChanges();
  planComponentChanges(context, changes);
  planCallChanges(context, changes);
  planTargetChanges(context, changes);
  return changes;
}

function planComponentChanges(
  { statements, current, desired, componentsToWriteInFull }: RewriteContext,
  changes: StatementChanges,
) {
  const isRemoved = (name: string) => findComponent(current, name) && !findComponent(desired, name);
  statements.forEach((statement, i) => {
    if (statement.kind === 'component' && isRemoved(statement.name)) changes.replacements.set(i + 1, '');
    if (statement.kind === 'placement' && statement.members.some(isRemoved)) {
      const members = statement.members.filter((name) => !isRemoved(name)).join(', ');
      changes.replacements.set(i + 1, members && `${statement.raw.split(':')[0]}: ${members}`);
    }
  });
  const definitionLines = current.components.flatMap(({ line = 0 }) =>
    statements[line - 1]?.kind === 'component' ? line : [],
  );
  for (const component of desired.components) {
    const old = findComponent(current, component.name);
    const definition = formatComponentDefinition(component);
    const isSpelledOut = componentsToWriteInFull?.has(component.name);
    if (old && !isSpelledOut && formatComponentDefinition(old) === definition) continue;
    const line = old?.line ?? 0;
    const statement = statements[line - 1];
    const fullLine = `${component.name}: ${definition}`;
    if (!old || statement?.kind !== 'component')
      changes.insertAfter(
        definitionLines.length > 0 ? Math.max(...definitionLines) : statements.length,
        fullLine,
      );
    else if (isSpelledOut || old.kind !== component.kind || statement.isBareName)
      changes.replacements.set(line, fullLine);
    else
      changes.replacements.set(
        line,
        editPhrases(statement.raw, formatComponentDefinition(old), definition, (phrase) =>
          parseSettingPhrase(componentKinds[component.kind].settings, phrase),
        ),
      );
  }
}

function planCallChanges(
  { statements, current, desired, componentsToWriteInFull }: RewriteContext,
  changes: StatementChanges,
) {
  const hasSameEnds = (a: DesignCall, b: DesignCall) => a.from === b.from && a.to === b.to;
  const isUnchanged = (old: DesignCall, call: DesignCall) =>
    hasSameEnds(old, call) && formatCallPhrases(current, old) === formatCallPhrases(desired, call);
  // Unchanged calls are paired first, because two components can have several calls between them.
  const paired = new Set<DesignCall>();
  const origins = new Map<DesignCall, DesignCall>();
  for (const matches of [isUnchanged, hasSameEnds])
    for (const call of desired.calls) {
      const old = !origins.has(call) && current.calls.find((one) => !paired.has(one) && matches(one, call));
      if (!old) continue;
      paired.add(old);
      origins.set(call, old);
    }

  // A new call belongs to the statement of the call before it, because calls are made in the order written.
  const lastDefinition = statements.findLastIndex(({ kind }) => kind === 'component') + 1;
  let previousLine = current.calls[0]?.line ?? (lastDefinition || statements.length);
  const callsByLine = Map.groupBy(desired.calls, (call) => {
    previousLine = origins.get(call)?.line ?? previousLine;
    return previousLine;
  });
  for (let line = 1; line <= statements.length; line++) {
    const oldCalls = current.calls.filter((call) => call.line === line);
    const calls = callsByLine.get(line) ?? [];
    const format = (some: readonly DesignCall[]) =>
      formatCallChains(
        desired,
        some.map((call) => ({ ...call, line })),
      ).map(({ text }) => text);
    const changed = oldCalls.filter((old, i) => !calls[i] || !isUnchanged(old, calls[i]));
    const [old, call] = [oldCalls.at(-1), calls[oldCalls.length - 1]];
    // Phrases after the colon apply to the last arrow only.
    if (old && call && changed[0] === old && hasSameEnds(old, call) && !componentsToWriteInFull) {
      const [before, after] = [formatCallPhrases(current, old), formatCallPhrases(desired, call)];
      const { raw } = getElementOrThrow(statements, line - 1);
      changes.replacements.set(line, editPhrases(raw, before, after, parseCallSettingPhrase));
    } else if (changed.length > 0) {
      changes.replacements.set(line, format(calls).join('\n'));
      continue;
    }
    for (const text of format(calls.slice(oldCalls.length))) changes.insertAfter(line, text);
  }
}

function planTargetChanges({ statements, current, desired }: RewriteContext, changes: StatementChanges) {
  const [before, after] = [current.targets.map(formatDesignTarget), desired.targets.map(formatDesignTarget)];
  const [removed, added] = [subtractItems(before, after), subtractItems(after, before)];
  const lines = new Set(current.targets.map(({ line = 0 }) => line));
  for (const line of lines) {
    const written = current.targets.filter((target) => target.line === line).map(formatDesignTarget);
    if (!written.some((target) => removed.includes(target))) continue;
    const kept = written.flatMap((target) => {
      if (!removed.includes(target)) return target;
      removed.splice(removed.indexOf(target), 1);
      return added.shift() ?? [];
    });
    changes.replacements.set(line, kept.join('\n'));
  }
  for (const target of added)
    changes.insertAfter(lines.size > 0 ? Math.max(...lines) : statements.length, target);
}

/** Applies the difference between two formatted lists of phrases to the phrases after a statement's colon. */
function editPhrases(
  statement: string,
  before: string,
  after: string,
  parsePhrase: (phrase: string) => ParsedSettingPhrase | SettingPhraseParseFailure,
): string {
  const identify = (phrase: string) => {
    const parsed = parsePhrase(phrase);
    return 'setting' in parsed ? parsed.setting : phrase;
  };
  const [oldPhrases, newPhrases] = [splitSettingPhrases(before), splitSettingPhrases(after)];
  const removed = new Set(subtractItems(oldPhrases, newPhrases).map(identify));
  const added = new Map(subtractItems(newPhrases, oldPhrases).map((phrase) => [identify(phrase), phrase]));
  const [head = '', ...tail] = statement.split(':');
  const kept = splitSettingPhrases(tail.join(':')).flatMap((phrase) => {
    const setting = identify(phrase);
    const replacement = added.get(setting);
    added.delete(setting);
    return replacement ?? (removed.has(setting) ? [] : phrase);
  });
  const phrases = [...kept, ...added.values()];
  return phrases.length > 0 ? `${head}: ${phrases.join(', ')}` : head;
}

/** Applies the changes and leaves everything else as it is, including indentation, blank lines and comments. */
export function spliceStatements(
  text: string,
  statements: readonly DesignStatement[],
  { replacements, insertions }: Pick<StatementChanges, 'replacements' | 'insertions'>,
): string {
  const lines = text.split(/\r\n|[\n\r\u2028\u2029]/).flatMap((original, lineIndex) => {
    let done = '';
    let rest = original;
    const inserted: string[] = [];
    statements.forEach(({ line, raw }, i) => {
      if (line !== lineIndex + 1) return;
      const start = rest.indexOf(raw);
      const replacement = replacements.get(i + 1) ?? raw;
      done += rest.slice(0, start) + replacement;
      rest = rest.slice(start + raw.length);
      if (replacement === '') rest = rest.replace(/^\s*;?\s*/, '');
      inserted.push(...(insertions.get(i + 1) ?? []));
    });
    const edited = done + rest;
    if (edited === original) return [original, ...inserted];
    return edited.trim() === '' ? inserted : [edited.replace(/;\s*$/, ''), ...inserted];
  });
  return lines.join('\n');
}
