/** Adds a drawing's boxes to the design for a problem. Arrows are not imported, because the flows imply them. */
import { COMPONENT_SIZES } from '@quorum/judge/catalog';
import { formatCountWithNoun } from '@quorum/util';
import { difference, sumBy } from 'es-toolkit';
import type { ProposedBox } from './proposal.ts';

export interface ImportedBox extends ProposedBox {
  /** The component's name, which is empty if the box is left out. */
  readonly name: string;
  /** It is false if the box is left out, or if the design already has a component with its name. */
  readonly isAdded: boolean;
  /** The judge refuses a service in which no flow runs, so its line starts as a comment. */
  readonly needsFlow: boolean;
  /** The name of the component of which it is a standby, a replica or a node. */
  readonly storeName?: string;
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
    const storeName = box.type ? undefined : names[proposed.findIndex(({ label }) => label === box.copyOf)];
    const needsFlow =
      box.type === 'service' &&
      !['api', 'worker'].includes(name) &&
      !new RegExp(`^[^#\\n]*, *in ${name} *:`, 'im').test(designText);
    return { ...box, name, storeName, needsFlow, isAdded: box.type !== undefined && !declared.has(name) };
  });
  const lines = boxes
    .filter(({ isAdded }) => isAdded)
    .map(
      (box) =>
        `${box.needsFlow ? '# ' : ''}${box.name}: ${[box.type, ...listSettings(box, boxes)].join(', ')} # ${box.label}`,
    );
  return { text: [...difference(lines, designText.split('\n')), designText].join('\n'), boxes };
}

/** PostgreSQL has one standby, so any other counts as a replica, as all do in Redis. The other stores manage their own copies. */
function listSettings(store: ImportedBox, boxes: readonly ImportedBox[]): string[] {
  const sizes = store.type ? COMPONENT_SIZES[store.type] : {};
  const copies = boxes.flatMap(
    (box) => ((box === store ? !box.copyOf : box.storeName === store.name) && box.copies) || [],
  );
  const hasStandby = sizes.standby !== undefined && copies.some(({ standbys }) => standbys > 0);
  const others = sumBy(copies, ({ standbys, replicas }) => standbys + replicas) - Number(hasStandby);
  const count = Math.min(others, sizes.replicas?.max ?? 0);
  return [...(hasStandby ? ['standby'] : []), ...(count > 0 ? [formatCountWithNoun(count, 'replica')] : [])];
}

/** Returns a line such as `Orders DB: postgres (as orders_db)`, for a list that has no menus. */
export const formatImportedBox = (box: ImportedBox): string =>
  `${box.label}: ${box.type ? `${box.type} (${describeImportedBox(box)})` : describeImportedBox(box) || 'left out'}`;

/** Returns text such as `as orders` for a box that has a type or is a copy, and an empty string for one that is left out. */
export function describeImportedBox({
  type,
  name,
  isAdded,
  needsFlow,
  storeName,
  copies,
}: ImportedBox): string {
  if (storeName && !copies) return `a node of ${storeName}`;
  if (storeName)
    return `${copies?.standbys ? 'a standby' : copies?.replicas === 1 ? 'a replica' : 'replicas'} of ${storeName}`;
  if (!type) return '';
  if (!isAdded) return `${name} is already in your design`;
  return needsFlow ? `as ${name}, commented out until you use it` : `as ${name}`;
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
