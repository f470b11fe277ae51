/** Presents the plan: today's tasks, one week at a time, and the next task on the course's home screen. */

import { formatCountWithNoun, joinWithAnd, truncateAtWord } from '@quorum/util';
import { uniqBy } from 'es-toolkit/array';
import { fitButtonLabel, SET_UP_PLAN_BUTTON } from '../../bot/links.ts';
import { buildTimezonePrompt } from '../../bot/timezone-prompt.ts';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  text,
} from '../../chat/index.ts';
import type { Learner } from '../../infra/db/index.ts';
import { formatLongDate } from '../../lib/time/parse-and-format.ts';
import { describeQuizOutcome } from '../course/index.ts';
import type { ReminderPlanSource } from '../daily/index.ts';
import { LEVEL_NAMES } from '../interview/index.ts';
import { countDaysUntil, type StudyPlanAdvisor } from '../practice/index.ts';
import { planActions } from './actions.ts';
import { getWeeklyTaskMinutes, isCramPlan } from './calendar.ts';
import { chooseNextTask } from './next-task.ts';
import { loadStudyPlan, type StudyPlan } from './plan.ts';
import type { ListProgress } from './progress.ts';
import type { ScheduledDay } from './schedule.ts';
import type { PlanSources } from './services.ts';
import { getTaskKey, isInterview, isProblemTask, type StudyTask, sumMinutes } from './task.ts';

/** The longest select menu that every platform can show. */
const SELECT_LIMITS = { options: 25, label: 75 };
/** A week of full-time study has to fit in one plain Discord message, which has 2,000 characters with its heading. */
const MAX_WEEK_LENGTH = 1900;
/** A plan that uses less than this share of the learner's time says so. */
const MIN_USED_SHARE = 0.8;
const DAY_FORMAT = new Intl.DateTimeFormat('en-US', {
  weekday: 'short',
  month: 'short',
  day: 'numeric',
  timeZone: 'UTC',
});

/** Formats `2027-03-14` as `Sun, Mar 14`. */
export const formatDay = (day: string): string => DAY_FORMAT.format(new Date(day));

export const TODAY_BUTTON: Button = { action: planActions.refresh.id(), label: 'Today’s plan' };

export const createEditButton = ({ goal }: Pick<StudyPlan, 'goal'>): Button => ({
  action: planActions.edit.id(goal),
  label: 'Change plan',
});

export const describeGoal = ({ interviewDate, level, hoursPerWeek }: StudyPlan['goal']): string =>
  `${LEVEL_NAMES[level]} interview on ${formatLongDate(interviewDate)} · ${hoursPerWeek} hours per week`;

export function findNextMock(
  { days }: StudyPlan,
  problemId?: string,
): (StudyTask & { readonly day: string }) | undefined {
  return days
    .flatMap(({ day, tasks }) => tasks.map((task) => ({ ...task, day })))
    .find(({ kind, id }) => kind === 'mock' && id === (problemId ?? id));
}

const formatTask = ({ title, durationMinutes, bookedAt }: StudyTask): string =>
  `${title} (${bookedAt === undefined ? `${durationMinutes} min` : `booked for ${formatTimeTag(bookedAt)}`})`;

function formatTitles(tasks: readonly StudyTask[], limit: number): string {
  const titles = tasks.slice(0, limit).map(({ title }) => `*${title}*`);
  return joinWithAnd(tasks.length > limit ? [...titles, `${tasks.length - limit} more`] : titles);
}

/** Shown instead of a plan before there is one, on the day of the interview, and afterward. */
export function buildNoPlanBlocks(learner: Learner, now: number): MessageBlock[] {
  const { interviewDate } = learner;
  if (interviewDate !== undefined && countDaysUntil(learner, interviewDate, now) === 0)
    return [
      heading('Your interview is today'),
      text('Nothing is planned for today. Clarify the requirements first, think out loud, and good luck!'),
      buttons({ action: planActions.setup.id(), label: 'Plan for another interview' }),
    ];
  return [
    heading('Plan for your interview'),
    text(
      `${interviewDate === undefined ? '' : `Your last plan ended on ${formatLongDate(interviewDate)}. `}Tell me when your interview is, which level you’re aiming for and how much time you have. I’ll fit the syllabus to your days, and adjust as you go.`,
    ),
    buttons({ ...SET_UP_PLAN_BUTTON, style: 'primary' }),
  ];
}

function buildMenu(
  action: string,
  placeholder: string,
  choices: readonly { value: string; label: string }[],
): MessageBlock[] {
  const options = uniqBy(choices, ({ value }) => value)
    .slice(0, SELECT_LIMITS.options)
    .map(({ value, label }) => ({ value, label: truncateAtWord(label, SELECT_LIMITS.label) }));
  return options.length > 0 ? [{ kind: 'select', action, placeholder, options }] : [];
}

const toChoice = (task: StudyTask) => ({ value: getTaskKey(task), label: task.title });

const buildSkipMenu = (tasks: readonly StudyTask[]) =>
  buildMenu(planActions.skip.id(), 'Skip a task', tasks.map(toChoice));

/** Shows one unit of the list, without a calendar. The default is the first that is unfinished. */
export function buildUnitBlocks({ units, skippedTasks }: ListProgress, unitId?: string): MessageBlock[] {
  const unit = units.find(({ id }) => id === unitId) ?? units.find(({ isDone }) => !isDone) ?? units.at(-1);
  if (!unit) return [];
  const { title, completed, open, optional } = unit;
  const nearbyUnits = units.slice(Math.max(0, units.indexOf(unit) - Math.floor(SELECT_LIMITS.options / 2)));
  const taskButtons = [
    ...open.slice(0, 1).map(({ actionId }) => ({ action: actionId, label: 'Start the next task' })),
    ...optional.map((task) => ({ action: task.actionId, label: fitButtonLabel(task.title) })),
  ];
  return [
    text(
      [
        `**Unit: ${title}**`,
        ...completed.map((task) => `- ✓ ${task.title}`),
        ...open.map((task) => `- ${formatTask(task)}`),
        ...optional.map((task) => `- ${formatTask(task)}, optional`),
      ].join('\n'),
    ),
    ...(taskButtons.length > 0 ? [buttons(...taskButtons)] : []),
    ...buildSkipMenu(open),
    ...buildMenu(planActions.restore.id(), 'Bring back a skipped task', skippedTasks.map(toChoice)),
    ...buildMenu(
      planActions.list.id(),
      'Go to a unit',
      nearbyUnits.map((one) => ({ value: one.id, label: `${one.isDone ? '✓ ' : ''}${one.title}` })),
    ),
  ];
}

export function buildTodayBlocks(plan: StudyPlan, learner: Learner, now: number): MessageBlock[] {
  const { goal, days, completedToday, openToday } = plan;
  const [next] = openToday;
  const upcoming = days.slice(1).find(({ tasks }) => tasks.length > 0);
  const task = next ?? upcoming?.tasks[0];
  const mock = findNextMock(plan);
  const lines = [
    ...completedToday.map(({ title }) => `- ✓ ${title}`),
    ...openToday.map(
      (one) =>
        `- ${one === next ? `**Next: ${formatTask(one)}**${one.note ? ` ${one.note}` : ''}` : formatTask(one)}`,
    ),
  ];
  const hasMockButton = mock !== undefined && mock.actionId !== task?.actionId;
  return [
    heading(
      `Today: ${formatCountWithNoun(countDaysUntil(learner, goal.interviewDate, now), 'day')} until your interview`,
    ),
    ...(plan.today <= goal.startedOn ? [text(describeCoverage(plan))] : []),
    ...describeChanges(plan).map(text),
    ...(days.length === 1
      ? [text('There’s no time for new material, so rehearse what you know and get a good night’s sleep.')]
      : []),
    ...(lines.length > 0 ? [text(lines.join('\n'))] : []),
    ...(next ? [] : [text(describeFreeDay(plan, upcoming))]),
    ...(task
      ? [
          buttons({
            action: task.actionId,
            label: next ? 'Start the next task' : fitButtonLabel(`Work ahead: ${task.title}`, 'Work ahead'),
            ...(next && { style: 'primary' }),
          }),
        ]
      : []),
    ...buildSkipMenu(next ? openToday : (upcoming?.tasks ?? [])),
    ...(mock && mock.day !== plan.today
      ? [
          text(
            `Your next mock interview is ${mock.bookedAt === undefined ? `planned for ${formatDay(mock.day)}` : `booked for ${formatTimeTag(mock.bookedAt)}`}.`,
          ),
        ]
      : []),
    buttons(
      { action: planActions.week.id(), label: 'Whole plan' },
      { action: planActions.list.id(), label: 'Units and exercises' },
      ...(hasMockButton
        ? [
            {
              action: mock.actionId,
              label: mock.bookedAt === undefined ? 'Book mock interview' : 'View booking',
            },
          ]
        : []),
      { ...TODAY_BUTTON, label: 'Refresh' },
      createEditButton(plan),
    ),
    footnote(`${describeGoal(goal)}. Tasks are checked off when you do them, wherever you start them.`),
    ...(learner.timezone === undefined ? buildTimezonePrompt(now, planActions.zone.id()) : []),
  ];
}

/** Explains how missed days and recent designs have changed it. */
export function describeChanges(plan: StudyPlan): string[] {
  const remedies = plan.days
    .slice(1)
    .flatMap(({ day, tasks }) =>
      tasks
        .filter(({ isRemedy }) => isRemedy)
        .map(({ title, note }) => `*${title}* is planned for ${formatDay(day)}. ${note}`),
    );
  const postponed = plan.postponedToday.map(
    ({ title, note }) => `*${title}* has moved to a later day. ${note}`,
  );
  return [...describeAbsence(plan), ...postponed, ...remedies];
}

function describeCoverage({ days, completedTasks }: StudyPlan): string {
  const problems = uniqBy(
    [...completedTasks, ...days.flatMap(({ tasks }) => tasks)].filter(isProblemTask),
    ({ id }) => id,
  );
  const sketchCount = problems.filter(({ kind }) => kind === 'sketch').length;
  const sketchNote = sketchCount > 0 ? `, ${sketchCount} by sketching and then reading the model answer` : '';
  return `This plan covers ${formatCountWithNoun(problems.length, 'problem')}${sketchNote}. Skip what you already know to make room for more.`;
}

function describeAbsence({ absence }: StudyPlan): string[] {
  if (!absence) return [];
  const { missedDays, droppedTasks } = absence;
  return [
    `Welcome back. Your plan was rebuilt around the ${formatCountWithNoun(missedDays, 'day')} you were away, so there’s nothing to catch up on.${droppedTasks.length > 0 ? ` To stay within your hours, it drops the least valuable work: ${formatTitles(droppedTasks, 3)}.` : ''}`,
  ];
}

function describeFreeDay({ completedToday }: StudyPlan, upcoming: ScheduledDay | undefined): string {
  const status = completedToday.length > 0 ? '**You’re done for today.**' : 'Nothing is planned for today.';
  return upcoming ? `${status} Your next task is on ${formatDay(upcoming.day)}.` : status;
}

/** Says how the plan fits the learner's hours, and what it doesn't cover. */
export function describeTimeBudget(plan: StudyPlan): string {
  const { goal, days, omittedTasks } = plan;
  const plannedPerWeek = (7 * sumMinutes(days.flatMap(({ tasks }) => tasks))) / days.length;
  const usedShare = plannedPerWeek / getWeeklyTaskMinutes(goal.hoursPerWeek);
  const omitted = omittedTasks.filter(isProblemTask);
  const hasSpareHours = omitted.length === 0 && !isCramPlan(days.length) && usedShare < MIN_USED_SHARE;
  return [
    `Times are estimates${isCramPlan(days.length) ? '' : ', and leave about a tenth of your hours for reviewing questions'}.`,
    describeCoverage(plan),
    ...(omitted.length > 0
      ? [`With more hours, the next tasks would be ${formatTitles(omitted.slice(0, 2), 2)}.`]
      : []),
    hasSpareHours
      ? `This plan needs about ${Math.ceil(usedShare * goal.hoursPerWeek)} of your ${goal.hoursPerWeek} hours a week. Spend the rest on mock interviews with a partner and on coding rounds, which Quorum doesn’t cover.`
      : 'Take a mock interview with a partner if you can, and practice for coding rounds separately.',
  ].join(' ');
}

function formatDayLine({ day, tasks }: ScheduledDay, limit: number): string {
  if (tasks.length === 0) return `- **${formatDay(day)}:** rest day, no new tasks`;
  // Interviews come last in a day, but must not be the tasks that a long list leaves out.
  const sorted =
    tasks.length > limit ? tasks.toSorted((a, b) => Number(isInterview(b)) - Number(isInterview(a))) : tasks;
  // A round's principles would take up most of the line.
  const listed = sorted.map((task) =>
    task.kind === 'behavioral' ? { ...task, title: 'Behavioral round' } : task,
  );
  return `- **${formatDay(day)}** (${sumMinutes(tasks)} min): ${formatTitles(listed, limit)}`;
}

/** Shows seven days of the plan. The week that starts today has index 0. */
export function buildWeekBlocks(plan: StudyPlan, requestedIndex: number): MessageBlock[] {
  const weekCount = Math.ceil(plan.days.length / 7);
  const index = Math.min(requestedIndex, weekCount - 1);
  const week = plan.days.slice(7 * index, 7 * index + 7);
  const remaining = countByKind(plan.days.flatMap(({ tasks }) => tasks));
  const summary = `${describeGoal(plan.goal)}${remaining && `\nStill ahead: ${remaining}.`}`;
  const timeBudget = describeTimeBudget(plan);
  const formatWeek = (limit: number) => week.map((day) => formatDayLine(day, limit)).join('\n');
  let limit = Math.max(...week.map(({ tasks }) => tasks.length));
  while (limit > 1 && (summary + formatWeek(limit) + timeBudget).length > MAX_WEEK_LENGTH) limit--;
  const createWeekButton = (target: number, label: string): Button[] =>
    target >= 0 && target < weekCount ? [{ action: planActions.week.id({ index: target }), label }] : [];
  return [
    heading(`Your study plan: week ${index + 1} of ${weekCount}`),
    text(summary),
    text(formatWeek(limit)),
    ...buildSkipMenu(week.flatMap(({ tasks }) => tasks)),
    buttons(
      { ...TODAY_BUTTON, style: 'primary' },
      ...createWeekButton(index - 1, '◀ Previous week'),
      ...createWeekButton(index + 1, 'Next week ▶'),
      createEditButton(plan),
    ),
    footnote(timeBudget),
  ];
}

const KIND_NOUNS = {
  lesson: 'lesson',
  sketch: 'model answer',
  design: 'design',
  'follow-up': 'follow-up',
  repeat: 'repeat',
  exercise: 'exercise',
  mock: 'mock interview',
  behavioral: 'behavioral round',
} as const;

const countByKind = (tasks: readonly StudyTask[]): string =>
  joinWithAnd(
    Object.entries(KIND_NOUNS).flatMap(([kind, noun]) => {
      const { length } = tasks.filter((task) => task.kind === kind);
      return length === 0 ? [] : formatCountWithNoun(length, noun);
    }),
  );

/** Lets the course, `/progress` and the daily reminder show the plan's tasks without depending on this feature. */
export const createStudyPlanAdvisor = (sources: PlanSources): StudyPlanAdvisor & ReminderPlanSource => ({
  describeQuizOutcome: (answers) => describeQuizOutcome(answers, sources),
  async listOpenTasks(learner, now) {
    const plan = await loadStudyPlan(learner, sources, now);
    return (
      plan && {
        daysLeft: countDaysUntil(learner, plan.goal.interviewDate, now),
        tasks: plan.openToday.map((task) => ({ ...task, description: formatTask(task) })),
      }
    );
  },
  async recommendNextTask(learner, now, scope) {
    const task = await chooseNextTask(learner, sources, now, scope);
    return (
      task && {
        label: task.title,
        reason: task.note ?? `It takes about ${formatCountWithNoun(task.durationMinutes, 'minute')}.`,
        actionId: task.actionId,
      }
    );
  },
});
