/** `/settings assistant`, which creates and revokes the token that connects an AI assistant. */
import { assertFullAccountAccess } from '../../../../bot/access.ts';
import { UserError } from '../../../../bot/command.ts';
import { listClientSetups } from '../../../../chat/assistant-tokens.ts';
import {
  type Button,
  buttons,
  code,
  footnote,
  formatUtcDateTime,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { matchesLoopbackHost } from '../../../../lib/loopback.ts';
import { settingsActions } from '../../actions.ts';
import type { AccountContext } from '../../services.ts';

const REVOKE_BUTTON: Button = { action: settingsActions.revoke.id(), label: 'Revoke token' };
const WEB_APP_HINT =
  'To create a token, select your name at the top of the web app, and then **Connect an assistant**.';

/** The web app stores its chat messages, and an assistant must not be handed a credential. */
const canShowTokenInChat = ({ user }: AccountContext) =>
  user.platform === 'discord' || user.platform === 'slack';

/** @throws UserError for a guest or an assistant, and in a process that has no web server. */
export async function createAssistantToken(context: AccountContext): Promise<{ token: string; url: string }> {
  const { assistantTokens, learner, user, channelRef } = context;
  assertFullAccountAccess(context);
  if (!assistantTokens) throw new UserError('Tokens need a running server. Start one with `quorum start`.');
  return { token: await assistantTokens.create(learner.id, user, channelRef), url: assistantTokens.url };
}

export async function showAssistantToken(context: AccountContext): Promise<Reply> {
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

export async function issueAssistantToken(context: AccountContext): Promise<Reply> {
  if (!canShowTokenInChat(context)) return showAssistantToken(context);
  const { token, url } = await createAssistantToken(context);
  return privateReply(
    text(
      'Copy the setup for your assistant now, because I can’t show this token again. Anyone who has it can read and add to your work, so don’t share it.',
    ),
    ...listClientSetups(url, token).flatMap((setup) => [text(`**${setup.label}**`), code(setup.text)]),
    ...(matchesLoopbackHost(new URL(url).hostname)
      ? [
          text(
            'This address works only on the machine that runs Quorum. Its operator can share it by setting `PUBLIC_URL` and `WEB_TOKEN`.',
          ),
        ]
      : []),
    footnote(
      'Other clients need the same address and header. Those that require OAuth, such as ChatGPT, can’t connect.',
    ),
    buttons(REVOKE_BUTTON),
  );
}

export async function revokeAssistantToken({ store, learner }: AccountContext): Promise<Reply> {
  await store.assistantTokens.deleteByLearner(learner.id);
  return privateReply(text('Your token no longer works. The progress that you made with it is kept.'));
}
