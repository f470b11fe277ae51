/** Finds settings that were written but have no effect, such as a failover time without a standby. */

import { requireDefined } from '@quorum/util';
import type { Design, DesignCall, DesignComponent } from '../model/design.ts';
import type { ComponentSettingDefinitions } from '../model/kind.ts';
import { componentKinds, listIneffectiveSettings } from '../model/kinds/index.ts';
import { DESIGN_CALL_SETTINGS } from '../text/call.ts';
import { formatComponentDefinition } from '../text/component.ts';
import { formatSettingPhrase, getDefaultSettingValue } from '../text/phrases.ts';

export interface IneffectiveSetting {
  readonly component: DesignComponent;
  /** A clause such as "`failover in 30 s` has no effect on `orders`". */
  readonly finding: string;
  /** A clause that says why. */
  readonly cause: string;
  /** The component's line without its ineffective settings. */
  readonly correctedLine: string;
}

export const findWrittenIneffectiveSettings = (design: Design): readonly IneffectiveSetting[] =>
  design.components.flatMap((component) => {
    const definitions: ComponentSettingDefinitions = componentKinds[component.kind].settings;
    const getDefinition = (key: string) => requireDefined(definitions[key], `the setting ${key}`);
    const written = Object.entries(listIneffectiveSettings(component)).filter(
      ([key]) => !component.defaultedSettings.includes(key),
    );
    if (written.length === 0) return [];
    const keys = written.map(([key]) => key);
    const corrected = formatComponentDefinition({
      ...component,
      settings: {
        ...component.settings,
        ...Object.fromEntries(keys.map((key) => [key, getDefaultSettingValue(getDefinition(key))])),
      },
      defaultedSettings: [...component.defaultedSettings, ...keys],
    });
    return written.map(([key, cause = '']) => {
      const phrase = formatSettingPhrase(
        getDefinition(key),
        requireDefined(component.settings[key], `the value of ${key}`),
      );
      return {
        component,
        finding: `\`${phrase}\` has no effect on \`${component.name}\``,
        cause,
        correctedLine: `${component.name}: ${corrected}`,
      };
    });
  });

/** Finds the calls that tune retries without making any, each with a clause that says so. */
export const findIneffectiveCallSettings = ({
  calls,
}: Design): readonly { call: DesignCall; finding: string }[] =>
  calls.flatMap((call) => {
    const { maxRetries, backoff, budget } = call.retries;
    const hasBackoff = backoff !== 0 && backoff !== Number(DESIGN_CALL_SETTINGS.backoff.param.default);
    if (maxRetries > 0 || (!hasBackoff && budget === undefined)) return [];
    const setting = hasBackoff ? 'backoff' : 'retry budget';
    return [
      { call, finding: `the ${setting} on \`${call.from} -> ${call.to}\` has no effect without retries` },
    ];
  });
