import type { NodeContext } from '@quorum/sim';
import type { ClocksParams } from './params.ts';

/**
 * The correction that NTP (RFC 5905) adds to a node's hardware clock to obtain its wall clock.
 *
 *   Poll  holder → server   Carries t0, the holder's clock when it sends the poll.
 *   Time  server → holder   Echoes t0 and adds t1 and t2, the server's clock on receipt and on reply.
 *
 * At t3 the holder computes the offset ((t1 − t0) + (t2 − t3)) / 2 and the round trip (t3 − t0) − (t2 − t1)
 * (§8). An offset above the threshold steps the clock immediately, even backward. A smaller one is slewed at
 * 500 ppm.
 */
export interface NtpCorrection {
  /** The correction in effect right after the last adjustment. */
  readonly initialOffsetUs: number;
  /** The correction that slewing will eventually reach. */
  readonly targetOffsetUs: number;
  /** The monotonic clock reading at the last adjustment. */
  readonly setAtUptimeUs: number;
}

export interface NtpMeasurement {
  /** How far the holder's clock is measured to be behind the server's, in µs. */
  readonly offsetUs: number;
  /** The round-trip delay, in µs. */
  readonly roundTripUs: number;
  /** The correction that was in effect during the measurement, in µs. */
  readonly activeCorrectionUs: number;
}

/** The maximum rate at which NTP slews a clock: 500 ppm (RFC 5905, §11.3). */
const MAX_SLEW_RATE = 500e-6;

export const NO_NTP_CORRECTION: NtpCorrection = { initialOffsetUs: 0, targetOffsetUs: 0, setAtUptimeUs: 0 };

/** Returns the correction to add to the hardware clock at the given uptime (in µs). */
export function getNtpCorrectionUs(correction: NtpCorrection, uptime: number): number {
  const maxSlewUs = (uptime - correction.setAtUptimeUs) * MAX_SLEW_RATE;
  return Math.round(
    correction.initialOffsetUs +
      Math.min(maxSlewUs, Math.max(-maxSlewUs, correction.targetOffsetUs - correction.initialOffsetUs)),
  );
}

export const readCorrectedClockUs = (correction: NtpCorrection, ctx: NodeContext<ClocksParams>): number =>
  ctx.clockUs + getNtpCorrectionUs(correction, ctx.uptimeUs);

/**
 * Estimates the clock offset from NTP's four timestamps. It is exact if both network legs take equally long.
 */
export const computeNtpOffset = (t0: number, t1: number, t2: number, t3: number): number =>
  Math.round((t1 - t0 + (t2 - t3)) / 2);

export function applyNtpOffset(
  correction: NtpCorrection,
  offset: number,
  ctx: NodeContext<ClocksParams>,
): { next: NtpCorrection; isStep: boolean } {
  const currentUs = getNtpCorrectionUs(correction, ctx.uptimeUs);
  const isStep = Math.abs(offset) > ctx.params.step * 1000;
  const targetOffsetUs = currentUs + offset;
  return {
    next: {
      initialOffsetUs: isStep ? targetOffsetUs : currentUs,
      targetOffsetUs,
      setAtUptimeUs: ctx.uptimeUs,
    },
    isStep,
  };
}
