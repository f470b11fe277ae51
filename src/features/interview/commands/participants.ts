/**
 * Handles interviews conducted by people. Each interviewer gets a kit of questions and hints that the
 * candidate cannot see. In a panel, the interviewers divide the rubric dimensions among themselves.
 */

import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { clamp } from 'es-toolkit';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { createInterviewNotFoundError, findOwnParticipant, loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import type { InterviewerKit } from '../api.ts';
import { createInterviewCardSource, describeVacancies, loadTeamInterview } from '../card/interview-card.ts';
import { confirmJoin } from '../card/invitation.ts';
import { isInterviewOver } from '../interview.ts';
import { buildInterviewerKit } from '../kit.ts';
import {
  assignInterviewRoles,
  INTERVIEWER_COUNT_LIMITS,
  type InterviewParticipant,
  type RoleAssignment,
} from '../participants.ts';
import type { InterviewContext } from '../services.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { shareMoveInThread } from '../thread.ts';
import { handleInterviewMove, requireInterviewProblem } from '../turn.ts';
import { formatInterviewTimeLeft } from '../views/interview.ts';

/** Role rotation considers this many of each person's past interviews. */
const ROLE_HISTORY_LENGTH = 20;
const MAX_OBSERVERS = 20;
/** This leaves room for the heading and footnotes in one plain Discord message, which holds 2,000 characters. */
const MAX_GUIDE_PAGE_LENGTH = 1600;

export async function handleJoinInterview(
  interaction: ActionInteraction<MockInterviewActionArgs<'join'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const { format } = record.state;
  const { role } = interaction.args;
  if (!format) throw new UserError('This is a solo interview, so others can’t join.');

  if (isInterviewOver(record.state)) throw new UserError('This interview is over.');
  if (role === 'interviewer' && format === 'panel' && record.state.clock.status !== 'waiting')
    throw new UserError('The panel has already started, but you can still join as an observer.');
  const { interviews } = context.store;
  const capacity = role === 'observer' ? MAX_OBSERVERS : INTERVIEWER_COUNT_LIMITS[format].max;
  const joinResult = await interviews.addParticipant(
    record.id,
    context.learner.id,
    role,
    capacity,
    context.now(),
  );
  if (joinResult === 'full')
    throw new UserError(
      'That role is full. If there is room, you can join as an observer and practice scoring.',
    );
  const participant = await requireOwnParticipant(record, context);
  if ((participant.role === 'observer') !== (role === 'observer'))
    throw new UserError(
      `You already joined as an ${role === 'observer' ? 'interviewer' : 'observer'}, and you can’t change roles during an interview.`,
    );
  // A panel divides the dimensions when it starts. Until then, and in every other role, a person has them all.
  if (participant.dimensions.length === 0)
    await interviews.saveAssignments(record.id, assignInterviewRoles([participant], record.id));
  return confirmJoin(createInterviewCardSource(record.id, context), record.channelRef, context);
}

/** Adds interviewers who were named or matched, and so don't have to join. */
export async function seatInterviewers(
  id: number,
  learners: readonly number[],
  { store: { interviews }, now }: InterviewContext,
): Promise<void> {
  for (const learner of learners)
    await interviews.addParticipant(id, learner, 'interviewer', learners.length, now());
  const unassigned = (await interviews.listParticipants(id)).filter(
    ({ dimensions }) => dimensions.length === 0,
  );
  await interviews.saveAssignments(
    id,
    unassigned.flatMap((one) => assignInterviewRoles([one], id)),
  );
}

/** Assigns the dimensions, picks a panel's bar raiser and starts the timer. */
export async function startTeamInterview(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const { interviews } = context.store;
  if (record.state.clock.status === 'waiting') {
    const team = await loadTeamInterview(record, requireInterviewProblem(record), context);
    const vacancies = describeVacancies(team);
    if (vacancies) throw new UserError(`The interview ${vacancies} before it can start.`);
    const pastAssignments = new Map<number, readonly RoleAssignment[]>();
    for (const { learner } of team.interviewers)
      pastAssignments.set(
        learner,
        await interviews.listPastAssignments(learner, record.id, ROLE_HISTORY_LENGTH),
      );
    await interviews.saveAssignments(
      record.id,
      assignInterviewRoles(team.interviewers, record.id, pastAssignments),
    );
  }
  return shareMoveInThread(
    record,
    await handleInterviewMove(record.id, { type: 'begin' }, context),
    context,
    [],
  );
}

export async function requireOwnParticipant(
  { id }: InterviewRecord,
  context: InterviewContext,
): Promise<InterviewParticipant> {
  const participant = await findOwnParticipant(id, context);
  if (!participant) throw createInterviewNotFoundError();
  return participant;
}

/** Privately shows the questions, answers and hints for the current stage. */
export async function showInterviewerGuide(
  { args }: ActionInteraction<InterviewIdArgs & { readonly page?: number }>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  return privateReply(...buildInterviewerGuide(record, context.now(), args.page));
}

/** Builds one page of the guide. A page past the end shows the last one, because covered points take less room. */
export function buildInterviewerGuide(
  record: InterviewRecord,
  now: number,
  requestedPage = 0,
): MessageBlock[] {
  const interviewId = record.id;
  const pages = paginateKit(buildInterviewerKit(record.state, requireInterviewProblem(record)));
  const page = clamp(requestedPage, 0, pages.length - 1);
  const createPageButton = (target: number, tag: string, label: string): Button => ({
    action: mockInterviewActions.guide.id({ interviewId, page: target, tag }),
    label,
  });
  const position = pages.length > 1 ? ` (${page + 1} of ${pages.length})` : '';
  return [
    heading(`Interviewer guide: ${INTERVIEW_STAGES[record.state.stage].title}${position}`),
    text(getElementOrThrow(pages, page)),
    footnote(
      `${formatInterviewTimeLeft(record.state, now)} · ✓ marks the points that seem to have come up. I can’t tell whether they were right, and I may have missed others.`,
    ),
    buttons(
      { ...createPageButton(page, 'refresh', 'Refresh guide'), style: 'primary' },
      ...(page > 0 ? [createPageButton(page - 1, 'back', '◀ Back')] : []),
      ...(page < pages.length - 1 ? [createPageButton(page + 1, 'more', 'More ▶')] : []),
      { action: mockInterviewActions.reference.id({ interviewId }), label: 'Model answer' },
      {
        action: mockInterviewActions.advance.id({ interviewId, stage: record.state.stage }),
        label: 'Next section',
      },
    ),
  ];
}

/** Packs the points and then the notes into pages, without splitting a point. */
function paginateKit({ opening, covered, missing, notes }: InterviewerKit): string[] {
  const entries = [
    ...covered.map(
      ({ text: point, check }) =>
        `✓ ${point}${check ? `\n  Verify: ${check.question} (${check.answer})` : ''}`,
    ),
    ...missing.map(
      ({ text: point, isRequired, question, hints }) =>
        `○ ${isRequired ? '**Required:** ' : ''}${point}\n  Ask: ${question}\n  Hint: ${hints.join(' Next hint: ')}`,
    ),
    // A list stays with its title, so that no page ends with a title alone.
    ...notes.split(/(?<!\*\*)\n/).filter((line) => line !== ''),
  ];
  const pages: string[] = [];
  let current = `Ask: *${opening}*`;
  for (const entry of entries) {
    if (current.length + entry.length < MAX_GUIDE_PAGE_LENGTH) current += `\n${entry}`;
    else {
      pages.push(current);
      current = truncateAtWord(entry, MAX_GUIDE_PAGE_LENGTH);
    }
  }
  return [...pages, current];
}
