/** What the readers of Excalidraw and draw.io produce: shapes and connectors, each with its position. */
import { formatThousands, InvalidInputError } from '@quorum/util';
import type { DiagramPoint, DiagramRect } from '../infra/render/architecture/place/diagram.ts';
import type { BoxKind } from './vocabulary.ts';

export interface Canvas {
  readonly shapes: readonly CanvasShape[];
  readonly connectors: readonly CanvasConnector[];
}

export interface CanvasShape {
  readonly id: string;
  /** Plain text, which may be empty or have several lines. */
  readonly label: string;
  readonly rect: DiagramRect;
  /** It is only text, without an outline. */
  readonly isText: boolean;
  readonly isPicture: boolean;
  readonly suggestedKind?: BoxKind;
  /** The ids of the elements that it is made of, such as the strokes of an icon or the rows of a table. */
  readonly partIds?: readonly string[];
}

export interface CanvasConnector {
  readonly id: string;
  /** The points that it runs through. It is empty if the file leaves the route to the editor. */
  readonly path: readonly DiagramPoint[];
  readonly start: ConnectorEnd;
  readonly end: ConnectorEnd;
  readonly label: string;
}

export interface ConnectorEnd {
  /** The id of the element that the end is bound to. */
  readonly boundId?: string;
  readonly point?: DiagramPoint;
  readonly hasHead: boolean;
}

/** Positions are compared in pairs, so this bounds the time that a canvas takes. */
const MAX_ELEMENTS = 3000;

/** A dot, a bar or a crow's foot at the end of a line gives it no direction. */
export const isArrowhead = (name: string | null | undefined): boolean =>
  !!name && !/^(?:none|oval|circle|dot|bar|dash|diamond|ER|crowfoot|cardinality)/.test(name);

/** @throws InvalidInputError if a drawing has too many elements. */
export function checkElementCount(count: number): void {
  if (count > MAX_ELEMENTS)
    throw new InvalidInputError(
      `A drawing can have at most ${formatThousands(MAX_ELEMENTS)} elements. Select the part that you need, copy it and paste it here.`,
    );
}
