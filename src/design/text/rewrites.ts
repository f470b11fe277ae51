import type { ComponentKind } from '../model/kind.ts';
import { isValidSettingPhrase } from './phrases.ts';
import { formatTruncatedInlineCode } from './remark.ts';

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
