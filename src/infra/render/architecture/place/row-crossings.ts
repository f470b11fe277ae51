// biome-ignore-all lint/style/noNonNullAssertion: Layout arithmetic indexes parallel arrays.

import type { DiagramGraph, DiagramRows } from './diagram.ts';
import type { ArrowPorts } from './ports.ts';

/** The distance, in pixels, that an arrow keeps from boxes and from other arrows. */
const CLEARANCE = { box: 12, arrow: 14 };

/**
 * Returns the x coordinates at which each arrow crosses the rows between its ends. It prefers to line up with
 * one end, then the nearest opening that is free in all of those rows, and finally chooses row by row.
 */
export function chooseArrowPassagesThroughRows(
  { arrows }: DiagramGraph,
  { boxes, isArrowWithinChain, heights }: DiagramRows,
  { startXs, endXs }: ArrowPorts,
): number[][] {
  const occupied = heights.map((): { readonly x: number; readonly from: number }[] => []);
  const isFree = (x: number, row: number) =>
    boxes.every((box) => box.row !== row || Math.abs(x - box.x) >= box.width / 2 + CLEARANCE.box) &&
    occupied[row]!.every((other) => Math.abs(other.x - x) >= CLEARANCE.arrow);
  const isCrossingRowArrow = (x: number, row: number) =>
    arrows.some(
      ({ fromBoxIndex, toBoxIndex }, i) =>
        isArrowWithinChain[i] &&
        boxes[fromBoxIndex]!.row === row &&
        x > boxes[fromBoxIndex]!.x &&
        x < boxes[toBoxIndex]!.x,
    );
  // An arrow that ends where another continues would look like a single arrow.
  const isClearOfOtherArrows = (x: number, row: number, arrow: number) =>
    [row - 1, row + 1].every((next) =>
      occupied[next]?.every(
        (other) => other.from === arrows[arrow]!.fromBoxIndex || Math.abs(other.x - x) >= CLEARANCE.arrow,
      ),
    ) &&
    arrows.every(({ fromBoxIndex, toBoxIndex }, i) => {
      if (i === arrow || fromBoxIndex === arrows[arrow]!.fromBoxIndex) return true;
      const isNear = (box: number, end: number) =>
        Math.abs(boxes[box]!.row - row) <= 1 && Math.abs(end - x) < CLEARANCE.arrow;
      return !isNear(fromBoxIndex, startXs[i]!) && !isNear(toBoxIndex, endXs[i]!);
    });
  const listOpenings = (row: number) => [
    ...boxes
      .filter((box) => box.row === row)
      .flatMap(({ x, width }) => [
        Math.floor(x - width / 2 - CLEARANCE.box),
        Math.ceil(x + width / 2 + CLEARANCE.box),
      ]),
    ...occupied[row]!.flatMap(({ x }) => [x - CLEARANCE.arrow, x + CLEARANCE.arrow]),
  ];
  return arrows.map(({ fromBoxIndex, toBoxIndex }, i) => {
    const [first, last] = [boxes[fromBoxIndex]!.row, boxes[toBoxIndex]!.row];
    const direction = last > first ? 1 : -1;
    const passed = Array.from(
      { length: Math.max(0, Math.abs(last - first) - 1) },
      (_, k) => first + direction * (k + 1),
    );
    if (isArrowWithinChain[i] || passed.length === 0) return [];
    const [a, b] = [startXs[i]!, endXs[i]!];
    const getDetour = (x: number) => Math.abs(x - a) + Math.abs(x - b);
    const findNearestOpening = (rows: readonly number[]) => {
      const candidates = [
        b,
        a,
        ...rows.flatMap(listOpenings).sort((x, y) => getDetour(x) - getDetour(y)),
      ].filter((x) => rows.every((row) => isFree(x, row)));
      return (
        candidates.find((x) =>
          rows.every((row) => isClearOfOtherArrows(x, row, i) && !isCrossingRowArrow(x, row)),
        ) ?? candidates[0]
      );
    };
    const straight = findNearestOpening(passed);
    const xs = passed.map((row) => straight ?? findNearestOpening([row]) ?? b);
    passed.forEach((row, k) => {
      occupied[row]!.push({ x: xs[k]!, from: fromBoxIndex });
    });
    return xs;
  });
}
