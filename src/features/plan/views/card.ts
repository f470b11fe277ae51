/** A unit's card. Chat and the web app both show what `buildCard` returns. */

import { chunk } from 'es-toolkit/array';
import { isRequestFromChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton, createUnitButton } from '../../../bot/links.ts';
import { type Button, buttons, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { listJudgedProblemIds } from '../../../content/problems/judged.ts';
import { findUnit, type Unit } from '../../../content/syllabus.ts';
import { formatDay } from '../../../lib/time/format.ts';
import { buildResumeButton } from '../../daily/index.ts';
import { getSeasonStatus } from '../../season/index.ts';
import { planActions } from '../actions.ts';
import type { StudyHistory } from '../rules/history.ts';
import { chooseNextTask, findCurrentUnit } from '../rules/next-task.ts';
import type { StudyState } from '../rules/plan.ts';
import { isCompleted } from '../rules/task.ts';
import { trackExercises } from '../rules/tasks/lessons.ts';
import {
  createAnswerTask,
  getProblemTitle,
  trackDesign,
  trackProblem,
  trackPuzzle,
} from '../rules/tasks/problems.ts';
import { listSeasonWeeks, trackSimulation } from '../rules/tasks/questions.ts';
import type { PlanViewContext } from '../services.ts';
import { createTaskButton } from './next-task.ts';
import { buildMenu } from './plan.ts';

const BUTTONS_PER_ROW = 5;

/** @throws UserError if there is no such unit. */
export function requireUnit(unitId: string): Unit {
  const unit = findUnit(unitId);
  if (!unit) throw new UserError('That unit no longer exists. Use `/season` to see the current ones.');
  return unit;
}

/** The default is the learner's current unit. */
export function buildCard(state: StudyState, unitId?: string) {
  const { history, units } = state;
  if (unitId !== undefined) requireUnit(unitId);
  const unit = units.find(({ id }) => id === unitId) ?? findCurrentUnit(state);
  const { problem, secondSimulation } = unit;
  const extras = [
    ...(secondSimulation ? [trackSimulation(secondSimulation, unit, history).task] : []),
    ...(isCompleted(trackProblem(problem, history)) ? [createAnswerTask(problem)] : []),
    ...(listJudgedProblemIds().includes(problem)
      ? [{ ...trackDesign(problem, false, history), title: 'Design it for the judge' }]
      : []),
    { ...trackPuzzle(unit.puzzle, history), title: 'Puzzle: find the bug' },
    ...trackExercises(history).filter(({ id }) => unit.exercises.includes(id)),
  ];
  return { unit, extras, seasonNote: describeSeason(history), next: chooseNextTask(state, unit.id) };
}

function describeSeason(history: StudyHistory): string | undefined {
  const { season } = history.exposure;
  if (!season) return undefined;
  const [week, next] = listSeasonWeeks(history);
  const group = history.isSeasonElsewhere ? 'There is no season here. Your other group' : 'Your group';
  const status = getSeasonStatus(season, history.now);
  if (!week) return `${group}’s season ${status === 'ended' ? 'has ended' : 'is stopped'}.`;
  const unit = `unit ${week.number}, ${week.unit.title}`;
  const last = season.plan.lastInterviewOn ? 'Then the season ends.' : 'Then a new season starts.';
  if (status === 'running')
    return `${group} is on ${unit}, until ${formatDay(week.endsOn)}. ${next ? `Next: ${next.unit.title}.` : last}`;
  return season.isAutoPaused || !season.pausedUntil
    ? `${group}’s season is paused at ${unit}, because nobody played. Anyone can resume it in its channel.`
    : `${group}’s season is paused at ${unit}. It resumes on ${formatDay(season.pausedUntil)}.`;
}

/** Only the season's own channel can end an automatic pause. */
const offerResume = ({ exposure: { season } }: StudyHistory, context: PlanViewContext): MessageBlock[] =>
  season?.isAutoPaused && isRequestFromChannel(season.channelRef, context)
    ? [buttons({ ...buildResumeButton({ id: season.schedule }), style: undefined })]
    : [];

export function buildCardBlocks(
  state: StudyState,
  unitId: string | undefined,
  context: PlanViewContext,
): MessageBlock[] {
  const { unit, extras, seasonNote, next } = buildCard(state, unitId);
  const markButtons = unit.marks.flatMap(({ kind, label, task, isWaiting }) =>
    isWaiting ? [] : createTaskButton(task, kind === 'problem' ? 'Sketch the problem' : label, context),
  );
  const extraButtons = extras.map((task) =>
    createTaskButton(task, `${isCompleted(task) ? '✓ ' : ''}${task.title}`, context),
  );
  const isNext = ({ action }: Button) => action === next?.actionId;
  if (![...markButtons, ...extraButtons].some(isNext)) extraButtons.push(createContinueButton());
  const buildRows = (row: readonly Button[]) =>
    chunk(row, BUTTONS_PER_ROW).map((part) =>
      buttons(...part.map((button): Button => (isNext(button) ? { ...button, style: 'primary' } : button))),
    );
  const lines = unit.marks.map(
    ({ share, label, detail }) =>
      `${share === 1 ? '✓' : share > 0 ? '◐' : '○'} **${label}:** ${detail.replace('/daily', '`/daily`')}`,
  );
  return [
    heading(`Unit ${unit.number} of ${state.units.length}: ${unit.title}`),
    ...(seasonNote ? [text(seasonNote)] : []),
    ...offerResume(state.history, context),
    text(lines.join('\n')),
    ...buildRows(markButtons),
    ...buildRows([...extraButtons, ...createBrowserButtons(`units/${unit.id}`, context)]),
    ...buildMenu(
      planActions.card.id(),
      'Go to a unit',
      state.units.map(({ id, number, title, marks }) => ({
        value: id,
        label: `${number}. ${title}${marks.every(({ share }) => share === 1) ? ' ✓' : ''}`,
      })),
    ),
  ];
}

/** Shows the group's unit to a whole channel, and so says nothing about the learner who asked. */
export function buildPublicCardBlocks({ history }: StudyState, context: PlanViewContext): MessageBlock[] {
  if (history.isSeasonElsewhere)
    return [
      text('This group has no season yet, but you can study the units on your own.'),
      buttons({ ...createUnitButton(), label: 'Study my unit' }),
    ];
  const unit = listSeasonWeeks(history)[0]?.unit;
  const contents = unit
    ? `\nThe unit has a simulation, a reading, five questions, the problem *${getProblemTitle(unit.problem)}* and an interview.`
    : '';
  return [
    text(`${describeSeason(history)}${contents}`),
    ...offerResume(history, context),
    buttons({ ...createUnitButton(unit?.id), style: 'primary' }),
  ];
}
