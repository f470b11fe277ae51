/** The one form in which an interviewer gives their vote and advice. */

import { compact } from 'es-toolkit';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { cacheLearnerFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import {
  buttons,
  type ChatEvent,
  type ChatUser,
  type Form,
  footnote,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { findInterviewProblem, type Problem } from '../../../content/problems/index.ts';
import { type InterviewIdArgs, type MockPress, mockInterviewActions } from '../actions.ts';
import { syncRoundCard } from '../card/sync.ts';
import { hashRequest, postInInterviewThread } from '../card/thread.ts';
import { type InterviewState, isInterviewOver, isTeamInterview } from '../rules/design.ts';
import { type InterviewParticipant, isFeedbackClosed, owesFeedback } from '../rules/participants.ts';
import { describeBar, listPointResults } from '../rules/point-results.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findOwnParticipant, loadInterview, type RoundPart } from '../store/rounds.ts';
import { createFeedbackButton } from '../views/design.ts';
import { buildOpinionBlocks, listFeedbackOpinions } from '../views/feedback.ts';
import { buildTickTopicSelect } from '../views/guide.ts';
import { buildMentionBlocks, formatBoldName, loadLearnerNames } from '../views/names.ts';
import { recordPresence } from './attendance.ts';
import { concludeIfOver } from './conclude.ts';
import { addFocusQuestion, cacheFocusQuestion, readFocusResult } from './focus-sharing.ts';

const MAX_FEEDBACK_LENGTH = 1500;
const CLOSED_TEXT =
  'Feedback closed a day after the interview. You can still message the candidate yourself.';
const READERS_TEXT =
  'Only the candidate, and any other interviewer who has given theirs, can read your feedback.';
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

/** Returns the problem, unless its points would give away an interview that this person is now taking. */
async function findShownProblem({ state }: InterviewRecord, learner: number, { store }: InterviewServices) {
  const problem = findInterviewProblem(state);
  const active = await store.interviews.findActive(learner);
  return problem?.general || active?.state.problem !== state.problem ? problem : undefined;
}

/** Caches and returns the text above someone's form, which must open without I/O. It is empty if they owe nothing. */
async function cacheFeedbackForm(
  record: InterviewRecord,
  participant: InterviewParticipant,
  services: InterviewServices,
): Promise<string> {
  const { id, state } = record;
  const isOwed = owesFeedback(participant) && !isFeedbackClosed(state, services.now());
  const problem = isOwed && (await findShownProblem(record, participant.learner, services));
  const about = compact([
    isOwed && `How did they do${state.stories ? ', in the stories and in the design' : ''}? ${READERS_TEXT}`,
    problem && describeTicks(state, problem),
    problem && describeBar(problem, state.level),
  ]).join('\n\n');
  await cacheLearnerFormText(participant.learner, getFormTextName(id), about, services);
  await cacheFocusQuestion(record, participant.learner, services);
  return about;
}

/** Lets Give feedback open with the ticks and the bar for those who owe it, and keeps it shut for the rest of the team. */
export async function cacheFeedbackForms(
  record: InterviewRecord,
  services: InterviewServices,
): Promise<void> {
  await cacheLearnerFormText(record.learner, getFormTextName(record.id), '', services);
  for (const one of await services.store.interviews.listParticipants(record.id, { includesFormer: true }))
    await cacheFeedbackForm(record, one, services);
}

/**
 * Builds an interviewer's private message for an interview that has ended or that they have left: the ticks, the bar and
 * the form's button, or the feedback once they have given theirs. It also caches their form's text.
 */
export async function offerFeedbackForm(
  record: InterviewRecord,
  context: InterviewContext,
): Promise<MessageBlock[]> {
  const { id } = record;
  const own = await findOwnParticipant(id, context, { includesFormer: true });
  if (own?.role !== 'interviewer') return [];
  const showsPoints = !own.hasLeft && (await findShownProblem(record, own.learner, context));
  const menu = showsPoints ? [buildTickTopicSelect(record)] : [];
  const about = await cacheFeedbackForm(record, own, context);
  if (about === '')
    return [
      text(own.feedback ? SENT_TEXT : CLOSED_TEXT),
      ...(await listFeedbackOpinions(record, context)).flatMap(buildOpinionBlocks),
      ...menu,
    ];
  return [text(about), buttons({ ...createFeedbackButton(record), style: 'primary' }), ...menu];
}

export const handleFeedbackPrompt = async (
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> =>
  privateReply(...(await offerFeedbackForm(await loadInterview(args.interviewId, context), context)));

/** Returns undefined if the user is known to owe nothing. If no text was cached lately, the form opens without the ticks. */
export function buildFeedbackForm(
  { args }: MockPress<'feedback'>,
  _services: unknown,
  user: ChatUser,
  event: ChatEvent,
): Form | undefined {
  const about =
    getFormDraft(user, getFormTextName(args.interviewId))?.text ?? `How did they do? ${READERS_TEXT}`;
  if (!about) return undefined;
  const paragraph = { kind: 'paragraph', required: false, maxLength: MAX_FEEDBACK_LENGTH } as const;
  const form: Form = {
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
  return addFocusQuestion(form, args, event);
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
  const focusResult = readFocusResult(interaction, record, learner.id);
  if (!isFeedbackClosed(record.state, now()))
    await store.transaction(async () => {
      await store.interviews.saveFeedback(record.id, learner.id, {
        hire,
        worked,
        change,
        focusResult,
        at: now(),
      });
      await recordPresence(record, context);
      await concludeIfOver(record, context);
    });
  const saved = (await findOwnParticipant(record.id, context, { includesFormer: true }))?.feedback;
  if (!saved) throw new UserError(CLOSED_TEXT);
  // The same form may arrive again after a failure, and must then still be announced.
  if (
    saved.hire !== hire ||
    saved.worked !== worked ||
    saved.change !== change ||
    saved.focusResult !== focusResult
  )
    throw new UserError(
      'You have already given feedback. It can’t be changed, because it may have been read.',
    );
  const isAnnounced = isTeamInterview(record.state)
    ? (await syncRoundCard(record, context)).length === 0
    : !isInterviewOver(record.state) || (await announceFeedback(record, context));
  return privateReply(
    ...(await offerFeedbackForm(record, context)),
    ...(isAnnounced ? [] : [UNANNOUNCED_NOTE]),
  );
}

export const UNANNOUNCED_NOTE = footnote(
  'I can’t post in the thread, so please tell them that it has arrived.',
);

/** Announces the requester's feedback, and nothing of what is in it. Returns false if the bot can't post there. */
export async function announceFeedback(part: RoundPart, context: InterviewContext): Promise<boolean> {
  const people = [part.learner, context.learner.id];
  const [candidate, author] = await loadLearnerNames(people, part.channelRef, context);
  if (!candidate || !author) return false;
  const blocks = [
    ...(await buildMentionBlocks([candidate], part.channelRef, context)),
    text(`${formatBoldName(author)} left feedback. It is in the candidate’s private debrief.`),
  ];
  const dedupeKey = `feedback-${hashRequest(context)}`;
  return postInInterviewThread(part, { blocks, dedupeKey }, context);
}
