/** Decides a component's type from what its line says, from its name or from its settings. */

import { computeEditDistance, formatTruncatedInlineCode } from '@quorum/util';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { parseConsumerGroup } from '../model/subscriptions.ts';
import {
  COMPONENT_KIND_NAMES,
  findComponentKindByAlias,
  formatComponentKind,
  inferComponentKindFromName,
  normalizeToLowercaseWords,
} from './kind-names.ts';
import { containsAmount, isComponentDescription, looksLikeSetting, parseReplicaSource } from './labels.ts';
import { isValidSettingPhrase } from './phrases.ts';

const KIND_IDS = Object.keys(componentKinds) as ComponentKindId[];

export interface ResolvedComponentType {
  readonly kind: ComponentKindId;
  /** The phrases that remain to be parsed as settings. */
  readonly remainingPhrases: readonly string[];
  /** A sentence that says how the type was chosen. It is absent if the line states the type. */
  readonly assumption?: string;
  /** The phrase that implied the type without being its name, such as `Redis cluster`. */
  readonly typePhrase?: string;
}

/** @param isCalled Whether an arrow points to the component, in which case it is not a client by default. */
export function resolveComponentType(
  name: string,
  written: readonly string[],
  isCalled: boolean,
): ResolvedComponentType {
  const phrases = dropSupersededType(written);
  for (const [i, phrase] of phrases.entries()) {
    const kind = findComponentKindByAlias(phrase);
    if (kind === undefined) continue;
    // A product name such as `redis` says more than `cache`, so it is kept as a note.
    const isGenericName = [kind, componentKinds[kind].title, formatComponentKind(kind)].some(
      (word) => normalizeToLowercaseWords(word) === normalizeToLowercaseWords(phrase),
    );
    return { kind, remainingPhrases: isGenericName ? phrases.toSpliced(i, 1) : phrases };
  }
  const [first = ''] = phrases;
  const correction = correctTypeSpelling(first);
  const correctedKind = findComponentKindByAlias(correction ?? '');
  if (correction !== undefined && correctedKind !== undefined)
    return {
      kind: correctedKind,
      remainingPhrases: phrases.slice(1),
      assumption: `${formatTruncatedInlineCode(first)} was interpreted as ${formatTruncatedInlineCode(correction)}.`,
    };
  const namedKind = inferKindOfUntypedComponent(name, isCalled);
  for (const phrase of phrases) {
    // In `stores user profiles` or `sharded by user id`, the word `user` is not the component's type.
    const isAboutSomethingElse =
      parseConsumerGroup(phrase) !== undefined ||
      isComponentDescription(phrase) ||
      /\s(?:by|to|from|per|on)\s/i.test(phrase);
    if (parseReplicaSource(phrase) !== undefined && phrase === first)
      return { kind: namedKind ?? 'database', remainingPhrases: phrases, typePhrase: phrase };
    // In `lambda 512 MB`, a comma is missing. The phrase is reported, but as an error of the right type.
    const words = phrase === first ? phrase.replace(/ [x×]?\d.*$/, '') : phrase;
    const kind =
      containsAmount(words) || isAboutSomethingElse ? undefined : inferComponentKindFromName(words);
    if (kind !== undefined) return { kind, remainingPhrases: phrases, typePhrase: phrase };
  }
  const defaultKind = isCalled || phrases.length > 0 ? 'service' : 'client';
  const kind = findBestFittingKind(
    namedKind === undefined ? [defaultKind] : [namedKind, defaultKind],
    phrases,
  );
  if (
    kind === namedKind &&
    normalizeToLowercaseWords(name) === normalizeToLowercaseWords(formatComponentKind(kind))
  )
    return { kind, remainingPhrases: phrases };
  const basis =
    kind === namedKind ? 'based on its name' : phrases.length > 0 ? 'based on its settings' : 'by default';
  return {
    kind,
    remainingPhrases: phrases,
    assumption: `\`${name}\` was given the type ${formatTruncatedInlineCode(formatComponentKind(kind))} ${basis}.`,
  };
}

/**
 * Lets the product decide in `queue, sns` or `stream, kafka`. Saved designs were formatted that way before topics
 * and Kafka had types of their own.
 */
function dropSupersededType(phrases: readonly string[]): readonly string[] {
  const first = phrases.find((phrase) => findComponentKindByAlias(phrase) !== undefined) ?? '';
  const others = phrases.filter((phrase) => phrase !== first);
  const isSuperseded =
    /^(?:queue|stream)$/i.test(first) &&
    others.some((phrase) => ['topic', 'kafka'].includes(findComponentKindByAlias(phrase) ?? ''));
  return isSuperseded ? others : phrases;
}

/** The `App` in `LB -> App` is not a client. */
function inferKindOfUntypedComponent(name: string, isCalled: boolean): ComponentKindId | undefined {
  const kind = inferComponentKindFromName(name);
  return isCalled && kind === 'client' ? undefined : kind;
}

const listLetters = (word: string): string => [...new Set(word)].sort().join('');

/**
 * Returns the type or product that a word misspells. Real products can be a letter or two apart (MemSQL and
 * MySQL), so a product name is corrected only if letters were doubled, undoubled or swapped.
 */
function correctTypeSpelling(written: string): string | undefined {
  if (!/^\D{5,20}$/.test(written)) return undefined;
  const word = written.toLowerCase();
  const isWithin = (distance: number, name: string) =>
    name[0] === word[0] && computeEditDistance(word, name) <= distance;
  return (
    GENERIC_TYPE_NAMES.find((name) => isWithin(word.length > 5 && name.length > 6 ? 2 : 1, name)) ??
    COMPONENT_KIND_NAMES.find(
      (name) => listLetters(name.toLowerCase()) === listLetters(word) && isWithin(2, name.toLowerCase()),
    )
  );
}

const GENERIC_TYPE_NAMES = [
  'client',
  'service',
  'database',
  'cache',
  'queue',
  'stream',
  'gateway',
  'balancer',
  'load balancer',
  'workflow',
];

/** Returns the first of the preferred kinds, or else of all kinds, that accepts the most numeric settings. */
function findBestFittingKind(
  preferred: readonly [ComponentKindId, ...ComponentKindId[]],
  phrases: readonly string[],
): ComponentKindId {
  // People write a timeout on all kinds of components, so it does not imply a client.
  const numeric = phrases.filter((phrase) => /\d/.test(phrase) && !/^timeout\b/i.test(phrase));
  let best = preferred[0];
  let bestCount = -1;
  // A client accepts these settings too, but they are far more typical of a data store.
  const isClientUnlikely = numeric.some((phrase) => /connection|%\s*(?:read|write)/i.test(phrase));
  const others = isClientUnlikely
    ? [...KIND_IDS.filter((kind) => kind !== 'client'), 'client' as const]
    : KIND_IDS;
  for (const kind of [...preferred, ...others]) {
    const count = numeric.filter((phrase) =>
      isValidSettingPhrase(componentKinds[kind].settings, phrase),
    ).length;
    if (count === numeric.length) return kind;
    if (count > bestCount) [best, bestCount] = [kind, count];
  }
  return best;
}

export const isSettingOfAnyKind = (phrase: string): boolean =>
  KIND_IDS.some((kind) => isValidSettingPhrase(componentKinds[kind].settings, phrase));

export interface UnknownComponentType {
  /** The error message, which lists the types. */
  readonly message: string;
  /** The line's phrases with a known type in place of the unknown one. */
  readonly correctedPhrases: readonly string[];
}

/**
 * Detects a line such as `store: foobardb`, which has an unknown word where the type belongs. Simulating it as a
 * default service would give results for a system that the author did not describe.
 */
export function findUnknownComponentType(
  name: string,
  phrases: readonly string[],
): UnknownComponentType | undefined {
  const [first = '', ...others] = phrases;
  const [, word = first, settings = ''] = /^(\S*[^\d\s])\s+(\d.*)$/.exec(first) ?? [];
  const couldBeType =
    /^\p{L}\S*(?: \S+){0,2}$/u.test(word) &&
    !/^(?:in|zone|az|region|group|part of)\s/i.test(word) &&
    findComponentKindByAlias(first) === undefined &&
    findComponentKindByAlias(word) === undefined &&
    correctTypeSpelling(word) === undefined &&
    !looksLikeSetting(word) &&
    parseConsumerGroup(first) === undefined &&
    !isComponentDescription(word) &&
    !isSettingOfAnyKind(first) &&
    (settings === '' || isSettingOfAnyKind(settings));
  if (!couldBeType) return undefined;
  const { kind, typePhrase } = resolveComponentType(name, phrases, true);
  if (typePhrase !== undefined || others.some((phrase) => findComponentKindByAlias(phrase) !== undefined))
    return undefined;
  const suggestion = /(?:db|sql|base|store)$/i.test(word) && kind === 'service' ? 'database' : kind;
  return {
    message: `Unknown component type ${formatTruncatedInlineCode(word)}. Use the closest of these types: ${KIND_IDS.map(formatComponentKind).join(', ')}.`,
    correctedPhrases: [formatComponentKind(suggestion), ...(settings === '' ? [] : [settings]), ...others],
  };
}
