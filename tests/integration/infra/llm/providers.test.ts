import { execFileSync } from 'node:child_process';
import { afterEach, describe, expect, it, vi } from 'vitest';
import * as z from 'zod';
import { readConfig } from '../../../../src/lib/config.ts';
import { CONNECTION_RESET, createCompletion } from '../../../support/models/llm-server.ts';
import {
  CALL,
  createModels,
  INPUT,
  KEY,
  PROVIDERS,
  type Respond,
  runDoctor,
  SIGNATURE,
  serve,
  TOOL,
  TURN,
} from '../../../support/models/providers.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

describe.each(PROVIDERS)('the $provider provider', ({ provider, name, baseUrl, url, body, reply }) => {
  const choice = { MODEL_PROVIDER: provider, MODEL_NAME: name };

  it('returns reasoning with a tool’s result, limits the output and charges every token', async () => {
    const replies = [reply(), reply('There are twelve.')];
    const { settings, requests } = await serve(() => [200, replies.shift()]);
    const { interviewer, charges } = createModels({ ...settings, ...choice });
    expect(await interviewer.takeTurn(TURN)).toEqual({ text: 'There are twelve.' });
    expect(requests).toMatchObject([body, body]);
    expect(JSON.stringify(requests[1])).toMatch(new RegExp(`${SIGNATURE}.*Twelve`));
    expect(charges).toEqual([130, 130]);
  });

  it('sends the schema of a JSON answer', async () => {
    const { settings, requests } = await serve(() => [200, reply('{"word":"fence"}')]);
    const { model } = createModels({ ...settings, ...choice });
    expect(await model.ask('Say it.', {}, z.object({ word: z.string() }), 1)).toEqual({ word: 'fence' });
    expect(JSON.stringify(requests)).toContain('"properties":{"word"');
  });

  it('takes no key or URL from the environment', async () => {
    for (const prefix of ['OPENAI', 'ANTHROPIC', 'GOOGLE_GENERATIVE_AI', 'GEMINI', 'AI_GATEWAY', 'VERCEL'])
      for (const suffix of ['API_KEY', 'AUTH_TOKEN', 'OIDC_TOKEN', 'BASE_URL'])
        vi.stubEnv(`${prefix}_${suffix}`, 'http://ambient.example');
    const fetch = vi.fn(async (_url: string) => Response.json(reply('Hello.')));
    vi.stubGlobal('fetch', fetch);
    const { interviewer } = createModels({ ...choice, MODEL_URL: baseUrl, MODEL_KEY: KEY });
    await interviewer.takeTurn(TURN);
    await createModels({ ...choice, MODEL_URL: 'http://keyless.example' }).interviewer.takeTurn(TURN);
    expect(fetch.mock.calls.map(([target]) => target)).toEqual([
      url,
      expect.stringContaining('//keyless.example/'),
    ]);
    expect(interviewer.notice).toContain(new URL(url).host);
    expect(JSON.stringify(fetch.mock.calls[0])).toContain(KEY);
    expect(JSON.stringify(fetch.mock.calls)).not.toContain('ambient');
    expect(() => readConfig({ ...process.env, ...choice })).toThrow(/requires MODEL_(KEY|URL)/);
  });

  it('shows the server’s reason in the doctor, without the key', async () => {
    const { settings } = await serve(() => [
      401,
      { error: { message: `Incorrect key ${KEY} or key-****orum given.` } },
    ]);
    expect(await runDoctor({ ...settings, ...choice })).toEqual([
      expect.stringContaining('(status 401: Incorrect key … or … given)'),
    ]);
  });
});

it.each([
  ['anthropic', 'claude-sonnet-4-5', ['Rules', 'B', 'C']],
  ['openai', 'gpt-5.6', ['Rules', 'B', 'C']],
  ['openai', 'gpt-5', []],
  ['openai-compatible', 'gpt-5.6', []],
])('gives %s’s %s cache breakpoints after %j', async (provider, name, expected) => {
  const { settings, requests } = await serve(() => [401, {}]);
  await createModels({ ...settings, MODEL_PROVIDER: provider, MODEL_NAME: name }).interviewer.takeTurn({
    ...TURN,
    instructions: 'Rules',
    messages: [...'AaBbCcD'].map((content, index) => ({ role: index % 2 ? 'assistant' : 'user', content })),
  });
  const body = JSON.stringify(requests);
  expect(body.match(/\w+(?=","(?:cache_control|prompt_cache_breakpoint)")/g) ?? []).toEqual(expected);
  expect(body.includes('prompt_cache_key')).toBe(provider === 'openai');
});

it.each([
  ['an overload', [529], '', [0, 130]],
  ['a reset', [CONNECTION_RESET], '', [0, 130]],
  ['a short rate limit', [429], '1', [0, 130]],
  ['a long rate limit', [429], '90', [0]],
  ['two server errors', [500, 503], '', [0, 0]],
  ['a wrong key', [401], '', [0]],
])(
  'retries at most once after %s, and charges only for a reply',
  async (_, statuses, retryAfter, expected) => {
    const { provider, name, reply } = PROVIDERS[1]!;
    const { settings } = await serve(() => [
      statuses.shift() ?? 200,
      reply('Go on.'),
      { 'retry-after': retryAfter },
    ]);
    const { interviewer, charges } = createModels({
      ...settings,
      MODEL_PROVIDER: provider,
      MODEL_NAME: name,
    });
    const { text } = await interviewer.takeTurn(TURN);
    expect([charges, text]).toEqual([expected, expected.includes(130) ? 'Go on.' : undefined]);
  },
);

describe('an OpenAI-compatible server', () => {
  const answer = ({ messages }: Pick<Parameters<Respond>[0], 'messages'>) => {
    const { role, content } = messages.at(-1)!;
    if (role === 'tool') return createCompletion({ content });
    return createCompletion(
      JSON.stringify(messages).includes(INPUT.topic)
        ? { reasoning_content: 'Look it up.', tool_calls: [CALL] }
        : { content: 'Which topic?' },
    );
  };
  const createRule =
    (message: string, isBroken: (request: Parameters<Respond>[0]) => boolean): Respond =>
    (request) =>
      isBroken(request) ? [400, { error: { message } }] : [200, answer(request)];
  const refuseReasoning = createRule(
    'Tools need reasoning_effort set to none.',
    (request) => request.reasoning_effort !== 'none',
  );

  it.each<[string, Respond]>([
    ['takes tools only without reasoning', refuseReasoning],
    [
      'wants reasoning with every turn',
      createRule('Return reasoning_content.', ({ messages }) =>
        messages.some((one) => one.role === 'assistant' && !('reasoning_content' in one)),
      ),
    ],
    [
      'has a low output limit',
      createRule('max_tokens is too large.', ({ max_tokens = Infinity }) => max_tokens > 4096),
    ],
  ])('passes the doctor if it %s', async (_, respond) => {
    const { settings } = await serve(respond);
    expect(await runDoctor(settings)).toEqual([
      expect.stringMatching(/^ok: .*can call tools/),
      expect.stringMatching(/^ok: .*context/),
    ]);
  });

  it('gets the effort that the operator chose, even if it objects', async () => {
    const { settings } = await serve(refuseReasoning);
    expect(await runDoctor({ ...settings, MODEL_REASONING: 'low' })).toEqual([
      expect.stringContaining('(status 400: Tools need reasoning_effort set to none)'),
    ]);
  });

  it.each<[string, Respond, string]>([
    [
      'refuses a long request',
      createRule('The context has 4096 tokens.', (request) => JSON.stringify(request).length > 16_000),
      'has 4096 tokens',
    ],
    [
      'silently drops the oldest messages',
      ({ messages }) => [200, answer({ messages: messages.slice(-1) })],
      'lost part',
    ],
    [
      'silently drops the middle',
      (request) => [200, { ...answer(request), usage: { total_tokens: 16_384 } }],
      'lost part',
    ],
  ])('fails the doctor’s context test if it %s', async (_, respond, expected) => {
    const { settings } = await serve(respond);
    expect((await runDoctor(settings))[1]).toMatch(new RegExp(`^warning: .*${expected}.*32,768`));
  });

  it('gets its message back whole, with a sloppy tool call repaired', async () => {
    const fields = { content: 'One moment.', reasoning: 'Hm.', reasoning_details: [{ data: SIGNATURE }] };
    const replies = [
      { ...fields, tool_calls: [{ signature: SIGNATURE, function: { name: TOOL, arguments: INPUT } }] },
      { content: 'Done.' },
    ];
    const { settings, requests } = await serve(() => [200, createCompletion(replies.shift())]);
    await createModels(settings).interviewer.takeTurn(TURN);
    const [message, result] = requests[1]!.messages.slice(-2);
    const id = Reflect.get(result!, 'tool_call_id');
    expect(message).toEqual({
      role: 'assistant',
      ...fields,
      tool_calls: [{ ...CALL, id, signature: SIGNATURE }],
    });
    expect(result!.content).toBe('Twelve.');
  });

  it('can’t put a candidate’s words in the log by repeating them', async () => {
    const { settings } = await serve(({ messages }) => [
      422,
      { detail: `Bad input: ${messages[1]!.content}` },
    ]);
    const { interviewer, failures, charges } = createModels(settings);
    await interviewer.takeTurn(TURN);
    expect([failures, charges]).toEqual([['status 422: Bad input: …'], [0]]);
  });
});

it('loads the SDK on first use, with only the configured provider', { tags: 'slow' }, () => {
  const script = `
    const loaded = new Set();
    require('node:module').registerHooks({
      resolve(name, context, next) {
        if (/^(ai|@ai-sdk.(openai.*|anthropic|google))$/.test(name)) loaded.add(name);
        return next(name, context);
      },
    });
    require('./src/infra/llm/interviewer-model.ts');
    const endpoint = { provider: 'google', url: 'http://127.0.0.1:1', modelName: 'a' };
    const model = require('./src/infra/llm/index.ts').createLanguageModelClient(endpoint, { reserve: async () => async () => {} }, Date.now, () => {});
    const before = [...loaded];
    model.ask('Say it.', {}, require('zod').object({})).then(() => console.log(JSON.stringify([before, [...loaded]])));`;
  const output = execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual([[], ['ai', '@ai-sdk/google']]);
});
