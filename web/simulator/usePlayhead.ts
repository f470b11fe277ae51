import { clamp } from 'es-toolkit/math';
import { useCallback, useEffect, useEffectEvent, useState } from 'react';
import type { Moment } from './explanation.ts';
import type { RunModel } from './run-model.ts';
import { findLatest, findNeighbor } from './time.ts';

/** After a stall or a visit to another tab, playback continues where it was instead of skipping ahead. */
const MAX_FRAME_MS = 100;
/** The two round trips that lead up to a stop play slowly enough to read each message. */
const SLOW_MOTION = { flights: 4, msPerFlight: 1100 };
/** A cluster's messages need time to be followed, but a picture that unfolds shouldn't keep its reader waiting. */
export const MAX_MS_BETWEEN_STOPS = { watching: 5000, unfolding: 1200 };

export type Playhead = ReturnType<typeof usePlayhead>;

interface PlayheadOptions {
  /** The moments that set the pace. They take the place of the run's own key moments. */
  readonly stops: readonly Moment[];
  readonly initialTime: number;
  readonly shouldAutoplay: boolean;
  readonly shouldPauseAtStops: boolean;
  /** Whether playback slows down before each stop. */
  readonly hasSlowMotion: boolean;
  /** At normal speed, the way from one stop to the next takes at most this long, apart from slow motion. */
  readonly maxMsBetweenStops: number;
}

/** Returns the virtual µs that pass per millisecond at normal speed. */
function choosePace(model: RunModel, time: number, options: PlayheadOptions): number {
  const { stops, hasSlowMotion, maxMsBetweenStops } = options;
  const { duration, timePerRealMs, typicalLatency } = model;
  if (stops.length === 0) return timePerRealMs;
  const next = findNeighbor(stops, time, 1);
  if (hasSlowMotion && next && next.at - time <= SLOW_MOTION.flights * typicalLatency)
    return Math.min(timePerRealMs, typicalLatency / SLOW_MOTION.msPerFlight);
  const distance = (next?.at ?? duration) - (findLatest(stops, time)?.at ?? 0);
  return Math.max(timePerRealMs, distance / maxMsBetweenStops);
}

/** Holds the current virtual time in whole µs, and advances it on every animation frame while playing. */
export function usePlayhead(model: RunModel, options: PlayheadOptions) {
  const { stops, initialTime, shouldAutoplay, shouldPauseAtStops } = options;
  const { duration, steps } = model;
  const [position, setPosition] = useState(initialTime);
  const [wantsToPlay, setPlaying] = useState(
    shouldAutoplay && !(shouldPauseAtStops && stops[0]?.at === initialTime),
  );
  const [speed, setSpeed] = useState(1);
  const time = Math.round(clamp(position, 0, duration));
  if (wantsToPlay && time >= duration) setPlaying(false);
  const isPlaying = wantsToPlay && time < duration;

  const keyMoments = stops.length > 0 ? stops : model.keyMoments;
  const lastStopUs = findLatest(stops, time)?.at;
  const nextStopUs = findNeighbor(stops, time, 1)?.at ?? duration;
  const timePerRealMs = isPlaying ? speed * choosePace(model, time, options) : 0;
  const advance = useEffectEvent((elapsedMs: number) => {
    // A frame can still arrive between a pause and the cleanup of the effect below.
    if (!isPlaying) return;
    const target = position + elapsedMs * timePerRealMs;
    setPosition(Math.min(nextStopUs, target));
    if (shouldPauseAtStops && Math.round(target) >= nextStopUs) setPlaying(false);
  });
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
    timePerRealMs,
    isPlaying,
    isAtStop: time === lastStopUs,
    keyMoments,
    speed,
    setSpeed,
    seek,
    pause,
    togglePlaying() {
      if (time >= duration) setPosition(0);
      setPlaying(!isPlaying);
    },
    step: (direction: 1 | -1) => moveToNeighbor(steps, direction),
    jumpToKeyMoment: (direction: 1 | -1) => moveToNeighbor(keyMoments, direction),
  };
}
