import {
  BookOpen,
  CircleCheck,
  Code,
  ListChecks,
  MessagesSquare,
  Mic,
  Network,
  PencilLine,
  Play,
  Puzzle,
  Repeat,
} from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { PlanTask } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { ErrorMessage, showErrorToast } from '../components/ErrorMessage.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { showToast } from '../lib/toasts.ts';

const TASK_ICONS = {
  lesson: BookOpen,
  reading: BookOpen,
  quiz: ListChecks,
  sketch: PencilLine,
  simulation: Play,
  puzzles: Puzzle,
  puzzle: Puzzle,
  tutorial: Network,
  design: Network,
  'follow-up': Network,
  exercise: Code,
  practice: ListChecks,
  review: Repeat,
  reread: BookOpen,
  mock: Mic,
  behavioral: MessagesSquare,
};

interface TaskListProps {
  readonly completed?: readonly PlanTask[];
  readonly open?: readonly PlanTask[];
  readonly skipped?: readonly PlanTask[];
  /** It marks the first open task as the one to start. */
  readonly isCurrent?: boolean;
  /** Reloads the page's data after a task was skipped or restored. */
  onChanged(): Promise<unknown>;
}

export function TaskList({ completed, open, skipped, isCurrent, onChanged }: TaskListProps) {
  return (
    <ul className="rows tasks">
      {completed?.map((task, i) => (
        <TaskRow key={i} task={task} status="done" />
      ))}
      {open?.map((task, i) => (
        <TaskRow key={task.key} task={task} status={isCurrent && i === 0 ? 'next' : 'open'}>
          <SkipButton task={task} onChanged={onChanged} />
        </TaskRow>
      ))}
      {skipped?.map((task) => (
        <TaskRow key={task.key} task={task} status="open">
          <SkipButton task={task} isSkipped onChanged={onChanged} />
        </TaskRow>
      ))}
    </ul>
  );
}

interface TaskRowProps {
  readonly task: PlanTask;
  readonly status: 'done' | 'next' | 'open';
  readonly children?: ReactNode;
}

function TaskRow({ task, status, children }: TaskRowProps) {
  const Icon = status === 'done' ? CircleCheck : TASK_ICONS[task.kind];
  return (
    <li>
      <Link className="row" href={task.path} data-status={status}>
        <Icon />
        <span className="title">{task.title}</span>
        <span className="hint">
          {status === 'done' ? (
            'Done'
          ) : task.bookedAt ? (
            <LocalTime epochMs={task.bookedAt} />
          ) : (
            `${task.minutes} min`
          )}
        </span>
        {status === 'next' && <span className="button primary">Start</span>}
      </Link>
      {children}
      {status === 'next' && task.note && <p className="hint">{task.note}</p>}
    </li>
  );
}

interface SkipButtonProps extends Pick<TaskListProps, 'onChanged'> {
  readonly task: PlanTask;
  /** The button restores a task that is skipped. */
  readonly isSkipped?: boolean;
}

export function SkipButton({ task: { key, title }, isSkipped, onChanged }: SkipButtonProps) {
  const [error, setError] = useState<unknown>();
  const label = isSkipped ? 'Restore' : 'Skip';
  const save = (shouldSkip: boolean) =>
    todayApi.call('plan/skip', { key, isSkipped: shouldSkip }).then(onChanged);
  // This button is gone once its task is skipped, so it can't show the error.
  const undo = () => save(false).catch(showErrorToast);
  const announce = () => showToast(`Skipped “${title}”.`, undo);
  const toggle = () => (isSkipped ? save(false) : save(true).then(announce)).catch(setError);
  return (
    <>
      <button type="button" className="skip-task" aria-label={`${label} ${title}`} onClick={toggle}>
        {label}
      </button>
      {error !== undefined && <ErrorMessage error={error} />}
    </>
  );
}
