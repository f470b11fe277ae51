/** Guards the MCP endpoint. Only a member's token opens it, and that token opens nothing else. */
import type { Hono } from 'hono';
import { MCP_PATH } from '../../src/chat/assistant-tokens.ts';
import { createSlidingWindowLimiter, getClientNetworkId } from './auth.ts';
import { HttpRequestError } from './decode.ts';
import { readJsonBody } from './files.ts';
import { limitBodySize, type WebHonoEnv } from './guards.ts';
import * as limits from './limits.ts';
import type { WebServices } from './options.ts';

export function addAssistantRoute(
  app: Hono<WebHonoEnv>,
  { tokens, serve }: NonNullable<WebServices['assistants']>,
  services: WebServices,
): void {
  const limitRequests = createSlidingWindowLimiter(limits.ENDPOINT_RATE_LIMIT, services.now);
  const limitToolCalls = createSlidingWindowLimiter(limits.USER_EVENT_RATE_LIMIT, services.now);
  const limitNetwork = createSlidingWindowLimiter(limits.NETWORK_EVENT_RATE_LIMIT, services.now);
  const limitWrongTokens = createSlidingWindowLimiter(limits.NETWORK_WRONG_TOKEN_LIMIT, services.now);
  const authenticateAssistant = async (authorization = '') => {
    const token = /^Bearer +(\S{1,100})$/i.exec(authorization)?.[1];
    return token === undefined ? undefined : tokens.authenticateOrRevoke(token);
  };

  app.all(
    `/${MCP_PATH}`,
    async (c, next) => {
      const networkId = getClientNetworkId(c, services);
      const assistant = await authenticateAssistant(c.req.header('authorization'));
      if (!assistant) {
        assertNoWait(limitWrongTokens(networkId));
        c.header('www-authenticate', 'Bearer realm="Quorum"');
        throw new HttpRequestError(
          401,
          'The token is missing or no longer valid. Create one with /settings assistant, and send it in the header "Authorization: Bearer TOKEN". OAuth is not supported.',
        );
      }
      assertNoWait(limitRequests(assistant.id) || limitNetwork(networkId));
      if (c.req.method !== 'POST') {
        c.header('allow', 'POST');
        throw new HttpRequestError(405, 'The MCP endpoint accepts only POST requests.');
      }
      c.set('member', assistant);
      await next();
    },
    limitBodySize(limits.MAX_ENDPOINT_BODY_BYTES),
    async (c) => {
      const body = await readJsonBody<{ method?: unknown }>(c);
      // A batch would count as one request. MCP dropped batches in its 2025-06-18 revision.
      if (Array.isArray(body)) throw new HttpRequestError(400, 'Send one JSON-RPC message per request.');
      if (body.method === 'tools/call') assertNoWait(limitToolCalls(c.var.member.id));
      return serve({
        request: c.req.raw,
        body,
        assistant: c.var.member,
        networkId: getClientNetworkId(c, services),
        isAuthorized: createTokenCheck(c.req.header('authorization')),
      });
    },
  );

  /** The check outlives the request, so it must not hold on to the request's body. */
  function createTokenCheck(authorization: string | undefined) {
    return async () => (await authenticateAssistant(authorization)) !== undefined;
  }
}

function assertNoWait(waitMs: number): void {
  const seconds = Math.ceil(waitMs / 1000);
  if (seconds > 0)
    throw new HttpRequestError(429, `Too many requests. Please try again in ${seconds} s.`, seconds);
}
