/** Answers a request with a button, so that nothing starts because of a misread message. */

import { PUZZLE_LEVELS } from '@quorum/judge/puzzle-play';
import { resolveRunRequest } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import { createCommandButton, createSubcommandButton } from '../../../../bot/command-buttons.ts';
import {
  canOpenInBrowser,
  createBookInterviewButton,
  createStartInterviewButton,
  crossFeatureActions,
  SET_UP_PLAN_BUTTON,
} from '../../../../bot/links.ts';
import { type Button, buttons, type Reply, reply, text } from '../../../../chat/index.ts';
import { getOverviewLessonId } from '../../../../content/lessons/curriculum.ts';
import type { Problem } from '../../../../content/problems/index.ts';
import { resolveScenario, suggestStories } from '../../../../content/scenario-resolver.ts';
import { listExerciseMetadata } from '../../../../grader/library.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { buildPuzzleReply } from '../../../puzzles/index.ts';
import { ALL_SIMULATIONS_BUTTON, offerSimulations, simulateAndShowRun } from '../../../run-view/index.ts';
import { findSeasonSpan } from '../../../season/index.ts';
import { learnActions } from '../../actions.ts';
import { getCurriculum, getGlossary, getLessonSearch, type Lesson } from '../../course.ts';
import { buildLessonQuizActionId } from '../../progress.ts';
import { findNamedProblem, type LearnerRequest } from '../../requests.ts';
import type { CourseContext } from '../../services.ts';

const { daily, exercise, judge, mock, plan, quiz } = crossFeatureActions;

export async function offerAction(request: LearnerRequest, context: CourseContext): Promise<Reply> {
  switch (request.kind) {
    case 'plan':
      return offerPlan(request.daysUntilInterview);
    case 'behavioral':
      return offer(
        'In a behavioral round, I ask for stories about Amazon’s Leadership Principles and follow up as an interviewer would. To keep your stories private, ask me in a direct message.',
        createStartInterviewButton(mock.behavioral.id(), 'Start now', context.channelRef),
      );
    case 'feature':
      return offerFeature(request.command, context);
    case 'web-app':
      return offerWebApp(context);
    case 'design':
      return offerProblem(request.problem, context);
    case 'mock':
      return offerMockInterview(request.subject, context);
    // Opening a puzzle is private and commits the learner to nothing, so it needs no button.
    case 'puzzle':
      return buildPuzzleReply(
        { level: PUZZLE_LEVELS.find((level) => request.subject.includes(level)) },
        context,
      );
    case 'daily':
      return offer(
        'Only you will see your answer.',
        createSubcommandButton('/daily now', 'Today’s question'),
      );
    case 'leaderboard': {
      const { season } = await context.store.seasons.getGroup(getWorkspaceScope(context.channelRef));
      const isSeason = season && findSeasonSpan(season) && request.subject !== 'week';
      return runCommand('leaderboard', { period: isSeason ? 'season' : 'week' }, context);
    }
    case 'season':
      return runCommand('season', {}, context);
    case 'quiz':
      return offerQuiz(request.subject, context);
    case 'simulation':
      return offerSimulation(request.subject, context);
    case 'exercise':
      return offerExercise(request.subject, context);
  }
}

/** These commands only show something, so they need no button. At run time, a context has every feature's services. */
async function runCommand(
  name: 'leaderboard' | 'season',
  options: object,
  context: CourseContext,
): Promise<Reply> {
  const { input, policy, run } = context.commands.find((command) => command.name === name) ?? {};
  if (!input || !policy || !run) return offerFeature(name, context);
  const args = [input.parse(options), context] as [never, never];
  await policy.check(...args);
  return run(...args);
}

const offer = (message: string, first: Button, ...others: Button[]): Reply =>
  reply(text(message), buttons({ ...first, style: 'primary' }, ...others));

/** Returns an opening sentence if the learner named a subject, for a reply that offers something else. */
const admitNoMatch = (subject: string, activity: string): string =>
  subject === '' ? '' : `I don’t have ${activity} on that subject. `;

const offerPlan = (daysUntilInterview: number | undefined): Reply =>
  offer(
    `${daysUntilInterview === undefined ? 'Start with a study plan.' : `You have ${formatCountWithNoun(daysUntilInterview, 'day')}, so let’s make a study plan.`} Set your date, target level and hours per week, and I’ll schedule lessons, designs and mock interviews.`,
    { ...SET_UP_PLAN_BUTTON, action: plan.setup.id({ daysUntilInterview }) },
    { action: plan.today.id(), label: 'Today’s plan' },
  );

function offerWebApp(context: CourseContext): Reply {
  if (canOpenInBrowser(context))
    return offer(
      'I can send you a private link that signs you in to the web app.',
      createSubcommandButton('/settings browser', 'Open in browser'),
    );
  return reply(
    text(
      context.user.platform === 'page'
        ? 'You’re already in the web app. Its other pages are at the top.'
        : 'I can’t send you a sign-in link here, so ask the person who runs Quorum for the web app’s address. Once you’re in, **Link account** in `/settings` connects it to this account.',
    ),
  );
}

const offerProblem = ({ id: problemId, title }: Problem, { channelRef }: CourseContext): Reply =>
  offer(
    `**${title}** is one of my interview problems. You can read the model answer, submit a design to the judge, or try it in a mock interview.`,
    { action: mock.section.id({ problemId }), label: 'Model answer' },
    { action: judge.brief.id({ problemId }), label: 'Submit a design' },
    {
      ...createStartInterviewButton(mock.solo.id({ problemId }), 'Mock interview', channelRef),
      style: undefined,
    },
  );

function offerMockInterview(subject: string, { channelRef }: CourseContext): Reply {
  const problem = findNamedProblem(subject);
  const introduction = problem
    ? `I can interview you on **${problem.title}**.`
    : `${admitNoMatch(subject, 'a problem')}I can pick a system design problem and interview you, or you can choose one from \`/mock problems\`.`;
  return offer(
    `${introduction} You’ll get a debrief at the end.`,
    createStartInterviewButton(mock.solo.id({ problemId: problem?.id }), 'Start now', channelRef),
    createBookInterviewButton({ problemId: problem?.id }, channelRef),
  );
}

async function offerQuiz(subject: string, context: CourseContext): Promise<Reply> {
  const lesson = await findLesson(subject, context);
  if (!lesson)
    return offer(`${admitNoMatch(subject, 'a quiz')}I can quiz you on a mix of topics.`, {
      action: quiz.start.id(),
      label: 'Start the quiz',
    });
  return offer(`Here’s a short quiz on **${lesson.scenario ? lesson.title : lesson.topic.title}**.`, {
    action:
      lesson.scenario || lesson.isFundamental
        ? buildLessonQuizActionId(lesson)
        : learnActions.quiz.id({ topicId: lesson.topic.id }),
    label: 'Start the quiz',
  });
}

/** A run commits the learner to nothing, so one plain match needs no button, unless its settings need another preset. */
async function offerSimulation(subject: string, context: CourseContext): Promise<Reply> {
  if (subject === '') return offer('You can choose a simulation from the catalog.', ALL_SIMULATIONS_BUTTON);
  const certain = resolveScenario(subject, context.scenarios);
  if (!certain) return offerSimulations(suggestStories(subject, context.scenarios));
  const { runConfig, presetNotice } = resolveRunRequest(certain.scenario, certain);
  return presetNotice ? offerSimulations([certain]) : simulateAndShowRun(runConfig, context);
}

function offerFeature(name: string, { commands }: CourseContext): Reply {
  const command = commands.find((one) => one.name === name);
  if (!command || name === 'help')
    return offer(
      'I’m a bot that helps you prepare for system design interviews.',
      createCommandButton('/help', 'See what I can do'),
    );
  const message = `Use \`/${name}\`: ${command.summary}`;
  if (name === 'setup')
    return offer(
      message,
      { action: daily.start.id(), label: 'Set up' },
      createCommandButton('/setup schedules', 'Manage schedules'),
    );
  const helpButton = createCommandButton(`/help ${name}`, 'How it works');
  return command.readOnly
    ? offer(message, createCommandButton(`/${name}`, 'Open'), helpButton)
    : offer(message, helpButton);
}

async function offerExercise(subject: string, context: CourseContext): Promise<Reply> {
  const lesson = await findLesson(subject, context);
  const exercises = listExerciseMetadata();
  const match =
    exercises.find(({ id }) => subject.replaceAll(' ', '-').includes(id)) ??
    exercises.find((one) => lesson && getCurriculum(context).get(one.lesson) === lesson);
  const catalogButton = createCommandButton('/exercise', 'All exercises');
  if (!match)
    return offer(
      `${admitNoMatch(subject, 'an exercise')}You can choose a coding exercise from the list.`,
      catalogButton,
    );
  return offer(
    `Try **${match.title}**. I’ll test your code against failures.`,
    { action: exercise.open.id({ exerciseId: match.id }), label: 'Open the exercise' },
    catalogButton,
  );
}

async function findLesson(subject: string, context: CourseContext): Promise<Lesson | undefined> {
  if (subject === '') return undefined;
  const course = getCurriculum(context);
  const id = subject.replaceAll(' ', '-');
  const lesson =
    course.get(id) ??
    course.get(getOverviewLessonId(id)) ??
    getGlossary(context).findEntry(subject)?.location?.lesson;
  if (lesson) return lesson;
  const [best] = (await (await getLessonSearch(context)).ask(subject, { model: context.embeddings })).answers;
  return best?.lesson;
}
