/** Finds the exercise for an ID, or for a subject in a learner's own words. */

import { splitIntoLowercaseWords } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import { createCommandButton } from '../../../bot/command-buttons.ts';
import { offerSubjects, type Subject, toSubjectOption } from '../../../bot/subjects.ts';
import { buttons, privateReply, type Reply, type SelectOption, text } from '../../../chat/index.ts';
import { listExerciseIds, loadExercise } from '../../../grader/index.ts';
import { exerciseActions } from '../actions.ts';
import type { ExerciseViewContext } from '../services.ts';
import { renderExerciseList } from './exercise.ts';
import { loadExerciseProgress } from './progress.ts';

const ALL_EXERCISES_BUTTON = createCommandButton('/exercise', 'All exercises');

const listExercises = (subjects: readonly Subject[]) =>
  uniqBy(
    subjects.flatMap(({ exercises }) => exercises),
    ({ id }) => id,
  );

/** Calls `run` if the words mean one exercise. Otherwise, it lists the subject's exercises, offers the closest, or says that there is none. */
export async function withRequestedExercise(
  words: string,
  context: ExerciseViewContext,
  run: (exerciseId: string) => Promise<Reply>,
): Promise<Reply> {
  const id = splitIntoLowercaseWords(words).join('-');
  if (listExerciseIds().includes(id)) return run(id);
  const { certain, candidates } = await context.subjects.resolve(words);
  const [first, ...others] = certain?.exercises ?? [];
  if (first && others.length === 0) return run(first.id);
  if (first) {
    const all = await Promise.all([first, ...others].map(({ id }) => loadExercise(id)));
    return privateReply(...renderExerciseList(await loadExerciseProgress(all, context)));
  }
  const exercises = listExercises(candidates);
  if (certain && exercises.length === 0)
    return {
      ...privateReply(
        text(`**${certain.title}** has no coding exercise of its own.`),
        buttons(createCommandButton(`/quiz ${certain.name}`, 'Take its quiz'), ALL_EXERCISES_BUTTON),
      ),
      isRejection: true,
    };
  return offerSubjects(
    'an exercise',
    exercises.map(({ id, title }) => ({ action: exerciseActions.open.id({ exerciseId: id }), label: title })),
    ALL_EXERCISES_BUTTON,
  );
}

export const completeExercise = (
  typed: string,
  { subjects }: Pick<ExerciseViewContext, 'subjects'>,
): SelectOption[] =>
  listExercises(subjects.complete(typed)).map(({ id, title }) => toSubjectOption({ name: id, title }));
