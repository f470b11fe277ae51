/**
 * A parsed diagram is what a file shows, in a form that does not depend on how it was written: boxes, groups, arrows and
 * notes. Each format has a reader that produces one. `board.ts` turns it into a drawing, and `proposal.ts` into components.
 */
import { InvalidInputError } from '@quorum/util';
import type { DiagramPoint } from '../infra/render/architecture/place/diagram.ts';
import { DRAWING_LIMITS, type DrawingArrow } from '../lib/drawing.ts';
import type { BoxKind } from './vocabulary.ts';

export interface ParsedDiagram {
  readonly boxes: readonly ParsedBox[];
  readonly groups: readonly ParsedGroup[];
  readonly arrows: readonly ParsedArrow[];
  readonly notes?: readonly ParsedNote[];
  /** The points where lines meet, which `junctions.ts` replaces with arrows. */
  readonly junctionIds?: readonly string[];
  /** How many unlabeled things on a canvas are not in the diagram, because they connect nothing or are pasted pictures. */
  readonly omitted?: { readonly connectors: number; readonly shapes: number; readonly pictures: number };
  /** The way that a flowchart runs, such as `LR` for left to right. */
  readonly direction?: string;
}

export interface ParsedNote {
  readonly id: string;
  readonly text: string;
  readonly center?: DiagramPoint;
}

/** Longer free text is a remark, even if it lies on an arrow or an arrow points at it. */
export const MAX_NAME_LENGTH = 50;

/** The name of a shape that has arrows but no label. */
export const UNLABELED_NAME = 'Unlabeled';

export interface ParsedBox {
  readonly id: string;
  /** The lines of text in the box. The first is its name, and the others are captions. */
  readonly text: readonly string[];
  /** The text exactly as it was typed, if the format has plain text. */
  readonly label?: string;
  /** A sentence about what the box does, which says nothing reliable about its kind. */
  readonly description?: string;
  /** The kind that the box's shape or icon suggests. It counts only if the text says nothing. */
  readonly suggestedKind?: BoxKind;
  /** What the format itself states about the box, as C4 does with `Person` and `System_Ext`. */
  readonly stereotype?: 'person' | 'external';
  /** In the drawing's own pixels, with y growing downward. */
  readonly center?: DiagramPoint;
  /** The id of the innermost group that contains the box. */
  readonly group?: string;
}

export interface ParsedGroup {
  readonly id: string;
  /** It is empty if the group has none. */
  readonly title: string;
  /** The id of the innermost group that contains this one. */
  readonly group?: string;
  readonly center?: DiagramPoint;
}

/** Each end is the id of a box, a group, a note or a junction. */
export interface ParsedArrow {
  readonly from: string;
  readonly to: string;
  /** Plain text. */
  readonly label?: string;
  readonly heads?: DrawingArrow['heads'];
}

/** A page is empty, or is a type of diagram that has no components, so another page may be the one to read. */
export class NothingToImportError extends InvalidInputError {}

/** Orders the ends of a line so that a single head is at `to`. */
export function orientArrow<End>(
  start: End,
  end: End,
  hasStartHead: boolean,
  hasEndHead: boolean,
): { from: End; to: End; heads?: ParsedArrow['heads'] } {
  if (hasStartHead === hasEndHead) return { from: start, to: end, heads: hasEndHead ? 'both' : 'none' };
  return hasEndHead ? { from: start, to: end } : { from: end, to: start };
}

/** Boxes can still be left out, so a diagram may have more boxes than a design may have components. */
const SIZE_LIMITS = { boxes: DRAWING_LIMITS.boxes, groups: 150, arrows: DRAWING_LIMITS.arrows } as const;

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

export const flattenLabel = (label = ''): string => splitLabelIntoLines(label).join(' ');
