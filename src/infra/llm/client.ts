/**
 * Sends single requests through the AI SDK, which is loaded on first use. Every request is charged to the budget here.
 * Quorum runs the tool loop itself, so that each request is reserved against the token caps and a bug in a tool reaches
 * the caller.
 */

import type { AssistantModelMessage, JSONSchema7, ModelMessage } from 'ai';
import { recordMeasurement } from '../../chat/metrics.ts';
import { reportModelTurn } from '../../chat/request-context.ts';
import { findReplyFailure } from './finish-reason.ts';
import { createCacheKey, markCacheBreakpoints } from './prompt-cache.ts';
import {
  type ChatCompletionBody,
  isOpenAiCompatible,
  type LanguageModelEndpoint,
  loadProviderModel,
} from './providers.ts';
import { isRequestRejected, ModelRequestError, redactReason } from './request-error.ts';
import { type ModelReply, repairChatCompletion, selectReplyText } from './response-parser.ts';
import type { TokenAccount, TokenBudget } from './token-budget.ts';

export interface ModelRequest {
  readonly instructions?: string;
  readonly messages: ModelMessage[];
  /** `parameters` is a JSON Schema. */
  readonly tools?: readonly {
    readonly name: string;
    readonly description: string;
    readonly parameters: object;
  }[];
  readonly toolChoice?: 'auto' | 'none';
  /** The JSON Schema that the answer should follow. */
  readonly answerSchema?: object;
  /** Room for reasoning is added to this. */
  readonly maxAnswerTokens: number;
}

interface ModelClient {
  /**
   * Returns `over-budget` without sending anything if the request could exceed a cap.
   *
   * @throws ModelRequestError for any failure, including a reply that was declined and a budget that cannot be checked.
   */
  send(
    request: ModelRequest,
    account: TokenAccount,
    signal: AbortSignal,
  ): Promise<ModelReply | 'over-budget'>;
}

/** Reasoning counts toward the output limit, and a model that runs out of room for it says nothing. */
const REASONING_TOKENS = { none: 8000, low: 8000, medium: 8000, high: 24_000 };

/** A service such as OpenRouter is reached over HTTPS, and an operator's own server usually isn't. */
const isHosted = (endpoint: LanguageModelEndpoint): boolean =>
  !isOpenAiCompatible(endpoint) || endpoint.url.startsWith('https:');

/** Some hosted models can't stop reasoning, and take `none` for their lowest effort, so they keep the room for it. */
export function getOutputLimit(
  endpoint: LanguageModelEndpoint,
  { maxAnswerTokens }: Pick<ModelRequest, 'maxAnswerTokens'>,
): number {
  const { reasoning = 'medium' } = endpoint;
  return maxAnswerTokens + (reasoning === 'none' && !isHosted(endpoint) ? 0 : REASONING_TOKENS[reasoning]);
}

/** A reply with a `failure` is paid for, but nothing in it may be used. */
type GeneratedReply = ModelReply & { readonly failure: ModelRequestError | undefined };

interface Workaround {
  /** Matches the server's reason for rejecting a request. */
  readonly reason: RegExp;
  apply(body: ChatCompletionBody): ChatCompletionBody;
}

/** OpenAI-compatible servers have rules that contradict each other, and only a rejection shows which ones apply. */
const WORKAROUNDS: readonly Workaround[] = [
  // Some models take tools only with reasoning off. An effort that the operator chose is kept.
  { reason: /reasoning.effort/i, apply: (body) => ({ reasoning_effort: 'none', ...body }) },
  // Some want reasoning with every earlier turn, but a transcript has none.
  {
    reason: /reasoning_content/,
    apply: (body) => ({
      ...body,
      messages: body.messages?.map((one) =>
        one.role === 'assistant' ? { reasoning_content: '', ...one } : one,
      ),
    }),
  },
  // Some know only the newer name of the output limit. This is the last resort, because a proxy may hide the reason.
  { reason: /^/, apply: ({ max_tokens, ...body }) => ({ ...body, max_completion_tokens: max_tokens }) },
];

const OUTPUT_LIMIT_TOO_HIGH = /^(?=.*tokens).*(?:too large|at most|maximum|range|less than|<=)/i;

/** English has about four characters per token and JSON fewer, so this estimate tends to be high. */
const CHARACTERS_PER_TOKEN = 3;

const estimateTokens = (value: unknown): number =>
  Math.ceil(JSON.stringify(value).length / CHARACTERS_PER_TOKEN);

/** Creates a client that reserves the most that a request can use, and then charges what it did use. */
export function createModelClient(endpoint: LanguageModelEndpoint, budget: TokenBudget): ModelClient {
  const sendAdapted = createAdaptiveSender(endpoint);
  return {
    async send(request, account, signal) {
      const inputTokens = estimateTokens(request);
      const reservedTokens = inputTokens + getOutputLimit(endpoint, request);
      const settle = await budget.reserve(account, reservedTokens).catch(() => {
        throw new ModelRequestError('unavailable', 'the database could not reserve its tokens');
      });
      if (!settle) {
        recordMeasurement({ type: 'model-request', outcome: 'over_budget', tokens: 0 });
        return 'over-budget';
      }
      reportModelTurn();
      const charge = async (outcome: 'answered' | 'failed', tokens: number) => {
        recordMeasurement({ type: 'model-request', outcome, tokens });
        // If this write fails, the reservation stands, and the reply that it paid for is still used.
        await settle(tokens).catch(() => {});
      };
      const { failure, ...reply } = await sendAdapted(request, signal).catch(
        async (error: ModelRequestError) => {
          // A request that timed out may still be billed in full, but one that the server turned down is free.
          const costs = {
            timeout: reservedTokens,
            malformed: inputTokens,
            garbled: inputTokens,
            declined: 0,
            rejected: 0,
            transient: 0,
            unavailable: 0,
          };
          await charge('failed', costs[error.kind]);
          throw error;
        },
      );
      const { totalTokens = 0, reasoning, text, toolCalls } = reply;
      const isCounted = Number.isSafeInteger(totalTokens) && totalTokens > 0;
      await charge(
        failure ? 'failed' : 'answered',
        isCounted ? totalTokens : inputTokens + estimateTokens([reasoning, text, toolCalls]),
      );
      if (failure) throw failure;
      return reply;
    },
  };
}

/** Creates a function that adapts a rejected request to the server's rules, and remembers what worked. */
function createAdaptiveSender(endpoint: LanguageModelEndpoint) {
  const available = isOpenAiCompatible(endpoint) ? WORKAROUNDS : [];
  let knownWorkarounds: readonly Workaround[] = [];
  return async (request: ModelRequest, signal: AbortSignal): Promise<GeneratedReply> => {
    const workarounds = [...knownWorkarounds];
    const reasons = new Set<string>();
    let outputLimit = getOutputLimit(endpoint, request);
    for (;;) {
      try {
        const reply = await generateReply(endpoint, request, outputLimit, workarounds, signal);
        knownWorkarounds = workarounds;
        return reply;
      } catch (cause) {
        const { kind, message, retryAfterMs } = toRequestError(cause, signal);
        const reason = redactReason(message, endpoint, JSON.stringify(request.messages));
        reasons.add(reason);
        const error = new ModelRequestError(kind, [...reasons].join('; then '), retryAfterMs);
        if (!isRequestRejected(error)) throw error;
        const next = available.find((one) => !workarounds.includes(one) && one.reason.test(message));
        // A lower limit is not remembered, because one long transcript may be the only cause.
        if (outputLimit > request.maxAnswerTokens && OUTPUT_LIMIT_TOO_HIGH.test(message))
          outputLimit = request.maxAnswerTokens;
        else if (next) workarounds.push(next);
        else throw error;
      }
    }
  };
}

async function generateReply(
  endpoint: LanguageModelEndpoint,
  { instructions, messages, tools = [], toolChoice, answerSchema }: ModelRequest,
  outputLimit: number,
  workarounds: readonly Workaround[],
  signal: AbortSignal,
): Promise<GeneratedReply> {
  const { generateText, jsonSchema, wrapLanguageModel } = await import('ai');
  const model = wrapLanguageModel({
    model: await loadProviderModel(endpoint, (body) =>
      workarounds.reduce((last, one) => one.apply(last), body),
    ),
    middleware: {
      // If `generateText` knew of these two, it would throw on a reply that departs from them, such as JSON in a code fence.
      transformParams: async ({ params }) => ({
        ...params,
        toolChoice: toolChoice && tools.length > 0 ? { type: toolChoice } : undefined,
        responseFormat: answerSchema && { type: 'json', name: 'answer', schema: answerSchema },
      }),
    },
  });
  const result = await generateText({
    model,
    ...markCacheBreakpoints(endpoint, instructions, messages),
    tools: Object.fromEntries(
      tools.map(({ name, description, parameters }) => [
        name,
        { description, inputSchema: jsonSchema(parameters as JSONSchema7) },
      ]),
    ),
    maxOutputTokens: outputLimit,
    reasoning: endpoint.reasoning,
    providerOptions: {
      openai: {
        // Transcripts are personal data, and OpenAI stores responses by default.
        store: false,
        promptCacheKey: createCacheKey(instructions),
        // The SDK would add a summary to any effort, and OpenAI rejects that from an unverified organization.
        reasoningSummary: null,
      },
    },
    // The caller decides on a retry, so that each attempt is reserved and measured.
    maxRetries: 0,
    abortSignal: signal,
    include: { responseBody: true },
    // The SDK would otherwise fetch any file that a reply links to, and print its warnings past the logger.
    experimental_download: async (files) => files.map(() => null),
    onWarning() {},
  });
  const { content, reasoningText, toolCalls, finishReason, rawFinishReason, usage, response } =
    result.finalStep;
  const completion = repairChatCompletion(response.body);
  const rawReasons = [completion?.choices[0].native_finish_reason, rawFinishReason];
  return {
    failure: findReplyFailure(finishReason, rawReasons, response.body),
    text: selectReplyText(content),
    reasoning: reasoningText ?? '',
    toolCalls,
    isCutOff: finishReason === 'length',
    // The SDK ignores a compatible server's total, which is the only count that some of them send.
    totalTokens: completion?.usage?.total_tokens || usage.totalTokens || undefined,
    messages: result.responseMessages
      .filter((message) => message.role === 'assistant')
      .map((message) => (completion ? restoreMessage(message, completion.choices[0].message) : message)),
  };
}

/** The SDK renames `reasoning` and drops fields that it doesn't know, but a server may need its own fields back. */
function restoreMessage(message: AssistantModelMessage, original: object): AssistantModelMessage {
  const fields = Object.fromEntries(Object.entries(original).filter(([, value]) => value !== null));
  return {
    ...message,
    providerOptions: { openaiCompatible: { reasoning_content: undefined, content: '', ...fields } },
  };
}

function toRequestError(error: unknown, signal: AbortSignal): ModelRequestError {
  if (error instanceof ModelRequestError) return error;
  if (signal.aborted) return new ModelRequestError('timeout', 'the request timed out');
  const { message, statusCode } = error as Error & { statusCode?: number };
  return new ModelRequestError(statusCode === undefined ? 'transient' : 'malformed', message);
}
