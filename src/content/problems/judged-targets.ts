/** Finds what a design is judged against, given the name that a user typed. */

import { getFollowUp, type Specification } from '@quorum/judge/problem';
import { findClosestMatch, InvalidInputError } from '@quorum/util';
import { getProblemCatalog } from '../../content/problems/index.ts';
import { type ListedDesign, listJudgedProblemIds, listTutorialIds, loadJudgedProblem } from './judged.ts';

/** A problem or tutorial, or its follow-up. */
export interface JudgedTarget {
  /** The id of the problem or tutorial. */
  readonly problem: string;
  readonly isFollowUp: boolean;
  readonly isTutorial: boolean;
  readonly title: string;
  /** The interviewer's prompt or the tutorial's text, as Markdown. */
  readonly statement: string;
  readonly specification: Specification;
  /** The listed designs that pass every test. */
  readonly answers: readonly ListedDesign[];
}

/**
 * Finds a problem by its id, an alias or its title, or a tutorial by its id.
 *
 * @throws InvalidInputError if the name is unknown, or the problem has no specification or no such follow-up.
 */
export async function requireJudgedTarget(name: string, isFollowUp: boolean): Promise<JudgedTarget> {
  const typed = name.trim().slice(0, 60);
  const catalog = getProblemCatalog();
  const tutorialId = listTutorialIds().find((id) => id === typed.toLowerCase());
  const problem = tutorialId === undefined ? catalog.find(typed) : undefined;
  const id = tutorialId ?? problem?.id;
  if (id === undefined) {
    const suggestion = findClosestMatch(typed, listTutorialIds()) ?? catalog.suggestId(typed);
    throw new InvalidInputError(
      `Unknown problem \`${typed}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Name a tutorial or a problem, such as \`payments\`.`,
    );
  }
  const judged = await loadJudgedProblem(id);
  if (!judged)
    throw new InvalidInputError(
      `The judge doesn’t have \`${id}\`. Choose another problem, or take this one as an interview with \`/mock start ${id}\`.`,
    );
  const specification = isFollowUp ? getFollowUp(judged.specification) : judged.specification;
  if (!specification) throw new InvalidInputError(`\`${id}\` has no follow-up.`);
  const answerFolders = isFollowUp ? ['follow-up'] : ['accepted', 'sized'];
  return {
    problem: id,
    isFollowUp,
    isTutorial: tutorialId !== undefined,
    title: judged.tutorial?.title ?? problem?.title ?? id,
    statement: judged.tutorial?.markdown ?? problem?.prompt ?? '',
    specification,
    answers: judged.designs.filter(({ folder }) => answerFolders.includes(folder)),
  };
}

/** Lists the tutorials in teaching order, and then the problems that have a specification, by level. */
export async function listJudgedTitles(): Promise<{ id: string; title: string; isTutorial: boolean }[]> {
  const tutorials = await Promise.all(listTutorialIds().map((id) => requireJudgedTarget(id, false)));
  const judgedIds = listJudgedProblemIds();
  return [
    ...tutorials.map(({ problem, title }) => ({ id: problem, title, isTutorial: true })),
    ...getProblemCatalog()
      .problems.filter(({ id }) => judgedIds.includes(id))
      .toSorted((a, b) => a.level - b.level)
      .map(({ id, title }) => ({ id, title, isTutorial: false })),
  ];
}
