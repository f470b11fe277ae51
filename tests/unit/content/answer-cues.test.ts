import { generateRunQuestion, simulate, summarizeRun } from '@quorum/sim';
import { expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { buildTimelineView } from '../../../src/infra/render/timeline/view.ts';

it('does not leave the correct choice where the generator wrote it', { tags: 'slow' }, async () => {
  const scenario = (await loadScenarios()).get('crdt');
  const positions = Array.from(
    { length: 30 },
    (_, seed) =>
      generateRunQuestion(scenario, 'crdt-add-and-remove', seed)?.choices.findIndex(
        ({ isCorrect }) => isCorrect,
      ) ?? [],
  ).flat();
  expect(new Set(positions)).toEqual(new Set([0, 1, 2, 3]));
});

it.each([
  ['clocks', 'lamport-receipt', /max\(local, received\)/],
  ['crdt', 'add-and-remove', /tags it has observed/],
])(
  '%s-%s shows the answer in the full run but not in the image or text of the question',
  async (id, name, answer) => {
    const scenario = (await loadScenarios()).get(id);
    const generateForSeed = (seed: number) => generateRunQuestion(scenario, `${id}-${name}`, seed);
    const { runConfig, until } = generateForSeed([1, 2, 3, 4, 5, 6, 7, 8].find(generateForSeed)!)!.moment!;
    const run = simulate(scenario, runConfig);
    const serializeVisibleContent = (range: { until?: number }) =>
      JSON.stringify([buildTimelineView(run, range), summarizeRun(run, range).story]);
    expect(serializeVisibleContent({})).toMatch(answer);
    expect(serializeVisibleContent({ until })).not.toMatch(answer);
  },
);
