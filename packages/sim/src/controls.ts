import { capitalize } from '@quorum/util';
import type { ParamDefinition } from './params.ts';

/** A labeled group of buttons, each of which reruns the scenario with some parameters changed. */
export interface RunControl {
  readonly label: string;
  readonly options: readonly {
    readonly label: string;
    readonly settings: Readonly<Record<string, string>>;
    /** Set only if the options are alternatives, of which one is in effect. */
    readonly isSelected?: boolean;
  }[];
}

/** Builds the control that switches a parameter between its choices. */
export const createChoiceControl = (
  label: string,
  name: string,
  { choices = [] }: ParamDefinition<string>,
  current: string,
): RunControl => ({
  label,
  options: choices.map((choice) => ({
    label: capitalize(choice.replaceAll('-', ' ')),
    settings: { [name]: choice },
    isSelected: choice === current,
  })),
});
