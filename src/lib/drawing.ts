/**
 * What a learner draws in a sketch or an interview. It needs no notation and is never judged. The server and the browser
 * share these types and limits. Coordinates are those of the top left corner, in pixels.
 */

export const BOX_SHAPES = ['client', 'service', 'store', 'cache', 'queue'] as const;
export type BoxShape = (typeof BOX_SHAPES)[number];

/** Every ID is unique within its drawing. */
export interface Drawing {
  readonly boxes: readonly DrawingBox[];
  readonly arrows: readonly DrawingArrow[];
  readonly notes: readonly WhiteboardNote[];
}

export interface DrawingBox {
  readonly id: string;
  readonly name: string;
  readonly shape: BoxShape;
  readonly x: number;
  readonly y: number;
}

export interface DrawingArrow {
  readonly id: string;
  /** Each end is the ID of a box or a note. */
  readonly from: string;
  readonly to: string;
  readonly label: string;
  /** Without it, the arrow has one head, at `to`. Imported drawings also have plain lines and two-way arrows. */
  readonly heads?: 'none' | 'both';
}

export interface WhiteboardNote {
  readonly id: string;
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

/** In pixels. A long name makes its box taller. */
export const BOX_SIZE = { width: 132, height: 56 } as const;

/** Lengths are in characters. `DRAFT_LIMITS` has the limits on notes. */
export const DRAWING_LIMITS = { boxes: 150, arrows: 600, nameLength: 200, labelLength: 200 } as const;

export function getDrawing(whiteboard: Partial<Drawing> | undefined): Drawing {
  const { boxes = [], arrows = [], notes = [] } = whiteboard ?? {};
  return { boxes, arrows, notes };
}

export const isDrawingEmpty = ({ boxes, notes }: Drawing): boolean => boxes.length + notes.length === 0;
