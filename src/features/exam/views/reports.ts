/** Reports for administrators, limited to the members of their own server or workspace. */

import { setImmediate } from 'node:timers/promises';
import { escapeMarkdown, formatCountWithNoun, formatPercent } from '@quorum/util';
import { formatNameWithLearnerId } from '../../../chat/display-names.ts';
import { footnote, formatTimeTag, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { type FeedbackRating, getWorkspaceScope } from '../../../infra/db/index.ts';
import {
  flagCopiedAnswers,
  flagEarlyRetake,
  flagFastAnswers,
  type SuspectedCheatingFlag,
} from '../rules/fair-play.ts';
import { computeWilsonInterval, isSatisfiedRating, TARGET_SATISFACTION_RATE } from '../rules/satisfaction.ts';
import type { ExamViewContext, ExamViewStore } from '../services.ts';

const MAX_RATINGS = 5000;
const MAX_LINES = 10;
/** How many recent attempts, and how many recent answers per learner, are examined. */
const CHEATING_SCAN_LIMITS = { attempts: 100, answers: 1000 } as const;

function summarizeSatisfaction(ratings: readonly FeedbackRating[]) {
  const satisfied = ratings.filter(isSatisfiedRating).length;
  const { low, high } = computeWilsonInterval(satisfied, ratings.length);
  return {
    low,
    high,
    summary: `**${formatPercent(satisfied / ratings.length)}** satisfied, ${satisfied} of ${formatCountWithNoun(ratings.length, 'rating')} (${formatPercent(low, 0)} to ${formatPercent(high, 0)})`,
  };
}

/** Groups ratings by key, largest group first. */
const groupRatings = (ratings: readonly FeedbackRating[], getKey: (rating: FeedbackRating) => string) =>
  [...Map.groupBy(ratings, getKey)].sort(([, a], [, b]) => b.length - a.length);

export async function showSatisfactionReport(context: ExamViewContext): Promise<Reply> {
  const ratings = await context.store.ratings.listByScope(getWorkspaceScope(context.channelRef), MAX_RATINGS);
  if (ratings.length === 0)
    return reply(
      text(
        'There are no ratings yet. Learners are asked for a rating after exams, mock interviews and exercises, and once a week after a review.',
      ),
    );
  const { low, high, summary } = summarizeSatisfaction(ratings);
  const verdict =
    low > TARGET_SATISFACTION_RATE
      ? 'has been met'
      : high < TARGET_SATISFACTION_RATE
        ? 'has not been met'
        : 'can’t be confirmed or ruled out yet';
  const lowRated = groupRatings(
    ratings.filter((one) => !isSatisfiedRating(one)),
    ({ kind, description }) => `${kind}: ${description}`,
  )
    .slice(0, MAX_LINES)
    .map(([name, members]) => `${name} (${members.length})`);
  const people = formatCountWithNoun(new Set(ratings.map(({ learner }) => learner)).size, 'person', 'people');
  return reply(
    heading('Learner satisfaction'),
    text(
      `${summary}, from ${people}. The target of over ${formatPercent(TARGET_SATISFACTION_RATE)} ${verdict}.`,
    ),
    text(
      groupRatings(ratings, ({ kind }) => kind)
        .map(([name, members]) => `- ${name}: ${summarizeSatisfaction(members).summary}`)
        .join('\n'),
    ),
    ...(lowRated.length > 0
      ? [text(['Activities that received low ratings:', ...lowRated].join('\n- '))]
      : []),
    footnote(
      `A rating of 4 or 5 counts as satisfied. This report covers up to ${MAX_RATINGS} recent ratings. Ranges are 95% confidence intervals. They understate the uncertainty if a few people gave most of the ratings, and they don’t account for people who gave none.`,
    ),
  );
}

export async function showSuspectedCheating(context: ExamViewContext): Promise<Reply> {
  const { store } = context;
  const flags = await findSuspectedCheating(getWorkspaceScope(context.channelRef), store);
  // The learner number is always shown, so that suspicion cannot fall on someone else with the same name.
  const formatLearnerName = async (learner: number) =>
    `**${escapeMarkdown(formatNameWithLearnerId({ learner, name: (await store.learners.get(learner))?.name ?? 'somebody' }))}**`;
  const lines = await Promise.all(
    flags
      .slice(0, MAX_LINES)
      .map(
        async ({ learnerId, occurredAt, reason, originalAuthorId }) =>
          `- ${await formatLearnerName(learnerId)}, ${formatTimeTag(occurredAt)}: ${reason}${originalAuthorId === undefined ? '' : ` by ${await formatLearnerName(originalAuthorId)}`}.`,
      ),
  );
  return reply(
    heading(`Exam integrity: ${formatCountWithNoun(flags.length, 'flag')} to review`),
    text(lines.join('\n') || 'No suspicious activity was found.'),
    footnote(
      `This list shows up to ${MAX_LINES} recent flags from the last ${CHEATING_SCAN_LIMITS.attempts} exams that members took, here or elsewhere. A flag is not proof of cheating and does not affect any score.`,
    ),
  );
}

/**
 * Returns flags about the workspace's members, newest first, whichever account they used and wherever they took
 * the exam. The exam has no free-text questions, so this compares their written quiz answers. A flag never
 * quotes an answer or names another workspace.
 */
async function findSuspectedCheating(scope: string, store: ExamViewStore): Promise<SuspectedCheatingFlag[]> {
  const attempts = await store.exams.listRecent(CHEATING_SCAN_LIMITS.attempts, { scope });
  const flags = attempts.filter(({ endedAt }) => endedAt !== null).flatMap(flagFastAnswers);
  const texts = [];
  for (const learner of new Set(attempts.map((one) => one.learner))) {
    const history = await store.exams.listByLearner(learner);
    for (const attempt of attempts)
      if (attempt.learner === learner) flags.push(...flagEarlyRetake(attempt, history, scope));
    for (const { response, question, at } of await store.answers.listByLearner(
      learner,
      CHEATING_SCAN_LIMITS.answers,
    )) {
      const text = (response as { text?: string } | null)?.text;
      if (text) texts.push({ learner, question, at, text });
    }
    await setImmediate();
  }
  flags.push(...(await flagCopiedAnswers(texts)));
  return flags.sort((a, b) => b.occurredAt - a.occurredAt);
}
