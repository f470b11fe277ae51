import { MINUTE_MS } from '@quorum/util';
import { schedule } from 'node-cron';

/** How long the ticker may stay silent before it is assumed that the system clock was set back. */
const STALL_TIMEOUT_MS = MINUTE_MS + 5_000;

/**
 * Calls `onTick` at the start of every minute.
 *
 * This switches the process to UTC. node-cron does date arithmetic in the process's time zone even when it is given a
 * `timezone`, so it would stop for the hour that repeats when daylight saving time ends
 * (tools/findings/node-cron-skips-the-repeated-hour.sh). Code that needs the host's time zone must read it before this call.
 *
 * @returns A function that stops the ticks.
 */
export function startMinuteTicker(onTick: () => void): () => void {
  process.env.TZ = 'UTC';
  const task = schedule(
    '* * * * *',
    () => {
      stallTimer.refresh();
      onTick();
    },
    {
      // By default, a tick is dropped if a busy event loop delays it by more than a second.
      missedExecutionTolerance: MINUTE_MS,
      // The next tick catches up on whatever is due, and the warning would bypass the application's log.
      suppressMissedWarning: true,
    },
  );
  // After the system clock is set back, node-cron waits until the clock reaches the tick it had planned, however long
  // that takes. Restarting the task makes it plan from the current time.
  const stallTimer = setInterval(() => {
    void task.stop();
    void task.start();
    onTick();
  }, STALL_TIMEOUT_MS);
  return () => {
    clearInterval(stallTimer);
    void task.destroy();
  };
}
