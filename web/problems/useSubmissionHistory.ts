import { uniqBy } from 'es-toolkit/array';
import { useState } from 'react';
import type {
  DesignSubmission,
  JudgedProblemDetails,
  SubmissionPage,
} from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';

export type SubmissionHistory = ReturnType<typeof useSubmissionHistory>;

/** Returns a problem's latest submissions, followed by the earlier ones that the user has asked for. */
export function useSubmissionHistory(judged: JudgedProblemDetails) {
  // This includes the latest ones, so that a new submission leaves no gap when it pushes one of them off their page.
  const [loaded, setLoaded] = useState<SubmissionPage>();
  const submissions = uniqBy([...judged.submissions, ...(loaded?.submissions ?? [])], ({ id }) => id);
  return {
    submissions,
    hasEarlierSubmissions: (loaded ?? judged).hasEarlierSubmissions,
    async loadEarlier() {
      const { problem, followUp } = judged;
      const beforeId = submissions.at(-1)?.id ?? 0;
      const page = await designApi.call('design/submissions', { problem, followUp, beforeId });
      setLoaded({ ...page, submissions: [...submissions, ...page.submissions] });
    },
    /** Shows a change to an earlier submission, which reloading the problem doesn't. */
    replace: (changed: DesignSubmission) =>
      setLoaded(
        (page) =>
          page && {
            ...page,
            submissions: page.submissions.map((one) => (one.id === changed.id ? changed : one)),
          },
      ),
  };
}
