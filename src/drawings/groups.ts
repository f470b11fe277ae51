/** Decides what an arrow means if it ends at a frame or a subgraph, and which boxes are the nodes of one component. */
import { memoize } from 'es-toolkit';
import { classifyBox, splitBoxText } from './boxes.ts';
import {
  checkDiagramSize,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  type ParsedGroup,
  splitLabelIntoLines,
} from './parsed-diagram.ts';

/** Such a title says where its members run, although `Data Center` ends like the name of a service. */
const PLACE = /\b(?:region|zone|az|data ?cent(?:er|re)|vpc|subnet|cloud|account|network)\b/i;
const NODE_NAME = /\b(?:node|instance|shard|broker|pod)$/;

/** Turns `Redis node 2` and `Redis Node B` into `redis node`. */
const getStem = (box: ParsedBox): string =>
  splitBoxText(box)
    .name.toLowerCase()
    .replace(/[ #_-]*\d+$|(?<=node|instance|shard|broker|pod) [a-z]$/, '');

const haveOneStem = (boxes: readonly ParsedBox[]): boolean => new Set(boxes.map(getStem)).size === 1;

/** Whether two boxes have one name, and either that name or a frame around only their like says that they are nodes. */
export function createNodeTest(boxes: readonly ParsedBox[]): (a: ParsedBox, b: ParsedBox) => boolean {
  const stems = new Map(boxes.map((box) => [box.id, getStem(box)]));
  const isCluster = memoize((id: string) => haveOneStem(boxes.filter(({ group }) => group === id)));
  return (a, b) =>
    stems.get(a.id) === stems.get(b.id) &&
    a.group === b.group &&
    (NODE_NAME.test(stems.get(a.id) ?? '') || (a.group !== undefined && isCluster(a.group)));
}

/** Lists the boxes in a group, at any depth. */
export function listMembers(
  { boxes, groups }: Pick<ParsedDiagram, 'boxes' | 'groups'>,
  groupId: string,
): ParsedBox[] {
  const ids = new Set([groupId]);
  for (const id of ids) for (const inner of groups) if (inner.group === id) ids.add(inner.id);
  return boxes.filter(({ group }) => group !== undefined && ids.has(group));
}

/** The id of the note that stands for a group on the whiteboard. */
export const getGroupNoteId = (groupId: string): string => `${groupId} members`;

/**
 * Moves each arrow that ends at a group to the boxes that it is for. A group becomes a box only if its title names a
 * component that none of its members is, as `Kafka` does around its topics. An arrow to a group such as `EU` ends at
 * the group's note.
 *
 * @throws InvalidInputError if that makes too many arrows.
 */
export function attachArrowsToBoxes(diagram: ParsedDiagram): { boxes: ParsedBox[]; arrows: ParsedArrow[] } {
  const boxes = new Map<string, ParsedBox>(diagram.boxes.map((box) => [box.id, box]));
  const getKind = memoize((box: ParsedBox) => classifyBox(box, diagram.arrows)?.kind);

  function resolveGroup({ id, title, center }: ParsedGroup): readonly { readonly id: string }[] {
    const members = listMembers(diagram, id);
    if (members.length === 1) return members;
    if (title === '') return listEntrances(members, diagram.arrows);
    const box = { id, text: splitLabelIntoLines(title), center };
    const kind = PLACE.test(title) ? undefined : getKind(box);
    const areMembersMeant = kind ? members.some((member) => getKind(member) === kind) : haveOneStem(members);
    const meant = members.filter((member) => !kind || (getKind(member) ?? kind) === kind);
    if (areMembersMeant) return listEntrances(meant, diagram.arrows);
    if (!kind && members.length > 0) return [{ id: getGroupNoteId(id) }];
    boxes.set(id, box);
    return [box];
  }

  const resolveEnd = memoize((id: string) => {
    const group = boxes.has(id) ? undefined : diagram.groups.find((one) => one.id === id);
    return group ? resolveGroup(group) : [{ id }];
  });
  const arrows: ParsedArrow[] = [];
  for (const arrow of diagram.arrows) {
    const [sources, targets] = [resolveEnd(arrow.from), resolveEnd(arrow.to)];
    // An arrow between a group and its own member is no loop, and a group's loop is not one for each member.
    for (const [i, { id: from }] of sources.entries())
      for (const [j, { id: to }] of targets.entries())
        if (arrow.from === arrow.to ? i + j === 0 : from !== to) arrows.push({ ...arrow, from, to });
    checkDiagramSize('arrows', arrows.length);
  }
  return { boxes: [...boxes.values()], arrows };
}

/** Leaves out the boxes that another of them calls, such as the database behind a service, unless that leaves none. */
function listEntrances(boxes: readonly ParsedBox[], arrows: readonly ParsedArrow[]): readonly ParsedBox[] {
  const ids = new Set(boxes.map(({ id }) => id));
  const called = new Set(
    arrows.filter(({ from, to, heads }) => !heads && from !== to && ids.has(from)).map(({ to }) => to),
  );
  const entrances = boxes.filter(({ id }) => !called.has(id));
  return entrances.length > 0 ? entrances : boxes;
}
