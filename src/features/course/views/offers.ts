/** Answers a request with a button, so that nothing starts because of a misread message. */

import { formatCountWithNoun } from '@quorum/util';
import { createCommandButton, createSubcommandButton } from '../../../bot/command-buttons.ts';
import {
  canOpenInBrowser,
  createBookInterviewButton,
  createInterviewEachOtherButton,
  createStartInterviewButton,
  crossFeatureActions,
  ROUTINE_BUTTON,
  SET_UP_PLAN_BUTTON,
  TODAYS_QUESTION_BUTTON,
} from '../../../bot/links.ts';
import { type Button, buttons, type ChannelRef, type Reply, reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { Problem } from '../../../content/problems/index.ts';
import { ALL_SIMULATIONS_BUTTON } from '../../run-view/index.ts';
import { learnActions } from '../actions.ts';
import { findNamedProblem, type LearnerRequest } from '../rules/requests.ts';
import type { CourseViewContext } from '../services.ts';

const { daily, exercise, judge, mock, plan, quiz } = crossFeatureActions;

const offer = (message: string, first: Button, ...others: Button[]): Reply =>
  reply(text(message), buttons({ ...first, style: 'primary' }, ...others));

/** Says in one line that a message wasn't understood. A guess stays behind a button, so that nobody has to read it. */
export const admitDoubt = (...guesses: Button[]): Reply =>
  reply(text('I’m not sure what you mean.'), buttons(ROUTINE_BUTTON, ...guesses));

/** Returns an opening sentence if the learner named a subject, for a reply that offers something else. */
const admitNoMatch = (subject: string, activity: string): string =>
  subject === '' ? '' : `I don’t have ${activity} on that subject. `;

export const offerPlan = (daysUntilInterview: number | undefined): Reply =>
  offer(
    `${daysUntilInterview === undefined ? 'Start with a study plan.' : `You have ${formatCountWithNoun(daysUntilInterview, 'day')}, so let’s make a study plan.`} Set your date, target level and hours per week, and I’ll schedule lessons, designs and mock interviews.`,
    { ...SET_UP_PLAN_BUTTON, action: plan.setup.id({ daysUntilInterview }) },
    { action: plan.today.id(), label: 'Today’s plan' },
  );

export const offerAnswerButtons = (): Reply =>
  offer(
    'To answer, press one of the question’s buttons. Only you will see the result.',
    TODAYS_QUESTION_BUTTON,
  );

export const offerTodaysQuestion = (): Reply =>
  offer('Only you will see your answer.', TODAYS_QUESTION_BUTTON);

export const offerSimulationCatalog = (): Reply =>
  offer('You can choose a simulation from the catalog.', ALL_SIMULATIONS_BUTTON);

export const offerBehavioralRound = ({ channelRef }: CourseViewContext): Reply =>
  offer(
    'In a behavioral round, I ask for stories about Amazon’s Leadership Principles and follow up as an interviewer would. To keep your stories private, ask me in a direct message.',
    createStartInterviewButton(mock.behavioral.id(), 'Start now', channelRef),
  );

const WAYS_TO_DRAW =
  'share your screen on a call, or post an Excalidraw, draw.io or Mermaid file in the interview’s thread';

export function offerWhiteboard(context: CourseViewContext): Reply {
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

export function offerWebApp(context: CourseViewContext): Reply {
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

export const offerProblem = ({ id: problemId, title }: Problem, { channelRef }: CourseViewContext): Reply =>
  offer(
    `**${title}** is one of my interview problems. You can read the model answer, submit a design to the judge, or try it in a mock interview.`,
    { action: mock.section.id({ problemId }), label: 'Model answer' },
    { action: judge.brief.id({ problemId }), label: 'Submit a design' },
    {
      ...createStartInterviewButton(mock.solo.id({ problemId }), 'Mock interview', channelRef),
      style: undefined,
    },
  );

export function offerMockInterview(subject: string, { channelRef }: CourseViewContext): Reply {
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

export async function offerQuiz(words: string, { subjects }: CourseViewContext): Promise<Reply> {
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

/** Returns `undefined` if `/help` is the best answer. */
export function offerFeature(
  { command: name, isImplied }: Extract<LearnerRequest, { kind: 'feature' }>,
  { commands, channelRef, user }: CourseViewContext,
): Reply | undefined {
  const command = commands.find((one) => one.name === name);
  if (!command) return admitDoubt();
  const helpButton = createCommandButton(
    `/help ${name}`,
    `About ${PLATFORM_TRAITS[channelRef.platform].formatCommand(`/${name}`)}`,
  );
  if (name === 'mock') return offerPartner(helpButton, channelRef, isImplied);
  if (isImplied && name === 'help') return admitDoubt();
  // A member who asks about the group or its posts wants to take part, and can't set anything up.
  if (isImplied && name === 'setup' && !user.isManager) return undefined;
  if (isImplied)
    return reply(
      text(`I’m not sure, but \`/${name}\` may help: ${command.summary}`),
      buttons(ROUTINE_BUTTON, helpButton),
    );
  if (name === 'help') return undefined;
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
  const cardButton = createInterviewEachOtherButton();
  if (isImplied) return admitDoubt(cardButton, helpButton);
  return offer(
    'For a mock interview, post a card that another member can join, and agree on a time in its thread. I can also interview you myself.',
    cardButton,
    { ...soloButton, style: undefined },
    helpButton,
  );
}

export async function offerExercise(subject: string, { subjects }: CourseViewContext): Promise<Reply> {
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
