/** Tests the JSON API over HTTP, with a command whose endpoints exercise every outcome. */
import { once } from 'node:events';
import { beforeEach, expect, it } from 'vitest';
import * as z from 'zod';
import { ENDPOINT_RATE_LIMIT, NETWORK_ENDPOINT_RATE_LIMIT } from '../../../../adapters/web/limits.ts';
import { allowAll, type Command, defineEndpoints, PermissionError } from '../../../../src/bot/command.ts';
import { getCurrentRequester } from '../../../../src/chat/request-context.ts';
import { openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { startTestWebApp } from '../../../support/web/web-server.ts';

type ProbeApi = {
  'probe/echo': { input: { text: string }; output: { text: string; name: string; eventKey: string } };
  'probe/secret': { input: object; output: object };
  'probe/fail': { input: object; output: object };
  'probe/wait': { input: object; output: object; progress: { started: true } };
};

let canceledCount = 0;
const probeCommand: Command = {
  name: 'probe',
  summary: 'Has endpoints for tests.',
  endpoints: defineEndpoints<ProbeApi, unknown>({
    'probe/echo': {
      input: z.object({ text: z.string().max(5) }),
      policy: allowAll,
      run: ({ text }, { user, eventKey }) => ({ text, name: user.name, eventKey }),
    },
    'probe/secret': {
      input: z.object({}),
      policy: {
        audienceDescription: 'nobody',
        check() {
          throw new PermissionError('This is not for you.');
        },
      },
      run: () => ({ secret: 'the answer key' }),
    },
    'probe/fail': {
      input: z.object({}),
      policy: allowAll,
      run() {
        throw new Error('an internal detail');
      },
    },
    'probe/wait': {
      input: z.object({}),
      policy: allowAll,
      async run(_input, { reportProgress }) {
        const aborted = once(getCurrentRequester().signal!, 'abort');
        reportProgress({ started: true });
        await aborted;
        canceledCount++;
        return {};
      },
    },
  }),
};

let group: TestGroup;
let server: Awaited<ReturnType<typeof startTestWebApp>>;
beforeEach(async () => {
  group = await openSampleGroup({ commands: [probeCommand] });
  // The clock stands still, so the rate limits do not depend on how fast the tests run.
  server = await startTestWebApp({ bot: group.bot, store: group.store.webChat, now: () => group.now });
  return () => server.close();
});

async function join(name: string) {
  const joined = await fetch(`${server.url}/api/join`, { method: 'POST', body: JSON.stringify({ name }) });
  const cookie = joined.headers.getSetCookie()[0]!.split(';')[0]!;
  const { id } = (await joined.json()) as { id: string };
  const call = (endpoint: string, body: object = {}, { headers, ...init }: RequestInit = {}) =>
    fetch(`${server.url}/api/call/${endpoint}`, {
      method: 'POST',
      headers: { cookie, ...headers },
      body: JSON.stringify({ id: 'request-1', input: {}, ...body }),
      ...init,
    });
  return { id, call };
}

const describeResponse = async (response: Response) => `${response.status} ${await response.text()}`;

it('runs an endpoint as the signed-in user, with an idempotency key that no other user can produce [API-5]', async () => {
  const [ana, ben] = [await join('Ana'), await join('Ben')];
  const echo = async (user: typeof ana) =>
    (await (
      await user.call('probe/echo', { input: { text: 'hi' } })
    ).json()) as ProbeApi['probe/echo']['output'];
  const first = await echo(ana);
  expect(first).toMatchObject({ text: 'hi', name: 'Ana' });
  expect(await echo(ana)).toEqual(first);
  expect((await echo(ben)).eventKey).not.toBe(first.eventKey);
});

it('applies the policy of an endpoint, and rejects strangers, other sites and other users’ conversations [API-1]', async () => {
  const [cam, dee] = [await join('Cam'), await join('Dee')];
  const input = { text: 'hi' };
  expect(await describeResponse(await cam.call('probe/secret'))).toBe('403 {"error":"This is not for you."}');
  expect((await cam.call('probe/echo', { input }, { headers: { cookie: '' } })).status).toBe(403);
  expect(
    (await cam.call('probe/echo', { input }, { headers: { origin: 'http://example.com' } })).status,
  ).toBe(403);
  expect((await cam.call('probe/echo', { input, conversation: { channel: `@${dee.id}` } })).status).toBe(404);
});

it('explains bad requests and hides the details of internal errors [API-6]', async () => {
  const { call } = await join('Eli');
  expect(await describeResponse(await call('probe/echo', { input: { text: 'too long' } }))).toMatch(
    /^400 .*The text.*5 characters/,
  );
  expect(await describeResponse(await call('probe/echo', { id: 7 }))).toMatch(/^400 .*`id`/);
  expect(await describeResponse(await call('probe/echo', { input: 'x'.repeat(1_100_000) }))).toMatch(
    /^413 .*1,024 KB/,
  );
  for (const unknown of ['probe/constructor', 'nothing/echo']) expect((await call(unknown)).status).toBe(404);
  const failure = await describeResponse(await call('probe/fail'));
  expect(failure).toMatch(/^500 .*incident/);
  expect(failure).not.toContain('an internal detail');
  expect(group.errors.splice(0)).toEqual([expect.stringContaining('an internal detail')]);
});

it('streams progress, limits one user without blocking another, and cancels work when the browser leaves [API-6]', async () => {
  const [fay, gus] = [await join('Fay'), await join('Gus')];
  const controller = new AbortController();
  const readers = [];
  for (let i = 0; i < 12; i++) {
    const { body } = await fay.call(
      'probe/wait',
      { id: `request-${i}`, stream: true },
      { signal: controller.signal },
    );
    const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
    expect((await reader.read()).value).toBe('{"progress":{"started":true}}\n');
    readers.push(reader);
  }
  const input = { text: 'hi' };
  expect((await fay.call('probe/echo', { input })).status).toBe(429);
  expect((await gus.call('probe/echo', { input })).status).toBe(200);
  controller.abort();
  await expect.poll(() => canceledCount).toBe(readers.length);
  expect((await fay.call('probe/echo', { input })).status).toBe(200);
});

it('refuses a body with too many values before parsing it [API-6]', async () => {
  const response = await (await join('Hal')).call('probe/echo', { input: { text: Array(5000).fill(1) } });
  expect(await response.json()).toEqual({ error: expect.stringContaining('up to 1000 values') });
});

it('limits all the users at one address together [API-6]', { tags: 'slow' }, async () => {
  const statuses = new Set<number>();
  for (let sent = 0; sent <= NETWORK_ENDPOINT_RATE_LIMIT.count; sent += ENDPOINT_RATE_LIMIT.count) {
    const user = await join(`User ${sent}`);
    for (let i = 0; i < ENDPOINT_RATE_LIMIT.count && !statuses.has(429); i++)
      statuses.add((await user.call('probe/none')).status);
  }
  expect([...statuses]).toEqual([404, 429]);
});
