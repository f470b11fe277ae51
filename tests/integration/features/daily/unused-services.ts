import type { AppServices } from '../../../../src/app/services.ts';
import { createGradingService } from '../../../../src/grader/index.ts';

/** Placeholder services for a bot that does not use study plans or grading. */
export const unusedServices = {
  questionGuide: { findSectionLink: async () => undefined, describeFixVerdict: async () => '' },
  planAdvisor: {
    describeQuizOutcome: () => undefined,
    chooseInterviewUnit: async () => undefined,
    listOpenTasks: async () => undefined,
  },
  grading: createGradingService(),
} satisfies Partial<AppServices>;
