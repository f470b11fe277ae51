import { ChevronLeft, ChevronRight, Pause, Play, RotateCcw, SkipBack, SkipForward } from 'lucide-react';
import { memo } from 'react';
import { IconButton } from '../components/IconButton.tsx';
import type { RunModel } from './run-model.ts';
import { formatTime } from './time.ts';
import type { Playhead } from './usePlayhead.ts';

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 4, 8];

interface TransportProps {
  readonly model: RunModel;
  readonly playhead: Playhead;
}

export function PlayButton({ model, playhead, className }: TransportProps & { readonly className?: string }) {
  const [Icon, label] = playhead.isPlaying
    ? [Pause, 'Pause']
    : playhead.time < model.duration
      ? [Play, playhead.isAtStop ? 'Resume' : 'Play']
      : [RotateCcw, 'Replay'];
  return (
    <button type="button" className={className} title={`${label} (Space)`} onClick={playhead.togglePlaying}>
      <Icon />
      {label}
    </button>
  );
}

/** The playback buttons and the scrubber. */
export function Transport({ model, playhead }: TransportProps) {
  const { time, step, jumpToKeyMoment } = playhead;
  const clock = formatTime(time, model.duration);
  return (
    <div className="transport">
      <PlayButton className="primary" model={model} playhead={playhead} />
      <div className="steps">
        <IconButton
          icon={SkipBack}
          label="Previous key moment"
          isRepeatable
          shortcut="Shift+←"
          onClick={() => jumpToKeyMoment(-1)}
        />
        <IconButton
          icon={ChevronLeft}
          label="Previous event"
          isRepeatable
          shortcut="←"
          onClick={() => step(-1)}
        />
        <IconButton
          icon={ChevronRight}
          label="Next event"
          isRepeatable
          shortcut="→"
          onClick={() => step(1)}
        />
        <IconButton
          icon={SkipForward}
          label="Next key moment"
          isRepeatable
          shortcut="Shift+→"
          onClick={() => jumpToKeyMoment(1)}
        />
      </div>
      <div className="scrubber">
        <KeyMomentTicks keyMoments={playhead.keyMoments} duration={model.duration} />
        <input
          type="range"
          aria-label="Position"
          aria-valuetext={clock}
          min={0}
          max={model.duration}
          value={time}
          onChange={({ target }) => playhead.seek(target.valueAsNumber)}
        />
      </div>
      <span className="clock">{clock}</span>
      <select
        aria-label="Speed"
        value={playhead.speed}
        onChange={({ target }) => playhead.setSpeed(Number(target.value))}
      >
        {SPEEDS.map((speed) => (
          <option key={speed} value={speed}>
            {speed}×
          </option>
        ))}
      </select>
    </div>
  );
}

const KeyMomentTicks = memo(function KeyMomentTicks({
  keyMoments,
  duration,
}: Pick<Playhead, 'keyMoments'> & Pick<RunModel, 'duration'>) {
  return (
    <div className="ticks">
      {keyMoments.map(({ at, isFailure }, i) => (
        <span key={i} data-failure={isFailure} style={{ left: `${(100 * at) / duration}%` }} />
      ))}
    </div>
  );
});
