/** What a verdict on a confirmed translation means for the words that it was written from. */
import type { DesignMistake, Verdict } from '@quorum/judge/verdict';
import { compact, intersection, maxBy } from 'es-toolkit';
import { normalizeQuote } from '../../../lib/quotes.ts';
import type { DesignSubmission, QuotedDecision, TranslationReview, UntestedSentence } from '../api.ts';
import { listBlamedLines } from './blame.ts';
import { LOAD_REQUIREMENT, mayProtect, mayProtectAnything } from './untested.ts';

/** What a translation passes on to its submission, and to each later version of the design. */
export type TranslatedWords = Partial<Omit<NonNullable<DesignSubmission['translation']>, 'blamedWords'>>;

export const getTranslatedWords = (review: TranslationReview | undefined): TranslatedWords =>
  review?.kind === 'readback' ? { untested: review.untested, sources: review.sources } : {};

/** Names each line by its text and the line that starts its flow, because line numbers change with every repair. */
export function listStatementKeys(designText: string): string[] {
  let header = '';
  return designText.split(/\r\n?|\n/).map((line) => {
    if (/^[^\s)#]/.test(line)) header = line.trim();
    return `${header}\n${line.trim()}`;
  });
}

/** A flow has up to three decisions, which all cover its lines. Any other mistake is in the flow's `order`. */
const TOPIC_OF_MISTAKE: Partial<Record<DesignMistake, string>> = {
  race: 'atomicity',
  'repeated-request': 'retry',
  'repeated-message': 'retry',
  'stale-read': 'consistency',
};

/** Shorter words are mostly grammar, and a prefix matches the forms of a verb. */
const listStems = (text: string): string[] => normalizeQuote(text).match(/(?<!\S)\S{4}/g) ?? [];

/** Returns the quote for the likeliest line that a rejection blames, if any of those lines has one. */
function findBlamedQuote(verdict: Verdict, designText: string, sources: readonly QuotedDecision[]) {
  const step = verdict.counterexample.find(({ cause }) => cause);
  if (verdict.verdict !== 'rejected' || !step) return undefined;
  const keys = listStatementKeys(designText);
  const topic = (verdict.mistake && TOPIC_OF_MISTAKE[verdict.mistake]) ?? 'order';
  for (const line of listBlamedLines(verdict)) {
    const key = keys[line - 1] ?? '';
    const decisions = sources.filter(({ statements }) => statements.includes(key));
    const onTopic = decisions.filter(({ id }) => id.split('.').at(-1) === topic);
    const stems = listStems(`${key} ${step.cause}`);
    const quote = maxBy(
      (onTopic.length > 0 ? onTopic : decisions).flatMap(({ quotes }) => quotes),
      (one) => intersection(listStems(one), stems).length,
    );
    if (quote) return quote;
  }
  return undefined;
}

export const describeTranslation = (
  { untested = [], sources = [] }: TranslatedWords,
  { text, verdict }: Pick<DesignSubmission, 'text' | 'verdict'>,
): NonNullable<DesignSubmission['translation']> => ({
  untested,
  blamedWords: compact([findBlamedQuote(verdict, text, sources)]),
  sources,
});

/** Lists the untested sentences with which the verdict might have been different. */
export function listDoubts(verdict: Verdict, untested: readonly UntestedSentence[] = []): UntestedSentence[] {
  if (verdict.verdict === 'not-judged') return [];
  if (verdict.verdict === 'accepted') return untested.filter(mayProtectAnything);
  const isAboutLoad = verdict.test !== 'Races' && verdict.test !== 'Paths';
  const requirement = isAboutLoad ? LOAD_REQUIREMENT : verdict.requirement;
  return untested.filter(({ protects }) => mayProtect(protects, requirement));
}

/** Says what untested sentences mean for a verdict, unless they can't have changed it. */
export function formatVerdictDoubt(
  verdict: Verdict,
  untested: readonly UntestedSentence[] | undefined,
): string | undefined {
  if (listDoubts(verdict, untested).length === 0) return undefined;
  return verdict.verdict === 'accepted'
    ? 'A requirement may depend on what wasn’t tested, so your design as you described it could still fail.'
    : 'What wasn’t tested may prevent this failure.';
}

export const PARTLY_TESTED_TITLE = 'Accepted, but not all of it was tested';

/** Checks whether a verdict needs `PARTLY_TESTED_TITLE`. */
export const isPartlyTested = (verdict: Verdict, untested: readonly UntestedSentence[] = []): boolean =>
  verdict.verdict === 'accepted' && untested.length > 0;
