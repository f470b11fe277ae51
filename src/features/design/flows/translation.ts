/** Readbacks outside an interview, which come from an assistant or from a test that assumed nothing. */
import { HOUR_MS } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import type { JudgeTarget, PendingTranslation, TranslationReview } from '../api.ts';
import { isSameTarget, type TargetRequest } from '../rules/targets.ts';
import { getTranslatedWords } from '../rules/translated-words.ts';
import type { Translation } from '../rules/translation.ts';
import type { ReviewedTranslation } from '../rules/translation-review.ts';
import type { JudgeContext } from '../services.ts';
import type { TranslationContent } from '../store/translations.ts';
import { submitDesign } from './submissions.ts';
import { refreshUnlockedTarget } from './targets.ts';
import { checkAssistantTranslation } from './translation-check.ts';

/** Quorum can't see where an assistant's conversation ends. After this long, the user gets the whole design again. */
const ASSISTANT_CONVERSATION_MS = HOUR_MS;

const STALE_READBACK_TEXT =
  'That readback is no longer current, so nothing was submitted. Use the latest one, or describe your design again.';

/** Every confirmation of a readback has the same key, so they make one submission. */
const getConfirmationKey = (id: number) => `translation:${id}`;

/** A follow-up starts from the solution to the original problem. */
export const findStartingDesign = async (
  { problem, followUp }: JudgeTarget,
  { store, learner }: JudgeContext,
) =>
  followUp > 0
    ? (await store.designSubmissions.findSolution(learner.id, { problem, followUp: 0 }))?.text
    : undefined;

export const findLatestTranslation = async (target: JudgeTarget, { store, learner }: JudgeContext) =>
  (await store.designTranslations.list(learner.id)).find((one) => isSameTarget(one, target));

/** Returns what the next translation builds on, in which nothing is left to confirm. */
const toConversation = ({ design, review: _review, testId: _testId, ...content }: TranslationContent) => ({
  ...content,
  shownDesign: design ?? content.shownDesign,
});

async function saveTranslation(
  target: JudgeTarget,
  { design, review }: ReviewedTranslation,
  content: TranslationContent,
  { store, learner }: JudgeContext,
): Promise<PendingTranslation> {
  // A guess is not kept, so that it can be neither confirmed nor exported.
  const id = await store.designTranslations.replace(learner.id, target, {
    ...content,
    ...(review.kind === 'readback' && { design, review, shownDesign: undefined }),
  });
  return { id, review };
}

/**
 * Reviews what an assistant wrote. Quorum can't see its conversation, so the quotes remain unverified.
 *
 * @throws UserError or InvalidInputError if the problem is unavailable or the text has mistakes.
 */
export async function receiveTranslation(
  request: TargetRequest,
  translation: Translation,
  context: JudgeContext,
) {
  const target = await refreshUnlockedTarget(request, context);
  const receivedAt = context.now();
  const earlier = toConversation((await findLatestTranslation(target, context))?.content ?? {});
  const isRecent =
    earlier.receivedAt !== undefined && receivedAt - earlier.receivedAt < ASSISTANT_CONVERSATION_MS;
  const shownDesign = isRecent ? earlier.shownDesign : undefined;
  const source = {
    brief: target.summary.brief,
    previousDesign: await findStartingDesign(target, context),
    shownDesign,
  };
  const reviewed = await checkAssistantTranslation(target, translation, source, context);
  return {
    ...(await saveTranslation(target, reviewed, { shownDesign, receivedAt }, context)),
    notes: reviewed.notes,
  };
}

async function requireReadback(id: number, { store, learner }: JudgeContext) {
  const stored = (await store.designTranslations.list(learner.id)).find((one) => one.id === id);
  if (stored?.content.design === undefined) throw new UserError(STALE_READBACK_TEXT);
  return { ...stored, design: stored.content.design };
}

/** @throws UserError if the readback is someone else's, or has been replaced or withdrawn. */
export async function loadTranslationReview(id: number, context: JudgeContext): Promise<TranslationReview> {
  const { review } = (await requireReadback(id, context)).content;
  if (!review) throw new UserError(STALE_READBACK_TEXT);
  return review;
}

/**
 * Submits exactly the text that was read back. It is safe to repeat.
 *
 * @throws UserError if the readback is someone else's, or has been replaced or withdrawn.
 */
export async function confirmTranslation(id: number, context: JudgeContext) {
  const stored = await requireReadback(id, context);
  const target = await refreshUnlockedTarget(stored, context);
  return submitDesign(
    target,
    stored.design,
    { ...context, eventKey: getConfirmationKey(id) },
    { translatedFrom: getTranslatedWords(stored.content.review) },
  );
}

/** Keeps a readback that the learner has called wrong from being confirmed, and returns its problem. */
export async function withdrawTranslation(
  id: number,
  context: JudgeContext,
): Promise<JudgeTarget & { readonly content: TranslationContent }> {
  const stored = await requireReadback(id, context);
  // Once it has been judged, it is the design that the next change starts from.
  if (await context.store.designSubmissions.findByEvent(getConfirmationKey(id))) return stored;
  await context.store.designTranslations.replace(context.learner.id, stored, toConversation(stored.content));
  return stored;
}
