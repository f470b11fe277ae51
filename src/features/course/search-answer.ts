/** Chooses which paragraph to quote and which simulation to show from the lesson that answers a question. */

import { getElementOrThrow } from '@quorum/util';
import type { Lesson } from '../../content/lessons/curriculum.ts';
import { trimCommandToScenarioAndPreset } from '../../content/lessons/pages.ts';
import { isPresetPassage, type LessonPassage } from './passages.ts';

export const MAX_QUESTION_LENGTH = 400;
/** The most lessons that one reply offers. */
export const MAX_ANSWERS = 3;

export interface LessonSearchAnswer {
  readonly passage: LessonPassage;
  /** The `/simulate` command that demonstrates the answer, if there is one. */
  readonly runCommand?: string;
}

export interface PassageSearchHit {
  readonly passage: LessonPassage;
  score: number;
  /** The fraction of the question that the passage covers. Rare words count more. */
  queryCoverage: number;
}

/**
 * Chooses the best passage of a lesson. It returns no simulation rather than an unrelated one.
 * @param hits The hits from all lessons, best first.
 */
export function selectBestLessonPassage(
  lesson: Lesson,
  hits: readonly PassageSearchHit[],
): LessonSearchAnswer | undefined {
  const lessonHits = hits.filter(({ passage }) => passage.lesson === lesson);
  // A matching preset, or a matching question about it, boosts the paragraph that mentions that preset.
  const getRunScore = (run: string) =>
    lessonHits.find(
      ({ passage }) =>
        !passage.page &&
        passage.runCommands.map(trimCommandToScenarioAndPreset).includes(trimCommandToScenarioAndPreset(run)),
    )?.score ?? 0;
  const pickBestRun = (runs: readonly string[] = []) =>
    [...runs].sort((a, b) => getRunScore(b) - getRunScore(a))[0];
  // An explanation reads poorly without its question, so it wins only if no paragraph scores nearly as well.
  // The same goes for a definition, which has less to say than the lesson.
  const getAdjustedScore = ({ passage, score }: PassageSearchHit) =>
    passage.page && !passage.isDefinition
      ? score + Math.max(0, ...passage.runCommands.map(getRunScore)) / 3
      : score * 0.6;
  const [best] = lessonHits
    .filter(({ passage }) => !isPresetPassage(passage))
    .sort((a, b) => getAdjustedScore(b) - getAdjustedScore(a));
  if (!best) return undefined;
  const { passage } = best;
  const nearbyHit = (lesson.scenario ? lessonHits : hits).find(
    (hit) =>
      hit.passage.runCommands.length > 0 &&
      hit.passage.lesson.topic === lesson.topic &&
      hit.queryCoverage >= 0.8 * best.queryCoverage &&
      hit.score > best.score / 3,
  );
  const pageRuns =
    passage.searchWeight < 1 || (nearbyHit?.score ?? 0) > best.score ? [] : passage.page?.runCommands;
  return {
    passage,
    runCommand:
      pickBestRun(passage.runCommands) ??
      pickBestRun(pageRuns) ??
      pickBestRun(nearbyHit?.passage.runCommands),
  };
}

/** Returns the lesson's first page and first simulation, for questions that only ask what the subject is. */
export function getLessonIntroduction(
  lesson: Lesson,
  passages: readonly LessonPassage[],
): LessonSearchAnswer {
  const page = getElementOrThrow(lesson.pages, 0);
  const relatedPassages = passages.filter((p) =>
    lesson.scenario ? p.lesson === lesson : p.lesson.topic === lesson.topic,
  );
  return {
    passage: {
      lesson,
      page,
      searchWeight: 1,
      heading: page.title,
      markdown: page.markdown,
      runCommands: page.runCommands,
    },
    runCommand: page.runCommands[0] ?? relatedPassages.find(isPresetPassage)?.runCommands[0],
  };
}

/** Returns the answers to offer beside one from `lesson`, such as a definition from its glossary. */
export const selectOtherAnswers = (
  answers: readonly LessonSearchAnswer[],
  lesson: Lesson | undefined,
): LessonSearchAnswer[] =>
  answers.filter(({ passage }) => passage.lesson !== lesson).slice(0, MAX_ANSWERS - 1);
