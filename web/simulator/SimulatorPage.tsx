import './simulator.css';
import type { Playback, RunConfig, ScenarioCatalogEntry } from '@quorum/sim';
import {
  BookOpen,
  ChevronLeft,
  GitCompareArrows,
  ListOrdered,
  Server,
  Share2,
  SlidersHorizontal,
} from 'lucide-react';
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { Link, useLocation, useParams } from 'wouter';
import { useHistoryState, useSearch } from 'wouter/use-browser-location';
import type { RecordingSummary } from '../../src/content/recordings/api.ts';
import { findMatchingRecordings, formatRecordingButtonLabel } from '../../src/content/recordings/browser.ts';
import type { QuizItemRef } from '../../src/features/practice/api.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading, RedirectPage, useDocumentTitle } from '../components/Page.tsx';
import { useMediaQuery } from '../lib/media-query.ts';
import { ContrastDialog } from './ContrastDialog.tsx';
import { findCatalogEntry } from './catalog.ts';
import type { Explanation } from './explanation.ts';
import { RecordingDialog } from './RecordingDialog.tsx';
import { findFirstViolation } from './Results.tsx';
import { RunPicture } from './RunPicture.tsx';
import { RunPlayer } from './RunPlayer.tsx';
import { RunSettingsForm } from './RunSettingsForm.tsx';
import { useRecordings } from './recordings.ts';
import { editQuery, formatRunUrl, parseRunUrl } from './run-url.ts';
import { ShareDialog } from './ShareDialog.tsx';
import { type StoryStage, UnfoldingStory } from './UnfoldingStory.tsx';
import type { Playhead } from './usePlayhead.ts';
import { useSimulation } from './useSimulation.ts';

/** Browsers limit how often a page may change its address. */
const SAVE_POSITION_INTERVAL_MS = 300;

export default function SimulatorPage() {
  const { scenario = '' } = useParams();
  const search = useSearch();
  const [defaultPreset] = findCatalogEntry(scenario)?.featuredPresets ?? [];
  // Naming the preset keeps a copied address on this run, even if another is featured later.
  if (defaultPreset && !search)
    return <RedirectPage replace to={`/simulate/${scenario}?preset=${defaultPreset}`} />;
  return <Simulator key={scenario} id={scenario} />;
}

/** Returns where the playhead starts if the address doesn't say, in µs. A changed run opens on its result. */
function chooseOpeningTime(
  playback: Playback,
  { moments, isPresetRun }: Explanation,
  isStory: boolean,
  hasContrast: boolean,
): number {
  if (isStory) return moments[0]?.at ?? 0;
  if (isPresetRun && !hasContrast) return 0;
  return (findFirstViolation(playback) ?? moments.at(-1))?.at ?? playback.durationUs;
}

/**
 * The address is the only record of the run, so reloading, sharing and the Back button need no code of their own. A
 * prediction is private, so it is in the history entry's state instead.
 */
function Simulator({ id }: { readonly id: string }) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const url = parseRunUrl(id, search);
  const simulation = useSimulation(url.request);
  const { scenario, playback, explanation, contrast, settings, isRunning } = simulation;
  const error = url.error ?? simulation.error;
  const changes = [simulation.presetNotice, explanation?.changes]
    .filter(Boolean)
    .join(' ')
    .replaceAll('`', '');
  const entry = findCatalogEntry(id);
  const prefersStillness = useMediaQuery('(prefers-reduced-motion: reduce)');
  const playhead = useRef<Playhead>(null);
  const [showsSettings, setShowsSettings] = useState(false);
  const [sharedPath, setSharedPath] = useState<string>();
  const recordings = useRecordings();
  const [shownRecording, setShownRecording] = useState<RecordingSummary>();
  useDocumentTitle(entry?.title ?? 'Simulator');

  const prediction = useHistoryState<QuizItemRef | null>();
  const stage = url.show === 'takeaway' ? 'takeaway' : (url.show === 'prediction' && prediction) || 'moments';
  const hasContrast = url.request?.contrastIndex !== undefined;
  const story =
    url.show === 'controls' || (hasContrast && stage !== 'takeaway') ? undefined : explanation?.story;
  const openingUs =
    playback && explanation ? chooseOpeningTime(playback, explanation, story !== undefined, hasContrast) : 0;
  const addressedUs = url.atUs ?? openingUs;

  const savePosition = () => {
    const time = playhead.current?.time;
    if (time === undefined || isRunning || error || !location.pathname.endsWith(path)) return;
    if (time === addressedUs) return;
    navigate(`${path}?${editQuery(search, { t: time / 1000 })}`, { replace: true, state: history.state });
  };
  const savePositionOnTimer = useEffectEvent(savePosition);
  const restorePosition = useEffectEvent(() => {
    const atUs = parseRunUrl(id, location.search).atUs ?? openingUs;
    if (playhead.current?.time !== atUs) playhead.current?.seek(atUs);
  });
  useEffect(() => {
    const timer = setInterval(() => savePositionOnTimer(), SAVE_POSITION_INTERVAL_MS);
    const listener = () => restorePosition();
    addEventListener('popstate', listener);
    return () => {
      clearInterval(timer);
      removeEventListener('popstate', listener);
    };
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Where a run opens is known only once it has arrived.
  useLayoutEffect(() => {
    if (url.atUs === undefined) restorePosition();
  }, [openingUs]);

  /** Shows the same run at the same position in another way. */
  const changeView = (values: Parameters<typeof editQuery>[1], options?: Parameters<typeof navigate>[1]) => {
    playhead.current?.pause();
    savePosition();
    const t = (playhead.current?.time ?? 0) / 1000 || undefined;
    navigate(`${path}?${editQuery(search, { t, ...values })}`, { ...options, state: history.state });
  };
  const showStage = (next: StoryStage) => {
    if (typeof next === 'string') return changeView({ show: next === 'takeaway' ? next : undefined });
    // The entry that is being left keeps the question too, because the Back button returns to it.
    history.replaceState(next, '');
    changeView({ show: 'prediction' });
  };
  const openControls = (purpose: 'break' | 'inspect') => {
    // A run that only models load has no node to crash, so its parameters are the way to break it.
    if (purpose === 'break' && !playback?.nodes.some(({ faults }) => faults.includes('crash')))
      setShowsSettings(true);
    changeView({ show: 'controls' });
  };
  const changeRun = (config: RunConfig, { replace = false } = {}) => {
    savePosition();
    navigate(`${formatRunUrl(config)}&t=${(playhead.current?.time ?? 0) / 1000}&show=controls`, { replace });
  };
  const startOver = (address: string) => {
    savePosition();
    playhead.current?.seek(openingUs);
    navigate(`${address}&show=controls`);
  };
  const contrasts = (
    <ContrastControls
      labels={explanation?.contrastLabels ?? []}
      onChoose={(index) => changeView({ contrast: index })}
    />
  );

  return (
    <div className="simulator-page">
      <header className="toolbar">
        <Link href="/simulate" className="button ghost" aria-label="All simulations" title="All simulations">
          <ChevronLeft />
        </Link>
        <h1>{entry?.title ?? 'Simulator'}</h1>
        {/* Until the run has arrived, it isn't known whether a story will take the place of these controls. */}
        {entry && !story && (playback || error) && (
          <>
            <select
              aria-label="Preset"
              value={playback?.config.preset ?? ''}
              onChange={({ target }) => startOver(`${path}?preset=${target.value}`)}
            >
              {!playback && <option value="">Choose a preset</option>}
              <PresetOptions entry={entry} />
            </select>
            {playback?.config.mutant && (
              <span className="badge warning">Buggy variant: {playback.config.mutant}</span>
            )}
            <div className="toolbar">
              {explanation?.story && (
                <button type="button" className="ghost" onClick={() => showStage('moments')}>
                  <ListOrdered /> <span>Story</span>
                </button>
              )}
              {playback &&
                findMatchingRecordings(recordings, playback.config).map((recording) => (
                  <button
                    key={recording.id}
                    type="button"
                    className="ghost"
                    onClick={() => setShownRecording(recording)}
                  >
                    <Server /> <span>{formatRecordingButtonLabel(recording)}</span>
                  </button>
                ))}
              <Link href={`/learn/${id}`} className="button ghost">
                <BookOpen /> <span>Lesson</span>
              </Link>
              <button
                type="button"
                className="ghost"
                disabled={!playback}
                aria-pressed={showsSettings}
                onClick={() => setShowsSettings(!showsSettings)}
              >
                <SlidersHorizontal /> <span>Parameters</span>
              </button>
              <button
                type="button"
                className="ghost"
                disabled={!playback}
                onClick={() =>
                  playback && setSharedPath(formatRunUrl(playback.config, playhead.current?.time))
                }
              >
                <Share2 /> <span>Share</span>
              </button>
            </div>
          </>
        )}
      </header>
      {error && (
        <div className="problem stack">
          <ErrorMessage error={error} onRetry={simulation.retry} />
          <p>
            {playback ? (
              <Link href={formatRunUrl(playback.config)}>Keep the last valid run, which is shown below</Link>
            ) : (
              <Link href={entry ? path : '/simulate'}>
                {entry ? 'Start from the default run' : 'See all simulations'}
              </Link>
            )}
          </p>
        </div>
      )}
      <div className="workspace" aria-busy={isRunning}>
        {showsSettings && !story && scenario && playback && settings && (
          <aside aria-label="Parameters">
            <RunSettingsForm
              scenario={scenario}
              config={playback.config}
              settings={settings}
              onChange={changeRun}
            />
          </aside>
        )}
        {playback && explanation ? (
          <RunPlayer
            // Another preset starts over, and plays.
            key={playback.config.preset}
            ref={playhead}
            playback={playback}
            explanation={explanation}
            faultExplanation={simulation.faultExplanation}
            introduction={
              explanation.story ? (
                <p className="introduction">
                  {changes} {explanation.story.situation} <span>{explanation.story.why}</span>
                </p>
              ) : changes ? (
                <p className="introduction">{changes}</p>
              ) : (
                !simulation.faultExplanation && (
                  <Introduction playback={playback} onCompare={(query) => startOver(`${path}?${query}`)} />
                )
              )
            }
            renderPicture={(atUs) => <RunPicture picture={explanation.picture} timeUs={atUs} />}
            renderActions={() => contrasts}
            renderStory={
              story &&
              ((parts) => (
                <UnfoldingStory
                  {...parts}
                  explanation={explanation}
                  story={story}
                  stage={stage}
                  prediction={prediction}
                  contrasts={contrasts}
                  onStageChange={showStage}
                />
              ))
            }
            onOpenControls={openControls}
            initialTimeUs={addressedUs}
            shouldAutoplay={
              url.atUs === undefined && explanation.isPresetRun && !story && !hasContrast && !prefersStillness
            }
            hasGlobalShortcuts
            extendedConfig={simulation.extendedConfig}
            onChange={changeRun}
          />
        ) : (
          !error && <Loading />
        )}
      </div>
      {contrast && (
        <ContrastDialog
          contrast={contrast}
          onOpenChangedRun={() => startOver(formatRunUrl(contrast.config))}
          onClose={() =>
            changeView({ contrast: undefined, show: story ? 'takeaway' : 'controls' }, { replace: true })
          }
        />
      )}
      {shownRecording && (
        <RecordingDialog initial={shownRecording} onClose={() => setShownRecording(undefined)} />
      )}
      {sharedPath && (
        <ShareDialog
          path={sharedPath}
          command={simulation.command}
          onClose={() => setSharedPath(undefined)}
        />
      )}
    </div>
  );
}

interface ContrastControlsProps {
  readonly labels: readonly string[];
  onChoose(index: number): void;
}

/** The story's main contrast is a button, and the others are in a menu. */
function ContrastControls({ labels: [main, ...others], onChoose }: ContrastControlsProps) {
  if (!main) return null;
  return (
    <>
      <button type="button" className="contrast" aria-haspopup="dialog" onClick={() => onChoose(0)}>
        <GitCompareArrows /> {main}
      </button>
      {others.length > 0 && (
        <select aria-label="More changes" value="" onChange={({ target }) => onChoose(Number(target.value))}>
          <option value="" disabled>
            More changes
          </option>
          {others.map((label, i) => (
            <option key={label} value={i + 1}>
              {label}
            </option>
          ))}
        </select>
      )}
    </>
  );
}

function PresetOptions({ entry: { presets, featuredPresets } }: { readonly entry: ScenarioCatalogEntry }) {
  const groups = Map.groupBy(Object.entries(presets), ([name]) =>
    featuredPresets.includes(name) ? 'Featured' : 'More presets',
  );
  return [...groups].map(([label, members]) => (
    <optgroup key={label} label={label}>
      {members.map(([name, { title }]) => (
        <option key={name} value={name}>
          {title}
        </option>
      ))}
    </optgroup>
  ));
}

interface IntroductionProps {
  readonly playback: Playback;
  /** Called with the query string of the other run. */
  onCompare(query: string): void;
}

/** A preset's summary may end by naming another preset or some settings to compare it with, which become a button. */
function Introduction({ playback: { summary, config }, onCompare }: IntroductionProps) {
  const [, text = summary, other] = /^(.*)Compare with (\S+|(?:\S+=\S+ ?)+)\.$/.exec(summary) ?? [];
  const preset = other && findCatalogEntry(config.scenario)?.presets[other];
  const query = preset ? `preset=${other}` : `preset=${config.preset}&${other?.replaceAll(' ', '&')}`;
  return (
    <p className="introduction">
      {text}
      {other && (
        <button type="button" className="time-link" onClick={() => onCompare(query)}>
          Compare with {preset ? `“${preset.title}”` : other}
        </button>
      )}
    </p>
  );
}
