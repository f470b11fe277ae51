import { expect, it } from 'vitest';
import { generateReferenceDesignQuestion } from '../../../src/design/examples/generated-questions.ts';
import { loadDesignLibrary } from '../../../src/design/examples/library.ts';

import { chooseSweepSize, sampleSweep } from '../../support/sweep.ts';

const { references, get } = loadDesignLibrary();
const parseCount = (text: string) => Number.parseInt(text.replaceAll(',', ''), 10);

/** Seed 3 asks for a number of consumers, which takes many runs and has its own test below. */
const SEEDS = [1, 2, 4, 3, 5, 6].slice(0, chooseSweepSize({ quick: 2, full: 6 }));

it.each(sampleSweep(references, 5))('$id yields questions with exactly one correct choice', (reference) => {
  const questions = SEEDS.flatMap((seed) => generateReferenceDesignQuestion(reference, seed) ?? []);
  expect(questions.length).toBeGreaterThan(0);
  for (const { prompt, choices } of questions) {
    expect(choices.filter((choice) => choice.isCorrect)).toHaveLength(1);
    expect(choices.length).toBeLessThanOrEqual(5);
    // The prompt must fit in one message together with its choices and buttons.
    expect(prompt.length).toBeLessThan(1500);
    expect(prompt).not.toContain('availability');
  }
});

it('varies the design by seed and is deterministic for the same seed', () => {
  const reference = get('video-upload');
  const questions = Array.from({ length: chooseSweepSize({ quick: 6, full: 12 }) }, (_, seed) =>
    generateReferenceDesignQuestion(reference, seed),
  );
  expect(new Set(questions.map((one) => one?.prompt)).size).toBeGreaterThan(3);
  expect(new Set(questions.map((one) => one?.choices.find((c) => c.isCorrect)?.text)).size).toBeGreaterThan(
    1,
  );
  expect(generateReferenceDesignQuestion(reference, 3)).toEqual(questions[3]);
});

it('generates consumer-count questions whose answers agree with Little’s law', () => {
  const reference = get('video-upload');
  const questions = [3, 6, 9, 12, 15, 18]
    .slice(0, chooseSweepSize({ quick: 3, full: 6 }))
    .flatMap((seed) => generateReferenceDesignQuestion(reference, seed) ?? [])
    .filter(({ prompt }) => prompt.includes('lowest consumer concurrency'));
  expect(
    new Set(questions.map(({ choices }) => choices.findIndex(({ isCorrect }) => isCorrect))).size,
  ).toBeGreaterThan(1);
  for (const { prompt, choices, explanation } of questions) {
    expect(prompt).toContain('service, concurrency ?');
    const needed = parseCount(/or about ([\d,]+)/.exec(explanation)![1]!);
    const ascending = choices.toSorted((a, b) => parseCount(a.text) - parseCount(b.text));
    expect(ascending.find(({ text }) => parseCount(text) > needed)?.isCorrect).toBe(true);
  }
});
