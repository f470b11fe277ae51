/** Menus for a user who names no scenario: first all scenarios by topic, and then the presets of one. */

import type { Scenario } from '@quorum/sim';
import { truncateAtWord } from '@quorum/util';
import { crossFeatureActions } from '../../../bot/links.ts';
import { buttons, heading, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { simulateActions } from '../../run-view/index.ts';
import type { SimulateCommandServices } from '../services.ts';

export function buildScenarioCatalog(services: SimulateCommandServices): Reply {
  const allScenarios = services.scenarios.ids.map((id) => services.scenarios.get(id));
  const groups = getCurriculum(services)
    .topics.map(({ id, title }) => ({ title, scenarios: allScenarios.filter(({ topic }) => topic === id) }))
    .filter(({ scenarios }) => scenarios.length > 0);
  const options = groups.flatMap(({ scenarios }) =>
    scenarios.map(({ id, title, summary }) => ({
      value: id,
      label: title,
      description: truncateAtWord(summary, 75),
    })),
  );
  const title = heading('Choose a scenario to run');
  const list = groups.map(
    (group) => `- **${group.title}**: ${group.scenarios.map((s) => s.title).join(' · ')}`,
  );
  const menu: MessageBlock = {
    kind: 'select',
    action: simulateActions.list.id(),
    placeholder: 'Choose a scenario',
    options,
  };
  return { blocks: [title, text(list.join('\n')), menu], summary: [title, menu] };
}

export function buildPresetPicker({ id, title, summary, presets }: Scenario): MessageBlock[] {
  const options = Object.entries(presets).map(([value, preset]) => ({
    value,
    label: truncateAtWord(preset.title, 75),
    description: truncateAtWord(preset.description, 75),
  }));
  return [
    heading(title),
    text(summary),
    {
      kind: 'select',
      action: simulateActions.preset.id({ scenarioId: id }),
      placeholder: 'Choose a preset',
      options,
    },
    buttons(
      { action: simulateActions.list.id({ tag: 'all' }), label: '◀ Back' },
      { action: crossFeatureActions.learn.open.id({ lessonId: id }), label: 'Lesson' },
    ),
  ];
}
