/** The shapes that diagrams are laid out with. */

import type { DiagramRect } from './architecture/place/diagram.ts';
import type { FontWeight } from './font-family.ts';
import type { ColorRole } from './palette.ts';
import { measureTextWidth } from './text-metrics.ts';

/**
 * A laid-out diagram, ready for Vega: plain shapes with pixel coordinates and color roles, in layers from
 * bottom to top.
 */
export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** The area in which time runs from left to right. */
  readonly plot?: DiagramRect;
  /** Background bands. */
  readonly areas: readonly BoxShape[];
  /** Grid lines and lane lines. */
  readonly lines: readonly PathShape[];
  /** Message arrows. */
  readonly links: readonly PathShape[];
  /** State bars, operations and badges. */
  readonly boxes: readonly BoxShape[];
  /** Crosses, measured spans and the playhead. */
  readonly marks: readonly PathShape[];
  readonly texts: readonly TextShape[];
  /** This layer and the following ones are overlays that dim future events and highlight the current step. */
  readonly overlayAreas: readonly BoxShape[];
  readonly overlayLines: readonly PathShape[];
  readonly overlayBoxes: readonly BoxShape[];
  readonly overlayTexts: readonly TextShape[];
}

export interface BoxShape extends DiagramRect {
  /** Omit it to draw only an outline. */
  readonly fill?: ColorRole;
  readonly fillOpacity?: number;
  readonly stroke?: ColorRole;
  readonly strokeWidth?: number;
  readonly dash?: readonly number[];
  readonly radius?: number;
}

export interface PathShape {
  /** An SVG path in pixel coordinates. */
  readonly path: string;
  /** These move the path's origin. */
  readonly x?: number;
  readonly y?: number;
  readonly stroke?: ColorRole;
  readonly strokeWidth?: number;
  readonly dash?: readonly number[];
  readonly cap?: 'round';
  readonly fill?: ColorRole;
  readonly fillOpacity?: number;
}

export interface TextShape {
  /** `x` is the start, center or end of the text, depending on `align`. `y` is its vertical center. */
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly paint: ColorRole;
  readonly size: number;
  readonly weight: FontWeight;
  readonly align: 'left' | 'center' | 'right';
}

/** Returns the x coordinates at which a text starts and ends. */
export function getLabelExtent({ text, x, size, weight, align }: TextShape): [number, number] {
  const width = measureTextWidth(text, size, weight);
  const left = x - width * { left: 0, center: 0.5, right: 1 }[align];
  return [left, left + width];
}

export type TextShapeStyle = Partial<Pick<TextShape, 'paint' | 'size' | 'weight' | 'align'>>;

/** Collects shapes into a `DiagramLayout`. */
export class DiagramBuilder {
  readonly width: number;
  readonly areas: BoxShape[] = [];
  readonly lines: PathShape[] = [];
  readonly links: PathShape[] = [];
  readonly boxes: BoxShape[] = [];
  readonly marks: PathShape[] = [];
  readonly texts: TextShape[] = [];
  readonly overlayAreas: BoxShape[] = [];
  readonly overlayLines: PathShape[] = [];
  readonly overlayBoxes: BoxShape[] = [];
  readonly overlayTexts: TextShape[] = [];

  readonly #minFontSize: number;

  constructor(width: number, minFontSize = 0) {
    this.width = width;
    this.#minFontSize = minFontSize;
  }

  /** Raises a font size to the smallest that this diagram allows. */
  clampFontSize(size: number): number {
    return Math.max(size, this.#minFontSize);
  }

  /** Adds a text and returns its width in pixels. */
  addText(text: string, x: number, y: number, style: TextShapeStyle = {}): number {
    return this.#write(this.texts, text, x, y, style);
  }

  addOverlayText(text: string, x: number, y: number, style: TextShapeStyle = {}): number {
    return this.#write(this.overlayTexts, text, x, y, style);
  }

  #write(layer: TextShape[], text: string, x: number, y: number, style: TextShapeStyle): number {
    const { paint = 'text', size = 20, weight = 400, align = 'left' } = style;
    if (text === '') return 0;
    layer.push({ x: roundPx(x), y: roundPx(y), text, paint, size, weight, align });
    return measureTextWidth(text, size, weight);
  }

  build(height: number, plot?: DiagramRect): DiagramLayout {
    const {
      width,
      areas,
      lines,
      links,
      boxes,
      marks,
      texts,
      overlayAreas,
      overlayLines,
      overlayBoxes,
      overlayTexts,
    } = this;
    const layers = {
      areas,
      lines,
      links,
      boxes,
      marks,
      texts,
      overlayAreas,
      overlayLines,
      overlayBoxes,
      overlayTexts,
    };
    return {
      width,
      height: Math.round(height),
      ...(plot && { plot }),
      ...layers,
    };
  }
}

/** Rounds to a tenth of a pixel, which is precise enough and keeps the SVG small. */
export const roundPx = (value: number): number => Math.round(value * 10) / 10;

export const formatLinePath = (x1: number, y1: number, x2: number, y2: number): string =>
  `M${roundPx(x1)},${roundPx(y1)}L${roundPx(x2)},${roundPx(y2)}`;

export const formatCrossPath = (x: number, y: number, armLength: number): string =>
  formatLinePath(x - armLength, y - armLength, x + armLength, y + armLength) +
  formatLinePath(x - armLength, y + armLength, x + armLength, y - armLength);

export const formatCirclePath = (x: number, y: number, r: number): string =>
  `M${roundPx(x - r)},${roundPx(y)}A${r},${r},0,1,1,${roundPx(x + r)},${roundPx(y)}A${r},${r},0,1,1,${roundPx(x - r)},${roundPx(y)}Z`;
