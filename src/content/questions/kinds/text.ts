/**
 * A free-text question lists its points like this:
 *
 *     - must: | - should: | - trap: …  (also: related term; another)
 *     - heard: a way to phrase the point above; another way
 *     - follow-up: a question about that point
 */

import {
  capitalize,
  escapeMarkdown,
  getElementOrThrow,
  requireDefined,
  stripMarkdown,
  truncateAtWord,
} from '@quorum/util';
import { ContentFileError, type NonEmptyListItems } from '../../body.ts';
import { extractKeywordsNotInPrompt } from '../concepts.ts';
import { CORRECT_SCORE, INCORRECT_SCORE, type QuestionBase, type WrittenQuestionHandler } from '../kind.ts';
import { createRubricPhraseMatcher, type RubricPhraseMatcher } from '../matching/index.ts';
import { parsePhrasePattern } from '../matching/wording.ts';

export interface FreeTextQuestion extends QuestionBase {
  readonly kind: 'text';
  readonly points: readonly ExpectedPoint[];
}

interface ExpectedPoint {
  readonly weight: 'must' | 'should' | 'trap';
  readonly text: string;
  /** Related terms, which are used only for hints. */
  readonly relatedTerms: readonly string[];
  /** The phrasings by which the point is recognized in an answer. */
  readonly phrasings: readonly string[];
  /** What an interviewer would ask next about this point. */
  readonly followUp?: string;
}

/** A free-text answer and the points that were marked as covered. The grade depends only on the marks. */
export interface FreeTextAnswer {
  readonly kind: 'text';
  readonly text: string;
  readonly covered: readonly number[];
}

/** A Discord form accepts this many characters. Slack's forms stop at 3,000. */
const MAX_ANSWER_LENGTH = 4000;

const WEIGHT_LABELS: Record<ExpectedPoint['weight'], string> = {
  must: 'Required',
  should: 'Bonus',
  trap: 'Pitfall',
};

export const freeTextQuestionHandler: WrittenQuestionHandler<FreeTextQuestion, FreeTextAnswer> = {
  linePattern: /^[-*]\s+(must|should|trap|heard|follow-up):\s*/i,
  exampleLine: '- must: a point the answer has to cover',
  isSelfExplanatory: true,
  parse(items, file) {
    const points = parsePoints(items, file);
    const musts = points.filter((p) => p.weight === 'must').length;
    if (musts < 2)
      throw new ContentFileError(
        file,
        items[0].lineNumber,
        `a text question needs at least 2 \`- must:\` points; found ${musts}`,
      );
    return { points };
  },
  getParts: ({ points }) => points.map((point) => point.text),
  hasLetters: false,
  thinkingSecondsPerLevel: undefined,
  getHint({ points, prompt }) {
    const musts = points.filter((p) => p.weight === 'must');
    const keyWords = [...extractKeywordsNotInPrompt(getElementOrThrow(musts, 0), prompt).values()].slice(
      0,
      3,
    );
    const about =
      keyWords.length > 0 ? ` Keywords for one of them: ${keyWords.map((w) => `*${w}*`).join(', ')}.` : '';
    return { text: `A complete answer covers **${musts.length}** key points.${about}` };
  },
  getFormField: () => ({
    kind: 'paragraph',
    name: 'words',
    label: 'Your answer',
    hint: 'Explain your reasoning as you would in an interview. This is private unless you share it.',
    required: true,
    maxLength: MAX_ANSWER_LENGTH,
  }),
  parseInput(_question, input) {
    const answerText = input.trim();
    if (answerText.length > MAX_ANSWER_LENGTH)
      return `An answer can have up to ${MAX_ANSWER_LENGTH.toLocaleString('en-US')} characters, but yours has ${answerText.length}. Please shorten it.`;
    return answerText === ''
      ? 'Write your answer in a few sentences.'
      : { kind: 'text', text: answerText, covered: [] };
  },
  /**
   * An answer is right if it covers every `must` and no trap, and partially right if it covers half of the
   * `must` points. A trap only prevents full marks.
   */
  score({ points }, { covered }) {
    const countPoints = (weight: string, shouldCountAll: boolean) =>
      points.filter((p, i) => p.weight === weight && (shouldCountAll || covered.includes(i))).length;
    const coveredFraction = countPoints('must', false) / countPoints('must', true);
    if (coveredFraction === 1 && countPoints('trap', false) === 0) return CORRECT_SCORE;
    if (coveredFraction >= 0.5) return { outcome: 'partial', score: Math.min(coveredFraction, 0.99) };
    return { outcome: 'wrong', score: coveredFraction };
  },
  remapParts: (_question, answer, mapPart) => ({
    ...answer,
    covered: answer.covered.map(mapPart).filter((part) => part !== undefined),
  }),
  formatSolution: ({ points }) => ({
    right: points.filter((p) => p.weight !== 'trap').map((p) => `• ${WEIGHT_LABELS[p.weight]}: ${p.text}`),
    wrong: points.filter((p) => p.weight === 'trap').map((p) => `✗ ${WEIGHT_LABELS.trap}: ${p.text}`),
  }),
  getFeedback: ({ points }, answer) =>
    points.map(({ weight, text }, i) => {
      const isCovered = answer?.covered.includes(i);
      const sign =
        isCovered === undefined ? '•' : weight === 'trap' ? (isCovered ? '✗' : '•') : isCovered ? '✓' : '○';
      return { text: `${sign} ${WEIGHT_LABELS[weight]}: ${text}`, isEssential: true };
    }),
  formatFlashcardBack: ({ points }) => points.map((point) => `${WEIGHT_LABELS[point.weight]}: ${point.text}`),
  manualGrading: {
    matchPoints(question, answerText) {
      const { matchPoint, read } = getMatcher(question);
      const message = read(answerText);
      const verdicts = question.points.map((_, part) => matchPoint(part, [message]));
      const nextFollowUpIndex = question.points.findIndex(
        ({ weight, followUp }, part) =>
          weight !== 'trap' && followUp !== undefined && !getElementOrThrow(verdicts, part).isMatch,
      );
      return {
        parts: question.points.map(({ weight, text }, part) => {
          const verdict = getElementOrThrow(verdicts, part);
          const quotedText = verdict.isMatch
            ? answerText.slice(verdict.quote.from, verdict.quote.to)
            : undefined;
          const mark =
            quotedText === undefined
              ? ''
              : `\nYou wrote: *${escapeMarkdown(truncateAtWord(quotedText.replace(/\s+/g, ' '), MAX_QUOTE_LENGTH))}*`;
          return `**${part + 1}** ${WEIGHT_LABELS[weight]}: ${text}${mark}`;
        }),
        ...(nextFollowUpIndex >= 0 && { nextFollowUpIndex }),
      };
    },
    getFollowUp: ({ points }, part) => points[part]?.followUp,
    formatLabel({ points }, part) {
      const { weight, text } = getElementOrThrow(points, part);
      return `${part + 1} ${weight === 'trap' ? 'Made this mistake' : WEIGHT_LABELS[weight]}: ${stripMarkdown(text)}`;
    },
    createAnswer: (text, covered) => ({ kind: 'text', text, covered }),
    getText: ({ text }) => text,
    /** Follow-ups on missed points come first. */
    listFollowUps({ points }, { covered }) {
      const collectFollowUps = (isMissed: boolean) =>
        points.flatMap(({ followUp }, i) =>
          followUp !== undefined && covered.includes(i) !== isMissed ? [followUp] : [],
        );
      return [...collectFollowUps(true), ...collectFollowUps(false)];
    },
  },
};

/** Whether an answer to a deep dive made all of the `must` points and at least half of all the points. */
export const hasMadeEnoughPoints = <Point extends { readonly weight: string }>(
  points: readonly Point[],
  isMade: (point: Point, index: number) => boolean,
): boolean =>
  points.every((point, i) => point.weight !== 'must' || isMade(point, i)) &&
  2 * points.filter(isMade).length >= points.length;

/** An interview's deep dive is free text with its own pass rule and no keyword matching. */
export const deepDiveQuestionHandler: typeof freeTextQuestionHandler = {
  ...freeTextQuestionHandler,
  getHint: ({ deepDive }) => ({ text: deepDive?.hint ?? 'Start with what could go wrong.' }),
  score: ({ points }, { covered }) =>
    hasMadeEnoughPoints(points, (_, i) => covered.includes(i)) ? CORRECT_SCORE : INCORRECT_SCORE,
  getFeedback: ({ points }, answer) =>
    points.map(({ weight, text }, i) => ({
      text: answer?.covered.includes(i) ? `✓ ${text}` : `○ ${weight === 'must' ? 'Required: ' : ''}${text}`,
      isEssential: true,
    })),
  manualGrading: {
    ...requireDefined(freeTextQuestionHandler.manualGrading, 'the grading of free text'),
    matchPoints: ({ points }) => ({ parts: points.map(({ text }, i) => `**${i + 1}** ${text}`) }),
    formatLabel: ({ points }, part) =>
      `${part + 1}. ${capitalize(getElementOrThrow(points, part).relatedTerms.join(', '))}`,
  },
};

const MAX_QUOTE_LENGTH = 160;

const matcherCache = new WeakMap<FreeTextQuestion, RubricPhraseMatcher>();

function getMatcher(question: FreeTextQuestion): RubricPhraseMatcher {
  let matcher = matcherCache.get(question);
  if (matcher === undefined) {
    matcher = createRubricPhraseMatcher(
      question.points.map(({ phrasings }) => phrasings),
      question.prompt,
    );
    matcherCache.set(question, matcher);
  }
  return matcher;
}

function parsePoints(items: NonEmptyListItems, file: string): ExpectedPoint[] {
  const points: ExpectedPoint[] = [];
  for (const { marker, text, lineNumber } of items) {
    if (text === '') throw new ContentFileError(file, lineNumber, `\`- ${marker}:\` is empty`);
    if (marker === 'follow-up' || marker === 'heard') {
      const last = points.pop();
      if (last === undefined || (marker === 'follow-up' && last.followUp !== undefined))
        throw new ContentFileError(
          file,
          lineNumber,
          `\`- ${marker}:\` must follow a rubric point, and each point can have only one follow-up`,
        );
      if (marker === 'follow-up') points.push({ ...last, followUp: text });
      else
        points.push({ ...last, phrasings: [...last.phrasings, ...parsePhrasings(text, file, lineNumber)] });
      continue;
    }
    const also = /\(also:([^)]*(?:\([^)]*\)[^)]*)*)\)\s*$/i.exec(text);
    points.push({
      weight: marker as ExpectedPoint['weight'],
      text: (also ? text.slice(0, also.index) : text).trim(),
      relatedTerms: splitOnSemicolons(also?.[1] ?? ''),
      phrasings: [],
    });
  }
  return points;
}

function parsePhrasings(text: string, file: string, line: number): string[] {
  const phrases = splitOnSemicolons(text);
  const empty = phrases.find((phrase) => parsePhrasePattern(phrase).slots.length === 0);
  if (empty !== undefined)
    throw new ContentFileError(file, line, `the \`- heard:\` phrase \`${empty}\` has no searchable words`);
  return phrases;
}

const splitOnSemicolons = (text: string): string[] =>
  text
    .split(';')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '');
