/** The messages of protocol puzzles. */

import type { Puzzle, PuzzleLevel } from '@quorum/judge/puzzle-play';
import { formatVirtualTime, TraceNarrator } from '@quorum/sim';
import type { RunMoment } from '@quorum/sim/exploration';
import {
  capitalize,
  escapeMarkdown,
  formatCountWithNoun,
  getElementOrThrow,
  requireDefined,
  truncateAtWord,
} from '@quorum/util';
import { createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import { createRewindButtons } from '../../../bot/stepper.ts';
import { disambiguateNames } from '../../../chat/display-names.ts';
import type { SelectOption } from '../../../chat/index.ts';
import { type Button, buttons, footnote, heading, type MessageBlock, text } from '../../../chat/index.ts';
import {
  type BreakItTask,
  getBreakItTask,
  getLearnerBreakItVariant,
  getScoreOffsetUs,
  listBreakItTasks,
} from '../../../grader/break-tasks.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { MAX_FORMER_MEMBERS, takeCurrentMembers } from '../../leaderboard/index.ts';
import { buildFaultPicker, runTimelineImageJob } from '../../run-view/index.ts';
import { exerciseActions } from '../actions.ts';
import {
  type BreakItGame,
  listAvailableFaultMoves,
  MAX_BREAK_IT_MOVES,
  startBreakItGame,
} from '../rules/break-game.ts';
import type { ExerciseViewContext, ExerciseViewServices } from '../services.ts';
import type { BugHuntSolutionScore } from '../store/bug-hunt-solutions.ts';

/** The number of rows on a leaderboard, and the longest alt text that every platform accepts. */
const LEADERBOARD_SIZE = 10;
const MAX_ALT_TEXT_LENGTH = 950;

/** Formats a time to the microsecond, which is the precision of the ranking. */
const formatExactTime = (us: number) => `${(us / 1000).toLocaleString('en-US')} ms`;
const formatScore = ({ moveCount, failsAtUs }: BugHuntSolutionScore) =>
  `${formatCountWithNoun(moveCount, 'move')}, failure at ${formatExactTime(failsAtUs)}`;
const formatPar = ({ par }: BreakItTask) => formatScore({ moveCount: par.moves, failsAtUs: par.failsAtUs });
/** Failure times differ between variants, so a stored score is shown relative to par. */
function formatStoredScore(task: BreakItTask, { moveCount, failsAtUs }: BugHuntSolutionScore): string {
  const delayUs = failsAtUs - getScoreOffsetUs(task) - task.par.failsAtUs;
  const timing =
    delayUs === 0
      ? 'at par time'
      : `${formatExactTime(Math.abs(delayUs))} ${delayUs > 0 ? 'after' : 'before'} par`;
  return `${formatCountWithNoun(moveCount, 'move')}, failure ${timing}`;
}
const formatMoves = ({ moves }: BreakItGame) =>
  moves.map(({ title, atUs }, i) => `${i + 1}. At ${formatVirtualTime(atUs)}: ${title}`).join('\n');

/** Converts a task's level, from 1 to 5, to the scale of design puzzles. */
const getPuzzleLevel = ({ level }: BreakItTask): PuzzleLevel =>
  level < 3 ? 'easy' : level === 3 ? 'medium' : 'hard';

/** The variant follows from who is playing and is never part of an action id, so it can't be chosen. */
export const getOwnVariant = (
  taskId: string,
  { scenarios, learner }: Pick<ExerciseViewContext, 'scenarios' | 'learner'>,
) => getLearnerBreakItVariant(getBreakItTask(scenarios, taskId), learner.id);

/** @throws InvalidInputError if there is no such puzzle. */
export const renderProtocolPuzzle = (
  id: string,
  context: Pick<ExerciseViewContext, 'scenarios' | 'learner' | 'workers'>,
): Promise<MessageBlock[]> => renderBreakItGame(startBreakItGame(getOwnVariant(id, context)), 0, context);

/** Describes the protocol puzzles as design puzzles are described, easiest first. */
export const listProtocolPuzzles = ({
  scenarios,
}: Pick<ExerciseViewServices, 'scenarios'>): Pick<Puzzle, 'id' | 'title' | 'level' | 'story'>[] =>
  listBreakItTasks(scenarios).map((task) => ({
    id: task.id,
    title: task.title,
    level: getPuzzleLevel(task),
    story: task.brief,
  }));

export async function renderBreakItTaskList({
  scenarios,
  store,
  learner,
}: ExerciseViewContext): Promise<MessageBlock[]> {
  const tasks = listBreakItTasks(scenarios);
  const solved = await store.bugHuntSolutions.listSolved(learner.id);
  const describeTask = (task: BreakItTask) => {
    const { id, par } = task;
    const ownBest = solved.find((solution) => solution.task === id);
    return `${capitalize(getPuzzleLevel(task))} · par ${formatCountWithNoun(par.moves, 'move')}${ownBest ? ` · ✓ ${formatStoredScore(task, ownBest)}` : ''}`;
  };
  return [
    heading('Protocol puzzles'),
    text(
      `Each of these protocols has a hidden bug that appears only when something fails. Choose which faults to inject, and when, to expose it. You have solved **${solved.length} of ${tasks.length}**.`,
    ),
    {
      kind: 'select',
      action: exerciseActions.break.id(),
      placeholder: 'Choose a puzzle',
      options: tasks.map((task) => ({ value: task.id, label: task.title, description: describeTask(task) })),
    },
  ];
}

/** Renders the game at its first moment at or after `atUs`. */
export async function renderBreakItGame(
  game: BreakItGame,
  atUs: number,
  context: Pick<ExerciseViewContext, 'workers'>,
): Promise<MessageBlock[]> {
  const { task, moves, moments, run, encodedMoves } = game;
  const current = moments.find((moment) => moment.atUs >= atUs) ?? getElementOrThrow(moments, -1);
  const narrator = new TraceNarrator(run);
  const describeMoment = ({ step }: RunMoment) => narrator.describe(getElementOrThrow(run.events, step));
  const faultPicker = buildFaultPicker(
    (listIndex) => exerciseActions.move.id({ taskId: task.id, encodedMoves, atUs: current.atUs, listIndex }),
    listAvailableFaultMoves(game, current.atUs),
  );
  const rewindWarning = moves.some((move) => move.atUs > current.atUs)
    ? ' Making a move here will undo your later moves.'
    : '';
  const stride = Math.ceil(moments.length / SELECT_MENU_LIMITS.options);
  return [
    heading(task.title),
    text(`${task.brief}\nYour goal is to make the **${task.property}** check fail.`),
    await renderTimeline(game, context, current.step),
    ...(moves.length > 0 ? [text(formatMoves(game)), text(describeMiss(game))] : []),
    text(
      `**${formatVirtualTime(current.atUs)}** ${describeMoment(current)}.${faultPicker.length > 0 ? rewindWarning : ' No moves are available here. Undo a move to continue.'}`,
    ),
    ...faultPicker,
    {
      kind: 'select',
      action: exerciseActions.moment.id({ taskId: task.id, encodedMoves }),
      placeholder: 'Jump to another event',
      options: moments
        .filter((_, i) => i % stride === 0)
        .map((moment) => ({
          value: `${moment.atUs}`,
          label: truncateAtWord(
            `${formatVirtualTime(moment.atUs)}: ${describeMoment(moment)}`,
            SELECT_MENU_LIMITS.label,
          ),
        })),
    },
    renderControls(game, current),
    footnote(
      `Step to an event, then choose what happens right after it. Each fault or recovery uses one of your ${MAX_BREAK_IT_MOVES} moves. Par: ${formatPar(task)}.`,
    ),
  ];
}

function describeMiss({ task, run }: BreakItGame): string {
  const failed = run.verdicts.filter((v) => !v.holds).map((v) => v.property);
  if (failed.includes(task.property))
    return `The check **${task.property}** failed, but the correct protocol also fails it under these faults. Find a failure that only the bug can cause.`;
  return `The **${task.property}** check still passes.${failed.length > 0 ? ` Other checks failed instead: ${failed.join(', ')}.` : ''}`;
}

function renderControls(
  { task, moves, moments, encodedMoves, beforeLastMove }: BreakItGame,
  current: RunMoment,
): MessageBlock {
  const index = moments.indexOf(current);
  // The tag keeps the action ids of two disabled buttons distinct.
  const createStepButton = (label: string, moment: Pick<RunMoment, 'atUs'> | undefined): Button => ({
    action: exerciseActions.moment.id({
      taskId: task.id,
      encodedMoves,
      atUs: moment?.atUs ?? 0,
      tag: label.charAt(0),
    }),
    label,
    role: 'move',
    disabled: moment === undefined,
  });
  return buttons(
    createStepButton('◀ Step', moments[index - 1]),
    createStepButton('Step ▶', moments[index + 1]),
    ...createRewindButtons(moves.length, (kind) =>
      exerciseActions.moment.id({
        taskId: task.id,
        ...(kind === 'undo'
          ? { encodedMoves: beforeLastMove?.encodedMoves, atUs: moves.at(-1)?.atUs ?? 0 }
          : { atUs: 0 }),
        tag: kind.charAt(0),
      }),
    ),
    { action: exerciseActions.clue.id({ taskId: task.id }), label: 'Hint' },
    { action: exerciseActions.breakers.id({ taskId: task.id }), label: 'Leaderboard' },
  );
}

/** Renders a solved game. Only now is the bug named. */
export async function renderSolvedBreakItGame(
  game: BreakItGame,
  detail: string,
  score: BugHuntSolutionScore,
  runIds: { readonly flawed: string; readonly correct: string },
  context: ExerciseViewContext,
): Promise<MessageBlock[]> {
  const { task } = game;
  const { open } = crossFeatureActions.simulate;
  const extraMoves = score.moveCount - task.par.moves;
  const delayUs = score.failsAtUs - task.par.failsAtUs;
  const improvement =
    extraMoves > 0
      ? `with ${formatCountWithNoun(extraMoves, 'fewer move')}`
      : delayUs > 0 && `${formatExactTime(delayUs)} earlier`;
  return [
    heading(`You broke it! ${task.title}`),
    await renderTimeline(game, context),
    text(formatMoves(game)),
    text(
      `✗ **${task.property}**: ${detail}\nYour score: ${formatScore(score)}. ${improvement ? `It’s possible to trigger the bug ${improvement}.` : '**You matched par.**'}`,
    ),
    text(
      `**The bug:** ${requireDefined(task.scenario.mutants[task.mutant], 'the mutant').description}.\n${task.lesson}`,
    ),
    await renderBreakItLeaderboard(task, context),
    buttons(
      createContinueButton(),
      { action: open.id({ runId: runIds.flawed }), label: 'Step through' },
      { action: open.id({ runId: runIds.correct }), label: 'Run without the bug' },
      { action: exerciseActions.break.id({ taskId: task.id }), label: 'Try again' },
      { action: exerciseActions.break.id(), label: 'More puzzles' },
    ),
  ];
}

export async function renderBreakItLeaderboard(
  task: BreakItTask,
  context: ExerciseViewContext,
): Promise<MessageBlock> {
  const { store, channelRef, learner } = context;
  const candidates = await store.bugHuntSolutions.getLeaderboard(
    getWorkspaceScope(channelRef),
    task.id,
    LEADERBOARD_SIZE + MAX_FORMER_MEMBERS,
    learner.id,
  );
  const { members, formerMembers } = await takeCurrentMembers(
    candidates,
    LEADERBOARD_SIZE,
    channelRef,
    context,
    learner.id,
  );
  const rows = candidates
    .filter((row) => members.includes(row) || row.learner === learner.id)
    .map((row) => ({ ...row, rank: row.rank - formerMembers.filter(({ rank }) => rank < row.rank).length }));
  const lines = disambiguateNames(rows).map(
    (row) =>
      `**${row.rank}** · ${escapeMarkdown(row.name)}${row.learner === learner.id ? ' (you)' : ''}: ${formatStoredScore(task, row)}`,
  );
  return text(
    [
      '**Leaderboard** (ranked by fewest moves, then earliest failure relative to par)',
      ...(lines.length > 0 ? lines : ['No one has solved this puzzle yet.']),
      `Par (the best possible score in your version of the puzzle): ${formatPar(task)}`,
    ].join('\n'),
  );
}

async function renderTimeline(
  { task, run, moves }: BreakItGame,
  { workers }: Pick<ExerciseViewContext, 'workers'>,
  step?: number,
): Promise<MessageBlock> {
  const caption = `${task.scenario.title} with a hidden bug · ${formatCountWithNoun(moves.length, 'move')} made · par ${task.par.moves}`;
  const { picture, summary } = await workers.run(runTimelineImageJob, {
    runConfig: run.runConfig,
    caption,
    isForPhone: true,
    ...(step !== undefined && { step }),
  });
  const alt = truncateAtWord(
    [`${summary.headline}. ${caption}.`, ...summary.story].join('\n'),
    MAX_ALT_TEXT_LENGTH,
  );
  return {
    kind: 'image',
    name: `${task.id}.png`,
    bytes: picture.bytes,
    mime: picture.mime,
    alt,
    title: summary.headline,
  };
}

export const autocompleteBreakItTask = (
  typed: string,
  { scenarios }: Pick<ExerciseViewServices, 'scenarios'>,
): SelectOption[] =>
  listBreakItTasks(scenarios)
    .filter(({ id, title }) => `${id} ${title}`.toLowerCase().includes(typed.toLowerCase()))
    .map(({ id, title }) => ({ value: id, label: id, description: title }));
