import { MAX_ACTION_ID_LENGTH } from '../../../bot/action-id.ts';
import { createCommandButton } from '../../../bot/command-buttons.ts';
import { fitButtonLabel } from '../../../bot/links.ts';
import { buttons, type Reply, reply, text } from '../../../chat/index.ts';
import type { ScenarioMatch } from '../../../content/scenario-resolver.ts';

export const ALL_SIMULATIONS_BUTTON = createCommandButton('/simulate', 'All simulations');

/**
 * Offers the stories that a request may mean, by title, or says that there is none.
 *
 * @param pairs Options and settings that the buttons keep, such as `seed=7`.
 */
export function offerSimulations(matches: readonly ScenarioMatch[], pairs: readonly string[] = []): Reply {
  if (matches.length === 0)
    return reply(
      text('I don’t have a simulation of that. You can choose another from the catalog.'),
      buttons(ALL_SIMULATIONS_BUTTON),
    );
  const lines = matches.map(({ scenario: { title, summary, presets }, preset = '' }) =>
    presets[preset] ? `- **${presets[preset].title}** · ${title}` : `- **${title}** · ${summary}`,
  );
  const choices = matches
    .map(({ scenario, preset, settings = {} }) =>
      createCommandButton(
        [
          '/simulate',
          scenario.id,
          ...(preset ? [`preset=${preset}`] : []),
          ...Object.entries(settings).map((pair) => pair.join('=')),
          ...pairs,
        ].join(' '),
        fitButtonLabel(scenario.presets[preset ?? '']?.title ?? scenario.title),
      ),
    )
    .filter(({ action }) => action.length <= MAX_ACTION_ID_LENGTH);
  return reply(
    text(`Did you mean ${matches.length > 1 ? 'one of these' : 'this one'}?\n${lines.join('\n')}`),
    buttons(...choices, ALL_SIMULATIONS_BUTTON),
  );
}
