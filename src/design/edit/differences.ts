/** Compares two designs by meaning, regardless of how they are worded. */
import type { Design, DesignComponent } from '../model/design.ts';
import { describeDesignFault } from '../model/fault-description.ts';
import { formatComponentDefinition } from '../text/component.ts';
import { formatCallPhrases } from '../text/format.ts';
import { splitSettingPhrases } from '../text/statements.ts';
import { formatDesignTarget } from '../text/targets.ts';

/** Each item is a fragment of notation, such as `shop: 6 instances`. */
export interface DesignDifferences {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

/** Returns the items of `items` that remain after removing each of `others` once. */
export function subtractItems(items: readonly string[], others: readonly string[]): string[] {
  const rest = [...items];
  for (const other of others) if (rest.includes(other)) rest.splice(rest.indexOf(other), 1);
  return rest;
}

/** Lists a component's type, placement, notes and the settings whose values differ from their defaults. */
export const listComponentFacts = (component: DesignComponent): string[] =>
  splitSettingPhrases(
    formatComponentDefinition({ ...component, defaultedSettings: Object.keys(component.settings) }),
  ).map((phrase) => `${component.name}: ${phrase}`);

function listFacts(design: Design): string[] {
  return [
    ...design.components.flatMap(listComponentFacts),
    ...design.calls.map((call) =>
      [`${call.from} -> ${call.to}`, formatCallPhrases(design, call)].filter(Boolean).join(': '),
    ),
    ...design.targets.map(formatDesignTarget),
    ...(design.faults ?? []).map(describeDesignFault),
    ...(design.preservedLines ?? []).map(({ text }) => text),
  ];
}

/** A component makes its calls in the order in which they are written. */
const listCallOrders = ({ components, calls }: Design): string[] =>
  components.map(
    ({ name }) =>
      `${name} calls ${calls.flatMap(({ from, to }) => (from === name ? [to] : [])).join(', then ')}`,
  );

export function findDesignDifferences(before: Design, after: Design): DesignDifferences {
  const compare = (list: (design: Design) => string[]) => {
    const [old, current] = [list(before), list(after)];
    return { added: subtractItems(current, old), removed: subtractItems(old, current) };
  };
  const differences = compare(listFacts);
  return countDifferences(differences) > 0 ? differences : compare(listCallOrders);
}

export const countDifferences = ({ added, removed }: DesignDifferences): number =>
  added.length + removed.length;
