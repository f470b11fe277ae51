/**
 * Turns edits of the diagram into edits of the text, which is the source of truth. This file computes the design that
 * an edit should produce, `rewrite.ts` changes the text to match, and `differences.ts` verifies the result.
 */

import { formatTruncatedInlineCode, getElementOrThrow, InvalidInputError } from '@quorum/util';
import {
  type Design,
  type DesignComponent,
  type DesignSettingValue,
  getDesignComponent,
} from '../model/design.ts';
import type { ComponentSetting, ComponentSettingDefinitions } from '../model/kind.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../model/values.ts';
import { isCallImplicitlyAsync } from '../text/build.ts';
import { createDesignCall, DESIGN_CALL_SETTINGS, getCallSettingValues } from '../text/call.ts';
import { formatComponentDefinition } from '../text/component.ts';
import { formatDesign } from '../text/format.ts';
import { formatComponentKind } from '../text/kind-names.ts';
import { parseReplicaSource } from '../text/labels.ts';
import { createCall, createComponent, withComponentSettings, withComponents } from '../text/model-changes.ts';
import { parseDesign } from '../text/parse.ts';
import { getDefaultSettingValue } from '../text/phrases.ts';
import { type DesignStatement, parseDesignStatements } from '../text/statements.ts';
import { parseDesignTarget } from '../text/targets.ts';
import { runsApplicationCode } from '../verdict/remedies/operations.ts';
import { countDifferences } from './differences.ts';
import { isImportedDiagram, type RewrittenDesign, rewriteDesignText, spliceStatements } from './rewrite.ts';

/** `index` is a position in the design's calls or targets. An empty `value` restores the default, and `on` sets a flag. */
export type DesignEdit =
  | { readonly type: 'add-component'; readonly kind: ComponentKindId }
  | { readonly type: 'remove-component'; readonly name: string }
  | { readonly type: 'rename-component'; readonly name: string; readonly newName: string }
  | {
      readonly type: 'set-component';
      readonly name: string;
      readonly setting: string;
      readonly value: string;
    }
  | { readonly type: 'add-call'; readonly from: string; readonly to: string }
  | { readonly type: 'remove-call'; readonly index: number }
  | { readonly type: 'set-call'; readonly index: number; readonly setting: string; readonly value: string }
  /** An index past the end adds a target, and an empty value removes one. */
  | { readonly type: 'set-target'; readonly index: number; readonly value: string };

export interface EditedDesign {
  readonly text: string;
  /** Tells the user about anything that changed besides what they asked for. */
  readonly notice?: string;
}

const EMPTY_DESIGN: Design = { title: '', components: [], calls: [], targets: [] };

/** Checks whether a text has no components yet, as opposed to having invalid ones. */
export const isBlankDesign = (text: string): boolean =>
  parseDesignStatements(text).every(
    ({ kind }) => kind === 'title' || kind === 'comment' || kind === 'targets',
  );

/**
 * Applies an edit, keeping the wording and comments of everything else.
 *
 * @throws InvalidInputError if the text has errors or the edit is invalid.
 * @example
 * applyDesignEdit('api: service, 2 servers # Peak', { type: 'set-component', name: 'api', setting: 'instances', value: '4' });
 * // { text: 'api: service, 4 instances # Peak' }
 */
export function applyDesignEdit(text: string, edit: DesignEdit): EditedDesign {
  const { design } = parseDesign(text);
  if (!design && edit.type === 'add-component' && isBlankDesign(text)) {
    const component = createNamedComponent(EMPTY_DESIGN, edit.kind);
    return {
      text: `${text.trimEnd() || 'My design'}\n${component.name}: ${formatComponentDefinition(component)}`,
    };
  }
  if (!design) throw new InvalidInputError('Fix the errors in the text before you edit the diagram.');
  const goal = buildGoal(design, edit);
  if (edit.type !== 'rename-component') {
    const lostTargets = edit.type === 'remove-component' && goal.targets.length < design.targets.length;
    return explainRewrite(
      rewriteDesignText(text, goal),
      lostTargets ? [`The SLOs for \`${edit.name}\` were removed too.`] : [],
    );
  }
  const isImported = isImportedDiagram(design);
  const renamed = replaceName(
    isImported ? formatDesign(design) : text,
    design,
    edit.name,
    edit.newName.trim(),
  );
  // The lines that state faults are among the preserved lines, and they name components too.
  const { preservedLines = goal.preservedLines } = parseDesign(renamed).design ?? {};
  const result = rewriteDesignText(renamed, { ...goal, preservedLines });
  return explainRewrite({ ...result, isReformatted: result.isReformatted || isImported });
}

/** Applies a suggested fix. The result means exactly the same as `fixedText`, which is what was simulated. */
export function applyDesignFix(text: string, fixedText: string): EditedDesign {
  const { design } = parseDesign(fixedText);
  const result = design && rewriteDesignText(text, design);
  return result && countDifferences(result.sideEffects) === 0
    ? explainRewrite(result)
    : { text: fixedText, notice: REFORMATTED_NOTICE };
}

const REFORMATTED_NOTICE = 'The text was rewritten in the standard notation to make this change.';
const MAX_LISTED_SIDE_EFFECTS = 4;

function explainRewrite(
  { text, isReformatted, sideEffects }: RewrittenDesign,
  notes: readonly string[] = [],
): EditedDesign {
  const list = (introduction: string, items: readonly string[]) => {
    const listed = items.slice(0, MAX_LISTED_SIDE_EFFECTS).map(formatTruncatedInlineCode);
    const more = items.length > listed.length ? ` and ${items.length - listed.length} more` : '';
    return items.length === 0 ? [] : [`${introduction} ${listed.join(', ')}${more}.`];
  };
  const notice = [
    ...notes,
    ...(isReformatted ? [REFORMATTED_NOTICE] : []),
    ...list('The design now implies', sideEffects.added),
    ...list('It no longer has', sideEffects.removed),
  ].join(' ');
  return notice ? { text, notice } : { text };
}

function buildGoal(design: Design, edit: DesignEdit): Design {
  const { components, calls, targets } = design;
  switch (edit.type) {
    case 'add-component':
      return withComponents(design, createNamedComponent(design, edit.kind));
    case 'remove-component':
      return {
        ...design,
        components: components.filter(({ name }) => name !== edit.name),
        calls: calls.filter(({ from, to }) => from !== edit.name && to !== edit.name),
        targets: targets.filter((target) => !('scope' in target && target.scope === edit.name)),
      };
    case 'rename-component':
      return renameComponent(design, edit.name, edit.newName.trim());
    case 'set-component': {
      const component = getDesignComponent(design, edit.name);
      const definition = getSetting(componentKinds[component.kind].settings, edit.setting);
      const value = parseSettingInput(definition, edit.value);
      if (value !== undefined) return withComponentSettings(design, component, { [edit.setting]: value });
      const settings = { ...component.settings, [edit.setting]: getDefaultSettingValue(definition) };
      return withComponentSettings(
        design,
        { ...component, settings, defaultedSettings: [...component.defaultedSettings, edit.setting] },
        {},
      );
    }
    case 'add-call': {
      const call = createCall(edit.from, edit.to);
      const getKind = (name: string) => componentKinds[getDesignComponent(design, name).kind];
      // A cache is useful only if it is called before the data store that it protects.
      const storeCall = calls.findIndex(
        ({ from, to }) => from === edit.from && getKind(to).stores === 'data',
      );
      const added = { ...call, async: isCallImplicitlyAsync(call, components) };
      const store = calls[storeCall];
      if (getKind(edit.to).id !== 'cache' || !store) return { ...design, calls: [...calls, added] };
      // The store gets no relief unless a hit skips it, which is the cache-aside pattern.
      const isCacheable =
        !store.async && store.operation !== 'writes' && runsApplicationCode(design, edit.from);
      const fallback = isCacheable ? { ...store, onMiss: true, isParallel: false } : store;
      return { ...design, calls: calls.toSpliced(storeCall, 1, added, fallback) };
    }
    case 'remove-call':
      return { ...design, calls: calls.toSpliced(edit.index, 1) };
    case 'set-call': {
      const call = getElementOrThrow(calls, edit.index);
      const { from, to, label, line } = call;
      const values = {
        ...getCallSettingValues(call),
        // A call is limited to at most one request class.
        ...(['onReads', 'onWrites'].includes(edit.setting) && { onReads: undefined, onWrites: undefined }),
        [edit.setting]: parseSettingInput(getSetting(DESIGN_CALL_SETTINGS, edit.setting), edit.value),
      };
      return {
        ...design,
        calls: calls.with(edit.index, createDesignCall({ from, to, label, line }, values)),
      };
    }
    case 'set-target':
      return { ...design, targets: targets.toSpliced(edit.index, 1, ...parseTargetInput(edit.value)) };
  }
}

/** A new client states its traffic, which is the first thing that its author will want to change. */
function createNamedComponent(design: Design, kind: ComponentKindId): DesignComponent {
  const component = createComponent(
    design,
    kind === 'client' ? 'users' : formatComponentKind(kind).toLowerCase(),
    kind,
  );
  return {
    ...component,
    defaultedSettings: component.defaultedSettings.filter((setting) => setting !== 'requestRate'),
  };
}

function getSetting(settings: ComponentSettingDefinitions, name: string): ComponentSetting<unknown> {
  const setting = settings[name];
  if (!setting) throw new InvalidInputError(`There is no setting \`${name}\`.`);
  return setting;
}

/** A field is labeled with its setting, so a number without a unit is not ambiguous there. */
function getImpliedUnit({ param }: ComponentSetting<unknown>): string {
  if (param.type === 'arrivals') return '/s';
  return param.type === 'distribution'
    ? ' ms'
    : ({ ms: ' ms', share: '%', 'per second': '/s' }[param.unit] ?? '');
}

function parseSettingInput(
  setting: ComponentSetting<unknown>,
  input: string,
): DesignSettingValue | undefined {
  const text = input.trim();
  if (text === '') return undefined;
  if (setting.param.type === 'flag') return true;
  try {
    const value = setting.parsePhrase
      ? setting.parsePhrase(text)
      : parseDesignSettingValue(setting.param, /^[\d.,]+$/.test(text) ? text + getImpliedUnit(setting) : text)
          .value;
    if (value === undefined) throw new SettingValueParseError(`write a phrase such as \`${setting.phrase}\``);
    return value;
  } catch (error) {
    if (!(error instanceof SettingValueParseError)) throw error;
    throw new InvalidInputError(`${formatTruncatedInlineCode(text)}: ${error.message}.`);
  }
}

function parseTargetInput(input: string): Design['targets'] {
  if (input.trim() === '') return [];
  const parsed = parseDesignTarget(input.trim());
  if (parsed && 'target' in parsed) return [parsed.target];
  throw new InvalidInputError(
    `${formatTruncatedInlineCode(input)}: ${parsed?.reason ?? 'write an SLO such as `p99 < 300 ms` or `availability 99.9%`'}.`,
  );
}

function renameComponent(design: Design, oldName: string, newName: string): Design {
  if (design.components.some(({ name }) => name !== oldName && name.toLowerCase() === newName.toLowerCase()))
    throw new InvalidInputError(`There is already a component named \`${newName}\`.`);
  const probe = parseDesign(`Title\n${newName}: service\n${newName} -> ${newName}`).design;
  if (probe?.components.length !== 1 || probe.calls[0]?.to !== newName)
    throw new InvalidInputError(
      'Use a name of up to 60 characters, without arrows, colons, commas or quotes.',
    );
  const rename = (name: string) => (name === oldName ? newName : name);
  const renameInNote = (note: string) =>
    parseReplicaSource(note)?.toLowerCase() === oldName.toLowerCase() ? `replica of ${newName}` : note;
  return {
    ...design,
    components: design.components.map((one) => ({
      ...one,
      name: rename(one.name),
      notes: one.notes?.map(renameInNote),
    })),
    calls: design.calls.map((call) => ({ ...call, from: rename(call.from), to: rename(call.to) })),
    targets: design.targets.map((target) =>
      'scope' in target && target.scope ? { ...target, scope: rename(target.scope) } : target,
    ),
    faults: design.faults?.map(({ effect, ...timing }) => ({
      ...timing,
      effect:
        'component' in effect
          ? { ...effect, component: rename(effect.component) }
          : effect.kind === 'traffic' && effect.client
            ? { ...effect, client: rename(effect.client) }
            : effect,
    })),
  };
}

/** Replaces a name wherever it refers to the component, but not in the title, comments, types or labels. */
function replaceName(text: string, { components }: Design, oldName: string, newName: string): string {
  // Longer names are matched first, so that renaming `shop` leaves `shop db` alone.
  const names = components
    .map(({ name }) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_])(?:${names.join('|')})(?![\\p{L}\\p{N}_])`, 'giu');
  const replace = (part: string) =>
    part.replace(pattern, (name) => (name.toLowerCase() === oldName.toLowerCase() ? newName : name));
  const replaceIn = (statement: DesignStatement): string => {
    const { kind, raw } = statement;
    if (kind === 'title' || kind === 'comment') return raw;
    if (kind === 'targets')
      return statement.targets.some((target) => 'scope' in target && target.scope) ? replace(raw) : raw;
    return kind === 'component' || kind === 'arrows' ? raw.replace(/^[^:]*/, replace) : replace(raw);
  };
  const statements = parseDesignStatements(text);
  const replacements = new Map(statements.map((statement, i) => [i + 1, replaceIn(statement)]));
  return spliceStatements(text, statements, { replacements, insertions: new Map() });
}
