import { sortBy } from 'es-toolkit/array';
import { clamp } from 'es-toolkit/math';
import { MousePointerClick, Pause, Send, VenetianMask, X } from 'lucide-react';
import { type KeyboardEvent, type MouseEvent, memo, type ReactNode, useMemo } from 'react';
import { useElementSize } from '../lib/element-size.ts';
import {
  type ClusterLayout,
  interpolate,
  LINE_HEIGHT,
  layoutCluster,
  type PlacedNode,
  type Point,
  placeCaption,
  placeLabel,
  type TextBox,
} from './cluster-layout.ts';
import type { Palette } from './draw-timeline.ts';
import type { InspectedElement, InspectorSelection } from './Inspector.tsx';
import {
  describeStatus,
  findCountdown,
  HEALTHY_NETWORK,
  isBlocked,
  type NetworkState,
  type NodeStateBar,
  type RunModel,
  type TimelineMessage,
} from './run-model.ts';
import { countUntil, findLatest } from './time.ts';

const MAX_MESSAGES_IN_FLIGHT = 80;
const MAX_LABELED_MESSAGES = 6;
/** A message that is on screen for fewer milliseconds gets no label, which would only flicker. */
const MIN_READABLE_MS = 400;
/** A dropped message stays visible for this many milliseconds of playback. */
const DROP_LINGER_MS = 500;
/** Opposite directions of a link keep this many px to the side, so that their messages don't collide. */
const DIRECTION_OFFSET = 5;

interface ClusterProps {
  readonly model: RunModel;
  readonly palette: Palette;
  readonly timeUs: number;
  /** The virtual µs that pass per millisecond, which is 0 during a pause. */
  readonly timePerRealMs: number;
  readonly canInject?: boolean;
  /** True to make the nodes one tab stop, and the links and messages only a picture. */
  readonly offersOnlyNodes?: boolean;
  /** Without it, the whole cluster is only a picture. */
  onSelect?(selection: InspectorSelection): void;
}

const connect = (start: Point, end: Point) => ({ x1: start.x, y1: start.y, x2: end.x, y2: end.y });
const translate = ({ x, y }: Point) => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

/** The nodes, their links and the messages in flight at one moment. */
export function Cluster(props: ClusterProps) {
  const { model, palette, timeUs, canInject, offersOnlyNodes, onSelect } = props;
  const [viewport, { width, height }] = useElementSize<HTMLDivElement>();
  const layout = useMemo(() => layoutCluster(model, { width, height }), [model, width, height]);
  const network = findLatest(model.network, timeUs) ?? HEALTHY_NETWORK;
  const countdownLabel = useMemo(
    // A timer that only starts a node off runs out too quickly to be seen.
    () =>
      model.lanes
        .flatMap(({ countdowns = [] }) => countdowns)
        .find(({ at, firesAtUs }) => firesAtUs - at > model.duration / 100)?.label,
    [model],
  );
  const selectTraffic = offersOnlyNodes ? undefined : onSelect;
  const hints = [
    canInject && model.lanes.some(({ faults }) => faults.includes('crash')) && 'a node to crash it',
    canInject && !offersOnlyNodes && model.playback.networkFaults.includes('cut') && 'a link to cut it',
  ].filter(Boolean);
  return (
    <section className="pane cluster" aria-label="Cluster">
      <header hidden={!onSelect}>
        <h2>Cluster</h2>
        {network.partitionGroups.length > 0 && (
          <p className="partition">
            Partition:{' '}
            {network.partitionGroups.map((group) => group.map(model.getName).join(', ')).join(' | ')}
          </p>
        )}
        <p className="hint invitation" hidden={network.partitionGroups.length > 0}>
          <MousePointerClick />
          Click{' '}
          {hints.join(', or ') ||
            `a node ${model.messages.length > 0 && !offersOnlyNodes ? 'or a message ' : ''}to inspect it`}
          .
        </p>
        {canInject &&
          !offersOnlyNodes &&
          model.lanes.some(({ userOperations = [] }) => userOperations.length > 0) && (
            <button
              type="button"
              aria-haspopup="dialog"
              onClick={({ currentTarget }) =>
                onSelect?.({ kind: 'requests', anchor: currentTarget.getBoundingClientRect() })
              }
            >
              <Send /> Send a request
            </button>
          )}
      </header>
      <div
        className="viewport"
        ref={viewport}
        style={{ flexBasis: clamp(model.lanes.length * 42, 340, 480) }}
      >
        {width > 0 && (
          // biome-ignore lint/a11y/noSvgWithoutTitle: The drawing is a group of buttons, each with its own name.
          <svg
            {...(offersOnlyNodes && { role: 'toolbar', 'aria-label': 'Nodes', onKeyDown: moveAmongNodes })}
          >
            <Links model={model} layout={layout} network={network} onSelect={selectTraffic} />
            <Messages {...props} layout={layout} onSelect={selectTraffic} />
            {layout.nodes.map((node, i) => (
              <g key={node.lane.id}>
                <CountdownRing node={node} timeUs={timeUs} />
                <Node
                  node={node}
                  bar={findLatest(node.lane.bars, timeUs)}
                  palette={palette}
                  tabIndex={offersOnlyNodes && i > 0 ? -1 : 0}
                  onSelect={onSelect}
                />
                <Caption {...placeCaption(node, timeUs, layout)} />
              </g>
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

const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

/** The nodes work like a toolbar, whose one tab stop follows the arrow keys. */
function moveAmongNodes(event: KeyboardEvent<SVGElement>): void {
  const step = ARROW_STEPS[event.key];
  if (!step) return;
  event.preventDefault();
  const nodes = [...event.currentTarget.querySelectorAll<SVGElement>('.node')];
  const next = nodes.at((nodes.indexOf(event.target as SVGElement) + step) % nodes.length);
  for (const node of nodes) node.tabIndex = node === next ? 0 : -1;
  next?.focus();
}

interface SelectableProps {
  /** Without it, the shape is only a picture. */
  readonly onSelect: ClusterProps['onSelect'];
}

interface ShapeButtonProps extends SelectableProps {
  readonly tabIndex?: number;
  readonly subject: InspectedElement;
  readonly label: string;
  readonly className?: string;
  readonly position?: Point;
  readonly children: ReactNode;
}

function ShapeButton({
  subject,
  label,
  className,
  position,
  tabIndex = 0,
  onSelect,
  children,
}: ShapeButtonProps) {
  const shape = { className, transform: position && translate(position), children };
  if (!onSelect) return <g {...shape} pointerEvents="none" />;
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
      tabIndex={tabIndex}
      aria-label={label}
      aria-haspopup="dialog"
      onClick={selectByPointer}
      onKeyDown={selectByKey}
      {...shape}
    />
  );
}

interface ShapeProps extends SelectableProps {
  readonly layout: ClusterLayout;
}

type MessagesProps = ClusterProps & ShapeProps;

const Links = memo(function Links({
  model,
  layout,
  network,
  onSelect,
}: ShapeProps & { model: RunModel; network: NetworkState }) {
  return model.links.map(([a, b]) => {
    const [from, to] = [layout.locate(a), layout.locate(b)];
    const line = connect(interpolate(from, to, 0), interpolate(from, to, 1));
    const middle = interpolate(from, to, 0.5);
    const isCut = isBlocked(network, a, b) || isBlocked(network, b, a);
    const isClientLink = layout.isRing && !(from.lane.hasLane && to.lane.hasLane);
    return (
      <ShapeButton
        key={`${a} ${b}`}
        subject={{ kind: 'link', a, b }}
        label={`Link between ${from.lane.name} and ${to.lane.name}${isCut ? ', cut' : ''}`}
        className={`link${isCut ? ' cut' : ''}${isClientLink ? ' faint' : ''}`}
        onSelect={onSelect}
      >
        <line className="hit-area" {...line} />
        <line className="wire" {...line} />
        {isCut && !isClientLink && <X x={middle.x - 7} y={middle.y - 7} size={14} strokeWidth={3} />}
      </ShapeButton>
    );
  });
});

/** Returns a node's outline around its center, `gap` px outside its body. A long name stretches the circle into a pill. */
function getNodeShape({ lane, width, height }: PlacedNode, gap = 0) {
  const [halfWidth, halfHeight] = [width / 2 + gap, height / 2 + gap];
  return {
    x: -halfWidth,
    y: -halfHeight,
    width: 2 * halfWidth,
    height: 2 * halfHeight,
    rx: lane.hasLane ? halfHeight : 8,
  };
}

function CountdownRing({ node, timeUs }: { node: PlacedNode; timeUs: number }) {
  const countdown = findCountdown(node.lane, timeUs);
  if (!countdown) return null;
  const shareLeft = (countdown.firesAtUs - timeUs) / (countdown.firesAtUs - countdown.at);
  return (
    <rect
      className="countdown"
      {...getNodeShape(node, 2.5)}
      transform={translate(node)}
      pathLength={1}
      strokeDasharray={`${shareLeft} 1`}
    />
  );
}

const Caption = ({ text, x, y }: TextBox) => (
  <text className="caption" x={x} y={y}>
    {text}
  </text>
);

const Node = memo(function Node({
  node,
  bar,
  palette,
  tabIndex,
  onSelect,
}: SelectableProps & {
  node: PlacedNode;
  bar: NodeStateBar | undefined;
  palette: Palette;
  tabIndex: number;
}) {
  const { lane, nameLines } = node;
  const { status = 'running', tone = 'quiet' } = bar ?? {};
  const description = describeStatus(bar) || lane.role;
  const shape = getNodeShape(node);
  const isCrashed = status === 'crashed';
  const StatusIcon = { crashed: X, paused: Pause, running: bar?.isByzantine && VenetianMask }[status];
  return (
    <ShapeButton
      className={`node ${status}`}
      subject={{ kind: 'node', id: lane.id }}
      label={`${lane.name}: ${description}`}
      position={node}
      tabIndex={tabIndex}
      onSelect={onSelect}
    >
      <rect className="halo" {...shape} />
      <rect className="body" {...shape} fill={isCrashed ? palette.background : palette[tone]} />
      <text className="name" fill={isCrashed ? palette.text : palette[`on ${tone}`]}>
        {nameLines.map((line, i) => (
          <tspan key={line} x={0} y={(i - (nameLines.length - 1) / 2) * LINE_HEIGHT}>
            {line}{' '}
          </tspan>
        ))}
      </text>

      {StatusIcon && (
        <g className="status" transform={translate({ x: shape.width / 2 - 5, y: shape.y + 4 })}>
          <circle r={9} />
          <StatusIcon x={-6} y={-6} size={12} strokeWidth={3} />
        </g>
      )}
    </ShapeButton>
  );
});

const isRoutine = ({ style }: TimelineMessage) => style === 'quiet' || style === 'reply';

/** Labels as many messages as fit between the nodes and their captions. Heartbeats and replies come last. */
function labelMessages(messages: readonly TimelineMessage[], { model, layout, timeUs }: MessagesProps) {
  const taken = layout.nodes.flatMap((node) => [node, placeCaption(node, timeUs, layout)]);
  const labels = new Map<TimelineMessage, TextBox>();
  // A moment of a story is usually about what has just been sent.
  for (const message of sortBy(messages, [isRoutine, ({ at }) => at !== timeUs])) {
    const ends = [layout.locate(message.from), layout.locate(message.to)] as const;
    const label = placeLabel(model.describeMessage(message), ends, [...taken, ...labels.values()], layout);
    if (label) labels.set(message, label);
    if (labels.size === MAX_LABELED_MESSAGES) break;
  }
  return [...labels];
}

/** Draws the messages in flight with their routes, so that a paused picture shows where each is going. */
function Messages(props: MessagesProps) {
  const { model, layout, palette, timeUs, timePerRealMs } = props;
  const linger = DROP_LINGER_MS * model.timePerRealMs;
  const inFlight = model.messages
    .slice(0, countUntil(model.messages, timeUs))
    .filter(({ endsAtUs, dropReason }) => timeUs <= endsAtUs + (dropReason ? linger : 0))
    .filter(({ from, to }) => [from, to].every((node) => model.lanes.some(({ id }) => id === node)))
    .slice(-MAX_MESSAGES_IN_FLIGHT);
  const readable = inFlight.filter(
    ({ at, endsAtUs }) => timeUs <= endsAtUs && endsAtUs - at >= MIN_READABLE_MS * timePerRealMs,
  );
  return (
    <>
      {readable.map((message) => (
        <line
          key={message.id}
          className="route"
          stroke={palette[`arrow ${message.style}`]}
          {...connect(locateMessage(message, layout, 0), locateMessage(message, layout, 1))}
        />
      ))}
      {labelMessages(readable, props).map(([{ id, style }, { text, width, height, ...center }]) => (
        <g key={id} className="message-label" transform={translate(center)}>
          <rect
            x={-width / 2}
            y={-height / 2}
            width={width}
            height={height}
            rx={5}
            stroke={palette[`arrow ${style}`]}
          />
          <text>{text}</text>
        </g>
      ))}
      {inFlight.map((message) => (
        <MessageDot key={message.id} {...props} message={message} />
      ))}
    </>
  );
}

/** @param progress The share of the message's flight that has passed. */
const locateMessage = (
  { from, to, traveledFraction }: TimelineMessage,
  { locate }: ClusterLayout,
  progress: number,
) => interpolate(locate(from), locate(to), progress * traveledFraction, DIRECTION_OFFSET);

function MessageDot({
  message,
  model,
  timeUs,
  layout,
  palette,
  onSelect,
}: MessagesProps & { readonly message: TimelineMessage }) {
  const { at, endsAtUs, from, to, style } = message;
  const progress = endsAtUs > at ? Math.min(1, (timeUs - at) / (endsAtUs - at)) : 1;
  const isDropped = message.dropReason !== undefined && progress === 1;
  const position = locateMessage(message, layout, progress);
  const [a, b] = [layout.locate(from), layout.locate(to)];
  const color = palette[`arrow ${style}`];
  return (
    <ShapeButton
      subject={{ kind: 'message', message }}
      label={`Message from ${a.lane.name} to ${b.lane.name}: ${model.describeMessage(message)}${isDropped ? ', dropped' : ''}`}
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
    </ShapeButton>
  );
}
