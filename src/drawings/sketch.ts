/**
 * A sketch is what a diagram shows, in a form that does not depend on how it was written: boxes, groups and
 * arrows. Each format has a reader that produces a sketch, and `proposal.ts` turns it into components and calls.
 */
import { InvalidInputError } from '@quorum/util';
import type { ComponentKindId } from '../design/model/kinds/index.ts';

export interface Sketch {
  readonly format: 'flowchart' | 'c4' | 'architecture' | 'canvas';
  readonly title?: string;
  readonly boxes: readonly SketchBox[];
  readonly groups: readonly SketchGroup[];
  readonly arrows: readonly SketchArrow[];
  /** Lines that accompany the diagram and are already in the design notation, such as SLOs. */
  readonly notation: readonly NumberedLine[];
  /** Text on a canvas that belongs to no box or arrow. */
  readonly notes?: readonly SketchNote[];
  /** Sentences about whatever the reader had to leave out. */
  readonly warnings?: readonly string[];
}

/** A position in the drawing's own pixels, with y growing downward. */
export interface SketchPoint {
  readonly x: number;
  readonly y: number;
}

export interface SketchNote {
  readonly text: string;
  readonly center?: SketchPoint;
}

export interface NumberedLine {
  /** The line number in the user's text, starting at 1. Everything on a canvas is on line 1. */
  readonly line: number;
  readonly text: string;
}

export interface SketchBox {
  readonly id: string;
  /** The lines of text in the box. The first is its name, and the others are captions. */
  readonly text: readonly string[];
  /** The kind that the box's shape or icon suggests. It counts only if the text says nothing. */
  readonly suggestedKind?: ComponentKindId;
  /** What the format itself states about the box, as C4 does with `Person` and `System_Ext`. */
  readonly stereotype?: 'person' | 'external';
  readonly center?: SketchPoint;
  /** The id of the innermost group that contains the box. */
  readonly group?: string;
  readonly line: number;
}

export interface SketchGroup {
  readonly id: string;
  readonly title: string;
  readonly parent?: string;
  readonly center?: SketchPoint;
  readonly line: number;
}

export interface SketchArrow {
  /** The id of a box or a group. */
  readonly from: string;
  /** The id of a box or a group. */
  readonly to: string;
  readonly label: string;
  /** The number of arrowheads. With none or two, the order of `from` and `to` is only a hint. */
  readonly heads: 0 | 1 | 2;
  readonly isDotted?: boolean;
  /** An end was not bound to anything, and has been attached to the nearest box. */
  readonly isLoose?: boolean;
  readonly line: number;
}

/** The diagram cannot be read as an architecture. The message says why and what to do instead. */
export class UnreadableDiagramError extends InvalidInputError {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/** Boxes can still be left out, so a diagram may have more boxes than a design may have components. */
const SIZE_LIMITS = { boxes: 150, groups: 150, arrows: 600 } as const;

/**
 * Bounds the time that an import takes. One line can stand for many arrows, so whatever expands such a
 * line calls this as well.
 *
 * @throws UnreadableDiagramError if the count is over the limit.
 */
export function checkDiagramSize(what: keyof typeof SIZE_LIMITS, count: number, line: number): void {
  if (count > SIZE_LIMITS[what])
    throw new UnreadableDiagramError(
      line,
      `A design can have at most 100 components, but this diagram has ${what === 'arrows' ? `more than ${SIZE_LIMITS.arrows}` : count} ${what}. Keep only the path that you want to test.`,
    );
}

export const splitIntoNumberedLines = (text: string): NumberedLine[] =>
  text.split(/\r\n|[\n\r\u2028\u2029]/).map((content, index) => ({ line: index + 1, text: content }));

const ENTITIES: Readonly<Record<string, string>> = { quot: '"', amp: '&', lt: '<', gt: '>', 35: '#' };

/** This is enough for a component with all of its settings. */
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
