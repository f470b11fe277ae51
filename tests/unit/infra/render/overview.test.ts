import { createRunConfig } from '@quorum/sim';
import { expect, it } from 'vitest';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { chooseKeyMoments } from '../../../../src/infra/render/overview/key-moments.ts';
import { layoutOverview } from '../../../../src/infra/render/overview/layout.ts';
import { buildOverviewView } from '../../../../src/infra/render/overview/view.ts';

const scenarios = await loadScenarios();
const runPreset = (id: string, preset?: string, seed?: number) =>
  scenarios.run(createRunConfig(scenarios.get(id), preset, { seed }));

it.each([22, 1, 2, 3, 7])(
  'reaches Raft’s crash and takeover within four key moments with seed %i',
  (seed) => {
    const moments = chooseKeyMoments(runPreset('raft', 'leader-crash', seed)).slice(0, 4);
    expect(moments.map(({ text }) => text).join('\n')).toMatch(/crashes.*wins the election/s);
  },
);

it('says that a crashed majority restarted before Raft elected a leader', () => {
  const run = scenarios.run({
    ...createRunConfig(scenarios.get('raft'), 'leader-crash', { seed: 22 }),
    settings: { duration: '1300' },
    interventions: ['n1', 'n2'].map((node) => ({
      atUs: 430_000,
      fault: 'crash',
      nodes: [node],
      durationMs: 400,
    })),
  });
  expect(
    chooseKeyMoments(run)
      .map(({ text }) => text)
      .join('\n'),
  ).toMatch(/wins the election.*after n1, n2 restart/);
});

it.each([
  ['kafka', 'acks-1', /Broker A crashes.*elects Broker B.*leads without record 3, record 4/s],
  ['isolation', 'non-repeatable-read', /SELECT price.*400.*UPDATE.*SELECT price.*500/s],
  ['lock', 'fencing-token', /Client 1 pauses.*Storage rejects/s],
  ['dynamodb', 'key-distribution', /throttling because Partition 3/],
])('tells the story of %s %s within Discord’s 550 by 350 px', (id, preset, story) => {
  const run = runPreset(id, preset);
  const { texts, width, height } = layoutOverview(buildOverviewView(run, chooseKeyMoments(run)));
  expect(texts.map(({ text }) => text).join(' ')).toMatch(story);
  expect(height / width).toBeLessThanOrEqual(350 / 550);
});
