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
  ROUTINE_BUTTON,
  SET_UP_PLAN_BUTTON,
  TODAYS_QUESTION_BUTTON,
} from '../../../../bot/links.ts';
import { type Button, buttons, type ChannelRef, type Reply, reply, text } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import type { Problem } from '../../../../content/problems/index.ts';
import { resolveScenario, suggestStories } from '../../../../content/scenario-resolver.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import { resumePuzzleInChat } from '../../../puzzles/index.ts';
import { ALL_SIMULATIONS_BUTTON, offerSimulations, saveAndShowRun } from '../../../run-view/index.ts';
import { findSeasonSpan } from '../../../season/index.ts';
import { learnActions } from '../../actions.ts';
import { findNamedProblem, type LearnerRequest } from '../../requests.ts';
import type { CourseContext } from '../../services.ts';

const { daily, exercise, judge, mock, plan, quiz } = crossFeatureActions;

export async function offerAction(request: LearnerRequest, context: CourseContext): Promise<Reply> {
  switch (request.kind) {
    case 'plan':
      return offerPlan(request.daysUntilInterview);
    case 'start': {
      const season = await loadSeason(context);
      return season && !season.isStopped ? runCommand('help', {}, context) : offerPlan(undefined);
    }
    case 'answer':
      return offer(
        'To answer, press one of the question’s buttons. Only you will see the result.',
        TODAYS_QUESTION_BUTTON,
      );
    case 'behavioral':
      return offer(
        'In a behavioral round, I ask for stories about Amazon’s Leadership Principles and follow up as an interviewer would. To keep your stories private, ask me in a direct message.',
        createStartInterviewButton(mock.behavioral.id(), 'Start now', context.channelRef),
      );
    case 'feature':
      return offerFeature(request, context);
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
      return offer('Only you will see your answer.', TODAYS_QUESTION_BUTTON);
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
      return offerSimulation(request.subject, context);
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

const offer = (message: string, first: Button, ...others: Button[]): Reply =>
  reply(text(message), buttons({ ...first, style: 'primary' }, ...others));

/** Says in one line that a message wasn't understood. A guess stays behind a button, so that nobody has to read it. */
export const admitDoubt = (...guesses: Button[]): Reply =>
  reply(text('I’m not sure what you mean.'), buttons(ROUTINE_BUTTON, ...guesses));

/** Returns an opening sentence if the learner named a subject, for a reply that offers something else. */
const admitNoMatch = (subject: string, activity: string): string =>
  subject === '' ? '' : `I don’t have ${activity} on that subject. `;

const offerPlan = (daysUntilInterview: number | undefined): Reply =>
  offer(
    `${daysUntilInterview === undefined ? 'Start with a study plan.' : `You have ${formatCountWithNoun(daysUntilInterview, 'day')}, so let’s make a study plan.`} Set your date, target level and hours per week, and I’ll schedule lessons, designs and mock interviews.`,
    { ...SET_UP_PLAN_BUTTON, action: plan.setup.id({ daysUntilInterview }) },
    { action: plan.today.id(), label: 'Today’s plan' },
  );

const WAYS_TO_DRAW =
  'share your screen on a call, or post an Excalidraw, draw.io or Mermaid file in the interview’s thread';

function offerWhiteboard(context: CourseContext): Reply {
  if (context.user.platform === 'page')
    return reply(text('Every design interview has a whiteboard. Open yours from the **Interview** page.'));
  return reply(
    text(
      canOpenInBrowser(context)
        ? `During an interview, press **More** on its card, and then **Open in browser**. You can also ${WAYS_TO_DRAW}.`
        : `This installation doesn’t offer a whiteboard here. To draw, ${WAYS_TO_DRAW}.`,
    ),
  );
}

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
        : `This installation doesn’t offer the web app from here, but questions, lessons, designs and interviews all work in chat. To draw, ${WAYS_TO_DRAW}.`,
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

async function offerQuiz(words: string, { subjects }: CourseContext): Promise<Reply> {
  const [subject] = (await subjects.resolve(words)).candidates;
  if (!subject)
    return offer(`${admitNoMatch(words, 'a quiz')}I can quiz you on a mix of topics.`, {
      action: quiz.start.id(),
      label: 'Start the quiz',
    });
  return offer(`Here’s a short quiz on **${subject.title}**.`, {
    action: learnActions.quiz.id({ topicId: subject.topic.id, lessonId: subject.lesson?.id }),
    label: 'Start the quiz',
  });
}

/** A run commits the learner to nothing, so one plain match needs no button, unless its settings need another preset. */
async function offerSimulation(subject: string, context: CourseContext): Promise<Reply> {
  if (subject === '') return offer('You can choose a simulation from the catalog.', ALL_SIMULATIONS_BUTTON);
  const certain = resolveScenario(subject, context.scenarios);
  if (!certain) return offerSimulations(suggestStories(subject, context.scenarios));
  const { runConfig, presetNotice } = resolveRunRequest(certain.scenario, certain);
  return presetNotice ? offerSimulations([certain]) : saveAndShowRun(runConfig, context);
}

async function offerFeature(
  { command: name, isImplied }: Extract<LearnerRequest, { kind: 'feature' }>,
  context: CourseContext,
): Promise<Reply> {
  const { commands, channelRef, user } = context;
  const command = commands.find((one) => one.name === name);
  if (!command) return admitDoubt();
  const helpButton = createCommandButton(
    `/help ${name}`,
    `About ${PLATFORM_TRAITS[channelRef.platform].formatCommand(`/${name}`)}`,
  );
  if (name === 'mock') return offerPartner(helpButton, channelRef, isImplied);
  if (isImplied && name === 'help') return admitDoubt();
  // A member who asks about the group or its posts wants to take part, and can't set anything up.
  if (isImplied && name === 'setup' && !user.isManager) return runCommand('help', {}, context);
  if (isImplied)
    return reply(
      text(`I’m not sure, but \`/${name}\` may help: ${command.summary}`),
      buttons(ROUTINE_BUTTON, helpButton),
    );
  if (name === 'help') return runCommand(name, {}, context);
  const message = `Use \`/${name}\`: ${command.summary}`;
  if (name === 'setup')
    return offer(
      message,
      { action: daily.start.id(), label: 'Set up' },
      createCommandButton('/setup schedules', 'Manage schedules'),
    );
  return command.readOnly
    ? offer(message, createCommandButton(`/${name}`, 'Open'), helpButton)
    : offer(message, helpButton);
}

function offerPartner(helpButton: Button, channelRef: ChannelRef, isImplied = false): Reply {
  const soloButton = createStartInterviewButton(mock.solo.id(), 'Start now', channelRef);
  if (channelRef.isDirect || channelRef.isBotAbsent)
    return offer(
      'I can give you a mock interview. For a partner, ask me in your group’s channel.',
      soloButton,
      helpButton,
    );
  const cardButton = { action: mock.lobby.id(), label: 'Interview each other' };
  if (isImplied) return admitDoubt(cardButton, helpButton);
  return offer(
    'For a mock interview, post a card that another member can join, and agree on a time in its thread. I can also interview you myself.',
    cardButton,
    { ...soloButton, style: undefined },
    helpButton,
  );
}

async function offerExercise(subject: string, { subjects }: CourseContext): Promise<Reply> {
  const [match] = (await subjects.resolve(subject)).candidates.flatMap(({ exercises }) => exercises);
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
