/**
 * `node tools/survey.ts [--all]` runs the question generators that are not yet listed in
 * `src/features/exam/rules/generators.json`. It records how many choices each one offers and whether its answer
 * depends on the run. The exam prefers generators whose answers vary.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateRunQuestion } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import {
  createQuestionGeneratorRegistry,
  type RunBasedQuestion,
} from '../src/content/questions/generated.ts';
import { getQuestionKindHandler } from '../src/content/questions/question.ts';
import surveyed from '../src/features/exam/rules/generators.json' with { type: 'json' };
import { loadScenarios, projectRoot } from '../src/infra/content-loader.ts';

const SAMPLE_SIZE = 6;
const MAX_SEEDS = 40;

/**
 * Returns the part of the answer that a learner could memorize. Numbers are kept only if nothing else
 * distinguishes the correct choice.
 */
function getMemorizableAnswer(question: RunBasedQuestion): string {
  if (question.kind === 'number') return question.answer.written;
  const { options } = question;
  const maskNumbers = (optionText: string) => optionText.replace(/\d[\d.,]*/g, '#');
  const right = requireDefined(
    options.find((option) => option.isCorrect),
    'the correct option',
  ).text;
  return options.filter(({ text }) => maskNumbers(text) === maskNumbers(right)).length > 1
    ? right
    : maskNumbers(right);
}

const scenarios = await loadScenarios();
const generators = createQuestionGeneratorRegistry(scenarios, async (scenario, id, seed) =>
  generateRunQuestion(scenarios.get(scenario), id, seed),
);

async function surveyGenerator(id: string) {
  const questions: RunBasedQuestion[] = [];
  for (let seed = 1; seed <= MAX_SEEDS && questions.length < SAMPLE_SIZE; seed++) {
    const question = await generators.getQuestion(`${id}#${seed}`);
    if (question) questions.push(question);
  }
  const answers = questions.map(getMemorizableAnswer);
  const maxRepeats = Math.max(...answers.map((answer) => answers.filter((other) => other === answer).length));
  return {
    choices: questions[0] ? getQuestionKindHandler(questions[0]).getParts(questions[0]).length : 4,
    variesByRun: questions.length > 0 && maxRepeats <= (questions.length * 2) / 3,
  };
}

const previousResults: Readonly<Record<string, { choices: number; variesByRun: boolean }>> =
  process.argv.includes('--all') ? {} : surveyed;
const lines: string[] = [];
for (const { id } of generators.all) {
  const { choices, variesByRun } = previousResults[id] ?? (await surveyGenerator(id));
  lines.push(`  "${id}": { "choices": ${choices}, "variesByRun": ${variesByRun} }`);
}
writeFileSync(join(projectRoot, 'src/features/exam/rules/generators.json'), `{\n${lines.join(',\n')}\n}\n`);
