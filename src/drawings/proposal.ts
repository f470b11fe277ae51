/**
 * Turns a sketch into components and calls for its author to confirm. Each box becomes one component and each arrow
 * one call. Only the types are guessed: nothing is added, merged or reversed, and no traffic is assumed.
 */
import type { ComponentKindId } from '../design/model/kinds/index.ts';
import { formatComponentKind } from '../design/text/kind-names.ts';
import { classifyBox, describePlacement, findDeclaredKind, splitBoxText } from './boxes.ts';
import {
  checkDiagramSize,
  type NumberedLine,
  type Sketch,
  type SketchArrow,
  type SketchBox,
  type SketchGroup,
  type SketchNote,
  type SketchPoint,
} from './sketch.ts';

/** It is plain data, so a user corrects it by changing its fields. */
export interface ImportProposal {
  readonly title?: string;
  readonly boxes: readonly ProposedBox[];
  readonly arrows: readonly ProposedArrow[];
  readonly notes: readonly SketchNote[];
  /** Lines that are already in the design notation, such as SLOs. */
  readonly notation: readonly NumberedLine[];
  readonly warnings: readonly string[];
  /** Whether the author wrote the labels in the notation, so that a mistake is reported instead of being kept as prose. */
  readonly isLiteral: boolean;
}

export interface ProposedBox {
  readonly id: string;
  /** It is unique, and valid in the notation. */
  readonly name: string;
  readonly kind: ComponentKindId;
  /** Why the kind needs a closer look: nothing in the box suggests one, or its product has no model of its own. */
  readonly doubt?: 'unknown' | 'approximate';
  /** The text in the box besides its name. */
  readonly captions: readonly string[];
  /** Phrases such as `in zone a` and `in group Data`. */
  readonly placement: readonly string[];
  readonly center?: SketchPoint;
  /** The user left it out, along with its arrows. */
  readonly isLeftOut?: boolean;
  readonly line: number;
}

/** Both ends are ids of boxes. */
export interface ProposedArrow extends SketchArrow {
  readonly isLeftOut?: boolean;
}

const NO_ARROWS_WARNING =
  'This drawing has no arrows between its boxes, so it does not say which component calls which. Add calls such as `users -> api` before you run it.';

/** @throws UnreadableDiagramError if the sketch is too large. */
export function proposeImport(sketch: Sketch): ImportProposal {
  for (const what of ['boxes', 'groups', 'arrows'] as const)
    checkDiagramSize(what, sketch[what].length, sketch.boxes[0]?.line ?? 1);
  const { boxes, arrows, warnings } = attachArrowsToBoxes(sketch);
  checkDiagramSize('boxes', boxes.length, 1);
  // An exported design states the type of every box.
  const isLiteral =
    sketch.format === 'flowchart' &&
    boxes.every(({ text }) => text.length === 2 && findDeclaredKind(text[1] ?? ''));
  const takenNames = new Set<string>();
  const proposed = boxes.map((box): ProposedBox => {
    const { id, text, center, line } = box;
    const groups = listEnclosingGroups(sketch, box.group);
    if (isLiteral) {
      const [name = id, ...captions] = text;
      const placement = groups.slice(0, 1).map(({ title }) => `in group ${title}`);
      return { id, name, kind: findDeclaredKind(captions[0] ?? '') ?? 'service', captions, placement, line };
    }
    const { name, captions } = splitBoxText(box);
    const isEntrance = arrows.some(({ from }) => from === id) && !arrows.some(({ to }) => to === id);
    const term = classifyBox(box, isEntrance);
    return {
      id,
      name: claimName(name, takenNames),
      // The notation has the same default.
      kind: term?.kind ?? (isEntrance ? 'client' : 'service'),
      doubt: term === undefined ? 'unknown' : term.isApproximate ? 'approximate' : undefined,
      captions,
      placement: describePlacement(groups),
      center,
      line,
    };
  });
  // The notation has neither nested groups nor long names, so such titles are kept as notes.
  const lostGroups = sketch.groups.filter(
    (group) =>
      !proposed.some(({ id, placement }) => id === group.id || placement.includes(`in group ${group.title}`)),
  );
  return {
    title: sketch.title,
    boxes: proposed,
    arrows,
    notes: [...lostGroups.map(({ title, center }) => ({ text: title, center })), ...(sketch.notes ?? [])],
    notation: sketch.notation,
    warnings: [...(arrows.length === 0 ? [NO_ARROWS_WARNING] : []), ...(sketch.warnings ?? []), ...warnings],
    isLiteral,
  };
}

/** An arrow to a group of one box leads to that box. Any other group with an arrow becomes a box of its own. */
function attachArrowsToBoxes(sketch: Sketch) {
  const boxes = new Map<string, SketchBox>(sketch.boxes.map((box) => [box.id, box]));
  const warnings: string[] = [];
  const resolveEnd = (id: string, line: number): string => {
    if (boxes.has(id)) return id;
    const group = sketch.groups.find((one) => one.id === id);
    const [member, otherMember] = sketch.boxes.filter((box) => box.group === id);
    if (member && !otherMember) return member.id;
    const box = { id, text: group ? [group.title] : [], group: group?.parent, center: group?.center, line };
    boxes.set(id, box);
    if (member)
      warnings.push(
        `An arrow ends at the whole group \`${splitBoxText(box).name}\`, so the group is also a component. Move the arrow to the box that makes or receives the call.`,
      );
    return id;
  };
  const arrows = sketch.arrows.map((arrow) => ({
    ...arrow,
    from: resolveEnd(arrow.from, arrow.line),
    to: resolveEnd(arrow.to, arrow.line),
  }));
  return { boxes: [...boxes.values()], arrows, warnings };
}

/** Lists the groups around a box, starting with the innermost. */
function listEnclosingGroups({ groups }: Sketch, innermost: string | undefined): SketchGroup[] {
  const enclosing = new Set(groups.filter(({ id }) => id === innermost).slice(0, 1));
  for (const { parent } of enclosing)
    for (const group of groups) if (group.id === parent) enclosing.add(group);
  return [...enclosing];
}

function claimName(name: string, takenNames: Set<string>): string {
  let unique = name;
  for (let number = 2; takenNames.has(unique.toLowerCase()); number++) unique = `${name} ${number}`;
  takenNames.add(unique.toLowerCase());
  return unique;
}

const BOX_DOUBTS = {
  unknown: 'the label suggests no type',
  approximate: 'the closest type stands in for this product',
} as const;

/** Says in a few words why a box's type needs checking, if it does. */
export const describeBoxDoubt = ({ doubt }: ProposedBox): string | undefined => doubt && BOX_DOUBTS[doubt];

/** Says in a few words why an arrow needs checking, if it does. */
export function describeArrowDoubt({ isLoose, heads }: ProposedArrow): string | undefined {
  if (isLoose) return 'a loose end was attached to the nearest box';
  return heads === 1 ? undefined : `it has ${heads === 0 ? 'no head' : 'two heads'}, so check its direction`;
}

/** Lists what the author of a text diagram should check: the types, and whatever was left open. */
export function listProposalRemarks({ boxes, arrows, warnings, isLiteral }: ImportProposal): NumberedLine[] {
  const line = boxes[0]?.line ?? 1;
  const getName = (id: string) => boxes.find((box) => box.id === id)?.name;
  const types = [...Map.groupBy(isLiteral ? [] : boxes, describeBoxDoubt)].map(([doubt, alike]) => {
    const list = alike.map(({ name, kind }) => `\`${name}\` (${formatComponentKind(kind)})`).join(', ');
    const reason = doubt
      ? `Check these types, because ${doubt}`
      : 'These types come from the labels and shapes';
    return { line: alike[0]?.line ?? line, text: `${reason}: ${list}.` };
  });
  const doubtfulArrows = arrows.flatMap((arrow) => {
    const doubt = describeArrowDoubt(arrow);
    const call = `\`${getName(arrow.from)} -> ${getName(arrow.to)}\``;
    return doubt ? [{ line: arrow.line, text: `${call}: ${doubt}.` }] : [];
  });
  return [...warnings.map((text) => ({ line, text })), ...types, ...doubtfulArrows];
}
