import type { NodeLog, NodeLogEntry } from '@quorum/sim';
import { getNodeStateAt } from '@quorum/sim';
import { clamp } from 'es-toolkit/math';
import { Search } from 'lucide-react';
import { memo, useMemo } from 'react';
import { useElementSize } from '../lib/element-size.ts';
import type { Palette } from './draw-timeline.ts';
import { describeStatus, type NodeLane, type RunModel } from './run-model.ts';
import { findLatest, findNeighbor } from './time.ts';

const GROUP_TONES = ['accent', 'strong', 'warning', 'good', 'faded', 'secondary'] as const;

const STATUS_SIGNS = { committed: '', uncommitted: '?', rejected: '×' };

const MAX_CELL_WIDTH_PX = 150;

/** Allows for wide fonts, and for the group's number and the status sign beside the label. */
const estimateEntryWidthPx = ({ label, group, status }: NodeLogEntry): number =>
  Math.min(
    MAX_CELL_WIDTH_PX,
    10 + 7.5 * (label + (status ? STATUS_SIGNS[status] : '')).length + 7 * String(group ?? '').length,
  );

interface NodeTableProps {
  readonly model: RunModel;
  readonly palette: Palette;
  readonly timeUs: number;
  onSeek(time: number): void;
}

/** Lists the times at which a node's log gains an uncommitted entry. */
function listUncommittedAppends({ lanes, playback }: RunModel) {
  return lanes
    .flatMap(({ snapshots }) => {
      const lastIndexes = snapshots.map(({ log }) => {
        const position =
          log?.entries.findLastIndex((i) => playback.logEntries[i]?.status === 'uncommitted') ?? -1;
        return log && position >= 0 ? log.firstIndex + position : -1;
      });
      return snapshots.filter((_, i) => (lastIndexes[i] ?? -1) > (lastIndexes[i - 1] ?? -1));
    })
    .sort((a, b) => a.at - b.at);
}

/** Each node's log and fields at the playhead. Logs with the same title are aligned by index. */
export function NodeTable({ model, palette, timeUs, onSeek }: NodeTableProps) {
  const [viewport, { width }] = useElementSize<HTMLDivElement>();
  const appends = useMemo(() => listUncommittedAppends(model), [model]);
  const statuses = useMemo(() => new Set(model.playback.logEntries.map(({ status }) => status)), [model]);
  const groupName = useMemo(
    () => model.lanes.flatMap(({ snapshots }) => snapshots).find(({ log }) => log?.groupName)?.log?.groupName,
    [model],
  );
  const nextAppend = findNeighbor(appends, timeUs, 1) ?? appends[0];
  // Rounding down to the latest change lets React skip the rows on most frames.
  const changedAt = Math.max(
    ...model.lanes.flatMap(({ snapshots, bars }) => [
      findLatest(snapshots, timeUs)?.at ?? 0,
      findLatest(bars, timeUs)?.at ?? 0,
    ]),
  );
  return (
    <section className="pane node-table" aria-label="Node state">
      <header>
        <h2>Node state</h2>
        <p className="legend">
          {(['committed', 'uncommitted', 'rejected'] as const)
            .filter((status) => statuses.has(status))
            .map((status) => (
              <span key={status}>
                <span className={`entry ${status}`} aria-hidden="true">
                  {STATUS_SIGNS[status]}
                </span>
                {status}
              </span>
            ))}
          {groupName && (
            <span>
              <sup>1</sup>
              {groupName}
            </span>
          )}
        </p>
        {nextAppend && (
          <button type="button" onClick={() => onSeek(nextAppend.at)}>
            <Search /> Next uncommitted entry
          </button>
        )}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <div className="viewport" ref={viewport} tabIndex={0}>
        <NodeRows model={model} palette={palette} timeUs={changedAt} width={width} />
      </div>
    </section>
  );
}

const NodeRows = memo(function NodeRows({
  model,
  palette,
  timeUs,
  width,
}: Omit<NodeTableProps, 'onSeek'> & { width: number }) {
  const cellWidthPx = useMemo(
    () => model.logEntries.reduce((max, entry) => Math.max(max, estimateEntryWidthPx(entry)), 40),
    [model],
  );
  const rows = model.lanes
    .filter(({ snapshots, hasLane }) => hasLane || snapshots.length > 0)
    .map((lane) => ({ lane, ...getNodeStateAt(model, lane, timeUs) }));
  const logs = rows.flatMap(({ lane, log }) => (log ? [{ lane, log }] : []));
  const nameWidthPx = clamp(
    Math.max(...rows.map(({ lane }) => lane.name.length), ...logs.map(({ log }) => log.title.length - 2)) *
      8 +
      24,
    48,
    150,
  );
  const columnCount = Math.max(2, Math.floor((width - nameWidthPx - 24) / cellWidthPx));
  return (
    <>
      {[...new Set(logs.map(({ log }) => log.title))].map((title) => (
        <LogGrid
          key={title}
          logs={logs.filter(({ log }) => log.title === title)}
          {...{ title, timeUs, palette, nameWidthPx, cellWidthPx, columnCount }}
        />
      ))}
      <ul className="node-fields">
        {rows.map(({ lane, fields = {} }) => (
          <li key={lane.id} style={{ gridTemplateColumns: `${nameWidthPx}px minmax(0, 1fr)` }}>
            <NodeName lane={lane} timeUs={timeUs} palette={palette} />
            <p>
              {(Object.keys(fields).length === 0 || findLatest(lane.bars, timeUs)?.status !== 'running') && (
                <b>{describeStatus(findLatest(lane.bars, timeUs)) || lane.role}</b>
              )}
              {Object.entries(fields).map(([label, value]) => (
                <span key={label}>
                  {model.reword(label)} <b>{model.reword(value)}</b>
                </span>
              ))}
            </p>
          </li>
        ))}
      </ul>
    </>
  );
});

function NodeName({
  lane,
  timeUs,
  palette,
}: Pick<NodeTableProps, 'timeUs' | 'palette'> & { readonly lane: NodeLane }) {
  const bar = findLatest(lane.bars, timeUs);
  const isCrashed = bar?.status === 'crashed';
  return (
    <strong className="node-name" title={`${lane.name}: ${describeStatus(bar) || lane.role}`}>
      <span
        aria-hidden="true"
        style={{ color: palette[isCrashed ? 'fault text' : (bar?.tone ?? 'quiet')] }}
        data-sign={isCrashed ? '✕' : '●'}
      />
      {lane.name}
    </strong>
  );
}

interface LogGridProps extends Pick<NodeTableProps, 'timeUs' | 'palette'> {
  readonly title: string;
  readonly logs: readonly { readonly lane: NodeLane; readonly log: NodeLog }[];
  readonly nameWidthPx: number;
  readonly cellWidthPx: number;
  readonly columnCount: number;
}

/** Shows the indexes that fit, favoring the end of the longest log, but never past the first uncommitted entry. */
function LogGrid({ title, logs, timeUs, palette, nameWidthPx, cellWidthPx, columnCount }: LogGridProps) {
  const first = Math.min(...logs.map(({ log }) => log.firstIndex));
  const end = Math.max(...logs.map(({ log }) => log.firstIndex + log.entries.length));
  const firstUncommitted = Math.min(
    ...logs.map(({ log }) => {
      const position = log.entries.findIndex(({ status }) => status === 'uncommitted');
      return position < 0 ? end : log.firstIndex + position;
    }),
  );
  const start = Math.max(first, Math.min(end - columnCount, firstUncommitted - 1));
  const indexes = Array.from({ length: columnCount }, (_, i) => start + i);
  return (
    <table className="log-grid" aria-label={title} style={{ width: nameWidthPx + columnCount * cellWidthPx }}>
      <thead>
        <tr>
          <th style={{ width: nameWidthPx }}>{title}</th>
          {indexes.map((index, i) => (
            <th key={index}>
              {i === 0 && start > first && '… '}
              {index}
              {i === columnCount - 1 && index < end - 1 && ' …'}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map(({ lane, log }) => (
          <tr key={lane.id}>
            <th scope="row">
              <NodeName lane={lane} timeUs={timeUs} palette={palette} />
            </th>
            {indexes.map((index) => {
              const entry = log.entries[index - log.firstIndex];
              return (
                <td key={index}>
                  {entry ? (
                    <Entry entry={entry} index={index} groupName={log.groupName} palette={palette} />
                  ) : (
                    <span className="slot">{index < log.firstIndex && '…'}</span>
                  )}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface LogEntryProps {
  readonly entry: NodeLogEntry;
  readonly index: number;
  readonly groupName: string | undefined;
  readonly palette: Palette;
}

function Entry({ entry: { label, group, status }, index, groupName = 'group', palette }: LogEntryProps) {
  const tone = GROUP_TONES[(group ?? 1) % GROUP_TONES.length] ?? 'strong';
  const description = [`Entry ${index}: ${label}`, group !== undefined && `${groupName} ${group}`, status]
    .filter(Boolean)
    .join(', ');
  const isFilled = status === 'committed';
  return (
    <span
      className={`entry ${status ?? ''}`}
      role="img"
      aria-label={description}
      title={description}
      style={{
        borderColor: palette[tone],
        ...(isFilled && { background: palette[tone], color: palette[`on ${tone}`] }),
      }}
    >
      {group !== undefined && <sup>{group}</sup>}
      {label}
      {status && STATUS_SIGNS[status]}
    </span>
  );
}
