/** Implements the tokens that `src/chat/assistant-tokens.ts` describes. */
import { createHmac, randomBytes } from 'node:crypto';
import { assertFullAccountAccess } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { type AssistantTokens, isAssistantId, MCP_PATH } from '../../../chat/assistant-tokens.ts';
import type { AccountContext, AccountServices } from '../services.ts';
import { hasLeftWorkspace, MEMBERSHIP_CHECK_INTERVAL_MS } from '../views/membership.ts';

/** @param webApp The web app's address and the value of `WEB_TOKEN`. */
export function createAssistantTokens(
  webApp: { readonly url: string; readonly accessToken?: string },
  { store, now, messenger, allowlist }: Pick<AccountServices, 'store' | 'now' | 'messenger' | 'allowlist'>,
): AssistantTokens {
  // The access token is the key, so an operator who changes it to lock someone out also locks out their assistant.
  const hashToken = (token: string) =>
    createHmac('sha256', webApp.accessToken ?? '')
      .update(`assistant\n${token}`)
      .digest('hex');

  return {
    url: `${webApp.url.replace(/\/+$/, '')}/${MCP_PATH}`,
    async create(learner, user, channelRef) {
      const token = `quorum-${randomBytes(32).toString('hex')}`;
      // A learner keeps their id, because an interview in progress belongs to its conversation.
      const existing = (await store.learners.listIdentities(learner)).find(({ userId }) =>
        isAssistantId(userId),
      );
      await store.assistantTokens.save({
        learner,
        tokenHash: hashToken(token),
        assistantId: existing?.userId ?? `assistant-${randomBytes(8).toString('hex')}`,
        chatUserId: user.id,
        channelRef,
        checkedAt: now(),
        createdAt: now(),
      });
      return token;
    },
    async authenticateOrRevoke(token) {
      const row = await store.assistantTokens.find(hashToken(token));
      if (!row || (await allowlist?.isExcluded(row.chatUserId, row.channelRef))) return undefined;
      if (now() - row.checkedAt >= MEMBERSHIP_CHECK_INTERVAL_MS) {
        if (await hasLeftWorkspace(row, messenger)) {
          await store.assistantTokens.delete(row.tokenHash);
          return undefined;
        }
        await store.assistantTokens.markChecked(row.tokenHash, now());
      }
      return { id: row.assistantId, name: row.name };
    },
  };
}

/** @throws UserError for a guest or an assistant, and in a process that has no web server. */
export async function createAssistantToken(context: AccountContext): Promise<{ token: string; url: string }> {
  const { assistantTokens, learner, user, channelRef } = context;
  assertFullAccountAccess(context);
  if (!assistantTokens) throw new UserError('Tokens need a running server. Start one with `quorum start`.');
  return { token: await assistantTokens.create(learner.id, user, channelRef), url: assistantTokens.url };
}
