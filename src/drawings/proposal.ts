/**
 * Proposes a component for each box of a parsed diagram, for its author to confirm. Only the types are guessed. Rules that
 * inferred traffic, responses and read paths misread most real diagrams, and their mistakes were hard to see.
 */
import { COMPONENT_TYPES, type ComponentType } from '@quorum/judge/notation';
import { pick } from 'es-toolkit';
import type { DiagramPoint } from '../infra/render/architecture/place/diagram.ts';
import { classifyBox, splitBoxText } from './boxes.ts';
import { attachArrowsToBoxes, createNodeTest } from './groups.ts';
import { flattenLabel, type ParsedBox, type ParsedDiagram, UNLABELED_NAME } from './parsed-diagram.ts';
import { type Copies, findCopies, findListedCopies } from './replicas.ts';

/** It is plain data, so a user corrects it by changing its type. */
export interface ProposedBox {
  /** The name in the box. It is a single line, and unique within the drawing. */
  readonly label: string;
  /** It is absent if the box is left out, because a design doesn't declare such things or nothing says what it is. */
  readonly type?: ComponentType;
  /** The label of the component whose standby, replica or node it is. This counts only while it has no type of its own. */
  readonly copyOf?: string;
  /** What it adds to that store, which a mere node doesn't, or else what its own label lists. */
  readonly copies?: Copies;
  /** A Mermaid diagram has no positions. */
  readonly center?: DiagramPoint;
}

/** @param defaultType The type of a box that is no copy, if it has a name that doesn't say what it is. */
export function proposeBoxes(diagram: ParsedDiagram, defaultType?: ComponentType): ProposedBox[] {
  const { boxes, arrows } = attachArrowsToBoxes(diagram);
  const takenLabels = new Set<string>();
  const typed = boxes.map((box) => {
    const kind = classifyBox(box, arrows)?.kind;
    const type = COMPONENT_TYPES.find((one) => one === kind) ?? (kind && ('other' as const));
    return { ...box, type, label: claimLabel(splitBoxText(box).name, takenLabels) };
  });
  const copies = findCopies(
    typed,
    arrows.map((arrow) => ({ ...arrow, label: flattenLabel(arrow.label) })),
  );
  const getDefaultType = ({ text }: ParsedBox) => (text[0] === UNLABELED_NAME ? undefined : defaultType);
  const areNodes = createNodeTest(boxes);
  const components = typed.filter(
    (box) => (box.type ?? getDefaultType(box) ?? 'other') !== 'other' && !copies.has(box.id),
  );
  const findFirstNode = (id: string | undefined) => {
    const box = components.find((one) => one.id === id);
    return (
      box &&
      components.find(
        (one) =>
          one === box || (one.type === box.type && box.text[0] !== UNLABELED_NAME && areNodes(one, box)),
      )
    );
  };
  return typed.map(({ label, type, ...box }) => {
    const first = findFirstNode(box.id);
    if (first && first.id !== box.id) return { label, center: box.center, copyOf: first.label };
    const copy = copies.get(box.id);
    return {
      label,
      type: copy || type === 'other' ? undefined : (type ?? getDefaultType(box)),
      center: box.center,
      copyOf: findFirstNode(copy?.storeId)?.label,
      copies: copy ? pick(copy, ['standbys', 'replicas']) : findListedCopies(box),
    };
  });
}

function claimLabel(label: string, takenLabels: Set<string>): string {
  let unique = label;
  for (let number = 2; takenLabels.has(unique.toLowerCase()); number++) unique = `${label} ${number}`;
  takenLabels.add(unique.toLowerCase());
  return unique;
}
