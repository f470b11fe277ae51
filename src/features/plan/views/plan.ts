/** Presents the plan: today's tasks, and one week at a time. */

import { formatCountWithNoun, joinWithAnd, truncateAtWord } from '@quorum/util';
import { compact, uniqBy } from 'es-toolkit/array';
import {
  buildBrowserBlocks,
  createUnitButton,
  fitButtonLabel,
  SET_UP_PLAN_BUTTON,
  WEAK_SPOTS_BUTTON,
} from '../../../bot/links.ts';
import { buildTimezonePrompt } from '../../../bot/timezone-prompt.ts';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatDay, formatLongDate } from '../../../lib/time/format.ts';
import { interviewPreferences, LEVEL_NAMES } from '../../interview/index.ts';
import { countDaysUntil, practicePreferences } from '../../practice/index.ts';
import { planActions } from '../actions.ts';
import { getWeeklyTaskMinutes, isCramPlan } from '../rules/calendar.ts';
import { listSkippedTasks } from '../rules/next-task.ts';
import type { StudyPlan, StudyState } from '../rules/plan.ts';
import type { ScheduledDay } from '../rules/schedule.ts';
import { getTaskKey, isInterview, isProblemTask, type StudyTask, sumMinutes } from '../rules/task.ts';
import { getProblemTitle } from '../rules/tasks/problems.ts';
import type { PlanViewContext } from '../services.ts';

/** The longest select menu that every platform can show. */
export const MAX_MENU_OPTIONS = 25;
const MAX_OPTION_LENGTH = 75;
/** A week of full-time study has to fit in one plain Discord message, which has 2,000 characters with its heading. */
const MAX_WEEK_LENGTH = 1900;
/** A plan that uses less than this share of the learner's time says so. */
const MIN_USED_SHARE = 0.8;
const MAX_NAMED_PROBLEMS = 12;

export const WELCOME_BACK_TEXT = 'Welcome back. There’s nothing to catch up on.';

const TODAY_BUTTON: Button = { action: planActions.refresh.id(), label: 'Today’s plan' };

const createEditButton = ({ goal }: Pick<StudyPlan, 'goal'>): Button => ({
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

export const formatTask = ({ title, durationMinutes, bookedAt }: StudyTask): string =>
  `${title} (${bookedAt === undefined ? `${durationMinutes} min` : `booked for ${formatTimeTag(bookedAt)}`})`;

function formatTitles(tasks: readonly StudyTask[], limit: number): string {
  const titles = tasks.slice(0, limit).map(({ title }) => `*${title}*`);
  return joinWithAnd(tasks.length > limit ? [...titles, `${tasks.length - limit} more`] : titles);
}

/** Shown instead of a plan before there is one, on the day of the interview, and afterward. */
export function buildNoPlanBlocks(learner: Learner, now: number): MessageBlock[] {
  const { interviewDate } = learner;
  const level =
    practicePreferences.of(learner).goal?.level ?? interviewPreferences.of(learner).interviewLevel;
  const action = planActions.setup.id({ level });
  if (interviewDate !== undefined && countDaysUntil(learner, interviewDate, now) === 0)
    return [
      heading('Your interview is today'),
      text('Nothing is planned for today. Clarify the requirements first, think out loud, and good luck!'),
      buttons(WEAK_SPOTS_BUTTON, { action, label: 'Plan for another interview' }),
    ];
  return [
    heading('Plan for your interview'),
    text(
      `${interviewDate === undefined ? '' : `Your last plan ended on ${formatLongDate(interviewDate)}. `}Tell me when your interview is, which level you’re aiming for and how much time you have. I’ll fit the syllabus to your days, and adjust as you go.`,
    ),
    buttons(
      { ...SET_UP_PLAN_BUTTON, action, style: 'primary' },
      { ...createUnitButton(), label: 'Study without a date' },
      WEAK_SPOTS_BUTTON,
    ),
  ];
}

export function buildMenu(
  action: string,
  placeholder: string,
  choices: readonly { value: string; label: string }[],
): MessageBlock[] {
  const options = uniqBy(choices, ({ value }) => value)
    .slice(0, MAX_MENU_OPTIONS)
    .map(({ value, label }) => ({ value, label: truncateAtWord(label, MAX_OPTION_LENGTH) }));
  return options.length > 0 ? [{ kind: 'select', action, placeholder, options }] : [];
}

const toChoice = (task: StudyTask) => ({ value: getTaskKey(task), label: task.title });

const buildSkipMenu = (tasks: readonly StudyTask[]) =>
  buildMenu(planActions.skip.id(), 'Skip a task', tasks.map(toChoice));

export const buildGoalBlocks = (plan: StudyPlan): MessageBlock[] => [
  text(`${describeGoal(plan.goal)}. To set days off or end the plan, use \`/settings\`.`),
  buttons({ ...createEditButton(plan), style: 'primary' }, TODAY_BUTTON),
];

export function buildTodayBlocks(plan: StudyPlan, learner: Learner, now: number): MessageBlock[] {
  const { goal, days, completedToday, openToday } = plan;
  const [next] = openToday;
  const upcoming = days.slice(1).find(({ tasks }) => tasks.length > 0);
  // Rereading Weak spots counts only on the last day.
  const task = next ?? upcoming?.tasks.find(({ kind }) => kind !== 'reread');
  const mock = findNextMock(plan);
  const lines = [
    ...completedToday.map(({ title }) => `- ✓ ${title}`),
    ...openToday.map(
      (one) =>
        `- ${one === next ? `**Next: ${formatTask(one)}**${one.note ? ` ${one.note}` : ''}` : formatTask(one)}`,
    ),
  ];
  const mockActionId = planActions.mock.id({ problemId: mock?.id || undefined });
  const mockButton = mock !== undefined &&
    mockActionId !== task?.actionId && {
      action: mockActionId,
      label: mock.bookedAt === undefined ? 'Book mock interview' : 'View booking',
    };
  const tradeOffer = describeTrade(plan);
  return compact([
    plan.absence && text(WELCOME_BACK_TEXT),
    heading(
      `Today: ${formatCountWithNoun(countDaysUntil(learner, goal.interviewDate, now), 'day')} until your interview`,
    ),
    plan.today <= goal.startedOn && text(describeCoverage(plan)),
    ...describeChanges(plan).map(text),
    days.length === 1 &&
      days[0]?.tasks.every((one) => isInterview(one) || one.kind === 'reread') &&
      text('There’s no time for new material, so rehearse what you know and get a good night’s sleep.'),
    lines.length > 0 && text(lines.join('\n')),
    !next && text(describeFreeDay(plan, upcoming)),
    task &&
      buttons({
        action: task.actionId,
        label: next ? 'Start the next task' : fitButtonLabel(`Work ahead: ${task.title}`, 'Work ahead'),
        ...(next && { style: 'primary' }),
      }),
    ...buildSkipMenu(next ? openToday : (upcoming?.tasks ?? [])),
    tradeOffer && text(tradeOffer),
    tradeOffer && buttons({ action: planActions.trade.id(), label: 'Trade them for problems' }),
    mock &&
      mock.day !== plan.today &&
      text(
        `Your next mock interview is ${mock.bookedAt === undefined ? `planned for ${formatDay(mock.day)}` : `booked for ${formatTimeTag(mock.bookedAt)}`}.`,
      ),
    buttons(
      { action: planActions.week.id(), label: 'Whole plan' },
      ...compact([mockButton, task?.kind !== 'reread' && WEAK_SPOTS_BUTTON]),
    ),
    footnote(`${describeGoal(goal)}. Tasks are checked off when you do them, wherever you start them.`),
    ...(learner.timezone === undefined ? buildTimezonePrompt(learner, now, planActions.zone.id()) : []),
  ]);
}

/** Explains what an absence has dropped, and what the learner's recent designs have added to later days. */
export function describeChanges(plan: StudyPlan): string[] {
  const remedies = plan.days
    .slice(1)
    .flatMap(({ day, tasks }) =>
      tasks
        .filter(({ isRemedy }) => isRemedy)
        .map(({ title, note }) => `*${title}* is planned for ${formatDay(day)}. ${note}`),
    );
  return plan.absence ? [describeAbsence(plan.absence), ...remedies] : remedies;
}

export function describeTrade({ tradableTasks, omittedTasks }: StudyPlan): string | undefined {
  const minutes = sumMinutes(tradableTasks.filter((task) => !omittedTasks.includes(task)));
  if (minutes === 0) return undefined;
  return `You passed the knowledge exam, so you can trade ${minutes} minutes of lessons and readings for more problems. You can bring any of them back.`;
}

function describeCoverage({ days, completedTasks }: StudyPlan): string {
  const problems = uniqBy(
    [...completedTasks, ...days.flatMap(({ tasks }) => tasks)].filter(isProblemTask),
    (task) => task.id || getTaskKey(task),
  );
  const sketchCount = problems.filter(({ kind }) => kind === 'sketch').length;
  const sketchNote = sketchCount > 0 ? `, ${sketchCount} by sketching and then reading the model answer` : '';
  return `This plan covers ${formatCountWithNoun(problems.length, 'problem')}${sketchNote}. Skip what you already know to make room for more.`;
}

/** Counts the dropped work by kind, and names its problems, up to as many as a message has room for. */
function describeAbsence({ missedDays, droppedTasks }: NonNullable<StudyPlan['absence']>): string {
  const problems = droppedTasks
    .filter((task) => isProblemTask(task) && task.id)
    .map((task) => ({ ...task, title: getProblemTitle(task.id) }));
  const dropped = countByKind(droppedTasks);
  return compact([
    `Your plan was rebuilt around the ${formatCountWithNoun(missedDays, 'day')} you were away.`,
    dropped && `To stay within your hours, it drops ${dropped}.`,
    problems.length > 0 && `That leaves out ${formatTitles(problems, MAX_NAMED_PROBLEMS)}.`,
  ]).join(' ');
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

/** Shows seven days of the plan, and the skipped tasks. The week that starts today has index 0. */
export const buildWholePlanBlocks = (
  state: StudyState,
  index: number,
  context: PlanViewContext,
): MessageBlock[] => [
  ...(state.plan ? buildWeekBlocks(state.plan, index) : buildNoPlanBlocks(context.learner, context.now())),
  ...buildMenu(planActions.restore.id(), 'Bring back a skipped task', listSkippedTasks(state).map(toChoice)),
  ...buildBrowserBlocks('plan', context),
];

function buildWeekBlocks(plan: StudyPlan, requestedIndex: number): MessageBlock[] {
  const weekCount = Math.ceil(plan.days.length / 7);
  const index = Math.min(requestedIndex, weekCount - 1);
  const week = plan.days.slice(7 * index, 7 * index + 7);
  const remaining = countByKind(
    plan.days.flatMap(({ tasks }) => tasks).filter(({ kind }) => !MINOR_KINDS.includes(kind)),
  );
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

/** Each has a kind, its noun and any irregular plural. */
const KIND_NOUNS: readonly (readonly [StudyTask['kind'], string, string?])[] = [
  ['simulation', 'simulation'],
  ['reading', 'reading'],
  ['quiz', 'quiz', 'quizzes'],
  ['lesson', 'lesson'],
  ['sketch', 'sketch', 'sketches'],
  ['puzzle', 'puzzle'],
  ['puzzles', 'set of puzzles'],
  ['tutorial', 'set of tutorials'],
  ['design', 'design'],
  ['follow-up', 'follow-up'],
  ['exercise', 'exercise'],
  ['mock', 'mock interview'],
  ['behavioral', 'behavioral round'],
];
/** A summary of the whole plan leaves these out, to stay short. */
const MINOR_KINDS = ['reading', 'quiz', 'puzzle', 'puzzles', 'tutorial'];

const countByKind = (tasks: readonly StudyTask[]): string =>
  joinWithAnd(
    KIND_NOUNS.flatMap(([kind, noun, plural]) => {
      const { length } = tasks.filter((task) => task.kind === kind);
      return length === 0 ? [] : formatCountWithNoun(length, noun, plural);
    }),
  );
