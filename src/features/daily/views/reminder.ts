/**
 * The daily reminder: one direct message with today's tasks, or with the due reviews for a learner without a plan. If they
 * haven't played their group's open question, it brings that instead, and gives the rest a sentence and a button. The
 * personal question and the confirmations of both are here too.
 */

import { formatApproximateDuration, formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { crossFeatureActions, fitButtonLabel } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  type MessageBlock,
  type Platform,
  text,
} from '../../../chat/index.ts';
import { findUnit } from '../../../content/syllabus.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatTimeOfDay } from '../../../lib/time/format.ts';
import { estimateReviewMinutes, renderQuizItem } from '../../practice/index.ts';
import { dailyActions, QUIZ_BUTTON } from '../actions.ts';
import type { DailyPost } from '../rules/post.ts';
import {
  hasInterviewArrived,
  listUnansweredDays,
  type OpenPlan,
  UNANSWERED_LIMITS,
} from '../rules/reminder.ts';
import type { DailySchedule, PersonalScheduleKind } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';
import { findOwnGroup, findUnplayedPost } from './find-post.ts';
import { buildOpenPost } from './post.ts';

/** A day of full-time study has to fit in one Discord message. */
const MAX_LISTED_TASKS = 10;

const buildOptOutButtons = (kind: PersonalScheduleKind): Button[] => [
  { action: dailyActions.later.id(), label: 'Not today' },
  { action: dailyActions.quiet.id({ kind }), label: 'Unsubscribe' },
];

/**
 * Returns the reminder for a local date, or the reason why there is none.
 * @param plan It is absent if the learner has no plan.
 */
export async function buildReminder(
  learner: Learner,
  schedule: DailySchedule,
  day: string,
  plan: OpenPlan | undefined,
  services: DailyViewServices,
): Promise<MessageBlock[] | string> {
  const work = await describeOpenWork(learner, plan, services);
  const backoff = describeBackoff(listUnansweredDays(learner, day).length).map(text);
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
  services: DailyViewServices,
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
  plan: OpenPlan | undefined,
  { learning, now }: DailyViewServices,
): Promise<OpenWork | undefined> {
  if (plan) {
    const { tasks, daysLeft } = plan;
    const [first] = tasks;
    if (!first) return undefined;
    const lines = [
      `**Today’s plan: ${formatCountWithNoun(daysLeft, 'day')} until your interview**`,
      ...tasks.slice(0, MAX_LISTED_TASKS).map(({ description }) => `- ${description}`),
      ...(tasks.length > MAX_LISTED_TASKS ? [`- ${tasks.length - MAX_LISTED_TASKS} more in \`/plan\``] : []),
    ];
    return {
      summary: lines.join('\n'),
      start: { action: first.actionId, label: fitButtonLabel(first.title, 'Start the next task') },
      aside: {
        sentence: `Today’s plan has ${formatCountWithNoun(tasks.length, 'task')} left.`,
        button: { action: crossFeatureActions.plan.today.id(), label: 'Today’s plan' },
      },
    };
  }
  const { dueToday, dueTodayCount } = await learning.getReviewLoad(learner, now());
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

/** Returns a learner's own question of the day, or the reason why there is none. */
export async function buildPersonalQuestion(
  { session }: DailyPost,
  services: DailyViewServices,
): Promise<MessageBlock[] | string> {
  const item =
    session === undefined ? undefined : await services.learning.findItem(session, 0, services.now());
  if (item === undefined) return 'no questions are left';
  return [
    footnote('Your question of the day'),
    ...(await renderQuizItem(item, services)),
    buttons(...buildOptOutButtons('personal')),
  ];
}

const KIND_LABELS = { personal: 'question of the day', reminder: 'reminder' } as const;

/** Builds the direct message that checks that a learner can be reached. */
export const buildGreetingBlock = (
  kind: PersonalScheduleKind,
  minuteOfDay: number,
  timezone: string,
): MessageBlock =>
  text(`I’ll send your ${KIND_LABELS[kind]} here at ${formatTimeOfDay(minuteOfDay)} (${timezone}).`);

export function buildSnoozedBlocks(dueCount: number): MessageBlock[] {
  const reviews = dueCount === 1 ? 'Your review' : `Your ${dueCount} reviews`;
  return compact([
    text('OK, skipping today.'),
    dueCount > 0 && footnote(`${reviews} will still be there tomorrow.`),
  ]);
}

export const buildScheduleStoppedBlocks = (kind: PersonalScheduleKind) => [
  text(kind === 'reminder' ? 'Reminders are turned off.' : 'Your personal daily question is turned off.'),
  footnote('You can turn this back on in `/settings`.'),
  buttons(QUIZ_BUTTON),
];

export const UNDELIVERED_NOTICE: MessageBlock = text(
  '**I couldn’t deliver your last reminder,** because I can’t send you direct messages. Allow them in your privacy settings, or turn reminders off with `/settings remind=off`.',
);
