/**
 * The optional language model, which is hosted (OpenAI, Anthropic, Google) or behind any OpenAI-compatible endpoint
 * (Ollama, llama.cpp, vLLM). Its views are always shown apart from verified results, and every feature works without it.
 *
 * This file asks for one JSON answer, and `interviewer-model.ts` holds a conversation with tool calls. Both send their
 * requests through `client.ts`.
 */
import * as z from 'zod';
import { type RetryPolicy, retry } from '../../lib/retry.ts';
import { createCircuitBreaker } from './circuit-breaker.ts';
import { createModelClient, type ModelRequest } from './client.ts';
import { describeHost, type LanguageModelEndpoint } from './providers.ts';
import { isRequestRejected, ModelRequestError } from './request-error.ts';
import { parseLlmJsonReply } from './response-parser.ts';
import type { TokenBudget } from './token-budget.ts';

export interface LanguageModel extends Pick<TokenBudget, 'claimLimitNotice'> {
  readonly name: string;
  /** Where requests go, in words that can follow “sent to”. */
  readonly destination: string;
  /**
   * Returns the model's answer, or `undefined` if it times out, is unavailable, declines or replies with
   * something invalid. It returns `over-budget` at a cap on tokens, and never throws.
   *
   * @param data Put all user input here, so that the model treats it as data rather than as instructions.
   * @param learner The member whose share of the budget pays for it.
   */
  ask<T extends object>(
    instructions: string,
    data: unknown,
    schema: z.ZodType<T>,
    learner: number,
  ): Promise<T | 'over-budget' | undefined>;
}

const DEFAULT_TIMEOUT_MS = 15_000;
const MAX_ANSWER_TOKENS = 1000;

const RETRY_POLICY: RetryPolicy = {
  maxAttempts: 2,
  shouldRetry: (error) => error instanceof ModelRequestError && error.kind === 'garbled',
  delayMs: 0,
};

/**
 * Creates a client with a timeout and a circuit breaker.
 *
 * @param onFailure Receives the reason for a failure, which is safe to log.
 */
export function createLanguageModelClient(
  endpoint: LanguageModelEndpoint,
  budget: TokenBudget,
  now: () => number,
  onFailure: (reason: string) => void,
): LanguageModel {
  const { modelName, timeoutMs = DEFAULT_TIMEOUT_MS } = endpoint;
  const client = createModelClient(endpoint, budget);
  const breaker = createCircuitBreaker(now, onFailure);
  /**
   * Some servers do not support schemas, and some models have no system role. Once the plain format works, it
   * is used from then on.
   */
  let needsPlainRequest = false;

  return {
    name: modelName,
    destination: describeHost(endpoint.url),
    claimLimitNotice: budget.claimLimitNotice,
    async ask(instructions, data, schema, learner) {
      if (breaker.isOpen()) return undefined;
      const signal = AbortSignal.timeout(timeoutMs);
      for (const isPlain of needsPlainRequest ? [true] : [false, true]) {
        try {
          const request = buildRequest(instructions, data, schema, isPlain);
          const reply = await retry(() => client.send(request, { learner }, signal), RETRY_POLICY);
          if (reply === 'over-budget') return reply;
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
          breaker.recordError(error as ModelRequestError);
          return undefined;
        }
      }
      return undefined;
    },
  };
}

/** A plain request puts everything in one message, for models without a system role and servers without schema support. */
function buildRequest(task: string, data: unknown, schema: z.ZodType, isPlain: boolean): ModelRequest {
  const answerSchema = z.toJSONSchema(schema);
  const instructions = `${task}\n\nAnswer with JSON of this shape and nothing else:\n${JSON.stringify(answerSchema)}`;
  const json = JSON.stringify(data);
  const prompt: Omit<ModelRequest, 'maxAnswerTokens'> = isPlain
    ? { messages: [{ role: 'user', content: `${instructions}\n\nData:\n${json}` }] }
    : { instructions, messages: [{ role: 'user', content: json }], answerSchema };
  return { ...prompt, maxAnswerTokens: MAX_ANSWER_TOKENS };
}
