/**
 * Reminds a candidate of their focus when a round starts, shares it at their press, and asks its readers how it went.
 * Only the candidate can start a round, even a booked one, so the reminder is a private reply and needs no direct message.
 */

import { escapeMarkdown, joinWithAnd } from '@quorum/util';
import { compact, difference, uniq } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { type ActionInteraction, getFormFieldValue, UserError } from '../../../bot/command.ts';
import { cacheLearnerFormText, clearFormDrafts, getFormDraft } from '../../../bot/form-drafts.ts';
import {
  appendBlocks,
  buttons,
  type ChatEvent,
  type Form,
  footnote,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { mockInterviewActions } from '../actions.ts';
import type { DebriefRef, FocusReminder } from '../api.ts';
import { findModel } from '../language-model/behavioral.ts';
import { listFocusNotes } from '../language-model/brief.ts';
import {
  addFocusReaders,
  FOCUS_RESULT_LABELS,
  FOCUS_RESULTS,
  type FocusReader,
  type FocusResult,
  findSharedFocus,
  parseFocusResult,
} from '../rules/focus.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import {
  getPartRef,
  isDesign,
  isPartOver,
  isTeamPart,
  listInterviewers,
  loadRoundByKey,
  type RoundPart,
  updatePart,
} from '../store/rounds.ts';
import { loadLatestAdvice } from '../views/advice.ts';
import { createFocusButton, formatAdvice, formatFocus } from '../views/focus.ts';
import { loadLearnerNames } from '../views/names.ts';
import { cacheFocusForm } from './focus.ts';

/** The reminder has to be read in a moment. The focus form shows more of the advice. */
const MAX_REMINDER_ADVICE_LENGTH = 300;

/** Whatever an assistant relays, it also reads. Advice must be within reach of someone who has only `quorum mcp`. */
const ASSISTANT_REMINDERS = {
  advice:
    'You have advice from an earlier interview. To read it here, ask for its debrief in `/mock history`.',
  focus:
    'You have a private reminder for this interview. To read it, or to share a focus, open the interview in the web app, or use `/mock status` in Discord or Slack.',
};

/** Lists who leads a round now. The script can't use a focus, so it isn't among them. */
async function listLeaders(part: RoundPart, context: InterviewContext): Promise<FocusReader[]> {
  if (isTeamPart(part)) return listInterviewers(part, context);
  const hasModel = isDesign(part)
    ? part.state.interviewer.kind !== 'quorum'
    : findModel(part, context) || PLATFORM_TRAITS[part.channelRef.platform].isReadByModel;
  return hasModel ? ['model'] : [];
}

const listHumanReaders = (readers: readonly FocusReader[]): number[] =>
  readers.filter((one) => one !== 'model');

async function nameReaders(
  readers: readonly FocusReader[],
  { channelRef }: RoundPart,
  context: InterviewContext,
): Promise<string> {
  const people = await loadLearnerNames(listHumanReaders(readers), channelRef, context);
  const names = people.map(({ name }) => escapeMarkdown(name));
  return joinWithAnd([...names, ...(readers.includes('model') ? ['the language model'] : [])]);
}

/** Returns undefined unless the requester is the candidate of this running round, and has a focus or advice. */
export async function describeReminder(
  part: RoundPart,
  context: InterviewContext,
): Promise<FocusReminder | undefined> {
  const { learner, now } = context;
  // Rehearsing a saved story is no interview.
  const isPractice = !isDesign(part) && part.state.savedStoryId !== undefined;
  if (part.learner !== learner.id || isPartOver(part, now()) || isPractice) return undefined;
  const { text: focus = interviewPreferences.of(learner).focus, readers = [] } = part.state.focus ?? {};
  const advice = focus ? undefined : await loadLatestAdvice(learner.id, context);
  if (!canSender('use-focus', context))
    return focus ? { text: ASSISTANT_REMINDERS.focus } : advice && { text: ASSISTANT_REMINDERS.advice };
  if (!focus)
    return (
      advice && {
        text: formatAdvice(advice, MAX_REMINDER_ADVICE_LENGTH),
        note: 'This advice stays private. Set a focus in your own words, and you can share that instead.',
        offersForm: true,
      }
    );
  const waiting = difference(await listLeaders(part, context), readers);
  const sharedWith = await nameReaders(readers, part, context);
  const note = compact([
    sharedWith && `You shared it with ${sharedWith}, for this interview only.`,
    waiting.length > 0 && `You can share it with ${await nameReaders(waiting, part, context)}.`,
    waiting.includes('model') &&
      !part.channelRef.isDirect &&
      'The model is told not to mention it, but its questions are public.',
  ]).join(' ');
  return { text: formatFocus(focus), note, canShare: waiting.length > 0 };
}

/** Builds `describeReminder` for chat. It is empty if there is nothing to say, and must go into a private message. */
export async function offerFocusReminder(
  part: RoundPart,
  context: InterviewContext,
  { isOnlyToShare = false } = {},
): Promise<MessageBlock[]> {
  const reminder = await describeReminder(part, context);
  if (!reminder || (isOnlyToShare && !reminder.canShare)) return [];
  const share = { action: mockInterviewActions['focus-share'].id(getPartRef(part)), label: 'Share my focus' };
  if (reminder.offersForm) await cacheFocusForm(context.learner, context);
  const button = reminder.offersForm ? createFocusButton(context.learner) : reminder.canShare && share;
  // The room has a banner for it.
  return compact([
    text(reminder.text),
    reminder.note && footnote(reminder.note),
    button && buttons({ ...button, style: 'primary' }),
  ]).map(markChatOnly);
}

/** Returns the paragraphs for an assistant that starts or resumes a round: the focus if it has been given that, or any reminder. */
export async function listAssistantOpening(part: RoundPart, context: InterviewContext): Promise<string[]> {
  const notes = listFocusNotes(part.state);
  const reminder = notes.length === 0 && (await describeReminder(part, context));
  return reminder ? [`Tell the candidate once: ${reminder.text}`] : notes;
}

/** Returns the requester's running round, or the later one if they have two. */
export async function findOwnRunningPart({
  store,
  learner,
  now,
}: InterviewContext): Promise<RoundPart | undefined> {
  const parts = compact([
    await store.interviews.findActive(learner.id),
    ...(await store.behavioralRounds.listActive(learner.id)),
  ]);
  return parts.filter((part) => !isPartOver(part, now())).sort((a, b) => b.at - a.at)[0];
}

/** Adds the reminder to the reply with which the requester's round has started, where only they can see it. */
export async function addReminder(response: Reply, context: InterviewContext): Promise<Reply> {
  const part = await findOwnRunningPart(context);
  const blocks = part ? await offerFocusReminder(part, context) : [];
  if (blocks.length === 0) return response;
  if (response.blocks.length === 0) return privateReply(...blocks);
  return response.private || context.channelRef.isDirect
    ? appendBlocks(response, blocks)
    : { ...response, privateFollowUp: blocks };
}

/**
 * Shares the requester's focus with those who lead their round now, and returns the updated round. The caller checks that
 * the requester is its candidate.
 *
 * @throws UserError if the round is over, or there is no focus or nobody to share it with.
 */
export async function shareFocus(part: RoundPart, context: InterviewContext): Promise<RoundPart> {
  const { learner, now } = context;
  if (isPartOver(part, now()))
    throw new UserError('That interview is over. You can share your focus when your next one starts.');
  const focus = part.state.focus?.text ?? interviewPreferences.of(learner).focus;
  if (!focus) throw new UserError('You have no focus to share. You can set one in any debrief.');
  const shared = { text: focus, readers: await listLeaders(part, context) };
  if (shared.readers.length === 0)
    throw new UserError('This interview has no interviewer or language model to share your focus with.');
  const saved = (await updatePart(part, 'focus', (state) => addFocusReaders(state, shared), context)) ?? part;
  for (const reader of listHumanReaders(shared.readers)) await cacheFocusQuestion(saved, reader, context);
  return saved;
}

const getQuestionTextName = (ref: DebriefRef) =>
  `shared focus ${'roundId' in ref ? `behavioral ${ref.roundId}` : ref.interviewId}`;

/** Caches what an interviewer's feedback form may say of the focus, which is nothing unless they are a reader. */
export async function cacheFocusQuestion(
  part: RoundPart,
  learner: number,
  services: InterviewServices,
): Promise<void> {
  if (!part.state.focus) return;
  const focus = findSharedFocus(part.state, learner) ?? '';
  await cacheLearnerFormText(learner, getQuestionTextName(getPartRef(part)), focus, services);
}

/**
 * Adds the question about the focus to a reader's feedback form, as its first field. If the round has a focus that wasn't
 * cached lately, as after a restart, its readers are unknown. The question is then optional, and doesn't quote it.
 */
export function addFocusQuestion(
  form: Form,
  args: DebriefRef & { readonly topic?: 'focus' },
  event: ChatEvent,
): Form {
  const focus = canSender('use-focus', event)
    ? getFormDraft(event.user, getQuestionTextName(args))?.text
    : '';
  if (!(focus ?? args.topic)) return form;
  const label = focus ? 'How did they do on their focus?' : 'If they shared a focus, how did it go?';
  const options = FOCUS_RESULTS.map((value) => ({ value, label: FOCUS_RESULT_LABELS[value] }));
  return {
    ...form,
    about: compact([form.about, focus && formatFocus(focus, 'Their focus')]).join('\n\n'),
    fields: [{ kind: 'one', name: 'focus', label, required: Boolean(focus), options }, ...form.fields],
  };
}

/** Returns the answer in a submitted feedback form, unless its author wasn't given the focus. */
export const readFocusResult = (
  submission: ActionInteraction,
  { state }: RoundPart,
  learner: number,
): FocusResult | undefined =>
  findSharedFocus(state, learner) ? parseFocusResult(getFormFieldValue(submission, 'focus')) : undefined;

/** Call this before erasing a learner, because others' forms may be about to show their focus or their advice. */
export async function forgetQuotedWords(learner: number, services: InterviewServices): Promise<void> {
  const { store } = services;
  const others: number[] = [];
  for (const { round: key } of await store.attendance.listByLearner(learner)) {
    const { last } = (await loadRoundByKey(key, services)) ?? {};
    if (last)
      others.push(
        ...(last.learner === learner ? listHumanReaders(last.state.focus?.readers ?? []) : [last.learner]),
      );
  }
  for (const other of uniq(others))
    await clearFormDrafts(await store.learners.listIdentities(other), services);
}
