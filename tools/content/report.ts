/** Formats the question counts and the guesser's results as lines of text. */
import type { QuestionGeneratorInfo } from '../../src/content/questions/generated.ts';
import { QUESTION_KIND_HANDLERS, type Question } from '../../src/content/questions/question.ts';
import { QUESTION_LEVELS } from './coverage.ts';
import type { MultipleChoiceItem } from './cues.ts';
import {
  averageGuesserResults,
  countCorrectOptions,
  crossValidateGuesser,
  findRevealingCues,
  type GuesserResult,
  MAX_GUESSER_ADVANTAGE,
} from './guesser.ts';
import { hasSimulationProof } from './proofs.ts';

const KINDS = Object.keys(QUESTION_KIND_HANDLERS);

const formatRow = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(14) + cells.map((cell) => String(cell).padStart(8)).join('');

/** `failed` contains the questions whose run did not support their claims. */
export function formatQuestionCountTable(
  questions: readonly Question[],
  failed: ReadonlySet<Question>,
): string[] {
  const formatCounts = (name: string, subset: readonly Question[]) =>
    formatRow(name, [
      ...KINDS.map((kind) => subset.filter((q) => q.kind === kind).length),
      subset.length,
      subset.filter(hasSimulationProof).length,
      subset.filter((q) => hasSimulationProof(q) && !failed.has(q)).length,
    ]);
  const topics = [...new Set(questions.map((q) => q.topic))].flatMap((topic) => {
    const topicQuestions = questions.filter((q) => q.topic === topic);
    const levels = QUESTION_LEVELS.map((level) => {
      const subset = topicQuestions.filter((q) => q.level === level);
      return formatCounts(`  level ${level}`, subset);
    });
    return [formatCounts(topic, topicQuestions), ...levels];
  });
  return [formatRow('', [...KINDS, 'all', 'proofs', 'passed']), ...topics, formatCounts('all', questions)];
}

export const formatGeneratorCounts = (
  scenarios: readonly string[],
  generators: readonly QuestionGeneratorInfo[],
): string =>
  `Generators: ${scenarios.map((id) => `${id} ${generators.filter((g) => g.scenarioId === id).length}`).join(', ')}`;

const formatPercent = (share: number): string => `${(share * 100).toFixed(1)} %`;

export function formatGuesserAccuracy(name: string, guesses: readonly GuesserResult[]): string {
  const { hit, chance } = averageGuesserResults(guesses);
  return `Guesser, ${guesses.length} ${name}: ${formatPercent(hit)} right, ${formatPercent(chance)} by chance`;
}

/** At most this many question IDs are listed for each cue. */
const MAX_LISTED_QUESTIONS = 12;

const formatRevealingCues = (items: readonly MultipleChoiceItem[]): string[] =>
  findRevealingCues(items).map(({ cue, options, right, expected, above, below }) => {
    const ids = [...new Set(right > expected ? above : below)];
    const examples = `${ids.slice(0, MAX_LISTED_QUESTIONS).join(' ')}${ids.length > MAX_LISTED_QUESTIONS ? ' …' : ''}`;
    return `  an option that ${cue}: ${right} of ${options} right, ${expected.toFixed(0)} by chance\n      ${examples}`;
  });

/**
 * Trains and evaluates on the whole bank, because one topic has too few questions to separate a pattern from
 * luck. Advice is given only for the selected IDs.
 */
export function checkGuessability(
  items: readonly MultipleChoiceItem[],
  selectedIds: ReadonlySet<string>,
  origin = 'written',
): { lines: string[]; problems: string[] } {
  const lines: string[] = [];
  const problems: string[] = [];
  for (const kind of new Set(items.map((item) => item.kind))) {
    const guesses = crossValidateGuesser(items.filter((item) => item.kind === kind));
    const selectedGuesses = guesses.filter(({ item }) => selectedIds.has(item.id));
    lines.push(formatGuesserAccuracy(`${origin} ${kind} questions`, guesses));
    if (selectedGuesses.length > 0 && selectedGuesses.length < guesses.length)
      lines.push(formatGuesserAccuracy('of the selected questions', selectedGuesses));
    lines.push(...formatRevealingCues(selectedGuesses.map(({ item }) => item)));
    const { hit, chance } = averageGuesserResults(guesses);
    if (hit - chance <= MAX_GUESSER_ADVANTAGE) continue;
    const easy = selectedGuesses.filter((one) => one.hitRate > 0.5).map(({ item }) => item.id);
    problems.push(
      `${origin} ${kind} questions: the guesser beats chance by more than ${MAX_GUESSER_ADVANTAGE * 100} points; it correctly guesses ${easy.join(' ')}`,
    );
  }
  const correctCounts = items.filter((item) => item.kind === 'multi').map(countCorrectOptions);
  const counts = [...new Set(correctCounts)]
    .sort()
    .map((n) => ({ n, frequency: correctCounts.filter((r) => r === n).length }));
  if (correctCounts.length > 0)
    lines.push(
      `True statements per multi question: ${counts.map(({ n, frequency }) => `${n} in ${frequency}`).join(', ')}`,
    );
  for (const { n, frequency } of counts)
    if (frequency * 2 > correctCounts.length)
      problems.push(`multi questions: more than half have exactly ${n} true statements`);
  return { lines, problems };
}
