/** Decides what a learner who has fallen behind keeps, and what they give up first. */

import { intersection, uniq } from 'es-toolkit/array';
import { prependReading, type StudyTask } from './task.ts';

/** The tasks that rank higher than their kind would. */
interface Exceptions {
  /** The plan's first problem, unless it needs no protection. What precedes it in the list comes with it. */
  readonly firstProblem: StudyTask | undefined;
  /** The plan's first judged design. */
  readonly firstDesign: StudyTask | undefined;
  readonly repeats: readonly StudyTask[];
  readonly essentials: readonly StudyTask[];
}

/**
 * Sorts tasks so that the last is the first to be dropped. Only work on a design of their own shows learners their
 * mistakes, so it outlasts reading, questions and puzzles. Tasks of one rank stay in the list's order.
 */
export function sortForTriage(
  tasks: readonly StudyTask[],
  { firstProblem, firstDesign, repeats, essentials }: Exceptions,
): StudyTask[] {
  const pick = (...kinds: StudyTask['kind'][]) => tasks.filter(({ kind }) => kinds.includes(kind));
  return uniq([
    ...tasks.slice(0, firstProblem ? tasks.indexOf(firstProblem) + 1 : 0),
    ...intersection(tasks, repeats),
    ...prependReading(pick('mock'), tasks),
    // As in a short plan, the first puzzles are enough to learn the notation from.
    ...pick('puzzles'),
    ...tasks.filter((task) => task === firstDesign),
    ...intersection(tasks, essentials),
    ...pick('sketch', 'design', 'follow-up'),
    ...tasks,
  ]);
}
