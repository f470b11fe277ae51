import { formatMinutesAndSeconds } from '@quorum/util';
import { Pause, Timer } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { InterviewClock } from '../../src/features/interview/api.ts';

const TICK_MS = 250;

interface ClockProps {
  readonly clock: InterviewClock;
  /** When the reading arrived, by this device's clock. Only differences are used, so that clock may be wrong. */
  readonly receivedAt: number;
}

/** Counts down from the server's latest reading. */
export function Clock({ clock: { status, elapsedMs, stageEndMs, totalMs }, receivedAt }: ClockProps) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (status !== 'running') return;
    const timer = setInterval(() => setNow(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, [status]);
  const currentMs = elapsedMs + (status === 'running' ? now - receivedAt : 0);
  const stageLeftMs = stageEndMs - currentMs;
  const totalLeftMs = totalMs - currentMs;
  const caption = {
    running: `${formatTimeLeft(stageLeftMs)} in this section`,
    paused: 'Paused',
    over: 'Ended',
  }[status];
  const isLate = status === 'running' && Math.min(stageLeftMs, totalLeftMs) < 0;
  return (
    <div className="clock" role="timer" aria-label="Interview clock" data-status={status} data-late={isLate}>
      {status === 'paused' ? <Pause /> : <Timer />}
      <div>
        <strong>
          {status === 'over' ? `${formatMinutesAndSeconds(currentMs)} used` : formatTimeLeft(totalLeftMs)}
        </strong>
        <span>{caption}</span>
      </div>
    </div>
  );
}

const formatTimeLeft = (ms: number): string =>
  `${formatMinutesAndSeconds(Math.abs(ms))} ${ms < 0 ? 'over' : 'left'}`;
