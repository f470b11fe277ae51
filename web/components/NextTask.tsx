import { ArrowRight } from 'lucide-react';
import { Link } from 'wouter';
import type { PlanApi, PlanTask } from '../../src/features/plan/api.ts';
import type { StudyScope } from '../../src/features/practice/api.ts';
import { ALWAYS_RELOAD, createApiClient } from '../lib/api.ts';

const planApi = createApiClient<Pick<PlanApi, 'plan/next'>>();

/** Loads the task to suggest. Every page asks this one source, so that no two of them disagree. */
export const useNextTask = (scope: StudyScope = 'all') =>
  planApi.useQuery('plan/next', { scope }, ALWAYS_RELOAD);

/** Leads on from a finished piece of work. */
export function NextTaskLink({ isPrimary = true }: { readonly isPrimary?: boolean }) {
  const { data, isValidating } = useNextTask();
  // What was loaded earlier may be the task that has just been finished.
  const task = isValidating ? undefined : data?.task;
  return (
    <Link className={`button next-task-link ${isPrimary ? 'primary' : ''}`} href={task?.path ?? '/'}>
      <span>{task ? `Next: ${task.title}` : 'Next'}</span> <ArrowRight />
    </Link>
  );
}

export function NextTaskCard({ heading, task }: { readonly heading: string; readonly task: PlanTask }) {
  return (
    <section className="next-task" aria-label="Next task">
      <div>
        <p className="hint">
          {heading} · {task.minutes} min
        </p>
        <h2>{task.title}</h2>
        {task.note && <p>{task.note}</p>}
      </div>
      <Link className="button primary" href={task.path}>
        Start <ArrowRight />
      </Link>
    </section>
  );
}
