/** Shows in private what the card of a pair or panel interview keeps behind its buttons. */

import { uniqBy } from 'es-toolkit';
import { splitActionId } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, crossFeatureActions } from '../../../bot/links.ts';
import {
  buttons,
  code,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { buildVerdictBlocks, ORIGIN_LABELS } from '../../design/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { describePeople, listJoinButtons, listTeamControls, loadTeamInterview } from '../card/design-card.ts';
import { isInterviewOver } from '../rules/design.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findOwnParticipant, requireInterviewProblem } from '../store/rounds.ts';
import {
  buildAgendaSelect,
  buildInterviewRatingPrompt,
  createButtonFactory,
  createFeedbackButton,
  createResizeButtons,
  formatInterviewTimeLeft,
} from '../views/design.ts';
import { findLatestSubmission, isVerdictHeld } from '../whiteboard/submission.ts';
import { cacheFeedbackForms } from './feedback.ts';

/** The actions that each person is offered. Their policies still decide who may use them. */
const OFFERED_ACTIONS = {
  candidate: (name) => !['join', 'guide', 'feedback', 'leave'].includes(name),
  interviewer: (name) => !['join', 'answer', 'draw', 'card', 'alone'].includes(name),
  observer: (name) =>
    ['guide', 'brief', 'whiteboard', 'verdict', 'leave', 'reference', 'transcript', 'again'].includes(name),
  onlooker: (name) => ['join', 'brief', 'whiteboard', 'verdict', 'reference', 'again'].includes(name),
} satisfies Record<string, (name: string) => boolean>;

/** Builds the status of a team's interview, with every control that the requester can use. */
export async function offerTeamControls(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { id, state } = record;
  const team = await loadTeamInterview(record, requireInterviewProblem(record), context);
  const participant = await findOwnParticipant(id, context);
  const role = record.learner === context.learner.id ? 'candidate' : (participant?.role ?? 'onlooker');
  if (isInterviewOver(state)) await cacheFeedbackForms(record, context);
  const create = createButtonFactory(id);
  const retry = {
    action: mockInterviewActions.again.id({ problemId: state.problem }),
    label: 'Retry in a public thread',
  };
  const controls = isInterviewOver(state)
    ? [
        create('card', 'My debrief'),
        ...(participant?.feedback || state.feedbackStage !== 'closed'
          ? [createFeedbackButton(record, participant?.feedback && 'Read feedback')]
          : []),
        ...(team.problem.general ? [] : [create('reference', 'Model answer')]),
        create('transcript', 'Download transcript'),
        create('whiteboard', 'Whiteboard'),
        ...(state.design.submissions.length > 0 ? [create('verdict', 'Design and verdict')] : []),
        ...(team.problem.general ? [] : [retry]),
      ]
    : [
        ...listJoinButtons(team),
        ...listTeamControls(team),
        create('whiteboard', 'Whiteboard'),
        create('alone', 'Continue alone'),
        create('leave', 'Leave'),
      ];
  const row = buttons(
    ...uniqBy(controls, ({ action }) => action).filter(({ action }) =>
      OFFERED_ACTIONS[role](splitActionId(action).name),
    ),
    // A browser can't show that someone who hasn't joined is in the channel.
    ...(role === 'onlooker' ? [] : createBrowserButtons(`interviews/${id}`, context)),
  );
  const canLead = role !== 'observer' && role !== 'onlooker';
  const agenda = canLead
    ? [buildAgendaSelect(record, team.problem, { isForInterviewer: role !== 'candidate' })]
    : [];
  return isInterviewOver(state)
    ? [
        text('This interview has ended.'),
        row,
        ...(role === 'candidate' ? buildInterviewRatingPrompt(id) : []),
      ]
    : [text(describePeople(team)), footnote(formatInterviewTimeLeft(state, context.now())), ...agenda, row];
}

export async function showLatestVerdict(record: InterviewRecord, context: InterviewContext): Promise<Reply> {
  if (isVerdictHeld(record.state))
    throw new UserError('The verdict comes after the question about the design.');
  const submission = await findLatestSubmission(record, context);
  if (!submission) throw new UserError('There is no submitted design to show.');
  const { id, text: designText, verdict, origin, translation } = submission;
  const resizeButtons = isInterviewOver(record.state) ? [] : createResizeButtons(record.id, submission);
  const dispute = { action: crossFeatureActions.judge.dispute.id({ submissionId: id }), label: 'Dispute' };
  return privateReply(
    code(designText),
    ...(await buildVerdictBlocks(verdict, context, { untested: translation?.untested })),
    ...(origin ? [footnote(ORIGIN_LABELS[origin])] : []),
    ...(record.learner === context.learner.id ? [buttons(...resizeButtons, dispute)] : []),
  );
}
