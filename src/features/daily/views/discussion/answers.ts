/** Shows a discussion's answers in a private reply, and the form in which a member writes theirs. */

import { escapeMarkdown, formatCountWithNoun, truncateAtWord } from '@quorum/util';
import { chunk, compact } from 'es-toolkit';
import type { ActionInteraction } from '../../../../bot/command.ts';
import { getFormDraft } from '../../../../bot/form-drafts.ts';
import { createContinueButton } from '../../../../bot/links.ts';
import { SELECT_MENU_LIMITS } from '../../../../bot/paged-menu.ts';
import { type PublishRefusal, REFUSAL_REASONS } from '../../../../bot/publishing.ts';
import { disambiguateNames } from '../../../../chat/display-names.ts';
import {
  type Button,
  buttons,
  type ChatUser,
  type Form,
  type FormField,
  footnote,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  type SelectOption,
  text,
} from '../../../../chat/index.ts';
import type { Question } from '../../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import {
  AI_FEEDBACK_LABEL,
  buildComparisonBlocks,
  buildSayItForm,
  findFeedbackModel,
  formatFeedbackNotice,
  offerFix,
  offerReviewsOrContinue,
} from '../../../practice/index.ts';
import { createReadButton, createSayButton, dailyActions, type SayArgs } from '../../actions.ts';
import type { DailyPost } from '../../rules/post.ts';
import type { DailyViewContext, DailyViewServices } from '../../services.ts';
import { assertNotOpenAgain, type Play } from '../find-post.ts';
import { buildOwnAnswerButton } from '../question.ts';
import type { Discussion, DiscussionAccess } from './access.ts';

const PAGE_SIZE = 5;

export const toMemberOption = (member: {
  readonly learner: number;
  readonly name: string;
}): SelectOption => ({
  value: String(member.learner),
  label: truncateAtWord(member.name, SELECT_MENU_LIMITS.label),
});

export const createFeedbackButton = (postId: number): Button => ({
  action: dailyActions.feedback.id({ kind: 'post', postId }),
  label: AI_FEEDBACK_LABEL,
});

/** These name a member's answer and its audience, in the cache from which forms are built. Both are empty if they have none. */
export const getAnswerTextName = (postId: number): string => `answer/${postId}`;
export const getAudienceName = (postId: number): string => `answer/${postId}/audience`;

type OwnAnswer = NonNullable<DiscussionAccess['ownAnswer']>;

export const getAudience = ({ isShared, refusal }: OwnAnswer): 'channel' | 'me' =>
  isShared || refusal === 'unchecked' ? 'channel' : 'me';

function describePrivateAnswer({ refusal }: OwnAnswer, { learner }: DailyViewContext): string {
  if (learner.hidden) return 'Only you can read your answer, because you’re hidden.';
  if (!refusal) return 'Only you can read your answer.';
  const reason = REFUSAL_REASONS[refusal];
  return refusal === 'unchecked'
    ? `Only you can read your answer for now, because ${reason}. I’ll keep trying for a day, and share it once I know.`
    : `Only you can read your answer. It was kept private because ${reason}.`;
}

/** Members choose their names too, so a name is escaped like the answer. */
export const buildAnswerBlock = (answer: { readonly name: string; readonly text: string }): MessageBlock =>
  text(`**${escapeMarkdown(answer.name)}:** ${escapeMarkdown(answer.text)}`);

/** Returns a verdict's way into the follow-up: the form, or the answers once the member has written theirs. */
export async function offerFollowUp(
  { id }: DailyPost,
  question: Question,
  { store, learner }: DailyViewContext,
): Promise<Button | undefined> {
  if (!question.followUp) return undefined;
  const hasWritten = await store.discussions.findAnswer(id, learner.id);
  return { ...(hasWritten ? createReadButton(id) : createSayButton(id, question.id)), style: 'primary' };
}

/** A design review goes on to its fixes, which its verdict keeps for after the follow-up. */
async function offerNextStep(
  { post, question }: Discussion,
  play: Play | undefined,
  context: DailyViewContext,
): Promise<Button> {
  const { learning, now } = context;
  if (!question) return createContinueButton();
  const isReview = play?.session !== undefined && learning.bank.getFix(question.id) !== undefined;
  const item = isReview && (await learning.findItem(play.session, 0, now(), question));
  const fixButton = item && offerFix(item, learning.bank);
  return fixButton
    ? { ...fixButton, style: 'primary' }
    : offerReviewsOrContinue(question, post.season?.unitId, context);
}

/**
 * Shows as much of a discussion as the member may read.
 *
 * @param page Counts from 0, which has the newest answers. With `none`, teammates' answers stay behind a button.
 */
export async function buildDiscussionBlocks(
  discussion: Discussion,
  { isOpen, isModerator, ownAnswer, play, isRemoved, canRead }: DiscussionAccess,
  context: DailyViewContext,
  page: number | 'none' = 0,
): Promise<MessageBlock[]> {
  const { store, learner } = context;
  const { post, question, followUp, strongAnswer, title, closesAt, channelRef } = discussion;
  const args = { kind: 'post', postId: post.id } as const;
  const hasPlayed = play !== undefined;
  if (!hasPlayed && !canRead)
    return [
      text(
        'Play the question first, because the answers would give it away. Then press **Read the answers** again.',
      ),
      buttons({ ...buildOwnAnswerButton(post), label: 'Play it', style: 'primary' }),
    ];
  if (!hasPlayed) await assertNotOpenAgain(post, context);
  // The exam draws on the same questions.
  const isWithheld = await store.exams.isTakingExam(learner.id, context.now());
  const shared = disambiguateNames(
    await store.discussions.listShared(post.id, getWorkspaceScope(channelRef)),
  );
  const others = shared.filter((answer) => answer.learner !== learner.id);
  const pages = chunk(others, PAGE_SIZE);
  const index = page === 'none' || page >= pages.length ? 0 : page;
  const shown = canRead && !isWithheld && page !== 'none' ? (pages[index] ?? []) : [];
  const isPaged = shown.length > 0 && pages.length > 1;
  const canRemove = isModerator && shown.length > 0;
  // Only the first page shows the member's own answer.
  const model = question && ownAnswer && index === 0 && !isWithheld ? findFeedbackModel(context) : undefined;
  // A phone has room for five controls, and the closed post has this one too.
  const offersResult = question !== undefined && !isOpen && !(model && (isPaged || canRemove));
  const notes = compact([
    ownAnswer &&
      (others.length < shared.length
        ? 'Your answer is shared with the channel.'
        : describePrivateAnswer(ownAnswer, context)),
    isRemoved && 'An organizer removed your answer, so you can’t share one for this question.',
    isWithheld && 'The other answers are unavailable until you finish your exam.',
    isPaged && `Page ${index + 1} of ${pages.length}.`,
    others.length === 0 && page !== 'none' && `Nobody else has shared an answer${isOpen ? ' yet' : ''}.`,
    others.length > 0 &&
      !canRead &&
      `To read ${formatCountWithNoun(others.length, 'answer')} from your group, write your own, or wait until ${formatTimeTag(closesAt)}.`,
    isOpen &&
      ownAnswer &&
      question &&
      'The next post’s **Previous** button will show any answers that come later.',
    model && formatFeedbackNotice(model),
  ]);
  const controls = compact<Button | false | undefined>([
    await offerNextStep(discussion, play, context),
    model && createFeedbackButton(post.id),
    hasPlayed && !ownAnswer && createSayButton(post.id, question?.id),
    page === 'none' && canRead && others.length > 0 && createReadButton(post.id),
    isPaged && {
      action: dailyActions['answer-page'].id({ ...args, page: index + 1 }),
      label: index + 1 < pages.length ? 'Older answers' : 'Newest answers',
    },
    offersResult && { ...buildOwnAnswerButton(post), ...(!hasPlayed && { label: 'Play it' }) },
    hasPlayed &&
      ownAnswer && {
        action: dailyActions.say.id({
          ...args,
          questionId: question?.id,
          editing: getAudience(ownAnswer),
        }),
        label: 'Edit mine',
      },
    ownAnswer && { action: dailyActions['delete-answer'].id(args), label: 'Delete mine' },
  ]);
  return compact<MessageBlock | false>([
    text(`**${title}**\n*${followUp}*`),
    ...(index === 0 ? buildComparisonBlocks(ownAnswer?.text, isWithheld ? undefined : strongAnswer) : []),
    ...shown.map(buildAnswerBlock),
    notes.length > 0 && footnote(notes.join(' ')),
    buttons(...controls),
    canRemove && {
      kind: 'select',
      role: 'compact-menu',
      action: dailyActions.unshare.id(args),
      placeholder: 'Remove an answer (organizers only)',
      options: shown.map(toMemberOption),
    },
  ]);
}

const createAudienceField = (audience = 'channel'): FormField => ({
  name: 'audience',
  kind: 'one',
  label: 'Who can read it?',
  hint: 'When the question closes, a shared answer of ten words or more may be posted in its thread.',
  required: true,
  options: [
    { value: 'channel', label: 'This channel, with my name' },
    { value: 'me', label: 'Only me' },
  ],
  value: [audience],
});

/** It opens on the member's earlier answer and its audience, from whichever button, so that rewording changes no audience. */
export function buildAnswerForm(
  { args }: ActionInteraction<SayArgs>,
  { learning }: Pick<DailyViewServices, 'learning'>,
  user: ChatUser,
): Form {
  const followUp = learning.bank.get(args.questionId ?? '')?.followUp;
  const earlier = getFormDraft(user, getAnswerTextName(args.postId))?.text || undefined;
  // The button may be older than the answer's latest change.
  const known = getFormDraft(user, getAudienceName(args.postId))?.text;
  const editing = known === 'channel' || known === 'me' ? known : args.editing;
  const form = buildSayItForm(dailyActions.say.id({ ...args, editing, notice: 'thread' }), followUp, earlier);
  return { ...form, fields: [...form.fields, createAudienceField(editing)] };
}

export const buildWithheldNotice = (answer: string, refusal: PublishRefusal, channel: string): MessageBlock =>
  text(
    `I didn’t post your answer in ${formatChannelTag(channel)}, because ${REFUSAL_REASONS[refusal]}. Only you can read it: “${escapeMarkdown(answer)}”`,
  );
