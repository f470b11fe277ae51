import type { KeyOwnership } from '@quorum/sim';
import { formatPercent } from '@quorum/util';
import { memo } from 'react';
import type { Palette } from './draw-timeline.ts';

/** Colors repeat when there are more nodes than this, but every bar also has its node's name. */
const NODE_TONES = ['strong', 'warning', 'good', 'accent', 'secondary', 'faded', 'bad', 'quiet'] as const;

/** The distance of a key's dot from the center, as a share of the ring's width. */
const KEY_ORBIT_PERCENT = 36;

/** Paints equal sectors clockwise from the top. */
function paintSectors(colors: readonly string[]): string {
  const stops = colors.flatMap((color, i) =>
    color === colors[i + 1] ? [] : `${color} 0 ${(i + 1) / colors.length}turn`,
  );
  return `conic-gradient(${stops.join(', ')})`;
}

/** Shows which node owns which keys, and the load that results. The second ring's outer band marks the keys that moved. */
export const KeyRings = memo(function KeyRings({
  ownership: { rings, keys, text },
  palette,
  reword,
}: {
  readonly ownership: KeyOwnership;
  readonly palette: Palette;
  reword(text: string): string;
}) {
  const allLoads = rings.flatMap(({ loads }) => loads);
  const peakShare = Math.max(...allLoads.map(({ share }) => share));
  // The color comes from the node's number, so that it stays the same while others join and leave.
  const getColor = (node: string) =>
    palette[NODE_TONES[(Number(node.replace(/\D/g, '')) - 1) % NODE_TONES.length] ?? 'quiet'];
  const movedKeys = keys.filter(({ owners }) => owners[0] !== owners.at(-1));
  return (
    <section className="pane key-rings" aria-label="Key ownership">
      <header>
        <h2>Key ownership</h2>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <div className="viewport" tabIndex={0}>
        {rings.map(({ title, sectors, loads }, ringIndex) => (
          <figure key={title}>
            <figcaption>{reword(title)}</figcaption>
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
              {keys.map((key) => (
                <span
                  key={key.name}
                  className="key"
                  data-moved={movedKeys.includes(key)}
                  title={reword(`${key.name} is on ${key.owners[ringIndex]}`)}
                  style={{
                    left: `${50 + KEY_ORBIT_PERCENT * Math.sin(2 * Math.PI * key.position)}%`,
                    top: `${50 - KEY_ORBIT_PERCENT * Math.cos(2 * Math.PI * key.position)}%`,
                  }}
                />
              ))}
            </div>
            <ul>
              {loads.map(({ node, share }) => (
                <li key={node}>
                  <b>{reword(node)}</b>
                  <span style={{ width: `${(50 * share) / peakShare}%`, background: getColor(node) }} />
                  {formatPercent(share)}
                </li>
              ))}
            </ul>
          </figure>
        ))}
        <p className="moved-keys">
          <b>
            The dots are {keys.length} of the keys.{' '}
            {movedKeys.length === 0 ? 'None of them moved.' : 'The large ones moved:'}
          </b>
          {movedKeys.map(({ name, owners }) => (
            <span key={name}>
              {name} <b>{reword(owners.join(' → '))}</b>
            </span>
          ))}
        </p>
        <p className="hint">{reword(text)}</p>
      </div>
    </section>
  );
});
