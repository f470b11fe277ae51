/** Chooses what a schedule posts. The choice is seeded, so the same date always gives the same result. */

import { createRandomStream } from '@quorum/sim';
import { clamp, maxBy, minBy } from 'es-toolkit';
import { loadInterviewWeights } from '../../../content/interview-weights.ts';
import { findPuzzle, listPuzzles } from '../../../content/puzzles.ts';
import { getQuestionKindHandler, type Question } from '../../../content/questions/index.ts';
import { findUnit, listUnits } from '../../../content/syllabus.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { PUZZLE_DIFFICULTIES } from '../../puzzles/index.ts';
import { findSeasonSpan, loadExposure, PUZZLE_SLOT, planSeasonPost } from '../../season/index.ts';
import type { NewDailyPost } from '../rules/post.ts';
import { type QuestionCandidate, rankQuestionsLeastUsedFirst } from '../rules/rotation.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import { getQuestionLevelForDay } from '../rules/timing.ts';
import type { DailyViewServices, DailyViewStore } from '../services.ts';

/** A written answer gets no verdict from code, so a channel is asked for one only if it has fewer other questions than this. */
const MIN_GRADABLE_QUESTIONS = 14;

/**
 * Picks the day's question. A learner without a season gets their unit's next one, if the schedule's options allow it.
 * Otherwise, it is generated from a new run on some dates and comes from the bank on others.
 *
 * @param personal The owner of a personal schedule, and the open questions of their unit.
 */
export async function pickQuestion(
  schedule: DailySchedule,
  day: string,
  services: DailyViewServices,
  personal?: { readonly learner: Learner; readonly unitQuestions: readonly Question[] },
): Promise<{ instanceId: string; question: Question } | undefined> {
  const { store, learning } = services;
  const { id, isDifficultyRising, generatedPercent, owner } = schedule;
  const isSeason = schedule.content === 'season';
  // A channel keeps its filter for when it leaves the season. It may match nothing, and the season would wait forever.
  const { topic, minLevel, maxLevel } = isSeason ? { topic: undefined, minLevel: 1, maxLevel: 5 } : schedule;
  const suspendedIds = owner === undefined ? undefined : await store.questionReports.listSetAside(owner);
  const exposure = await loadExposure(
    owner === undefined ? { scope: getWorkspaceScope(schedule.channelRef) } : { learner: personal?.learner },
    services,
    services.now(),
  );
  const isEligible = ({ id, level }: QuestionCandidate) =>
    level >= minLevel && level <= maxLevel && !suspendedIds?.has(id) && !exposure.reservedQuestionIds.has(id);
  const seed = `${id} ${day}`;
  const targetLevel = isDifficultyRising ? getQuestionLevelForDay(day, schedule) : undefined;
  const posted = await store.schedules.listQuestionUsage(id);
  const uses = new Map(posted.map((use) => [use.question, use]));
  // Questions that the learner has seen elsewhere count as used.
  for (const question of await exposure.listSeenQuestionIds()) {
    const { count = 0, lastUsedOn = '' } = uses.get(question) ?? {};
    uses.set(question, { question, count: count + 1, lastUsedOn });
  }
  // So do the season's, or another channel would prefer the pair that the group played yesterday.
  if (owner === undefined && exposure.season && findSeasonSpan(exposure.season))
    for (const { id: question } of listUnits().flatMap((unit) => unit.questions))
      if (!uses.has(question)) uses.set(question, { question, count: 1, lastUsedOn: '' });
  if (personal) {
    const open = personal.unitQuestions.filter(
      (one) =>
        isEligible(one) && one.topic === (topic ?? one.topic) && one.level === (targetLevel ?? one.level),
    );
    // A question that was ignored comes back after the rest of its unit.
    const next = minBy(open, (one) => uses.get(one.id)?.count ?? 0);
    if (next) return { instanceId: next.id, question: next };
  }
  const usage = [...uses.values()];
  const rankCandidates = <C extends QuestionCandidate>(
    candidates: readonly C[],
    orderSeed: string,
    getWeight: (candidate: C) => number | undefined,
  ) => rankQuestionsLeastUsedFirst(candidates.filter(isEligible), usage, targetLevel, orderSeed, getWeight);
  const weights = await loadInterviewWeights();
  const questions = rankCandidates(learning.bank.filter({ topic }), seed, (question) =>
    weights.questions.get(question.id),
  );
  // Seeding by the date alone lets channels share a run, rather than simulating a hundred runs in the same
  // minute.
  const generators = rankCandidates(learning.generators.filter({ topic }), day, ({ scenarioId }) =>
    weights.scenarios.get(scenarioId),
  );
  const generateQuestion = async () => {
    for (const generator of generators.slice(0, 3)) {
      // The same date gives the same seeds, so one run and one image serve every channel.
      const instanceId = await learning.generators.createInstanceId(
        generator.id,
        createRandomStream(0, `${generator.id} ${day}`),
      );
      const question = instanceId && (await learning.getQuestion(instanceId));
      if (instanceId && question) return { instanceId, question };
    }
    return undefined;
  };
  const isGeneratedDay = createRandomStream(1, seed)() * 100 < generatedPercent;
  const generated = isGeneratedDay ? await generateQuestion() : undefined;
  if (generated) return generated;
  const gradable = questions.filter((one) => !getQuestionKindHandler(one).manualGrading);
  const ranked = owner === undefined && gradable.length >= MIN_GRADABLE_QUESTIONS ? gradable : questions;
  // Unseen pairs are the best questions, and they alternate with others so that they last.
  const isPair = (questionId = '') => learning.bank.getTwin(questionId) !== undefined;
  const wasPair = isPair(maxBy(posted, ({ lastUsedOn }) => Date.parse(lastUsedOn))?.question);
  const question =
    ranked.find(
      (one) => !uses.has(one.id) && one.level === (targetLevel ?? one.level) && isPair(one.id) !== wasPair,
    ) ?? ranked[0];
  if (question) return { instanceId: question.id, question };
  return generatedPercent > 0 ? generateQuestion() : undefined;
}

/**
 * Returns what the season puts in a schedule's post on a local date, which is nothing outside a season. A post with
 * no question or puzzle gets a mixed question.
 */
export async function loadSeasonContent(
  schedule: DailySchedule,
  day: string,
  { store, learning }: DailyViewServices,
): Promise<Pick<NewDailyPost, 'season' | 'question' | 'puzzle'>> {
  const season = schedule.content === 'season' && (await store.seasons.findBySchedule(schedule.id));
  if (!season) return {};
  const post = planSeasonPost(season, day);
  const unit = findUnit(post.unitId);
  if (unit && post.slot === PUZZLE_SLOT) return { season: post, puzzle: findPuzzle(unit.puzzle)?.id };
  const original = unit?.questions[post.slot]?.id;
  const twin = original && post.usesTwins ? learning.bank.getTwin(original) : undefined;
  return { season: post, question: twin?.id ?? original };
}

/** Picks a channel's puzzle, or returns `undefined` if it is a question's turn. */
export async function pickPuzzle(
  schedule: DailySchedule,
  day: string,
  { dailyPosts }: DailyViewStore,
): Promise<string | undefined> {
  const { id, content = 'questions', minLevel, maxLevel, isDifficultyRising, channelRef } = schedule;
  if (content === 'questions' || content === 'season') return undefined;
  if (content === 'alternate' && (await dailyPosts.findPrevious(id, day))?.puzzle) return undefined;
  const { easy, hard } = PUZZLE_DIFFICULTIES;
  return rankQuestionsLeastUsedFirst(
    listPuzzles()
      .map((puzzle) => ({ id: puzzle.id, level: PUZZLE_DIFFICULTIES[puzzle.level] }))
      .filter(({ level }) => level >= clamp(minLevel, easy, hard) && level <= clamp(maxLevel, easy, hard)),
    // Another channel's closed post offers a puzzle's answer too.
    await dailyPosts.listPuzzleUsage(channelRef),
    isDifficultyRising ? getQuestionLevelForDay(day, schedule) : undefined,
    `${id} ${day}`,
  )[0]?.id;
}
