import * as z from 'zod';
import { allowAll } from '../../../../bot/command.ts';
import { defineEndpoints } from '../../../../bot/endpoints.ts';
import { getLearnerStudyDate } from '../../../../bot/learner-days.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import type { ProgressApi } from '../../api.ts';
import type { PracticeServices } from '../../services.ts';

export const progressEndpoints = defineEndpoints<Pick<ProgressApi, 'progress/overview'>, PracticeServices>({
  'progress/overview': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, { learning, readiness, learner, channelRef, now }) {
      const at = now();
      const [progress, workload] = await Promise.all([
        learning.getProgress(learner, getWorkspaceScope(channelRef), at),
        learning.getReviewLoad(learner, at),
      ]);
      const today = getLearnerStudyDate(learner, at);
      return {
        topics: progress.topics.map(({ topic, seenCount, questionCount }) => ({
          id: topic.id,
          name: topic.title,
          seen: seenCount,
          total: questionCount,
        })),
        readiness: await readiness.measure(learner, progress.recallByQuestion),
        due: workload.dueTodayCount,
        hasWeakSpots: progress.weakestQuestions.length > 0,
        hasPracticedToday: progress.dailyActivity.some(({ day }) => day === today),
        streak: { length: progress.streak.lengthDays, freezes: progress.streak.remainingFreezes },
        points: progress.points,
      };
    },
  },
});
