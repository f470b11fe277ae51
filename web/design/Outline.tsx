import type { CSSProperties } from 'react';
import { DARK_FIGURE_COLORS, type FigureColor } from '../../src/infra/render/palette.ts';
import { formatOutline, SHAPE_STYLES } from '../../src/infra/render/shapes.ts';
import type { BoxShape } from '../../src/lib/drawing.ts';

const followTheme = (color: FigureColor) => `light-dark(${color}, ${DARK_FIGURE_COLORS[color]})`;

/** The shape of a box on the whiteboard or in the judge's diagram. `canvas.css` paints it. */
export function Outline({
  shape,
  width,
  height,
}: Readonly<{ shape: BoxShape; width: number; height: number }>) {
  const { stroke, fill, dash } = SHAPE_STYLES[shape];
  const colors = { '--stroke': followTheme(stroke), '--fill': followTheme(fill) } as CSSProperties;
  return (
    <svg
      className="shape"
      data-shape={shape}
      viewBox={`0 0 ${width} ${height}`}
      style={colors}
      aria-hidden="true"
    >
      <path d={formatOutline(shape, width, height)} strokeDasharray={dash?.join(' ')} />
    </svg>
  );
}
