import { memo } from 'react';
import { formatPercent } from '../../../../src/lib/format.ts';
import type { KeyOwnership } from '../../../../src/sim/evidence.ts';
import type { Palette } from './draw-timeline.ts';

/** Colors repeat when there are more nodes than this, but every bar also has its node's name. */
const NODE_TONES = ['strong', 'warning', 'good', 'accent', 'secondary', 'faded', 'bad', 'quiet'] as const;

/** Paints equal sectors clockwise from the top. */
function paintSectors(colors: readonly string[]): string {
  const stops = colors.flatMap((color, i) =>
    color === colors[i + 1] ? [] : `${color} 0 ${(i + 1) / colors.length}turn`,
  );
  return `conic-gradient(${stops.join(', ')})`;
}

/** Shows which node owns which keys, and the load that results. The second ring's outer band marks the keys that moved. */
export const KeyRings = memo(function KeyRings({
  ownership: { rings, text },
  palette,
}: {
  readonly ownership: KeyOwnership;
  readonly palette: Palette;
}) {
  const allLoads = rings.flatMap(({ loads }) => loads);
  const nodes = [...new Set(allLoads.map(({ node }) => node))];
  const peakShare = Math.max(...allLoads.map(({ share }) => share));
  const getColor = (node: string) => palette[NODE_TONES[nodes.indexOf(node) % NODE_TONES.length] ?? 'quiet'];
  return (
    <section className="pane key-rings" aria-label="Key ownership">
      <header>
        <h2>Key ownership</h2>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <div className="viewport" tabIndex={0}>
        {rings.map(({ title, sectors, loads }) => (
          <figure key={title}>
            <figcaption>{title}</figcaption>
            <div
              className="ring"
              style={{
                background: paintSectors(
                  sectors.map((node, i) =>
                    node === rings[0]?.sectors[i] ? palette.background : palette.text,
                  ),
                ),
              }}
            >
              <div style={{ background: paintSectors(sectors.map(getColor)) }} />
            </div>
            <ul>
              {loads.map(({ node, share }) => (
                <li key={node}>
                  <b>{node}</b>
                  <span style={{ width: `${(50 * share) / peakShare}%`, background: getColor(node) }} />
                  {formatPercent(share)}
                </li>
              ))}
            </ul>
          </figure>
        ))}
        <p className="hint">{text}</p>
      </div>
    </section>
  );
});
