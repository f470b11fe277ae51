/** Shows in private what the card of a pair or panel interview keeps behind its buttons. */

import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { createBrowserButtons } from '../../../bot/links.ts';
import { buttons, footnote, type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findOwnParticipant, loadInterview } from '../access.ts';
import { type InterviewIdArgs, mockInterviewActions } from '../actions.ts';
import {
  describePeople,
  listJoinButtons,
  listTeamControls,
  loadTeamInterview,
} from '../card/interview-card.ts';
import { buildJudgedDesignBlocks } from '../design/task.ts';
import { showFaultRun } from '../fault-run.ts';
import { isInterviewOver } from '../interview.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { describeSubmissions } from '../submissions.ts';
import { isFaultRunHidden } from '../transitions.ts';
import { requireInterviewProblem } from '../turn.ts';
import {
  buildInterviewRatingPrompt,
  createButtonFactory,
  formatInterviewTimeLeft,
} from '../views/interview.ts';

/** The actions that each person is offered. Their policies still decide who may use them. */
const OFFERED_ACTIONS = {
  candidate: /^mock:(?!join|kit|ballot)/,
  interviewer: /^mock:(?!join|answer|draw|card)/,
  observer: /^mock:(kit|brief|verdict|simulation|ballot|review|reference|transcript|again):/,
  onlooker: /^mock:(join|brief|verdict|simulation|reference|again):/,
};

/** Builds the status of a team's interview, with every control that the requester can use. */
export async function buildTeamStatusBlocks(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { id, state } = record;
  const team = await loadTeamInterview(record, requireInterviewProblem(record), context);
  const participant = await findOwnParticipant(id, context);
  const role = record.learner === context.learner.id ? 'candidate' : (participant?.role ?? 'onlooker');
  const create = createButtonFactory(id);
  const controls = isInterviewOver(state)
    ? [
        create('card', 'My scorecard'),
        ...(participant?.ballot ? [] : [create('ballot', 'Score candidate')]),
        create('review', 'Review answers'),
        create('reference', 'Model answer'),
        create('transcript', 'Transcript'),
        ...(state.submissions.length > 0 ? [create('verdict', 'Design and verdict')] : []),
        {
          action: mockInterviewActions.again.id({ problemId: state.problem }),
          label: 'Retry in a public thread',
        },
      ]
    : [...(state.clock.status === 'waiting' ? [] : listJoinButtons(team)), ...listTeamControls(team)];
  const row = buttons(
    ...controls.filter(({ action }) =>
      OFFERED_ACTIONS[role === 'bar-raiser' ? 'interviewer' : role].test(action),
    ),
    ...createBrowserButtons(`interviews/${id}`, context),
  );
  return isInterviewOver(state)
    ? [
        text('This interview has ended.'),
        row,
        ...(role === 'candidate' ? buildInterviewRatingPrompt(id) : []),
      ]
    : [text(describePeople(team)), footnote(formatInterviewTimeLeft(state, context.now())), row];
}

export async function showLatestVerdict(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const { learner, state } = await loadInterview(args.interviewId, context);
  const latest = state.format && state.submissions.at(-1);
  const submission = latest && (await context.store.designSubmissions.get(learner, latest.id));
  if (!submission) throw new UserError('There is no submitted design to show.');
  return privateReply(
    ...(await buildJudgedDesignBlocks(submission, context)),
    footnote(describeSubmissions(state)),
  );
}

export async function showTeamSimulation(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  const { state } = record;
  if (!state.format || !state.faultRun) throw new UserError('There is no simulation to show.');
  const { blocks } = await showFaultRun(
    record,
    requireInterviewProblem(record),
    isFaultRunHidden(state),
    context,
  );
  return privateReply(...blocks);
}
