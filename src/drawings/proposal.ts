/**
 * Proposes a component for each box of a parsed diagram, for its author to confirm. Only the types are guessed. Rules that
 * inferred traffic, responses and read paths misread most real diagrams, and their mistakes were hard to see.
 */
import { COMPONENT_TYPES, type ComponentType } from '@quorum/judge/notation';
import { pick } from 'es-toolkit';
import type { DiagramPoint } from '../infra/render/architecture/place/diagram.ts';
import { classifyBox, splitBoxText } from './boxes.ts';
import {
  flattenLabel,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  splitLabelIntoLines,
} from './parsed-diagram.ts';
import { type Copies, findCopies, findListedCopies } from './replicas.ts';

/** It is plain data, so a user corrects it by changing its type. */
export interface ProposedBox {
  /** The name in the box. It is a single line, and unique within the drawing. */
  readonly label: string;
  /** It is absent if the box is left out, because a design doesn't declare such things or nothing says what it is. */
  readonly type?: ComponentType;
  /** The label of the store whose standby or replica it is. This counts only while it has no type of its own. */
  readonly copyOf?: string;
  /** What it adds to that store, or else what its own label lists. */
  readonly copies?: Copies;
  /** A Mermaid diagram has no positions. */
  readonly center?: DiagramPoint;
}

/** @param defaultType The type of a box that is no copy, if nothing says what it is. */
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
  return typed.map(({ label, type, ...box }) => {
    const copy = copies.get(box.id);
    return {
      label,
      type: copy || type === 'other' ? undefined : (type ?? defaultType),
      center: box.center,
      copyOf: typed.find(({ id }) => id === copy?.storeId)?.label,
      copies: copy ? pick(copy, ['standbys', 'replicas']) : findListedCopies(box),
    };
  });
}

/** An arrow to a group of one box leads to that box. Any other group with an arrow becomes a box of its own. */
export function attachArrowsToBoxes(diagram: ParsedDiagram): { boxes: ParsedBox[]; arrows: ParsedArrow[] } {
  const boxes = new Map<string, ParsedBox>(diagram.boxes.map((box) => [box.id, box]));
  const resolveEnd = (id: string): string => {
    const group = diagram.groups.find((one) => one.id === id);
    if (!group || boxes.has(id)) return id;
    const [member, otherMember] = diagram.boxes.filter((box) => box.group === id);
    if (member && !otherMember) return member.id;
    boxes.set(id, { id, text: splitLabelIntoLines(group.title), center: group.center });
    return id;
  };
  const arrows = diagram.arrows.map((arrow) => ({
    ...arrow,
    from: resolveEnd(arrow.from),
    to: resolveEnd(arrow.to),
  }));
  return { boxes: [...boxes.values()], arrows };
}

function claimLabel(label: string, takenLabels: Set<string>): string {
  let unique = label;
  for (let number = 2; takenLabels.has(unique.toLowerCase()); number++) unique = `${label} ${number}`;
  takenLabels.add(unique.toLowerCase());
  return unique;
}
