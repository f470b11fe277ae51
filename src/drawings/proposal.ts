/** Proposes a component for each box of a sketch, for its author to confirm. Only the types are guessed. */
import { COMPONENT_TYPES, type ComponentType } from '@quorum/judge/notation';
import { classifyBox, splitBoxText } from './boxes.ts';
import {
  checkDiagramSize,
  type Sketch,
  type SketchBox,
  type SketchPoint,
  splitLabelIntoLines,
} from './sketch.ts';

/** It is plain data, so a user corrects it by changing its type. */
export interface ProposedBox {
  /** The name in the box. It is a single line, and unique within the drawing. */
  readonly label: string;
  /** It is absent if the box is left out, because a design doesn't declare such things or nothing says what it is. */
  readonly type?: ComponentType;
  /** A Mermaid diagram has no positions. */
  readonly center?: SketchPoint;
}

/** @throws InvalidInputError if the sketch is too large. */
export function proposeBoxes(sketch: Sketch): ProposedBox[] {
  for (const what of ['boxes', 'groups', 'arrows'] as const) checkDiagramSize(what, sketch[what].length);
  const { boxes, arrows } = attachArrowsToBoxes(sketch);
  const takenLabels = new Set<string>();
  return boxes.map((box) => {
    const isEntrance = arrows.some(({ from }) => from === box.id) && !arrows.some(({ to }) => to === box.id);
    const kind = classifyBox(box, isEntrance)?.kind;
    return {
      label: claimLabel(splitBoxText(box).name, takenLabels),
      type: COMPONENT_TYPES.find((type) => type === kind),
      center: box.center,
    };
  });
}

/** An arrow to a group of one box leads to that box. Any other group with an arrow becomes a box of its own. */
function attachArrowsToBoxes(sketch: Sketch) {
  const boxes = new Map<string, SketchBox>(sketch.boxes.map((box) => [box.id, box]));
  const resolveEnd = (id: string): string => {
    const group = sketch.groups.find((one) => one.id === id);
    if (!group || boxes.has(id)) return id;
    const [member, otherMember] = sketch.boxes.filter((box) => box.group === id);
    if (member && !otherMember) return member.id;
    boxes.set(id, { id, text: splitLabelIntoLines(group.title), center: group.center });
    return id;
  };
  const arrows = sketch.arrows.map(({ from, to }) => ({ from: resolveEnd(from), to: resolveEnd(to) }));
  return { boxes: [...boxes.values()], arrows };
}

function claimLabel(label: string, takenLabels: Set<string>): string {
  let unique = label;
  for (let number = 2; takenLabels.has(unique.toLowerCase()); number++) unique = `${label} ${number}`;
  takenLabels.add(unique.toLowerCase());
  return unique;
}
