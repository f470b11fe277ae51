import { chooseRunsToCompare, createRandomStream, createRunConfig } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../src/bot/command.ts';
import { loadCurriculum } from '../../../src/content/lessons/curriculum.ts';
import { createQuestionBank } from '../../../src/content/questions/bank.ts';
import { parseSimulateCommandLine } from '../../../src/features/course/views/embedded-run.ts';
import { loadCommands, loadScenarios } from '../../../src/infra/content-loader.ts';
import type { DiagramLayout } from '../../../src/infra/render/diagram-layout.ts';
import {
  layoutPhoneComparison,
  layoutPhoneTimeline,
} from '../../../src/infra/render/overview/phone-timeline.ts';
import { buildComparisonView } from '../../../src/infra/render/timeline/comparison.ts';
import { buildTimelineView } from '../../../src/infra/render/timeline/view.ts';
import { findClippedLabels, findOverlappingLabels } from '../../support/diagrams/sheet-layout.ts';
import { chooseSweepSize, sampleSweep } from '../../support/runner/sweep.ts';

const scenarios = await loadScenarios();
const commands = await loadCommands<Command>();

const findUnreadableLabels = (layout: DiagramLayout) => [
  // A phone shows the image 350 px wide.
  ...[...layout.texts, ...layout.overlayTexts].filter(({ size }) => (size * 350) / layout.width < 10),
  ...findClippedLabels(layout),
  ...findOverlappingLabels(layout),
  ...layout.texts.map(({ text }) => text).filter((text) => text.endsWith('…')),
];

/**
 * These diagrams stop just as a message is sent, so it has no arrow. That is right only if the prompt doesn't describe
 * the message, or if its arrow would give away the answer.
 */
const MAY_STOP_AT_A_SEND: readonly string[] = [
  'cache-read-after-race',
  'clocks-vector-concurrent',
  'quorum-first-answer',
  'rds-promoted-without',
];

describe('the diagram of a generated question', () => {
  const seeds = [20597, ...Array.from({ length: chooseSweepSize({ quick: 0, full: 30 }) }, (_, i) => i + 1)];
  const generators = scenarios.ids.flatMap((id) => {
    const scenario = scenarios.get(id);
    return (scenario.questionGenerators ?? []).map((generator) => ({
      id: generator.id,
      scenario,
      generator,
    }));
  });

  it.each(sampleSweep(generators, 20))(
    '$id shows what the prompt describes, with readable labels',
    ({ id, scenario, generator }) => {
      for (const seed of seeds) {
        const run = scenarios.run(createRunConfig(scenario, generator.preset, { seed }));
        const question = generator.generate(run, createRandomStream(seed, `ask ${id}`));
        if (!question) continue;
        const { until, prompt } = question;
        const view = buildTimelineView(run, { until });
        const context = `seed ${seed}: ${prompt}`;
        expect([view.headline, view.subtitle], context).toEqual([scenario.title, '']);
        expect(until, context).toBeGreaterThan(view.fromUs);
        expect(until, context).toBeLessThanOrEqual(view.toUs);
        for (const [, value, unit] of prompt.matchAll(/\bat ([\d.]+) (m?s)\b/gi)) {
          // A prompt rounds its times, so they may be off by one unit.
          const unitUs = unit === 's' ? 1_000_000 : 1000;
          expect((Number(value) - 1) * unitUs, context).toBeLessThanOrEqual(until);
          expect((Number(value) + 1) * unitUs, context).toBeGreaterThanOrEqual(view.fromUs);
        }
        const invisibleMessages = view.messages.filter(({ sentAtUs }) => until - sentAtUs <= 1);
        if (!MAY_STOP_AT_A_SEND.includes(id)) expect(invisibleMessages, context).toEqual([]);
        expect(findUnreadableLabels(layoutPhoneTimeline(view)), context).toEqual([]);
      }
    },
  );
});

describe('the diagram of a lesson', () => {
  const diagrams = loadCurriculum(scenarios, createQuestionBank([])).lessons.flatMap((lesson) =>
    lesson.pages.flatMap(({ id, diagram }) =>
      diagram && !diagram.story ? { name: `${lesson.id}#${id}`, ...diagram } : [],
    ),
  );

  it.each(sampleSweep(diagrams, 5))('$name has readable labels', ({ command, marks }) => {
    const { runConfig, against } = parseSimulateCommandLine(command, { scenarios, commands });
    const pair =
      against === undefined
        ? undefined
        : chooseRunsToCompare(scenarios.get(runConfig.scenario), runConfig, against);
    const layout = pair
      ? layoutPhoneComparison(
          buildComparisonView(scenarios.run(pair.runConfig), scenarios.run(pair.against), marks),
        )
      : layoutPhoneTimeline(buildTimelineView(scenarios.run(runConfig), { marks, isForPhone: true }));
    expect(findUnreadableLabels(layout)).toEqual([]);
  });
});
