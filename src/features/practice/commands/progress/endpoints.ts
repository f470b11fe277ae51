import { sumBy } from 'es-toolkit/math';
import { z } from 'zod';
import { allowAll } from '../../../../bot/command.ts';
import { defineEndpoints } from '../../../../bot/endpoints.ts';
import { getLearnerStudyDate } from '../../../../bot/learner-days.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { getElementOrThrow } from '../../../../lib/invariants.ts';
import type { ProgressApi } from '../../api.ts';
import { buildProgressChart } from '../../progress-view.ts';
import type { PracticeServices } from '../../services.ts';

export const progressEndpoints = defineEndpoints<Pick<ProgressApi, 'progress/overview'>, PracticeServices>({
  'progress/overview': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, { learning, learner, channelRef, now }) {
      const at = now();
      const [progress, workload] = await Promise.all([
        learning.getProgress(learner, getWorkspaceScope(channelRef), at),
        learning.getReviewLoad(learner, at),
      ]);
      const { topics, days, forecast, weakest } = buildProgressChart(
        progress,
        workload,
        getLearnerStudyDate(learner, at),
      );
      const recalledCount = sumBy(progress.topics, ({ readiness, total }) => readiness * total);
      return {
        topics: progress.topics.map(({ topic, seen, total }, i) => ({
          ...getElementOrThrow(topics, i),
          id: topic.id,
          seen,
          total,
        })),
        readiness: recalledCount / Math.max(1, progress.total),
        seen: progress.seen,
        total: progress.total,
        due: workload.today,
        forecast,
        days,
        weakest,
        streak: { length: progress.streak.length, freezes: progress.streak.freezes },
        points: progress.points,
      };
    },
  },
});
