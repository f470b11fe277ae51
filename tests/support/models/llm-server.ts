// Loading these now keeps the time that it takes out of the tests' short timeouts.
import '@ai-sdk/openai-compatible';
import 'ai';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { createLanguageModelClient, type LanguageModel } from '../../../src/infra/llm/index.ts';
import { createInterviewerModel, type InterviewerModel } from '../../../src/infra/llm/interviewer-model.ts';
import { type TokenBudget, UNLIMITED_BUDGET } from '../../../src/infra/llm/token-budget.ts';

/** The request fields that the fake behaviors read. */
interface CompletionRequest {
  readonly model: string;
  readonly messages: readonly { readonly role: string; readonly content: string }[];
  readonly response_format?: unknown;
  readonly tool_choice?: string;
  readonly max_tokens?: number;
  readonly reasoning_effort?: string;
}
type CompletionResponse = readonly [
  status: number,
  body: unknown,
  headers?: Readonly<Record<string, string>>,
];

/** In place of a status, this makes the server reset the connection. */
export const CONNECTION_RESET = 0;

export const createCompletion = (message: unknown, finish_reason: string | null = 'stop') => ({
  choices: [{ index: 0, message, finish_reason }],
});

/**
 * Responses to `/v1/chat/completions`, by model name. They reproduce quirks of Ollama (reasoning in the
 * content), LM Studio (lmstudio-bug-tracker#1698), vLLM (Gemma's template, #6862, and `choices: null`),
 * llama.cpp builds that ignore a schema (#24097) and OpenRouter (errors with status 200).
 */
const behaviors: Readonly<
  Record<string, (request: CompletionRequest, json: string) => CompletionResponse | undefined>
> = {
  ollama: (_, json) => [200, createCompletion({ content: `<think>hm {</think>${json}` })],
  lmstudio: (_, json) => [200, createCompletion({ content: '', reasoning_content: json })],
  parts: (_, json) => [200, createCompletion({ content: [{ type: 'text', text: json }] }, null)],
  tool: (_, json) => [
    200,
    createCompletion({ content: null, tool_calls: [{ function: { arguments: json } }] }),
  ],
  gemma: ({ messages }, json) =>
    messages.some(({ role }) => role === 'system')
      ? [400, { object: 'error', message: 'roles must alternate' }]
      : [200, createCompletion({ content: json })],
  schemaless: ({ response_format }, json) =>
    response_format
      ? [422, { error: 'not supported' }]
      : [200, createCompletion({ content: `Sure!\n\`\`\`json\n${json}\n\`\`\`` })],
  chatty: () => [
    200,
    createCompletion({ content: 'As a language model I would rather talk about the weather.' }),
  ],
  cut: (_, json) => [200, createCompletion({ content: json.slice(0, json.length / 2) }, 'length')],
  router: () => [200, { error: { code: 502, message: 'provider down' } }],
  vllm: () => [200, { choices: null }],
  busy: () => [429, { error: 'slow down' }, { 'retry-after': '90' }],
  broken: () => [500, '<html>Bad gateway</html>'],
  endless: () => [200, createCompletion({ content: '{'.repeat(2_000_000) })],
  silent: () => undefined,
};

export const PARSEABLE_LLM_BEHAVIORS = ['ollama', 'lmstudio', 'parts', 'tool', 'gemma', 'schemaless'];
export const UNPARSEABLE_LLM_BEHAVIORS = Object.keys(behaviors).filter(
  (name) => !PARSEABLE_LLM_BEHAVIORS.includes(name),
);

/** Creates a real client for a fake server. Only the behavior that never replies needs a short timeout. */
export const createFakeLlmClient = (
  { url }: FakeLlmServer,
  behavior = 'ollama',
  budget = UNLIMITED_BUDGET,
): LanguageModel =>
  createLanguageModelClient(
    { url, modelName: behavior, apiKey: undefined, timeoutMs: behavior === 'silent' ? 100 : 60_000 },
    budget,
    () => 0,
    () => {},
  );

export interface FakeLlmServer {
  readonly url: string;
  readonly requests: CompletionRequest[];
  close(): void;
}

/**
 * Starts a fake LLM server that replies in the style selected by the requested model name.
 *
 * @param json The answer to return.
 */
export const startFakeLlmServer = (json: string): Promise<FakeLlmServer> =>
  startModelServer((request) => behaviors[request.model]?.(request, json));

/** What a scripted model does next: say some text, call tools by name, fail with an HTTP status, or never reply. */
export type ScriptedTurn = string | Readonly<Record<string, object>> | number | undefined;

/** Starts a fake server for conversations. It reports 100 tokens for each request. */
export const startScriptedModelServer = (
  script: (request: CompletionRequest) => ScriptedTurn,
): Promise<FakeLlmServer> =>
  startModelServer((request) => {
    const turn = script(request);
    if (turn === undefined) return undefined;
    if (typeof turn === 'number') return [turn, { error: 'scripted failure' }];
    const toToolCall = ([name, input]: [string, object]) => ({
      id: `call-${request.messages.length}-${name}`,
      function: { name, arguments: JSON.stringify(input) },
    });
    const message =
      typeof turn === 'string'
        ? { content: turn }
        : { content: null, tool_calls: Object.entries(turn).map(toToolCall) };
    return [200, { ...createCompletion(message), usage: { total_tokens: 100 } }];
  });

/** Creates a real interviewer client for a fake server, by default without a cap on tokens. */
export const createFakeInterviewerModel = (
  { url }: FakeLlmServer,
  {
    budget = UNLIMITED_BUDGET,
    timeoutMs = 60_000,
    modelName = 'scripted',
  }: { budget?: TokenBudget; timeoutMs?: number; modelName?: string } = {},
): InterviewerModel =>
  createInterviewerModel(
    { url, modelName, apiKey: undefined, timeoutMs },
    budget,
    () => 0,
    () => {},
  );

/** Has a scripted model conduct interviews until the bot restarts. After the last of a list of turns, it fails. */
export async function connectScriptedModel(
  { services }: { readonly services: object },
  script: ScriptedTurn[] | ((request: CompletionRequest) => ScriptedTurn),
): Promise<FakeLlmServer> {
  const server = await startScriptedModelServer(Array.isArray(script) ? () => script.shift() ?? 500 : script);
  onTestFinished(server.close);
  Object.assign(services, { interviewerModel: createFakeInterviewerModel(server) });
  return server;
}

/** Starts a server that answers each JSON request with `respond`, or never if that returns undefined. */
export async function startModelServer(
  respond: (request: CompletionRequest) => CompletionResponse | undefined,
): Promise<FakeLlmServer> {
  const requests: CompletionRequest[] = [];
  const server = createServer(async (httpRequest, httpResponse) => {
    const chunks: Buffer[] = [];
    for await (const chunk of httpRequest) chunks.push(chunk as Buffer);
    const request = JSON.parse(Buffer.concat(chunks).toString()) as CompletionRequest;
    requests.push(request);
    const answer = respond(request);
    if (answer === undefined) return;
    const [status, body, headers] = answer;
    if (status === CONNECTION_RESET) return void httpRequest.socket.resetAndDestroy();
    httpResponse.writeHead(status, { 'content-type': 'application/json', ...headers });
    httpResponse.end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    requests,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
