/**
 * Decides whether a translation is read back or leads to questions. It runs in a worker, and runs none of the judge's
 * tests. Code can tell that a quote was said, but not that it means what was written, so the candidate confirms that.
 *
 * Decisions need quotes because the same description can be written as a rejected design or an accepted one.
 */
import { extractDesign, readFlowDesign } from '@quorum/judge/notation';
import {
  askAboutRetry,
  createReadback,
  type DesignDecision,
  listDecisions,
  listOmissions,
  summarizeDesign,
} from '@quorum/judge/readback';
import { formatNotationErrors } from '@quorum/judge/report';
import { InvalidInputError } from '@quorum/util';
import { groupBy, uniq } from 'es-toolkit';
import { normalizeQuote } from '../../../lib/quotes.ts';
import type { QuotedDecision, TranslationReview } from '../api.ts';
import { listStatementKeys } from './translated-words.ts';
import {
  isDeferral,
  MAX_DECISIONS_PER_QUOTE,
  MAX_QUOTE_LENGTH,
  MIN_QUOTE_WORDS,
  type Translation,
} from './translation.ts';
import { type CoverageSource, checkCoverage } from './translation-coverage.ts';

/** What a translation is checked against. */
export interface TranslationSource extends CoverageSource {
  /** The design that the candidate last typed or confirmed. What it already decides needs no quote. */
  readonly previousDesign?: string;
  /** How many of the messages led to that design, if it has been judged. A change must quote a later one. */
  readonly judgedMessageCount?: number;
  /** The text of the readback that is being corrected. The summary has only what differs from it, but it settles nothing. */
  readonly shownDesign?: string;
}

export interface ReviewedTranslation {
  readonly design: string;
  readonly review: TranslationReview;
  /** Tells the translator which quotes are missing or were refused, or for a readback, which sentences it passed over. */
  readonly notes: readonly string[];
  /** True if the translator may be able to do better without asking the candidate. */
  readonly canImprove: boolean;
}

/** A question about a flow that the candidate never mentioned would give the translator's guess away. */
const BACKGROUND_QUESTION =
  'Does your design do anything else? If so, what starts it, and what are its steps?';
const CHANGE_QUESTION = 'What exactly do you change in your design?';

/** The outer spaces make words match whole. */
const normalize = (text: string): string => ` ${normalizeQuote(text)} `;

/** @throws InvalidInputError if the design's text has mistakes, which are the translator's to fix. */
export function reviewTranslation({
  design: source,
  quotes = [],
  untested,
  remarks,
  ...known
}: Translation & TranslationSource): ReviewedTranslation {
  const { brief, messages, judgedMessageCount, previousDesign, shownDesign = previousDesign } = known;
  const text = extractDesign(source);
  const { design, errors } = readFlowDesign(brief, text);
  if (errors.length > 0 && text.trim() !== '')
    throw new InvalidInputError(
      `The notation has mistakes. Fix them without changing what the design does, and send it again.\n${formatNotationErrors(errors)}`,
    );
  const decisions = listDecisions(design);
  const checked = checkQuotes(quotes, decisions, known);
  const listQuotes = ({ id }: DesignDecision) =>
    checked.flatMap(({ decision, quote, refusal }) => (decision === id && !refusal ? quote : []));
  const changed = listChangedDecisions(decisions, text, known);
  const unsettled = changed.filter((one) => listQuotes(one).length === 0);
  const isUnmentioned = ({ isBackground, lines }: DesignDecision) =>
    isBackground && decisions.every((one) => one.lines[0] !== lines[0] || unsettled.includes(one));
  const retries = unsettled.filter((one) => one.id.endsWith('.retry') && !isUnmentioned(one));
  const questions = new Set([
    ...unsettled.map((one) => {
      if (isUnmentioned(one)) return BACKGROUND_QUESTION;
      return retries.includes(one)
        ? askAboutRetry(retries.flatMap(({ subject }) => subject ?? []))
        : one.question;
    }),
    ...listOmissions(design, brief.operations),
  ]);
  const refusals = checked.flatMap(({ decision, refusal }) =>
    refusal ? `The quote for ${decision} ${refusal}.` : [],
  );
  const ask = (asked: string[], notes: string[]): ReviewedTranslation => ({
    design: text,
    review: { kind: 'questions', questions: asked },
    notes: [...notes, ...refusals],
    canImprove: refusals.length > 0,
  });

  const laterMessages = judgedMessageCount === undefined ? undefined : messages?.slice(judgedMessageCount);
  const laterWords = laterMessages?.map(normalize).join('\n');
  // Words that described the rejected design can't also describe its repair.
  if (
    laterWords !== undefined &&
    changed.length > 0 &&
    !changed.flatMap(listQuotes).some((quote) => laterWords.includes(normalize(quote)))
  )
    return ask([CHANGE_QUESTION], ['A change needs a quote from after the last design.']);
  if (questions.size > 0)
    return ask(
      [...questions],
      unsettled.map(({ id }) => `${id} needs a quote.`),
    );
  const shown = shownDesign ? readFlowDesign(brief, shownDesign) : undefined;
  const { complaints, ...coverage } = checkCoverage(
    { untested, remarks },
    decisions.flatMap(listQuotes),
    known,
  );
  const keys = listStatementKeys(text);
  function toSource(decision: DesignDecision): QuotedDecision {
    const { id, lines } = decision;
    const earlier = changed.includes(decision)
      ? undefined
      : known.previousWords?.sources?.find((one) => one.id === id);
    return {
      id,
      quotes: uniq([...listQuotes(decision), ...(earlier?.quotes ?? [])]),
      statements: lines.flatMap((line) => keys[line - 1] ?? []),
    };
  }
  return {
    design: text,
    review: {
      kind: 'readback',
      summary: summarizeDesign(brief, design, shown?.errors.length === 0 ? shown.design : undefined),
      sections: createReadback(brief, design),
      decisions: Object.values(groupBy(changed, (one) => JSON.stringify(listQuotes(one)))).map((group) => ({
        question: group.map(({ question }) => question).join(' '),
        quotes: uniq(group.flatMap(listQuotes)),
      })),
      areQuotesVerified: messages !== undefined,
      ...coverage,
      sources: decisions.map(toSource),
    },
    notes: complaints,
    canImprove: complaints.length > 0,
  };
}

function listChangedDecisions(
  decisions: readonly DesignDecision[],
  text: string,
  { brief, previousDesign }: TranslationSource,
) {
  if (previousDesign === undefined) return decisions;
  const { design, errors } = readFlowDesign(brief, previousDesign);
  const identify = (source: string) => {
    const sourceLines = source.split('\n');
    // A statement may continue on further lines, which are indented more deeply or close a parenthesis.
    const readStatement = (line: number) => {
      const end = sourceLines.findIndex((one, index) => index >= line && /^[^\s)]/.test(one));
      return sourceLines
        .slice(line - 1, end < 0 ? undefined : end)
        .join('\n')
        .trimEnd();
    };
    return ({ id, lines }: DesignDecision) => [id, ...lines.map(readStatement)].join('\n');
  };
  const settled = new Set(errors.length > 0 ? [] : listDecisions(design).map(identify(previousDesign)));
  const getKey = identify(text);
  return decisions.filter((one) => !settled.has(getKey(one)));
}

/** Gives each quote the reason that it doesn't count, if there is one. Quotes for other decisions are dropped. */
function checkQuotes(
  quotes: NonNullable<Translation['quotes']>,
  decisions: readonly DesignDecision[],
  { brief, messages }: TranslationSource,
) {
  const candidateWords = messages?.map(normalize).join('\n');
  const quorumWords = normalize(JSON.stringify([brief, decisions.map(({ question }) => question)]));
  const cited = quotes
    .filter(({ decision, quote }) => quote.trim() !== '' && decisions.some(({ id }) => id === decision))
    .map(({ decision, quote }) => ({
      decision,
      quote: quote.replace(/\s+/g, ' ').trim(),
      words: normalize(quote),
    }));
  const findRefusal = (quote: string, words: string) => {
    if (words.trim().split(' ').length < MIN_QUOTE_WORDS) return `has fewer than ${MIN_QUOTE_WORDS} words`;
    if (quote.length > MAX_QUOTE_LENGTH) return `has more than ${MAX_QUOTE_LENGTH} characters`;
    if (isDeferral(quote)) return 'leaves the decision to someone else';
    if (quorumWords.includes(words)) return 'repeats the brief or a question';
    if (candidateWords?.includes(words) === false) return 'is in none of the candidate’s recorded messages';
    // The stores and their consistency are often named in the middle of a flow's description, so those quotes may overlap any other.
    const supported = new Set(
      cited.flatMap((one) =>
        !['storage', 'consistency'].includes(one.decision) && one.words.includes(words) ? one.decision : [],
      ),
    );
    return supported.size > MAX_DECISIONS_PER_QUOTE
      ? `is used for more than ${MAX_DECISIONS_PER_QUOTE} decisions`
      : undefined;
  };
  return cited.map(({ decision, quote, words }) => ({ decision, quote, refusal: findRefusal(quote, words) }));
}
