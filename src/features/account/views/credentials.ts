/** The messages of `/settings assistant` and `/settings browser`, which hand out tokens and sign-in links. */

import { listClientSetups } from '../../../chat/assistant-tokens.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  formatUtcDateTime,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { matchesLoopbackHost } from '../../../lib/loopback.ts';
import { settingsActions } from '../actions.ts';
import { LINK_LIFETIME_MINUTES, SESSION_LIFETIME_DAYS } from '../rules/credentials.ts';
import type { AccountViewContext } from '../services.ts';

const REVOKE_BUTTON: Button = { action: settingsActions.revoke.id(), label: 'Revoke token' };
const WEB_APP_HINT =
  'To create a token, select your name at the top of the web app, and then **Connect an assistant**.';
const LOOPBACK_HINT =
  'This address works only on the machine that runs Quorum. Its operator can share it by setting `PUBLIC_URL` and `WEB_TOKEN`.';

/** The web app stores its chat messages, and an assistant must not be handed a credential. */
export const canShowTokenInChat = ({ user }: AccountViewContext): boolean =>
  user.platform === 'discord' || user.platform === 'slack';

export async function buildTokenStatusReply(context: AccountViewContext): Promise<Reply> {
  const existing = await context.store.assistantTokens.findByLearner(context.learner.id);
  const revokeButtons = existing ? [REVOKE_BUTTON] : [];
  const status = text(
    `With a token, an AI assistant can use Quorum as you and share your progress. ${existing ? `You created yours on ${formatUtcDateTime(existing.createdAt)}.` : 'You don’t have one.'}`,
  );
  if (!canShowTokenInChat(context))
    return privateReply(status, text(WEB_APP_HINT), ...revokeButtons.map((button) => buttons(button)));
  const label = existing ? 'Replace token' : 'Create token';
  return privateReply(
    status,
    buttons({ action: settingsActions.token.id(), label, style: 'primary' }, ...revokeButtons),
  );
}

export function buildNewTokenReply({ token, url }: { readonly token: string; readonly url: string }): Reply {
  return privateReply(
    text(
      'Copy the setup for your assistant now, because I can’t show this token again. Anyone who has it can read and add to your work, so don’t share it.',
    ),
    ...listClientSetups(url, token).flatMap((setup) => [text(`**${setup.label}**`), code(setup.text)]),
    ...(matchesLoopbackHost(new URL(url).hostname) ? [text(LOOPBACK_HINT)] : []),
    footnote(
      'Other clients need the same address and header. Those that require OAuth, such as ChatGPT, can’t connect.',
    ),
    buttons(REVOKE_BUTTON),
  );
}

const SIGN_OUT_BUTTON: Button = { action: settingsActions.signout.id(), label: 'Sign out of all browsers' };

export const buildNoSignInReply = (): Reply =>
  privateReply(
    text(
      'Sign-in links aren’t set up here. The person who runs Quorum can turn them on by setting `PUBLIC_URL` and `WEB_TOKEN`. If you can already reach the web app, **Link account** in `/settings` connects it to this account.',
    ),
  );

export const buildChatOnlySignInReply = (): Reply =>
  privateReply(text('You can get a sign-in link only in Discord or Slack.'), buttons(SIGN_OUT_BUTTON));

export function buildSignInLinkReply(url: string): Reply {
  return privateReply(
    text(`**[Open Quorum in your browser](${url})**`),
    footnote(
      `This link signs you in for ${SESSION_LIFETIME_DAYS} days, so don’t share it. It works once, within ${LINK_LIFETIME_MINUTES} minutes, and replaces any earlier link.`,
    ),
    buttons(SIGN_OUT_BUTTON),
  );
}
