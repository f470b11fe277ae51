/** A select menu of the faults that can be injected at a given moment of a run. */

import { formatVirtualTime } from '@quorum/sim';
import type { FaultOption } from '@quorum/sim/exploration';
import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import type { MessageBlock } from '../../../chat/index.ts';

/**
 * Builds a select menu of faults, or several for a large cluster, each labeled with the kinds of fault that
 * it contains. Returns no blocks if there are no faults.
 */
export function buildFaultPicker(
  toActionId: (listIndex: number) => string,
  faultOptions: readonly FaultOption[],
): MessageBlock[] {
  const lists: FaultOption[][] = [];
  for (const group of Map.groupBy(faultOptions, ({ kind }) => kind).values()) {
    const sameKind = group.slice(0, SELECT_MENU_LIMITS.options);
    const last = lists.at(-1);
    if (last && last.length + sameKind.length <= SELECT_MENU_LIMITS.options) last.push(...sameKind);
    else lists.push(sameKind);
  }
  return lists.map((list, i) => ({
    kind: 'select',
    action: toActionId(i),
    placeholder: `At ${formatVirtualTime(getElementOrThrow(list, 0).atUs)}: ${[...new Set(list.map(({ verb }) => verb))].join(', ')}`,
    options: list.map(({ id, title, description }) => ({
      value: id,
      label: truncateAtWord(title, SELECT_MENU_LIMITS.label),
      description,
    })),
  }));
}

/**
 * Returns the fault that the user selected in a menu from `buildFaultPicker`.
 * @throws UserError if it is not one of the given options.
 */
export function getSelectedFault(
  { selectedValues }: ActionInteraction,
  faultOptions: readonly FaultOption[],
): FaultOption {
  const faultOption = faultOptions.find(({ id }) => id === selectedValues[0]);
  if (faultOption) return faultOption;
  throw new UserError(
    "That fault isn't available at this point in the run. Step to an event and choose a fault from its menu.",
  );
}
