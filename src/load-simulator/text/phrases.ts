/**
 * Parses and formats phrases such as `6 instances` or `timeout 200 ms`. Both directions use the setting's own
 * definition, so the parser, the formatter and the help cannot disagree.
 */

import { findClosestMatch } from '@quorum/util';
import { containsDigitOrNumberWord } from '../../lib/numerals.ts';
import type { DesignSettingValue } from '../model/design.ts';
import type { ComponentSetting, ComponentSettingDefinitions } from '../model/kind.ts';
import {
  formatDesignSettingValue,
  type ParsedSettingValue,
  parseDesignSettingValue,
  SettingValueParseError,
} from '../model/values.ts';

export interface ParsedSettingPhrase extends ParsedSettingValue {
  readonly setting: string;
}

export interface SettingPhraseParseFailure {
  /** What is wrong and what would be accepted. It is empty if the text resembles no known phrase. */
  readonly reason: string;
  /** A valid phrase that is probably what the author meant. */
  readonly suggestion?: string;
}

/** One way to write a setting. */
interface PhraseForm {
  readonly setting: string;
  readonly definition: ComponentSetting<unknown>;
  readonly phrase: string;
  /** The phrase without its value, such as `instances`. */
  readonly keywords: string;
  /** The stems that any match contains, in lowercase. Checking them first saves compiling most patterns. */
  readonly stems: readonly string[];
  readonly pattern: RegExp;
}

const formCache = new WeakMap<ComponentSettingDefinitions, readonly PhraseForm[]>();

function getPhraseForms(settings: ComponentSettingDefinitions): readonly PhraseForm[] {
  let forms = formCache.get(settings);
  if (forms === undefined) {
    forms = Object.entries(settings)
      .flatMap(([setting, definition]) =>
        [definition.phrase, ...(definition.alternativePhrases ?? [])].map((phrase) =>
          compilePhraseForm(setting, definition, phrase),
        ),
      )
      // A longer phrase is more specific, so it is tried first.
      .sort((a, b) => b.keywords.length - a.keywords.length);
    formCache.set(settings, forms);
  }
  return forms;
}

const toStem = (word: string): string => word.replace(/(?:ies|(?<=x)es|s)$/, '');

function compilePhraseForm(
  setting: string,
  definition: ComponentSetting<unknown>,
  phrase: string,
): PhraseForm {
  const parts = phrase.split(/[\s-]+/).map((word) => {
    // A hyphen in front of a value is a minus sign, as in `acks -1`.
    if (word === '#') return '(?<!-)(?<value>.+?)';
    // A word matches in the singular and in the plural.
    if (word.endsWith('ies')) return `${toStem(word)}(?:y|ies)`;
    return word.endsWith('xes') ? `${toStem(word)}(?:es)?` : `${toStem(word)}s?`;
  });
  return {
    setting,
    definition,
    phrase,
    keywords: phrase.replace('#', '').trim(),
    stems: phrase
      .toLowerCase()
      .split(/[\s#-]+/)
      .map(toStem),
    pattern: new RegExp(`^${parts.join('[\\s-]*')}$`, 'i'),
  };
}

/** Returns the setting and the value that a phrase specifies, or the reason why it is invalid. */
export function parseSettingPhrase(
  settings: ComponentSettingDefinitions,
  text: string,
): ParsedSettingPhrase | SettingPhraseParseFailure {
  const match = matchPhraseOrAssignment(settings, text);
  if (match !== undefined && 'setting' in match) return match;
  const candidates = [
    ...listPlainerPhrases(text),
    ...(match === undefined ? listSpellingCorrections(settings, text.trim()) : listValueCorrections(match)),
  ];
  const suggestion = candidates.find((candidate) => isValidSettingPhrase(settings, candidate));
  return { reason: match?.reason ?? '', ...(suggestion !== undefined && { suggestion }) };
}

/** Turns `(optional)`, `concurrency: 8` or `with a timeout of 2 s` into the phrases that may have been meant. */
function listPlainerPhrases(text: string): readonly string[] {
  const unpunctuated = text.replace(/[()]|:(?= )|\.$/g, '');
  return [unpunctuated, unpunctuated.replace(/\b(?:of|an?|the|is|are|at|after|for|to|in|with) /gi, '')];
}

export function isValidSettingPhrase(settings: ComponentSettingDefinitions, text: string): boolean {
  const match = matchPhraseOrAssignment(settings, text);
  return match !== undefined && 'setting' in match;
}

/** A known phrase with an invalid value. */
interface InvalidValue {
  readonly reason: string;
  readonly form: PhraseForm;
  readonly valueText: string;
}

type PhraseMatch = ParsedSettingPhrase | InvalidValue | undefined;

const NUMERIC_PARAM_TYPES = new Set(['int', 'number', 'distribution', 'arrivals']);

/** The longest valid phrase is a mixed distribution. The limit bounds the time that the patterns can take. */
const MAX_PHRASE_LENGTH = 220;

/** Matches a phrase, or its `key=value` form, in which `instances=4` stands for `4 instances`. */
function matchPhraseOrAssignment(settings: ComponentSettingDefinitions, written: string): PhraseMatch {
  const text = written.trim().replace(/\s+/g, ' ');
  if (text.length > MAX_PHRASE_LENGTH) return undefined;
  const [, key, value] = /^([a-z][a-z_ -]*?) ?= ?(\S.*)$/i.exec(text) ?? [];
  if (key === undefined) return matchPhrase(settings, text);
  const name = key.replaceAll('_', ' ');
  const matches = [`${name} ${value}`, `${value} ${name}`, `${name} of ${value}`].map((phrase) =>
    matchPhrase(settings, phrase),
  );
  return matches.find((match) => match !== undefined && 'setting' in match) ?? matches.find(Boolean);
}

function matchPhrase(settings: ComponentSettingDefinitions, text: string): PhraseMatch {
  let firstFailure: InvalidValue | undefined;
  const lowercase = text.toLowerCase();
  const hasNumber = containsDigitOrNumberWord(text);
  for (const form of getPhraseForms(settings)) {
    const { param, parsePhrase } = form.definition;
    if (parsePhrase !== undefined) {
      try {
        const value = parsePhrase(text);
        if (value !== undefined) return { setting: form.setting, value };
      } catch (error) {
        if (!(error instanceof SettingValueParseError)) throw error;
        firstFailure ??= { reason: error.message, form, valueText: '' };
      }
      continue;
    }
    // Parsing a number is slow.
    if (!hasNumber && NUMERIC_PARAM_TYPES.has(param.type)) continue;
    if (!form.stems.every((stem) => lowercase.includes(stem))) continue;
    const match = form.pattern.exec(text);
    if (!match) continue;
    const valueText = match.groups?.value ?? '';
    try {
      return { setting: form.setting, ...parseDesignSettingValue(param, valueText) };
    } catch (error) {
      if (!(error instanceof SettingValueParseError)) throw error;
      if (form.keywords !== '') firstFailure ??= { reason: error.message, form, valueText };
    }
  }
  return firstFailure;
}

const UNIT_SUFFIXES = [' ms', '%', '/s', ' KB', ' s'];

/** Lists the phrase with each unit that its value may lack, followed by the setting's default. */
function listValueCorrections({ form: { definition }, valueText }: InvalidValue): readonly string[] {
  // Nobody means a timeout of 2 ms when they write `timeout 2`.
  const amount = /\d[\d.,]*/.exec(valueText)?.[0] ?? valueText;
  const units = ['', ...(Number(amount) <= 30 ? [' s'] : []), ...UNIT_SUFFIXES];
  return [
    ...units.map((unit) => definition.phrase.replace('#', () => `${amount}${unit}`)),
    formatExamplePhrase(definition),
  ];
}

/** Lists the phrase that the text is probably a misspelling of, if there is one. */
function listSpellingCorrections(settings: ComponentSettingDefinitions, text: string): readonly string[] {
  const amount = /[\d.,]+(?:\s*(?:%|\/s|(?:ms|s|min|h|kb|mb|gb)\b))?/i.exec(text)?.[0].trim();
  const words = (amount === undefined ? text : text.replace(amount, '')).replace(/\s+/g, ' ').trim();
  // A whole sentence is not a misspelled phrase.
  if (words.length < 3 || words.length > 25) return [];
  const candidates = getPhraseForms(settings).filter(
    (form) =>
      form.keywords[0]?.toLowerCase() === words[0]?.toLowerCase() &&
      form.phrase.includes('#') === (amount !== undefined),
  );
  const closest = findClosestMatch(
    words,
    candidates.map((form) => form.keywords),
  );
  return candidates
    .filter((form) => form.keywords === closest)
    .map((form) => form.phrase.replace('#', amount ?? ''));
}

/** Returns the phrase that sets a value, such as `6 instances` or `1 instance`. */
export function formatSettingPhrase(
  { param, phrase }: ComponentSetting<unknown>,
  value: DesignSettingValue,
): string {
  if (param.type === 'phrase' && typeof value === 'object') return value.text;
  const words = phrase.replace('#', formatDesignSettingValue(param, value));
  return value === 1
    ? words.replace(/^(1 .*?)(?:(ie)s|(?<=x)es|(?<!s)s)$/, (_all, stem, ie) => (ie ? `${stem}y` : stem))
    : words;
}

/**
 * Lists what a number without a unit could mean, such as `8 ms`, `concurrency 8` and `queue of
 * 8`. Settings that already have one of the `values` are left out.
 */
export const suggestPhrasesForBareValue = (
  settings: ComponentSettingDefinitions,
  amount: string,
  values: Readonly<Record<string, unknown>>,
): readonly string[] =>
  Object.entries(settings)
    .filter(([name, { phrase }]) => !(name in values) && phrase.includes('#'))
    .flatMap(([name, { phrase }]) => {
      const candidates = ['', ' ms', '%', '/s'].map((unit) => phrase.replace('#', `${amount}${unit}`));
      return (
        candidates.find((candidate) => {
          const match = candidate === amount ? undefined : matchPhrase(settings, candidate);
          if (match === undefined || !('setting' in match) || match.setting !== name) return false;
          // `8 error rate` is accepted, but `8% error rate` says what it means.
          return match.assumption === undefined || candidate !== phrase.replace('#', amount);
        }) ?? []
      );
    })
    .sort((a, b) => Number(UNIT_ONLY.test(b)) - Number(UNIT_ONLY.test(a)));

const UNIT_ONLY = /^[\d.,]+(?: ms|%|\/s)$/;

export const getDefaultSettingValue = ({ param }: ComponentSetting<unknown>): DesignSettingValue =>
  param.parse(param.default, param.description) as DesignSettingValue;

const formatExamplePhrase = (setting: ComponentSetting<unknown>): string =>
  setting.phrase.includes('#')
    ? formatSettingPhrase(setting, getDefaultSettingValue(setting))
    : setting.phrase;

/** Lists one example of each setting for help and error messages, such as `6 instances`. */
export const listExampleSettingPhrases = (settings: ComponentSettingDefinitions): readonly string[] =>
  Object.values(settings).map(formatExamplePhrase);

/**
 * Rebuilds a line from the phrases that are valid. The others move to a trailing comment, so that the corrected
 * line loses nothing that the author wrote.
 */
export const formatCorrectedLine = (
  head: string,
  phrases: readonly string[],
  comments: readonly string[],
): string =>
  `${head}${phrases.length > 0 ? `: ${phrases.join(', ')}` : ''}${comments.length > 0 ? ` # ${comments.join(', ')}` : ''}`;
