import './player.css';
import type { Playback, RunConfig } from '@quorum/sim';
import { FastForward, ScanSearch } from 'lucide-react';
import {
  type ReactNode,
  type Ref,
  useCallback,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { THEME_PALETTES } from '../../src/infra/render/palette.ts';
import { Tabs } from '../components/Tabs.tsx';
import { useTheme } from '../lib/theme.ts';
import { Cluster } from './Cluster.tsx';
import { CrashButtons } from './CrashButtons.tsx';
import { EventLog } from './EventLog.tsx';
import type { Explanation, Moment } from './explanation.ts';
import { type Fault, Inspector, type InspectorSelection } from './Inspector.tsx';
import { KeyRings } from './KeyRings.tsx';
import { NodeTable } from './NodeTable.tsx';
import { Checks, findFirstViolation, InjectedFaults, Metrics, OutcomeBadge } from './Results.tsx';
import { RunControls } from './RunControls.tsx';
import { buildRunModel, type RunModel } from './run-model.ts';
import { Story } from './Story.tsx';
import { Timeline } from './Timeline.tsx';
import { TranscriptTable } from './TranscriptTable.tsx';
import { Transport } from './Transport.tsx';
import { findLatest } from './time.ts';
import { MAX_MS_BETWEEN_STOPS, type Playhead, usePlayhead } from './usePlayhead.ts';

/** What a story needs from its player. */
export interface PlayerParts {
  readonly model: RunModel;
  readonly playhead: Playhead;
  /** The moving cluster, if the story opens on it. */
  readonly cluster: ReactNode;
  readonly rings: ReactNode;
  openControls(purpose: 'break' | 'inspect'): void;
}

export interface RunPlayerProps {
  /** A new playback keeps the playhead where it is. Give the player a new `key` to start over instead. */
  readonly playback: Playback;
  /** The run's story or computed moments, at each of which playback pauses. */
  readonly explanation?: Explanation;
  /** What came of the faults that the user injected. */
  readonly faultExplanation?: string;
  /** Where the playhead starts, in µs. The default is the first violation, or else the start of the run. */
  readonly initialTimeUs?: number;
  readonly shouldAutoplay?: boolean;
  /** True for a short form that shows one view at a time, as in a lesson. */
  readonly isCompact?: boolean;
  /** Appears below the headline, and says what to look for. Without it, the narration opens with the run's summary. */
  readonly introduction?: ReactNode;
  /** True if the player is the whole page, so that its shortcuts work without it having the focus. */
  readonly hasGlobalShortcuts?: boolean;
  /** A longer version of the run. The player switches to it after the user injects a fault, and otherwise offers it. */
  readonly extendedConfig?: RunConfig;
  /**
   * Called with the run to show next. `replace` is true if that completes the previous change, so that both should be
   * undone together. Without this function, the run cannot be changed.
   */
  onChange?(config: RunConfig, options?: { readonly replace: boolean }): void;
  /** Returns links or buttons to show beside the headline, given the playhead's position in µs. */
  renderActions?(atUs: number): ReactNode;
  /** Draws the explanation's picture. The caller supplies it, so that a compact player doesn't download Vega. */
  renderPicture?(atUs: number): ReactNode;
  /** Tells the run's story in place of the controls and views. */
  readonly renderStory?: ((parts: PlayerParts) => ReactNode) | undefined;
  /** Called when the user leaves the story. The caller should then stop passing `renderStory`. */
  onOpenControls?(purpose: 'break' | 'inspect'): void;
  readonly ref?: Ref<Playhead>;
}

/**
 * Plays a finished run. It needs neither a worker nor a server. It opens on the run's key moments, with its picture and
 * perhaps its cluster, and Inspect shows every view. From a width of 820 px, they are side by side.
 */
export function RunPlayer({
  playback,
  explanation,
  faultExplanation,
  initialTimeUs,
  shouldAutoplay = false,
  isCompact,
  introduction,
  hasGlobalShortcuts,
  extendedConfig,
  onChange,
  renderActions,
  renderPicture,
  renderStory,
  onOpenControls,
  ref,
}: RunPlayerProps) {
  const model = useMemo(() => buildRunModel(playback, explanation?.wording), [playback, explanation]);
  const palette = THEME_PALETTES[useTheme()];
  const isStory = renderStory !== undefined;
  const [isInspecting, setInspecting] = useState(false);
  const stops = explanation && (isStory || !isInspecting) ? explanation.moments : [];
  const leadsWithCluster = explanation?.leadsWithCluster ?? false;
  const playhead = usePlayhead(model, {
    stops,
    initialTime: initialTimeUs ?? findFirstViolation(playback)?.at ?? 0,
    shouldAutoplay,
    shouldPauseAtStops: true,
    hasSlowMotion: leadsWithCluster,
    maxMsBetweenStops: MAX_MS_BETWEEN_STOPS[isStory ? 'unfolding' : 'watching'],
  });
  const { time, seek, pause } = playhead;
  useImperativeHandle(ref, () => playhead);
  const root = useShortcuts(isStory ? undefined : playhead, hasGlobalShortcuts);
  const [selection, setSelection] = useState<InspectorSelection>();
  const select = useCallback(
    (selected: InspectorSelection) => {
      pause();
      setSelection(selected);
    },
    [pause],
  );
  // A run that is mostly metrics, such as a load test, gives its charts the room.
  const isMostlyCharts =
    playback.keyOwnership !== undefined || (model.charts.length > 0 && model.messages.length <= 1);
  // Without messages to watch or a node to crash, the cluster would be a picture of idle boxes.
  const hasCluster = model.messages.length > 1 || model.lanes.some(({ faults }) => faults.length > 0);
  const hasNodeState = model.lanes.some(({ snapshots }) => snapshots.length > 0);
  const [tab, setTab] = useState<string>(
    isCompact ? chooseFirstTab(playback, hasCluster && !isMostlyCharts) : 'checks',
  );

  const { config, controls = [] } = playback;
  const outcome = useRef<HTMLDivElement>(null);
  const hasJustInjected = useRef(false);
  const inject = (faults: readonly Fault[]) => {
    pause();
    setSelection(undefined);
    hasJustInjected.current = true;
    if (isStory) setInspecting(false);
    // On a phone, the result is a screen away from the buttons.
    outcome.current?.scrollIntoView({ block: 'nearest' });
    onChange?.({
      ...config,
      interventions: [...config.interventions, ...faults.map((fault) => ({ ...fault, atUs: time }))],
    });
  };
  const extendAfterInjection = useEffectEvent(() => {
    if (hasJustInjected.current && extendedConfig) onChange?.(extendedConfig, { replace: true });
    hasJustInjected.current = false;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each new playback may be the result of an injection.
  useLayoutEffect(() => extendAfterInjection(), [playback]);
  const continueRun = (extended: RunConfig) => {
    onChange?.(extended);
    // The button is about to disappear, and would take the focus with it.
    root.current?.focus({ preventScroll: true });
  };

  const openControls: PlayerParts['openControls'] = (purpose) => {
    pause();
    setInspecting(purpose === 'inspect');
    onOpenControls?.(purpose);
  };
  const wasStory = useRef(isStory);
  const moveFocus = useEffectEvent(() => {
    const selector = isStory ? '.primary' : isInspecting ? '.inspect' : '.crash-buttons button:enabled';
    // After a fault, the result at the top is what matters.
    const target = hasJustInjected.current ? null : root.current?.querySelector<HTMLElement>(selector);
    root.current?.parentElement?.scrollIntoView();
    (target ?? root.current)?.focus({ preventScroll: !target });
  });
  useEffect(() => {
    // The story and the controls replace each other, along with the button that had the focus.
    if (isStory !== wasStory.current) moveFocus();
    wasStory.current = isStory;
  }, [isStory]);

  const viewProps = { model, palette, timeUs: time, onSeek: seek, onSelect: select };
  const cluster = hasCluster && (
    <Cluster
      {...viewProps}
      timePerRealMs={playhead.timePerRealMs}
      canInject={onChange !== undefined}
      offersOnlyNodes={isStory}
    />
  );
  const nodeTable = hasNodeState && <NodeTable {...viewProps} />;
  const timeline = (
    <Timeline
      {...viewProps}
      selectedMessage={selection?.kind === 'message' ? selection.message : undefined}
    />
  );
  const rings = playback.keyOwnership && (
    <KeyRings reword={model.reword} ownership={playback.keyOwnership} palette={palette} />
  );
  const transcript = playback.transcript && (
    <TranscriptTable {...viewProps} transcript={playback.transcript} />
  );
  const tabs = [
    ...(isCompact && transcript ? [{ id: 'transcript', label: 'Transcript', content: transcript }] : []),
    ...(isCompact && rings ? [{ id: 'keys', label: 'Keys', content: rings }] : []),
    ...(isCompact && cluster ? [{ id: 'cluster', label: 'Cluster', content: cluster }] : []),
    ...(isCompact && nodeTable ? [{ id: 'state', label: 'State', content: nodeTable }] : []),
    ...(isCompact ? [{ id: 'timeline', label: 'Timeline', content: timeline }] : []),
    { id: 'events', label: 'Events', content: <EventLog {...viewProps} /> },
    { id: 'checks', label: 'Checks', content: <Checks model={model} onSeek={seek} /> },
    ...(isCompact || playback.metrics.length === 0
      ? []
      : [{ id: 'metrics', label: 'Metrics', content: <Metrics playback={playback} /> }]),
  ].map((one) => ({ ...one, content: one.id === tab && one.content }));
  const details = (
    <section className="pane details" aria-label="Details">
      <Tabs label="Details of the run" tabs={tabs} selectedId={tab} onSelect={setTab} />
    </section>
  );

  const transport = (
    <div className="controls">
      <Transport model={model} playhead={playhead} />
      <Narration
        model={model}
        playhead={playhead}
        stops={stops}
        opening={introduction ? 'The run begins.' : (explanation?.story?.situation ?? playback.summary)}
      />
    </div>
  );
  const hasOverview = explanation && !isCompact && !isInspecting;

  return (
    <div
      className="run-player"
      ref={root}
      tabIndex={-1}
      data-compact={isCompact}
      data-story={explanation?.story && !isInspecting}
    >
      {renderStory ? (
        renderStory({ model, playhead, cluster: leadsWithCluster && cluster, rings, openControls })
      ) : (
        <div className="frame">
          <div className="outcome" ref={outcome}>
            <strong aria-live="polite">{explanation?.picture.headline ?? playback.headline}</strong>
            <OutcomeBadge model={model} onSeek={seek} />
            {onChange && (
              <InjectedFaults
                model={model}
                onSeek={seek}
                onChange={(interventions) => onChange({ ...config, interventions })}
              />
            )}
            {extendedConfig && (
              <button type="button" onClick={() => continueRun(extendedConfig)}>
                <FastForward /> Extend the run to see the reaction
              </button>
            )}
            {renderActions?.(time)}
            {!isCompact && (
              <button
                type="button"
                className="inspect"
                title="Show the timeline, each node’s state, the events and the checks"
                aria-pressed={isInspecting}
                onClick={() => setInspecting(!isInspecting)}
              >
                <ScanSearch /> Inspect
              </button>
            )}
          </div>
          <p className="fault-explanation" aria-live="polite">
            {faultExplanation}
          </p>
          {introduction}
          {onChange && controls.length > 0 && (
            <RunControls
              controls={controls}
              reword={model.reword}
              onChange={(settings) => onChange({ ...config, settings: { ...config.settings, ...settings } })}
            />
          )}
          {playback.truncationReason && (
            <p className="callout warning">
              This run is too long to show in full: {playback.truncationReason}.
            </p>
          )}
          {!(hasOverview && leadsWithCluster) && transport}
          {isCompact && details}
          {hasOverview && (
            <div className="overview">
              {leadsWithCluster && transport}
              {leadsWithCluster && cluster}
              {/* A computed picture doesn't show which keys moved, so the rings come first. */}
              {!explanation.story && rings}
              <section className="pane picture" aria-label="Picture">
                {renderPicture?.(time)}
              </section>
              <Story explanation={explanation} timeUs={time} onSeek={seek} />
              {onChange && <CrashButtons model={model} timeUs={time} onInject={inject} />}
              {transcript}
              {explanation.story && rings}
            </div>
          )}
          {isInspecting && (
            <div className="panes" data-mostly-charts={isMostlyCharts}>
              {rings}
              {transcript}
              {cluster}
              {nodeTable}
              {timeline}
              {details}
            </div>
          )}
        </div>
      )}
      {selection && (
        <Inspector
          model={model}
          selection={selection}
          timeUs={time}
          onInject={onChange && inject}
          onSeek={seek}
          onClose={() => setSelection(undefined)}
        />
      )}
    </div>
  );
}

function chooseFirstTab({ transcript, keyOwnership }: Playback, hasBusyCluster: boolean) {
  if (transcript) return 'transcript';
  if (keyOwnership) return 'keys';
  return hasBusyCluster ? 'cluster' : 'timeline';
}

interface NarrationProps {
  readonly model: RunModel;
  readonly playhead: Playhead;
  readonly stops: readonly Moment[];
  /** The text to show until something has happened. */
  readonly opening: string;
}

/** Says what has just happened. A numbered moment stays until playback reaches the next one, or the user steps away. */
function Narration({ model, playhead, stops, opening }: NarrationProps) {
  const { time, isPlaying, isAtStop } = playhead;
  const followsStops = isAtStop || (stops.length > 0 && (isPlaying || time === model.duration));
  const current = followsStops ? stops.filter(({ at }) => at === findLatest(stops, time)?.at) : [];
  const eventText = useLatestEventText(model, playhead);
  const text = (followsStops ? current.map((moment) => `${moment.text}.`).join(' ') : eventText) || opening;
  return (
    <p className="narration" aria-live={isPlaying ? 'off' : 'polite'} title={text}>
      {current.length > 0 ? <strong>{text}</strong> : text}{' '}
      <span className="reason">{current.map(({ reason }) => reason).join(' ')}</span>
    </p>
  );
}

/** During playback it leaves out messages, which go by too fast to read. */
function useLatestEventText(model: RunModel, { time, isPlaying }: Playhead): string | undefined {
  const notableEvents = useMemo(
    () => model.steps.filter((event) => !['send', 'deliver', 'drop'].includes(event.kind)),
    [model],
  );
  if (time === 0) return undefined;
  const [notable, latest, moment] = [
    findLatest(notableEvents, time),
    findLatest(model.steps, time),
    findLatest(model.keyMoments, time),
  ];
  const event = isPlaying || notable?.at === latest?.at ? notable : latest;
  return moment && moment.at >= (event?.at ?? 0) ? moment.text : event && model.describe(event);
}

/** Handles Space and the arrow keys, except where the focused control needs them. Attach the ref to the player. */
function useShortcuts(playhead: Playhead | undefined, isGlobal = false) {
  const root = useRef<HTMLDivElement>(null);
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const { key, target } = event;
    if (!playhead) return;
    if (!(target instanceof Element) || !(isGlobal || root.current?.contains(target))) return;
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    if (target.closest('input:not(.scrubber input), select, textarea, dialog, [role=dialog], [role=tab]'))
      return;
    const direction = key === 'ArrowLeft' ? -1 : key === 'ArrowRight' ? 1 : undefined;
    if (direction) (event.shiftKey ? playhead.jumpToKeyMoment : playhead.step)(direction);
    else if (key === ' ' && !target.closest('button, summary')) playhead.togglePlaying();
    else return;
    event.preventDefault();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => handleKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
  return root;
}
