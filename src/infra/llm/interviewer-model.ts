/**
 * Lets a language model take one turn of a conversation, calling tools as it goes. A turn is limited in time, requests
 * and tokens, so the caller always gets either text or a reason to continue without the model.
 */

import { InvalidInputError, truncateAtWord } from '@quorum/util';
import * as z from 'zod';
import {
  type ChatCompletionRequest,
  type ChatMessage,
  HttpStatusError,
  isRequestRejected,
  requestChatCompletion,
  type ToolCall,
} from './chat-completions.ts';
import { createCircuitBreaker } from './circuit-breaker.ts';
import type { LanguageModelEndpoint } from './index.ts';
import { type AssistantReply, parseAssistantReply } from './response-parser.ts';
import type { TokenBudget } from './token-budget.ts';

interface ModelTool<Input = unknown> {
  readonly name: string;
  readonly description: string;
  /** An object schema. Arguments that don't match it are reported to the model, which may try again. */
  readonly input: z.ZodType<Input>;
  /**
   * Returns text or a JSON value for the model.
   * @throws InvalidInputError to tell the model what it did wrong. Any other error is passed on to the caller.
   */
  run(input: Input): unknown;
}

export interface ModelTurnRequest {
  /** The interview that the tokens are charged to, such as `interview:12` or `behavioral:3`. */
  readonly interviewKey: string;
  /** The system prompt. Never put what a user wrote here. */
  readonly instructions: string;
  /** The conversation so far, in which the candidate is `user`. It should end with a `user` message. */
  readonly messages: readonly { readonly role: 'user' | 'assistant'; readonly content: string }[];
  readonly tools?: readonly ModelTool[];
  readonly maxOutputTokens?: number;
  /** Ends the turn with an empty text once the tools have done all that the caller needs. */
  isFinished?(): boolean;
}

/** `unavailable` covers a slow, failing or malformed reply, and `looping` a model that never stops calling tools. */
export type ModelTurnFailure = 'unavailable' | 'looping' | 'over-budget';

export type ModelTurnResult =
  /** The text has no links, mentions, headings or bold type, so it cannot pass for the bot's own output. */
  | { readonly text: string; readonly failure?: undefined }
  | { readonly text?: undefined; readonly failure: ModelTurnFailure };

export interface InterviewerModel {
  readonly name: string;
  /** Tells a candidate where their transcript goes. Show it before they write anything. */
  readonly notice: string;
  /** Says the same of a design that is described outside an interview. */
  readonly translationNotice: string;
  /** Tools may have run even if the turn fails, so keep their effects in memory until it succeeds. */
  takeTurn(request: ModelTurnRequest): Promise<ModelTurnResult>;
}

const DEFAULT_TURN_TIMEOUT_MS = 45_000;
/** The last request of a turn forbids tool calls, which gives a model that loops one chance to speak. */
const MAX_REQUESTS_PER_TURN = 6;
const MAX_TOOL_CALLS_PER_REQUEST = 8;
/** This leaves room for a model that reasons before it answers. */
const MAX_OUTPUT_TOKENS = 2000;
const MAX_TURN_LENGTH = 3000;
/** English has about four characters per token and JSON fewer, so this estimate tends to be high. */
const CHARACTERS_PER_TOKEN = 3;

/**
 * Creates a client with a circuit breaker. `endpoint.timeoutMs` limits a whole turn.
 *
 * @param onFailure Receives the reason for a failure, which never contains user input and is safe to log.
 */
export function createInterviewerModel(
  { url, modelName, apiKey, timeoutMs = DEFAULT_TURN_TIMEOUT_MS }: LanguageModelEndpoint,
  budget: TokenBudget,
  now: () => number,
  onFailure: (reason: string) => void,
): InterviewerModel {
  const breaker = createCircuitBreaker(now, onFailure);
  /** Some servers accept only the older name of the output limit and some only the newer, so the one that worked is kept. */
  let limitNames = ['max_tokens', 'max_completion_tokens'];

  async function send(
    request: ChatCompletionRequest,
    maxOutputTokens: number,
    signal: AbortSignal,
  ): Promise<unknown> {
    const [preferred, other] = limitNames as [string, string];
    const sendWith = (limitName: string) =>
      requestChatCompletion({ url, key: apiKey }, { ...request, [limitName]: maxOutputTokens }, signal);
    try {
      return await sendWith(preferred);
    } catch (error) {
      if (!isRequestRejected(error)) throw error;
      const response = await sendWith(other);
      limitNames = [other, preferred];
      return response;
    }
  }

  async function requestReply(
    request: ChatCompletionRequest,
    { interviewKey, maxOutputTokens = MAX_OUTPUT_TOKENS }: ModelTurnRequest,
    signal: AbortSignal,
  ): Promise<AssistantReply | ModelTurnFailure> {
    const inputTokens = estimateTokens(request);
    const settle = await budget.reserve(interviewKey, inputTokens + maxOutputTokens);
    if (!settle) return 'over-budget';
    let response: unknown;
    try {
      response = await send(request, maxOutputTokens, signal);
    } catch (error) {
      // A request that timed out may still be billed in full, so its reservation stands.
      if (error instanceof HttpStatusError || !signal.aborted) await settle(0);
      // One transcript that outgrows the model's context must not open the circuit breaker for everyone.
      if (isRequestRejected(error)) onFailure('the server rejected the request');
      else breaker.recordError(error, signal);
      return 'unavailable';
    }
    const reply = parseAssistantReply(response);
    await settle(reply?.totalTokens ?? inputTokens + estimateTokens(response));
    if (reply) return reply;
    breaker.recordFailure('the response had no valid answer');
    return 'unavailable';
  }

  return {
    name: modelName,
    notice: `A language model (${modelName}) conducts this interview, so everything that you enter in it is sent to ${describeHost(url)}.`,
    translationNotice: `A language model (${modelName}) writes it down, so your words, the problem and any design that you are changing are sent to ${describeHost(url)}.`,
    async takeTurn(turn) {
      const { instructions, messages, tools = [] } = turn;
      if (breaker.isOpen()) return { failure: 'unavailable' };
      const signal = AbortSignal.timeout(timeoutMs);
      const history: ChatMessage[] = [{ role: 'system', content: instructions }, ...alternateRoles(messages)];
      for (let count = 1; count <= MAX_REQUESTS_PER_TURN; count++) {
        const isLast = count === MAX_REQUESTS_PER_TURN;
        const toolOptions = {
          tools: tools.map(describeTool),
          tool_choice: isLast ? 'none' : 'auto',
        } as const;
        const request = { model: modelName, messages: history, ...(tools.length > 0 && toolOptions) };
        const reply = await requestReply(request, turn, signal);
        if (typeof reply === 'string') return { failure: reply };
        if (reply.toolCalls.length === 0) {
          const text = sanitizeTurnText(reply.text);
          if (text === '') break;
          breaker.recordSuccess();
          return { text };
        }
        if (isLast || reply.toolCalls.length > MAX_TOOL_CALLS_PER_REQUEST) {
          // A candidate may provoke a loop, so it must not open the circuit breaker for everyone.
          onFailure('the model kept calling tools');
          return { failure: 'looping' };
        }
        history.push({ role: 'assistant', content: reply.text, tool_calls: reply.toolCalls });
        for (const call of reply.toolCalls)
          history.push({ role: 'tool', tool_call_id: call.id, content: await runToolCall(call, tools) });
        if (turn.isFinished?.()) {
          breaker.recordSuccess();
          return { text: '' };
        }
      }
      onFailure('the response had no text');
      return { failure: 'unavailable' };
    },
  };
}

const estimateTokens = (value: unknown): number =>
  Math.ceil(JSON.stringify(value ?? '').length / CHARACTERS_PER_TOKEN);

/** Names only the host, because the rest of a URL may hold a secret. */
function describeHost(url: string): string {
  const hostname = URL.parse(url)?.hostname ?? 'an unknown host';
  return ['localhost', '127.0.0.1', '[::1]'].includes(hostname)
    ? 'a model server on the machine that runs Quorum'
    : `\`${hostname}\``;
}

/** Many chat templates reject a conversation that starts with the assistant or repeats a role. */
function alternateRoles(messages: ModelTurnRequest['messages']): ChatMessage[] {
  const merged: { role: 'user' | 'assistant'; content: string }[] = [];
  if (messages[0]?.role !== 'user') merged.push({ role: 'user', content: '(The interview begins.)' });
  for (const { role, content } of messages) {
    const previous = merged.at(-1);
    if (previous?.role === role) previous.content += `\n\n${content}`;
    else merged.push({ role, content });
  }
  return merged;
}

const describeTool = ({ name, description, input }: ModelTool) => ({
  type: 'function' as const,
  function: { name, description, parameters: z.toJSONSchema(input, { io: 'input' }) },
});

async function runToolCall({ function: call }: ToolCall, tools: readonly ModelTool[]): Promise<string> {
  const tool = tools.find(({ name }) => name === call.name);
  if (!tool) return `Error: Unknown tool. The tools are: ${tools.map(({ name }) => name).join(', ')}.`;
  const input = tool.input.safeParse(JSON.parse(call.arguments));
  if (!input.success) return `Error: ${z.prettifyError(input.error)}`;
  try {
    const result = await tool.run(input.data);
    return typeof result === 'string' ? result : JSON.stringify(result ?? 'Done.');
  } catch (error) {
    if (error instanceof InvalidInputError) return `Error: ${error.message}`;
    throw error;
  }
}

/** Removes the links, mentions, headings and bold type from what a model wrote, and limits its length. */
export const sanitizeTurnText = (text: string): string =>
  truncateAtWord(text.trim(), MAX_TURN_LENGTH)
    .replace(/\*{2,}|_{2,}|^(?:-?#+ +)+/gm, '')
    .replace(/<(?=[@#!])|@(?=\w)/g, '')
    .replace(/\]\(/g, '] (')
    .replace(/(?:\b[a-z]{2,10}:\/\/|\bwww\.)\S+/gi, '(link removed)')
    .trim();
