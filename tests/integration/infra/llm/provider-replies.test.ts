/** The unusual replies that providers send, in their wire formats and through the installed SDKs. */
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { getOutputLimit } from '../../../../src/infra/llm/client.ts';
import { createCompletion } from '../../../support/models/llm-server.ts';
import {
  CALL,
  createModels,
  INPUT,
  PROVIDERS,
  type Respond,
  runDoctor,
  serve,
  TOOL,
  TURN,
} from '../../../support/models/providers.ts';

type Response = NonNullable<ReturnType<Respond>>;

const QUESTION = 'What is your partition key?';
const WORD = z.object({ word: z.string() });
const COMPATIBLE = 'openai-compatible';

const fromOpenAi = (output: object[], fields = {}): Response => [
  200,
  { output, usage: { input_tokens: 100, output_tokens: 30 }, ...fields },
];
const createMessage = (id: string, phase: string | undefined, ...texts: string[]) => ({
  type: 'message',
  id,
  role: 'assistant',
  phase,
  content: texts.map((text) => ({ type: 'output_text', text, annotations: [] })),
});
const OPENAI_CALL = { type: 'function_call', id: 'fc_1', call_id: CALL.id, ...CALL.function };
const OPENAI_REFUSAL = {
  ...createMessage('msg_1', undefined),
  content: [{ type: 'refusal', refusal: 'I can’t.' }],
};

const fromClaude = (content: object[], stop_reason: string): Response => [
  200,
  { type: 'message', content, stop_reason, usage: { input_tokens: 100, output_tokens: 30 } },
];
const fromGemini = (parts: object[] | undefined, finishReason: string): Response => [
  200,
  { candidates: [{ content: parts && { role: 'model', parts }, finishReason }] },
];
const fromServer = (
  message: object | undefined,
  finish_reason: string,
  native_finish_reason?: string,
): Response => [200, { choices: [{ index: 0, message, finish_reason, native_finish_reason }] }];

const getProvider = (provider: string) => PROVIDERS.find((one) => one.provider === provider)!;
const say = (provider: string, text: string): Response => [200, getProvider(provider).reply(text)];

/** Connects real clients to a server that gives these responses in order, and then repeats the last. */
async function connect(provider: string, responses: Response[], extraSettings = {}) {
  const server = await serve(() => responses[server.requests.length - 1] ?? responses.at(-1));
  const settings = {
    ...server.settings,
    MODEL_PROVIDER: provider,
    MODEL_NAME: getProvider(provider).name,
    ...extraSettings,
  };
  const clock = { now: 0 };
  const models = createModels(settings, () => clock.now);
  return {
    ...models,
    settings,
    clock,
    requests: server.requests as object[],
    takeTurn: () => models.interviewer.takeTurn(TURN),
    ask: () => models.model.ask('Say it.', {}, WORD, 1),
  };
}

describe.each<{ provider: string; callWith: (text: string) => Response; empty: Response }>([
  {
    provider: 'anthropic',
    callWith: (text) =>
      fromClaude(
        [
          text ? { type: 'text', text } : { type: 'thinking', thinking: '', signature: 'signed' },
          { type: 'tool_use', id: 'toolu_1', name: TOOL, input: INPUT },
        ],
        'tool_use',
      ),
    empty: fromClaude([], 'end_turn'),
  },
  {
    provider: 'openai',
    callWith: (text) => fromOpenAi([createMessage('msg_1', 'commentary', text), OPENAI_CALL]),
    empty: fromOpenAi([createMessage('msg_2', 'final_answer', '')]),
  },
  {
    provider: 'google',
    callWith: (text) => fromGemini([{ text }, { functionCall: { name: TOOL, args: INPUT } }], 'STOP'),
    empty: fromGemini(undefined, 'STOP'),
  },
  {
    provider: COMPATIBLE,
    callWith: (content) => fromServer({ content, tool_calls: [CALL] }, 'tool_calls'),
    empty: fromServer({ content: null }, 'stop'),
  },
])('text beside a tool call, from $provider', ({ provider, callWith, empty }) => {
  it.each([
    [`**${QUESTION}**`, '', QUESTION],
    [QUESTION, 'Take your time.', `${QUESTION}\n\nTake your time.`],
    [QUESTION, 'So, which key?', 'So, which key?'],
    ['I’ll look that up.', 'There are twelve.', 'There are twelve.'],
  ])('%j and then %j give %j', async (beside, last, text) => {
    const { takeTurn, requests } = await connect(provider, [
      callWith(beside),
      last ? say(provider, last) : empty,
    ]);
    expect([await takeTurn(), requests.length]).toEqual([{ text }, 2]);
  });

  it('is missing, so the model is asked to speak', async () => {
    const { takeTurn, requests } = await connect(provider, [callWith(''), empty, say(provider, QUESTION)]);
    expect(await takeTurn()).toEqual({ text: QUESTION });
    expect(JSON.stringify(requests[2])).toMatch(/Twelve.*say your part now/);
  });
});

describe('an empty reply', () => {
  const empty = fromServer({ content: '' }, 'stop');

  it('is asked for only once more, without repeating a role', async () => {
    const { takeTurn, requests, failures } = await connect(COMPATIBLE, [empty]);
    expect([await takeTurn(), failures]).toEqual([{ failure: 'unavailable' }, ['the response had no text']]);
    expect(requests).toMatchObject([
      {},
      {
        messages: [
          { role: 'system' },
          { role: 'user', content: expect.stringMatching(/launch.*was empty/s) },
        ],
      },
    ]);
  });

  it.each([
    ['a call that failed', 'That is saved.', { ...CALL, function: { name: TOOL, arguments: '{}' } }],
    ['unfinished thinking', '<think>The strong answer is a lease.', CALL],
    ['a second call that the server missed', '<tool_call>{"name":"look_up_fact"}', CALL],
  ])('is not replaced by the text of %s', async (_, content, call) => {
    const beside = fromServer({ content, tool_calls: [call] }, 'tool_calls');
    const { takeTurn } = await connect(COMPATIBLE, [beside, empty, say(COMPATIBLE, QUESTION)]);
    expect(await takeTurn()).toEqual({ text: QUESTION });
  });
});

describe('reasoning', () => {
  it.each([
    ['gpt-5', 'low'],
    ['gpt-5-mini', 'none'],
    ['gpt-6-astra', 'none'],
  ])('is requested from %s at %s without a summary', async (MODEL_NAME, MODEL_REASONING) => {
    const { takeTurn, ask, requests } = await connect('openai', [say('openai', 'Go on.')], {
      MODEL_NAME,
      MODEL_REASONING,
    });
    await takeTurn();
    await ask();
    const effortOnly = { effort: expect.any(String) };
    expect(requests.map((request) => Reflect.get(request, 'reasoning'))).toEqual([effortOnly, effortOnly]);
  });

  it.each([
    ['anthropic', 'claude-opus-5-5', { max_tokens: 9000 }],
    ['openai', 'gpt-6-astra', { max_output_tokens: 9000 }],
    ['google', 'gemini-3.8-flash', { generationConfig: { maxOutputTokens: 9000 } }],
    [COMPATIBLE, 'local', { max_tokens: 1000 }],
  ])('at none gives %s’s %s the limit %j', async (provider, MODEL_NAME, limit) => {
    const { ask, requests } = await connect(provider, [say(provider, '{}')], {
      MODEL_NAME,
      MODEL_REASONING: 'none',
    });
    await ask();
    expect(requests).toMatchObject([limit]);
  });

  it('keeps its room at none on a hosted compatible server', () => {
    const endpoint = {
      url: 'https://models.example/v1',
      modelName: 'a',
      apiKey: 'a',
      reasoning: 'none',
    } as const;
    expect(getOutputLimit(endpoint, { maxAnswerTokens: 1000 })).toBe(9000);
  });
});

describe('a rate limit', () => {
  const createQuotaError = (retryDelay: string) => ({
    error: {
      code: 429,
      message: 'You exceeded your current quota.',
      status: 'RESOURCE_EXHAUSTED',
      details: [
        { '@type': 'type.googleapis.com/google.rpc.QuotaFailure', violations: [] },
        { '@type': 'type.googleapis.com/google.rpc.RetryInfo', retryDelay },
      ],
    },
  });
  const dates = { date: 'Sat, 09 Jan 2027 12:00:00 GMT', 'retry-after': 'Sat, 09 Jan 2027 12:00:40 GMT' };

  it.each<[string, string, Response, number]>([
    ['Gemini’s body', 'google', [429, createQuotaError('40.5s')], 40_500],
    ['the body from Gemini’s compatible endpoint', COMPATIBLE, [429, [createQuotaError('40s')]], 40_000],
    ['a header in milliseconds', 'openai', [429, {}, { 'retry-after-ms': '40250' }], 40_250],
    ['a header with a date', COMPATIBLE, [503, {}, dates], 40_000],
  ])('with a long delay in %s stops requests for that long', async (_, provider, limit, delayMs) => {
    for (const use of ['takeTurn', 'ask'] as const) {
      const client = await connect(provider, [limit, say(provider, 'Go on.')]);
      const counts = [];
      for (const now of [0, delayMs - 1, delayMs]) {
        client.clock.now = now;
        await client[use]();
        counts.push(client.requests.length);
      }
      expect(counts).toEqual([1, 1, 2]);
    }
  });

  it.each([
    ['0.6s', '60000', { text: QUESTION }],
    ['9s', '1000', { failure: 'unavailable' }],
  ])(
    'with a delay of %s in Gemini’s body is waited out, in a turn of %s ms',
    async (delay, MODEL_TIMEOUT_MS, result) => {
      const responses: Response[] = [[429, createQuotaError(delay)], say('google', QUESTION)];
      expect(await (await connect('google', responses, { MODEL_TIMEOUT_MS })).takeTurn()).toEqual(result);
    },
  );
});

const PARTIAL = 'To get around that {"word":"fence"}';

describe.each<[string, string, Response]>([
  ['Claude, in mid-sentence', 'anthropic', fromClaude([{ type: 'text', text: PARTIAL }], 'refusal')],
  ['Claude, without text', 'anthropic', fromClaude([], 'refusal')],
  ['OpenAI', 'openai', fromOpenAi([OPENAI_REFUSAL])],
  ['OpenAI, beside a tool call', 'openai', fromOpenAi([OPENAI_REFUSAL, OPENAI_CALL])],
  [
    'OpenAI’s output filter',
    'openai',
    fromOpenAi([createMessage('msg_1', undefined, PARTIAL)], {
      incomplete_details: { reason: 'content_filter' },
    }),
  ],
  ['OpenAI’s input filter', 'openai', [400, { error: { code: 'invalid_prompt', message: 'Flagged.' } }]],
  ['Gemini’s output filter', 'google', fromGemini([{ text: PARTIAL }], 'SAFETY')],
  ['Gemini’s input filter', 'google', [200, { promptFeedback: { blockReason: 'OTHER' } }]],
  ['Gemini’s compatible endpoint', COMPATIBLE, fromServer(undefined, 'content_filter: PROHIBITED_CONTENT')],
  ['a compatible server', COMPATIBLE, fromServer({ refusal: 'I can’t.', tool_calls: [CALL] }, 'tool_calls')],
  ['Claude behind OpenRouter', COMPATIBLE, fromServer({ content: PARTIAL }, 'stop', 'refusal')],
  ['Azure’s input filter', COMPATIBLE, [400, { error: { code: 'content_filter', message: 'Filtered.' } }]],
  [
    'OpenRouter’s moderation',
    COMPATIBLE,
    [
      403,
      {
        error: {
          code: 403,
          message: 'Flagged.',
          metadata: { reasons: ['violence'], flagged_input: 'Kill it.' },
        },
      },
    ],
  ],
])('a refusal from %s', (_, provider, refusal) => {
  it('is logged, never used or repeated, and leaves the circuit breaker alone', async () => {
    const { takeTurn, ask, requests, failures, settings } = await connect(provider, [refusal]);
    for (let i = 0; i < 4; i++)
      expect([await takeTurn(), await ask()]).toEqual([{ failure: 'unavailable' }, undefined]);
    expect(requests).toHaveLength(8);
    expect(failures).toEqual(Array(8).fill(expect.stringMatching(/^the model declined/)));
    expect(await runDoctor(settings)).toEqual([expect.stringMatching(/^warning: .*declined/)]);
  });
});

it('charges the tokens of a refusal', async () => {
  const { takeTurn, charges } = await connect('anthropic', [fromClaude([], 'refusal')]);
  await takeTurn();
  expect(charges).toEqual([130]);
});

describe.each<[string, string, Response, string]>([
  ['Gemini', 'google', fromGemini(undefined, 'MALFORMED_FUNCTION_CALL'), 'MALFORMED_FUNCTION_CALL'],
  [
    'Gemini, with text',
    'google',
    fromGemini([{ text: PARTIAL }], 'UNEXPECTED_TOOL_CALL'),
    'UNEXPECTED_TOOL_CALL',
  ],
  [
    'Gemini’s compatible endpoint',
    COMPATIBLE,
    fromServer({}, 'function_call_filter: MALFORMED_FUNCTION_CALL'),
    'MALFORMED_FUNCTION_CALL',
  ],
  [
    'OpenRouter',
    COMPATIBLE,
    fromServer({ content: '' }, 'error', 'MALFORMED_FUNCTION_CALL'),
    'MALFORMED_FUNCTION_CALL',
  ],
  [
    'Groq',
    COMPATIBLE,
    [400, { error: { code: 'tool_use_failed', message: 'Failed to call' } }],
    'Failed to call',
  ],
])('a garbled tool call from %s', (_, provider, garbled, reason) => {
  it('is logged, and the model is told and asked again', async () => {
    const call: Response = [200, getProvider(provider).reply()];
    const { takeTurn, requests, failures } = await connect(provider, [
      garbled,
      garbled,
      call,
      say(provider, QUESTION),
    ]);
    expect(await takeTurn()).toEqual({ text: QUESTION });
    expect(failures).toEqual(Array(2).fill(expect.stringContaining(reason)));
    expect(JSON.stringify(requests[2]).match(/could not be parsed/g)).toHaveLength(1);
  });

  it('ends a turn after six requests, and the doctor gives the reason', async () => {
    const { takeTurn, requests, settings } = await connect(provider, [garbled]);
    for (let i = 0; i < 2; i++) expect(await takeTurn()).toEqual({ failure: 'unavailable' });
    expect(requests).toHaveLength(12);
    expect(await runDoctor(settings)).toEqual([expect.stringContaining(reason)]);
  });

  it('in place of an answer is asked for once more', async () => {
    const { ask } = await connect(provider, [garbled, say(provider, '{"word":"lease"}')]);
    expect(await ask()).toEqual({ word: 'lease' });
  });
});

it.each<[string, Response]>([
  ['google', fromGemini([{ text: 'What is your' }], 'OTHER')],
  [COMPATIBLE, fromServer({ content: 'What is your' }, 'error')],
])('retries a reply that %s broke off', async (provider, partial) => {
  const { takeTurn } = await connect(provider, [partial, say(provider, QUESTION)]);
  expect(await takeTurn()).toEqual({ text: QUESTION });
});

it('accepts a local server’s own name for a normal end', async () => {
  const { takeTurn } = await connect(COMPATIBLE, [[200, createCompletion({ content: QUESTION }, 'eos')]]);
  expect(await takeTurn()).toEqual({ text: QUESTION });
});

describe('several messages from OpenAI', () => {
  const commentary = createMessage('msg_1', 'commentary', 'Let me think about {"word":"topics"}.');

  it('give only the last final answer', async () => {
    const createReply = (...texts: string[]) =>
      fromOpenAi([
        commentary,
        createMessage('msg_2', 'final_answer', 'A draft: {"word":"draft"}'),
        createMessage('msg_3', 'final_answer', ...texts),
      ]);
    const { takeTurn, ask } = await connect('openai', [
      createReply('What is your ', 'partition key?'),
      createReply('{"word":"lease"}'),
    ]);
    expect([await takeTurn(), await ask()]).toEqual([{ text: QUESTION }, { word: 'lease' }]);
  });

  it('are separate paragraphs if none is labeled', async () => {
    const messages = [
      createMessage('msg_1', undefined, 'Good.'),
      createMessage('msg_2', undefined, QUESTION),
    ];
    const { takeTurn } = await connect('openai', [fromOpenAi(messages)]);
    expect(await takeTurn()).toEqual({ text: `Good.\n\n${QUESTION}` });
  });
});
