/** A unit's five questions, the stories that ask its predictions, and the stand-ins that a plan asks while the group's season has yet to post them. */

import { minBy } from 'es-toolkit/array';
import { crossFeatureActions } from '../../../../bot/links.ts';
import type { Question, QuestionBank } from '../../../../content/questions/index.ts';
import { isGradedByCode, listUnits, type SimulationRef, type Unit } from '../../../../content/syllabus.ts';
import { getCurriculum, getLessonQuestions } from '../../../course/index.ts';
import { dailyActions } from '../../../daily/index.ts';
import { listUnitsAhead } from '../../../season/index.ts';
import { planActions } from '../../actions.ts';
import type { StudyHistory } from '../history.ts';
import { planPreferences } from '../preferences.ts';
import { findCompletionTime, type StudyTask } from '../task.ts';

const SIMULATION_MINUTES = 5;

const standInsByBank = new WeakMap<QuestionBank, ReadonlyMap<string, string>>();

/** Maps each unit's question to another of about its level on the same lesson, or on its topic if the lesson has run out. */
function getStandIns(history: StudyHistory): ReadonlyMap<string, string> {
  const { bank } = history.learning;
  const cached = standInsByBank.get(bank);
  if (cached) return cached;
  const questions = listUnits().flatMap((unit) => unit.questions);
  const usedIds = new Set(questions.map(({ id }) => id));
  const standIns = new Map<string, string>();
  for (const { id, section = bank.get(id)?.section } of questions) {
    const lesson = section && getCurriculum(history).get(section.lessonId);
    const choose = (candidates: readonly Question[] = []) =>
      minBy(
        candidates.filter((one) => isGradedByCode(one) && !usedIds.has(one.id)),
        ({ level }) => Math.abs(level - (bank.get(id)?.level ?? 0)),
      );
    const standIn =
      choose(getLessonQuestions(history).get(lesson)) ?? choose(bank.filter({ topic: lesson?.topic.id }));
    if (!standIn) continue;
    usedIds.add(standIn.id);
    standIns.set(id, standIn.id);
  }
  standInsByBank.set(bank, standIns);
  return standIns;
}

/** A question that the learner has hidden is never asked, so it must not hold the unit back. */
const findAnswerTime = (id: string, { firstAnswers, hiddenQuestionIds }: StudyHistory): number | undefined =>
  firstAnswers.get(id)?.at ?? (hiddenQuestionIds.has(id) ? 0 : undefined);

/** Lists the current and coming units of the learner's season, unless it is stopped. */
export const listSeasonWeeks = ({ exposure: { season }, now }: StudyHistory) =>
  season && !season.isStopped ? listUnitsAhead(season, now) : [];

/** Returns the question of the season's latest post, which is reserved for as long as it is played in the channel. */
export function findPostedQuestionId(history: StudyHistory): string | undefined {
  const { season } = history.exposure;
  const [week] = listSeasonWeeks(history);
  return week && season?.unitId === week.unit.id && season.postCount > 0 && !season.isAutoPaused
    ? week.unit.questions[week.releasedCount]?.id
    : undefined;
}

/** Answering a story's prediction completes its task. `isWaiting` means that the season reserves that, and no open post asks it. */
export function trackSimulation(story: SimulationRef, unit: Unit, history: StudyHistory) {
  const { scenarioId, preset } = story;
  const isFirst = scenarioId === unit.simulation.scenarioId && preset === unit.simulation.preset;
  const id = history.learning.bank.getPrediction(story)?.id ?? '';
  const earlier = planPreferences.of(history.learner).earlierWork?.[unit.id];
  const completedAt = (isFirst ? earlier?.viewedAt : earlier?.secondViewedAt) ?? findAnswerTime(id, history);
  const isReserved = completedAt === undefined && history.exposure.reservedQuestionIds.has(id);
  const post = isReserved && id === findPostedQuestionId(history) ? history.predictionPost : undefined;
  const isOpen = post !== undefined && (post.closesAt ?? 0) > history.now;
  const task: StudyTask = {
    kind: 'simulation',
    id: isFirst ? unit.id : `${unit.id}_2`,
    title: `Simulation: ${getCurriculum(history).get(scenarioId)?.title ?? scenarioId}`,
    durationMinutes: SIMULATION_MINUTES,
    completedAt,
    ...(isOpen
      ? {
          note: 'Its prediction is your group’s question today.',
          actionId: dailyActions.mine.id({ postId: post.id }),
          path: '/',
        }
      : {
          actionId: crossFeatureActions.simulate.watch.id(story),
          path: `/simulate/${scenarioId}?preset=${preset}`,
        }),
  };
  return { task, isWaiting: isReserved && !isOpen, isPosted: post !== undefined };
}

export function trackQuestions({ id: unitId, title, questions }: Unit, history: StudyHistory) {
  const { firstAnswers, exposure, learner } = history;
  const findTime = (id = '') => findAnswerTime(id, history);
  const earlier = planPreferences.of(learner).earlierWork?.[unitId];
  const findStandIn = (id: string) => exposure.season && getStandIns(history).get(id);
  const ids = questions.map(({ id }) => id);
  const openIds = ids.filter((id) => findTime(id) === undefined);
  const waitingIds = openIds.filter((id) => exposure.reservedQuestionIds.has(id));
  const earlierTimes = Array<number>(earlier?.questionCount ?? 0).fill(0);
  const createTask = (times: readonly (number | undefined)[]): StudyTask => ({
    kind: 'quiz',
    id: unitId,
    title: `Questions: ${title}`,
    // A question takes about a minute.
    durationMinutes: times.filter((at) => at === undefined).length || ids.length,
    wholeMinutes: ids.length,
    actionId: planActions.unit.id({ unitId }),
    path: `/quiz?unit=${unitId}`,
    completedAt: findCompletionTime([...earlierTimes, ...times], ids.length),
  });
  return {
    markTask: createTask(ids.map(findTime)),
    /** Stand-ins complete the plan's task, but earn no mark. */
    planTask: createTask(
      ids.map((id) => earlier?.quizzedAt ?? findCompletionTime([findTime(id), findTime(findStandIn(id))], 1)),
    ),
    answeredCount: Math.min(ids.length, ids.length - openIds.length + earlierTimes.length),
    rightCount: ids.filter((id) => firstAnswers.get(id)?.score === 1).length,
    waitingIds,
    playableIds: openIds.filter((id) => !waitingIds.includes(id)),
    standInIds: waitingIds.flatMap((id) => findStandIn(id) ?? []).filter((id) => findTime(id) === undefined),
  };
}
