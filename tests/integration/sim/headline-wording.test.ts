import type { AnyProtocol, ProtocolEffect, Scenario } from '@quorum/sim';
import { createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

/**
 * Rewording a protocol's notes, message labels, and state labels must not change its headlines, metrics,
 * verdicts, or questions, because those read the structured event data.
 */
const scenarios = await loadScenarios();

/** The field that holds each effect's human-readable text. */
const TEXT_FIELDS: Partial<Record<ProtocolEffect['do'], string>> = {
  note: 'text',
  send: 'label',
  'set-state-label': 'detail',
};

const rewordEffects = (effects: readonly unknown[]): unknown[] =>
  effects.map((effect) => {
    const { do: kind } = (effect ?? {}) as Partial<ProtocolEffect>;
    const field = kind && TEXT_FIELDS[kind];
    return field ? { ...(effect as object), [field]: 'says it in other words' } : effect;
  });

/** Returns the same protocol with all of its human-readable text replaced. */
function rewordProtocol(protocol: AnyProtocol): AnyProtocol {
  // biome-ignore lint/suspicious/noExplicitAny: handlers of any scenario
  const wrap = <H extends (...args: any[]) => any>(handler: H) =>
    ((...args) => {
      const [state, ...effects] = handler(...args);
      return [state, ...rewordEffects(effects)];
    }) as H;
  const wrapAll = <O extends object>(handlers: O) =>
    Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, wrap(handler)])) as O;
  return {
    ...protocol,
    start: wrap(protocol.start),
    ...(protocol.beforeMessage && { beforeMessage: wrap(protocol.beforeMessage) }),
    onMessage: wrapAll(protocol.onMessage),
    onTimer: wrapAll(protocol.onTimer),
  };
}

const rewordScenario = (scenario: Scenario): Scenario => ({
  ...scenario,
  roles: Object.fromEntries(
    Object.entries(scenario.roles).map(([name, protocol]) => [name, rewordProtocol(protocol)]),
  ),
  mutants: Object.fromEntries(
    Object.entries(scenario.mutants).map(([name, mutant]) => [
      name,
      {
        ...mutant,
        roles: Object.fromEntries(
          Object.entries(mutant.roles).map(([id, protocol]) => [id, rewordProtocol(protocol)]),
        ),
      },
    ]),
  ),
});

describe.each(scenarios.ids)('%s with reworded text', (id) => {
  const scenario = scenarios.get(id);
  const rewordedScenario = rewordScenario(scenario);
  const getResults = (subject: Scenario, preset: string, seed: number) => {
    const run = simulate(subject, createRunConfig(scenario, preset, { seed }));
    const { metrics, verdicts, observedProperties } = run;
    return {
      headline: subject.presentation.headline(run),
      span: subject.presentation.span?.(run),
      metrics,
      verdicts,
      seen: observedProperties,
    };
  };
  it.each(sampleSweep(Object.keys(scenario.presets), 2))('%s', (preset) => {
    for (const seed of sampleSweep([1, 2, 3], 1))
      expect(getResults(rewordedScenario, preset, seed)).toEqual(getResults(scenario, preset, seed));
  });
  it.each(sampleSweep(scenario.questionGenerators ?? [], 1).map((generator) => generator.id))(
    'the generator %s',
    (name) => {
      const generateQuestion = (subject: Scenario, seed: number) => {
        const generator = scenario.questionGenerators!.find((candidate) => candidate.id === name)!;
        const question = generator.generate(
          simulate(subject, createRunConfig(scenario, generator.preset, { seed })),
          () => 0.5,
        );
        return question && { until: question.until, prompt: question.prompt, choices: question.choices };
      };
      let questionCount = 0;
      for (let seed = 1; seed <= 12 && questionCount < 3; seed++) {
        const question = generateQuestion(scenario, seed);
        expect(generateQuestion(rewordedScenario, seed)).toEqual(question);
        if (question) questionCount++;
      }
      expect(questionCount).toBe(3);
    },
  );
});
