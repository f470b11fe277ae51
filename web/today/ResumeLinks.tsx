import { formatMinutesAndSeconds } from '@quorum/util';
import { GraduationCap, type LucideIcon, Mic } from 'lucide-react';
import { Link } from 'wouter';
import { interviewApi } from '../api/interviews.ts';
import { todayApi } from '../api/today.ts';
import { pollEvery } from '../lib/api.ts';
import { useCountdownMs } from '../lib/countdown.ts';
import { Panel } from './Panel.tsx';

const POLL_INTERVAL_MS = 30_000;

/** Leads back to the exam and the interviews that are under way. It renders nothing if there are none. */
export function ResumeLinks() {
  const exam = todayApi.useQuery('assess/exam', {}, pollEvery(POLL_INTERVAL_MS)).data?.running;
  const { data } = interviewApi.useQuery('mock/interviews', {}, pollEvery(POLL_INTERVAL_MS));
  const interviews = data?.ownInterviews.filter(({ status }) => status !== 'over') ?? [];
  if (!exam && interviews.length === 0) return null;
  return (
    <Panel title="In progress">
      <ul className="rows">
        {exam && (
          <ResumeRow
            Icon={GraduationCap}
            title="Knowledge exam"
            path="/exam"
            status="running"
            timeLeftMs={exam.timeLeftMs}
          />
        )}
        {interviews.map(({ roomId, title, status, timeLeftMs }) => (
          <ResumeRow
            key={roomId}
            Icon={Mic}
            title={`Interview: ${title}`}
            path={`/interviews/${roomId}`}
            status={status}
            timeLeftMs={timeLeftMs}
          />
        ))}
      </ul>
    </Panel>
  );
}

interface ResumeRowProps {
  readonly Icon: LucideIcon;
  readonly title: string;
  readonly path: string;
  readonly status: 'running' | 'paused' | 'over';
  readonly timeLeftMs?: number;
}

function ResumeRow({ Icon, title, path, status, timeLeftMs }: ResumeRowProps) {
  const leftMs = useCountdownMs(timeLeftMs ?? 0, status === 'running' && timeLeftMs !== undefined);
  const time = leftMs > 0 ? `${formatMinutesAndSeconds(leftMs)} left` : 'Time is up';
  const clock = status === 'paused' ? `Paused, ${time}` : time;
  return (
    <li>
      <Link className="row" href={path}>
        <Icon />
        <span className="title">{title}</span>
        {timeLeftMs !== undefined && <span className="hint">{clock}</span>}
        <span className="button primary">Resume</span>
      </Link>
    </li>
  );
}
