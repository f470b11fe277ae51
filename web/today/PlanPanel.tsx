import {
  BookOpen,
  CircleCheck,
  Code,
  ListChecks,
  MessagesSquare,
  Mic,
  Network,
  Puzzle,
  Repeat,
} from 'lucide-react';
import { type SubmitEvent, useState } from 'react';
import { Link } from 'wouter';
import type { PlanDay, PlanOverview, PlanTask } from '../../src/features/plan/api.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { todayApi } from './api.ts';
import { Panel } from './Panel.tsx';

interface PlanProps {
  readonly overview: PlanOverview;
  onSaved(overview: PlanOverview): void;
}

const TASK_ICONS = {
  lesson: BookOpen,
  puzzles: Puzzle,
  puzzle: Puzzle,
  tutorial: Network,
  design: Network,
  'follow-up': Network,
  repeat: Repeat,
  exercise: Code,
  practice: ListChecks,
  review: Repeat,
  mock: Mic,
  behavioral: MessagesSquare,
};

/** Offers a plan to someone who has none. */
export function PlanPanel({ overview, onSaved }: PlanProps) {
  return (
    <Panel title="Plan for your interview">
      <p className="hint">
        Get a daily plan of designs, mock interviews and lessons. No date yet? Keep the suggested one.
      </p>
      <GoalForm overview={overview} onSaved={onSaved} />
    </Panel>
  );
}

export function ChangePlanButton({ overview, onSaved }: PlanProps) {
  const [isEditing, setEditing] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setEditing(true)}>
        Change plan
      </button>
      {isEditing && (
        <Dialog title="Your study plan" onClose={() => setEditing(false)}>
          <GoalForm
            overview={overview}
            onSaved={(saved) => {
              setEditing(false);
              onSaved(saved);
            }}
          />
        </Dialog>
      )}
    </>
  );
}

/** Lists a day's tasks. Today's first open task is marked as the one to start. */
export function TaskList({
  completed,
  open,
  isToday,
}: Pick<PlanDay, 'completed' | 'open'> & { readonly isToday?: boolean }) {
  return (
    <ul className="rows">
      {completed.map((task, i) => (
        <TaskRow key={i} task={task} status="done" />
      ))}
      {open.map((task, i) => (
        <TaskRow key={task.title} task={task} status={isToday && i === 0 ? 'next' : 'open'} />
      ))}
    </ul>
  );
}

function TaskRow({ task, status }: { readonly task: PlanTask; readonly status: 'done' | 'next' | 'open' }) {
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
      {status === 'next' && task.note && <p className="hint">{task.note}</p>}
    </li>
  );
}

function GoalForm({ overview: { plan, goal, levels, hoursRange }, onSaved }: PlanProps) {
  const [error, setError] = useState<unknown>();
  const [isSaving, setIsSaving] = useState(false);
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    // A form that has saved stays busy, because the plan that replaces it can take a moment to load.
    setIsSaving(true);
    todayApi
      .call('plan/save', {
        interviewDate: String(form.get('date')),
        level: Number(form.get('level')),
        hoursPerWeek: Number(form.get('hours')),
      })
      .then(onSaved, (failure) => {
        setError(failure);
        setIsSaving(false);
      });
  };
  return (
    <form className="stack" onSubmit={submit}>
      <div className="goal-fields">
        <label>
          Interview date
          <input name="date" type="date" required defaultValue={goal.interviewDate} />
        </label>
        <label>
          Target level
          <select name="level" defaultValue={goal.level}>
            {levels.map(({ level, name }) => (
              <option key={level} value={level}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label>
          Hours per week
          <input
            name="hours"
            type="number"
            step="any"
            required
            {...hoursRange}
            defaultValue={goal.hoursPerWeek}
          />
        </label>
        <button type="submit" className="primary" aria-busy={isSaving}>
          {isSaving ? 'Planning…' : plan ? 'Save' : 'Create my plan'}
        </button>
      </div>
      {error !== undefined && <ErrorMessage error={error} />}
    </form>
  );
}
