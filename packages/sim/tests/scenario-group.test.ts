import {
  choiceParam,
  createRunConfig,
  defineVariant,
  mergeVariantsIntoScenario,
  type Protocol,
  parseDistribution,
  setStateLabel,
  simulate,
} from '@quorum/sim';
import { describe, expect, it } from 'vitest';

const variantParam = choiceParam({
  description: 'which of them runs',
  choices: ['tide', 'wind'],
  default: 'tide',
});
const height = { unit: 'm', description: 'of the waves' };

/** Creates a variant with one node whose state is the variant's name. */
const createVariant = (name: string, metrics = { height }) => {
  const protocol: Protocol<string, never> = {
    start: () => [name, setStateLabel(name)],
    onMessage: {},
    onTimer: {},
  };
  return defineVariant({
    selectedBy: { of: name },
    params: { of: variantParam },
    presets: { [`a ${name}`]: { title: name, description: name } },
    roles: { [name]: protocol },
    actors: () => [{ id: 'sea', role: name }],
    durationMs: () => 1,
    network: () => ({ latency: parseDistribution('fixed:1') }),
    properties: {
      'is itself': {
        kind: 'always',
        description: 'the sea is what was asked for',
        monitor: () => ({ end: (world) => (world.getState(name) === name ? undefined : 'it is not') }),
      },
    },
    mutants: {},
    metrics,
    createMetricsCollector: () => ({ end: () => ({ height: name === 'tide' ? 4 : 9 }) }),
    presentation: { lanes: [name], states: {}, messages: {}, headline: () => `a ${name} at sea` },
  });
};
const sea = { id: 'sea', title: 'Sea', summary: 'Two of one name.', topic: 'aws', sources: ['ours'] };

describe('scenario groups', () => {
  const group = mergeVariantsIntoScenario(sea, [createVariant('tide'), createVariant('wind')]);
  const run = (preset?: string, settings = {}) =>
    simulate(group, createRunConfig(group, preset, { settings }));

  it('runs the variant that the parameters select', () => {
    for (const [result, name] of [
      [run(), 'tide'],
      [run('a wind'), 'wind'],
      [run('a tide', { of: 'wind' }), 'wind'],
    ] as const) {
      expect(result.events.flatMap((e) => (e.kind === 'state' ? [e.state] : []))).toEqual([name]);
      expect(result.verdicts.map((v) => v.holds)).toEqual([true]);
      expect(result.metrics).toEqual({ height: name === 'tide' ? 4 : 9 });
      expect(group.presentation.headline(result)).toBe(`a ${name} at sea`);
    }
  });

  it('rejects a name with two different definitions', () => {
    const other = { height: { unit: 'm', description: 'of the mast' } };
    expect(() =>
      mergeVariantsIntoScenario(sea, [createVariant('tide'), createVariant('wind', other)]),
    ).toThrow(/sea: metric height has two different definitions/);
  });
});
