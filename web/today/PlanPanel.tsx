import { type SubmitEvent, useState } from 'react';
import type { PlanOverview } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { showToast } from '../lib/toasts.ts';
import { Panel } from './Panel.tsx';

interface PlanProps {
  readonly overview: PlanOverview;
  onSaved(overview: PlanOverview): void;
}

/** Offers a plan to someone who has none. */
export function PlanPanel({ overview, onSaved }: PlanProps) {
  return (
    <Panel title="Plan for your interview">
      <p className="hint">
        Fit the units to your date, level and hours. No date yet? You can work through them in order.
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

/** Offers someone who has passed the knowledge exam more problems in place of lessons. */
export function TradeOffer({ text, onTraded }: { readonly text: string; onTraded(): Promise<unknown> }) {
  async function trade() {
    await todayApi.call('plan/trade', {});
    await onTraded();
    showToast('Your plan lists those lessons under Skipped, where you can restore them.');
  }
  return (
    <Panel title="Skip the basics?">
      <footer>
        <p>{text}</p>
        <RequestButton onPress={trade}>Trade for problems</RequestButton>
      </footer>
    </Panel>
  );
}

function GoalForm({ overview: { plan, goal, levels, hoursRange }, onSaved }: PlanProps) {
  const [error, setError] = useState<unknown>();
  const [isSaving, setIsSaving] = useState(false);
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (isSaving) return;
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
