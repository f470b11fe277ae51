/** Carries out a request that commits the learner to nothing, and answers any other with a button. */

import { PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import { resolveRunRequest } from '@quorum/sim';
import type { Reply } from '../../../chat/index.ts';
import { resolveScenario, suggestStories } from '../../../content/scenario-resolver.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { resumePuzzleInChat } from '../../puzzles/index.ts';
import { offerSimulations, saveAndShowRun } from '../../run-view/index.ts';
import { findSeasonSpan } from '../../season/index.ts';
import type { LearnerRequest } from '../rules/requests.ts';
import type { CourseContext } from '../services.ts';
import {
  admitDoubt,
  offerAnswerButtons,
  offerBehavioralRound,
  offerExercise,
  offerFeature,
  offerMockInterview,
  offerPlan,
  offerProblem,
  offerQuiz,
  offerSimulationCatalog,
  offerTodaysQuestion,
  offerWebApp,
  offerWhiteboard,
} from '../views/offers.ts';

export async function handleRequest(request: LearnerRequest, context: CourseContext): Promise<Reply> {
  switch (request.kind) {
    case 'plan':
      return offerPlan(request.daysUntilInterview);
    case 'start': {
      const season = await loadSeason(context);
      return season && !season.isStopped ? runCommand('help', {}, context) : offerPlan(undefined);
    }
    case 'answer':
      return offerAnswerButtons();
    case 'behavioral':
      return offerBehavioralRound(context);
    case 'feature':
      return offerFeature(request, context) ?? runCommand('help', {}, context);
    case 'web-app':
      return offerWebApp(context);
    case 'whiteboard':
      return offerWhiteboard(context);
    case 'design':
      return offerProblem(request.problem, context);
    case 'mock':
      return offerMockInterview(request.subject, context);
    // Opening a puzzle is private and commits the learner to nothing, so it needs no button.
    case 'puzzle':
      return resumePuzzleInChat(
        { level: PUZZLE_LEVELS.find((level) => request.subject.includes(level)) },
        context,
      );
    case 'daily':
      return offerTodaysQuestion();
    case 'leaderboard': {
      const season = await loadSeason(context);
      const isSeason = season && findSeasonSpan(season) && request.subject !== 'week';
      return runCommand('leaderboard', { period: isSeason ? 'season' : 'week' }, context);
    }
    case 'season':
      return runCommand('season', {}, context);
    case 'quiz':
      return offerQuiz(request.subject, context);
    case 'simulation':
      return runOrOfferSimulation(request.subject, context);
    case 'exercise':
      return offerExercise(request.subject, context);
  }
}

const loadSeason = async ({ store, channelRef }: CourseContext) =>
  (await store.seasons.getGroup(getWorkspaceScope(channelRef))).season;

/** These commands only show something, so they need no button. At run time, a context has every feature's services. */
async function runCommand(
  name: 'help' | 'leaderboard' | 'season',
  options: object,
  context: CourseContext,
): Promise<Reply> {
  const { input, policy, run } = context.commands.find((command) => command.name === name) ?? {};
  if (!input || !policy || !run) return admitDoubt();
  const args = [input.parse(options), context] as [never, never];
  await policy.check(...args);
  return run(...args);
}

/** A run commits the learner to nothing, so one plain match needs no button, unless its settings need another preset. */
async function runOrOfferSimulation(subject: string, context: CourseContext): Promise<Reply> {
  if (subject === '') return offerSimulationCatalog();
  const certain = resolveScenario(subject, context.scenarios);
  if (!certain) return offerSimulations(suggestStories(subject, context.scenarios));
  const { runConfig, presetNotice } = resolveRunRequest(certain.scenario, certain);
  return presetNotice ? offerSimulations([certain]) : saveAndShowRun(runConfig, context);
}
