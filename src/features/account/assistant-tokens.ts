/** Implements the tokens that `src/chat/assistant-tokens.ts` describes. */
import { createHmac, randomBytes } from 'node:crypto';
import { type AssistantTokens, isAssistantId, MCP_PATH } from '../../chat/assistant-tokens.ts';
import { hasLeftWorkspace, MEMBERSHIP_CHECK_INTERVAL_MS } from './membership.ts';
import type { AccountServices } from './services.ts';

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
    async findAssistant(token) {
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
