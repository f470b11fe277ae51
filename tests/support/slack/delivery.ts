import { createHmac } from 'node:crypto';
import type { WebSocket } from 'ws';
import { PLATFORM_DEADLINE_MS } from '../runner/wait.ts';
import type { SlackJson } from './blockkit.ts';
import { encodeHttpDelivery, type SlackDeliveryKind } from './payloads.ts';
import { generateSlackId, SLACK_APP_ID } from './workspace.ts';

export const SIGNING_SECRET = '8f742231b10e8888abcd99yyyzzz85a5';

/**
 * The limit for one app across all of its processes:
 * https://docs.slack.dev/apis/events-api/using-socket-mode#connections
 */
const MAX_SOCKETS = 10;

/**
 * How long an event waits for a connection. Slack retries an event after a minute:
 * https://docs.slack.dev/apis/events-api/#retries
 */
const EVENT_CONNECTION_TIMEOUT_MS = 60_000;
const INTERACTION_CONNECTION_TIMEOUT_MS = Math.max(12_000, PLATFORM_DEADLINE_MS);

/**
 * Thrown when the app does not acknowledge a command or interaction, which Slack's client shows as an error.
 */
export class UnacknowledgedError extends Error {}

/**
 * Delivers Slack payloads to an app. Slack sends each delivery and each retry to an arbitrary connection.
 * This fake rotates through them, so that consecutive events of a conversation reach different processes
 * whenever possible.
 */
export class SlackEventDispatcher {
  /** How many of the next acknowledgments are lost on their way to Slack. */
  acksToDrop = 0;
  /** The time within which a delivery must be acknowledged. */
  ackTimeoutMs = PLATFORM_DEADLINE_MS;
  /** The URL for HTTP deliveries. Socket Mode is used if no endpoint is set. */
  endpoint: string | undefined;
  private readonly sockets = new Set<WebSocket>();
  private readonly waiting = new Map<string, (ack: SlackJson) => void>();
  /** Several URLs that receive deliveries in turn, as if behind a load balancer. */
  endpoints: readonly string[] = [];
  private turn = 0;
  private closed = false;

  get openSockets(): number {
    return this.sockets.size;
  }

  protected closeSockets(): void {
    this.closed = true;
    for (const socket of this.sockets) socket.terminate();
  }

  // The following methods implement Socket Mode: https://docs.slack.dev/apis/events-api/using-socket-mode

  protected onConnection(ws: WebSocket): void {
    if (this.sockets.size >= MAX_SOCKETS) {
      ws.send(JSON.stringify({ type: 'disconnect', reason: 'too_many_websockets' }));
      ws.close();
      return;
    }
    this.sockets.add(ws);
    ws.setMaxListeners(0);
    ws.on('close', () => this.sockets.delete(ws));
    ws.on('error', () => ws.terminate());
    ws.on('message', (data) => {
      const ack = JSON.parse(String(data)) as { envelope_id: string; payload?: SlackJson };
      if (this.acksToDrop > 0) {
        this.acksToDrop--;
        ws.terminate();
      } else this.waiting.get(ack.envelope_id)?.(ack.payload ?? {});
    });
    ws.send(
      JSON.stringify({
        type: 'hello',
        num_connections: this.sockets.size,
        debug_info: { host: 'applink-1', build_number: 114, approximate_connection_time: 18060 },
        connection_info: { app_id: SLACK_APP_ID },
      }),
    );
  }

  /**
   * Asks the app to replace one connection, and closes it a second later. Real Slack waits about ten seconds:
   * https://docs.slack.dev/apis/events-api/using-socket-mode#disconnect
   */
  refresh(): void {
    const [socket] = this.sockets;
    socket?.send(
      JSON.stringify({ type: 'disconnect', reason: 'refresh_requested', debug_info: { host: 'applink-1' } }),
    );
    setTimeout(() => socket?.close(), 1000).unref();
  }

  /** Terminates one connection, as a network failure would. */
  drop(): void {
    const [socket] = this.sockets;
    socket?.terminate();
  }

  /** Delivers a payload with retries and returns the body of the acknowledgment. */
  async deliver(kind: SlackDeliveryKind, payload: SlackJson, retry = 0): Promise<SlackJson> {
    return this.endpoint || this.endpoints.length > 0
      ? this.deliverHttp(kind, payload, retry)
      : this.deliverSocket(kind, payload, retry);
  }

  private async deliverSocket(
    kind: SlackDeliveryKind,
    payload: SlackJson,
    retry: number,
  ): Promise<SlackJson> {
    const envelope = generateSlackId('E');
    for (let attempt = retry; attempt < retry + 4; attempt++) {
      const socket = await this.waitForSocket(
        kind === 'events_api' ? EVENT_CONNECTION_TIMEOUT_MS : INTERACTION_CONNECTION_TIMEOUT_MS,
      );
      const outcome = await new Promise<SlackJson | 'timeout' | 'closed'>((done) => {
        const timer = setTimeout(() => finish('timeout'), this.ackTimeoutMs);
        const closed = () => finish('closed');
        const finish = (result: SlackJson | 'timeout' | 'closed') => {
          socket.off('close', closed);
          clearTimeout(timer);
          done(result);
        };
        this.waiting.set(envelope, finish);
        socket.once('close', closed);
        socket.send(
          JSON.stringify({
            envelope_id: envelope,
            type: kind,
            payload,
            accepts_response_payload: kind !== 'events_api',
            ...(kind === 'events_api' && {
              retry_attempt: attempt,
              retry_reason: attempt === 0 ? '' : 'timeout',
            }),
          }),
        );
      });
      this.waiting.delete(envelope);
      if (typeof outcome === 'object') return outcome;
      if (outcome === 'timeout' && kind !== 'events_api') throw new UnacknowledgedError('operation_timeout');
    }
    throw new UnacknowledgedError('not delivered');
  }

  private async waitForSocket(ms: number): Promise<WebSocket> {
    for (let waited = 0; waited < ms && !this.closed; waited += 20) {
      const open = [...this.sockets].filter((s) => s.readyState === s.OPEN);
      const socket = open[this.turn++ % Math.max(1, open.length)];
      if (socket) return socket;
      await new Promise((r) => setTimeout(r, 20));
    }
    throw new UnacknowledgedError('no connection');
  }

  // The following methods implement signed HTTP delivery:
  // https://docs.slack.dev/authentication/verifying-requests-from-slack

  sign(body: string, at = Math.floor(Date.now() / 1000), secret = SIGNING_SECRET): Record<string, string> {
    const signature = createHmac('sha256', secret).update(`v0:${at}:${body}`).digest('hex');
    return { 'x-slack-request-timestamp': String(at), 'x-slack-signature': `v0=${signature}` };
  }

  private async deliverHttp(kind: SlackDeliveryKind, payload: SlackJson, retry: number): Promise<SlackJson> {
    const [type, body] = encodeHttpDelivery(kind, payload);
    let reason = retry > 0 ? 'http_timeout' : '';
    for (let attempt = retry; attempt < 4; attempt++) {
      try {
        const response = await fetch(this.endpoint ?? this.endpoints[this.turn++ % this.endpoints.length]!, {
          method: 'POST',
          headers: {
            'content-type': type,
            'user-agent': 'Slackbot 1.0 (+https://api.slack.com/robots)',
            ...this.sign(body),
            ...(attempt > 0 && { 'x-slack-retry-num': String(attempt), 'x-slack-retry-reason': reason }),
          },
          body,
          signal: AbortSignal.timeout(this.ackTimeoutMs),
        });
        const responseText = await response.text();
        if (this.acksToDrop > 0) this.acksToDrop--;
        else if (response.ok) return responseText === '' ? {} : (JSON.parse(responseText) as SlackJson);
        reason = response.ok ? 'http_timeout' : 'http_error';
      } catch {
        reason = 'http_timeout';
      }
      // Slack automatically retries only events.
      if (kind !== 'events_api') throw new UnacknowledgedError('operation_timeout');
    }
    throw new UnacknowledgedError('not delivered');
  }
}
