/** Any request answers the learner's daily reminders. The request pipeline calls this. */

import { type Reply, text } from '../../../chat/index.ts';
import type { Learner, LearnerRepository } from '../../../infra/db/index.ts';
import { dailyPreferences } from '../rules/preferences.ts';

export const createReminderTracker = (learners: LearnerRepository) => ({
  /** Ends any backoff. It writes only on the first request after a reminder. */
  async markAnswered(learner: Learner): Promise<void> {
    if (dailyPreferences.of(learner).unansweredReminderDays)
      await learners.updatePreferences(learner.id, dailyPreferences.change({ unansweredReminderDays: null }));
  },
  /** Tells the learner once that a reminder was refused. The reply must be one that only they can see. */
  async takeUndeliveredNotice(reply: Reply, learner: Learner): Promise<Reply> {
    if (!dailyPreferences.of(learner).hasUndeliveredReminder) return reply;
    await learners.updatePreferences(learner.id, dailyPreferences.change({ hasUndeliveredReminder: null }));
    const notice = text(
      '**I couldn’t deliver your last reminder,** because I can’t send you direct messages. Allow them in your privacy settings, or turn reminders off with `/settings remind=off`.',
    );
    return { ...reply, blocks: [...reply.blocks, notice] };
  },
});
