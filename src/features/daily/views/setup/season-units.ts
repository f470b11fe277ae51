/** The page on which an organizer fits the season to their group: its date, its units and its points. */

import { formatCountWithNoun } from '@quorum/util';
import { compact, difference } from 'es-toolkit';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { listUnits, type Unit } from '../../../../content/syllabus.ts';
import { formatDay } from '../../../../lib/time/format.ts';
import {
  findFinaleDay,
  getSeasonStatus,
  isAwaitingFirstPost,
  isUnderWay,
  listUnitsAhead,
  type Season,
} from '../../../season/index.ts';
import { createRestartButton, dailyActions } from '../../actions.ts';
import type { DailySchedule } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';
import { getPointsChoice } from './forms.ts';
import { buildSeasonStatus, formatUnitTitles, listUnitsLeft } from './season.ts';

/** A post takes a minute to answer, and two more to explain. */
const MINUTES = { posts: 15, explaining: 10 };

/** Sorts the units by what an organizer can do with them. One that has had its turn is in no list. */
export function listEditableUnits(season: Season, now: number) {
  const ahead = listUnitsLeft(season, now);
  const hasPosted = (unit: Unit) => season.finishedUnitIds.includes(unit.id) || isUnderWay(unit, season);
  const isCutShort = ({ id }: Unit) => id === season.unitId && season.plan.leftOutUnitIds.includes(id);
  return {
    ahead,
    unstarted: ahead.filter((unit) => !isUnderWay(unit, season)),
    absent: difference(listUnits(), ahead).filter((unit) => !hasPosted(unit) || isCutShort(unit)),
  };
}

const createDateButton = ({ plan }: Season, schedule: DailySchedule, label: string): Button => ({
  action: dailyActions.date.id({
    scheduleId: schedule.id,
    lastInterviewOn: plan.lastInterviewOn,
    points: getPointsChoice(schedule),
  }),
  label,
});

/** Says what a week costs, and when a season that nobody starts begins by itself. */
async function buildStartNotes(
  { nextDueAt }: DailySchedule,
  context: DailyViewContext,
): Promise<MessageBlock[]> {
  const { planAdvisor, learner, now } = context;
  const minutes = (await planAdvisor.getUnitMinutes(learner, now())) + MINUTES.explaining;
  return compact([
    text(
      `Each week takes a member about ${MINUTES.posts} minutes for the posts alone, or ${10 * Math.round(minutes / 10)} for all five marks: the simulation, reading, questions, problem and interview.`,
    ),
    nextDueAt !== undefined &&
      footnote(`If you don’t start it now, the first post comes ${formatTimeTag(nextDueAt)}.`),
  ]);
}

/** Builds the step between setting up a season and its first post. */
export const buildDateQuestion = async (
  season: Season,
  schedule: DailySchedule,
  context: DailyViewContext,
): Promise<Reply> =>
  privateReply(
    text(
      `**When is your group’s last interview?** I’ll choose the units that fit, and end the season by then. Without a date, it takes ${listUnits().length} weeks, and then starts over.`,
    ),
    ...(await buildStartNotes(schedule, context)),
    buttons(
      { ...createDateButton(season, schedule, 'Set the date'), style: 'primary' },
      {
        action: dailyActions.begin.id({ scheduleId: schedule.id, date: 'none' }),
        label: 'Start without a date',
      },
      { action: dailyActions.season.id({ scheduleId: schedule.id }), label: 'Choose the units' },
    ),
  );

function describeUnits(season: Season, absent: readonly Unit[], now: number): string {
  const { lastInterviewOn, addedUnitIds } = season.plan;
  const weeks = listUnitsAhead(season, now);
  const finaleDay = findFinaleDay(season, now);
  const count = `${formatCountWithNoun(weeks.length, 'unit')}${season.startedAt === undefined ? '' : ' to go'}`;
  const crowdedOut = absent.filter(({ id }) => addedUnitIds.includes(id));
  return compact([
    lastInterviewOn && finaleDay
      ? `**${count}.** The last interview is on ${formatDay(lastInterviewOn)}, and the season ends on ${formatDay(finaleDay)}.`
      : `**${count}.** With no date, the season starts over after the last one.`,
    ...weeks.map(({ unit, endsOn }) => `- **${unit.title}**, until ${formatDay(endsOn)}`),
    crowdedOut.length > 0 && `\nThere is no time left for ${formatUnitTitles(crowdedOut)}.`,
  ]).join('\n');
}

const buildUnitMenu = (
  action: string,
  placeholder: string,
  units: readonly Unit[],
  max = units.length,
): MessageBlock[] =>
  units.length === 0
    ? []
    : [
        {
          kind: 'select',
          action,
          placeholder,
          max,
          options: units.map(({ id, title }) => ({ value: id, label: title })),
        },
      ];

export async function buildSeasonUnits(
  season: Season,
  schedule: DailySchedule,
  context: DailyViewContext,
): Promise<Reply> {
  if (getSeasonStatus(season, context.now()) === 'ended')
    return privateReply(...buildSeasonStatus(season, context));
  const args = { scheduleId: schedule.id };
  const { ahead, unstarted, absent } = listEditableUnits(season, context.now());
  const isNew = isAwaitingFirstPost(season);
  const hasNews = season.isStopped || season.choice !== undefined;
  const isFull = season.plan.lastInterviewOn !== undefined && absent.length > 0;
  return privateReply(
    text(describeUnits(season, absent, context.now())),
    ...(hasNews ? buildSeasonStatus(season, context) : []),
    ...(isNew ? await buildStartNotes(schedule, context) : []),
    // The buttons come first, because the browser draws each menu as a long list.
    buttons(
      ...compact<Button | false>([
        isNew && { action: dailyActions.begin.id(args), label: 'Start the season', style: 'primary' },
        createDateButton(season, schedule, 'Date and points'),
        !isNew && !season.isStopped && createRestartButton(schedule.id),
      ]),
    ),
    ...buildUnitMenu(dailyActions['add-units'].id(args), 'Add units', absent),
    ...buildUnitMenu(dailyActions['leave-out'].id(args), 'Leave out units', ahead),
    ...buildUnitMenu(dailyActions['next-unit'].id(args), 'Choose the next unit', isNew ? [] : unstarted, 1),
    ...(isFull
      ? [
          footnote(
            'A unit that you add replaces the least important one. One that you leave out frees its week for another.',
          ),
        ]
      : []),
  );
}
