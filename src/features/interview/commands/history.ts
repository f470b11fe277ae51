/** `/mock history`. It starts with the feedback that the member owes, because its thread may be locked or long out of sight. */

import { escapeMarkdown, truncateAtWord } from '@quorum/util';
import { createStartInterviewButton } from '../../../bot/links.ts';
import { SELECT_MENU_LIMITS } from '../../../bot/paged-menu.ts';
import {
  buttons,
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { MAX_OPTION_LENGTH } from '../debrief/view.ts';
import { cacheFeedbackForms } from '../flows/feedback.ts';
import { rememberFormAuthors } from '../flows/form-authors.ts';
import { nameRound } from '../rules/behavioral.ts';
import { isInterviewOver } from '../rules/design.ts';
import { FEEDBACK_PERIOD_MS, isFeedbackClosed, owesFeedback } from '../rules/participants.ts';
import type { InterviewContext } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import { findOwnParticipant, loadRoundByKey } from '../store/rounds.ts';
import { createStoryFeedbackButton } from '../views/behavioral.ts';
import { buildBehavioralHistoryBlocks } from '../views/behavioral-history.ts';
import { createButtonFactory, createFeedbackButton } from '../views/design.ts';
import { addFeedbackLine } from '../views/focus.ts';
import { getInterviewTitle, getProblemTitle } from '../views/names.ts';
import { describeOutcome } from '../views/outcome.ts';

const MAX_HISTORY_LINES = 10;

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
    const title = problem ? getProblemTitle({ problem }) : 'Behavioral round';
    const outcome = countedAs ? 'completed' : round && !round.isOver ? 'in progress' : 'didn’t count';
    lines.push(`${formatTimeTag(round?.first.at ?? at)} **${title}** ${outcome}`);
  }
  return lines.length > 0 ? [text(['**As an interviewer**', ...lines].join('\n'))] : [];
}

export async function offerInterviewHistory(context: InterviewContext): Promise<Reply> {
  const { store, learner } = context;
  const attendance = await store.attendance.listByLearner(learner.id);
  const owed = await offerOwedFeedback(context);
  const otherBlocks = [
    ...(await buildBehavioralHistoryBlocks(attendance, context)),
    ...(await buildConductedBlocks(attendance, context)),
  ];
  const records = await store.interviews.listByLearner(learner.id, SELECT_MENU_LIMITS.options);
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
  const rows = [];
  for (const record of records.slice(0, MAX_HISTORY_LINES)) {
    const outcome = isInterviewOver(record.state) ? describeOutcome(record, attendance) : 'in progress';
    const row = `${formatTimeTag(record.at)} **${escapeMarkdown(getInterviewTitle(record))}** ${outcome}`;
    rows.push(await addFeedbackLine(row, record, context));
  }
  return privateReply(
    ...owed,
    text(rows.join('\n')),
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

/** Older ones appear as these are given. */
const MAX_OFFERS = 3;

async function offerOwedFeedback(context: InterviewContext): Promise<MessageBlock[]> {
  const { store, learner, now } = context;
  const offers = [];
  for (const record of await store.interviews.listJoined(learner.id, { includesFormer: true })) {
    const { id, state, at } = record;
    if (isFeedbackClosed(state, now())) continue;
    const own = await findOwnParticipant(id, context, { includesFormer: true });
    if (!own || !owesFeedback(own) || !(own.hasLeft || isInterviewOver(state))) continue;
    await rememberFormAuthors(record, context);
    await cacheFeedbackForms(record, context);
    offers.push({
      at,
      title: getInterviewTitle(record),
      button: createFeedbackButton(record),
    });
  }
  for (const round of await store.behavioralRounds.listWithoutFeedback(learner.id)) {
    const { state, at, formerPartner } = round;
    // For a partner who stayed for the design, its form covers the stories too.
    const isDue = formerPartner || (state.isEnded && !state.amazon?.hasReachedDesign);
    if (isDue && now() < (state.closedAt ?? state.activeAt) + FEEDBACK_PERIOD_MS)
      offers.push({ at, title: nameRound(state).title, button: createStoryFeedbackButton(round) });
  }
  return offers
    .sort((a, b) => b.at - a.at)
    .slice(0, MAX_OFFERS)
    .flatMap(({ at, title, button }) => [
      text(`${formatTimeTag(at)} **${escapeMarkdown(title)}** is waiting for your feedback.`),
      buttons({ ...button, style: 'primary' }),
    ]);
}
