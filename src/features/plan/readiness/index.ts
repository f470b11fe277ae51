/**
 * Measures readiness in four areas, each from its own evidence and against the learner's target level. `/progress`,
 * its MCP tool and the dashboard all show this one result. The areas are never added up, because being strong in one
 * doesn't make up for another in an interview.
 */
import { isCompletedInterview, LEVEL_NAMES } from '../../interview/index.ts';
import { listDeepDiveAssessments, type ReadinessSource } from '../../practice/index.ts';
import { DEFAULT_GOAL } from '../goal.ts';
import type { PlanSources } from '../services.ts';
import { profileBugs } from './bugs.ts';
import { chooseNextDesign, measureDesign, measureInterviewing, measureStories } from './interview-skills.ts';
import { loadExamEvidence, measureKnowledge } from './knowledge.ts';
import { loadSolveHistory } from './solves.ts';

/** The most rows that are read from each history. */
const HISTORY_LENGTHS = { answers: 5000, interviews: 200 };

export const createReadinessSource = (sources: PlanSources & { now(): number }): ReadinessSource => ({
  profileBugs: ({ id }) => profileBugs(id, sources),
  loadSolves: ({ id, preferences }) =>
    loadSolveHistory(id, preferences?.goal?.level ?? DEFAULT_GOAL.level, sources),
  async measure(learner, recallByQuestion) {
    const { id, preferences } = learner;
    const { store } = sources;
    const level = preferences?.goal?.level ?? DEFAULT_GOAL.level;
    const [answers, passedExercises, designProgress, interviews, rounds] = await Promise.all([
      store.answers.listByLearner(id, HISTORY_LENGTHS.answers),
      store.exerciseAttempts.listPassed(id),
      store.designSubmissions.listProgress(id),
      store.interviews.listByLearner(id, HISTORY_LENGTHS.interviews),
      store.behavioralRounds.listByLearner(id, HISTORY_LENGTHS.interviews),
    ]);
    const examAnswers = await loadExamEvidence(learner, sources, sources.now());
    const nextDesign = await chooseNextDesign(level, designProgress);
    const completedLevels = interviews.filter(isCompletedInterview).map(({ state }) => state.level);
    const seenIds = [
      ...interviews.map(({ state }) => state.problem),
      ...designProgress.map(({ problem }) => problem),
      ...(nextDesign ? [nextDesign.id] : []),
    ];
    return {
      target: preferences?.goal ? LEVEL_NAMES[level] : `${LEVEL_NAMES[level]} (the default level)`,
      areas: [
        measureKnowledge(level, { answers, examAnswers, passedExercises, recallByQuestion }, sources),
        measureDesign(level, designProgress, nextDesign),
        measureInterviewing(level, completedLevels, listDeepDiveAssessments(answers), seenIds),
        measureStories(
          level,
          rounds.map(({ state }) => state),
        ),
      ],
      caveat:
        'These figures measure your practice against Quorum’s own targets. They are not a prediction of passing.',
    };
  },
});
