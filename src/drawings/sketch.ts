/**
 * A sketch is what a diagram shows, in a form that does not depend on how it was written: boxes, groups and
 * arrows. Each format has a reader that produces a sketch, and `proposal.ts` turns it into components.
 */
import { InvalidInputError } from '@quorum/util';
import type { BoxKind } from './vocabulary.ts';

export interface Sketch {
  readonly boxes: readonly SketchBox[];
  readonly groups: readonly SketchGroup[];
  /** They are not imported, but they tell which boxes are clients or replicas, and which groups are components. */
  readonly arrows: readonly SketchArrow[];
}

/** A position in the drawing's own pixels, with y growing downward. */
export interface SketchPoint {
  readonly x: number;
  readonly y: number;
}

export interface SketchBox {
  readonly id: string;
  /** The lines of text in the box. The first is its name, and the others are captions. */
  readonly text: readonly string[];
  /** The kind that the box's shape or icon suggests. It counts only if the text says nothing. */
  readonly suggestedKind?: BoxKind;
  /** What the format itself states about the box, as C4 does with `Person` and `System_Ext`. */
  readonly stereotype?: 'person' | 'external';
  readonly center?: SketchPoint;
  /** The id of the innermost group that contains the box. */
  readonly group?: string;
}

export interface SketchGroup {
  readonly id: string;
  readonly title: string;
  readonly center?: SketchPoint;
}

/** Each end is the id of a box, a group or a junction. */
export interface SketchArrow {
  readonly from: string;
  readonly to: string;
  readonly label?: string;
}

/** Boxes can still be left out, so a diagram may have more boxes than a design may have components. */
const SIZE_LIMITS = { boxes: 150, groups: 150, arrows: 600 } as const;

/**
 * Bounds the time that an import takes. One line can stand for many arrows, so whatever expands such a
 * line calls this as well.
 *
 * @throws InvalidInputError if the count is over the limit.
 */
export function checkDiagramSize(what: keyof typeof SIZE_LIMITS, count: number): void {
  if (count > SIZE_LIMITS[what])
    throw new InvalidInputError(
      `A drawing can have at most ${SIZE_LIMITS[what]} ${what}. Keep only the part that you need.`,
    );
}

const ENTITIES: Readonly<Record<string, string>> = { quot: '"', amp: '&', lt: '<', gt: '>', 35: '#' };

/** Some of the patterns that read a label take quadratic time. */
const MAX_LABEL_LINE_LENGTH = 600;

/** Splits a label at its line breaks and removes HTML, Markdown, icons and emoji. */
export const splitLabelIntoLines = (label: string): string[] =>
  label
    .split(/<\/?br\s*\/?>|\\n|\n/i)
    .map((line) =>
      line
        .slice(0, MAX_LABEL_LINE_LENGTH)
        .replace(/<\/?[a-z][^<>]*>/gi, ' ')
        .replace(
          /[#&](\w+);/g,
          (_entity, name: string) => (Object.hasOwn(ENTITIES, name) && ENTITIES[name]) || ' ',
        )
        .replace(
          /\bfa[bklrs]?:fa-[\w-]+|\p{Extended_Pictographic}|\p{Emoji_Modifier}|\u200d|\ufe0f|\u20e3/gu,
          '',
        )
        .replace(/["“”`]|\*\*/g, '')
        .replace(/\s+/g, ' ')
        .trim(),
    )
    .filter((line) => /[\p{L}\p{N}]/u.test(line));
