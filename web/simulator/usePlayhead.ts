import { clamp } from 'es-toolkit/math';
import { useCallback, useEffect, useEffectEvent, useState } from 'react';
import type { RunModel } from './run-model.ts';
import { findNeighbor } from './time.ts';

/** After a stall or a visit to another tab, playback continues where it was instead of skipping ahead. */
const MAX_FRAME_MS = 100;

export type Playhead = ReturnType<typeof usePlayhead>;

/** Holds the current virtual time in whole µs, and advances it on every animation frame while playing. */
export function usePlayhead(model: RunModel, initialTime: number, shouldAutoplay: boolean) {
  const { duration, steps } = model;
  const [position, setPosition] = useState(initialTime);
  const [wantsToPlay, setPlaying] = useState(shouldAutoplay);
  const [speed, setSpeed] = useState(1);
  const time = Math.round(clamp(position, 0, duration));
  if (wantsToPlay && time >= duration) setPlaying(false);
  const isPlaying = wantsToPlay && time < duration;

  const advance = useEffectEvent((elapsedMs: number) =>
    setPosition((current) => Math.min(duration, current + elapsedMs * speed * model.timePerRealMs)),
  );
  useEffect(() => {
    if (!isPlaying) return;
    let previous: number | undefined;
    let frame = requestAnimationFrame(function tick(now) {
      advance(Math.min(now - (previous ?? now), MAX_FRAME_MS));
      previous = now;
      frame = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);

  const seek = useCallback((target: number) => {
    setPlaying(false);
    setPosition(target);
  }, []);
  const pause = useCallback(() => setPlaying(false), []);
  const moveToNeighbor = (items: readonly { readonly at: number }[], direction: 1 | -1) =>
    seek(findNeighbor(items, time, direction)?.at ?? (direction === 1 ? duration : 0));

  return {
    time,
    isPlaying,
    speed,
    setSpeed,
    seek,
    pause,
    togglePlaying() {
      if (time >= duration) setPosition(0);
      setPlaying(!isPlaying);
    },
    step: (direction: 1 | -1) => moveToNeighbor(steps, direction),
    jumpToKeyMoment: (direction: 1 | -1) => moveToNeighbor(model.keyMoments, direction),
  };
}
