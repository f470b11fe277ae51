import { capitalize } from '@quorum/util';
import { clamp } from 'es-toolkit/math';
import { Maximize2, ZoomIn, ZoomOut } from 'lucide-react';
import {
  memo,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { getLineColorRole } from '../../src/infra/render/palette.ts';
import { IconButton } from '../components/IconButton.tsx';
import { useElementSize } from '../lib/element-size.ts';
import {
  AXIS_HEIGHT,
  drawTimeline,
  findMessageNear,
  formatMetric,
  getArrow,
  layoutTimeline,
  type Palette,
  SERIES_DASHES,
} from './draw-timeline.ts';
import type { InspectorSelection } from './Inspector.tsx';
import type { RunModel, TimelineChart, TimelineMessage } from './run-model.ts';
import { findLatest, type TimeRange } from './time.ts';

const MIN_SPAN_US = 1000;
/** A pointer that moves less than this many px between press and release has clicked. */
const DRAG_THRESHOLD = 4;

interface TimelineProps {
  readonly model: RunModel;
  readonly palette: Palette;
  readonly timeUs: number;
  readonly selectedMessage: TimelineMessage | undefined;
  onSeek(time: number): void;
  onSelect(selection: InspectorSelection): void;
}

/** Holds the part of the run that is in view, which turns the page whenever the playhead leaves it. */
function useVisibleRange(duration: number, time: number) {
  const [zoomed, setZoomed] = useState<TimeRange>();
  const range = useMemo(
    () => (zoomed && zoomed.endUs <= duration ? zoomed : { startUs: 0, endUs: duration }),
    [zoomed, duration],
  );
  const span = range.endUs - range.startUs;
  const show = (start: number, length: number) => {
    const startUs = clamp(start, 0, duration - length);
    setZoomed(length >= duration ? undefined : { startUs, endUs: Math.min(duration, startUs + length) });
  };
  const [followedTime, setFollowedTime] = useState(time);
  if (zoomed && time !== followedTime) {
    setFollowedTime(time);
    if (time < range.startUs || time > range.endUs)
      show(time - span * (time < range.startUs ? 0.8 : 0.2), span);
  }
  return {
    range,
    isZoomed: span < duration,
    pan: (by: number) => show(range.startUs + by, span),
    /** Magnifies the view by a factor, keeping the time `center` in place. */
    zoom(factor: number, center = clamp(time, range.startUs, range.endUs)) {
      const length = clamp(span / factor, MIN_SPAN_US, duration);
      setFollowedTime(time);
      show(center - ((center - range.startUs) / span) * length, length);
    },
  };
}

/** The space-time diagram. Only the playhead and the charts' current values change during playback. */
export function Timeline({ model, palette, timeUs, selectedMessage, onSeek, onSelect }: TimelineProps) {
  const [viewport, { width, height }] = useElementSize<HTMLDivElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const drag = useRef<{ x: number; isPanning: boolean; hasMoved: boolean }>(undefined);
  const [hovered, setHovered] = useState<TimelineMessage>();
  const { range, isZoomed, pan, zoom } = useVisibleRange(model.duration, timeUs);
  const layout = useMemo(() => layoutTimeline(model, range, width, height), [model, range, width, height]);

  useLayoutEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context || layout.right <= layout.left) return;
    context.canvas.width = layout.width * devicePixelRatio;
    context.canvas.height = layout.height * devicePixelRatio;
    context.scale(devicePixelRatio, devicePixelRatio);
    drawTimeline({ context, layout, palette }, model);
  }, [model, layout, palette]);

  const handleWheel = useEffectEvent((event: WheelEvent) => {
    const sideways = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX;
    if (event.ctrlKey || event.metaKey)
      zoom(Math.exp(clamp(-event.deltaY, -40, 40) / 100), layout.toTime(event.offsetX));
    else if (isZoomed && (event.shiftKey || Math.abs(sideways) > Math.abs(event.deltaY)))
      pan(layout.toTime(sideways) - layout.toTime(0));
    else return;
    event.preventDefault();
  });
  useEffect(() => {
    // React's wheel listeners are passive, so they cannot keep the browser from zooming the whole page.
    const element = canvas.current;
    const listener = (event: WheelEvent) => handleWheel(event);
    element?.addEventListener('wheel', listener, { passive: false });
    return () => element?.removeEventListener('wheel', listener);
  }, []);

  const findMessage = ({ nativeEvent, pointerType }: PointerEvent) =>
    findMessageNear(layout, nativeEvent.offsetX, nativeEvent.offsetY, pointerType === 'touch' ? 10 : 4);
  const seekTo = (x: number) => onSeek(clamp(layout.toTime(x), range.startUs, range.endUs));
  const startDrag = ({
    currentTarget,
    pointerId,
    button,
    nativeEvent: { offsetX, offsetY },
  }: PointerEvent) => {
    if (button !== 0) return;
    currentTarget.setPointerCapture(pointerId);
    const isOnPlayhead = offsetY < AXIS_HEIGHT || Math.abs(offsetX - layout.toX(timeUs)) < 8;
    drag.current = { x: offsetX, isPanning: isZoomed && !isOnPlayhead, hasMoved: false };
  };
  const movePointer = (event: PointerEvent) => {
    const x = event.nativeEvent.offsetX;
    if (!drag.current) return setHovered(findMessage(event));
    if (!drag.current.hasMoved && Math.abs(x - drag.current.x) < DRAG_THRESHOLD) return;
    if (drag.current.isPanning) pan(layout.toTime(drag.current.x) - layout.toTime(x));
    else seekTo(x);
    drag.current = { ...drag.current, x, hasMoved: true };
  };
  const endDrag = (event: PointerEvent) => {
    const isClick = drag.current?.hasMoved === false;
    drag.current = undefined;
    if (!isClick) return;
    const message = findMessage(event);
    if (message) onSelect({ kind: 'message', message, anchor: new DOMRect(event.clientX, event.clientY) });
    else seekTo(event.nativeEvent.offsetX);
  };

  const highlighted = selectedMessage ?? hovered;
  const playheadX = layout.toX(timeUs);
  return (
    <section className="pane timeline" aria-label="Timeline">
      <header>
        <h2>Timeline</h2>
        <p className="hint">
          {layout.isSampled
            ? 'Only some messages are drawn. Zoom in to see them all.'
            : isZoomed
              ? 'Drag to pan. Drag the playhead to scrub.'
              : `Drag to scrub.${model.messages.length > 0 ? ' Click an arrow to inspect it.' : ''}`}
        </p>
        <IconButton
          icon={ZoomOut}
          label="Zoom out"
          isRepeatable
          disabled={!isZoomed}
          onClick={() => zoom(0.5)}
        />
        <IconButton
          icon={ZoomIn}
          label="Zoom in"
          isRepeatable
          shortcut="Ctrl+scroll"
          onClick={() => zoom(2)}
        />
        <IconButton
          icon={Maximize2}
          label="Show the whole run"
          disabled={!isZoomed}
          onClick={() => zoom(0)}
        />
      </header>
      <div
        className="viewport"
        ref={viewport}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard.
        tabIndex={0}
        style={{ flexBasis: 50 + model.timelineLanes.length * 32 + model.charts.length * 120 }}
      >
        <div className="plot" style={{ height: layout.height }}>
          <canvas
            ref={canvas}
            role="img"
            aria-label="A space-time diagram of the run. The event log lists the same events as text."
            style={{ cursor: hovered ? 'pointer' : isZoomed ? 'grab' : 'col-resize' }}
            onPointerDown={startDrag}
            onPointerMove={movePointer}
            onPointerUp={endDrag}
            onPointerCancel={() => {
              drag.current = undefined;
            }}
            onPointerLeave={() => setHovered(undefined)}
          />
          <div className="future" style={{ translate: Math.max(playheadX, layout.left) }} />
          {timeUs >= range.startUs && <div className="playhead" style={{ translate: playheadX }} />}
          {highlighted && layout.messages.includes(highlighted) && (
            <svg className="highlight" aria-hidden="true">
              <line {...getArrow(layout, highlighted)} />
            </svg>
          )}
          {model.charts.map((chart, i) => (
            <ChartLegend
              key={i}
              chart={chart}
              palette={palette}
              timeUs={timeUs}
              topPx={layout.getChartTop(i)}
            />
          ))}
        </div>
      </div>
      <MessageLegend model={model} palette={palette} />
    </section>
  );
}

function Swatch({ color, dashes }: { readonly color: string; readonly dashes?: readonly number[] }) {
  return (
    <svg width={16} height={4} aria-hidden="true">
      <path d="M0 2h16" stroke={color} strokeWidth={2.5} strokeDasharray={dashes?.join(' ')} />
    </svg>
  );
}

interface ChartLegendProps extends Pick<TimelineProps, 'palette' | 'timeUs'> {
  readonly chart: TimelineChart;
  readonly topPx: number;
}

function ChartLegend({ chart, palette, timeUs, topPx }: ChartLegendProps) {
  return (
    <p className="legend chart-legend" style={{ top: topPx }}>
      <strong>
        {capitalize(chart.title)}
        {chart.unit && ` (${chart.unit})`}
      </strong>
      {chart.series.map(({ legend, tone, points }, i) => {
        const point = findLatest(points, timeUs);
        return (
          <span key={i}>
            <Swatch
              color={palette[getLineColorRole(tone)]}
              dashes={SERIES_DASHES[i % SERIES_DASHES.length]}
            />
            {legend} <b>{point ? formatMetric(point.value) : '–'}</b>
          </span>
        );
      })}
    </p>
  );
}

const MessageLegend = memo(function MessageLegend({
  model,
  palette,
}: Pick<TimelineProps, 'model' | 'palette'>) {
  if (model.messages.length === 0) return null;
  const styleByLegend = new Map(model.messages.map(({ legendLabel, style }) => [legendLabel, style]));
  return (
    <p className="legend">
      {[...styleByLegend].slice(0, 8).map(([legend, style]) => (
        <span key={legend}>
          <Swatch color={palette[`arrow ${style}`]} dashes={style === 'reply' ? [3, 2] : undefined} />
          {legend}
        </span>
      ))}
      {model.messages.some(({ dropReason }) => dropReason) && (
        <span>
          <b style={{ color: palette['fault text'] }}>×</b> dropped
        </span>
      )}
    </p>
  );
});
