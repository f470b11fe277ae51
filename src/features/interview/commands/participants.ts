/**
 * Handles interviews conducted by people. Each interviewer gets a kit of questions and hints that the
 * candidate cannot see. In a panel, the interviewers divide the rubric dimensions among themselves.
 */

import { formatCountWithNoun, getElementOrThrow, truncateAtWord } from '@quorum/util';
import { clamp } from 'es-toolkit';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { createInterviewNotFoundError, findOwnParticipant, loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import type { InterviewerKit } from '../api.ts';
import { loadInterviewDisplayNames } from '../display-names.ts';
import { isInterviewOver } from '../interview.ts';
import { buildInterviewerKit } from '../kit.ts';
import {
  assignInterviewRoles,
  INTERVIEWER_COUNT_LIMITS,
  type InterviewParticipant,
  type RoleAssignment,
} from '../participants.ts';
import { RUBRIC_DIMENSIONS } from '../rubric.ts';
import type { InterviewContext } from '../services.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { handleInterviewMove, listLinesOfEarlierAttempt, requireInterviewProblem } from '../turn.ts';
import { formatInterviewTimeLeft } from '../views/interview.ts';

/** Role rotation considers this many of each person's past interviews. */
const ROLE_HISTORY_LENGTH = 20;
const MAX_OBSERVERS = 20;
/** This leaves room for the heading and footnotes in one Discord message, which holds 2,000 characters. */
const MAX_GUIDE_PAGE_LENGTH = 1600;

export const buildInterviewLobbyButtons = ({ id, state }: InterviewRecord): MessageBlock =>
  buttons(
    {
      action: mockInterviewActions.join.id({ interviewId: id, role: 'interviewer' }),
      label: 'Join as interviewer',
      style: 'primary',
    },
    {
      action: mockInterviewActions.join.id({ interviewId: id, role: 'observer' }),
      label: 'Join as observer',
    },
    ...(state.format === 'panel'
      ? [{ action: mockInterviewActions.begin.id({ interviewId: id }), label: 'Start interview' }]
      : []),
  );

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
  const displayName = escapeDisplayName((await loadInterviewDisplayNames(record, context)).requester);
  if (role === 'observer') {
    await interviews.saveAssignments(record.id, assignInterviewRoles([participant], record.id));
    return reply(text(`**${displayName}** joined as an observer.`), buildKitButton(record));
  }
  if (format === 'pair') {
    await interviews.saveAssignments(
      record.id,
      assignInterviewRoles(await interviews.listParticipants(record.id), record.id),
    );
    const wasStartedByAnotherRequest =
      record.state.clock.status !== 'waiting' &&
      (await listLinesOfEarlierAttempt(record.id, context)).length === 0;
    if (wasStartedByAnotherRequest)
      return reply(text(`**${displayName}** joined as an interviewer.`), buildKitButton(record));
    const response = await handleInterviewMove(record.id, { type: 'begin' }, context);
    return {
      ...response,
      blocks: [
        text(`**${displayName}** joined as the interviewer. The candidate can’t see the interviewer guide.`),
        ...response.blocks,
      ],
    };
  }
  const count = (await interviews.listParticipants(record.id)).filter(
    (participant) => participant.role === 'interviewer',
  ).length;
  return reply(
    text(
      `**${displayName}** joined as an interviewer. The panel has ${formatCountWithNoun(count, 'interviewer')} so far and needs ${INTERVIEWER_COUNT_LIMITS.panel.min} to ${INTERVIEWER_COUNT_LIMITS.panel.max}.`,
    ),
    buildInterviewLobbyButtons(record),
  );
}

/** Assigns the dimensions, picks a bar raiser and starts the timer. */
export async function startPanelInterview(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interaction.args.interviewId, context);
  const { interviews } = context.store;
  const { participants } = await loadInterviewDisplayNames(record, context);
  if (participants.filter(({ role }) => role !== 'observer').length < INTERVIEWER_COUNT_LIMITS.panel.min)
    throw new UserError(
      `A panel needs at least ${INTERVIEWER_COUNT_LIMITS.panel.min} interviewers. Ask others to press *Join as interviewer*.`,
    );
  const pastAssignments = new Map<number, readonly RoleAssignment[]>();
  for (const { learner } of participants)
    pastAssignments.set(
      learner,
      await interviews.listPastAssignments(learner, record.id, ROLE_HISTORY_LENGTH),
    );
  const assigned =
    record.state.clock.status === 'waiting'
      ? assignInterviewRoles(participants, record.id, pastAssignments)
      : participants;
  await interviews.saveAssignments(record.id, assigned);
  const response = await handleInterviewMove(record.id, { type: 'begin' }, context);
  const lines = assigned
    .filter(({ role }) => role !== 'observer')
    .map(
      ({ name, role, dimensions }) =>
        `**${escapeDisplayName(name)}** ${role === 'bar-raiser' ? 'is the bar raiser and evaluates the whole interview' : `covers ${formatRubricDimensionNames(dimensions)}`}.`,
    );
  return { ...response, blocks: [text(lines.join('\n')), ...response.blocks] };
}

export const formatRubricDimensionNames = (dimensions: readonly number[]): string =>
  dimensions.map((i) => getElementOrThrow(RUBRIC_DIMENSIONS, i).name).join(', ');

const buildKitButton = ({ id }: InterviewRecord): MessageBlock =>
  buttons({
    action: mockInterviewActions.kit.id({ interviewId: id }),
    label: 'Interviewer guide',
    style: 'primary',
  });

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
