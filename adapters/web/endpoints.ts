/** Serves `POST /api/call/<command>/<name>`, the JSON API of the web app's views. */
import type { Context } from 'hono';
import { stream } from 'hono/streaming';
import * as z from 'zod';
import type { EndpointFailure, EndpointRequest, EndpointResult } from '../../src/chat/endpoints.ts';
import { getDirectMessageChannelName, getWebEventIdPrefix } from '../../src/chat/web-store.ts';
import { loadConversation } from './chat-service.ts';
import { conversationSchema, eventIdSchema, HttpRequestError } from './decode.ts';
import { readJsonBody } from './files.ts';
import type { WebHonoEnv } from './guards.ts';
import { MAX_DRAFT_JSON_VALUES, OVERLOAD_RETRY_SECONDS, STREAM_HEARTBEAT_INTERVAL_MS } from './limits.ts';
import type { WebServices } from './options.ts';
import type { ApiErrorResponse, EndpointCall, EndpointStreamLine } from './wire.ts';

const endpointCallSchema: z.ZodType<EndpointCall> = z.object({
  id: eventIdSchema,
  input: z.unknown(),
  conversation: conversationSchema.optional(),
  stream: z.boolean().optional(),
});

const STATUS_BY_FAILURE = {
  invalid: 400,
  forbidden: 403,
  unknown: 404,
  busy: 429,
  internal: 500,
} as const satisfies Record<EndpointFailure, number>;

/** @throws HttpRequestError if the body is malformed or names a conversation that the user cannot access. */
export async function serveEndpointCall(
  c: Context<WebHonoEnv>,
  services: WebServices,
  loadSender: () => Promise<Pick<EndpointRequest, 'user' | 'networkId' | 'timezone' | 'theme'>>,
): Promise<Response> {
  const endpoint = `${c.req.param('command')}/${c.req.param('name')}`;
  const maxValues = endpoint === 'settings/save-draft' ? MAX_DRAFT_JSON_VALUES : undefined;
  const call = endpointCallSchema.safeParse(await readJsonBody(c, maxValues));
  if (!call.success)
    throw new HttpRequestError(400, 'Invalid request: the body must have an `id` and an `input`.');
  // The account may have been erased while the body was arriving.
  const sender = await loadSender();
  const userId = sender.user.id;
  const { id, input, conversation = { channel: getDirectMessageChannelName(userId) } } = call.data;
  const request: EndpointRequest = {
    ...sender,
    endpoint,
    id: getWebEventIdPrefix(userId) + id,
    input,
    channelRef: (await loadConversation(services, conversation, userId)).channelRef,
    signal: c.req.raw.signal,
  };
  if (call.data.stream) return streamCall(c, services, request);
  const result = await services.bot.callEndpoint(request);
  return 'output' in result
    ? c.json(result.output)
    : c.json(toErrorResponse(result), STATUS_BY_FAILURE[result.failure]);
}

/** Sends one JSON value per line: any number of progress updates, and then the output or an error. */
function streamCall(c: Context, { bot }: WebServices, request: EndpointRequest): Response {
  c.header('content-type', 'application/x-ndjson');
  c.header('x-accel-buffering', 'no');
  return stream(c, async (response) => {
    const send = (line: EndpointStreamLine) => response.writeln(JSON.stringify(line));
    const heartbeat = setInterval(() => void response.writeln(''), STREAM_HEARTBEAT_INTERVAL_MS);
    const result = await bot
      .callEndpoint({ ...request, onProgress: (progress) => void send({ progress }) })
      .finally(() => clearInterval(heartbeat));
    await send(
      'output' in result ? result : { ...toErrorResponse(result), status: STATUS_BY_FAILURE[result.failure] },
    );
  });
}

const toErrorResponse = ({
  failure,
  message,
}: Exclude<EndpointResult, { output: object }>): ApiErrorResponse => ({
  error: message,
  ...(failure === 'busy' && { retry: OVERLOAD_RETRY_SECONDS }),
});
