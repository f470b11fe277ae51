/** Account linking: a short-lived code merges a learner's accounts on two platforms. */

import { randomBytes } from 'node:crypto';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import type { Reply } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { refreshThreadAnswers } from '../../daily/index.ts';
import type { LinkPreview } from '../api.ts';
import {
  LINK_CODE_ALPHABET,
  LINK_CODE_LENGTH,
  LINK_CODE_TTL_MS,
  type LinkCodeRejection,
  parseLinkCode,
  REJECTION_MESSAGES,
} from '../rules/credentials.ts';
import type { AccountContext } from '../services.ts';
import { buildLinkQuestion, createMergeButton } from '../views/link.ts';

/** Returns a new code for the requester's account, such as `7KQ2-M9XA`. */
export async function createLinkCode(context: AccountContext): Promise<string> {
  assertFullAccountAccess(context);
  const { store, learner, now } = context;
  for (;;) {
    const code = [...randomBytes(LINK_CODE_LENGTH)].map((byte) => LINK_CODE_ALPHABET[byte % 32]).join('');
    if (await store.accountLinks.issueCode(learner.id, code, now() + LINK_CODE_TTL_MS, now()))
      return `${code.slice(0, 4)}-${code.slice(4)}`;
  }
}

/**
 * Finds whose code was typed, so that the user can check it. Someone may have talked them into entering it. A wrong
 * code counts as a guess.
 * @throws UserError if the code is malformed, unknown or the requester's own, or after too many guesses.
 */
export async function tryLinkCode(input: string, context: AccountContext): Promise<LinkPreview> {
  assertFullAccountAccess(context);
  const { store, learner, now } = context;
  const code = parseLinkCode(input);
  const ownerId = requireAccepted(await store.accountLinks.tryCode(learner.id, code, now()));
  const owner = await store.learners.get(ownerId);
  if (!owner) throw new UserError(REJECTION_MESSAGES.unknown);
  const identities = await store.learners.listIdentities(ownerId);
  const platforms = new Set(identities.map(({ platform }) => PLATFORM_TRAITS[platform].name));
  return { code, name: owner.name, platformNames: [...platforms] };
}

export async function askToConfirmLink(input: string, context: AccountContext): Promise<Reply> {
  const preview = await tryLinkCode(input, context);
  return buildLinkQuestion(preview, await offerConfirmation(createMergeButton(preview), context));
}

/**
 * Merges the requester's account with that of the code's owner.
 *
 * @returns The id of the merged learner, and a warning in Markdown if a withdrawn answer is still in its thread.
 */
export async function mergeAccounts(code: string, context: AccountContext) {
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const ownerId = requireAccepted(await store.accountLinks.tryCode(learner.id, code, now()));
  // Linking withdraws an answer if the other account is hidden, or wrote one for the same post.
  const answerMessageIds = await store.discussions.listThreadMessageIds([learner.id, ownerId]);
  const replay = learning.getReplayer(learner);
  const result = await store.accountLinks.redeemCode(learner.id, code, now(), replay, getLocalDate);
  return {
    mergedId: requireAccepted(result),
    warning: await refreshThreadAnswers(answerMessageIds, context),
  };
}

function requireAccepted(result: number | LinkCodeRejection): number {
  if (typeof result === 'string') throw new UserError(REJECTION_MESSAGES[result]);
  return result;
}
