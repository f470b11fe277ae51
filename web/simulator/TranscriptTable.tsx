import type { Transcript, TranscriptEntry } from '@quorum/sim';
import { useLayoutEffect, useRef } from 'react';
import type { Palette } from './draw-timeline.ts';
import type { RunModel } from './run-model.ts';
import { countUntil } from './time.ts';

interface TranscriptTableProps {
  readonly model: RunModel;
  readonly transcript: Transcript;
  readonly palette: Palette;
  readonly timeUs: number;
  onSeek(time: number): void;
}

/** Shows each node's actions in its own column. It scrolls with the playhead, and clicking an action moves the playhead there. */
export function TranscriptTable({
  model,
  transcript: { nodeIds, entries },
  palette,
  timeUs,
  onSeek,
}: TranscriptTableProps) {
  const viewport = useRef<HTMLDivElement>(null);
  const current = countUntil(entries, timeUs) - 1;
  useLayoutEffect(() => {
    // `scrollIntoView` would also scroll the page around the player.
    const row = viewport.current?.querySelectorAll<HTMLElement>('tbody tr')[current];
    if (row) viewport.current?.scrollTo({ top: row.offsetTop - viewport.current.clientHeight / 2 });
  }, [current]);
  const getColors = (tone: TranscriptEntry['tone'] | 'quiet' = 'quiet') => ({
    background: palette[tone],
    color: palette[`on ${tone}`],
  });
  const renderEntry = ({ at, text, result, tone }: TranscriptEntry) => (
    <button type="button" onClick={() => onSeek(at)}>
      {(result !== undefined || !tone) && model.reword(text)}{' '}
      {(result !== undefined || tone) && (
        <b style={at <= timeUs ? getColors(tone) : undefined}>{model.reword(result ?? text)}</b>
      )}
    </button>
  );
  return (
    <section className="pane transcript" aria-label="Transcript">
      <div className="viewport" ref={viewport}>
        <table>
          <thead>
            <tr>
              {nodeIds.map((node) => (
                <th key={node} scope="col">
                  {model.getName(node)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {entries.map((entry, i) => (
              <tr key={i} data-future={i > current} aria-current={entry.at === entries[current]?.at}>
                {entry.node === undefined ? (
                  <td colSpan={nodeIds.length}>{renderEntry(entry)}</td>
                ) : (
                  nodeIds.map((node) => <td key={node}>{node === entry.node && renderEntry(entry)}</td>)
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
