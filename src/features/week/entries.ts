/**
 * Turns ordinary submissions to the judge into entries for the weeks during which they were made. An entry is saved with
 * its submission. Ranking an accepted design takes worker jobs, so it is saved as pending and ranked after the commit.
 */

import { isCopyOf } from '@quorum/judge/notation';
import { JUDGE_VERSION } from '@quorum/judge/verdict';
import { InvalidInputError } from '@quorum/util';
import { minBy, uniqBy } from 'es-toolkit';
import { isGuest } from '../../chat/guest-sessions.ts';
import { buttons, text } from '../../chat/index.ts';
import { getCurrentRequester, runAsRequester } from '../../chat/request-context.ts';
import { loadJudgedProblem } from '../../content/problems/judged.ts';
import { UserQueueFullError, WorkerQueueFullError } from '../../infra/workers/errors.ts';
import {
  type DesignSubmission,
  isOwnProblemId,
  judgeJob,
  outlineJob,
  rightSizeJob,
  type SubmissionListener,
} from '../design/index.ts';
import { weekActions } from './actions.ts';
import { describeEntry } from './posts.ts';
import { describeWeeklyProblem } from './problem.ts';
import { chooseBetterDesign, describeFailure } from './ranking.ts';
import type { WeekServices } from './services.ts';
import type { EnteredDesign, PendingDesign } from './store/tables.ts';
import type { Week } from './store/weeks.ts';

type EntryServices = Pick<WeekServices, 'store' | 'workers'>;

/**
 * Enters a submission in the week of the workspace where it was made, and in any other that its author has joined. What
 * counts is when it arrived, so neither the judge's queue nor a restart can make it late.
 */
export const createWeekSubmissionListener =
  (services: EntryServices): SubmissionListener =>
  async (submission, { learner, user, channelRef, eventKey }, startedAt) => {
    if (submission.followUp > 0) return async () => [];
    const { weekEntries } = services.store;
    const at = (await weekEntries.findArrivalTime(eventKey)) ?? startedAt;
    // A guest has signed in from another platform, and is not a member of the web app's own group.
    const workspace = isGuest(user) ? undefined : channelRef;
    const weeks = await weekEntries.listWeeksToEnter(submission.problem, at, learner.id, workspace);
    for (const week of weeks) await enterSubmission(week, learner.id, { ...submission, at }, services);

    return async () => {
      for (const week of weeks) await tryToRankPendingDesigns(week, learner.id, services);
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
  };

/** Makes the learner's submissions count wherever they are made, including those since the week opened. */
export async function joinWeek(week: Week, learner: number, services: EntryServices): Promise<void> {
  const { store } = services;
  if (!(await store.weekEntries.get(week.id, learner))) {
    // The transaction must not wait for the problem's files.
    await listAnswers(week);
    await store.transaction(async () => {
      await store.weekEntries.update(week.id, learner);
      const submissions = await store.designSubmissions.list(learner, { problem: week.problem, followUp: 0 });
      for (const submission of submissions.toReversed())
        if (submission.at >= week.opensAt && submission.at < week.closesAt)
          await enterSubmission(week, learner, submission, services);
    });
  }
  await tryToRankPendingDesigns(week, learner, services);
}

/** It includes the designs for follow-ups, which often solve the original problem too. */
const listAnswers = async ({ problem }: Week) =>
  (await loadJudgedProblem(problem))?.designs.filter(({ isRejected }) => !isRejected) ?? [];

/** It runs no worker job, and is safe to repeat. */
async function enterSubmission(
  week: Week,
  learner: number,
  { id: submissionId, text, verdict, isAssisted, origin, at }: DesignSubmission,
  services: EntryServices,
): Promise<void> {
  const failure = describeFailure(verdict);
  const monthlyCost = verdict.monthlyCost ?? 0;
  const pending = verdict.verdict === 'accepted' && {
    submissionId,
    text,
    at,
    monthlyCost,
    origin,
    hadHelp: isAssisted || (await hasSeenAnswer(week, learner, at, services)),
    ...(verdict.judgeVersion < JUDGE_VERSION && { predatesUpgrade: true as const }),
  };
  await services.store.weekEntries.update(week.id, learner, (entry) => ({
    hasSubmitted: true,
    ...(failure && { failures: uniqBy([...entry.failures, failure], ({ description }) => description) }),
    ...(pending && {
      design: entry.design ?? { text, monthlyCost, outline: [], unrankedReason: 'pending' },
      pendingDesigns: uniqBy([...(entry.pendingDesigns ?? []), pending], (one) => one.submissionId),
    }),
  }));
}

/** The judge forgets a look at the answer after a day, which is long enough to come back with one step changed. */
async function hasSeenAnswer(
  week: Week,
  learner: number,
  at: number,
  { store }: EntryServices,
): Promise<boolean> {
  for (const followUp of new Set((await listAnswers(week)).map((answer) => answer.followUp))) {
    const viewedAt = await store.designSubmissions.findLastAnswerView(learner, {
      problem: week.problem,
      followUp,
    });
    if (viewedAt !== undefined && viewedAt >= week.opensAt && viewedAt < at) return true;
  }
  return false;
}

/**
 * The submission is already saved, so this carries on if its request is canceled, and never fails that request. The
 * next tick tries again, and logs an error that persists.
 */
const tryToRankPendingDesigns = (week: Week, learner: number, services: EntryServices): Promise<void> =>
  runAsRequester({ ...getCurrentRequester(), signal: undefined }, () =>
    rankPendingDesigns(week, learner, services),
  ).catch(() => {});

/** Keeps the best of an entry's designs. If it fails, the rest stay pending. Several processes may run it at once. */
export async function rankPendingDesigns(
  week: Week,
  learner: number,
  services: EntryServices,
): Promise<void> {
  const { weekEntries } = services.store;
  const { design: entered, pendingDesigns } = (await weekEntries.get(week.id, learner)) ?? {};
  for (const pending of pendingDesigns ?? []) {
    const { submissionId, text, monthlyCost, isRepricing } = pending;
    const design =
      isRepricing && entered
        ? await repriceDesign(week, entered, text, services)
        : await toEnteredDesign(week, learner, pending, services).catch((error): EnteredDesign => {
            if (!isPermanentFailure(error)) throw error;
            return { text, monthlyCost, outline: [], unrankedReason: 'unsized' };
          });
    await weekEntries.update(week.id, learner, (entry) => {
      const rest = entry.pendingDesigns?.filter((one) => one.submissionId !== submissionId) ?? [];
      // Another process may have repriced the entry already, and then found a better design.
      const replacesEntry = isRepricing && entry.pendingDesigns?.some((one) => one.isRepricing);
      return {
        design: replacesEntry ? design : chooseBetterDesign(entry.design, design),
        pendingDesigns: rest.length > 0 ? rest : null,
      };
    });
  }
}

/** Trying again won't help after a timeout, or once the problem has been withdrawn. */
const isPermanentFailure = (error: unknown): boolean =>
  error instanceof InvalidInputError &&
  !(error instanceof WorkerQueueFullError || error instanceof UserQueueFullError);

function ignorePermanentFailure(error: unknown): undefined {
  if (!isPermanentFailure(error)) throw error;
}

/**
 * Gives an entry from before an upgrade the cost that a later entrant would get for the same words, or for the same
 * meaning if that is cheaper or the words no longer pass. If neither passes, it is marked as outdated.
 * It keeps its cost if the judge can no longer work one out.
 *
 * @param writtenText The text before the upgrade rewrote it.
 */
async function repriceDesign(
  { problem }: Week,
  entered: EnteredDesign,
  writtenText: string,
  { store, workers }: EntryServices,
): Promise<EnteredDesign> {
  const own = isOwnProblemId(problem) ? await store.ownProblems.get(problem) : undefined;
  const target = { problem, followUp: 0, problemText: own?.text };
  const passing = [];
  for (const text of new Set([entered.text, writtenText])) {
    const verdict = await workers.run(judgeJob, { ...target, text }).catch(ignorePermanentFailure);
    if (verdict?.verdict === 'accepted') passing.push(text);
  }
  const design: EnteredDesign = passing.length > 0 ? entered : { ...entered, isOutdated: true };
  const priced = [];
  for (const text of passing.length > 0 ? passing : [entered.text]) {
    const monthlyCost = await workers.run(rightSizeJob, { ...target, text }).catch(ignorePermanentFailure);
    if (monthlyCost !== undefined) priced.push({ ...design, text, monthlyCost });
  }
  return minBy(priced, ({ monthlyCost }) => monthlyCost) ?? design;
}

async function toEnteredDesign(
  week: Week,
  learner: number,
  { text, monthlyCost, hadHelp, origin, at, predatesUpgrade }: PendingDesign,
  { store, workers }: EntryServices,
): Promise<EnteredDesign> {
  const { problem } = week;
  const own = isOwnProblemId(problem) ? await store.ownProblems.get(problem) : undefined;
  const input = { problem, followUp: 0, text, problemText: own?.text };
  const outline = await workers.run(outlineJob, input);
  if (!(await describeWeeklyProblem(problem, { store })).hasLoad)
    return { text, monthlyCost: 0, outline, unrankedReason: 'no-load' };
  const rightSizedCost = await workers.run(rightSizeJob, input).catch(ignorePermanentFailure);
  const design = { text, monthlyCost: rightSizedCost ?? monthlyCost, outline };
  if (rightSizedCost === undefined) return { ...design, unrankedReason: 'unsized' };
  if (own?.learner === learner) return { ...design, unrankedReason: 'author' };
  if (origin) return { ...design, unrankedReason: origin };
  const answers = await listAnswers(week);
  // Renaming or resizing what a translator or an assistant sent doesn't make it the learner's own text, even if its sizes were rejected.
  for (const followUp of new Set([0, ...answers.map((answer) => answer.followUp)]))
    for (const earlier of await store.designSubmissions.list(learner, { problem, followUp })) {
      const { passedTests, test } = earlier.verdict;
      const hasNoKnownRace = passedTests.includes('Races') || test === 'Capacity';
      if (!earlier.origin || !hasNoKnownRace || earlier.at > at) continue;
      if (isCopyOf(outline, await workers.run(outlineJob, { ...input, followUp, text: earlier.text })))
        return { ...design, unrankedReason: earlier.origin };
    }
  const published = [...(await store.weekEntries.listShownOutlines(week, learner, at))];
  for (const { followUp, text } of answers)
    published.push(await workers.run(outlineJob, { problem, followUp, text }));
  const isCopy = published.some((original) => isCopyOf(outline, original));
  if (hadHelp || isCopy) return { ...design, unrankedReason: hadHelp ? 'help' : 'copy' };
  return predatesUpgrade ? repriceDesign(week, design, text, { store, workers }) : design;
}
