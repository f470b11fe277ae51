/** What the judge's diagram copies and pastes: components and notes. */

import type { DiagramPoint } from '../../src/infra/render/architecture/place/index.ts';
import type { WhiteboardNote } from '../../src/lib/drawing.ts';
import type { ClipboardFormat } from '../lib/clipboard.ts';

/** Gives a canvas access to the design's text, where pasted components are declared. */
export interface DesignSource {
  /** Returns what follows the colon in a component's declaration, or undefined if the component can't be copied. */
  findDefinition(name: string): string | undefined;
  /** Adds statements to the text. It is absent while the text is read-only. */
  addLines?(lines: readonly string[]): void;
  /** Undoes or redoes an edit of the text. */
  travel(direction: 'undo' | 'redo'): void;
}

/** Arrows follow from the flows, so they are not copied. */
export interface Clipping {
  readonly components: readonly (DiagramPoint & { readonly name: string; readonly definition: string })[];
  readonly notes: readonly WhiteboardNote[];
}

/** Numbers the components whose names are taken, as in `cache2`. */
export function renameComponents(clipping: Clipping, takenNames: readonly string[]): Clipping {
  const taken = new Set(takenNames.map((name) => name.toLowerCase()));
  const components = clipping.components.map((component) => {
    let { name } = component;
    for (let n = 2; taken.has(name.toLowerCase()); n++) name = `${component.name.replace(/\d+$/, '')}${n}`;
    taken.add(name.toLowerCase());
    return { ...component, name };
  });
  return { ...clipping, components };
}

export const formatDeclarations = ({ components }: Clipping): string[] =>
  components.map(({ name, definition }) => `${name}: ${definition}`);

export const CLIPPING_FORMAT: ClipboardFormat<Clipping> = {
  type: 'application/x-quorum-design',
  formatText: (clipping) =>
    [...formatDeclarations(clipping), ...clipping.notes.map(({ text }) => text)].join('\n'),
};
