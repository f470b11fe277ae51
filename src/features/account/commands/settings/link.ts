import { randomBytes } from 'node:crypto';
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { UserError } from '../../../../bot/command.ts';
import { offerConfirmation } from '../../../../bot/confirmation.ts';
import { getLocalDate } from '../../../../bot/learner-days.ts';
import { escapeDisplayName } from '../../../../chat/display-names.ts';
import { buttons, type Form, footnote, privateReply, type Reply, text } from '../../../../chat/index.ts';
import { formatCommandForAllPlatforms, PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { loadCurrentStreak } from '../../../practice/index.ts';
import { settingsActions } from '../../actions.ts';
import type { AccountContext } from '../../services.ts';
import type { LinkCodeRejection } from '../../store/account-links.ts';

/** Account linking: a short-lived code merges a learner's accounts on two platforms. */

const LINK_CODE_TTL_MS = 10 * 60_000;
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

export async function issueAccountLinkCode(context: AccountContext): Promise<Reply> {
  assertFullAccountAccess(context);
  const { store, learner, now } = context;
  for (;;) {
    const code = [...randomBytes(CODE_LENGTH)].map((byte) => ALPHABET[byte % 32]).join('');
    if (!(await store.accountLinks.issueCode(learner.id, code, now() + LINK_CODE_TTL_MS, now()))) continue;
    const formattedCode = `${code.slice(0, 4)}-${code.slice(4)}`;
    return privateReply(
      text(
        `Your code is **${formattedCode}**. It can be used once and expires in 10 minutes. From your other account, run ${formatCommandForAllPlatforms('/settings')}, and press **Link account** and then **Enter a code**.`,
      ),
      footnote(
        'Linking permanently merges the answers, flashcards, points and streaks of both accounts. Don’t share this code with anyone.',
      ),
      buttons({ action: settingsActions.code.id(), label: 'Enter a code' }),
    );
  }
}

const REJECTION_MESSAGES: Readonly<Record<LinkCodeRejection, string>> = {
  unknown:
    'That code is invalid or has expired. Codes can be used once and expire after 10 minutes. To get a new one, select *Link account* in the settings of your other account.',
  'own-code': 'That code was created by this account. Enter it from your other account.',
  'too-many-guesses': 'You entered too many incorrect codes. Try again in an hour.',
};

/** The warning names the code's owner, because someone may have talked the user into entering it. */
export async function askToConfirmLink(input: string, context: AccountContext): Promise<Reply> {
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
  return privateReply(
    text(
      `Link this account with **${escapeDisplayName(owner.name)}** (${[...platforms].join(', ')})? Their histories will be merged, and either account will be able to read, export and erase all of it. **This can’t be undone.**`,
    ),
    footnote('Continue only if you created this code yourself.'),
    buttons(
      await offerConfirmation(
        { action: settingsActions.merge.id({ code }), label: 'Link accounts' },
        context,
      ),
    ),
  );
}

export async function redeemAccountLinkCode(code: string, context: AccountContext): Promise<Reply> {
  assertFullAccountAccess(context);
  const { store, learner, learning, now } = context;
  const result = await store.accountLinks.redeemCode(
    learner.id,
    code,
    now(),
    learning.createReplayer(learner),
    getLocalDate,
  );
  if (typeof result === 'string') throw new UserError(REJECTION_MESSAGES[result]);
  const mergedLearner = (await store.learners.get(result)) ?? learner;
  const answerCount = (await store.answers.listByLearner(result)).filter(
    (r) => r.undoneAt === undefined,
  ).length;
  const { lengthDays } = await loadCurrentStreak(store, mergedLearner, now());
  return privateReply(
    text(
      `Your accounts are linked. You now have **${answerCount}** ${answerCount === 1 ? 'answer' : 'answers'} and ${lengthDays === 0 ? 'no active streak' : `a **${lengthDays}-day** streak`}.`,
    ),
    footnote('Questions that you answered on both accounts earn points only once.'),
    buttons({ action: settingsActions.show.id(), label: 'Settings' }),
  );
}
