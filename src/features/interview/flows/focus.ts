/** Saves a member's focus, and keeps the text of its form ready. */

import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { cacheLearnerFormText } from '../../../bot/form-drafts.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { readMemberText } from '../../practice/index.ts';
import type { FocusSource } from '../api.ts';
import { MAX_FOCUS_LENGTH } from '../rules/focus.ts';
import { interviewPreferences } from '../rules/preferences.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { AdviceViewServices } from '../views/advice.ts';
import {
  CURRENT_FOCUS_NAME,
  describeCurrentFocus,
  describeFormAdvice,
  getFormTextName,
} from '../views/focus.ts';

interface FocusFormServices extends AdviceViewServices, Pick<InterviewServices, 'cluster'> {
  readonly store: AdviceViewServices['store'] & Pick<InterviewServices['store'], 'drafts' | 'learners'>;
}

/** Caches the text above the focus form, which must open without I/O. Call it before sending `createFocusButton`'s button. */
export async function cacheFocusForm(
  learner: Learner,
  services: FocusFormServices,
  source: FocusSource = {},
): Promise<void> {
  const { focus } = interviewPreferences.of(learner);
  const advice = await describeFormAdvice(learner, source, services);
  await cacheLearnerFormText(learner.id, getFormTextName(source), advice, services);
  await cacheLearnerFormText(learner.id, CURRENT_FOCUS_NAME, describeCurrentFocus(focus), services);
}

/**
 * Saves the requester's focus as one line, and returns it. An empty text clears it.
 *
 * @throws UserError if it is too long, or the requester is an assistant.
 */
export async function saveFocus(words: string, context: InterviewContext): Promise<string | undefined> {
  assertSenderCan('use-focus', context);
  const focus = readMemberText(words);
  const { length } = [...focus];
  if (length > MAX_FOCUS_LENGTH)
    throw new UserError(
      `A focus can have up to ${MAX_FOCUS_LENGTH} characters, but you entered ${length}. Please shorten it.`,
    );
  await context.store.learners.updatePreferences(
    context.learner.id,
    interviewPreferences.change({ focus: focus || null }),
  );
  await cacheLearnerFormText(context.learner.id, CURRENT_FOCUS_NAME, describeCurrentFocus(focus), context);
  return focus || undefined;
}
