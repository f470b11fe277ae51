import { truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canReadChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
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
import { showRoundStatus } from '../behavioral/commands.ts';
import { buildBehavioralHistoryBlocks } from '../behavioral/history.ts';
import { buildTeamStatusBlocks } from '../card/details.ts';
import { getCardAudience } from '../card/posts.ts';
import { isSameConversation } from '../card/thread.ts';
import { describeOutcome } from '../credit/outcome.ts';
import { isDesign, isPartOver, listInterviewers, loadRoundByKey, type RoundPart } from '../credit/round.ts';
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

/**
 * Returns the running round that `/mock status` and `/mock end` refer to, whatever the requester's role in it. Of several,
 * that is the one in this conversation, or else the one that started last.
 *
 * @throws UserError if there is none.
 */
export async function requireCurrentPart(context: InterviewContext): Promise<RoundPart> {
  const { store, learner, channelRef, now } = context;
  const parts: RoundPart[] = compact([await store.interviews.findActive(learner.id)]);
  parts.push(...(await store.interviews.listJoined(learner.id)));
  for (const round of await store.behavioralRounds.listActive())
    if ([round.learner, ...(await listInterviewers(round, context))].includes(learner.id)) parts.push(round);
  const running = parts.filter((part) => !isPartOver(part, now()));
  const isHere = (part: RoundPart) => Number(isSameConversation(part.channelRef, channelRef));
  for (const part of running.sort((a, b) => isHere(b) - isHere(a) || b.at - a.at))
    if (part.learner === learner.id || (await canReadChannel(getCardAudience(part.channelRef), context)))
      return part;
  throw new UserError(
    'You don’t have an interview in progress. Use `/mock start` to start one or `/mock history` to see past interviews.',
  );
}

/** Shows where any kind of round stands, with the controls of the requester's role. */
export const showStatus = async (part: RoundPart, context: InterviewContext): Promise<Reply> =>
  isDesign(part) ? showInterviewStatus(part, context) : showRoundStatus(part, context);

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
