/** Creates the AI SDK's model object for the configured provider, whose package is loaded on first use. */
import { tryParseJson } from '@quorum/util';
import type { LanguageModel } from 'ai';
import type { ModelProvider, ReasoningEffort } from '../../lib/config.ts';
import { createStatusError, findServerReason, ModelRequestError } from './request-error.ts';
import { repairChatCompletion } from './response-parser.ts';

export interface LanguageModelEndpoint {
  /** The default is `openai-compatible`. */
  readonly provider?: ModelProvider;
  /** The base URL, which ends in `/v1` on most servers. */
  readonly url: string;
  readonly modelName: string;
  readonly apiKey: string | undefined;
  /** The default is the model's own. */
  readonly reasoning?: ReasoningEffort;
  /** The total time allowed for an answer, including any repeated request. */
  readonly timeoutMs?: number;
}

/** The JSON of a request to an OpenAI-compatible server. */
export interface ChatCompletionBody {
  readonly messages?: readonly { readonly role: string }[];
  readonly [field: string]: unknown;
}

/** A longer response is abandoned, because an endless one would fill the memory long before the request times out. */
const MAX_RESPONSE_BYTES = 1024 * 1024;

export const isOpenAiCompatible = ({ provider }: LanguageModelEndpoint): boolean =>
  provider === undefined || provider === 'openai-compatible';

/**
 * Never returns a model's name, which the SDK would send to Vercel's gateway.
 *
 * @param transformRequestBody Applies only to an OpenAI-compatible server.
 */
export async function loadProviderModel(
  endpoint: LanguageModelEndpoint,
  transformRequestBody: (body: ChatCompletionBody) => ChatCompletionBody,
): Promise<Exclude<LanguageModel, string>> {
  const { provider = 'openai-compatible', url, modelName, apiKey } = endpoint;
  // The URL and the key are always given, because the SDK would otherwise take them from the environment.
  const settings = {
    baseURL: url,
    apiKey: apiKey || 'none',
    fetch: createFetch(isOpenAiCompatible(endpoint)),
  };
  switch (provider) {
    case 'openai':
      return (await import('@ai-sdk/openai')).createOpenAI(settings)(modelName);
    case 'anthropic':
      return (await import('@ai-sdk/anthropic')).createAnthropic(settings)(modelName);
    case 'google':
      return (await import('@ai-sdk/google')).createGoogle(settings)(modelName);
    case 'openai-compatible':
      return (await import('@ai-sdk/openai-compatible')).createOpenAICompatible({
        ...settings,
        name: 'compatible',
        supportsStructuredOutputs: true,
        transformRequestBody,
      })(modelName);
  }
}

const createFetch =
  (isCompatible: boolean): typeof fetch =>
  async (url, init) => {
    // A redirect to another host drops `Authorization`, but not the headers that carry other providers' keys.
    const response = await fetch(url, { ...init, redirect: isCompatible ? 'follow' : 'manual' });
    const body = await readLimitedBody(response);
    if (!response.ok) throw createStatusError(response, body);
    if (!isCompatible) return new Response(body);
    const completion = repairChatCompletion(tryParseJson(body));
    if (completion) return Response.json(completion);
    // OpenRouter reports some errors with status 200.
    throw new ModelRequestError(
      'malformed',
      findServerReason(body) ?? 'the response was not a chat completion',
    );
  };

async function readLimitedBody({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body ?? []) {
    bytes += chunk.length;
    if (bytes > MAX_RESPONSE_BYTES) throw new ModelRequestError('malformed', 'the response was too long');
    chunks.push(chunk);
  }
  return new TextDecoder().decode(Buffer.concat(chunks));
}

/** Names only the host, because the rest of a URL may hold a secret. */
export function describeHost(url: string): string {
  const hostname = URL.parse(url)?.hostname ?? 'an unknown host';
  return ['localhost', '127.0.0.1', '[::1]'].includes(hostname)
    ? 'a model server on the machine that runs Quorum'
    : `\`${hostname}\``;
}
