import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DiscordJson } from './entities.ts';
import { DiscordRejectionError } from './rules.ts';

/** A parsed request to the fake Discord REST API. */

export interface DiscordRestCall {
  readonly method: string;
  readonly path: string;
  readonly params: readonly string[];
  readonly query: URLSearchParams;
  readonly body: DiscordJson;
  readonly files: readonly File[];
}

export interface DiscordRestResponse {
  readonly status?: number;
  readonly body?: unknown;
  readonly raw?: { readonly bytes: Buffer; readonly type: string };
}

export interface DiscordRoute {
  readonly method: string;
  /** The path below /api/v10, with `{}` for each parameter. */
  readonly path: string;
  /**
   * Whether the route needs no bot token. Interactions and webhooks are authorized by the token in their
   * path.
   */
  readonly open?: boolean;
  run(call: DiscordRestCall): Promise<DiscordRestResponse> | DiscordRestResponse;
}

/** A compact route definition: method, path, handler, and whether a token in the path authorizes it. */
export type DiscordRouteTuple = readonly [string, string, DiscordRoute['run'], open?: boolean];

/** A failure to inject into matching requests. */
export interface DiscordRestFailure {
  readonly method: string;
  readonly path: RegExp;
  /**
   * `closed` ends the connection without a response, `cut` ends it mid-response, and `silent` never responds.
   */
  readonly status: 401 | 429 | 500 | 502 | 'closed' | 'cut' | 'silent';
  /** How many requests fail. Defaults to one. */
  readonly times?: number;
  /** The retry delay of a 429 response, in seconds. */
  readonly retryAfter?: number;
  /** Whether the request still takes effect, so that only its response is lost. */
  readonly afterwards?: boolean;
}

export interface RecordedDiscordRequest {
  readonly method: string;
  readonly path: string;
  /** The HTTP status, or 0 if no response was sent. */
  readonly status: number;
  readonly body: DiscordJson;
}

/**
 * Each route is rate limited separately for each major parameter:
 * https://docs.discord.com/developers/topics/rate-limits
 */
const MAJOR_PARAMETER = /^\/(?:channels\/\d+|guilds\/\d+|(?:webhooks|interactions)\/\d+\/[^/]+)/;
const BUCKET_LIMIT = 50;
const WINDOW_MS = 1_000;

export class FakeDiscordRestApi {
  readonly #routes: readonly (DiscordRoute & { readonly pattern: RegExp })[];
  readonly #token: string;
  readonly #perSecond: number;
  #second = { left: 0, resets: 0 };
  readonly #failures: { failure: DiscordRestFailure; left: number }[] = [];
  readonly #buckets = new Map<string, { left: number; resets: number }>();
  /** Called for every request that has no planned failure, and may return a fault to inject. */
  chooseFault: (path: string) => Pick<DiscordRestFailure, 'status' | 'afterwards'> | undefined = () =>
    undefined;
  /** Called before a request takes effect, and may return the error with which to refuse it. */
  chooseRefusal: (call: DiscordRestCall) => DiscordRejectionError | undefined = () => undefined;
  /** `connectMs` makes every request wait for a new connection, and `responseMs` delays responses, including errors. */
  latency: { readonly connectMs?: number; readonly responseMs?: number } = {};
  /** Awaited before each request takes effect, so that a benchmark can delay and count them. */
  beforeRequest?: () => Promise<void>;
  /** Every request so far, oldest first. */
  readonly requests: RecordedDiscordRequest[] = [];
  /** Errors in the fake server itself, which invalidate a test's results. */
  readonly internalErrors: string[] = [];

  constructor(routes: readonly DiscordRoute[], token: string, perSecond: number) {
    this.#perSecond = perSecond;
    this.#token = token;
    this.#routes = routes.map((r) => ({
      ...r,
      pattern: new RegExp(`^${r.path.replaceAll('{}', '([^/]+)')}$`),
    }));
  }

  fail(failure: DiscordRestFailure): void {
    this.#failures.push({ failure, left: failure.times ?? 1 });
  }

  /** Lists the planned failures that no request has met. */
  listUnusedFailures(): DiscordRestFailure[] {
    return this.#failures.flatMap(({ failure, left }) => (left === (failure.times ?? 1) ? [failure] : []));
  }

  /**
   * Drops the connection of the given fraction of requests from now on: before handling, after handling, or
   * mid-response. The choice is deterministic for a seed. Real Discord does this too:
   * https://github.com/nodejs/undici/issues/2320
   */
  dropRandomConnections(share: number, seed = 1): void {
    let state = seed;
    // This is the generator of Park & Miller 1988.
    const rng = () => {
      state = (state * 48_271) % 2_147_483_647;
      return state / 2_147_483_647;
    };
    this.chooseFault = () => {
      if (rng() >= share) return undefined;
      const roll = rng() * 3;
      return roll < 1 ? { status: 'closed' } : { status: roll < 2 ? 'closed' : 'cut', afterwards: true };
    };
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', 'http://local');
    const method = request.method ?? 'GET';
    const path = url.pathname.replace(/^\/api\/v10/, '');
    let body: DiscordJson = {};
    let status = 500;
    const headers: Record<string, string> = {};
    const reply = (code: number, content?: unknown) => {
      status = code;
      const json = content === undefined ? undefined : JSON.stringify(content);
      const write = () =>
        response
          .writeHead(code, { ...headers, ...(json && { 'content-type': 'application/json' }) })
          .end(json);
      if (this.latency.responseMs) setTimeout(write, this.latency.responseMs);
      else write();
    };
    if (this.latency.connectMs) {
      headers.connection = 'close';
      await sleep(this.latency.connectMs);
      // A client that gives up while it connects has sent nothing.
      if (request.socket.destroyed) return;
    }
    try {
      const bytes = await readBody(request);
      await this.beforeRequest?.();
      const sent = parseBody(bytes, request.headers['content-type']);
      body = sent.body;
      const route = this.#routes.find((r) => r.method === method && r.pattern.test(path));
      if (!route) return reply(404, { message: '404: Not Found', code: 0 });
      if (!route.open && request.headers.authorization !== `Bot ${this.#token}`)
        return reply(401, { message: '401: Unauthorized', code: 0 });
      if (!route.open && this.#enforceGlobalLimit(reply, headers)) return;
      const waitSeconds = this.#consumeBucket(
        `${method} ${route.path}`,
        MAJOR_PARAMETER.exec(path)?.[0] ?? '',
        headers,
      );
      if (waitSeconds > 0) return this.#replyRateLimited(reply, headers, waitSeconds);
      const failing = this.#failures.find(
        (f) => f.left > 0 && f.failure.method === method && f.failure.path.test(path),
      );
      if (failing) failing.left--;
      const fault = failing?.failure ?? this.chooseFault(path);
      if (fault?.status === 429)
        return this.#replyRateLimited(reply, headers, failing?.failure.retryAfter ?? 0.2);
      const fail = (content?: unknown) => {
        if (typeof fault?.status === 'number')
          return reply(fault.status, { message: 'Internal Server Error', code: 0 });
        status = 0;
        if (fault?.status === 'cut') {
          const text = JSON.stringify(content ?? {});
          response.writeHead(200, { 'content-type': 'application/json', 'content-length': text.length + 1 });
          response.write(text.slice(0, -1));
        }
        if (fault?.status !== 'silent') response.socket?.end();
      };
      if (fault && !fault.afterwards) return fail();
      const params = route.pattern.exec(path)!.slice(1).map(decodeURIComponent);
      const call = { method, path, params, query: url.searchParams, ...sent };
      const refusal = this.chooseRefusal(call);
      if (refusal) throw refusal;
      const result = await route.run(call);
      if (fault) return fail(result.body);
      if (result.raw) {
        status = 200;
        response.writeHead(200, { 'content-type': result.raw.type });
        response.end(result.raw.bytes);
      } else reply(result.status ?? (result.body === undefined ? 204 : 200), result.body);
    } catch (error) {
      if (error instanceof DiscordRejectionError)
        reply(error.status, { message: error.message, code: error.code, errors: error.errors });
      // The client has disconnected, for example because its process was killed.
      else if (request.destroyed && !request.complete) status = 499;
      else {
        this.internalErrors.push(
          `${method} ${path}: ${error instanceof Error ? error.stack : String(error)}`,
        );
        reply(500, { message: '500: Internal Server Error', code: 0 });
      }
    } finally {
      this.requests.push({ method, path, status, body });
    }
  }

  /**
   * Replies with a 429 and returns true if the bot exceeds its global rate limit. Interactions and their
   * webhooks are exempt.
   */
  #enforceGlobalLimit(
    reply: (status: number, body: unknown) => void,
    headers: Record<string, string>,
  ): boolean {
    const now = Date.now();
    if (this.#second.resets <= now) this.#second = { left: this.#perSecond, resets: now + WINDOW_MS };
    if (this.#second.left-- > 0) return false;
    Object.assign(headers, {
      'retry-after': '1',
      'x-ratelimit-global': 'true',
      'x-ratelimit-scope': 'global',
    });
    const retry_after = (this.#second.resets - now) / 1000;
    reply(429, { message: 'You are being rate limited.', retry_after, global: true });
    return true;
  }

  /** Takes one request from the bucket and returns the seconds to wait, or 0 if the request is allowed. */
  #consumeBucket(bucket: string, major: string, headers: Record<string, string>): number {
    const now = Date.now();
    let state = this.#buckets.get(bucket + major);
    if (!state || state.resets <= now) {
      state = { left: BUCKET_LIMIT, resets: now + WINDOW_MS };
      this.#buckets.set(bucket + major, state);
    }
    state.left--;
    const after = (state.resets - now) / 1000;
    headers['x-ratelimit-limit'] = String(BUCKET_LIMIT);
    headers['x-ratelimit-remaining'] = String(Math.max(0, state.left));
    headers['x-ratelimit-reset'] = String(state.resets / 1000);
    headers['x-ratelimit-reset-after'] = String(after);
    headers['x-ratelimit-bucket'] = Buffer.from(bucket).toString('hex').slice(0, 32);
    return state.left < 0 ? after : 0;
  }

  #replyRateLimited(
    reply: (status: number, body: unknown) => void,
    headers: Record<string, string>,
    waitSeconds: number,
  ): void {
    headers['retry-after'] = String(Math.ceil(waitSeconds));
    headers['x-ratelimit-scope'] = 'user';
    headers['x-ratelimit-remaining'] = '0';
    headers['x-ratelimit-reset-after'] = String(waitSeconds);
    reply(429, { message: 'You are being rate limited.', retry_after: waitSeconds, global: false });
  }
}

async function readBody(request: IncomingMessage): Promise<Buffer<ArrayBuffer>> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

/** @throws DiscordRejectionError if the JSON is invalid. */
function parseBody(bytes: Buffer<ArrayBuffer>, type = ''): { body: DiscordJson; files: File[] } {
  if (bytes.length === 0) return { body: {}, files: [] };
  const json = (text: string): DiscordJson => {
    try {
      return JSON.parse(text) as DiscordJson;
    } catch {
      throw new DiscordRejectionError(400, 50109, 'The request body contains invalid JSON.');
    }
  };
  if (!type.startsWith('multipart/form-data')) return { body: json(bytes.toString('utf8')), files: [] };
  const files: File[] = [];
  let payload = '{}';
  for (const part of parseMultipart(bytes, type)) {
    if (part.file === undefined) {
      if (part.name === 'payload_json') payload = part.content.toString('utf8');
    } else
      files[Number(/^files\[(\d+)\]$/.exec(part.name)?.[1] ?? files.length)] = new File(
        [new Uint8Array(part.content)],
        part.file,
        { type: part.mime },
      );
  }
  return { body: json(payload), files };
}

/**
 * Parses multipart/form-data (RFC 7578). The built-in parser of Node 20 occasionally rejected valid bodies.
 */
function parseMultipart(bytes: Buffer, type: string) {
  const boundary = /boundary="?([^";]+)"?/.exec(type)?.[1] ?? '';
  const delimiter = Buffer.from(`--${boundary}`);
  const parts: { name: string; file: string | undefined; mime: string; content: Buffer }[] = [];
  for (let at = bytes.indexOf(delimiter); at >= 0; ) {
    const from = at + delimiter.length + 2;
    const next = bytes.indexOf(delimiter, from);
    const split = bytes.indexOf('\r\n\r\n', from);
    if (next < 0 || split < 0) break;
    const head = bytes.subarray(from, split).toString('utf8');
    parts.push({
      name: /[; ]name="([^"]*)"/i.exec(head)?.[1] ?? '',
      file: /filename="([^"]*)"/i.exec(head)?.[1],
      mime: /content-type: *(\S+)/i.exec(head)?.[1] ?? '',
      content: bytes.subarray(split + 4, next - 2),
    });
    at = next;
  }
  return parts;
}
