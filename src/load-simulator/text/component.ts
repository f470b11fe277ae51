/** Parses and formats a component's line, such as `orders: database, 40 connections, 5 ms, in zone a`. */

import { formatCountWithNoun, formatTruncatedInlineCode, joinWithOr, requireDefined } from '@quorum/util';
import type { DesignComponent, DesignDoubt, DesignSettingValue } from '../model/design.ts';
import type { ComponentKind, ComponentSettingDefinitions } from '../model/kind.ts';
import { type ComponentKindId, componentKinds, listKindAssumptions } from '../model/kinds/index.ts';
import { parseConsumerGroup } from '../model/subscriptions.ts';
import { formatZoneOrRegion } from '../model/wording.ts';
import type { DesignDiagnostic } from './diagnostic.ts';
import { findComponentKindByAlias, formatComponentKind } from './kind-names.ts';
import {
  formatCorrectedLine,
  formatSettingPhrase,
  getDefaultSettingValue,
  isValidSettingPhrase,
  listExampleSettingPhrases,
  parseSettingPhrase,
  type SettingPhraseParseFailure,
  suggestPhrasesForBareValue,
} from './phrases.ts';
import { expandHotKey, fitProcessingTimeToPercentiles } from './shorthands.ts';

const ZONE = /^(?:(?:all )?in\s+)?(?:(?:availability\s+)?zone|az)(?:\s+|-|: |=)(\S.*)$/i;
const AWS_REGION = /^(?:in |region ?[:=] ?)?((?:us|eu|ap|sa|ca|me|af)-[a-z]+(?:-\d)?)$/i;
const ZONE_COUNT = /^across ([1-6]) zones?$/i;
/** These kinds place the copies of their data in three zones. */
const THREE_ZONE_KINDS: readonly ComponentKindId[] = ['search', 'kafka'];
const REGION = /^(?:in\s+)?(region\s+\S.*)$/i;
const GROUP = /^(?:in\s+|part of\s+)?(?:the\s+)?group\s+(\S.*)$/i;
const MAX_EXAMPLE_SETTINGS = 8;

type SettingValues = Record<string, DesignSettingValue>;

export interface ParsedComponentWithDiagnostics {
  readonly component: DesignComponent;
  readonly diagnostics: readonly DesignDiagnostic[];
  /** There is one doubt for each phrase that was not understood. */
  readonly doubts: readonly DesignDoubt[];
}

/** A phrase that sets nothing although it was probably meant to. */
interface InvalidPhrase {
  readonly phrase: string;
  /** The phrase as the user wrote it, before it was rewritten. */
  readonly written: string;
  readonly message: string;
  readonly correction?: string;
}

/** A line without a type that adds phrases to a component that is already defined, such as `api: 3 instances`. */
export interface LaterComponentLine {
  readonly line: number;
  readonly phrases: readonly string[];
}

/**
 * @param phrases Its settings and, if the type was written as a product such as `redis`, that name.
 * @param laterLines Where some of `phrases` were written, so that a mistake is reported on its own line.
 */
export function parseDesignComponent(
  name: string,
  kind: ComponentKindId,
  phrases: readonly string[],
  line: number,
  laterLines: readonly LaterComponentLine[] = [],
): ParsedComponentWithDiagnostics {
  const definitions: ComponentSettingDefinitions = componentKinds[kind].settings;
  const assumptions: string[] = [];
  const values: SettingValues = {};
  let zoneCount: number | undefined;
  const validPhrases: string[] = [];
  const invalidPhrases: InvalidPhrase[] = [];
  const notes: string[] = [];
  let zone: string | undefined;
  let group: string | undefined;
  const fitted = 'processingTime' in definitions ? fitProcessingTimeToPercentiles(name, phrases) : undefined;
  if (fitted !== undefined) assumptions.push(fitted.assumption);
  for (const written of fitted?.phrases ?? phrases) {
    const phrase = expandHotKey(scopeCapacity(kind, written, phrases));
    const statedZone = parseLocation(phrase);
    const statedZoneCount = parseZoneCount(kind, phrase);
    const statedGroup = GROUP.exec(phrase)?.[1];
    if (statedZone !== undefined && zone === undefined) zone = statedZone;
    else if (statedZoneCount !== undefined && zoneCount === undefined) zoneCount = statedZoneCount;
    else if (statedGroup !== undefined && group === undefined) group = statedGroup;
    else {
      const parsed = parseSettingPhrase(definitions, phrase);
      if ('setting' in parsed && values[parsed.setting] === undefined) {
        values[parsed.setting] = parsed.value;
        if (parsed.assumption !== undefined) assumptions.push(`${parsed.assumption}.`);
      } else if ('setting' in parsed && values[parsed.setting] === parsed.value) {
        // Two phrases can say the same thing, as `3 nodes` and `3 instances` do.
        continue;
      } else {
        notes.push(phrase);
        if ('setting' in parsed) {
          const message = `${formatTruncatedInlineCode(phrase)} is ignored because that setting already has a value.`;
          invalidPhrases.push({ phrase, message, written });
          continue;
        }
        if (!isNote(kind, phrase)) {
          invalidPhrases.push({ ...explainInvalidPhrase(phrase, kind, parsed, values), written });
          continue;
        }
      }
    }
    validPhrases.push(phrase);
  }
  if (findComponentKindByAlias(validPhrases[0] ?? '') !== kind)
    validPhrases.unshift(formatComponentKind(kind));
  const correctedLine = correctComponentLine(name, kind, validPhrases, invalidPhrases, values);
  const lineByPhrase = new Map(
    laterLines.flatMap((later) => later.phrases.map((one) => [one, later] as const)),
  );
  const invalidByLine = Map.groupBy(invalidPhrases, ({ written }) => lineByPhrase.get(written));
  const laterCorrections = new Map(
    laterLines.flatMap((later) => {
      const invalid = invalidByLine.get(later) ?? [];
      const valid = later.phrases.filter((phrase) => !invalid.some(({ written }) => written === phrase));
      const suggestion = correctComponentLine(name, kind, valid, invalid, values);
      return invalid.map((one) => [one, { line: later.line, suggestion }] as const);
    }),
  );
  assumptions.push(
    ...applyImpliedSettings(name, definitions, values),
    ...applyDerivedSettings(name, kind, values),
  );
  const defaults = parseConditionalDefaults(kind, values);
  const settings = Object.fromEntries(
    Object.entries(definitions).map(([key, definition]) => [
      key,
      values[key] ?? defaults[key] ?? getDefaultSettingValue(definition),
    ]),
  );
  assumptions.push(...listKindAssumptions({ name, kind, settings }));
  return {
    component: {
      name,
      kind,
      settings,
      defaultedSettings: Object.keys(definitions).filter((key) => values[key] === undefined),
      ...(zone !== undefined && { zone }),
      ...(zoneCount !== undefined && { zoneCount }),
      ...(group !== undefined && { group }),
      ...(notes.length > 0 && { notes }),
      line,
    },
    diagnostics: [
      ...assumptions.map((message): DesignDiagnostic => ({ line, kind: 'assumed', message })),
      ...invalidPhrases.map(
        (invalid): DesignDiagnostic => ({
          line,
          kind: 'unrecognized',
          message: invalid.message,
          suggestion: correctedLine,
          ...laterCorrections.get(invalid),
        }),
      ),
    ],
    doubts: invalidPhrases.map(({ phrase }) => ({
      reason: `${formatTruncatedInlineCode(phrase)} on \`${name}\` was not understood`,
      components: [name],
    })),
  };
}

function parseLocation(text: string): string | undefined {
  const region = AWS_REGION.exec(text)?.[1];
  return region === undefined ? (ZONE.exec(text) ?? REGION.exec(text))?.[1] : `region ${region}`;
}

function parseZoneCount(kind: ComponentKindId, phrase: string): number | undefined {
  const count = Number(ZONE_COUNT.exec(phrase)?.[1]);
  // A database's standby is always in a second zone.
  const isSupported = THREE_ZONE_KINDS.includes(kind) ? count === 3 : count > (kind === 'database' ? 1 : 0);
  return isSupported ? count : undefined;
}

const IN_TOTAL = / in total$/i;

/** Returns the requests per second that text such as `50k rps` states, if the kind has a capacity per instance. */
function parseCapacity(kind: ComponentKindId, text: string): number | undefined {
  const hasCapacity = isValidSettingPhrase(componentKinds[kind].settings, '1/s per instance');
  if (!hasCapacity || !/^\d.*(?:\/ ?s|ps|second)$/i.test(text)) return undefined;
  const rate = parseSettingPhrase(componentKinds.client.settings, text);
  return 'setting' in rate && typeof rate.value === 'object' && 'rate' in rate.value
    ? rate.value.rate
    : undefined;
}

/** Restates a capacity that is given in total as one per instance. Any other phrase is returned as it is. */
function scopeCapacity(kind: ComponentKindId, phrase: string, phrases: readonly string[]): string {
  const total = IN_TOTAL.test(phrase) ? parseCapacity(kind, phrase.replace(IN_TOTAL, '')) : undefined;
  if (total === undefined) return phrase;
  // It is unclear how much of a database's total its replicas contribute.
  if (kind === 'database' && phrases.some((other) => /replica/i.test(other))) return phrase;
  const settings: ComponentSettingDefinitions = componentKinds[kind].settings;
  const countSetting = ['instances', 'shards', 'brokers'].find((name) => name in settings) ?? '';
  const [count = Number(settings[countSetting]?.param.default)] = phrases.flatMap((other) => {
    const parsed = parseSettingPhrase(settings, other);
    return 'setting' in parsed && parsed.setting === countSetting ? [Number(parsed.value)] : [];
  });
  return `${Number((total / count).toPrecision(6))}/s per instance`;
}

/** Checks whether a phrase names the component's product, such as `redis`, or its consumer group. */
const isNote = (kind: ComponentKindId, phrase: string): boolean =>
  findComponentKindByAlias(phrase) === kind || parseConsumerGroup(phrase) !== undefined;

function explainInvalidPhrase(
  phrase: string,
  kind: ComponentKindId,
  { reason, suggestion }: SettingPhraseParseFailure,
  values: Readonly<SettingValues>,
): Omit<InvalidPhrase, 'written'> {
  const quoted = formatTruncatedInlineCode(phrase);
  const { settings } = componentKinds[kind];
  const rate = parseCapacity(kind, phrase);
  if (rate !== undefined)
    return {
      phrase,
      message: `${quoted} does not say whether it is \`per instance\` or \`in total\`.`,
      correction: `${rate}/s per instance`,
    };
  if (reason !== '') return { phrase, message: `${quoted}: ${reason}.`, correction: suggestion };
  const message = `${quoted} is not a valid ${formatComponentKind(kind)} setting.`;
  if (suggestion !== undefined) return { phrase, message, correction: suggestion };
  const meanings = /^[\d.,]+$/.test(phrase)
    ? suggestPhrasesForBareValue(settings, phrase, values).slice(0, 3)
    : [];
  if (meanings.length > 0) {
    const choices = joinWithOr(meanings.map(formatTruncatedInlineCode));
    return {
      phrase,
      message: `${quoted} needs a unit or a setting name, such as ${choices}.`,
      correction: meanings[0],
    };
  }
  const examples = listExampleSettingPhrases(settings)
    .slice(0, MAX_EXAMPLE_SETTINGS)
    .map(formatTruncatedInlineCode);
  return { phrase, message: `${message} Valid settings include ${examples.join(', ')}.` };
}

function correctComponentLine(
  name: string,
  kind: ComponentKindId,
  validPhrases: readonly string[],
  invalidPhrases: readonly InvalidPhrase[],
  values: Readonly<SettingValues>,
): string {
  const phrases = [...validPhrases];
  const comments: string[] = [];
  const usedSettings = new Set(Object.keys(values));
  for (const { phrase, correction } of invalidPhrases) {
    const parsed =
      correction === undefined ? undefined : parseSettingPhrase(componentKinds[kind].settings, correction);
    if (
      correction !== undefined &&
      parsed !== undefined &&
      'setting' in parsed &&
      !usedSettings.has(parsed.setting)
    ) {
      usedSettings.add(parsed.setting);
      phrases.push(correction);
    } else comments.push(phrase);
  }
  // A name alone is not a statement.
  return phrases.length === 0
    ? `# ${name}: ${comments.join(', ')}`
    : formatCorrectedLine(name, phrases, comments);
}

/** Adds the values that the written settings imply, and returns a sentence about each one. */
function applyImpliedSettings(
  name: string,
  definitions: ComponentSettingDefinitions,
  values: SettingValues,
): readonly string[] {
  return Object.entries(definitions).flatMap(([key, { phrase, implies = {} }]) =>
    Object.entries(values[key] === undefined ? {} : implies).flatMap(([impliedKey, text]) => {
      if (values[impliedKey] !== undefined) return [];
      const implied = requireDefined(definitions[impliedKey], `the setting ${impliedKey}`);
      const value = implied.param.parse(text, impliedKey) as DesignSettingValue;
      values[impliedKey] = value;
      return `\`${name}\` is assumed to be ${formatTruncatedInlineCode(formatSettingPhrase(implied, value))} because it specifies ${phrase.replace('# ', '')}.`;
    }),
  );
}

/** Adds the kind's replacements for defaults, and returns a sentence about each one. */
function applyDerivedSettings(name: string, kind: ComponentKindId, values: SettingValues): readonly string[] {
  // The values were parsed with this kind's own definitions.
  const { deriveSettings, settings } = componentKinds[kind] as unknown as ComponentKind;
  return (deriveSettings?.(values) ?? []).flatMap(([phrase, reason]) => {
    const parsed = parseSettingPhrase(settings, phrase);
    if (!('setting' in parsed) || values[parsed.setting] !== undefined) return [];
    values[parsed.setting] = parsed.value;
    return `\`${name}\` is assumed to have \`${phrase}\`, because ${reason}.`;
  });
}

function parseConditionalDefaults(kind: ComponentKindId, values: SettingValues): SettingValues {
  // The values were parsed with this kind's own definitions.
  const { listConditionalDefaults, settings } = componentKinds[kind] as unknown as ComponentKind;
  return Object.fromEntries(
    (listConditionalDefaults?.(values) ?? []).map((phrase) => {
      const parsed = parseSettingPhrase(settings, phrase);
      if (!('setting' in parsed)) throw new Error(`The default \`${phrase}\` is not a ${kind} setting.`);
      return [parsed.setting, parsed.value];
    }),
  );
}

function listSettings({ kind, settings }: DesignComponent) {
  const definitions: ComponentSettingDefinitions = componentKinds[kind].settings;
  return Object.entries(definitions).map(([key, definition]) => ({
    key,
    definition,
    value: requireDefined(settings[key], `the value of ${key}`),
  }));
}

/** Returns the part of a component's line that follows its name. */
export function formatComponentDefinition(component: DesignComponent): string {
  const { kind, defaultedSettings, zone, zoneCount, group, notes = [] } = component;
  return [
    formatComponentKind(kind),
    ...listSettings(component)
      .filter(({ key }) => !defaultedSettings.includes(key))
      .map(({ definition, value }) => formatSettingPhrase(definition, value)),
    ...(zone === undefined ? [] : [`in ${formatZoneOrRegion(zone)}`]),
    ...(zoneCount === undefined ? [] : [`across ${formatCountWithNoun(zoneCount, 'zone')}`]),
    ...(group === undefined ? [] : [`in group ${group}`]),
    ...notes,
  ].join(', ');
}

/** Lists the settings that use their default value, as the phrases that would set them. */
export const listDefaultedSettingPhrases = (component: DesignComponent): readonly string[] =>
  listSettings(component)
    .filter(({ key }) => component.defaultedSettings.includes(key))
    .map(({ definition, value }) => formatSettingPhrase(definition, value));
