/** The labels, prompts and limits of Test my design that chat and the web app share. */
import { formatCountWithNoun } from '@quorum/util';
import { compact, sumBy } from 'es-toolkit';
import type { DesignTest, ModelOpinion, OpinionPoint, TestStage } from '../../api.ts';

export const TEST_DESIGN_LABEL = 'Test my design';

/** This limits the notes, the drawing and every later answer together. */
export const MAX_WORDS_LENGTH = 30_000;
export const MAX_PASTED_REPLY_LENGTH = 100_000;

/** A point on the first screen quotes less, so that it fits a phone. */
export const MAX_LEADING_QUOTE_LENGTH = 90;

export const DESCRIPTION_PROMPT = 'Say where the data is kept and what each operation does, step by step.';
export const CORRECTION_PROMPT = 'What should be different? Say it in your own words.';
export const PREDICTION_TITLE = 'Before you see the result';
export const WORDS_SAVED_TEXT = 'Your words are saved.';
export const NO_MODEL_TEXT =
  'This server has no language model. In the web app, Test my design gives you a prompt for any chatbot instead. Whoever runs Quorum can add a model with `npm run setup`.';
export const NO_OPINION_TEXT = 'It made no point that quotes you or names what is missing.';
export const NOTATION_EXPLANATION =
  'A model wrote this notation from your words. The marked lines are not what you said.';

export const TEST_STAGE_LABELS: Readonly<Record<TestStage, string>> = {
  reading: 'The model is reading your design…',
  writing: 'Step 1 of 2: the model is writing your design down…',
  running: 'Step 2 of 2: the judge is running it…',
};

export const TEST_SECTION_TITLES = {
  answers: 'Your later answers',
  untested: 'Not tested',
  assumptions: 'Assumed',
  remarks: 'Taken as remarks, which need no test',
  notJudged: 'Never tested in this problem',
} as const;

export const OPINION_KIND_LABELS: Readonly<Record<OpinionPoint['kind'], string>> = {
  flaw: 'Possible flaw',
  gap: 'Missing',
  strength: 'Good',
};

/** Returns the web app's path for a test, without the leading slash. */
export const getTestPath = (id: number): string => `tests/${id}`;

export const formatOpinionTitle = ({ model = 'your chatbot' }: ModelOpinion): string =>
  `Opinion of ${model}, not proved`;

/** This much of an opinion fits a phone's screen. */
const MAX_LEADING_OPINION_LENGTH = 640;

const measurePoint = ({ words, missing, text }: OpinionPoint): number =>
  Math.min((words ?? missing ?? '').length, MAX_LEADING_QUOTE_LENGTH) + text.length;

/** Lists the points of the first screen. A proof has it to itself, and any other finding leaves room for one. */
export function listLeadingPoints({ run, opinion }: DesignTest): readonly OpinionPoint[] {
  const points = opinion?.points ?? [];
  if (run) return run.finding.kind === 'proof' ? [] : points.slice(0, 1);
  return points.filter(
    (_, i) => i === 0 || sumBy(points.slice(0, i + 1), measurePoint) <= MAX_LEADING_OPINION_LENGTH,
  );
}

/** Says what the result rests on and what the details add to its first screen, or returns an empty text. */
export function countTestDetails(test: DesignTest): string {
  const { run, opinion, answers, answeredTest, isJudged } = test;
  const shownCount = listLeadingPoints(test).length;
  const format = (count: number | undefined, noun: string, before = '', after = '') =>
    count && `${before}${formatCountWithNoun(count, noun)}${after}`;
  return compact([
    opinion && !isJudged && 'Not run, because the judge doesn’t have this problem',
    format(answers.length, 'later answer', 'With your '),
    format(answeredTest?.answerCount, 'answer', 'Without the ', ' to your earlier notes'),
    format(
      (opinion?.points.length ?? 0) - shownCount,
      shownCount > 0 ? 'more point' : 'point',
      '',
      ' of opinion',
    ),
    format(run?.untested.length, 'sentence', '', ' not tested'),
    format(run?.assumptions.length, 'assumption'),
  ]).join(' · ');
}

export const ANSWERED_TEST_LABEL = 'Test of your earlier notes';

export function getAnswerLabel({ run }: DesignTest): string {
  if (run?.finding.kind === 'proof') return 'Say how you’d fix it';
  return run?.finding.question ? 'Answer' : 'Add to it';
}

export const getTraceLabel = ({ run }: DesignTest): string =>
  run?.failedVerdict?.test === 'Races' ? 'Show the run' : 'Show the notation';

/** Returns what an answer is to, with inline code in backticks. */
export function getAnswerPrompt({ run }: DesignTest): string {
  if (run?.finding.kind !== 'proof') return run?.finding.question ?? 'What would you add or change?';
  return `${run.finding.paragraphs[0]} What do you change?`;
}
