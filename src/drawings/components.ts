/** Adds a drawing's boxes to the design for a problem. Arrows are not imported, because the flows imply them. */
import type { ComponentType } from '@quorum/judge/notation';
import type { ComponentKindId } from '../design/model/kinds/index.ts';
import type { ImportProposal, ProposedBox } from './proposal.ts';

/** The other kinds, such as clients, load balancers and third parties, are not declared in an answer. */
const TYPES_BY_KIND: Readonly<Partial<Record<ComponentKindId, ComponentType>>> = {
  database: 'postgres',
  dynamodb: 'dynamodb',
  cache: 'redis',
  cassandra: 'cassandra',
  s3: 's3',
  search: 'opensearch',
  cdn: 'cdn',
  queue: 'queue',
  topic: 'queue',
  kafka: 'stream',
  stream: 'stream',
  service: 'service',
  lambda: 'service',
  processor: 'service',
  websocket: 'service',
  workflow: 'service',
};

export interface BoxChoice {
  readonly box: ProposedBox;
  /** It is absent if the box is left out. */
  readonly type?: ComponentType;
}

export interface ImportedBox extends BoxChoice {
  /** The component's name, which is empty if the box is left out. */
  readonly name: string;
  /** It is false if the box is left out, or if the design already has a component with its name. */
  readonly isAdded: boolean;
}

/** Suggests a type for each box. A box whose label suggests nothing is left out. */
export const suggestComponentTypes = ({ boxes }: ImportProposal): BoxChoice[] =>
  boxes.map((box) => ({ box, type: box.doubt === 'unknown' ? undefined : TYPES_BY_KIND[box.kind] }));

/** Returns the design with a line for each new component in front of it, and what became of each box. */
export function addComponents(
  designText: string,
  choices: readonly BoxChoice[],
): { readonly text: string; readonly boxes: readonly ImportedBox[] } {
  const names = nameComponents(choices);
  const declared = new Set([...designText.toLowerCase().matchAll(/^(\w+) *:/gm)].map(([, name]) => name));
  const boxes = choices.map((choice, i) => {
    const name = names[i] ?? '';
    return { ...choice, name, isAdded: choice.type !== undefined && !declared.has(name) };
  });
  const lines = boxes
    .filter(({ isAdded }) => isAdded)
    .map(({ box, type, name }) => `${name}: ${type} # ${box.name}`);
  return { text: [...lines, designText].join('\n'), boxes };
}

/** Returns a line such as `Orders DB: postgres (as orders_db)`, for a list that has no menus. */
export const formatImportedBox = (imported: ImportedBox): string =>
  `${imported.box.name}: ${imported.type ? `${imported.type} (${describeImportedBox(imported)})` : 'left out'}`;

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
function nameComponents(choices: readonly BoxChoice[]): string[] {
  const names: string[] = [];
  for (const { box, type } of choices) {
    const ownName = box.name
      .normalize('NFD')
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('_')
      .replace(/^(?=\d)/, 'n');
    const defaultService = /worker|consumer|job/i.test(box.name) ? 'worker' : 'api';
    const base =
      type === 'service' && !names.includes(defaultService) ? defaultService : (ownName ?? `${type}`);
    let name = base;
    for (let number = 2; names.includes(name); number++) name = `${base}_${number}`;
    names.push(type ? name : '');
  }
  return names;
}
