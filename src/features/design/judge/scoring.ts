/** Decides what solving a problem earns: points, and a day of the streak. */

import { getProblemCatalog } from '../../../content/problems/index.ts';
import { loadJudgedProblem } from '../../../content/problems/judged.ts';
import {
  DAILY_CAP_REASON,
  POINTS_PER_LEVEL,
  recordAchievement,
  recordPractice,
} from '../../practice/index.ts';
import type { DesignSubmission } from '../api.ts';
import type { JudgeContext } from '../services.ts';
import { hashDesign, measureRepeatedShare } from './rules.ts';
import type { ResolvedTarget } from './targets.ts';

/** It is no topic of the course, so that a design never counts as a lesson's question. */
const TOPIC = 'judged-design';

/** A design that keeps this share of another's lines is an edit of it. */
const EDIT_SHARE = 0.8;

const ORIGIN_REASONS = {
  translated: 'it was translated from words',
  assistant: 'it was sent by an assistant',
};

/**
 * Credits a learner's first accepted design for a built-in problem or follow-up, and returns a sentence about what it
 * earned. Any other new design only keeps the streak. Calling it again changes nothing.
 */
export async function creditSolution(
  target: ResolvedTarget,
  submission: DesignSubmission,
  context: JudgeContext,
): Promise<string | undefined> {
  const { store, learner, channelRef } = context;
  const { id, problem, followUp, verdict, at } = submission;
  const earlier = (await store.designSubmissions.list(learner.id, target)).filter((one) => one.id < id);
  // Anyone can write a problem that takes no work to solve.
  if (
    target.own ||
    verdict.verdict !== 'accepted' ||
    earlier.some((one) => one.verdict.verdict === 'accepted')
  ) {
    if (!earlier.some(({ text }) => text.trim() === submission.text.trim()))
      await recordPractice(context, at);
    return undefined;
  }

  const reason = await explainNoPoints(target, submission, context);
  const level = getProblemCatalog().find(problem)?.level ?? 1;
  const points = await recordAchievement(
    {
      id: `design:${problem}:${followUp}`,
      detail: 'solved',
      learner,
      channelRef,
      topic: TOPIC,
      level,
      eventKey: `${context.eventKey}:solved`,
      mode: 'design',
      at,
      score: 1,
    },
    reason ? 0 : level * POINTS_PER_LEVEL[followUp > 0 ? 'followUp' : 'design'],
    store,
  );
  return points > 0
    ? `You earned ${points} points, and this design counts toward your streak.`
    : `This design counts toward your streak, but earned no points, because ${reason ?? DAILY_CAP_REASON}.`;
}

/** It runs no worker job, because it is part of the submission's transaction. */
async function explainNoPoints(
  target: ResolvedTarget,
  { id, problem, text, origin }: DesignSubmission,
  { store: { designSubmissions }, learner }: JudgeContext,
): Promise<string | undefined> {
  if (target.isTutorial) return 'a tutorial guides you to the answer';
  if (origin) return ORIGIN_REASONS[origin];
  // A status forgets a look at the answer after a day, which is long enough to come back with one step changed.
  if ((await designSubmissions.findLastAnswerView(learner.id, target)) !== undefined)
    return 'you had seen an answer';

  // A design for one part of a problem often solves another too. Adding to it is work, but padding a copy is not.
  const measureLikeness = (original: { text: string; followUp: number }) =>
    Math.min(
      measureRepeatedShare(original.text, text),
      original.followUp === target.followUp ? 1 : measureRepeatedShare(text, original.text),
    );
  // Right designs often have the same steps, so an answer that the learner never opened must match in every line.
  const listed = (await loadJudgedProblem(problem))?.designs ?? [];
  if (listed.some((one) => !one.isRejected && measureLikeness(one) === 1))
    return 'it matches a published design line for line, which can happen by coincidence';

  const hash = hashDesign(text);
  for (let followUp = 0; followUp <= target.followUpNames.length; followUp++) {
    const part = { problem, followUp };
    if ((await designSubmissions.listSharedHashes(learner.id, part)).includes(hash))
      return 'it came from a shared link';
    for (const earlier of await designSubmissions.list(learner.id, part)) {
      // Every design repeats the lines of the starter, which fails Paths.
      if (earlier.id >= id || !earlier.verdict.passedTests.includes('Paths')) continue;
      if (earlier.origin && measureLikeness(earlier) >= EDIT_SHARE)
        return `an earlier version of ${ORIGIN_REASONS[earlier.origin]}`;
      if (earlier.verdict.verdict === 'accepted' && hashDesign(earlier.text) === hash)
        return 'you had already submitted it for another part of this problem';
    }
  }
  return undefined;
}
