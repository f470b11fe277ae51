/** Suggests what to simulate: while a learner types, under an example, and when their words name no scenario. */

import { getDefaultPreset, type Scenario, type ScenarioRegistry } from '@quorum/sim';
import { truncateAtWord } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import { type MessageBlock, type Reply, type SelectOption, text } from '../../../chat/index.ts';
import { completeScenario, resolveScenario, suggestStories } from '../../../content/scenario-resolver.ts';
import { getCurriculum } from '../../course/index.ts';
import { offerSimulations, simulateActions } from '../../run-view/index.ts';
import type { SimulateRequest } from '../rules/request.ts';
import type { SimulateViewContext } from '../services.ts';

const toOption = (value: string, description: string): SelectOption => ({ value, label: value, description });

/** Lists the values of an option that go with the options already entered. A preset means nothing without its scenario. */
export function listSuggestions(
  option: string,
  query: string,
  entered: Readonly<Record<string, unknown>>,
  scenarios: ScenarioRegistry,
): SelectOption[] {
  // Choosing a suggestion would discard the options in a pasted line, or a setting in words.
  if (option === 'scenario' && (query.includes('=') || resolveScenario(query, scenarios)?.settings))
    return [];
  if (option === 'scenario')
    return uniqBy(completeScenario(query, scenarios), ({ scenario }) => scenario)
      .filter(({ scenario }) => !entered.preset || Object.hasOwn(scenario.presets, String(entered.preset)))
      .map(({ scenario: { id, title, presets }, preset }) =>
        preset && !entered.preset
          ? toOption(`${id} ${preset}`, `${title}: ${presets[preset]?.title}`)
          : toOption(id, title),
      );
  const certain = resolveScenario(String(entered.scenario ?? ''), scenarios);
  if (!certain) return [];
  return listVariants(option, certain.scenario, { preset: certain.preset, ...entered }).filter(
    ({ value, description }) => `${value} ${description}`.toLowerCase().includes(query.toLowerCase()),
  );
}

function listVariants(
  option: string,
  scenario: Scenario,
  { preset, against, animate }: Readonly<Record<string, unknown>>,
): SelectOption[] {
  const { presets, mutants } = scenario;
  const presetOptions = Object.entries(presets).map(([name, { title }]) => toOption(name, title));
  if (option === 'preset') return presetOptions.filter(({ value }) => value !== against);
  if (option !== 'against' || /^(true|on)$/.test(String(animate))) return [];
  return [
    ...presetOptions.filter(({ value }) => value !== (preset ?? getDefaultPreset(scenario))),
    ...Object.entries(mutants).map(([name, { description }]) => toOption(name, description)),
  ];
}

/** Offers every scenario, in the order of the course. */
export function buildScenarioMenu(context: SimulateViewContext): MessageBlock {
  const { scenarios } = context;
  const allScenarios = scenarios.ids.map((id) => scenarios.get(id));
  const options = getCurriculum(context)
    .topics.flatMap(({ id }) => allScenarios.filter(({ topic }) => topic === id))
    .map(({ id, title, summary }) => ({ value: id, label: title, description: truncateAtWord(summary, 75) }));
  return { kind: 'select', action: simulateActions.list.id(), placeholder: 'Choose a scenario', options };
}

/** Offers the stories that a request may mean. Their buttons keep its options. */
export function offerSimilarStories(
  { subject, preset, seed, animate, against, settings }: SimulateRequest,
  { scenarios, chatEvent }: SimulateViewContext,
): Reply {
  const stories = suggestStories(subject, scenarios);
  const offer = offerSimulations(
    preset ? uniqBy(stories, ({ scenario }) => scenario).map((story) => ({ ...story, preset })) : stories,
    formatPairs({ seed, animate, against, ...settings }),
  );
  // In Discord, a private reply to a mention is a direct message, and the channel would see no answer.
  return chatEvent.kind === 'message' ? offer : { ...offer, private: true, isRejection: true };
}

/** Formats values as `name=value`, leaving out those that are undefined. */
const formatPairs = (values: Record<string, unknown>): string[] =>
  Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => (/\s/.test(String(value)) ? `${name}="${value}"` : `${name}=${value}`));

/** Puts the notice about a substituted preset right under the picture, both in the full reply and in what a channel sees. */
export function addPresetNotice(shown: Reply, notice: string): Reply {
  const insert = (blocks: Reply['blocks']) =>
    blocks.toSpliced(blocks.findIndex(({ kind }) => kind === 'image') + 1, 0, text(notice));
  return { ...shown, blocks: insert(shown.blocks), ...(shown.summary && { summary: insert(shown.summary) }) };
}
