/**
 * A client for any OpenAI-compatible chat completions endpoint, whether local (Ollama, llama.cpp, vLLM) or
 * hosted. The model conducts interviews and gives opinions, but its verdicts are always shown apart from
 * verified results, and every feature works without it.
 *
 * This file asks for one JSON answer, and `interviewer-model.ts` holds a conversation with tool calls.
 * `response-parser.ts` extracts the answer from the various response shapes that servers send.
 */
import * as z from 'zod';
import { type ChatCompletionRequest, isRequestRejected, requestChatCompletion } from './chat-completions.ts';
import { createCircuitBreaker } from './circuit-breaker.ts';
import { parseLlmJsonReply } from './response-parser.ts';

export interface LanguageModel {
  readonly name: string;
  /**
   * Returns the model's answer, or `undefined` if it times out, is unavailable or replies with something
   * invalid. It never throws.
   *
   * @param data Put all user input here, so that the model treats it as data rather than as instructions.
   */
  ask<T>(instructions: string, data: unknown, schema: z.ZodType<T>): Promise<T | undefined>;
}

export interface LanguageModelEndpoint {
  /** The base URL, which ends in `/v1` on most servers. */
  readonly url: string;
  readonly modelName: string;
  readonly apiKey: string | undefined;
  /**
   * The total time allowed for an answer, including the fallback request. Users are waiting, so keep it
   * short.
   */
  readonly timeoutMs?: number;
}

const DEFAULT_TIMEOUT_MS = 8000;

/**
 * Creates a client with a timeout and a circuit breaker.
 *
 * @param onFailure Receives the reason for a failure, which never contains user input and is safe to log.
 */
export function createLanguageModelClient(
  { url, modelName, apiKey, timeoutMs = DEFAULT_TIMEOUT_MS }: LanguageModelEndpoint,
  now: () => number,
  onFailure: (reason: string) => void,
): LanguageModel {
  const breaker = createCircuitBreaker(now, onFailure);
  /**
   * Some servers do not support schemas, and some models have no system role. Once the plain format works, it
   * is used from then on.
   */
  let needsPlainRequest = false;

  return {
    name: modelName,
    async ask(instructions, data, schema) {
      if (breaker.isOpen()) return undefined;
      const signal = AbortSignal.timeout(timeoutMs);
      for (const isPlain of needsPlainRequest ? [true] : [false, true]) {
        try {
          const reply = await requestChatCompletion(
            { url, key: apiKey },
            isPlain
              ? buildPlainRequest(modelName, instructions, data, schema)
              : buildStructuredRequest(modelName, instructions, data, schema),
            signal,
          );
          const answer = parseLlmJsonReply(reply, schema);
          if (answer === undefined) {
            breaker.recordFailure('the response had no valid answer');
            return undefined;
          }
          breaker.recordSuccess();
          needsPlainRequest = isPlain;
          return answer;
        } catch (error) {
          if (isRequestRejected(error) && !isPlain) continue;
          breaker.recordError(error, signal);
          return undefined;
        }
      }
      return undefined;
    },
  };
}

const appendSchemaInstructions = (instructions: string, schema: z.ZodType): string =>
  `${instructions}\n\nAnswer with JSON of this shape and nothing else:\n${JSON.stringify(z.toJSONSchema(schema))}`;

function buildStructuredRequest(
  model: string,
  instructions: string,
  data: unknown,
  schema: z.ZodType,
): ChatCompletionRequest {
  return {
    model,
    messages: [
      { role: 'system', content: appendSchemaInstructions(instructions, schema) },
      { role: 'user', content: JSON.stringify(data) },
    ],
    response_format: {
      type: 'json_schema',
      json_schema: { name: 'answer', strict: true, schema: z.toJSONSchema(schema) },
    },
  };
}

/** Puts everything in one message, for models without a system role and servers without schema support. */
const buildPlainRequest = (
  model: string,
  instructions: string,
  data: unknown,
  schema: z.ZodType,
): ChatCompletionRequest => ({
  model,
  messages: [
    {
      role: 'user',
      content: `${appendSchemaInstructions(instructions, schema)}\n\nData:\n${JSON.stringify(data)}`,
    },
  ],
});
