/** Decides what a run shows about the member's design, as opposed to its translation, and words that one finding. */
import { type CauseKind, findBug } from '@quorum/judge/bugs';
import type { NotationError } from '@quorum/judge/notation';
import { findRaceAdvice } from '@quorum/judge/race-advice';
import type { Verdict } from '@quorum/judge/verdict';
import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { compact, uniqBy } from 'es-toolkit';
import type { Assumption, TestFinding, UntestedSentence } from '../../api.ts';
import { isRace, listBlamedLines } from '../blame.ts';
import { formatVerdictDoubt, listDoubts } from '../translated-words.ts';
import { LOAD_REQUIREMENT, mayProtect } from '../untested.ts';
import type { LineSource, WrittenDesign } from './attribution.ts';

/** A second sentence is quoted in full only if both then fit a phone's first screen. */
const MAX_QUOTED_LENGTH = 220;
const MAX_SHORT_QUOTE_LENGTH = 80;

export interface DesignRun {
  readonly written: WrittenDesign;
  readonly verdict: Verdict;
  /** The blamed lines fail in the same way without their assumed clauses, so those are not the cause. */
  readonly failsAsSaid?: boolean;
  /** The index of an assumption without which a design that has no race would have one. */
  readonly decisiveAssumption?: number;
}

/** What Weak spots needs of a run. It is stored apart, so that the page doesn't load every trace. */
export type TestOutcome =
  | {
      readonly kind: 'proved';
      readonly words: readonly string[];
      readonly requirement: string | null;
      readonly happened: string;
      readonly causeKind?: CauseKind;
    }
  /** No race was found. */
  | {
      readonly kind: 'passed';
      /** The requirements of each assumption. */
      readonly assumed: readonly UntestedSentence['protects'][];
      /** Those of each untested sentence, and of an assumption without which a run fails. */
      readonly unverified: readonly UntestedSentence['protects'][];
    };

/** Whether a run shows that the member's words keep a requirement, given what was assumed. */
export const keepsRequirement = (
  outcome: TestOutcome | null | undefined,
  requirement: string | null,
): boolean =>
  outcome?.kind === 'passed' && !outcome.unverified.some((protects) => mayProtect(protects, requirement));

/**
 * Lists the mistakes that are the translator's own, because the design can't run as it is written. A Paths failure with
 * a name, such as a transaction across shards, is a verdict on the design instead.
 */
export function listTranslatorMistakes(verdict: Verdict): readonly NotationError[] {
  const { test, causeKind, headline, counterexample, errors } = verdict;
  if (test !== 'Paths' || causeKind) return errors;
  return counterexample.map(({ line = 1, text }) => ({ line, column: 1, message: `${headline} ${text}` }));
}

export const listSourcesToBlame = ({ written, verdict }: DesignRun): LineSource[] =>
  listBlamedLines(verdict).flatMap((line) => written.sources.find((source) => source.line === line) ?? []);

/** Why a failing run proves nothing about what the member said. */
type Doubt = { readonly assumption: Assumption } | { readonly sentence: UntestedSentence } | 'no cause';

function findDoubt(run: DesignRun): Doubt | undefined {
  const { assumptions, untested } = run.written;
  const blamed = listSourcesToBlame(run);
  for (const { assumption, alteration } of blamed) {
    if (assumption !== undefined && !run.failsAsSaid)
      return { assumption: getElementOrThrow(assumptions, assumption) };
    if (alteration !== undefined) return { sentence: getElementOrThrow(untested, alteration) };
  }
  const sentence = untested.find(({ protects }) => mayProtect(protects, run.verdict.requirement));
  if (sentence) return { sentence };
  return blamed.length === 0 ? 'no cause' : undefined;
}

function listBlamedWords(run: DesignRun): string[] {
  const lines = run.written.text.split('\n');
  // A call that isn't the likeliest mistake is only where the harm is done.
  const stated = listSourcesToBlame(run).filter(
    ({ words, line }, i) => words && (i === 0 || !/^\s*call /.test(lines[line - 1] ?? '')),
  );
  const [first, second] = uniqBy(stated, ({ words }) => words);
  const fits = `${first?.words}${second?.words}`.length <= MAX_QUOTED_LENGTH;
  return compact([
    first?.words,
    fits ? second?.words : second?.quote && truncateAtWord(second.quote, MAX_SHORT_QUOTE_LENGTH),
  ]);
}

/** Unlike the headline, `happened` may leave the right answer to `expected`. */
function describeEnding({ summary, headline }: Verdict): string {
  if (!summary) return headline;
  const { happened, expected } = summary;
  return expected && !headline.includes(happened) ? `${happened} Expected: ${expected}` : happened;
}

function describeRun(verdict: Verdict): string {
  const { summary } = verdict;
  return compact([summary?.story, summary?.conditions, describeEnding(verdict)]).join(' ');
}

export const describeProvedRace = (verdict: Verdict, words: readonly string[]): TestOutcome => ({
  kind: 'proved',
  words,
  requirement: verdict.requirement,
  happened: describeRun(verdict),
  causeKind: verdict.causeKind,
});

export function getOutcome(run: DesignRun): TestOutcome | undefined {
  const { written, verdict } = run;
  if (verdict.passedTests.includes('Races')) {
    const decisive = written.assumptions.filter((_, i) => i === run.decisiveAssumption);
    return {
      kind: 'passed',
      assumed: written.assumptions.map(({ protects }) => protects),
      unverified: [...written.untested, ...decisive].map(({ protects }) => protects),
    };
  }
  return isRace(verdict) && !findDoubt(run) ? describeProvedRace(verdict, listBlamedWords(run)) : undefined;
}

const QUESTION_TITLE = 'A question for you';

function describeProof(run: DesignRun): TestFinding {
  const { verdict } = run;
  const bug = findBug(verdict);
  return {
    kind: 'proof',
    title: bug ? `Proved by a run: ${bug.name}` : 'Proved by a run',
    words: listBlamedWords(run),
    paragraphs: compact([
      findRaceAdvice(verdict.causeKind)?.mechanism,
      describeRun(verdict),
      verdict.requirement && `That breaks a requirement: ${verdict.requirement}`,
    ]),
  };
}

/** A run that proves nothing gets only its ending, which leaves room for the opinion. */
function askAboutRace({ verdict }: DesignRun, doubt: Doubt): TestFinding {
  const ask = (question: string, reason: string, words: readonly string[] = []): TestFinding => ({
    kind: 'question',
    title: QUESTION_TITLE,
    question,
    words,
    paragraphs: [`${reason} ${describeEnding(verdict)}`],
  });
  const question = verdict.requirement
    ? `How does your design keep this promise? ${verdict.requirement}`
    : 'How does your design prevent this?';
  if (doubt === 'no cause')
    return ask(question, 'A failing run couldn’t be traced to your words, so it proves nothing:');
  if ('assumption' in doubt)
    return ask(doubt.assumption.question, 'A run failed on a line that was assumed, so it proves nothing:');
  const { kind, words } = doubt.sentence;
  return ask(
    question,
    `That ${kind === 'altered' ? 'couldn’t be tested as you said it' : 'wasn’t tested'}, so a failing run proves nothing:`,
    [truncateAtWord(words, MAX_SHORT_QUOTE_LENGTH)],
  );
}

/** Sizes and speeds are estimates, and most of a translation's keys and sizes are guesses, so these are never proofs. */
const askAboutLimit = ({ verdict }: DesignRun): TestFinding => ({
  kind: 'question',
  title: QUESTION_TITLE,
  question: 'How does your design deal with this?',
  words: [],
  paragraphs: compact([
    verdict.headline,
    verdict.test === 'Paths' && verdict.counterexample[0]?.text,
    verdict.test === 'Paths'
      ? 'The design as it was written down can’t run, so nothing else was tested.'
      : 'That is an estimate for the design as it was written down, and not a proof.',
  ]),
});

/** Returns the assumption that a result asks about, unless a failure comes first. */
export function findAskedAssumption(run: DesignRun): Assumption | undefined {
  const { verdict, written } = run;
  if (!isRace(verdict))
    return hasOwnLimit(run) ? undefined : written.assumptions[run.decisiveAssumption ?? 0];
  const doubt = findDoubt(run);
  return typeof doubt === 'object' && 'assumption' in doubt ? doubt.assumption : undefined;
}

/** A limit says nothing if it is reached in what was assumed, or if what the member does about it was left out. */
function hasOwnLimit(run: DesignRun): boolean {
  const { verdict, written } = run;
  if (verdict.verdict !== 'rejected') return false;
  if (verdict.test === 'Paths') return true;
  if (written.untested.some(({ protects }) => mayProtect(protects, LOAD_REQUIREMENT))) return false;
  const blamed = listSourcesToBlame(run);
  return (
    written.assumptions.length === 0 ||
    (blamed.length > 0 && blamed.every(({ assumption }) => assumption === undefined))
  );
}

function describeScope({ verdict, passedTests, headline }: Verdict): string {
  if (verdict === 'accepted') return 'Nothing failed in what was tested.';
  if (verdict === 'not-judged') return headline;
  return `${passedTests.includes('Races') ? 'No run broke a requirement. ' : ''}Whether it carries the load depends on what was assumed or left out.`;
}

export const canReadBack = ({ verdict, written }: DesignRun): boolean =>
  verdict.verdict === 'accepted' && written.assumptions.length === 0;

export function findFinding(run: DesignRun): TestFinding {
  const { verdict } = run;
  if (isRace(verdict)) {
    const doubt = findDoubt(run);
    return doubt ? askAboutRace(run, doubt) : describeProof(run);
  }
  if (hasOwnLimit(run)) return askAboutLimit(run);
  const assumption = findAskedAssumption(run);
  if (assumption)
    return {
      kind: 'question',
      title: QUESTION_TITLE,
      question: assumption.question,
      words: [],
      paragraphs: [
        compact([
          'Your words leave this open, so the test assumed an answer.',
          describeScope(verdict),
          run.decisiveAssumption !== undefined && 'Without that assumption, a run breaks a requirement.',
        ]).join(' '),
      ],
    };
  return canReadBack(run)
    ? {
        kind: 'passed',
        title: 'Nothing failed in what was tested',
        words: listDoubts(verdict, run.written.untested)
          .slice(0, 1)
          .map(({ words }) => truncateAtWord(words, MAX_SHORT_QUOTE_LENGTH)),
        paragraphs: compact([
          formatVerdictDoubt(verdict, run.written.untested),
          'Nothing had to be assumed. Confirm the readback to have the design accepted.',
        ]),
      }
    : {
        kind: 'undecided',
        title: 'Only part of it was tested',
        words: [],
        paragraphs: [describeScope(verdict)],
      };
}
