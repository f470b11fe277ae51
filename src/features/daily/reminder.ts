/**
 * The daily reminder: one direct message with today's tasks, or with the due reviews for a learner without a plan. If they
 * haven't played their group's open question, it brings that instead, and gives the rest a sentence and a button.
 *
 * A reminder is unanswered until the learner next does anything in Quorum, on any linked account. Unanswered reminders
 * slow down and then stop. `src/features/daily/flows/reminder-status.ts` clears them, after which they are daily again.
 */

import { formatApproximateDuration, formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { canSender } from '../../bot/assistant-policy.ts';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { crossFeatureActions, fitButtonLabel } from '../../bot/links.ts';
import { type Button, buttons, type MessageBlock, type Platform, text } from '../../chat/index.ts';
import { findUnit } from '../../content/syllabus.ts';
import type { Learner, LearnerRepository } from '../../infra/db/index.ts';
import { countDaysBetween } from '../../lib/time/index.ts';
import { formatTimeOfDay } from '../../lib/time/parse-and-format.ts';
import { estimateReviewMinutes } from '../practice/index.ts';
import { dailyActions } from './actions.ts';
import { findOwnGroup } from './own-group.ts';
import { buildOpenPost, findUnplayedPost } from './post-content.ts';
import { dailyPreferences } from './rules/preferences.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

/** After this many unanswered reminders in a row, the next ones come a week apart, and then they stop. */
const UNANSWERED_LIMITS = { daily: 4, total: 6 };
const DAYS_BETWEEN_SLOW_REMINDERS = 7;
/** A day of full-time study has to fit in one Discord message. */
const MAX_LISTED_TASKS = 10;

export const buildOptOutButtons = (kind: 'personal' | 'reminder'): Button[] => [
  { action: dailyActions.later.id(), label: 'Not today' },
  { action: dailyActions.quiet.id({ kind }), label: 'Unsubscribe' },
];

/** An interrupted attempt may have recorded `day` already, and must not count against its own retry. */
const listUnansweredDays = (learner: Learner, day?: string): readonly string[] =>
  dailyPreferences.of(learner).unansweredReminderDays?.filter((one) => one !== day) ?? [];

const hasInterviewArrived = (learner: Learner, now: number): boolean =>
  learner.interviewDate !== undefined && learner.interviewDate <= getLearnerStudyDate(learner, now);

/** Returns the reminder for a local date, or the reason why there is none. */
export async function buildReminder(
  learner: Learner,
  schedule: DailySchedule,
  day: string,
  services: DailyPostingServices,
): Promise<MessageBlock[] | string> {
  const now = services.now();
  if (hasInterviewArrived(learner, now)) return 'the interview date has arrived';
  const unanswered = listUnansweredDays(learner, day);
  if (unanswered.length >= UNANSWERED_LIMITS.total) return 'reminders have stopped until the learner returns';
  if (
    unanswered.length >= UNANSWERED_LIMITS.daily &&
    countDaysBetween(unanswered.at(-1) ?? day, day) < DAYS_BETWEEN_SLOW_REMINDERS
  )
    return 'reminders are weekly until the learner returns';
  const work = await describeOpenWork(learner, now, services);
  const backoff = describeBackoff(unanswered.length).map(text);
  const post = await findPostToBring(learner, schedule, services);
  if (post)
    return [
      text(work ? `${introducePost(post)} ${work.aside.sentence}` : introducePost(post)),
      ...backoff,
      ...(await buildOpenPost(post, services)),
      buttons(...(work ? [work.aside.button] : []), ...buildOptOutButtons('reminder')),
    ];
  if (work === undefined) return 'nothing is left to do today';
  return [
    text(work.summary),
    ...backoff,
    buttons({ ...work.start, style: 'primary' }, ...buildOptOutButtons('reminder')),
  ];
}

async function findPostToBring(
  learner: Learner,
  { user, channelRef }: DailySchedule,
  services: DailyPostingServices,
): Promise<DailyPost | undefined> {
  if (!user || !canSender('answer-channel-question', { user, channelRef })) return undefined;
  const member = { learner, user, channelRef };
  const workspace = await findOwnGroup(member, services.store);
  return workspace && findUnplayedPost(workspace, { ...services, ...member });
}

function introducePost({ puzzle, season }: DailyPost): string {
  const unit = season && findUnit(season.unitId);
  return `**You haven’t played your group’s ${puzzle ? 'puzzle' : 'question'} yet.**${unit ? ` It’s from the unit “${unit.title}.”` : ''}`;
}

interface OpenWork {
  readonly summary: string;
  readonly start: Button;
  /** The short form, which goes beside a question. */
  readonly aside: { readonly sentence: string; readonly button: Button };
}

async function describeOpenWork(
  learner: Learner,
  now: number,
  { planAdvisor, learning }: DailyPostingServices,
): Promise<OpenWork | undefined> {
  const plan = await planAdvisor.savePlanAndListTasks(learner, now);
  if (plan) {
    const { tasks, daysLeft } = plan;
    const [first] = tasks;
    const lines = [
      `**Today’s plan: ${formatCountWithNoun(daysLeft, 'day')} until your interview**`,
      ...tasks.slice(0, MAX_LISTED_TASKS).map(({ description }) => `- ${description}`),
      ...(tasks.length > MAX_LISTED_TASKS ? [`- ${tasks.length - MAX_LISTED_TASKS} more in \`/plan\``] : []),
    ];
    return (
      first && {
        summary: lines.join('\n'),
        start: { action: first.actionId, label: fitButtonLabel(first.title, 'Start the next task') },
        aside: {
          sentence: `Today’s plan has ${formatCountWithNoun(tasks.length, 'task')} left.`,
          button: { action: crossFeatureActions.plan.today.id(), label: 'Today’s plan' },
        },
      }
    );
  }
  const { dueToday, dueTodayCount } = await learning.getReviewLoad(learner, now);
  if (dueTodayCount === 0) return undefined;
  const duration = formatApproximateDuration(estimateReviewMinutes(dueToday) * MINUTE_MS);
  const reviews = formatCountWithNoun(dueTodayCount, 'review');
  const start = { action: crossFeatureActions.review.start.id(), label: 'Review now' };
  return {
    summary: `**You have ${reviews} due.** This should take about ${duration}.`,
    start,
    aside: { sentence: `You also have ${reviews} due.`, button: start },
  };
}

/** Warns if the reminder after this one will come late or never. */
function describeBackoff(earlierUnansweredCount: number): string[] {
  const count = earlierUnansweredCount + 1;
  if (count < UNANSWERED_LIMITS.daily) return [];
  const change =
    count < UNANSWERED_LIMITS.total ? 'I’ll wait a week before the next one' : 'this is the last one';
  return [
    `You haven’t used Quorum since my last ${earlierUnansweredCount} reminders, so ${change}. Press a button or use any command, and they’ll be daily again.`,
  ];
}

/**
 * Counts a reminder as unanswered, once per date. One that was refused counts too, so that closed direct messages are
 * tried less and less often.
 */
export async function recordReminder(
  learnerId: number,
  day: string,
  isDelivered: boolean,
  learners: LearnerRepository,
): Promise<void> {
  const learner = await learners.get(learnerId);
  if (learner === undefined) return;
  await learners.updatePreferences(
    learnerId,
    dailyPreferences.change({
      unansweredReminderDays: [...listUnansweredDays(learner, day), day],
      hasUndeliveredReminder: isDelivered ? null : true,
    }),
  );
}

const REMINDER_DESTINATIONS: Readonly<Record<Platform, string>> = {
  discord: 'It comes as a direct message on Discord.',
  slack: 'It comes as a direct message on Slack.',
  page: 'It waits in the web app’s chat, so you see it only when you open the app. The web app can’t send email or notifications. To be notified, set the reminder on Discord or Slack with a linked account, or use your own calendar.',
  mcp: 'It arrives with your assistant’s next tool result, and only while the assistant is open.',
};

/** Says when and where a running reminder arrives, as plain text. */
export function describeReminder(schedule: DailySchedule, learner: Learner, now: number): string {
  if (hasInterviewArrived(learner, now))
    return 'Your reminder is paused because your interview date has arrived. Set a new date, or turn the date off to be reminded of reviews.';
  return `I’ll remind you at ${formatTimeOfDay(schedule.minuteOfDay)} (${learner.timezone ?? schedule.timezone}) on days when you have something left to do. ${REMINDER_DESTINATIONS[schedule.channelRef.platform]}`;
}
