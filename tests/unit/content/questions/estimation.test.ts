import { expect, it } from 'vitest';
import { generateEstimationQuestion } from '../../../../src/content/questions/estimation.ts';
import { parseExpectedNumericAnswer } from '../../../../src/content/questions/numeric-key.ts';

/** Each formula takes the numbers in the order in which the prompt gives them. */
const FORMULAS: Record<string, (a: number, b: number, c: number, d: number) => number> = {
  'peak-rate': (users, requests, peak) => users * requests * peak * 11.574,
  storage: (records, kilobytes, years) => (records * 1e6 * kilobytes * 1e3 * 365 * years * 3) / 1e12,
  bandwidth: (rate, kilobytes) => (rate * kilobytes * 1e3) / 125e6,
  'cache-memory': (items, kilobytes, percent, overhead) =>
    (items * kilobytes * percent * (100 + overhead)) / 1e4,
  servers: (rate, cpuMs, cores, percent) => rate / (((cores * 1000) / cpuMs) * (percent / 100)),
};

it.each(Object.entries(FORMULAS))('answers the %s drill from the figures in its prompt', (id, formula) => {
  const prompts = new Set<string>();
  for (let seed = 0; seed < 50; seed++) {
    const { prompt, answer } = generateEstimationQuestion(id, seed)!;
    const [a, b, c, d] = prompt.replaceAll(',', '').match(/\d+/g)!.map(Number);
    expect(parseExpectedNumericAnswer(answer!).value / formula(a!, b!, c!, d!)).toBeCloseTo(1, 2);
    expect(generateEstimationQuestion(id, seed)?.prompt).toBe(prompt);
    prompts.add(prompt);
  }
  expect(prompts.size).toBeGreaterThan(10);
});
