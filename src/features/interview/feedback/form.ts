/** The one form in which an interviewer gives their vote and advice. */

import { compact } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { cacheFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import {
  buttons,
  type ChatUser,
  type Form,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { findInterviewProblem, type Problem } from '../../../content/problems/index.ts';
import { findOwnParticipant, loadInterview } from '../access.ts';
import { type InterviewIdArgs, mockInterviewActions } from '../actions.ts';
import { createInterviewCardSource } from '../card/interview-card.ts';
import { syncCard } from '../card/live-card.ts';
import { recordFeedback } from '../credit/actions.ts';
import { concludeIfOver } from '../credit/conclude.ts';
import { describeBar } from '../debrief/gaps.ts';
import { buildTickTopicSelect } from '../guide/guide.ts';
import type { InterviewState } from '../running/interview.ts';
import { listPointResults } from '../running/ticks.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { createButtonFactory } from '../views/interview.ts';
import { isFeedbackClosed } from './follow-up.ts';
import { buildFeedbackBlocks } from './view.ts';

const MAX_FEEDBACK_LENGTH = 1500;
const CLOSED_TEXT =
  'Feedback closed a day after the interview. You can still message the candidate yourself.';
const SENT_TEXT = 'Your feedback is in the candidate’s private debrief.';

const getFormTextName = (interviewId: number) => `feedback form ${interviewId}`;

/** The candidate's own ticks are private, so only the interviewers' are listed. */
function describeTicks(interview: InterviewState, problem: Problem): string {
  const ticks = listPointResults(interview, problem).filter(({ assessor }) => assessor === 'peer');
  const lines = Object.entries({ made: 'Ticked', missed: 'Marked as missed' }).flatMap(([outcome, label]) => {
    const terms = ticks.flatMap((one) => (one.outcome === outcome ? one.point.term : []));
    return terms.length > 0 ? `**${label}:** ${terms.join(', ')}` : [];
  });
  return lines.join('\n') || 'No points are ticked. Ticking is optional.';
}

/**
 * Builds an interviewer's private message for a finished interview: the ticks, the bar and the form's button, or the
 * feedback once they have given theirs. It also caches the form's text, because a form must open without I/O.
 */
export async function buildFeedbackPrompt(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { id, state } = record;
  const own = await findOwnParticipant(id, context);
  if (own?.role !== 'interviewer') return [];
  const problem = findInterviewProblem(state);
  // The ticks and the bar would give away a problem that they are now being interviewed on.
  const active = await context.store.interviews.findActive(own.learner);
  const showsPoints = problem && (problem.general || active?.state.problem !== problem.id);
  const menu = showsPoints ? [buildTickTopicSelect(record)] : [];
  if (own.feedback || isFeedbackClosed(state, context.now())) {
    cacheFormText(getFormTextName(id), '', context);
    return [
      text(own.feedback ? SENT_TEXT : CLOSED_TEXT),
      ...(await buildFeedbackBlocks(record, context)),
      ...menu,
    ];
  }
  const about = compact([
    `How did they do${state.stories ? ', in the stories and in the design' : ''}? Only the candidate${state.interviewer.kind === 'panel' ? ' and interviewers who have given theirs' : ''} can read your feedback.`,
    showsPoints && describeTicks(state, problem),
    showsPoints && describeBar(problem, state.level),
  ]).join('\n\n');
  cacheFormText(getFormTextName(id), about, context);
  return [
    text(about),
    buttons({ ...createButtonFactory(id)('feedback', 'Give feedback'), style: 'primary' }),
    ...menu,
  ];
}

export const showFeedbackPrompt = async (
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> =>
  privateReply(...(await buildFeedbackPrompt(await loadInterview(args.interviewId, context), context)));

/** Returns undefined unless `buildFeedbackPrompt` has recently offered this user the form. */
export function buildFeedbackForm(
  { args }: ActionInteraction<InterviewIdArgs>,
  _services: unknown,
  user: ChatUser,
): Form | undefined {
  const about = getFormDraft(user, getFormTextName(args.interviewId))?.text;
  if (!about) return undefined;
  const paragraph = { kind: 'paragraph', required: false, maxLength: MAX_FEEDBACK_LENGTH } as const;
  return {
    action: mockInterviewActions['feedback-sent'].id(args),
    title: 'Your feedback',
    about,
    submit: 'Send',
    fields: [
      {
        kind: 'one',
        name: 'hire',
        label: 'Would you hire them at this level?',
        required: true,
        options: [
          { value: 'yes', label: 'Hire' },
          { value: 'no', label: 'No hire' },
        ],
      },
      { ...paragraph, name: 'worked', label: 'What worked', hint: 'Fill in at least one of the two boxes.' },
      { ...paragraph, name: 'change', label: 'What to change', hint: 'Start with what matters most.' },
    ],
  };
}

/** @throws UserError if the form is incomplete, too long, too late, or not their first. */
export async function sendFeedback(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const record = await loadInterview(interaction.args.interviewId, context);
  const [vote, worked = '', change = ''] = ['hire', 'worked', 'change'].map((name) =>
    getFormFieldValue(interaction, name).replaceAll('\r\n', '\n').trim(),
  );
  if ((vote !== 'yes' && vote !== 'no') || worked + change === '')
    throw new UserError('Choose Hire or No hire, and write what worked, what to change, or both.');
  if ([worked, change].some((words) => [...words].length > MAX_FEEDBACK_LENGTH))
    throw new UserError(`Each box takes up to ${MAX_FEEDBACK_LENGTH} characters.`);
  const hire = vote === 'yes';
  if (!isFeedbackClosed(record.state, now()))
    await store.transaction(async () => {
      await store.interviews.saveFeedback(record.id, learner.id, { hire, worked, change, at: now() });
      await recordFeedback(record, context);
      await concludeIfOver(record, context);
    });
  const saved = (await findOwnParticipant(record.id, context))?.feedback;
  if (!saved) throw new UserError(CLOSED_TEXT);
  // The same form may arrive again after a failure, and must then still be announced.
  if (saved.hire !== hire || saved.worked !== worked || saved.change !== change)
    throw new UserError(
      'You have already given feedback. It can’t be changed, because it may have been read.',
    );
  const unposted = await syncCard(createInterviewCardSource(record.id, context), context);
  return privateReply(
    ...(await buildFeedbackPrompt(record, context)),
    ...(unposted.length > 0
      ? [footnote('I can’t post in the thread, so please tell them that it has arrived.')]
      : []),
  );
}
