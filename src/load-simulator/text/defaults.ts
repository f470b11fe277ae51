import type { Design, DesignSettingValue } from '../model/design.ts';
import { listIneffectiveSettings } from '../model/kinds/index.ts';
import { listDefaultedSettingPhrases } from './component.ts';

const isSwitchedOff = (value: DesignSettingValue | undefined): boolean =>
  value === 0 || value === false || (typeof value === 'object' && value.text === 'fixed:0');

/** Lists the defaults that affect the run, with one line per component, such as `shop: concurrency 32`. */
export const describeDefaultedSettings = ({ components }: Design): string[] =>
  components.flatMap((component) => {
    const ineffective = listIneffectiveSettings(component);
    const defaultedSettings = component.defaultedSettings.filter(
      (name) => !isSwitchedOff(component.settings[name]) && !(name in ineffective),
    );
    const phrases = listDefaultedSettingPhrases({ ...component, defaultedSettings }).join(', ');
    return phrases === '' ? [] : [`${component.name}: ${phrases}`];
  });
