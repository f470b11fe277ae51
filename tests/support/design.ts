import type { Design, DesignCall, DesignComponent } from '../../src/load-simulator/model/design.ts';
import type { ComponentSetting } from '../../src/load-simulator/model/kind.ts';
import { type ComponentKindId, componentKinds } from '../../src/load-simulator/model/kinds/index.ts';

/** Creates a component from settings in text form. Omitted settings get their defaults. */
export function createComponent(
  name: string,
  kind: ComponentKindId,
  settingValues: Readonly<Record<string, string | number>> = {},
  overrides: Partial<DesignComponent> = {},
): DesignComponent {
  const definitions = Object.entries<ComponentSetting<unknown>>(componentKinds[kind].settings);
  const unknown = Object.keys(settingValues).find((key) => !definitions.some(([id]) => id === key));
  if (unknown !== undefined) throw new Error(`${kind} has no setting ${unknown}`);
  const settings = definitions.map(([id, { param }]) => [
    id,
    param.parse(String(settingValues[id] ?? param.default), id),
  ]);
  return { name, kind, settings: Object.fromEntries(settings), defaultedSettings: [], ...overrides };
}

/** Creates a call that is made once per request, with no timeout or retries. */
export function createCall(from: string, to: string, overrides: Partial<DesignCall> = {}): DesignCall {
  return {
    from,
    to,
    label: '',
    share: 1,
    times: 1,
    onMiss: false,
    async: false,
    isParallel: false,
    retries: { maxRetries: 0, backoff: 0 },
    idempotent: false,
    ...overrides,
  };
}

export const createDesign = (
  components: readonly DesignComponent[],
  calls: readonly DesignCall[],
): Design => ({
  title: 'a design',
  components,
  calls,
  targets: [],
});
