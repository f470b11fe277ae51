import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import {
  addWarnings,
  checkSlackMessage,
  findMissingArguments,
  getRequiredScope,
  getSlackMethodSpec,
  listWarnings,
  SLACK_API_METHODS,
} from './api.ts';
import type { SlackJson } from './blockkit.ts';
import { type SlackApiCall, SlackRejectionError } from './call.ts';
import { SlackEventDispatcher } from './delivery.ts';
import { FakeSlackFileHost } from './files.ts';
import { FakeSlackOAuth } from './oauth.ts';
import { FakeSlackWorkspace, generateSlackId, SLACK_APP_ID } from './workspace.ts';

/**
 * The bot token of the fake Slack, which implements the Web API, files, response URLs, Socket Mode and signed
 * HTTP deliveries.
 */

export const BOT_TOKEN = 'xoxb-1-1-localbottoken';
export const APP_TOKEN = 'xapp-1-A0QUORUM01-1-localapptoken';
export { SIGNING_SECRET } from './delivery.ts';

export type SlackApiFault =
  | { readonly status: 429; readonly retryAfter: number }
  /** `done` means that the call took effect before it failed. */
  | { readonly status: 500 | 'closed'; readonly done: boolean }
  | { readonly status: 200; readonly error: string };

export class FakeSlackServer extends SlackEventDispatcher {
  /** The app's own workspace. The others are in `oauth`. */
  readonly world = new FakeSlackWorkspace();
  readonly oauth = new FakeSlackOAuth(this.world);
  readonly files = new FakeSlackFileHost(this.oauth);
  /** Every Web API call so far, oldest first. */
  readonly calls: { readonly method: string; readonly error?: string }[] = [];
  /** Called for every request that has no planned failure, and may return a fault to inject. */
  chooseFault: (path: string, world: FakeSlackWorkspace) => SlackApiFault | undefined = () => undefined;
  /** Awaited before each request takes effect, so that a benchmark can delay and count them. */
  beforeRequest?: () => Promise<void>;
  private readonly faults: { readonly method: string; readonly fault: SlackApiFault }[] = [];
  private readonly internalErrors: string[] = [];
  private readonly http: Server;
  private readonly web = new WebSocketServer({ noServer: true });
  private readonly tickets = new Set<string>();
  private constructor(scopes: readonly string[]) {
    super();
    this.oauth.grant(this.world, scopes, BOT_TOKEN);
    this.http = createServer((request, response) => {
      this.serve(request, response).catch((error: unknown) => {
        // A client that was killed in the middle of a request is not a fault of this server.
        if (request.complete) this.internalErrors.push(`${request.url}: ${error}`);
        response.writeHead(599).end(String(error));
      });
    });
    this.http.on('upgrade', (request, socket, head) => {
      const ticket = new URL(request.url ?? '', 'http://local').searchParams.get('ticket') ?? '';
      if (!this.tickets.delete(ticket)) socket.destroy();
      else this.web.handleUpgrade(request, socket, head, (ws) => this.onConnection(ws));
    });
  }

  static async start(scopes: readonly string[]): Promise<FakeSlackServer> {
    const server = new FakeSlackServer(scopes);
    await new Promise<void>((done) => server.http.listen(0, '127.0.0.1', done));
    await server.files.open();
    return server;
  }

  get base(): string {
    return `http://127.0.0.1:${(this.http.address() as AddressInfo).port}`;
  }

  get apiUrl(): string {
    return `${this.base}/api/`;
  }

  /** Makes the next call of this method, or of `response_url`, fail with the given fault. */
  failNext(method: string, fault: SlackApiFault): void {
    this.faults.push({ method, fault });
  }

  private takePlannedFault(method: string): SlackApiFault | undefined {
    const index = this.faults.findIndex((f) => f.method === method);
    return index < 0 ? undefined : this.faults.splice(index, 1)[0]!.fault;
  }

  /** @throws Error if the server itself failed on a request, an edit introduced an image, or a planned fault never happened. */
  async close(): Promise<void> {
    this.closeSockets();
    this.web.close();
    this.http.closeAllConnections();
    await new Promise((done) => this.http.close(done));
    await this.files.close();
    if (this.internalErrors.length > 0)
      throw new Error(`the local Slack broke: ${this.internalErrors.join('\n')}`);
    const brokenImages = [...this.oauth.worlds.values()].flatMap((world) => world.brokenImages);
    if (brokenImages.length > 0)
      throw new Error(`an image must first be shown in a new message: ${brokenImages.join('\n')}`);
    if (this.faults.length > 0)
      throw new Error(`planned faults never happened: ${JSON.stringify(this.faults)}`);
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', this.base);
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const body = Buffer.concat(chunks);
    await this.beforeRequest?.();
    const send = (status: number, result: SlackJson | string, headers: Record<string, string> = {}) =>
      response
        .writeHead(status, {
          'content-type': typeof result === 'string' ? 'text/plain' : 'application/json',
          ...headers,
        })
        .end(typeof result === 'string' ? result : JSON.stringify(result));

    if (url.pathname === '/oauth/v2/authorize') return void send(...this.oauth.authorize(url));
    const [, area, rest = '', team = ''] = url.pathname.split('/');
    const world =
      this.oauth.worlds.get(team) ?? this.oauth.owner(request.headers.authorization) ?? this.world;
    if (area === 'upload') {
      if (this.takePlannedFault('upload')) return void send(500, 'internal error');
      const existing = world.files.get(rest);
      if (!existing || existing.length !== body.length) return void send(400, 'length does not match');
      existing.bytes = new Uint8Array(body);
      return void send(200, `OK - ${body.length}`);
    }
    const method = area === 'api' ? rest : 'response_url';
    const fault = this.takePlannedFault(method) ?? this.chooseFault(url.pathname, world);
    if (fault?.status === 429)
      return void send(429, { ok: false, error: 'ratelimited' }, { 'retry-after': String(fault.retryAfter) });
    if (fault?.status === 200) return void send(200, { ok: false, error: fault.error });
    const fail = () => void (fault?.status === 'closed' ? response.destroy() : send(500, 'internal error'));
    if (fault && !fault.done) return fail();
    const result =
      area === 'api' ? this.call(rest, request, body) : this.handleResponseUrl(world, rest, body);
    if (area === 'api')
      this.calls.push({ method, ...(result.ok === false && { error: String(result.error) }) });
    if (result.error === 'ratelimited')
      return void send(429, { ok: false, error: 'ratelimited' }, { 'retry-after': String(result.wait) });
    if (fault) return fail();
    const failed = area !== 'api' && result.ok !== true;
    send(failed ? 404 : 200, result, { 'x-oauth-scopes': world.scopes.join(',') });
  }

  private call(method: string, request: IncomingMessage, body: Buffer): SlackJson {
    try {
      if (method === 'oauth.v2.access')
        return this.oauth.access(Object.fromEntries(new URLSearchParams(body.toString())));
      const spec = getSlackMethodSpec(method);
      if (!spec) throw new SlackRejectionError('unknown_method');
      const json = request.headers['content-type']?.startsWith('application/json') ?? false;
      const args: SlackJson = json
        ? spec.json
          ? (JSON.parse(body.toString()) as SlackJson)
          : {}
        : Object.fromEntries(new URLSearchParams(body.toString()));
      const token = request.headers.authorization?.replace(/^Bearer /, '') ?? args.token;
      if (token === undefined) throw new SlackRejectionError('not_authed');
      const world = token === APP_TOKEN ? this.world : this.oauth.authenticate(token);
      if ((token === APP_TOKEN) !== (method === 'apps.connections.open'))
        throw new SlackRejectionError('not_allowed_token_type');
      const messages = findMissingArguments(spec, args);
      if (messages.length > 0)
        throw new SlackRejectionError('invalid_arguments', { response_metadata: { messages } });
      const needed = getRequiredScope(method, spec, world, args);
      if (needed && !world.scopes.includes(needed))
        throw new SlackRejectionError('missing_scope', { needed, provided: world.scopes.join(',') });
      const tier = world.unlisted && /^conversations\.(history|replies)$/.test(method) ? 't1' : spec.tier;
      const wait = world.rates.checkLimit(method, tier, String(args.channel));
      if (wait !== undefined) throw new SlackRejectionError('ratelimited', { wait });
      if (method === 'apps.connections.open') {
        const ticket = generateSlackId('T');
        this.tickets.add(ticket);
        return {
          ok: true,
          url: `${this.base.replace('http', 'ws')}/link/?ticket=${ticket}&app_id=${SLACK_APP_ID}`,
        };
      }
      const run = SLACK_API_METHODS[method];
      if (!run) throw new Error(`the local Slack does not know ${method} yet`);
      const parseArgument = (name: string) =>
        typeof args[name] === 'string' ? JSON.parse(args[name]) : args[name];
      const call: SlackApiCall = {
        world,
        scopes: world.scopes,
        base: this.base,
        arg: (name) => args[name],
        text: (name) => String(args[name] ?? ''),
        json: parseArgument,
      };
      return addWarnings({ ok: true, ...run(call) }, listWarnings(request.headers['content-type'], call));
    } catch (error) {
      if (error instanceof SlackRejectionError) return { ok: false, error: error.message, ...error.details };
      throw error;
    }
  }

  /** https://docs.slack.dev/interactivity/handling-user-interaction#message_responses */
  private handleResponseUrl(world: FakeSlackWorkspace, key: string, body: Buffer): SlackJson {
    const target = world.responseUrls.get(key);
    try {
      if (!target || Date.now() - target.at > 30 * 60_000) throw new SlackRejectionError('expired_url');
      if (++target.uses > 5) throw new SlackRejectionError('used_url');
      const payload = JSON.parse(body.toString()) as SlackJson;
      if (payload.delete_original === true && target.message) {
        world.remove(target.message);
        return { ok: true };
      }
      const replace = payload.replace_original === true;
      const ephemeral = payload.response_type !== 'in_channel';
      const blocks = checkSlackMessage(
        world,
        payload.text,
        payload.blocks,
        replace ? (target.message?.only ? 'ephemeral' : 'message') : ephemeral ? 'ephemeral' : 'message',
      );
      if (replace && target.message) {
        world.change(target.message, { text: String(payload.text ?? ''), blocks });
        return { ok: true };
      }
      world.add({
        channel: target.channel,
        user: world.bot.user,
        byBot: true,
        text: String(payload.text ?? ''),
        blocks,
        via: target,
        ...(ephemeral && { only: target.user }),
      });
      return { ok: true };
    } catch (error) {
      if (error instanceof SlackRejectionError) return { ok: false, error: error.message };
      throw error;
    }
  }
}
