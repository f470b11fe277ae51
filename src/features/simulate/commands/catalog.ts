/** Replies for a user who is browsing. Each shows a run, with a menu of what else there is. */

import { createRunConfig, getDefaultPreset, type Scenario } from '@quorum/sim';
import { truncateAtWord } from '@quorum/util';
import type { Reply } from '../../../chat/index.ts';
import { getCurriculum } from '../../course/index.ts';
import { saveAndShowRun, simulateActions } from '../../run-view/index.ts';
import type { SimulateCommandContext } from '../services.ts';

/** Shows a run that needs no introduction, and offers every scenario in the order of the course. */
export async function showSampleRun(context: SimulateCommandContext, seed?: number): Promise<Reply> {
  const { scenarios } = context;
  const allScenarios = scenarios.ids.map((id) => scenarios.get(id));
  const options = getCurriculum(context)
    .topics.flatMap(({ id }) => allScenarios.filter(({ topic }) => topic === id))
    .map(({ id, title, summary }) => ({ value: id, label: title, description: truncateAtWord(summary, 75) }));
  const run = await saveAndShowRun(createRunConfig(scenarios.get('raft'), 'leader-crash', { seed }), context);
  const action = simulateActions.list.id();
  return {
    ...run,
    blocks: [...run.blocks, { kind: 'select', action, placeholder: 'Choose a scenario', options }],
  };
}

export const showDefaultPreset = (scenario: Scenario, context: SimulateCommandContext): Promise<Reply> =>
  saveAndShowRun(createRunConfig(scenario, getDefaultPreset(scenario)), context);
