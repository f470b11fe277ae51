import { truncateAtWord } from '@quorum/util';
import { buildBrowserBlocks, createStartInterviewButton } from '../../../bot/links.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  formatTimeTag,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { requireInterviewProblem } from '../access.ts';
import { mockInterviewActions } from '../actions.ts';
import { buildBehavioralHistoryBlocks } from '../behavioral/history.ts';
import { buildTeamStatusBlocks } from '../card/details.ts';
import { describeOutcome } from '../credit/outcome.ts';
import { loadRoundByKey } from '../credit/round.ts';
import { MAX_OPTION_LENGTH } from '../debrief/view.ts';
import { buildOwedFeedbackBlocks } from '../feedback/owed.ts';
import { isInterviewOver, isTeamInterview } from '../running/interview.ts';
import { formatPrompt } from '../running/transitions.ts';
import type { InterviewContext } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { getInterviewTitle } from '../views/display-names.ts';
import {
  buildInterviewEndBlocks,
  buildInterviewStatusBlocks,
  createButtonFactory,
} from '../views/interview.ts';

const MAX_SELECT_OPTIONS = 25;
const MAX_HISTORY_LINES = 10;

export async function showInterviewStatus(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<Reply> {
  if (isTeamInterview(record.state)) return privateReply(...(await buildTeamStatusBlocks(record, context)));
  if (isInterviewOver(record.state))
    return privateReply(text('This interview is over.'), ...buildInterviewEndBlocks(record.id));
  const problem = requireInterviewProblem(record);
  return privateReply(
    markChatOnly(text(`Your *${problem.title}* interview started ${formatTimeTag(record.at)}.`)),
    ...(record.state.interviewer.kind === 'quorum'
      ? [markChatOnly(text(formatPrompt(record.state, problem)))]
      : []),
    ...buildInterviewStatusBlocks(record, problem, context.now(), { showsAll: true }),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

async function buildConductedBlocks(
  attendance: readonly Attendance[],
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const conducted = attendance.filter(({ role }) => role === 'interviewer').slice(-MAX_HISTORY_LINES);
  const lines = [];
  for (const { round: key, at, countedAs, problem: countedProblem, seenProblem } of conducted.reverse()) {
    // The record outlives a round that its candidate erased.
    const round = await loadRoundByKey(key, context);
    const problem = countedAs ? countedProblem : seenProblem;
    const title = problem ? (findInterviewProblem({ problem })?.title ?? problem) : 'Behavioral round';
    const outcome = countedAs ? 'completed' : round && !round.isOver ? 'in progress' : 'didn’t count';
    lines.push(`${formatTimeTag(round?.first.at ?? at)} **${title}** ${outcome}`);
  }
  return lines.length > 0 ? [text(['**As an interviewer**', ...lines].join('\n'))] : [];
}

export async function showInterviewHistory(context: InterviewContext): Promise<Reply> {
  const { store, learner } = context;
  const attendance = await store.attendance.listByLearner(learner.id);
  const owed = await buildOwedFeedbackBlocks(context);
  const otherBlocks = [
    ...(await buildBehavioralHistoryBlocks(attendance, context)),
    ...(await buildConductedBlocks(attendance, context)),
  ];
  const records = await store.interviews.listByLearner(learner.id, MAX_SELECT_OPTIONS);
  if (records.length === 0 && owed.length + otherBlocks.length > 0)
    return privateReply(...owed, ...otherBlocks);
  if (records.length === 0)
    return privateReply(
      text('You haven’t taken a mock interview yet.'),
      buttons(
        createStartInterviewButton(mockInterviewActions.solo.id(), 'Start an interview', context.channelRef),
      ),
    );
  const finished = records.filter(({ state }) => isInterviewOver(state));
  return privateReply(
    ...owed,
    text(
      records
        .slice(0, MAX_HISTORY_LINES)
        .map(
          (record) =>
            `${formatTimeTag(record.at)} **${escapeDisplayName(getInterviewTitle(record))}** ${isInterviewOver(record.state) ? describeOutcome(record, attendance) : 'in progress'}`,
        )
        .join('\n'),
    ),
    ...records
      .filter(({ state }) => !isInterviewOver(state))
      .map(({ id }) => buttons(createButtonFactory(id)('more', 'Continue or end interview'))),
    ...(finished.length > 0
      ? [
          {
            kind: 'select' as const,
            action: mockInterviewActions.card.id(),
            placeholder: 'Open a debrief',
            options: finished.map((record) => ({
              value: String(record.id),
              label: truncateAtWord(getInterviewTitle(record), MAX_OPTION_LENGTH),
              description: describeOutcome(record, attendance),
            })),
          },
        ]
      : []),
    ...otherBlocks,
  );
}
