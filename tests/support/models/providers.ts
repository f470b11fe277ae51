/** The providers' wire formats, and real clients that read them from a local server. */
import { onTestFinished } from 'vitest';
import * as z from 'zod';
import { diagnoseLanguageModel } from '../../../src/cli/doctor/models.ts';
import { createLanguageModelClient } from '../../../src/infra/llm/index.ts';
import { createInterviewerModel, type ModelTurnRequest } from '../../../src/infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../../../src/infra/llm/token-budget.ts';
import { getLanguageModelEndpoint, readConfig } from '../../../src/lib/config.ts';
import { createCompletion, startModelServer } from './llm-server.ts';

type Settings = Record<string, string | undefined>;
export type Respond = Parameters<typeof startModelServer>[0];

export const KEY = 'key-given-to-quorum';
export const SIGNATURE = 'signed-reasoning';
export const TOOL = 'look_up_fact';
export const INPUT = { topic: 'warehouses' };
export const CALL = {
  id: 'call_1',
  type: 'function',
  function: { name: TOOL, arguments: JSON.stringify(INPUT) },
};
export const TURN: ModelTurnRequest = {
  account: { learner: 1 },
  instructions: 'Interview the candidate.',
  messages: [{ role: 'user', content: 'My manager and I disagreed about the launch.' }],
  tools: [
    {
      name: TOOL,
      description: 'Looks up a fact.',
      input: z.object({ topic: z.string() }),
      run: () => 'Twelve.',
    },
  ],
};

/** Each `reply` says its text, or else reasons and calls the tool. It costs 130 tokens, with cached and reasoning tokens. */
export const PROVIDERS = [
  {
    provider: 'openai',
    name: 'gpt-5',
    url: 'https://api.openai.com/v1/responses',
    body: { store: false, include: ['reasoning.encrypted_content'], max_output_tokens: 12_000 },
    reply: (text?: string) => ({
      output: text
        ? [
            {
              type: 'message',
              id: 'msg_1',
              role: 'assistant',
              content: [{ type: 'output_text', text, annotations: [] }],
            },
          ]
        : [
            { type: 'reasoning', id: 'rs_1', summary: [], encrypted_content: SIGNATURE },
            { type: 'function_call', id: 'fc_1', call_id: CALL.id, ...CALL.function },
          ],
      usage: {
        input_tokens: 100,
        input_tokens_details: { cached_tokens: 60 },
        output_tokens: 30,
        output_tokens_details: { reasoning_tokens: 20 },
      },
    }),
  },
  {
    provider: 'anthropic',
    name: 'claude-sonnet-4-5',
    url: 'https://api.anthropic.com/v1/messages',
    body: { max_tokens: 12_000 },
    reply: (text?: string) => ({
      type: 'message',
      content: text
        ? [{ type: 'text', text }]
        : [
            { type: 'thinking', thinking: 'Look it up.', signature: SIGNATURE },
            { type: 'tool_use', id: 'toolu_1', name: TOOL, input: INPUT },
          ],
      stop_reason: text ? 'end_turn' : 'tool_use',
      usage: {
        input_tokens: 15,
        cache_creation_input_tokens: 25,
        cache_read_input_tokens: 60,
        output_tokens: 30,
      },
    }),
  },
  {
    provider: 'google',
    name: 'gemini-2.5-pro',
    url: 'https://generativelanguage.googleapis.com/v1beta/models/gemini-2.5-pro:generateContent',
    body: { generationConfig: { maxOutputTokens: 12_000 } },
    reply: (text?: string) => ({
      candidates: [
        {
          content: {
            role: 'model',
            parts: [
              text ? { text } : { functionCall: { name: TOOL, args: INPUT }, thoughtSignature: SIGNATURE },
            ],
          },
          finishReason: 'STOP',
        },
      ],
      usageMetadata: {
        promptTokenCount: 100,
        cachedContentTokenCount: 60,
        candidatesTokenCount: 10,
        thoughtsTokenCount: 20,
      },
    }),
  },
  {
    provider: 'openai-compatible',
    name: 'local',
    baseUrl: 'http://models.example/v1/',
    url: 'http://models.example/v1/chat/completions',
    body: { max_tokens: 12_000 },
    reply: (text?: string) => ({
      ...createCompletion(text ? { content: text } : { reasoning_content: SIGNATURE, tool_calls: [CALL] }),
      usage: { prompt_tokens: 100, completion_tokens: 30 },
    }),
  },
];

export function createModels(settings: Settings, now = () => 0) {
  const endpoint = getLanguageModelEndpoint(readConfig({ MODEL_TIMEOUT_MS: '60000', ...settings }))!;
  const charges: number[] = [];
  const failures: string[] = [];
  const onFailure = (reason: string) => failures.push(reason);
  const budget = {
    ...UNLIMITED_BUDGET,
    reserve: async () => async (tokens: number) => void charges.push(tokens),
  };
  return {
    interviewer: createInterviewerModel(endpoint, budget, now, onFailure),
    model: createLanguageModelClient(endpoint, budget, now, onFailure),
    charges,
    failures,
  };
}

export async function serve(respond: Respond) {
  const { url, requests, close } = await startModelServer(respond);
  onTestFinished(close);
  return { requests, settings: { MODEL_URL: url, MODEL_NAME: 'local', MODEL_KEY: KEY } };
}

export async function runDoctor(settings: Settings): Promise<string[]> {
  const lines = [];
  for await (const { level, message } of diagnoseLanguageModel(readConfig(settings), () => 0))
    lines.push(`${level}: ${message}`);
  return lines;
}
