import { formatDesignDuration, formatTruncatedInlineCode } from '@quorum/util';
import type { ComponentKind } from '../model/kind.ts';
import { isValidSettingPhrase } from './phrases.ts';

/** Longer text is not matched against the patterns, which bounds the time that they can take. */
const MAX_PHRASE_LENGTH = 100;

interface RewrittenPhrase {
  /** The settings that the phrase stands for. It is empty if the phrase is only a note. */
  readonly phrases: readonly string[];
  /** A sentence that tells the user how the phrase was interpreted. */
  readonly assumption?: string;
}

/** Applies a kind's rewrites to a phrase. Returns `undefined` if none of them yields valid settings. */
export function rewriteSettingPhrase(
  { rewrites = [], settings }: Pick<ComponentKind, 'rewrites' | 'settings'>,
  phrase: string,
): RewrittenPhrase | undefined {
  const text = phrase.trim().replace(/\s+/g, ' ');
  if (text.length > MAX_PHRASE_LENGTH) return undefined;
  for (const rewrite of rewrites) {
    const match = rewrite.pattern.exec(text);
    const phrases = match && rewrite.toPhrases(match);
    if (!phrases?.every((one) => isValidSettingPhrase(settings, one))) continue;
    const assumption = rewrite.assumption && `${formatTruncatedInlineCode(text)} ${rewrite.assumption}.`;
    return { phrases, assumption };
  }
  return undefined;
}

const PERCENTILE = /^(median|p99) (\d+(?:\.\d+)?) ?(ms|s)$/;
/** The 99th percentile of the standard normal distribution. */
const P99_Z_SCORE = 2.3263;

/**
 * Replaces the two percentiles with the lognormal distribution that has them.
 *
 * @returns The new phrases and a sentence for the author, or `undefined` unless both percentiles are stated and
 *   the p99 is at least the median.
 */
export function fitProcessingTimeToPercentiles(
  componentName: string,
  phrases: readonly string[],
): { readonly phrases: readonly string[]; readonly assumption: string } | undefined {
  const percentiles = phrases.flatMap((phrase) => {
    const [, name, amount, unit] = PERCENTILE.exec(phrase.toLowerCase()) ?? [];
    return name === undefined ? [] : [{ phrase, name, ms: Number(amount) * (unit === 's' ? 1000 : 1) }];
  });
  const median = percentiles.find(({ name }) => name === 'median');
  const p99 = percentiles.find(({ name }) => name === 'p99');
  if (median === undefined || p99 === undefined || median.ms === 0 || p99.ms < median.ms) return undefined;
  const mu = Math.log(median.ms);
  const sigma = (Math.log(p99.ms) - mu) / P99_Z_SCORE;
  return {
    phrases: [
      ...phrases.filter((phrase) => phrase !== median.phrase && phrase !== p99.phrase),
      `lognormal:${Number(mu.toFixed(4))}:${Number(sigma.toFixed(4))}`,
    ],
    assumption: `The processing time of \`${componentName}\` is assumed to be lognormal, with a median of ${formatDesignDuration(median.ms)} and a p99 of ${formatDesignDuration(p99.ms)}.`,
  };
}
