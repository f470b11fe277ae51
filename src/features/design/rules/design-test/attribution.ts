/**
 * Works out which lines of a translation the member stated, and which of their sentences it doesn't test. The translator
 * is believed only where it admits something: a line without a quote that is found counts as assumed, and a sentence that
 * it doesn't mention counts as untested. This runs in a worker, and runs none of the judge's tests.
 */
import {
  type Brief,
  type FlowDesign,
  isTableStatement,
  listStatements,
  type NotationError,
  readFlowDesign,
} from '@quorum/judge/notation';
import { createReadback, listDecisions, summarizeDesign } from '@quorum/judge/readback';
import { getElementOrThrow } from '@quorum/util';
import { groupBy, uniq } from 'es-toolkit';
import { countWords } from '../../../../content/questions/index.ts';
import { createQuoteFinder, normalizeQuote, type QuoteFinder } from '../../../../lib/quotes.ts';
import type { Assumption, DesignReadback, UntestedSentence } from '../../api.ts';
import { isDeferral } from '../translation.ts';
import {
  checkClaims,
  describeSkippedSentence,
  formatQuotedWords,
  isHeading,
  needsAccount,
  resolveRequirements,
} from '../untested.ts';
import type { SourcedTranslation } from './replies.ts';
import type { Sentence } from './words.ts';

/** Fewer words are found in almost any notes. */
const MIN_QUOTE_WORDS = 2;

/** One sentence can state this many reads, writes and calls, or more if it has the words for them. */
const MIN_STEPS_PER_SENTENCE = 5;
const WORDS_PER_STEP = 3;

export interface AttributionInput {
  readonly brief: Brief;
  readonly sentences: readonly Sentence[];
  readonly baseDesign?: string | undefined;
  readonly translation: SourcedTranslation;
}

/** Where a line of the design comes from. A line that only starts an operation or replies may have no source. */
export interface LineSource {
  readonly line: number;
  /** The member's words that state it. */
  readonly words?: string;
  /** The part of them that the translator quoted. */
  readonly quote?: string;
  /** An index into `assumptions`. */
  readonly assumption?: number;
  /** The line without its assumed clause, if the member stated the rest. */
  readonly asSaid?: string;
  /** An index into `untested`, if the line does something other than its words say. */
  readonly alteration?: number;
}

export interface WrittenDesign {
  readonly text: string;
  readonly sources: readonly LineSource[];
  readonly assumptions: readonly Assumption[];
  readonly untested: readonly UntestedSentence[];
  /** The sentences that the translator says need no line. */
  readonly remarks: readonly string[];
  readonly readback: DesignReadback;
}

export type Attribution =
  | { readonly text: string; readonly errors: readonly NotationError[]; readonly written?: undefined }
  /** `complaints` tell the translator what it could account for better. */
  | { readonly written: WrittenDesign; readonly complaints: readonly string[] };

/** Lists the lines that decide something, and so must be stated or assumed. */
const listDecidingLines = (design: FlowDesign): number[] =>
  uniq(
    [
      ...design.tables,
      ...design.caches,
      ...design.flows.filter(({ trigger }) => trigger.kind !== 'operation'),
      ...listStatements(design).filter(
        ({ verb }) => !['return', 'commit', 'rollback', 'compute'].includes(verb),
      ),
    ].map(({ line }) => line),
  );

const listStepLines = (design: FlowDesign): number[] =>
  listStatements(design)
    .filter((one) => isTableStatement(one) || one.verb === 'call' || one.verb === 'send')
    .map(({ line }) => line);

interface QuotedLine {
  readonly line: number;
  readonly code: string;
  readonly quote: string;
  readonly assumption: number | undefined;
  readonly asSaid: string | undefined;
  /** The indexes of the sentences that state it. */
  readonly stated: readonly number[];
}

/** Finds the sentences of each line's quote, and says why any quote doesn't count. */
function checkQuotes(
  lines: readonly Omit<QuotedLine, 'stated'>[],
  texts: readonly string[],
  find: QuoteFinder,
  stepLines: readonly number[],
): { lines: QuotedLine[]; complaints: string[] } {
  const found = lines.map((one) => ({ ...one, stated: find(one.quote) }));
  const steps = found.filter(({ line, assumption }) => stepLines.includes(line) && assumption === undefined);
  const isOverused = (index: number) =>
    steps.filter(({ stated }) => stated.length === 1 && stated[0] === index).length >
    Math.max(MIN_STEPS_PER_SENTENCE, countWords(getElementOrThrow(texts, index)) / WORDS_PER_STEP);
  const findRefusal = ({ quote, stated }: QuotedLine) => {
    if (stated.length === 0) return 'is not in the candidate’s words';
    if (
      normalizeQuote(quote).split(' ').length < MIN_QUOTE_WORDS &&
      !stated.some((i) => isHeading(getElementOrThrow(texts, i)))
    )
      return 'is too short';
    if (isDeferral(quote)) return 'leaves the decision to someone else';
    return stated.every(isOverused)
      ? 'is from a sentence that is too short to state so many steps'
      : undefined;
  };
  const checked = found.map((one) => ({ one, refusal: one.quote === '' ? undefined : findRefusal(one) }));
  return {
    lines: checked.map(({ one, refusal }) => (refusal ? { ...one, stated: [] } : one)),
    complaints: uniq(
      checked.flatMap(({ one, refusal }) => (refusal ? `The quote "${one.quote}" ${refusal}.` : [])),
    ),
  };
}

/** Words the lines that have neither a quote nor an assumption, as one assumption for each flow and one for the data. */
function describeUnsourcedLines(design: FlowDesign, { sections }: DesignReadback, lines: readonly number[]) {
  const decisions = listDecisions(design);
  const sentences = sections.filter(({ kind }) => kind !== 'notes').flatMap((section) => section.sentences);
  const findQuestion = (line: number) =>
    decisions.find((one) => one.lines.includes(line))?.question ?? 'What else does your design do?';
  return Object.entries(groupBy(lines, findQuestion)).map(([question, group]) => {
    const text = sentences.flatMap((one) => (group.includes(one.line) ? one.text : [])).join(' ');
    const assumption: Assumption = {
      text: text || 'The design has this background work.',
      question,
      protects: 'unknown',
    };
    return { lines: group, assumption };
  });
}

export function attributeTranslation({
  brief,
  sentences,
  baseDesign,
  translation,
}: AttributionInput): Attribution {
  const entries = translation.lines
    .flatMap(({ code, quote, assumption, asSaid }) =>
      code.split(/\r\n?|\n/).map((one) => ({
        code: one,
        quote: quote?.trim() ?? '',
        assumption: assumption ? assumption - 1 : undefined,
        asSaid: asSaid && one === code && !/[\r\n]/.test(asSaid) ? asSaid.trim() : undefined,
      })),
    )
    .map((entry, i) => ({ ...entry, line: i + 1 }));
  const text = entries.map(({ code }) => code).join('\n');
  const { design, errors } = readFlowDesign(brief, text);
  if (errors.length > 0) return { text, errors };

  const texts = sentences.map((one) => one.text);
  const pick = (indexes: readonly number[]) => indexes.map((i) => getElementOrThrow(texts, i));
  const find = createQuoteFinder(texts);
  const { lines, complaints } = checkQuotes(entries, texts, find, listStepLines(design));
  const { admitted, complaints: misquotes } = checkClaims(translation.untested, texts, find, brief);
  const mentioned = new Set([...lines, ...admitted].flatMap(({ stated }) => stated));
  const others = sentences.flatMap(({ text, source }, i) =>
    !mentioned.has(i) && needsAccount(text, source === 'drawing') ? i : [],
  );
  const skipped = others.filter((i) => !translation.remarks.includes(i + 1));

  const baseLines = new Set(baseDesign?.split('\n').map((line) => line.trim()));
  const sources = lines.map(({ line, code, quote, assumption, asSaid, stated }) => {
    const isCopied = code.trim() !== '' && baseLines.has(code.trim());
    const words =
      stated.length > 0 ? formatQuotedWords(pick(stated), quote) : isCopied ? code.trim() : undefined;
    const isKnown = assumption !== undefined && assumption in translation.assumptions;
    const alteration = admitted.findIndex(
      (one) => one.sentence.kind === 'altered' && one.stated.some((i) => stated.includes(i)),
    );
    return {
      line,
      // A line that cites an assumption which isn't listed is still not the member's.
      ...(words !== undefined &&
        (isKnown || assumption === undefined) && { words, quote: stated.length > 0 ? quote : words }),
      ...(isKnown && { assumption }),
      ...(isKnown && words !== undefined && asSaid && { asSaid }),
      ...(alteration >= 0 && { alteration }),
    };
  });
  const readback = { summary: summarizeDesign(brief, design), sections: createReadback(brief, design) };
  const deciding = listDecidingLines(design);
  const unsourced = describeUnsourcedLines(
    design,
    readback,
    lines.flatMap(({ line, quote }, i) => {
      const { words, assumption } = getElementOrThrow(sources, i);
      return words === undefined && assumption === undefined && (quote !== '' || deciding.includes(line))
        ? line
        : [];
    }),
  );

  return {
    written: {
      text,
      sources: sources.flatMap((source): LineSource | [] => {
        const index = unsourced.findIndex((one) => one.lines.includes(source.line));
        if (index >= 0) return { line: source.line, assumption: translation.assumptions.length + index };
        return source.words === undefined && source.assumption === undefined ? [] : source;
      }),
      assumptions: [
        ...translation.assumptions.map((one) => ({
          ...one,
          protects: resolveRequirements(one.protects, brief),
        })),
        ...unsourced.map(({ assumption }) => assumption),
      ],
      untested: [...admitted.map(({ sentence }) => sentence), ...pick(skipped).map(describeSkippedSentence)],
      remarks: pick(others.filter((i) => !skipped.includes(i))),
      readback,
    },
    complaints: [
      ...complaints,
      ...misquotes,
      ...(skipped.length > 0
        ? [`Account for these sentences: ${skipped.map((i) => i + 1).join(', ')}.`]
        : []),
    ],
  };
}
