import './player.css';
import type { Playback } from '@quorum/sim';
import { useMemo } from 'react';
import { THEME_PALETTES } from '../../src/infra/render/palette.ts';
import { LoadingOrError } from '../components/Page.tsx';
import { useMediaQuery } from '../lib/media-query.ts';
import { useTheme } from '../lib/theme.ts';
import { Cluster } from './Cluster.tsx';
import type { Explanation } from './explanation.ts';
import { buildRunModel } from './run-model.ts';
import { PlayButton } from './Transport.tsx';
import { findLatest } from './time.ts';
import { MAX_MS_BETWEEN_STOPS, usePlayhead } from './usePlayhead.ts';
import { useSimulation } from './useSimulation.ts';

/** Plays a run to its end, unless the visitor prefers reduced motion. Its only control plays and pauses it. */
export default function SampleRun() {
  const { playback, explanation, error, retry } = useSimulation({ scenario: 'raft', preset: 'leader-crash' });
  if (playback && explanation) return <Player playback={playback} explanation={explanation} />;
  return <LoadingOrError error={error} onRetry={retry} />;
}

function Player({ playback, explanation }: { playback: Playback; explanation: Explanation }) {
  const { moments, picture, story, wording } = explanation;
  const model = useMemo(() => buildRunModel(playback, wording), [playback, wording]);
  const palette = THEME_PALETTES[useTheme()];
  const playhead = usePlayhead(model, {
    stops: moments,
    initialTime: 0,
    shouldAutoplay: !useMediaQuery('(prefers-reduced-motion: reduce)'),
    shouldPauseAtStops: false,
    hasSlowMotion: true,
    maxMsBetweenStops: MAX_MS_BETWEEN_STOPS.watching,
  });
  const { time, timePerRealMs } = playhead;
  const moment = findLatest(moments, time);
  return (
    <div className="run-player">
      <header className="transport">
        <h2>{picture.headline}</h2>
        <PlayButton model={model} playhead={playhead} />
      </header>
      <Cluster model={model} palette={palette} timeUs={time} timePerRealMs={timePerRealMs} />
      <p>
        {moment && <strong>{moment.text}.</strong>} {moment ? moment.reason : story?.situation}
      </p>
    </div>
  );
}
