import type { Logger } from '@slack/bolt';
import {
  type App,
  AuthorizationError,
  type Receiver,
  SocketModeReceiver,
  verifySlackRequest,
} from '@slack/bolt';
import { SLACK_LIMITS } from './limits.ts';

/** Payloads reach Bolt either over HTTP on our own server or over WebSockets that Bolt opens. */

const FORM_CONTENT_TYPE = 'application/x-www-form-urlencoded';

export interface SlackHttpReceiver extends Receiver {
  /**
   * Handles a request to /slack/events, which may be an event, a command or an interaction. It never rejects.
   */
  handle(request: Request): Promise<Response>;
}

/**
 * Creates a receiver that verifies signatures and answers Slack's URL verification. It responds to other
 * requests as soon as they are acknowledged, and processing continues afterward. See
 * https://docs.slack.dev/authentication/verifying-requests-from-slack.
 */
export function createSlackHttpReceiver(options: {
  signingSecret: string;
  logger: Logger;
  now: () => number;
}): SlackHttpReceiver {
  const { signingSecret, logger, now } = options;
  let app: App | undefined;

  const handle = async (request: Request): Promise<Response> => {
    if (request.method !== 'POST')
      return new Response('POST only', { status: 405, headers: { allow: 'POST' } });
    const body = await readBody(request);
    if (body === undefined) return new Response('too large', { status: 413 });
    // Slack does not sign its certificate check, so nothing else in that request may be read. See
    // https://docs.slack.dev/interactivity/implementing-slash-commands/#responding_basic_receipt.
    const contentType = request.headers.get('content-type') ?? '';
    if (contentType.startsWith(FORM_CONTENT_TYPE) && new URLSearchParams(body).get('ssl_check') === '1')
      return new Response('');
    if (!hasValidSignature(request.headers, body, signingSecret, now())) {
      logger.warn('rejected a request to /slack/events with an invalid signature or timestamp');
      return new Response('invalid signature', { status: 401 });
    }
    const payload = parsePayload(contentType, body);
    if (payload === undefined) return new Response('expected JSON or form data', { status: 400 });
    if (payload.type === 'url_verification') return new Response(String(payload.challenge ?? ''));
    if (!app) return new Response('starting', { status: 503 });
    return dispatch(app, payload, request.headers, logger);
  };

  return {
    init: (bolt) => {
      app = bolt;
    },
    start: async () => undefined,
    stop: async () => undefined,
    handle: (request) =>
      handle(request).catch((error: unknown) => {
        logger.error('failed to handle a Slack event', error);
        return new Response('', { status: 500 });
      }),
  };
}

/**
 * Resolves to undefined as soon as the body exceeds the limit, because a chunked body does not declare its
 * length.
 */
async function readBody(request: Request): Promise<string | undefined> {
  if (Number(request.headers.get('content-length') ?? 0) > SLACK_LIMITS.payloadBytes) return undefined;
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of request.body ?? []) {
    size += chunk.length;
    if (size > SLACK_LIMITS.payloadBytes) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

function hasValidSignature(headers: Headers, body: string, signingSecret: string, now: number): boolean {
  const time = Number(headers.get('x-slack-request-timestamp') ?? Number.NaN);
  // Bolt rejects old timestamps. We also reject future ones, which would extend the replay window.
  if (!Number.isFinite(time) || time - now / 1000 > SLACK_LIMITS.signatureAgeSeconds) return false;
  try {
    verifySlackRequest({
      signingSecret,
      body,
      headers: {
        'x-slack-signature': headers.get('x-slack-signature') ?? '',
        'x-slack-request-timestamp': time,
      },
      nowMilliseconds: now,
    });
    return true;
  } catch {
    return false;
  }
}

/** Events are JSON, commands are form data, and interactions are form data with JSON in `payload`. */
function parsePayload(type: string, body: string): Record<string, unknown> | undefined {
  try {
    if (!type.startsWith(FORM_CONTENT_TYPE)) return asRecord(JSON.parse(body));
    const form = new URLSearchParams(body);
    const payload = form.get('payload');
    return payload === null ? Object.fromEntries(form) : asRecord(JSON.parse(payload));
  } catch {
    return undefined;
  }
}

const asRecord = (value: unknown): Record<string, unknown> | undefined =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : undefined;

function dispatch(
  app: App,
  body: Record<string, unknown>,
  headers: Headers,
  logger: Logger,
): Promise<Response> {
  const retry = headers.get('x-slack-retry-num');
  const reason = headers.get('x-slack-retry-reason');
  return new Promise((resolve) => {
    app
      .processEvent({
        body,
        ...(retry !== null && { retryNum: Number(retry) }),
        ...(reason !== null && { retryReason: reason }),
        ack: async (response?: unknown) => {
          if (response === undefined || response === '') resolve(new Response(''));
          else if (typeof response === 'string') resolve(new Response(response));
          else resolve(Response.json(response));
        },
      })
      // This has no effect if the request was acknowledged, because a promise resolves only once.
      .then(() => resolve(new Response('', { status: 404 })))
      .catch((error: unknown) => {
        logger.error('failed to handle a Slack event', error);
        resolve(new Response('', { status: error instanceof AuthorizationError ? 401 : 500 }));
      });
  });
}

export interface SlackSocketReceiver extends Receiver {
  isReady(): boolean;
}

/**
 * Creates a receiver with two sockets. Slack closes each one periodically and the client takes seconds to
 * reconnect, so the other socket covers the gap. Slack allows up to ten. See
 * https://docs.slack.dev/apis/events-api/using-socket-mode#connections.
 */
export function createSlackSocketReceiver(options: {
  appToken: string;
  apiUrl?: string;
  logger: Logger;
  /**
   * The delay before opening the second socket, in milliseconds. Sockets opened together would also be closed
   * together.
   */
  secondSocketDelayMs: number;
  /** Called when Slack counts more connections than this process can account for. */
  onExtraConnections(): void;
}): SlackSocketReceiver {
  const { logger } = options;
  const connected = new Set<SocketModeReceiver>();
  // Slack can keep counting a connection that was cut (https://github.com/slackapi/python-slack-sdk/issues/1940). So its
  // count is compared with every connection that this process has attempted. The first is not checked, which gives
  // those of the previous process time to close.
  let attemptCount = 0;
  const checkConnectionCount = (frame: unknown) => {
    const message = parsePayload('application/json', String(frame));
    if (message?.type === 'hello' && attemptCount > 1 && Number(message.num_connections) > attemptCount)
      options.onExtraConnections();
  };
  const createSocket = () => {
    const receiver = new SocketModeReceiver({
      appToken: options.appToken,
      logger,
      installerOptions: {
        clientOptions: {
          // By default the backoff keeps growing, and reaches 15 minutes after an hour offline
          // (tools/findings/slack-socket-reconnects-ever-later.sh).
          retryConfig: { forever: true, minTimeout: 500, factor: 1.5, maxTimeout: 20_000 },
          ...(options.apiUrl && { slackApiUrl: options.apiUrl }),
        },
      },
    });
    const { client } = receiver;
    client.on('authenticated', () => attemptCount++);
    // The client has no event for Slack's greeting (https://github.com/slackapi/node-slack-sdk/issues/2253).
    // `ws_message` is undocumented. If it goes away, only this warning is lost, and platform-failures.test.ts fails.
    client.on('ws_message', checkConnectionCount);
    client.on('connected', () => connected.add(receiver));
    // When Slack requests a refresh, the client opens the next connection before this one closes.
    client.on('close', () => {
      if (!client.websocket?.isActive()) connected.delete(receiver);
    });
    const start = client.start.bind(client);
    let hasStarted = false;
    // The client reconnects by calling its own start() without handling rejections, which would crash the
    // process.
    client.start = async () => {
      try {
        const connection = await start();
        hasStarted = true;
        return connection;
      } catch (error) {
        if (!hasStarted) throw error;
        logger.error(
          'Slack rejected a new connection; this socket will stay closed until the next restart',
          error,
        );
        return { ok: false };
      }
    };
    return receiver;
  };
  const first = createSocket();
  const second = createSocket();
  let secondSocketTimer: NodeJS.Timeout | undefined;
  const openSecond = () =>
    second.start().then(
      () => undefined,
      (error: unknown) => logger.warn('failed to open the second socket; continuing with one', error),
    );
  return {
    init: (app) => {
      first.init(app);
      second.init(app);
    },
    start: async () => {
      await first.start();
      if (options.secondSocketDelayMs > 0)
        secondSocketTimer = setTimeout(openSecond, options.secondSocketDelayMs).unref();
      else await openSecond();
    },
    stop: async () => {
      clearTimeout(secondSocketTimer);
      await Promise.all([first, second].map((receiver) => receiver.client.disconnect()));
    },
    isReady: () => connected.size > 0,
  };
}
