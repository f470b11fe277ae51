import { buildBrowserBlocks, createStartInterviewButton } from '../../../bot/links.ts';
import { buttons, formatTimeTag, privateReply, type Reply, text } from '../../../chat/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { buildBehavioralHistoryBlocks } from '../behavioral/history.ts';
import { formatOpenQuestion } from '../conversation/questions.ts';
import { getProblemTitle } from '../display-names.ts';
import { isInterviewOver } from '../interview.ts';
import { formatScore } from '../scorecard/view.ts';
import type { InterviewContext } from '../services.ts';
import { assertCanMove } from '../state-machine.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { requireInterviewProblem } from '../turn.ts';
import { buildInterviewStatusBlocks, createButtonFactory } from '../views/interview.ts';
import { buildTeamStatusBlocks } from './card-details.ts';

const MAX_SELECT_OPTIONS = 25;
const MAX_HISTORY_LINES = 10;

export async function showInterviewStatus(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<Reply> {
  if (record.state.format) return privateReply(...(await buildTeamStatusBlocks(record, context)));
  assertCanMove(record.state, 'end');
  const problem = requireInterviewProblem(record);
  return privateReply(
    text(`Your *${problem.title}* interview started ${formatTimeTag(record.at)}.`),
    text(formatOpenQuestion(record.state, problem)),
    ...buildInterviewStatusBlocks(record, problem, context.now()),
    ...buildBrowserBlocks(`interviews/${record.id}`, context),
  );
}

export async function showInterviewHistory(context: InterviewContext): Promise<Reply> {
  const { store, learner } = context;
  const behavioralBlocks = await buildBehavioralHistoryBlocks(context);
  const records = await store.interviews.listByLearner(learner.id, MAX_SELECT_OPTIONS);
  if (records.length === 0 && behavioralBlocks.length > 0) return privateReply(...behavioralBlocks);
  if (records.length === 0)
    return privateReply(
      text('You haven’t taken a mock interview yet.'),
      buttons(
        createStartInterviewButton(mockInterviewActions.solo.id(), 'Start an interview', context.channelRef),
      ),
    );
  const scored = records.flatMap(({ id, state, scorecard }) =>
    scorecard === undefined ? [] : [{ id, state, card: scorecard }],
  );
  return privateReply(
    text(
      records
        .slice(0, MAX_HISTORY_LINES)
        .map(
          ({ at, state, scorecard }) =>
            `${formatTimeTag(at)} **${getProblemTitle(state.problem)}** ${scorecard ? formatScore(scorecard) : 'in progress'}`,
        )
        .join('\n'),
    ),
    ...records
      .filter(({ state }) => !isInterviewOver(state))
      .map(({ id }) => buttons(createButtonFactory(id)('more', 'Continue or end interview'))),
    ...(scored.length > 0
      ? [
          {
            kind: 'select' as const,
            action: mockInterviewActions.card.id(),
            placeholder: 'Open a scorecard',
            options: scored.map(({ id, state, card }) => ({
              value: String(id),
              label: getProblemTitle(state.problem),
              description: formatScore(card),
            })),
          },
        ]
      : []),
    ...behavioralBlocks,
  );
}
