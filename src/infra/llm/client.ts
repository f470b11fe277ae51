/** Sends single requests through the AI SDK, which is loaded on first use. Callers run the tools and keep the limits. */
import type { AssistantModelMessage, JSONSchema7, ModelMessage } from 'ai';
import {
  type ChatCompletionBody,
  isOpenAiCompatible,
  type LanguageModelEndpoint,
  loadProviderModel,
} from './providers.ts';
import { isRequestRejected, ModelRequestError, redactReason } from './request-error.ts';
import { type ModelReply, repairChatCompletion } from './response-parser.ts';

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
  /** @throws ModelRequestError for any failure. */
  send(request: ModelRequest, signal: AbortSignal): Promise<ModelReply>;
}

/** Reasoning counts toward the output limit, and a model that runs out of room for it says nothing. */
const REASONING_TOKENS = { none: 0, low: 8000, medium: 8000, high: 24_000 };

export const getOutputLimit = (
  { reasoning = 'medium' }: LanguageModelEndpoint,
  request: ModelRequest,
): number => request.maxAnswerTokens + REASONING_TOKENS[reasoning];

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

/** Creates a client that adapts a rejected request to the server's rules, and remembers what worked. */
export function createModelClient(endpoint: LanguageModelEndpoint): ModelClient {
  const available = isOpenAiCompatible(endpoint) ? WORKAROUNDS : [];
  let knownWorkarounds: readonly Workaround[] = [];
  return {
    async send(request, signal) {
      const workarounds = [...knownWorkarounds];
      const reasons = new Set<string>();
      let outputLimit = getOutputLimit(endpoint, request);
      for (;;) {
        try {
          const reply = await generateReply(endpoint, request, { outputLimit, workarounds, signal });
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
    },
  };
}

async function generateReply(
  endpoint: LanguageModelEndpoint,
  { instructions, messages, tools = [], toolChoice, answerSchema }: ModelRequest,
  {
    outputLimit,
    workarounds,
    signal,
  }: { outputLimit: number; workarounds: readonly Workaround[]; signal: AbortSignal },
): Promise<ModelReply> {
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
    instructions,
    messages,
    tools: Object.fromEntries(
      tools.map(({ name, description, parameters }) => [
        name,
        { description, inputSchema: jsonSchema(parameters as JSONSchema7) },
      ]),
    ),
    maxOutputTokens: outputLimit,
    reasoning: endpoint.reasoning,
    // Transcripts are personal data, and OpenAI stores responses by default.
    providerOptions: { openai: { store: false } },
    // Someone is waiting, and the circuit breaker decides when to try again.
    maxRetries: 0,
    abortSignal: signal,
    include: { responseBody: true },
    // The SDK would otherwise fetch any file that a reply links to, and print its warnings past the logger.
    experimental_download: async (files) => files.map(() => null),
    onWarning() {},
  });
  const { text, reasoningText, toolCalls, finishReason, usage, response } = result.finalStep;
  const completion = repairChatCompletion(response.body);
  return {
    text,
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
  return new ModelRequestError(statusCode === undefined ? 'unavailable' : 'malformed', message);
}
