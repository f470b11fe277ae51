/** Adds a drawing's boxes to the design for a problem. Arrows are not imported, because the flows imply them. */
import type { ProposedBox } from './proposal.ts';

export interface ImportedBox extends ProposedBox {
  /** The component's name, which is empty if the box is left out. */
  readonly name: string;
  /** It is false if the box is left out, or if the design already has a component with its name. */
  readonly isAdded: boolean;
}

/** Returns the design with a line for each new component in front of it, and what became of each box. */
export function addComponents(
  designText: string,
  proposed: readonly ProposedBox[],
): { readonly text: string; readonly boxes: readonly ImportedBox[] } {
  const names = nameComponents(proposed);
  const declared = new Set([...designText.toLowerCase().matchAll(/^(\w+) *:/gm)].map(([, name]) => name));
  const boxes = proposed.map((box, i) => {
    const name = names[i] ?? '';
    return { ...box, name, isAdded: box.type !== undefined && !declared.has(name) };
  });
  const lines = boxes
    .filter(({ isAdded }) => isAdded)
    .map(({ label, type, name }) => `${name}: ${type} # ${label}`);
  return { text: [...lines, designText].join('\n'), boxes };
}

/** Returns a line such as `Orders DB: postgres (as orders_db)`, for a list that has no menus. */
export const formatImportedBox = (box: ImportedBox): string =>
  `${box.label}: ${box.type ? `${box.type} (${describeImportedBox(box)})` : 'left out'}`;

/** Returns text such as `as orders` for a box that has a type, and an empty string for one that is left out. */
export function describeImportedBox({ type, name, isAdded }: ImportedBox): string {
  if (!type) return '';
  if (!isAdded) return `${name} is already in your design`;
  const needsFlow = type === 'service' && name !== 'api' && name !== 'worker';
  return needsFlow ? `as ${name}, which needs a flow that runs in it` : `as ${name}`;
}

/**
 * Gives each box a name that a design allows. Flows run in `api` and `worker` unless they say otherwise,
 * so the first service and the first worker get those names.
 */
function nameComponents(boxes: readonly ProposedBox[]): string[] {
  const names: string[] = [];
  for (const { label, type } of boxes) {
    const ownName = label
      .normalize('NFD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('_')
      .replace(/^(?=\d)/, 'n');
    const defaultService = /worker|consumer|job/i.test(label) ? 'worker' : 'api';
    const base =
      type === 'service' && !names.includes(defaultService) ? defaultService : (ownName ?? `${type}`);
    let name = base;
    for (let number = 2; names.includes(name); number++) name = `${base}_${number}`;
    names.push(type ? name : '');
  }
  return names;
}
