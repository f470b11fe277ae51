import { randomBytes } from 'node:crypto';
import { MINUTE_MS } from '@quorum/util';
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { UserError } from '../../../../bot/command.ts';
import { offerConfirmation } from '../../../../bot/confirmation.ts';
import { getLocalDate } from '../../../../bot/learner-days.ts';
import { escapeDisplayName } from '../../../../chat/display-names.ts';
import { buttons, type Form, footnote, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { formatCommandForAllPlatforms, PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { refreshThreadAnswers } from '../../../daily/index.ts';
import { loadCurrentStreak } from '../../../leaderboard/index.ts';
import { settingsActions } from '../../actions.ts';
import type { LinkPreview } from '../../api.ts';
import type { AccountContext } from '../../services.ts';
import type { LinkCodeRejection } from '../../store/account-links.ts';

/** Account linking: a short-lived code merges a learner's accounts on two platforms. */

const LINK_CODE_TTL_MS = 10 * MINUTE_MS;
/** Crockford's base32, which avoids characters that are easily confused when copied by hand. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 8;

export const ACCOUNT_LINK_CODE_FORM: Form = {
  action: settingsActions.linked.id(),
  title: 'Link account',
  submit: 'Link',
  fields: [
    { kind: 'line', name: 'code', label: 'Code from your other account', required: true, maxLength: 20 },
  ],
};

/** Returns a new code for the requester's account, such as `7KQ2-M9XA`. */
export async function createLinkCode(context: AccountContext): Promise<string> {
  assertFullAccountAccess(context);
  const { store, learner, now } = context;
  for (;;) {
    const code = [...randomBytes(CODE_LENGTH)].map((byte) => ALPHABET[byte % 32]).join('');
    if (await store.accountLinks.issueCode(learner.id, code, now() + LINK_CODE_TTL_MS, now()))
      return `${code.slice(0, 4)}-${code.slice(4)}`;
  }
}

export const issueAccountLinkCode = async (context: AccountContext): Promise<Reply> =>
  privateReply(
    text(
      `Your code is **${await createLinkCode(context)}**. It can be used once and expires in 10 minutes. From your other account, run ${formatCommandForAllPlatforms('/settings')}, and press **Link account** and then **Enter a code**.`,
    ),
    footnote(
      'Linking permanently merges the answers, flashcards, points and streaks of both accounts. Don’t share this code with anyone.',
    ),
    buttons({ action: settingsActions.code.id(), label: 'Enter a code' }),
  );

const REJECTION_MESSAGES: Readonly<Record<LinkCodeRejection, string>> = {
  unknown:
    'That code is invalid or has expired. Codes can be used once and expire after 10 minutes. To get a new one, select *Link account* in the settings of your other account.',
  'own-code': 'That code was created by this account. Enter it from your other account.',
  'too-many-guesses': 'You entered too many incorrect codes. Try again in an hour.',
};

/**
 * Finds whose code was typed, so that the user can check it. Someone may have talked them into entering it.
 * @throws UserError if the code is malformed, unknown or the requester's own, or after too many guesses.
 */
export async function previewLink(input: string, context: AccountContext): Promise<LinkPreview> {
  assertFullAccountAccess(context);
  const { store, learner, now } = context;
  const code = input.toUpperCase().replace(/[\s-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1');
  if (!new RegExp(`^[${ALPHABET}]{${CODE_LENGTH}}$`).test(code))
    throw new UserError(
      `\`${input.trim().slice(0, 20)}\` is not a valid code. A code has ${CODE_LENGTH} letters and digits, such as \`7KQ2-M9XA\`. To get one, select *Link account* in the settings of your other account.`,
    );
  const ownerId = await store.accountLinks.findCodeOwner(learner.id, code, now());
  if (typeof ownerId === 'string') throw new UserError(REJECTION_MESSAGES[ownerId]);
  const owner = await store.learners.get(ownerId);
  if (!owner) throw new UserError(REJECTION_MESSAGES.unknown);
  const identities = await store.learners.listIdentities(ownerId);
  const platforms = new Set(identities.map(({ platform }) => PLATFORM_TRAITS[platform].name));
  return { code, name: owner.name, platformNames: [...platforms] };
}

export async function askToConfirmLink(input: string, context: AccountContext): Promise<Reply> {
  const { code, name, platformNames } = await previewLink(input, context);
  return privateReply(
    text(
      `Link this account with **${escapeDisplayName(name)}** (${platformNames.join(', ')})? Their histories will be merged, and either account will be able to read, export and erase all of it. **This can’t be undone.**`,
    ),
    footnote(
      'Continue only if you created this code yourself. Where both accounts have a setting, or a result for the same sketch, the older account’s is kept.',
    ),
    buttons(
      await offerConfirmation(
        { action: settingsActions.merge.id({ code }), label: 'Link accounts' },
        context,
      ),
    ),
  );
}

/**
 * Merges the requester's account with that of the code's owner.
 *
 * @returns The id of the merged learner, and a warning in Markdown if a withdrawn answer is still in its thread.
 */
export async function mergeAccounts(code: string, context: AccountContext) {
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const ownerId = await store.accountLinks.findCodeOwner(learner.id, code, now());
  if (typeof ownerId === 'string') throw new UserError(REJECTION_MESSAGES[ownerId]);
  // Linking withdraws an answer if the other account is hidden, or wrote one for the same post.
  const answerMessageIds = await store.discussions.listThreadMessageIds([learner.id, ownerId]);
  const result = await store.accountLinks.redeemCode(
    learner.id,
    code,
    now(),
    learning.getReplayer(learner),
    getLocalDate,
  );
  if (typeof result === 'string') throw new UserError(REJECTION_MESSAGES[result]);
  return { mergedId: result, warning: await refreshThreadAnswers(answerMessageIds, context) };
}

export async function redeemAccountLinkCode(code: string, context: AccountContext): Promise<Reply> {
  const { store, learner, now } = context;
  const { mergedId, warning } = await mergeAccounts(code, context);
  const mergedLearner = (await store.learners.get(mergedId)) ?? learner;
  const answerCount = (await store.answers.listByLearner(mergedId)).filter(
    (r) => r.undoneAt === undefined,
  ).length;
  const { lengthDays } = await loadCurrentStreak(store, mergedLearner, now());
  return privateReply(
    text(
      `Your accounts are linked. You now have **${answerCount}** ${answerCount === 1 ? 'answer' : 'answers'} and ${lengthDays === 0 ? 'no active streak' : `a **${lengthDays}-day** streak`}.`,
    ),
    ...(warning ? [text(warning)] : []),
    footnote('Questions that you answered on both accounts earn points only once.'),
    buttons({ action: settingsActions.show.id(), label: 'Settings' }),
  );
}
