/**
 * Works out which of the candidate's sentences a translation with quotes by decision doesn't test. The translator is
 * believed where it admits something, and a sentence that it passes over in silence counts as untested too.
 */
import type { Brief } from '@quorum/judge/notation';
import { getElementOrThrow } from '@quorum/util';
import { partition, uniq, uniqBy } from 'es-toolkit';
import { splitSentences } from '../../../content/questions/index.ts';
import { createQuoteFinder, normalizeQuote } from '../../../lib/quotes.ts';
import type { UntestedSentence } from '../api.ts';
import type { TranslatedWords } from './translated-words.ts';
import type { Translation } from './translation.ts';
import {
  checkClaims,
  describeClaim,
  describeSkippedSentence,
  mayProtectAnything,
  needsAccount,
} from './untested.ts';

export interface CoverageSource {
  readonly brief: Brief;
  /** The candidate's own messages. They are absent if Quorum can't see the conversation. */
  readonly messages?: readonly string[];
  /** True if the first message describes the whiteboard, whose boxes and arrows are not sentences. */
  readonly startsWithDrawing?: boolean;
  /** What is known of the translation that this one changes. */
  readonly previousWords?: TranslatedWords | undefined;
}

interface Coverage {
  /** Those on which a requirement may depend come first. */
  readonly untested: readonly UntestedSentence[];
  readonly remarks: readonly string[];
  /** These tell the translator what it could account for better. */
  readonly complaints: readonly string[];
}

const sortByRisk = (untested: readonly UntestedSentence[]) =>
  uniqBy(partition(untested, mayProtectAnything).flat(), ({ words }) => words);

/** @param quotes The quotes that were accepted for the design's decisions. */
export function checkCoverage(
  { untested: claims = [], remarks = [] }: Pick<Translation, 'untested' | 'remarks'>,
  quotes: readonly string[],
  { brief, messages, startsWithDrawing, previousWords }: CoverageSource,
): Coverage {
  if (!messages) {
    const worded = claims.filter(({ quote }) => quote.trim() !== '');
    const untested = worded.map((claim) => describeClaim(claim, [claim.quote], brief));
    return { untested: sortByRisk(untested), remarks: [], complaints: [] };
  }
  const sentences = messages.flatMap((message, index) =>
    splitSentences(message).map((text) => ({ text, message: index })),
  );
  const texts = sentences.map(({ text }) => text);
  const find = createQuoteFinder(texts);
  const pick = (indexes: readonly number[]) => indexes.map((i) => getElementOrThrow(texts, i));
  const findMessages = (indexes: readonly number[]) =>
    new Set(indexes.map((i) => getElementOrThrow(sentences, i).message));

  const { admitted, complaints } = checkClaims(claims, texts, find, brief);
  const listed = admitted.flatMap(({ stated }) => stated);
  const quoted = quotes.flatMap(find);
  const remarked = remarks.flatMap(find);
  const quotedBefore = (previousWords?.sources ?? []).flatMap((one) => one.quotes.flatMap(find));
  const mentioned = [...quoted, ...listed];
  // The lines that a change leaves alone need no quotes, so only a message that is new to the design is checked.
  const checkedBefore = findMessages(quotedBefore);
  const used = findMessages(mentioned);
  // A sentence that was said twice is found only once, so these are compared by their words.
  const accounted = new Set(pick([...mentioned, ...remarked]).map(normalizeQuote));
  const skipped = sentences.flatMap(({ text, message }, i) => {
    const isChecked =
      used.has(message) &&
      !checkedBefore.has(message) &&
      needsAccount(text, startsWithDrawing === true && message === 0);
    return isChecked && !accounted.has(normalizeQuote(text)) ? i : [];
  });
  // Repeating an earlier quote doesn't mean that the line now does what it says.
  const settled = new Set([...listed, ...remarked, ...quoted.filter((i) => !quotedBefore.includes(i))]);
  const kept = (previousWords?.untested ?? []).filter(
    ({ words }) => !find(words).some((i) => settled.has(i)),
  );

  return {
    untested: sortByRisk([
      ...admitted.map(({ sentence }) => sentence),
      ...kept,
      ...pick(skipped).map(describeSkippedSentence),
    ]),
    remarks: uniq(pick(remarked.filter((i) => !mentioned.includes(i)))),
    complaints: [
      ...complaints,
      ...(skipped.length > 0
        ? [
            `Write down and quote each of these sentences, or list it in \`untested\` or \`remarks\`: ${JSON.stringify(pick(skipped))}.`,
          ]
        : []),
    ],
  };
}
