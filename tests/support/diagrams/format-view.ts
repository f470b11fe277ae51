import type { DiagramSurroundingsView } from '../../../src/infra/render/timeline/captions.ts';
import type { RunComparisonView } from '../../../src/infra/render/timeline/comparison.ts';
import type { ResultBadgeView } from '../../../src/infra/render/timeline/frame.ts';
import { selectLegendEntries } from '../../../src/infra/render/timeline/legend.ts';
import type { RunDiagramView, TimelineView } from '../../../src/infra/render/timeline/view.ts';

const formatMs = (us: number) => String(Math.round(us / 100) / 10);
const formatSpan = (from: number, to: number) => `${formatMs(from).padStart(6)} – ${formatMs(to).padEnd(6)}`;
const formatBadge = (view: { readonly badge?: ResultBadgeView }) =>
  view.badge ? `   [${view.badge.tone}: ${view.badge.text}]` : '';

type AddSection = (title: string, rows: readonly string[]) => void;
const createSectionWriter =
  (lines: string[]): AddSection =>
  (title, rows) => {
    if (rows.length > 0) lines.push('', title, ...rows.map((row) => `  ${row}`.trimEnd()));
  };

/** Formats a timeline's view data as text that is easy to read and diff. Times are in milliseconds. */
export function formatTimelineView(view: TimelineView): string {
  const getLaneName = (laneIndex: number) => view.lanes[laneIndex]?.node ?? '?';
  const lines: string[] = [
    view.headline + formatBadge(view),
    view.subtitle,
    `window ${formatMs(view.fromUs)} – ${formatMs(view.toUs)}${view.untilUs === undefined ? '' : `, blank after ${formatMs(view.untilUs)}`}`,
  ];
  const addSection = createSectionWriter(lines);
  if (view.step) {
    const { atUs, laneIndex, messageIndex } = view.step;
    const target =
      messageIndex === undefined
        ? laneIndex === undefined
          ? ''
          : ` on ${getLaneName(laneIndex)}`
        : ` message ${messageIndex}`;
    addSection('step', [`${formatMs(atUs)}${target}`]);
  }
  addRunSections(view, addSection);
  addSharedSections(view, addSection);
  return `${lines.join('\n')}\n`;
}

export function formatComparisonView(view: RunComparisonView): string {
  const lines: string[] = [
    view.headline,
    view.subtitle,
    `window ${formatMs(view.fromUs)} – ${formatMs(view.toUs)}`,
  ];
  const addSection = createSectionWriter(lines);
  if (view.firstDifference)
    addSection('parted', [`${formatMs(view.firstDifference.atUs)} ${view.firstDifference.label}`]);
  for (const run of view.runs) {
    lines.push('', `== ${run.caption}: ${run.headline}${formatBadge(run)}`);
    addRunSections(run, addSection);
  }
  lines.push('', '== both');
  addSharedSections(view, addSection);
  return `${lines.join('\n')}\n`;
}

function addRunSections(view: RunDiagramView, addSection: AddSection): void {
  const getLaneName = (lane: number) => view.lanes[lane]?.node ?? '?';
  addSection(
    'faults',
    view.faults.map(
      (f) =>
        `${formatSpan(f.fromUs, f.toUs)} ${f.labels.join(' / ')}${f.laneIndexes ? ` on ${f.laneIndexes.map(getLaneName).join(' ')}` : ''}${f.partitionBoundaries.map((lane) => ` | above ${getLaneName(lane)}`).join('')}`,
    ),
  );
  addSection(
    'measured',
    view.span ? [`${formatSpan(view.span.fromUs, view.span.toUs)} ${view.span.label}`] : [],
  );
  addSection(
    'violations',
    view.violations.map((v) => `${formatMs(v.atUs)} ${v.text}${v.isGuaranteed ? '' : ' (not promised)'}`),
  );
  addSection(
    'lanes',
    view.lanes.flatMap((lane) =>
      lane.bars.map(
        (bar, i) =>
          `${(i === 0 ? lane.node : '').padEnd(6)} ${formatSpan(bar.fromUs, bar.toUs)} ${bar.tone}${bar.kind === 'state' ? '' : ` ${bar.kind}`}: ${bar.labels.join(' / ')}`,
      ),
    ),
  );
  addSection(
    'messages',
    view.messages.map((m) => {
      const fate = { arrived: '', lost: ` × ${m.traveledShare}`, open: ` … ${m.traveledShare}` }[m.outcome];
      return `${formatSpan(m.sentAtUs, m.endedAtUs)} ${getLaneName(m.fromLaneIndex)} → ${getLaneName(m.toLaneIndex)}  ${m.style}: ${[m.name, m.label].filter(Boolean).join(' ')}${fate}`;
    }),
  );
  addSection(
    'operations',
    view.processes.flatMap((p) =>
      p.operations.map(
        (op, i) =>
          `${(i === 0 ? p.process : '').padEnd(6)} ${formatSpan(op.fromUs, op.toUs)} ${op.outcome}: ${op.labels.join(' / ')}${op.isInCounterexample ? ' (blamed)' : ''}`,
      ),
    ),
  );
  addSection('blame', view.anomalyExplanation === undefined ? [] : [view.anomalyExplanation]);
  addSection(
    'tracks',
    view.charts.flatMap((track) => [
      `${track.title} (${track.unit})${track.limits.map((limit) => `, ${limit.legend} ${limit.value}`).join('')}`,
      ...track.series.map((s) => {
        const values = s.points.map(([, value]) => value);
        return `  ${s.legend}: ${s.chartType}, ${s.tone}, ${s.points.length} points from ${Math.min(...values)} to ${Math.max(...values)}`;
      }),
    ]),
  );
}

function addSharedSections(view: DiagramSurroundingsView, addSection: AddSection): void {
  addSection(
    'legend',
    selectLegendEntries(view.legend).map(({ kind, style, label }) => `${label} (${style} ${kind})`),
  );
  addSection('footer', view.footer);
}
