/**
 * Lets a language model take one turn of a conversation, calling tools as it goes. A turn is limited in time, requests
 * and tokens, so the caller always gets either text or a reason to continue without the model.
 */

import { InvalidInputError, truncateAtWord } from '@quorum/util';
import type { ModelMessage } from 'ai';
import * as z from 'zod';
import { type RetryPolicy, retry } from '../../lib/retry.ts';
import { nameByPath, validateInput } from '../../lib/validation.ts';
import { createCircuitBreaker } from './circuit-breaker.ts';
import { createModelClient, type ModelRequest } from './client.ts';
import { describeHost, type LanguageModelEndpoint } from './providers.ts';
import { ModelRequestError } from './request-error.ts';
import { type ModelReply, parseTurnText, type ToolCall } from './response-parser.ts';
import type { TokenAccount, TokenBudget } from './token-budget.ts';
import { MAX_TURN_LENGTH, sanitizeTurnText } from './turn-text.ts';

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
  readonly account: TokenAccount;
  /** The system prompt. Never put what a user wrote here. */
  readonly instructions: string;
  /** The conversation so far, in which the candidate is `user`. It should end with a `user` message. */
  readonly messages: readonly { readonly role: 'user' | 'assistant'; readonly content: string }[];
  readonly tools?: readonly ModelTool[];
  /** Limits the text and tool calls of each reply, by default to 4,000 tokens. Room for reasoning is added to it. */
  readonly maxOutputTokens?: number;
  /** Ends the turn with an empty text once the tools have done all that the caller needs. */
  isFinished?(): boolean;
  /** Aborts when nobody is waiting any longer. The turn then rejects, and doesn't count against the model. */
  readonly signal?: AbortSignal | undefined;
}

/** `unavailable` covers a slow, failing, declined or malformed reply, and `looping` a model that never stops calling tools. */
type ModelTurnFailure = 'unavailable' | 'looping' | 'over-budget';

export type ModelTurnResult =
  /** The text has no links, mentions, headings or bold type, so it cannot pass for the bot's own output. */
  | { readonly text: string; readonly failure?: undefined }
  | { readonly text?: undefined; readonly failure: ModelTurnFailure };

export interface InterviewerModel {
  readonly name: string;
  /** Where requests go, in words that can follow “sent to”. */
  readonly destination: string;
  /** Tells a candidate where their transcript goes. Show it before they write anything. */
  readonly notice: string;
  /** Says the same of the words that Test my design sends. */
  readonly translationNotice: string;
  /** Tools may have run even if the turn fails, so keep their effects in memory until it succeeds. */
  takeTurn(request: ModelTurnRequest): Promise<ModelTurnResult>;
}

/** At 50 tokens a second, this allows a debrief of 2,500 tokens and a little more than that for reasoning. */
export const DEFAULT_TURN_TIMEOUT_MS = 120_000;
/** The last request of a turn forbids tool calls, which gives a model that loops one chance to speak. */
const MAX_REQUESTS_PER_TURN = 6;
const MAX_TOOL_CALLS_PER_REQUEST = 8;
/** The longest replies are a debrief and a design with its quotes. */
export const MAX_OUTPUT_TOKENS = 4000;

/** These follow the conversation when a request is repeated, because the same request tends to get the same reply. */
const EMPTY_REPLY_NOTE =
  '(Nothing was shown, because your reply was empty. Make any tool call that is still due, or else say your part now.)';
const GARBLED_REPLY_NOTE =
  '(Your reply could not be parsed, so no tool ran. Send it again, with valid JSON as the arguments of any tool call.)';

const MIN_RETRY_DELAY_MS = 500;
/** Someone is waiting, so a server that asks for a longer delay is left to the circuit breaker. */
const MAX_RETRY_DELAY_MS = 10_000;

const RETRY_POLICY: RetryPolicy = {
  maxAttempts: 2,
  shouldRetry: (error) =>
    error instanceof ModelRequestError &&
    error.kind === 'transient' &&
    error.retryAfterMs <= MAX_RETRY_DELAY_MS,
  delayMs: (_attempt, error) => Math.max(MIN_RETRY_DELAY_MS, (error as ModelRequestError).retryAfterMs),
};

/**
 * Creates a client with a circuit breaker and one retry of a transient failure. `endpoint.timeoutMs` limits a whole turn.
 *
 * @param onFailure Receives the reason for a failure, which is safe to log.
 */
export function createInterviewerModel(
  endpoint: LanguageModelEndpoint,
  budget: TokenBudget,
  now: () => number,
  onFailure: (reason: string) => void,
): InterviewerModel {
  const { url, modelName, timeoutMs = DEFAULT_TURN_TIMEOUT_MS } = endpoint;
  const client = createModelClient(endpoint, budget);
  const breaker = createCircuitBreaker(now, onFailure);

  async function requestReply(
    request: ModelRequest,
    account: TokenAccount,
    signal: AbortSignal,
    cancellation: AbortSignal | undefined,
  ): Promise<ModelReply | ModelTurnFailure | 'garbled'> {
    let reply: ModelReply | 'over-budget';
    try {
      reply = await retry(() => client.send(request, account, signal), { ...RETRY_POLICY, signal });
    } catch (error) {
      cancellation?.throwIfAborted();
      // An abort during the wait for a retry arrives as the signal's own error.
      const failure =
        error instanceof ModelRequestError
          ? error
          : new ModelRequestError('timeout', 'the request timed out');
      breaker.recordError(failure);
      return failure.kind === 'garbled' ? 'garbled' : 'unavailable';
    }
    if (reply === 'over-budget') return reply;
    const text = parseTurnText(reply) ?? (reply.toolCalls.length > 0 ? '' : undefined);
    if (text !== undefined && !reply.isCutOff) return { ...reply, text: sanitizeTurnText(text) };
    breaker.recordFailure(
      reply.isCutOff
        ? 'the reply was cut off by the output limit or the context size'
        : 'the server left a tool call in the text',
    );
    return 'unavailable';
  }

  return {
    name: modelName,
    destination: describeHost(url),
    notice: `A language model (${modelName}) conducts this interview, so everything that you enter in it is sent to ${describeHost(url)}.`,
    translationNotice: `Test my design uses a language model (${modelName}), so your words and drawing are sent to ${describeHost(url)}.`,
    async takeTurn(turn) {
      const { account, instructions, messages, tools = [], maxOutputTokens = MAX_OUTPUT_TOKENS } = turn;
      if (breaker.isOpen()) return { failure: 'unavailable' };
      const signal = AbortSignal.any([AbortSignal.timeout(timeoutMs), ...(turn.signal ? [turn.signal] : [])]);
      const history = alternateRoles(messages);
      let textBesideCalls = '';
      let wasAskedToSpeak = false;
      for (let count = 1; count <= MAX_REQUESTS_PER_TURN; count++) {
        const isLast = count === MAX_REQUESTS_PER_TURN;
        const request: ModelRequest = {
          instructions,
          messages: history,
          tools: tools.map(describeTool),
          toolChoice: isLast ? 'none' : 'auto',
          maxAnswerTokens: maxOutputTokens,
        };
        const reply = await requestReply(request, account, signal, turn.signal);
        if (reply === 'garbled') {
          addNote(history, GARBLED_REPLY_NOTE);
          continue;
        }
        if (typeof reply === 'string') return { failure: reply };
        if (reply.toolCalls.length === 0) {
          const text = chooseTurnText(textBesideCalls, reply.text);
          if (text !== '') {
            breaker.recordSuccess();
            return { text };
          }
          if (wasAskedToSpeak || isLast) {
            onFailure('the response had no text');
            break;
          }
          wasAskedToSpeak = true;
          addNote(history, EMPTY_REPLY_NOTE);
          continue;
        }
        if (isLast || reply.toolCalls.length > MAX_TOOL_CALLS_PER_REQUEST) {
          // A candidate may provoke a loop, so it must not open the circuit breaker for everyone.
          onFailure('the model kept calling tools');
          return { failure: 'looping' };
        }
        history.push(...reply.messages);
        textBesideCalls = reply.text || textBesideCalls;
        for (const call of reply.toolCalls) {
          const { output, isError } = await runToolCall(call, tools);
          history.push(createToolMessage(call, isError ? `Error: ${output}` : output));
          // The model wrote that text in the belief that its calls would work.
          if (isError) textBesideCalls = '';
        }
        if (turn.isFinished?.()) {
          breaker.recordSuccess();
          return { text: '' };
        }
      }
      return { failure: 'unavailable' };
    },
  };
}

/**
 * A model may say its part beside a tool call, and then regard its turn as done: it adds nothing, or only something like
 * “Take your time.” Otherwise, the text beside a call is a remark on its own work.
 */
function chooseTurnText(textBesideCalls: string, lastText: string): string {
  if (lastText === '') return textBesideCalls;
  const wouldLoseQuestion = textBesideCalls.endsWith('?') && !lastText.includes('?');
  return wouldLoseQuestion ? truncateAtWord(`${textBesideCalls}\n\n${lastText}`, MAX_TURN_LENGTH) : lastText;
}

/** Many chat templates reject a conversation that starts with the assistant or repeats a role. */
function alternateRoles(messages: ModelTurnRequest['messages']): ModelMessage[] {
  const merged: { role: 'user' | 'assistant'; content: string }[] = [];
  if (messages[0]?.role !== 'user') merged.push({ role: 'user', content: '(The interview begins.)' });
  for (const { role, content } of messages) {
    const previous = merged.at(-1);
    if (previous?.role === role) previous.content += `\n\n${content}`;
    else merged.push({ role, content });
  }
  return merged;
}

/** Ends the conversation with a note to the model, without repeating a role or the note. */
function addNote(history: ModelMessage[], note: string): void {
  const last = history.at(-1);
  if (last?.role !== 'user' || typeof last.content !== 'string')
    history.push({ role: 'user', content: note });
  else if (!last.content.endsWith(note)) last.content += `\n\n${note}`;
}

const describeTool = ({ name, description, input }: ModelTool) => ({
  name,
  description,
  parameters: z.toJSONSchema(input, { io: 'input' }),
});

const createToolMessage = ({ toolCallId, toolName }: ToolCall, value: string): ModelMessage => ({
  role: 'tool',
  content: [{ type: 'tool-result', toolCallId, toolName, output: { type: 'text', value } }],
});

async function runToolCall(
  call: ToolCall,
  tools: readonly ModelTool[],
): Promise<{ output: string; isError?: true }> {
  const tool = tools.find(({ name }) => name === call.toolName);
  if (!tool)
    return {
      output: `Unknown tool. The tools are: ${tools.map(({ name }) => name).join(', ')}.`,
      isError: true,
    };
  const input = validateInput(tool.input, call.input, nameByPath);
  if (input.problem !== undefined) return { output: input.problem, isError: true };
  try {
    const result = await tool.run(input.data);
    return { output: typeof result === 'string' ? result : JSON.stringify(result ?? 'Done.') };
  } catch (error) {
    if (error instanceof InvalidInputError) return { output: error.message, isError: true };
    throw error;
  }
}
