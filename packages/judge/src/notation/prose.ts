/** Tells a sentence from a slip in the notation. It only rewords errors, so a wrong guess never refuses a design. */
import { uniqBy } from 'es-toolkit';
import type { Mistake, NotationError } from './syntax.ts';
import type { NotationSyntaxError } from './token-reader.ts';
import { COMMENT } from './tokens.ts';

const PROSE_MESSAGE =
  'The judge reads notation, such as `table users in postgres, key (id)`, and not sentences. To keep a sentence as a comment, start its line with `#`.';

const MIN_WORDS = 3;
/** Names, comparisons, arrows, keys and queries show an attempt at the notation, whose own error helps more. */
const CODE =
  /[\s(]:\w|[=→]|->|\b(?:key|index|values) ?\(|;$|^select [\w, *]{1,200} from \w+ where |^(?:on|every|if|for) .*:$/i;
/** Neither the notation nor SQL has these words, or ends a line in this way. */
const ENGLISH =
  /\b(?:the|an|we|i|my|our|it|its|are|will|would|should|uses?)[ '’]|\ba (?!time|in|from|where|and|or)[a-z]{3}|[\w)][.?!]$/i;

function isSentence(source: string, { kind, unexpected }: NotationSyntaxError): boolean {
  const text = source.replace(COMMENT, '').trim();
  const wordCount = text.split(' ').filter((word) => /\p{L}/u.test(word)).length;
  if (wordCount < MIN_WORDS) return false;
  const hasUnknownStart = kind === 'bare' && unexpected?.position === 0;
  // A sentence may quote a key or a formula.
  if (CODE.test(text)) return hasUnknownStart && /\w\.$/.test(text);
  return ENGLISH.test(text) || (hasUnknownStart && wordCount > MIN_WORDS);
}

/** Replaces the mistakes on all the lines that are sentences with one, on the first of them. */
export function explainProse(
  text: string,
  errors: readonly NotationSyntaxError[],
  mistakes: readonly Mistake[],
): Mistake[] {
  const sources = text.split(/\r\n?|\n/);
  const lines = new Set(
    uniqBy(errors, ({ line }) => line).flatMap((one) =>
      isSentence(sources[one.line - 1] ?? '', one) ? one.line : [],
    ),
  );
  const first = mistakes.find(({ line }) => lines.has(line));
  return mistakes.flatMap((one) =>
    one === first ? { line: one.line, message: PROSE_MESSAGE } : lines.has(one.line) ? [] : one,
  );
}

/** Whether these errors come from a design that is written, at least in part, in sentences. */
export const hasProse = (errors: readonly NotationError[]): boolean =>
  errors.some(({ message }) => message === PROSE_MESSAGE);
