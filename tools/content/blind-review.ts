/**
 * Prints questions for a reviewer who must not see the answer key, and compares the reviewer's answers with
 * the key.
 */
import { createHash } from 'node:crypto';
import { OPTION_LETTERS } from '../../src/content/questions/kind.ts';
import { computeOptionListHash, getShuffledOptionOrder } from '../../src/content/questions/option-keys.ts';
import {
  getQuestionKindHandler,
  type Question,
  type QuestionAnswer,
  scoreResponse,
} from '../../src/content/questions/question.ts';
import { formatLetteredOptions } from '../../src/features/practice/views/question.ts';

/**
 * Labels a question with a hash, because its ID could reveal the answer and a sequence number would shift.
 * The label changes whenever the options do.
 */
export const getBlindReviewLabel = (question: Question): string =>
  createHash('sha256').update(question.id).update(computeOptionListHash(question)).digest('hex').slice(0, 6);

export const getBlindOptionOrder = (question: Question): readonly number[] =>
  getShuffledOptionOrder(question, 'blind');

const INSTRUCTIONS = `Answer each question on one line that starts with its label: \`1a2b3c B\` (choice), \`1a2b3c A C\` (multi),
\`1a2b3c C A B\` (order), \`1a2b3c 250 ms\` (number), or a few sentences (text). Add \` # \` and a comment if anything is unclear or wrong.`;

export const formatBlindReviewSheet = (questions: readonly Question[]): string =>
  [
    INSTRUCTIONS,
    ...questions
      .map((q) =>
        `${getBlindReviewLabel(q)} (${q.kind})\n${q.prompt}\n${formatLetteredOptions(q, getBlindOptionOrder(q))}`.trim(),
      )
      .sort(),
  ].join('\n\n');

/** Returns the parsed answer, or a message that describes the accepted format. */
function parseReviewerAnswer(question: Question, input: string): QuestionAnswer | string {
  const [kind, optionOrder] = [getQuestionKindHandler(question), getBlindOptionOrder(question)];
  if (kind.selectionMode === undefined) return kind.parseInput(question, input);
  const letters = [...input.toUpperCase().replace(/[\s,]/g, '')];
  const parts = letters.flatMap((letter) => optionOrder[OPTION_LETTERS.indexOf(letter)] ?? []);
  return parts.length === letters.length && (kind.selectionMode !== 'one' || parts.length === 1)
    ? kind.createAnswer(parts)
    : `Write ${kind.selectionMode === 'one' ? 'one letter' : 'letters'} from A to ${OPTION_LETTERS[optionOrder.length - 1]}.`;
}

function describeDisagreement(question: Question, input: string): string | undefined {
  const response = parseReviewerAnswer(question, input);
  if (typeof response === 'string') return `\`${input}\` is not a valid answer. ${response}`;
  if (scoreResponse(question, response).outcome === 'right') return undefined;
  const reasons = getQuestionKindHandler(question).getFeedback(
    question,
    response,
    getBlindOptionOrder(question),
  );
  return [`the reviewer answered ${input}`, ...reasons.filter((r) => r.isEssential).map((r) => r.text)].join(
    '\n',
  );
}

/**
 * Reports disagreements and unparsable lines as problems. Free-text answers are printed next to their rubric
 * points without being scored.
 */
export function compareBlindAnswers(
  questions: readonly Question[],
  answers: string,
): { lines: string[]; problems: string[] } {
  const unanswered = new Map(questions.map((q) => [getBlindReviewLabel(q), q]));
  const lines: string[] = [];
  const problems: string[] = [];
  let [scoredCount, agreedCount] = [0, 0];
  for (const [, label = '', input = '', remark] of answers.matchAll(/^ *(\S+) *(.*?)(?: # (.*))?$/gm)) {
    const question = unanswered.get(label);
    unanswered.delete(label);
    if (question === undefined) {
      problems.push(`${label}: the label is unknown or repeated, or its question has been reworded`);
      continue;
    }
    if (remark !== undefined) lines.push(`${question.file}: reviewer comment: ${remark}`);
    const { manualGrading } = getQuestionKindHandler(question);
    if (manualGrading) {
      lines.push(
        [`${question.file}: ${input}`, ...manualGrading.matchPoints(question, input).parts].join('\n'),
      );
      continue;
    }
    const problem = describeDisagreement(question, input);
    scoredCount++;
    if (problem === undefined) agreedCount++;
    else problems.push(`${question.file}: ${problem}`);
  }
  return {
    lines: [
      ...lines,
      `${agreedCount} of ${scoredCount} match the answer key; ${unanswered.size} not answered`,
    ],
    problems,
  };
}
