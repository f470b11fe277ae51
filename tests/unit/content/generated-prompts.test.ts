/** A generated question must be answerable from its text alone, which is all that every platform is sure to show. */
import { generateRunQuestion } from '@quorum/sim';
import {
  checkCausalConsistency,
  checkLinearizability,
  checkSequentialConsistency,
  createSequentialSpec,
} from '@quorum/sim/checkers';
import { expect, it } from 'vitest';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { chooseSweepSize, sampleSweep } from '../../support/runner/sweep.ts';

const scenarios = await loadScenarios();
const generators = scenarios.ids.flatMap((scenarioId) =>
  (scenarios.get(scenarioId).questionGenerators ?? []).map(({ id }) => ({ scenarioId, id })),
);

const registry = createQuestionGeneratorRegistry(scenarios, async (scenarioId, id, seed) =>
  generateRunQuestion(scenarios.get(scenarioId), id, seed),
);

/** Matches the IDs of nodes, messages and transactions, such as `n1`, `db2` and `front1`. */
const SIMULATOR_ID = /\b[a-z]+\d+\b/;
/** Matches what an empty or missing value leaves in a sentence. */
const BLANK = /\S {2}| [,.?](?!\d)|= |“”|\(\)|\[\]|\{\}|undefined|NaN|\[object/;

it.each(registry.all)('$id has no simulator ID and no blank', async ({ id }) => {
  let remaining = chooseSweepSize({ quick: 2, full: 25 });
  for (let seed = 1; seed <= 60 && remaining > 0; seed++) {
    const question = await registry.getQuestion(`${id}#${seed}`);
    if (!question) continue;
    remaining--;
    const options = question.kind === 'choice' ? question.options : [];
    expect(question.prompt).not.toMatch(/\b(this|the) run\b/i);
    for (const text of [
      question.prompt,
      question.explanation,
      ...options.flatMap((one) => [one.text, one.explanation]),
    ]) {
      expect(text).not.toMatch(SIMULATOR_ID);
      // A code block aligns its columns with spaces, and an equation has spaces around its sign.
      expect(text.replace(/```.*?```/gs, '').replaceAll(' = ', '=')).not.toMatch(BLANK);
      expect(text).toMatch(/^\S(.*\S)?$/s);
    }
  }
});

function generateQuestions({ scenarioId, id }: (typeof generators)[number], seedCount: number) {
  return Array.from({ length: seedCount }, (_, i) =>
    generateRunQuestion(scenarios.get(scenarioId), id, i + 1),
  )
    .filter((question) => question !== undefined)
    .map(({ prompt, choices }) => ({ prompt, answer: choices.find(({ isCorrect }) => isCorrect)!.text }));
}

const readNumbers = (prompt: string, pattern: RegExp) => pattern.exec(prompt)!.slice(1).map(Number);

function findStrongestModel(prompt: string): string {
  const history = prompt
    .split(/^Client /m)
    .flatMap((block) =>
      [...block.matchAll(/^(put|get) (\w+)(?:=| → )(\w+) +([\d.]+)–([\d.]+)$/gm)].map(
        ([, f, key, value, start, end]) => ({
          process: block[0]!,
          f: f!,
          key: key!,
          value: value === 'nil' ? null : Number(value),
          outcome: 'ok' as const,
          invoke: Number(start),
          return: Number(end),
        }),
      ),
    )
    .sort((a, b) => a.invoke - b.invoke)
    .map((operation, op) => ({ ...operation, op }));
  const store = createSequentialSpec('map');
  if (!checkLinearizability(history, store).counterexample) return 'linearizable';
  if (!checkSequentialConsistency(history, store).counterexample) return 'sequentially consistent';
  return checkCausalConsistency(history, store.initial).counterexample ? 'none' : 'causally consistent';
}

/** Returns the value of the later of two writes, or a text that matches no option if they can't be told apart. */
function findLaterWrite(prompt: string, pattern: RegExp): string {
  const [a, b] = [...prompt.matchAll(pattern)].map(([, value, at]) => ({ value: value!, at: Number(at) }));
  return a!.at === b!.at ? 'a tie' : (a!.at > b!.at ? a : b)!.value;
}

/** Each reads only the prompt, and returns how the right option starts. */
const SOLVERS: Record<string, (prompt: string) => string> = {
  'consistency-strongest-one': findStrongestModel,
  'consistency-strongest-three': findStrongestModel,
  'cache-read-after-race'(prompt) {
    const [fill, deletion] = readNumbers(prompt, /cache at ([\d.]+) ms.*delete at ([\d.]+) ms/);
    return fill === deletion ? 'a tie' : fill! < deletion! ? 'It misses' : 'It hits';
  },
  'cap-which-write-survives': (prompt) => findLaterWrite(prompt, /(x=\d+) \(written at ([\d.]+)/g),
  'crdt-lww-survivor': (prompt) => findLaterWrite(prompt, /accepted (x=\d+) at ([\d.]+)/g),
  'crdt-add-and-remove': (prompt) => (prompt.includes('also includes a remove') ? 'No, another' : 'Yes, its'),
  'next-request'(prompt) {
    const [rate, gapMs] = readNumbers(prompt, /refills at (\d+).*arrives ([\d.]+) ms/);
    return gapMs! * rate! >= 1000 ? 'It is allowed' : 'It is rejected';
  },
  'quorum-first-answer': (prompt) => (prompt.includes('has already reached') ? 'x=1' : 'x=0'),
  'raft-who-wins'(prompt) {
    const [size] = readNumbers(prompt, /has (\d+) servers/);
    const votes = [...prompt.matchAll(/votes for server (\d)/g)].map(([, number]) => `Server ${number}`);
    return votes.find((one) => 1 + votes.filter((other) => other === one).length > size! / 2) ?? 'No server';
  },
};

it.each(
  sampleSweep(
    generators.filter(({ id }) => id in SOLVERS),
    4,
  ),
)('$id can be solved from its prompt', (generator) => {
  const questions = generateQuestions(generator, 30);
  expect(questions.length).toBeGreaterThan(5);
  for (const { prompt, answer } of questions) {
    const solution = SOLVERS[generator.id]!(prompt);
    expect(answer.slice(0, solution.length), prompt).toBe(solution);
  }
});

it.each(
  sampleSweep(
    generators.filter(({ id }) => !(id in SOLVERS)),
    8,
  ),
)('$id has one answer for each wording of its prompt', (generator) => {
  const mask = (text: string) => text.replace(/\d[\d.,]*/g, '#');
  const questions = generateQuestions(generator, 6);
  for (const [prompt, same] of Map.groupBy(questions, ({ prompt }) => mask(prompt)))
    expect(new Set(same.map(({ answer }) => mask(answer))).size, prompt).toBe(1);
});

it.each([11, 44])('crdt-add-and-remove has no blank for the empty set of seed %i', (seed) => {
  const { prompt } = generateRunQuestion(scenarios.get('crdt'), 'crdt-add-and-remove', seed)!;
  expect(prompt).toMatch(/^A replica of an OR-Set CRDT has applied a remove of “\w”, and doesn’t contain it/);
  expect(prompt).not.toMatch(/ {2}|\bn\d/);
});

it.each([
  ['cache', 'cache-read-after-race', 174],
  ['crdt', 'crdt-lww-survivor', 116],
])('%s: %s asks nothing about seed %i, whose two times are too close to order', (scenarioId, id, seed) => {
  expect(generateRunQuestion(scenarios.get(scenarioId), id, seed)).toBeUndefined();
});
