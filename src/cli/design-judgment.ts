/** Judges one design for `quorum design judge`, whether it was named or found in a folder. */
import { deepCheckDesign, judgeDesign } from '@quorum/judge';
import { createBrief, locateErrors } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { describeDeepCheck } from '@quorum/judge/report';
import type { DeepCheck, Verdict } from '@quorum/judge/verdict';

export interface JudgeFlags {
  readonly followUp?: true;
  readonly deep?: true;
  /** The seconds that one Deep check or audit may take. */
  readonly timeLimit: number;
}

export interface Judgment {
  readonly verdict: Verdict;
  /** This is absent without `--deep`, and null if the design is not accepted. */
  readonly deepCheck?: DeepCheck | null;
}

export function startTimeLimit(seconds: number): { shouldStop: () => boolean } {
  const deadlineMs = performance.now() + 1000 * seconds;
  return { shouldStop: () => performance.now() > deadlineMs };
}

export function runJudge(specification: Specification, text: string, flags: JudgeFlags): Judgment {
  const judged = judgeDesign(specification, text);
  const verdict = {
    ...judged,
    errors: judged.errors.length > 0 ? locateErrors(createBrief(specification), text) : [],
  };
  if (!flags.deep) return { verdict };
  if (verdict.verdict !== 'accepted') return { verdict, deepCheck: null };
  return { verdict, deepCheck: deepCheckDesign(specification, text, startTimeLimit(flags.timeLimit)) };
}

export const toJudgmentJson = ({ verdict, deepCheck }: Judgment) => ({
  ...verdict,
  deepCheck: deepCheck ? deepCheck.result : deepCheck,
  deepCheckHeadline: deepCheck?.headline,
  deepCheckFailure: deepCheck?.failure,
});

export function listDeepCheckParagraphs({ deepCheck }: Judgment): string[] {
  if (!deepCheck) return [];
  const { title, paragraphs } = describeDeepCheck(deepCheck);
  return [title, ...paragraphs];
}
