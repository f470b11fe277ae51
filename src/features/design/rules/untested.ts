/** Checks what a translator says that it left out or altered, against the member's words and the problem's requirements. */
import type { Brief } from '@quorum/judge/notation';
import { truncateAtWord } from '@quorum/util';
import { at, partition, uniq } from 'es-toolkit';
import { isBareShape } from '../../../lib/drawing.ts';
import { containsQuote, normalizeQuote, type QuoteFinder } from '../../../lib/quotes.ts';
import type { UntestedSentence } from '../api.ts';

/** What a translator names to say that a sentence is about capacity, cost, latency or losing a server. */
export const LOAD_KEYWORD = 'load';
export const LOAD_REQUIREMENT =
  'The design carries the peak load and survives its failures, within the budget.';

/** A longer sentence is shown only in the part that was quoted. */
const MAX_SHOWN_LENGTH = 260;

/** A translator's own account of one sentence. */
export interface UntestedClaim {
  readonly kind: 'left-out' | 'altered';
  readonly quote: string;
  readonly note: string;
  readonly protects?: readonly string[] | null | undefined;
}

const listRequirements = ({ always, withoutFaults, normally }: Brief): string[] => [
  ...always,
  ...withoutFaults,
  ...normally,
];

/** Returns the member's sentences around a quote that was found in them. */
export function formatQuotedWords(sentences: readonly string[], quote: string): string {
  const whole = sentences.join(' ');
  return whole.length <= MAX_SHOWN_LENGTH ? whole : truncateAtWord(quote, MAX_SHOWN_LENGTH);
}

/** Returns the requirements that a translator named, or `unknown` if one of them is not the problem's. */
export function resolveRequirements(
  named: UntestedClaim['protects'],
  brief: Brief,
): UntestedSentence['protects'] {
  const found = (named ?? []).map((name) =>
    name.trim().toLowerCase() === LOAD_KEYWORD || containsQuote(brief.load, name)
      ? [LOAD_REQUIREMENT]
      : listRequirements(brief).filter((requirement) => containsQuote([requirement], name)),
  );
  return found.some((matches) => matches.length === 0) ? 'unknown' : uniq(found.flat());
}

/** A longer lead-in, such as "All in one serializable transaction:", states something. */
const MAX_HEADING_WORDS = 2;

/** A heading states nothing, so a translator need not account for it. */
export const isHeading = (text: string): boolean =>
  normalizeQuote(text).split(' ').length <= (text.endsWith(':') ? MAX_HEADING_WORDS : 1);

/** Whether a translator has to say what became of a sentence. A drawing's boxes and arrows state nothing without words. */
export const needsAccount = (text: string, isFromDrawing: boolean): boolean =>
  !isHeading(text) && !(isFromDrawing && isBareShape(text));

interface AdmittedClaim {
  /** The indexes of the sentences in which its quote was found. */
  readonly stated: number[];
  readonly sentence: UntestedSentence;
}

/** Finds each claim's quote in the member's sentences. A claim that isn't there becomes a complaint to the translator. */
export function checkClaims(
  claims: readonly UntestedClaim[],
  sentences: readonly string[],
  find: QuoteFinder,
  brief: Brief,
): { admitted: AdmittedClaim[]; complaints: string[] } {
  const [found, misquoted] = partition(
    claims.map((claim) => ({ claim, stated: find(claim.quote) })),
    ({ stated }) => stated.length > 0,
  );
  return {
    admitted: found.map(({ claim, stated }) => ({
      stated,
      sentence: describeClaim(claim, at(sentences, stated), brief),
    })),
    complaints: misquoted.map(({ claim }) => `The quote "${claim.quote}" is not in the candidate’s words.`),
  };
}

/** @param sentences The member's sentences in which the claim's quote was found. */
export const describeClaim = (
  { kind, quote, note, protects }: UntestedClaim,
  sentences: readonly string[],
  brief: Brief,
): UntestedSentence => ({
  kind,
  words: formatQuotedWords(sentences, quote),
  note,
  protects: resolveRequirements(protects, brief),
});

/** Describes a sentence that the translator didn't mention at all. */
export const describeSkippedSentence = (words: string): UntestedSentence => ({
  kind: 'left-out',
  words: formatQuotedWords([words], words),
  note: 'The model didn’t say what became of this sentence.',
  protects: 'unknown',
});

/** Without a `requirement`, anything that protects a requirement may be what the failing run lacks. */
export const mayProtect = (protects: UntestedSentence['protects'], requirement: string | null): boolean =>
  protects === 'unknown' ||
  (requirement === null ? protects.some((one) => one !== LOAD_REQUIREMENT) : protects.includes(requirement));

/** Checks whether any requirement, including the load, may depend on a sentence. */
export const mayProtectAnything = ({ protects }: UntestedSentence): boolean =>
  protects === 'unknown' || protects.length > 0;
