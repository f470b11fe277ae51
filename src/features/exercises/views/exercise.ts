/** Renders exercises before anything is submitted: the list, a task, and its hints. */

import { getElementOrThrow } from '@quorum/util';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import type { CodingExercise } from '../../../grader/index.ts';
import { type ExerciseHintArgs, exerciseActions } from '../actions.ts';
import type { ExerciseProgress } from '../rules/attempts.ts';
import type { ExerciseViewContext } from '../services.ts';
import { formatExerciseProgress, loadAllProgress } from './progress.ts';

export const renderExerciseList = (all: readonly ExerciseProgress[]): MessageBlock[] => [
  heading('Coding exercises'),
  text(
    'You write the code for one node. Quorum runs it as a distributed system with crashes, lost messages, and network partitions. If a check fails, you get a minimal run that reproduces the bug.',
  ),
  text(all.map(formatListEntry).join('\n')),
  renderExerciseSelect(all),
];

function formatListEntry(progress: ExerciseProgress): string {
  const { id, title, level } = progress.exercise;
  return `**${title}** \`${id}\` · level ${level}${progress.best ? ` · ${formatExerciseProgress(progress)}` : ''}`;
}

export const renderExerciseSelect = (all: readonly ExerciseProgress[]): MessageBlock => ({
  kind: 'select',
  action: exerciseActions.open.id(),
  placeholder: 'Choose an exercise',
  options: all.map((entry) => ({
    value: entry.exercise.id,
    label: entry.exercise.title,
    description: formatExerciseProgress(entry),
  })),
});

export const createSubmitButton = (id: string): Button => ({
  action: exerciseActions.hand.id({ exerciseId: id }),
  label: 'Submit',
  style: 'primary',
});
export const createRunButton = (id: string): Button => ({
  action: exerciseActions.run.id({ exerciseId: id }),
  label: 'Run an example',
});
export const createHintButton = ({ id }: CodingExercise, stage: string, hintCount = 0): Button => ({
  action:
    hintCount === 0
      ? exerciseActions.hint.id({ exerciseId: id, stageId: stage })
      : exerciseActions.more.id({ exerciseId: id, stageId: stage, hintsShown: hintCount }),
  label: hintCount === 0 ? 'Hint' : 'Next hint',
});
export const createLessonButton = ({ lesson: id }: CodingExercise): Button => ({
  action: crossFeatureActions.learn.open.id({ lessonId: id }),
  label: 'Read the lesson',
});

const createStageButtons = (exercise: CodingExercise, stageIndex: number): Button[] => [
  createSubmitButton(exercise.id),
  createRunButton(exercise.id),
  createHintButton(exercise, getElementOrThrow(exercise.stages, stageIndex).id),
  createLessonButton(exercise),
];

/** Renders the task up to its current stage, with the starter file. */
export function renderExercise({ exercise, passedStageCount }: ExerciseProgress): MessageBlock[] {
  const { stages } = exercise;
  const stageIndex = Math.min(passedStageCount, stages.length - 1);
  const stageLines = stages.map(({ title }, i) => `${i < passedStageCount ? '✓' : '🔒'} ${i + 1}. ${title}`);
  const toTextBlocks = (entries: readonly string[]) => (entries.length > 0 ? [text(entries.join('\n'))] : []);
  const earlierStageSelect: MessageBlock = {
    kind: 'select',
    action: exerciseActions.stage.id({ exerciseId: exercise.id }),
    placeholder: 'View an earlier stage',
    options: stages.slice(0, stageIndex).map(({ id, title }) => ({ value: id, label: title })),
  };
  return [
    heading(exercise.title),
    text(exercise.brief),
    ...toTextBlocks(stageLines.slice(0, stageIndex)),
    renderStageText(exercise, stageIndex),
    ...toTextBlocks(stageLines.slice(stageIndex + 1)),
    createFileBlock(`${exercise.id}.ts`, exercise.starter, 'Starter code'),
    buttons(...createStageButtons(exercise, stageIndex), {
      action: exerciseActions.java.id({ exerciseId: exercise.id }),
      label: 'Use Java',
    }),
    ...(stageIndex > 0 ? [earlierStageSelect] : []),
    footnote(
      `${stageIndex < stages.length - 1 ? 'Pass this stage to unlock the next one. ' : ''}Sources: ${exercise.sources.join('; ')}`,
    ),
  ];
}

function renderStageText({ stages }: CodingExercise, stageIndex: number): MessageBlock {
  const { title, markdown } = getElementOrThrow(stages, stageIndex);
  return text(`**${stageIndex + 1}. ${title}**\n${markdown}`);
}

/** Falls back to the first stage if an old button names a stage that no longer exists. */
const findStageIndex = ({ stages }: CodingExercise, stage: string | undefined): number =>
  Math.max(
    0,
    stages.findIndex(({ id }) => id === stage),
  );

export function renderExerciseStage(exercise: CodingExercise, stage: string | undefined): MessageBlock[] {
  const stageIndex = findStageIndex(exercise, stage);
  return [renderStageText(exercise, stageIndex), buttons(...createStageButtons(exercise, stageIndex))];
}

export const createFileBlock = (name: string, content: string, title: string): MessageBlock => ({
  kind: 'file',
  name,
  bytes: new TextEncoder().encode(content),
  title,
});

/**
 * Prompts a user who named an exercise but attached no file. Slack commands cannot carry files, but Slack
 * forms can.
 */
export const renderSubmitPrompt = (exercise: CodingExercise): MessageBlock[] => [
  text(
    `Choose Submit to upload or paste your solution to *${exercise.title}*. If it has several files, join them first with \`quorum exercise bundle\`.`,
  ),
  buttons(createSubmitButton(exercise.id), {
    action: exerciseActions.open.id({ exerciseId: exercise.id }),
    label: 'Show exercise',
  }),
];

/** Renders the hints already shown for a stage, plus the next one. */
export function renderExerciseHints(
  exercise: CodingExercise,
  { stageId, hintsShown }: ExerciseHintArgs,
): MessageBlock[] {
  const stage = getElementOrThrow(exercise.stages, findStageIndex(exercise, stageId));
  const hintCount = Math.min(hintsShown + 1, stage.hints.length);
  const hints = stage.hints.slice(0, hintCount).map((hint, i) => `${i + 1}. ${hint}`);
  return [
    text(`**${stage.title}**\n${hints.join('\n')}`),
    buttons(
      createSubmitButton(exercise.id),
      ...(hintCount < stage.hints.length ? [createHintButton(exercise, stage.id, hintCount)] : []),
    ),
  ];
}

export async function buildExerciseListReply(context: ExerciseViewContext): Promise<Reply> {
  return privateReply(
    ...renderExerciseList(await loadAllProgress(context)),
    buttons(
      { action: exerciseActions.break.id(), label: 'Protocol puzzles' },
      createSubcommandButton('/exercise status', 'My results'),
    ),
  );
}
