/** Edits designs, and describes the difference between two of them. Every function returns a copy. */
import type { Design, DesignCall, DesignComponent } from '../model/design.ts';
import type { ComponentSettingDefinitions } from '../model/kind.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { createDesignCall } from './call.ts';

/** Creates a component with default settings except for `overrides`, under a name that the design does not use. */
export function createComponent(
  design: Design,
  name: string,
  kind: DesignComponent['kind'],
  overrides: DesignComponent['settings'] = {},
): DesignComponent {
  if (design.components.some((c) => c.name.toLowerCase() === name.toLowerCase()))
    return createComponent(design, `${name} 2`, kind, overrides);
  const definitions: ComponentSettingDefinitions = componentKinds[kind].settings;
  const defaults = Object.entries(definitions).map(([key, { param }]) => [
    key,
    param.parse(param.default, key),
  ]);
  return {
    name,
    kind,
    settings: { ...Object.fromEntries(defaults), ...overrides },
    defaultedSettings: Object.keys(definitions).filter((key) => !(key in overrides)),
  };
}

/** Creates a call that is made once per request, with no timeout or retries. */
export const createCall = (from: string, to: string, overrides: Partial<DesignCall> = {}): DesignCall => ({
  ...createDesignCall({ from, to, label: '' }, {}),
  ...overrides,
});

export const withComponents = (design: Design, ...added: readonly DesignComponent[]): Design => ({
  ...design,
  components: [...design.components, ...added],
});

/** Replaces each of the given calls in place. The replacements take over its line, so they keep its order. */
export const withCallsReplaced = (
  design: Design,
  replaced: readonly DesignCall[],
  replace: (call: DesignCall) => readonly DesignCall[],
): Design => ({
  ...design,
  calls: design.calls.flatMap((call) =>
    replaced.includes(call) ? replace(call).map((one) => ({ ...one, line: call.line })) : [call],
  ),
});

/**
 * Returns a copy of the design with new settings for one component. They no longer count as defaults, so they
 * appear in the formatted text.
 */
export function withComponentSettings(
  design: Design,
  component: DesignComponent,
  overrides: DesignComponent['settings'],
): Design {
  const changed = {
    ...component,
    settings: { ...component.settings, ...overrides },
    defaultedSettings: component.defaultedSettings.filter((name) => !(name in overrides)),
  };
  return { ...design, components: design.components.map((c) => (c.name === changed.name ? changed : c)) };
}

/** Summarizes the differences between two designs in at most three items. */
export function describeDesignChanges(before: Design, after: Design): string {
  const changed = after.components.flatMap((component) => {
    const old = before.components.find((c) => c.name === component.name);
    if (old === undefined) return [`${component.name} added`];
    const settings: Readonly<Record<string, { readonly phrase: string }>> =
      componentKinds[component.kind].settings;
    return Object.entries(component.settings)
      .filter(([name, value]) => typeof value === 'number' && value !== old.settings[name])
      .map(([name, value]) =>
        describeSettingChange(component.name, old.settings[name], settings[name]?.phrase ?? '#', value),
      );
  });
  const removed = before.components.filter((c) => !after.components.some((o) => o.name === c.name));
  const descriptions = [...changed, ...removed.map((c) => `${c.name} removed`)];
  return descriptions.length > 3
    ? `${descriptions.slice(0, 2).join(', ')} and ${descriptions.length - 2} more`
    : descriptions.join(', ');
}

/** Returns text such as `shop: 4 → 6 instances`. */
export const describeSettingChange = (name: string, old: unknown, phrase: string, value: unknown): string =>
  phrase.startsWith('#')
    ? `${name}: ${formatValue(old)} → ${phrase.replace('#', formatValue(value))}`
    : `${name}: ${phrase.replace('#', `${formatValue(old)} → ${formatValue(value)}`)}`;

const formatValue = (value: unknown): string =>
  typeof value === 'number' ? value.toLocaleString('en-US') : String(value);
