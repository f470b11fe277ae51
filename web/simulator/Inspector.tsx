import type { InjectedFault, MessageDropReason } from '@quorum/sim';
import { getNodeStateAt } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { mapValues } from 'es-toolkit/object';
import { isEqual } from 'es-toolkit/predicate';
import { Cable, Eraser, Pause, Play, Power, RotateCcw, Scissors, Send, Unplug, X } from 'lucide-react';
import { type ComponentType, type ReactNode, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { IconButton } from '../components/IconButton.tsx';
import {
  describeStatus,
  findCountdown,
  HEALTHY_NETWORK,
  isBlocked,
  type NodeLane,
  type RunModel,
  type TimelineMessage,
} from './run-model.ts';
import { findLatest, formatTime } from './time.ts';

export type InspectedElement =
  | { readonly kind: 'requests' }
  | { readonly kind: 'node'; readonly id: string }
  | { readonly kind: 'link'; readonly a: string; readonly b: string }
  | { readonly kind: 'message'; readonly message: TimelineMessage };

/** What the user clicked, and where it is in the window. */
export type InspectorSelection = InspectedElement & { readonly anchor: DOMRect };

export type Fault = Omit<InjectedFault, 'atUs'>;

interface InspectorProps {
  readonly model: RunModel;
  readonly selection: InspectorSelection;
  readonly timeUs: number;
  /** Forks the run at the current time. Without it, the inspector offers no faults. */
  onInject?(faults: readonly Fault[]): void;
  onSeek(time: number): void;
  onClose(): void;
}

const MARGIN = 8;

/** A popover beside the clicked node, link or message. Escape or a click elsewhere closes it. */
export function Inspector(props: InspectorProps) {
  const { model, selection, onClose } = props;
  const popover = useRef<HTMLDivElement>(null);
  const close = useEffectEvent(onClose);
  useLayoutEffect(() => {
    const element = popover.current;
    if (!element) return;
    const opener = document.activeElement;
    element.showPopover();
    const { anchor } = selection;
    const { offsetWidth: width, offsetHeight: height } = element;
    const fitsRight = anchor.right + width + 2 * MARGIN < innerWidth;
    const left = fitsRight ? anchor.right + MARGIN : anchor.left - width - MARGIN;
    const top = left < 0 ? anchor.bottom + MARGIN : anchor.top - MARGIN;
    element.style.left = `clamp(${MARGIN}px, ${left}px, 100vw - ${width + MARGIN}px)`;
    element.style.top = `clamp(${MARGIN}px, ${top}px, 100dvh - ${height + MARGIN}px)`;
    (element.querySelector<HTMLElement>('.fault-actions button') ?? element).focus({ preventScroll: true });
    const listeners = new AbortController();
    const { signal } = listeners;
    addEventListener('keydown', ({ key }) => key === 'Escape' && close(), { signal });
    addEventListener('pointerdown', (event) => event.composedPath().includes(element) || close(), { signal });
    return () => {
      listeners.abort();
      const hasFocus = element.contains(document.activeElement);
      element.hidePopover();
      if (hasFocus && (opener instanceof HTMLElement || opener instanceof SVGElement))
        opener.focus({ preventScroll: true });
    };
  }, [selection]);

  const title =
    selection.kind === 'node'
      ? model.getName(selection.id)
      : selection.kind === 'link'
        ? `${model.getName(selection.a)} ↔ ${model.getName(selection.b)}`
        : selection.kind === 'message'
          ? selection.message.type
          : 'Send a request';
  return (
    <div
      ref={popover}
      popover="manual"
      role="dialog"
      aria-label={title}
      tabIndex={-1}
      className="inspector stack"
    >
      <header>
        <h3>{title}</h3>
        <IconButton icon={X} label="Close" onClick={onClose} />
      </header>
      {selection.kind === 'requests' && <Requests {...props} />}
      {selection.kind === 'node' && <NodeDetails {...props} id={selection.id} />}
      {selection.kind === 'link' && <LinkDetails {...props} a={selection.a} b={selection.b} />}
      {selection.kind === 'message' && <MessageDetails {...props} message={selection.message} />}
    </div>
  );
}

function Fields({ fields }: { readonly fields: Readonly<Record<string, ReactNode>> }) {
  return (
    <dl>
      {Object.entries(fields).map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

interface FaultAction {
  readonly icon: ComponentType;
  readonly label: string;
  readonly hint: string;
  readonly faults: readonly Fault[];
}

function FaultActions({
  actions,
  model,
  timeUs,
  onInject,
}: InspectorProps & { readonly actions: readonly FaultAction[] }) {
  if (!onInject || actions.length === 0) return null;
  return (
    <div className="fault-actions">
      {actions.map(({ icon: Icon, label, hint, faults }) => (
        <button key={label} type="button" onClick={() => onInject(faults)}>
          <Icon />
          <span>
            <strong>{label}</strong> <span className="hint">{hint}</span>
          </span>
        </button>
      ))}
      <p className="hint">The run forks at {formatTime(timeUs, model.duration)}. You can undo it.</p>
    </div>
  );
}

const HEAL: FaultAction = {
  icon: Cable,
  label: 'Heal the network',
  hint: 'Ends every cut and partition',
  faults: [{ fault: 'heal' }],
};

function listRequestActions(
  { id, menuName, userOperations = [], bars, operations }: NodeLane,
  timeUs: number,
): FaultAction[] {
  if (findLatest(bars, timeUs)?.status !== 'running') return [];
  const latest = findLatest(operations, timeUs);
  const isBusy = latest && (latest.endsAtUs > timeUs || latest.outcome === 'pending');
  return userOperations.map((operation) => ({
    icon: Send,
    label: `Send ${operation} from ${menuName}`,
    hint: isBusy ? `Follows ${latest.callText}, which is in progress` : '',
    faults: [{ fault: 'request', nodes: [id], operation }],
  }));
}

function Requests(props: InspectorProps) {
  const actions = props.model.lanes.flatMap((lane) => listRequestActions(lane, props.timeUs));
  if (actions.length === 0) return <p className="hint">No client is running at this moment.</p>;
  return <FaultActions {...props} actions={actions} />;
}

function NodeDetails({ id, ...props }: InspectorProps & { readonly id: string }) {
  const { model, timeUs } = props;
  const lane = model.lanes.find((candidate) => candidate.id === id);
  if (!lane) return null;
  const bar = findLatest(lane.bars, timeUs);
  const nodes = [id];
  const network = findLatest(model.network, timeUs) ?? HEALTHY_NETWORK;
  const hasPeers = model.lanes.some((other) => other.hasLane && other !== lane);
  const isIsolated = network.partitionGroups.some((group) => isEqual(group, nodes));
  const crash: FaultAction = {
    icon: Power,
    label: `Crash ${lane.menuName}`,
    hint: 'Loses its memory and keeps its disk',
    faults: [{ fault: 'crash', nodes }],
  };
  const isolate: FaultAction = {
    icon: Unplug,
    label: `Isolate ${lane.menuName}`,
    hint: 'Cuts it off from the other servers',
    faults: [{ fault: 'partition', groups: [nodes, ['@rest']] }],
  };
  const actionsByStatus: Record<string, FaultAction[]> = {
    running: [
      crash,
      {
        icon: Pause,
        label: `Pause ${lane.menuName}`,
        hint: 'Freezes, as in a long GC pause',
        faults: [{ fault: 'pause', nodes }],
      },
      ...(hasPeers ? [isIsolated ? HEAL : isolate] : []),
    ],
    paused: [
      {
        icon: Play,
        label: `Resume ${lane.menuName}`,
        hint: 'Continues where it left off',
        faults: [{ fault: 'resume', nodes }],
      },
      crash,
    ],
    crashed: [
      {
        icon: RotateCcw,
        label: `Restart ${lane.menuName}`,
        hint: 'Recovers its state from disk',
        faults: [{ fault: 'restart', nodes }],
      },
      {
        icon: Eraser,
        label: 'Restart with an empty disk',
        hint: 'Comes back with no data',
        faults: [{ fault: 'restart', nodes, wipe: true }],
      },
    ],
  };
  const allowed: readonly string[] = [...lane.faults, ...model.playback.networkFaults];
  const countdown = findCountdown(lane, timeUs);
  const actions = actionsByStatus[bar?.status ?? 'running'] ?? [];
  const canRestart = actions.some(({ faults }) => faults.some(({ wipe }) => wipe));
  const rejection = lane.faultRejection ?? (canRestart ? lane.wipeRejection : undefined);
  return (
    <>
      <FaultActions
        {...props}
        actions={[
          ...listRequestActions(lane, timeUs),
          ...actions.filter(({ faults }) =>
            faults.every(({ fault, wipe }) => allowed.includes(fault) && !(wipe && lane.wipeRejection)),
          ),
        ]}
      />
      {props.onInject && rejection && <p className="hint">{rejection.replaceAll('`', '')}</p>}
      <Fields
        fields={{
          Status: describeStatus(bar) || lane.role,
          ...(countdown && {
            [capitalize(countdown.label)]: `${formatTime(countdown.firesAtUs - timeUs, model.duration)} left`,
          }),
          ...mapValues(getNodeStateAt(model.playback, lane, timeUs)?.fields ?? {}, (value) =>
            model.reword(value),
          ),
        }}
      />
    </>
  );
}

const formatRoute = ({ getName }: RunModel, from: string, to: string) => `${getName(from)} → ${getName(to)}`;

function LinkDetails({ a, b, ...props }: InspectorProps & { readonly a: string; readonly b: string }) {
  const { model, timeUs } = props;
  const network = findLatest(model.network, timeUs) ?? HEALTHY_NETWORK;
  const directions = [
    [a, b],
    [b, a],
  ] as const;
  const open = directions.filter(([from, to]) => !isBlocked(network, from, to));
  const cuts = open.map(([from, to]): Fault => ({ fault: 'cut', from: [from], to: [to] }));
  const actions: FaultAction[] = [
    ...(open.length < 2
      ? [HEAL]
      : [{ icon: Scissors, label: 'Cut the link', hint: 'Drops messages in both directions', faults: cuts }]),
    ...open.map(([from, to], i) => ({
      icon: Scissors,
      label: `Cut ${formatRoute(model, from, to)}`,
      hint: 'Drops messages in this direction only',
      faults: cuts.slice(i, i + 1),
    })),
  ];
  return (
    <>
      <FaultActions {...props} actions={model.playback.networkFaults.includes('cut') ? actions : []} />
      <Fields
        fields={Object.fromEntries(
          directions.map(([from, to]) => [
            formatRoute(model, from, to),
            isBlocked(network, from, to) ? 'blocked' : 'open',
          ]),
        )}
      />
    </>
  );
}

const DROP_REASONS: Readonly<Record<MessageDropReason, string>> = {
  loss: 'Dropped by the network',
  partition: 'Blocked by a partition',
  crashed: 'Lost, because the receiver was down',
  silenced: 'Withheld by its sender',
};

function MessageDetails({ model, message, onSeek }: InspectorProps & { readonly message: TimelineMessage }) {
  const { id, from, to, at, settledAtUs, dropReason } = message;
  const body = model.playback.messageBodies[message.copyOf ?? id];
  const renderTime = (time: number) => (
    <button type="button" className="time-link" onClick={() => onSeek(time)}>
      {formatTime(time, model.duration)}
    </button>
  );
  const fate = dropReason
    ? DROP_REASONS[dropReason]
    : settledAtUs === undefined
      ? 'Still in flight when the trace ends'
      : 'Delivered';
  return (
    <>
      <Fields
        fields={{
          Kind: `${model.describeMessage(message)}${message.copyOf === undefined ? '' : ', duplicated by the network'}`,
          Route: formatRoute(model, from, to),
          Sent: renderTime(at),
          ...(settledAtUs !== undefined && {
            [dropReason ? 'Dropped' : 'Received']: renderTime(settledAtUs),
          }),
          Fate: <strong className={dropReason && 'error-text'}>{fate}</strong>,
        }}
      />
      {body === undefined ? (
        <p className="hint">The body was not recorded.</p>
      ) : (
        <pre>{JSON.stringify(body, null, 2)}</pre>
      )}
    </>
  );
}
