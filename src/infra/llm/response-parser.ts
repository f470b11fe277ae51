/** Extracts a JSON answer, or a turn of a conversation, from what a model replied. Local servers are often sloppy. */
import { randomBytes } from 'node:crypto';
import type { AssistantModelMessage, ProviderMetadata } from 'ai';
import * as z from 'zod';

export interface ToolCall {
  readonly toolCallId: string;
  readonly toolName: string;
  /** The arguments, which have not been validated. */
  readonly input: unknown;
}

export interface ModelReply {
  readonly text: string;
  readonly reasoning: string;
  readonly toolCalls: readonly ToolCall[];
  /** The model reached the output limit. */
  readonly isCutOff: boolean;
  /** The input and output tokens, including cached ones, if the server reports them. */
  readonly totalTokens: number | undefined;
  /** The whole reply, with its reasoning and signatures, to send back before the results of its tool calls. */
  readonly messages: readonly AssistantModelMessage[];
}

/** These limits keep a response that consists only of braces from blocking the process. */
const MAX_SCAN_LENGTH = 100_000;
const MAX_PARSE_ATTEMPTS = 20;

/**
 * Returns the first object that matches the schema. Servers put it in the text (possibly after the model's thinking),
 * in a tool call's arguments, or in the reasoning (LM Studio).
 */
export function parseLlmJsonReply<T>(reply: ModelReply, schema: z.ZodType<T>): T | undefined {
  for (const text of [reply.text, JSON.stringify(reply.toolCalls[0]?.input ?? ''), reply.reasoning])
    for (const json of findJsonObjects(text)) {
      const parsed = schema.safeParse(json);
      if (parsed.success) return parsed.data;
    }
  return undefined;
}

/** Yields the JSON objects that start early in a text, whatever is around them. */
export function* findJsonObjects(text: string): Generator<unknown> {
  const answer = text.slice(text.lastIndexOf('</think>') + 1).slice(0, MAX_SCAN_LENGTH);
  let start = answer.indexOf('{');
  for (let attempts = 0; start >= 0 && attempts < MAX_PARSE_ATTEMPTS; attempts++) {
    const end = findObjectEnd(answer, start);
    if (end !== undefined) {
      try {
        yield JSON.parse(answer.slice(start, end));
      } catch {
        // This brace was part of a sentence rather than JSON.
      }
    }
    start = answer.indexOf('{', start + 1);
  }
}

/** Returns the index after the brace that closes the one at `start`, ignoring braces inside strings. */
function findObjectEnd(text: string, start: number): number | undefined {
  let depth = 0;
  let isInString = false;
  for (let i = start; i < text.length; i++) {
    const char = text[i];
    if (isInString) {
      if (char === '\\') i++;
      else if (char === '"') isInString = false;
    } else if (char === '"') isInString = true;
    else if (char === '{') depth++;
    else if (char === '}' && --depth === 0) return i + 1;
  }
  return undefined;
}

interface ReplyPart {
  readonly type: string;
  readonly text?: string;
  readonly providerMetadata?: ProviderMetadata;
}

/**
 * Returns what a reply says. OpenAI may send several messages, each labeled as commentary or as a final answer, and only
 * the last final answer counts. Other providers send the pieces of one message.
 */
export function selectReplyText(content: readonly ReplyPart[]): string {
  const parts = content.filter(({ type }) => type === 'text');
  const messages = [...Map.groupBy(parts, (part) => part.providerMetadata?.openai?.itemId).values()];
  const answer = messages.findLast(([part]) => part?.providerMetadata?.openai?.phase === 'final_answer');
  return (answer ? [answer] : messages).map((pieces) => pieces.map(({ text }) => text).join('')).join('\n\n');
}

/** A server that does not recognize a model's tool calls leaves them in the text. */
const UNPARSED_TOOL_CALL = /<\/?(?:tool_call|function)|\[TOOL_CALLS\]|^[`\s[]*(?:json\s*)?\{\s*"/;

/** Returns the text without the model's thinking, or undefined if a tool call stands in its place. */
export function parseTurnText(reply: ModelReply): string | undefined {
  // A model that calls a tool while it thinks never closes the tag.
  const text = (reply.text.split('</think>').at(-1) ?? '').replace(/<think>.*/s, '').trim();
  return UNPARSED_TOOL_CALL.test(text) ? undefined : text;
}

/** Servers send arguments as JSON text or as an object. Malformed ones become empty, so the tool says what is missing. */
const normalizeArguments = (value: unknown): string =>
  JSON.stringify((typeof value === 'string' ? findJsonObjects(value).next().value : value) ?? {});

const toolCallSchema = z.looseObject({
  id: z
    .string()
    .min(1)
    .catch(() => `call_${randomBytes(8).toString('hex')}`),
  type: z.literal('function').catch('function'),
  function: z.object({
    name: z.string().default(''),
    arguments: z.unknown().transform(normalizeArguments).default('{}'),
  }),
});

const choiceSchema = z.object({
  finish_reason: z.string().nullish(),
  /** OpenRouter passes on the provider's own reason here. */
  native_finish_reason: z.string().nullish().catch(undefined),
  // Gemini leaves the message out when it blocks a reply.
  message: z
    .looseObject({
      role: z.literal('assistant').catch('assistant'),
      tool_calls: z.array(toolCallSchema).nullish(),
    })
    .default({ role: 'assistant' }),
});

const tokenCountSchema = z.int().nonnegative().nullish();

const completionSchema = z.object({
  choices: z.tuple([choiceSchema], z.unknown()),
  usage: z
    .object({
      prompt_tokens: tokenCountSchema,
      completion_tokens: tokenCountSchema,
      total_tokens: tokenCountSchema,
    })
    .optional()
    .catch(undefined),
});

/**
 * Gives each tool call of an OpenAI-compatible response an ID and arguments that are JSON text, because the SDK rejects
 * a response, and servers reject a history, without them. Returns undefined if the body is not a chat completion.
 */
export const repairChatCompletion = (body: unknown) => completionSchema.safeParse(body).data;
