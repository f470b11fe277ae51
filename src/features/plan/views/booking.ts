/** Offers to start the plan's interviews, or to book them on a lobby's card. */

import {
  createBookInterviewButton,
  createStartInterviewButton,
  crossFeatureActions,
  SET_UP_PLAN_BUTTON,
} from '../../../bot/links.ts';
import { buttons, footnote, formatTimeTag, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { getUnitRound, listUnits } from '../../../content/syllabus.ts';
import { formatDay } from '../../../lib/time/format.ts';
import { AMAZON_ROUND, getTargetLevel, MY_STORIES_BUTTON } from '../../interview/index.ts';
import type { StudyPlan } from '../rules/plan.ts';
import type { StudyTask } from '../rules/task.ts';
import { MOCK_MINUTES } from '../rules/tasks/problems.ts';
import type { PlanViewContext } from '../services.ts';
import { findNextMock } from './plan.ts';

export const buildBehavioralIntro = ({ learner, channelRef }: PlanViewContext): MessageBlock[] => [
  heading('Behavioral round'),
  text(
    `I’ll ask for stories about Amazon’s Leadership Principles and follow up as an interviewer would.${channelRef.isDirect ? '' : ' To keep your stories private, open `/plan` in a direct message and start there.'}`,
  ),
  buttons(
    createStartInterviewButton(
      crossFeatureActions.mock.behavioral.id({ level: getTargetLevel(learner) }),
      'Start now',
      channelRef,
    ),
    MY_STORIES_BUTTON,
  ),
];

type MockChoice = Partial<Pick<StudyTask, 'id' | 'isAmazonRound'>>;

const describeLength = ({ isAmazonRound }: MockChoice = {}) =>
  `The interview takes ${isAmazonRound ? AMAZON_ROUND.minutes : MOCK_MINUTES} minutes and ends with a debrief.`;

const buildStartActionId = (level: number, { id, isAmazonRound }: MockChoice = {}) =>
  crossFeatureActions.mock[isAmazonRound ? 'amazon' : 'solo'].id({ problemId: id || undefined, level });

/** Offers the mock interview on this problem, or else the plan's next one. */
export function buildMockBlocks(
  plan: StudyPlan | undefined,
  problemId: string | undefined,
  context: PlanViewContext,
): MessageBlock[] {
  if (plan && (!problemId || findNextMock(plan, problemId)))
    return buildMockOptions(plan, problemId, context);
  // Without a plan there is no day to book, so the interview can only start now.
  const round = getUnitRound(listUnits().find(({ secondProblem }) => secondProblem === problemId));
  const mock = { id: problemId, isAmazonRound: round === 'amazon' };
  const action = buildStartActionId(getTargetLevel(context.learner), mock);
  return [
    heading('Mock interview'),
    text(describeLength(mock)),
    buttons(createStartInterviewButton(action, 'Start now', context.channelRef), SET_UP_PLAN_BUTTON),
  ];
}

function buildMockOptions(
  plan: StudyPlan,
  requestedId: string | undefined,
  { channelRef }: PlanViewContext,
): MessageBlock[] {
  const mock = findNextMock(plan, requestedId);
  const { level } = plan.goal;
  const booking = {
    problemId: mock?.id || undefined,
    level,
    round: mock?.isAmazonRound ? ('amazon' as const) : undefined,
  };
  const canBook =
    mock?.bookedAt === undefined &&
    !channelRef.isBotAbsent &&
    !PLATFORM_TRAITS[channelRef.platform].isSingleUser;
  const timing =
    mock?.bookedAt === undefined
      ? `Start now${canBook ? ', or book a time' : ''}${mock ? `. Your plan has it on ${formatDay(mock.day)}` : ''}.`
      : `It’s booked for ${formatTimeTag(mock.bookedAt)}. Use its card to start, move or cancel that one.`;
  return [
    heading(mock?.title ?? 'Mock interview'),
    text(`${describeLength(mock)} ${timing}`),
    buttons(
      createStartInterviewButton(buildStartActionId(level, mock), 'Start now', channelRef),
      ...(canBook ? [createBookInterviewButton(booking, channelRef)] : []),
    ),
    ...(channelRef.isDirect || channelRef.isBotAbsent
      ? [footnote('To practice with other people, open `/plan` in a shared channel.')]
      : []),
  ];
}
