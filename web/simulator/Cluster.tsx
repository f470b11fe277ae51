import { clamp } from 'es-toolkit/math';
import { MousePointerClick, Pause, Send, X } from 'lucide-react';
import { type KeyboardEvent, type MouseEvent, memo, type ReactNode, useMemo } from 'react';
import { useElementSize } from '../lib/element-size.ts';
import type { Palette } from './draw-timeline.ts';
import type { InspectedElement, InspectorSelection } from './Inspector.tsx';
import {
  describeStatus,
  findCountdown,
  HEALTHY_NETWORK,
  isBlocked,
  type NetworkState,
  type NodeLane,
  type NodeStateBar,
  type RunModel,
  type TimelineMessage,
} from './run-model.ts';
import { countUntil, findLatest } from './time.ts';

const MAX_MESSAGES_IN_FLIGHT = 80;
/** Labels are shown only while so few messages are in flight that they stay readable. */
const MAX_LABELED_MESSAGES = 6;
/** A dropped message stays visible for this many milliseconds of playback. */
const DROP_LINGER_MS = 500;
/** Opposite directions of a link keep this many px to the side, so that their messages don't collide. */
const DIRECTION_OFFSET = 5;
/** A message's label is this many px above it. */
const MESSAGE_LABEL_OFFSET = 14;
/** Estimates of a caption's size, in px. */
const HALF_CHARACTER_WIDTH = 3.3;
const LINE_HEIGHT = 13;

interface Point {
  readonly x: number;
  readonly y: number;
}

interface ClusterProps {
  readonly model: RunModel;
  readonly palette: Palette;
  readonly timeUs: number;
  readonly canInject: boolean;
  onSelect(selection: InspectorSelection): void;
}

type ClusterLayout = ReturnType<typeof layoutCluster>;

/** Places the nodes on an ellipse. Clients get a column on the left, unless that would crowd the others. */
function layoutCluster(lanes: readonly NodeLane[], width: number, height: number) {
  const extras = lanes.filter(({ hasLane }) => !hasLane);
  const column = lanes.length - extras.length >= 3 && extras.length <= 4 ? extras : [];
  const ring = lanes.filter((lane) => !column.includes(lane));
  const radius = clamp((Math.min(width, height) * 0.62) / Math.max(ring.length, 6), 12, 25);
  const left = column.length > 0 ? 84 : 0;
  const center = { x: (left + width) / 2, y: height / 2 };
  const radiusY = ring.length > 1 ? height / 2 - radius - 23 : 0;
  const radiusX = Math.min((width - left) / 2 - 58, radiusY * 1.7);
  const points = new Map<string, Point>();
  ring.forEach(({ id }, i) => {
    const angle = (2 * Math.PI * i) / ring.length - (ring.length === 2 ? Math.PI : Math.PI / 2);
    points.set(id, { x: center.x + radiusX * Math.cos(angle), y: center.y + radiusY * Math.sin(angle) });
  });
  column.forEach(({ id }, i) => {
    points.set(id, { x: 46, y: (height * (i + 0.5)) / column.length });
  });
  const isCrowded = radiusX / ring.length < 22;
  return { radius, center, width, column, isCrowded, locate: (id: string) => points.get(id) ?? center };
}

/** Returns the point that is a share of the way from one node's edge to another's, and `offset` px to the side. */
function interpolate(
  { locate, radius }: ClusterLayout,
  from: string,
  to: string,
  share: number,
  offset = 0,
): Point {
  const [a, b] = [locate(from), locate(to)];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const distance = radius + 4 + share * (length - 2 * radius - 8);
  return { x: a.x + dx * distance - dy * offset, y: a.y + dy * distance + dx * offset };
}

const translate = ({ x, y }: Point) => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

/** The nodes, their links and the messages in flight at one moment. */
export function Cluster({ model, palette, timeUs, canInject, onSelect }: ClusterProps) {
  const [viewport, { width, height }] = useElementSize<HTMLDivElement>();
  const layout = useMemo(() => layoutCluster(model.lanes, width, height), [model, width, height]);
  const network = findLatest(model.network, timeUs) ?? HEALTHY_NETWORK;
  const linger = DROP_LINGER_MS * model.timePerRealMs;
  const inFlight = model.messages
    .slice(0, countUntil(model.messages, timeUs))
    .filter(({ endsAtUs, dropReason }) => timeUs <= endsAtUs + (dropReason ? linger : 0))
    .filter(({ from, to }) => [from, to].every((node) => model.lanes.some(({ id }) => id === node)))
    .slice(-MAX_MESSAGES_IN_FLIGHT);
  const countdownLabel = useMemo(
    // A timer that only starts a node off runs out too quickly to be seen.
    () =>
      model.lanes
        .flatMap(({ countdowns = [] }) => countdowns)
        .find(({ at, firesAtUs }) => firesAtUs - at > model.duration / 100)?.label,
    [model],
  );
  const labeled = chooseLabeledMessages(inFlight, model.lanes, layout, timeUs);
  const hints = [
    canInject && model.lanes.some(({ faults }) => faults.includes('crash')) && 'a node to crash it',
    canInject && model.playback.networkFaults.includes('cut') && 'a link to cut it',
  ].filter(Boolean);
  return (
    <section className="pane cluster" aria-label="Cluster">
      <header>
        <h2>Cluster</h2>
        {network.partitionGroups.length > 0 && (
          <p className="partition">
            Partition: {network.partitionGroups.map((group) => group.join(' ')).join(' | ')}
          </p>
        )}
        <p className="hint invitation" hidden={network.partitionGroups.length > 0}>
          <MousePointerClick />
          Click{' '}
          {hints.join(', or ') || `a node ${model.messages.length > 0 ? 'or a message ' : ''}to inspect it`}.
        </p>
        {canInject && model.lanes.some(({ userOperations = [] }) => userOperations.length > 0) && (
          <button
            type="button"
            aria-haspopup="dialog"
            onClick={({ currentTarget }) =>
              onSelect({ kind: 'requests', anchor: currentTarget.getBoundingClientRect() })
            }
          >
            <Send /> Send a request
          </button>
        )}
      </header>
      <div
        className="viewport"
        ref={viewport}
        style={{ flexBasis: clamp(model.lanes.length * 36, 290, 480) }}
      >
        {width > 0 && (
          // biome-ignore lint/a11y/noSvgWithoutTitle: The drawing is a group of buttons, each with its own name.
          <svg>
            <Links model={model} layout={layout} network={network} onSelect={onSelect} />
            {model.lanes.map((lane) => (
              <Node
                key={lane.id}
                lane={lane}
                bar={findLatest(lane.bars, timeUs)}
                layout={layout}
                palette={palette}
                onSelect={onSelect}
              />
            ))}
            {model.lanes.map((lane) => (
              <CountdownRing key={lane.id} lane={lane} layout={layout} timeUs={timeUs} />
            ))}
            {inFlight.map((message) => (
              <MessageDot
                key={message.id}
                {...{ message, timeUs, layout, palette, onSelect }}
                hasLabel={labeled.includes(message)}
              />
            ))}
          </svg>
        )}
      </div>
      {countdownLabel && (
        <p className="legend countdown-legend">
          The ring around a node is the time left on its {countdownLabel}.
        </p>
      )}
    </section>
  );
}

interface ShapeButtonProps extends Pick<ClusterProps, 'onSelect'> {
  readonly subject: InspectedElement;
  readonly label: string;
  readonly className?: string;
  readonly position?: Point;
  readonly children: ReactNode;
}

function ShapeButton({ subject, label, className, position, onSelect, children }: ShapeButtonProps) {
  const selectByPointer = ({ clientX, clientY, currentTarget }: MouseEvent) =>
    onSelect({
      ...subject,
      anchor: position ? currentTarget.getBoundingClientRect() : new DOMRect(clientX, clientY),
    });
  const selectByKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onSelect({ ...subject, anchor: event.currentTarget.getBoundingClientRect() });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element.
    <g
      role="button"
      tabIndex={0}
      aria-label={label}
      aria-haspopup="dialog"
      className={className}
      transform={position && translate(position)}
      onClick={selectByPointer}
      onKeyDown={selectByKey}
    >
      {children}
    </g>
  );
}

interface ShapeProps extends Pick<ClusterProps, 'onSelect'> {
  readonly layout: ClusterLayout;
}

const Links = memo(function Links({
  model,
  layout,
  network,
  onSelect,
}: ShapeProps & { model: RunModel; network: NetworkState }) {
  return model.links.map(([a, b]) => {
    const [start, middle, end] = [
      interpolate(layout, a, b, 0),
      interpolate(layout, a, b, 0.5),
      interpolate(layout, a, b, 1),
    ];
    const line = { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
    const isCut = isBlocked(network, a, b) || isBlocked(network, b, a);
    const isClientLink = layout.column.some(({ id }) => id === a || id === b);
    return (
      <ShapeButton
        key={`${a} ${b}`}
        subject={{ kind: 'link', a, b }}
        label={`Link between ${a} and ${b}${isCut ? ', cut' : ''}`}
        className={`link${isCut ? ' cut' : ''}${isClientLink ? ' faint' : ''}`}
        onSelect={onSelect}
      >
        <line className="hit-area" {...line} />
        <line className="wire" {...line} />
        {isCut && <X x={middle.x - 7} y={middle.y - 7} size={14} strokeWidth={3} />}
      </ShapeButton>
    );
  });
});

/** Returns a node's outline around its center, `gap` px outside its body. A long name stretches the circle into a pill. */
function getNodeShape({ id, hasLane }: NodeLane, { radius }: ClusterLayout, gap = 0) {
  const [halfWidth, halfHeight] = [Math.max(radius, id.length * 4.2 + 7) + gap, radius + gap];
  return {
    x: -halfWidth,
    y: -halfHeight,
    width: 2 * halfWidth,
    height: 2 * halfHeight,
    rx: hasLane ? halfHeight : 8,
  };
}

function CountdownRing({ lane, layout, timeUs }: { lane: NodeLane; layout: ClusterLayout; timeUs: number }) {
  const countdown = findCountdown(lane, timeUs);
  if (!countdown) return null;
  const shareLeft = (countdown.firesAtUs - timeUs) / (countdown.firesAtUs - countdown.at);
  return (
    <rect
      className="countdown"
      {...getNodeShape(lane, layout, 2.5)}
      transform={translate(layout.locate(lane.id))}
      pathLength={1}
      strokeDasharray={`${shareLeft} 1`}
    />
  );
}

const MAX_CAPTION_LENGTH = 22;

/** Returns a node's caption and its center. Where room is short, it leaves out the detail of the node's state. */
function layoutCaption(lane: NodeLane, bar: NodeStateBar | undefined, layout: ClusterLayout) {
  const description = describeStatus(bar) || lane.role;
  const isRunning = bar?.status === 'running';
  const isShortened = description.length > MAX_CAPTION_LENGTH || layout.isCrowded;
  const text = (isShortened && (isRunning ? bar.state : bar?.status)) || description;
  const { x, y } = layout.locate(lane.id);
  const margin = text.length * HALF_CHARACTER_WIDTH + 2;
  return {
    text: text === lane.id ? '' : text,
    x: clamp(x, margin, layout.width - margin),
    y: y + (layout.radius + 13) * (y < layout.center.y - 1 ? -1 : 1),
  };
}

const Node = memo(function Node({
  lane,
  bar,
  layout,
  palette,
  onSelect,
}: ShapeProps & { lane: NodeLane; bar: NodeStateBar | undefined; palette: Palette }) {
  const position = layout.locate(lane.id);
  const { status = 'running', tone = 'quiet' } = bar ?? {};
  const description = describeStatus(bar) || lane.role;
  const caption = layoutCaption(lane, bar, layout);
  const shape = getNodeShape(lane, layout);
  const isCrashed = status === 'crashed';
  const StatusIcon = isCrashed ? X : Pause;
  return (
    <g className={`node ${status}`}>
      <ShapeButton
        subject={{ kind: 'node', id: lane.id }}
        label={`${lane.id}: ${description}`}
        position={position}
        onSelect={onSelect}
      >
        <rect className="halo" {...shape} />
        <rect className="body" {...shape} fill={isCrashed ? palette.background : palette[tone]} />
        <text className="name" fill={isCrashed ? palette.text : palette[`on ${tone}`]}>
          {lane.id}
        </text>

        {status !== 'running' && (
          <g className="status" transform={translate({ x: shape.width / 2 - 5, y: 6 - layout.radius })}>
            <circle r={9} />
            <StatusIcon x={-6} y={-6} size={12} strokeWidth={3} />
          </g>
        )}
      </ShapeButton>
      <text className="caption" x={caption.x} y={caption.y}>
        {caption.text}
      </text>
    </g>
  );
});

function layoutMessage(message: TimelineMessage, layout: ClusterLayout, timeUs: number) {
  const { at, endsAtUs, from, to } = message;
  const progress = endsAtUs > at ? Math.min(1, (timeUs - at) / (endsAtUs - at)) : 1;
  const isDropped = message.dropReason !== undefined && progress === 1;
  return {
    position: interpolate(layout, from, to, progress * message.traveledFraction, DIRECTION_OFFSET),
    isDropped,
    label: isDropped ? 'dropped' : message.legendLabel,
  };
}

/** Picks the messages whose labels would cover neither a node, nor its caption, nor another label. */
function chooseLabeledMessages(
  messages: readonly TimelineMessage[],
  lanes: readonly NodeLane[],
  layout: ClusterLayout,
  timeUs: number,
): TimelineMessage[] {
  if (messages.length > MAX_LABELED_MESSAGES) return [];
  const measure = ({ text, x, y }: Point & { text: string }) => ({
    x,
    y,
    width: 2 * text.length * HALF_CHARACTER_WIDTH,
    height: LINE_HEIGHT,
  });
  const taken = lanes.flatMap((lane) => [
    { ...getNodeShape(lane, layout), ...layout.locate(lane.id) },
    measure(layoutCaption(lane, findLatest(lane.bars, timeUs), layout)),
  ]);
  return messages.filter((message) => {
    const { position, label } = layoutMessage(message, layout, timeUs);
    const box = measure({ text: label, x: position.x, y: position.y - MESSAGE_LABEL_OFFSET });
    const isFree = taken.every(
      ({ x, y, width, height }) =>
        2 * Math.abs(x - box.x) >= width + box.width || 2 * Math.abs(y - box.y) >= height + box.height,
    );
    if (isFree) taken.push(box);
    return isFree;
  });
}

interface MessageDotProps extends ShapeProps, Pick<ClusterProps, 'timeUs' | 'palette'> {
  readonly message: TimelineMessage;
  readonly hasLabel: boolean;
}

function MessageDot({ message, timeUs, layout, palette, hasLabel, onSelect }: MessageDotProps) {
  const { from, to, legendLabel, style } = message;
  const { position, isDropped, label } = layoutMessage(message, layout, timeUs);
  const [a, b] = [layout.locate(from), layout.locate(to)];
  const color = palette[`arrow ${style}`];
  return (
    <ShapeButton
      subject={{ kind: 'message', message }}
      label={`Message from ${from} to ${to}: ${legendLabel}${isDropped ? ', dropped' : ''}`}
      className={`message-dot${isDropped ? ' dropped' : ''}`}
      position={position}
      onSelect={onSelect}
    >
      <circle className="halo" r={11} />
      {isDropped ? (
        <X x={-8} y={-8} size={16} strokeWidth={3.5} />
      ) : (
        <path
          d="M8 0L-6 6L-3 0L-6 -6Z"
          transform={`rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`}
          fill={style === 'reply' ? palette.background : color}
          stroke={color}
          strokeWidth={1.5}
          strokeLinejoin="round"
        />
      )}
      {hasLabel && (
        <text className="caption" y={-MESSAGE_LABEL_OFFSET}>
          {label}
        </text>
      )}
    </ShapeButton>
  );
}
