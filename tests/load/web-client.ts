/** A browser or an assistant, whose requests go to any process. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { pickRandom } from '@quorum/sim';
import type { TestDeployment } from './deployment.ts';
import { createMatcher, type Episode, RETRY_REQUEST_PATTERN } from './episode.ts';
import { matchButton, pressButton, typeCommand } from './flows.ts';
import type { LoadTestUser } from './platforms.ts';

/** Sends a request once, and resolves with the body of the response if it succeeded. */
type Attempt = (signal?: AbortSignal) => Promise<string | undefined>;

/** This stays within the limit on one user's requests. The interval grows during a long wait. */
const POLL_INTERVAL_MS = 60;
const TOOL_ERROR = '"isError":true';

export type WebClient = Awaited<ReturnType<typeof signIn>>;

/** Signs a chat user in to the web app with a link. */
export async function signIn(
  deployment: TestDeployment,
  episode: Episode,
  user: LoadTestUser,
  rng: () => number,
) {
  // Users at one address share a turn in the judge's queue, so each gets their own, as a proxy would report it.
  const address = `127.${[0, 1, 2].map(() => 1 + Math.floor(rng() * 254)).join('.')}`;
  let lastRefusal = 'none';

  /** Resolves with undefined if the request should be repeated, and rejects if the server gave no clear reason. */
  async function send(
    path: string,
    body: object,
    headers = {},
    signal = AbortSignal.timeout(episode.options.timeoutMs),
  ) {
    const { url } = pickRandom(deployment.processes, rng)!;
    const answer = await fetch(url + path, {
      method: 'POST',
      headers: { ...headers, 'x-forwarded-for': address },
      body: JSON.stringify(body),
      signal,
    })
      .then(async (response) => ({
        status: response.status,
        headers: response.headers,
        text: await response.text(),
      }))
      .catch(() => undefined);
    if (!answer) return undefined;
    if (answer.status !== 200 || answer.text.includes(TOOL_ERROR))
      lastRefusal = `${answer.status} ${answer.text.slice(0, 300)}`;
    if (answer.text.includes('Something went wrong'))
      throw new Error(`a clear error from ${path}, but got ${answer.text}`);
    if (answer.text.includes('the disk is full')) episode.webRequests.refusedOnFullDisk++;
    return answer.status < 500 && answer.status !== 429 && !RETRY_REQUEST_PATTERN.test(answer.text)
      ? answer
      : undefined;
  }

  async function repeat<T>(description: string, attempt: (tries: number) => Promise<T | undefined | false>) {
    for (let tries = 1, deadline = Date.now() + episode.options.timeoutMs; Date.now() < deadline; tries++) {
      const result = await attempt(tries);
      if (result) return { result, tries };
      await sleep(1000);
    }
    throw new Error(`${description} (last refusal: ${lastRefusal})`);
  }

  /** Repeats a request until a process answers it, as the browser does. */
  async function post(path: string, body: object, headers = {}) {
    const { result, tries } = await repeat(`an answer from ${path}`, () => send(path, body, headers));
    return { ...result, tries };
  }

  let cookie: string | undefined;
  let linkCount = 0;
  while (cookie === undefined) {
    const link = await episode.actAndAwaitReply(
      user,
      typeCommand('/settings browser'),
      createMatcher('a sign-in link', /Open Quorum in your browser/, user),
    );
    linkCount++;
    const token = /#([0-9a-f]{64})/.exec(JSON.stringify(link.raw))?.[1];
    const { headers, tries, text } = await post('/api/sign-in', { token });
    cookie = headers.getSetCookie()[0]?.split(';')[0];
    // A link is gone if a repeated command replaced it, or if a sign-in whose response was lost used it up.
    if (!cookie && linkCount === 1 && link.tries === 1 && tries === 1)
      throw new Error(`a session, but got ${text}`);
    if ((await post('/api/sign-in', { token })).status !== 403) throw new Error('a used link to be refused');
  }
  episode.expectStored(
    user,
    'browser sessions',
    ({ guestSessions = [] }) => guestSessions.filter(({ guestId }) => guestId !== null).length,
    1,
    linkCount,
  );

  const prepare =
    (path: string, body: object, headers: object): Attempt =>
    async (signal) => {
      const answer = await send(path, body, headers, signal);
      return answer?.status === 200 && !answer.text.includes(TOOL_ERROR) ? answer.text : undefined;
    };

  return {
    async call(endpoint: string, input: object = {}) {
      const { status, text } = await post(`/api/call/${endpoint}`, { id: randomUUID(), input }, { cookie });
      if (status !== 200) throw new Error(`an answer from ${endpoint}, but got ${status} ${text}`);
      return JSON.parse(text);
    },
    /** Every attempt has the same idempotency key. */
    prepareCall: (endpoint: string, input: object) =>
      prepare(`/api/call/${endpoint}`, { id: randomUUID(), input }, { cookie }),
    /** Creates a token in chat, and returns the counterpart of `prepareCall` for tools, which have no idempotency key. */
    async connectAssistant() {
      const offer = await episode.actAndAwaitReplyInChannel(
        user,
        typeCommand('/settings assistant'),
        matchButton('the offer of a token', 'Create token', user, /AI assistant/),
      );
      const setup = createMatcher('a token', /Copy the setup/, user);
      // A repeated press replaces the token.
      const { result: token } = await repeat('a token', async () => {
        const { text, tries } = await episode.actAndAwaitReply(
          user,
          pressButton(offer, 'Create token'),
          setup,
        );
        return tries === 1 && /quorum-[0-9a-f]{64}/.exec(text)?.[0];
      });
      const headers = {
        authorization: `Bearer ${token}`,
        accept: 'application/json, text/event-stream',
        'content-type': 'application/json',
      };
      return (name: string, input: object) =>
        prepare(
          '/mcp',
          { jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: input } },
          headers,
        );
    },
    /**
     * Drops a request's connection as soon as `isSaved` says so, or the first time perhaps sooner. It sends the request
     * again only if nothing was saved, because a retry could repair what the audit is meant to find.
     *
     * @returns The number of requests that it sent.
     */
    async actAndDisconnect(
      description: string,
      attempt: Attempt,
      isSaved: () => Promise<unknown>,
    ): Promise<number> {
      const { tries } = await repeat(description, async (tries) => {
        await episode.options.beforeAct();
        const connection = new AbortController();
        if (tries === 1 && rng() < 0.5) setTimeout(() => connection.abort(), rng() ** 3 * 500);
        const sentAt = Date.now();
        let isOpen = true;
        const dropOnceSaved = async () => {
          while (isOpen && !(await isSaved())) await sleep(POLL_INTERVAL_MS + (Date.now() - sentAt) / 20);
          connection.abort();
        };
        const request = attempt(
          AbortSignal.any([connection.signal, AbortSignal.timeout(episode.options.timeoutMs)]),
        ).finally(() => {
          isOpen = false;
          if (connection.signal.aborted) episode.webRequests.dropped++;
        });
        const [answer] = await Promise.all([request, dropOnceSaved()]);
        episode.acts[answer ? 'acknowledged' : 'unacknowledged']++;
        if (await isSaved()) return true;
        if (answer && !answer.includes('Get the result: wait'))
          throw new Error(`${description}, which was confirmed: ${answer.slice(0, 300)}`);
        return false;
      });
      return tries;
    },
  };
}
