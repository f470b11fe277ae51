import { generateRunQuestion, simulateAndEvaluateCalculation } from '@quorum/sim';
import { expect, it } from 'vitest';
import { formatQuestionGeneratorId } from '../../../../src/content/generator-id.ts';
import { createQuestionGeneratorRegistry } from '../../../../src/content/questions/generated.ts';
import {
  type NumericQuestion,
  type NumericResponse,
  numericQuestionHandler,
} from '../../../../src/content/questions/kinds/number.ts';
import surveyed from '../../../../src/features/exam/rules/generators.json' with { type: 'json' };
import { allScenarios, openSampleGroup } from '../../../support/group/index.ts';

const generators = createQuestionGeneratorRegistry(allScenarios, async (scenario, id, seed) =>
  generateRunQuestion(allScenarios.get(scenario), id, seed),
);
const calculations = allScenarios.ids.flatMap((of) =>
  (allScenarios.get(of).calculations ?? []).map((one) => ({ of, id: one.id, one })),
);

it.each(calculations)(
  '$id agrees with every run and has no fixed answer to memorize',
  async ({ of, id, one }) => {
    const card = formatQuestionGeneratorId(of, id);
    const answers = new Set<number>();
    for (let seed = 1; seed <= 8; seed++) {
      const question = (await generators.getQuestion(`${card}#${seed}`)) as NumericQuestion | undefined;
      if (!question) {
        expect(simulateAndEvaluateCalculation(allScenarios.get(of), one, seed)).toBeUndefined();
        continue;
      }
      const { value } = question.answer;
      const judgeValue = (typed: number) =>
        numericQuestionHandler.score(
          question,
          numericQuestionHandler.parseInput(question, String(typed)) as NumericResponse,
        ).outcome;
      expect([judgeValue(value), judgeValue(value + Math.abs(value) / 10 + 1)]).toEqual(['right', 'wrong']);
      expect(question.prompt + question.explanation).not.toMatch(/undefined|NaN|\.\d{4}/);
      answers.add(value);
    }
    expect(answers.size).toBeGreaterThan(2);
    expect(surveyed).toHaveProperty([card], { choices: 0, variesByRun: true });
  },
);

it('generates no question when the run contradicts the calculation', () => {
  const paxos = allScenarios.get('paxos');
  const right = paxos.calculations![0]!;
  const wrong: typeof right = {
    ...right,
    generate: (run, random) => ({ ...right.generate(run, random)!, answer: 1 }),
  };
  expect(generateRunQuestion(paxos, right.id, 1)).toBeDefined();
  expect(generateRunQuestion({ ...paxos, calculations: [wrong] }, right.id, 1)).toBeUndefined();
});

it('is answered through a form in quizzes and daily questions, without showing the run first', async () => {
  const group = await openSampleGroup({ generators });
  const ana = group.join('Ana', { isManager: true });
  const prompt = await ana.run('/quiz consensus level=1 from=runs count=1');
  expect(prompt).not.toContain('up to');
  const fields = { number: String(Math.floor(Number(/cluster of (\d)/.exec(prompt)![1]) / 2) + 1) };
  expect(await ana.fill('Answer', fields)).toContain('Correct.');

  await ana.run('/daily post at=23:00 topic=consensus level=1 runs=100');
  await ana.run('/daily now');
  expect(await ana.fill('Answer', fields)).toMatch(
    new RegExp(`(The answer is \\*\\*|You answered )${fields.number}`),
  );
});

it('tells bits from bytes in a quiz, and records nothing until the unit is clear', async () => {
  const all = generators.all.filter(({ id }) => id.endsWith('estimation/bandwidth'));
  const group = await openSampleGroup({ generators: { ...generators, all, filter: () => all } });
  const ana = group.join('Ana');
  const ask = async () => {
    const prompt = await ana.run('/quiz estimation level=2 from=runs count=1');
    const [, rate = '', kilobytes] = /sends ([\d,]+) images per second, and each is (\d+) KB/.exec(prompt)!;
    return (Number(rate.replace(',', '')) * Number(kilobytes)) / 1e6;
  };
  const gigabytes = await ask();
  expect(await ana.fill('Answer', { number: `${gigabytes} gb/s` })).toContain(
    `could mean ${gigabytes} gigabits per second or ${gigabytes} gigabytes per second`,
  );
  expect(await ana.fill('Answer', { number: `${gigabytes} zorks` })).toContain('understand `zorks`');
  const reply = await ana.fill('Answer', { number: `${gigabytes} GBps` });
  expect(reply).toContain('**Correct');
  expect(reply).toContain(`You answered ${gigabytes} GBps (${gigabytes * 8} Gbps).`);
  expect(await ana.fill('Answer', { number: `${(await ask()) * 8} Gb/sec` })).toContain('**Correct');
});
