/** Turns ordinary submissions to the judge into entries for the weeks during which they were made. */

import { isCopyOf } from '@quorum/judge/notation';
import { InvalidInputError } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import { isGuest } from '../../chat/guest-sessions.ts';
import { buttons, text } from '../../chat/index.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import {
  type DesignSubmission,
  isOwnProblemId,
  outlineJob,
  rightSizeJob,
  type SubmissionListener,
} from '../design/index.ts';
import { weekActions } from './actions.ts';
import { describeEntry } from './posts.ts';
import { describeWeeklyProblem } from './problem.ts';
import { chooseBetterDesign, describeFailure } from './ranking.ts';
import type { WeekServices } from './services.ts';
import type { EnteredDesign } from './store/tables.ts';
import type { Week } from './store/weeks.ts';

type EntryServices = Pick<WeekServices, 'store' | 'workers'>;

/**
 * Enters a submission in the week of the workspace where it was made, and in any other that its author has joined. What
 * counts is when it arrived, so neither the judge's queue nor a restart can make it late.
 */
export const createWeekSubmissionListener =
  (services: EntryServices): SubmissionListener =>
  async (submission, { learner, user, channelRef, eventKey }, startedAt) => {
    if (submission.followUp > 0) return [];
    const { weekEntries } = services.store;
    const at = (await weekEntries.findArrivalTime(eventKey)) ?? startedAt;
    // A guest has signed in from another platform, and is not a member of the web app's own group.
    const workspace = isGuest(user) ? undefined : channelRef;
    const weeks = await weekEntries.listWeeksToEnter(submission.problem, at, learner.id, workspace);
    for (const week of weeks) await enterSubmission(week, learner.id, { ...submission, at }, services);

    const open = weeks.filter(({ closesAt }) => closesAt > submission.at);
    const week = open.find((one) => one.channelRef.workspaceId === channelRef.workspaceId) ?? open[0];
    if (!week || submission.verdict.verdict !== 'accepted') return [];
    const entry = await weekEntries.get(week.id, learner.id);
    const warning =
      entry?.design?.unrankedReason === 'help' || isOwnProblemId(week.problem)
        ? ''
        : ' If you open **Accepted designs**, nothing that you submit later this week is ranked.';
    return [
      text(`**Problem of the week:** ${describeEntry(entry)}${warning}`),
      buttons({ action: weekActions.entry.id({ weekId: week.id }), label: 'Your entry' }),
    ];
  };

/** Makes the learner's submissions count wherever they are made, including those since the week opened. */
export async function joinWeek(week: Week, learner: number, services: EntryServices): Promise<void> {
  const { weekEntries, designSubmissions } = services.store;
  if (await weekEntries.get(week.id, learner)) return;
  await weekEntries.update(week.id, learner);
  const submissions = await designSubmissions.list(learner, { problem: week.problem, followUp: 0 });
  for (const submission of submissions.toReversed())
    if (submission.at >= week.opensAt && submission.at < week.closesAt)
      await enterSubmission(week, learner, submission, services);
}

/** It is safe to repeat. */
async function enterSubmission(
  week: Week,
  learner: number,
  submission: DesignSubmission,
  services: EntryServices,
): Promise<void> {
  const failure = describeFailure(submission.verdict);
  const design =
    submission.verdict.verdict === 'accepted' && (await toEnteredDesign(week, learner, submission, services));
  await services.store.weekEntries.update(week.id, learner, (entry) => ({
    hasSubmitted: true,
    ...(failure && { failures: uniqBy([...entry.failures, failure], ({ description }) => description) }),
    ...(design && { design: chooseBetterDesign(entry.design, design) }),
  }));
}

async function toEnteredDesign(
  week: Week,
  learner: number,
  { problem, text, verdict, isAssisted, origin, at }: DesignSubmission,
  { store, workers }: EntryServices,
): Promise<EnteredDesign> {
  const own = isOwnProblemId(problem) ? await store.ownProblems.get(problem) : undefined;
  const input = { problem, followUp: 0, text, problemText: own?.text };
  const outline = await workers.run(outlineJob, input);
  if (!(await describeWeeklyProblem(problem, { store })).hasLoad)
    return { text, monthlyCost: 0, outline, unrankedReason: 'no-load' };
  const rightSizedCost = await workers.run(rightSizeJob, input).catch((error: unknown) => {
    // A timeout or a full queue must not lose the entry.
    if (error instanceof InvalidInputError) return undefined;
    throw error;
  });
  const design = { text, monthlyCost: rightSizedCost ?? verdict.monthlyCost ?? 0, outline };
  if (rightSizedCost === undefined) return { ...design, unrankedReason: 'unsized' };
  if (own?.learner === learner) return { ...design, unrankedReason: 'author' };
  if (origin) return { ...design, unrankedReason: origin };
  // A design for a follow-up often solves the original problem too.
  const answers = (await loadJudgedProblem(problem))?.designs.filter(({ isRejected }) => !isRejected) ?? [];
  // Renaming or resizing what a translator or an assistant sent doesn't make it the learner's own text, even if its sizes were rejected.
  for (const followUp of new Set([0, ...answers.map((answer) => answer.followUp)]))
    for (const earlier of await store.designSubmissions.list(learner, { problem, followUp })) {
      if (!earlier.origin || !earlier.verdict.passedTests.includes('Races') || earlier.at > at) continue;
      if (isCopyOf(outline, await workers.run(outlineJob, { ...input, followUp, text: earlier.text })))
        return { ...design, unrankedReason: earlier.origin };
    }
  const published = [...(await store.weekEntries.listShownOutlines(week, learner, at))];
  for (const { followUp, text } of answers)
    published.push(await workers.run(outlineJob, { problem, followUp, text }));
  const isCopy = published.some((original) => isCopyOf(outline, original));
  // The judge forgets a look at the answer after a day, which is long enough to come back with one step changed.
  const viewTimes = await Promise.all(
    [...new Set(answers.map(({ followUp }) => followUp))].map((followUp) =>
      store.designSubmissions.findLastAnswerView(learner, { problem, followUp }),
    ),
  );
  const hasSeenAnswer = viewTimes.some((viewedAt = 0) => viewedAt >= week.opensAt && viewedAt < at);
  const unrankedReason = isAssisted || hasSeenAnswer ? 'help' : isCopy ? 'copy' : undefined;
  return { ...design, unrankedReason };
}
