/** Prints whole study plans as the web app's Plan page lists them. */
import { sumBy } from 'es-toolkit/math';
import { createAppCore } from '../../src/app/create-core.ts';
import { UsageError, writeOutput } from '../../src/cli/command-line.ts';
import { INTERVIEW_LEVELS } from '../../src/content/problems/index.ts';
import { LEVEL_NAMES } from '../../src/features/interview/index.ts';
import type { PlanDay, WholePlan } from '../../src/features/plan/api.ts';
import { HOURS_PER_WEEK } from '../../src/features/plan/rules/goal.ts';

const VARIED_GOALS = [
  '3,3,15',
  '7,4,20',
  '14,3,8',
  '21,5,12',
  '28,4,10',
  '42,3,2',
  '56,3,5',
  '60,5,6',
  '90,4,15',
  '180,5,30',
];
/** A fixed start, on a Monday, keeps the output the same from run to run. */
const NOW = Date.UTC(2027, 0, 4, 12);

function parseGoal(goal: string) {
  const [days = 0, levelNumber, hours = 0] = goal.split(',').map(Number);
  const level = INTERVIEW_LEVELS.find((one) => one === levelNumber);
  if (
    level &&
    Number.isInteger(days) &&
    days >= 1 &&
    days <= 366 &&
    hours >= HOURS_PER_WEEK.min &&
    hours <= HOURS_PER_WEEK.max
  )
    return { days, level, hours };
  throw new UsageError(
    `Invalid goal ${goal}. Expected 1 to 366 days, a level from 3 to 5 and ${HOURS_PER_WEEK.min} to ${HOURS_PER_WEEK.max} hours per week, such as 28,4,10.`,
  );
}

const sumMinutes = ({ open }: PlanDay) => sumBy(open, ({ minutes }) => minutes);

/** Each note is printed once per plan, although the learner sees it whenever its task is next. */
function formatDay(day: PlanDay, printedNotes: Set<string>): string {
  if (day.open.length === 0) return `- **${day.label}:** rest day`;
  const tasks = day.open.map(({ title, minutes }) => `${title} [${minutes}]`);
  const lines = [`- **${day.label}** (${sumMinutes(day)} min): ${tasks.join(' | ')}`];
  for (const { title, note } of day.open) {
    if (!note || printedNotes.has(note)) continue;
    printedNotes.add(note);
    lines.push(`  - Note on “${title.replace(/:.*/, '')}”: ${note}`);
  }
  return lines.join('\n');
}

export async function printPlans(requested: readonly string[]): Promise<void> {
  const goals = (requested.length > 0 ? requested : VARIED_GOALS).map(parseGoal);
  const log = { info() {}, debug() {}, warn: console.error, error: console.error };
  const { bot, cluster, services } = await createAppCore('file::memory:', log, {
    now: () => NOW,
    messenger: () => undefined,
  });
  const place = { platform: 'page', workspaceId: 'plans' } as const;
  try {
    writeOutput(`# Study plans

Each plan is for a new learner who is preparing for Amazon's system design and behavioral rounds. Minutes are in brackets.
A *Lesson* ends with a short quiz. A *Sketch* is ten minutes of notes on a problem, followed by its model answer. A *Design* is a whole problem that an automatic judge must accept, and the *Tutorials* teach its notation. *Puzzles* ask for the bug in a short design.
A *Follow-up* changes a requirement of a solved problem. An *Exercise* is code.
A *Mock interview* includes time for its debrief, and a *Behavioral round* includes time to prepare a STAR story for each principle named, which an interviewer then probes.
The learner sees a task's note every time, but it is printed only the first time.
`);
    for (const [index, { days, level, hours }] of goals.entries()) {
      const call = (endpoint: string, input: object) =>
        bot.callEndpoint({
          endpoint,
          input,
          id: `${endpoint} ${index}`,
          user: { ...place, id: `learner-${index}`, name: 'Learner' },
          channelRef: { ...place, channel: 'general' },
        });
      await call('plan/save', { interviewDate: `in ${days} days`, level, hoursPerWeek: hours });
      const { output } = (await call('plan/all', {})) as { output: WholePlan };
      const printedNotes = new Set<string>();
      const weeks = output.weeks.map(
        (week, position) =>
          `### Week ${position + 1} (${(sumBy(week, sumMinutes) / 60).toFixed(1)} hours)\n\n${week.map((day) => formatDay(day, printedNotes)).join('\n')}`,
      );
      const title = `## Plan ${index + 1}: ${LEVEL_NAMES[level]}, interview in ${days} days, ${hours} hours per week`;
      writeOutput(`\n${[title, output.footnote, ...weeks].join('\n\n')}\n`);
    }
  } finally {
    await Promise.all([
      cluster.close(),
      services.store.close(),
      services.workers.close(),
      services.grading.close(),
    ]);
  }
}
