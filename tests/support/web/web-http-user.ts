import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { WebChatMessage } from '../../../adapters/web/wire.ts';

/**
 * Joins the web app without a browser. The user writes in their direct message channel unless another is
 * named.
 */
export async function joinWebAppOverHttp(url: string, name: string, channelName?: string) {
  const post = (path: string, body: object, cookie = '') =>
    fetch(`${url}${path}`, { method: 'POST', headers: { cookie }, body: JSON.stringify(body) });
  const joined = await post('/api/join', { name });
  const cookie = joined.headers.getSetCookie()[0]!.split(';')[0]!;
  const { id } = (await joined.json()) as { id: string };
  const channel = channelName ?? `@${id}`;
  const messages = async (thread?: string): Promise<WebChatMessage[]> => {
    const path = `${url}/api/history?${new URLSearchParams({ channel, ...(thread && { thread }) })}`;
    return ((await (await fetch(path, { headers: { cookie } })).json()) as { messages: WebChatMessage[] })
      .messages;
  };
  return {
    messages,
    press: (message: string, action: string) =>
      post('/api/event', { kind: 'press', id: randomUUID(), message, action }, cookie),
    choose: (message: string, action: string, ...values: string[]) =>
      post('/api/event', { kind: 'choose', id: randomUUID(), message, action, values }, cookie),
    sendOnce: (text: string) =>
      post('/api/event', { kind: 'write', id: randomUUID(), channel, text }, cookie),
    /** Sends a message and retries the same event until the server accepts it, as the web client does. */
    async sendWithRetry(text: string, thread?: string): Promise<void> {
      const event = { kind: 'write', id: randomUUID(), channel, text, ...(thread && { thread }) };
      for (;;) {
        const response = await post('/api/event', event, cookie).catch(() => undefined);
        if (response?.ok) return;
        await sleep(50);
      }
    },
    listBotReplies: async (): Promise<string[]> =>
      (await messages()).filter((m) => m.from.bot).map((m) => JSON.stringify(m.blocks)),
  };
}
