/** Shows how a text or diagram was understood, so that its author can notice and correct a misreading. */
import { type Design, type DesignComponent, getDesignComponent } from '../model/design.ts';
import { componentKinds, listIneffectiveSettings } from '../model/kinds/index.ts';
import { formatDesign } from './format.ts';
import { formatComponentKind } from './kind-names.ts';

/**
 * Summarizes the calls, with each component's type where it first appears.
 *
 * @example
 * // fans (client) → shop (service) → seats (cache); shop → orders (database) on a miss
 */
export function summarizeDesignInterpretation(design: Design): string {
  const introduced = new Set<string>();
  const mention = (name: string): string => {
    if (introduced.has(name)) return name;
    introduced.add(name);
    return `${name} (${formatComponentKind(getDesignComponent(design, name).kind)})`;
  };
  let summary = '';
  let chainEnd: string | undefined;
  for (const { from, to, async, onMiss } of design.calls) {
    if (from !== chainEnd) summary += `${summary === '' ? '' : '; '}${mention(from)}`;
    summary += ` ${async ? '⇢' : '→'} ${mention(to)}${onMiss ? ' on a miss' : ''}`;
    chainEnd = onMiss ? undefined : to;
  }
  const unconnected = design.components.filter(({ name }) => !introduced.has(name));
  return [summary, ...unconnected.map(({ name }) => mention(name))].filter((part) => part !== '').join('; ');
}

/**
 * Formats the design in the notation with the assumed load, processing times and sizes written out, because
 * those are the assumptions that decide a run. The text describes the same design.
 */
export const formatInterpretedDesign = (design: Design): string =>
  formatDesign({ ...design, components: design.components.map(spellOutSizing) });

function spellOutSizing(component: DesignComponent): DesignComponent {
  const sizing: readonly string[] = [
    'requestRate',
    'processingTime',
    'hitRate',
    ...(componentKinds[component.kind].capacitySettings ?? []),
  ];
  const ineffective = listIneffectiveSettings(component);
  const isSpelledOut = (name: string) =>
    sizing.includes(name) && component.settings[name] !== 0 && !(name in ineffective);
  return {
    ...component,
    defaultedSettings: component.defaultedSettings.filter((name) => !isSpelledOut(name)),
  };
}
