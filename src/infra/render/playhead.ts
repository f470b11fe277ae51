// biome-ignore-all lint/style/noNonNullAssertion: The loop indexes the column weights within their bounds.
/** Computes the playhead's position in each frame of an animation. */

import { sum } from 'es-toolkit/math';
import { isBackgroundStyle } from './timeline/messages.ts';
import type { TimelineView } from './timeline/view.ts';

const FRAME_DELAY_MS = 60;
const PAUSE_DELAY_MS = 700;
/** Without a limit, an eventful run would barely move. */
const MAX_PAUSES = 8;
/**
 * Time slows down while an important message is in flight. At a constant speed, most arrows would appear in a
 * single frame.
 */
const SLOWDOWN_FACTOR = 6;

export interface PlayheadFrame {
  /** The distance from the start of the axis, in pixels. */
  readonly x: number;
  readonly delayMs: number;
}

/** Returns `count` playhead positions along an axis of `width` pixels, with pauses at key moments. */
export function planPlayheadFrames(view: TimelineView, width: number, count: number): PlayheadFrame[] {
  const toColumn = (us: number) =>
    Math.max(0, Math.round(((us - view.fromUs) / (view.toUs - view.fromUs)) * width));
  const weights = new Array<number>(width).fill(1);
  for (const { style, sentAtUs, endedAtUs } of view.messages)
    if (!isBackgroundStyle(style)) weights.fill(SLOWDOWN_FACTOR, toColumn(sentAtUs), toColumn(endedAtUs) + 1);
  const total = sum(weights);
  const pauseColumns = [...new Set(findKeyMoments(view).map(toColumn))].slice(0, MAX_PAUSES);
  let x = 0;
  let elapsedWeight = 0;
  return Array.from({ length: count }, (_, i) => {
    const previousX = x;
    while (x < width && elapsedWeight < (total * (i + 1)) / count) elapsedWeight += weights[x++]!;
    return {
      x,
      delayMs: pauseColumns.some((moment) => moment >= previousX && moment < x)
        ? PAUSE_DELAY_MS
        : FRAME_DELAY_MS,
    };
  });
}

/**
 * Returns the times of violations, the measured span, faults and notable state changes, most important first.
 */
function findKeyMoments(view: TimelineView): number[] {
  return [
    ...view.violations.map((violation) => violation.atUs),
    ...(view.span ? [view.span.fromUs, view.span.toUs] : []),
    ...view.faults.map((fault) => fault.fromUs),
    ...view.lanes.flatMap((lane) =>
      lane.bars
        .filter((bar) => bar.kind !== 'state' || bar.tone === 'strong' || bar.tone === 'bad')
        .map((bar) => bar.fromUs),
    ),
  ].filter((at) => at > view.fromUs);
}
