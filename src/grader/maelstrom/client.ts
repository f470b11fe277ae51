import { createRandomStream } from '@quorum/sim';
import { getElementOrThrow, getOrThrow } from '@quorum/util';
import { SubmittedProgramError } from '../program.ts';
import type { MaelstromNetwork } from './network.ts';
import type { MaelstromSettings } from './settings.ts';
import {
  DEFINITELY_NOT_APPLIED_CODES,
  formatJsonExcerpt,
  KEY_NOT_FOUND_CODE,
  type MaelstromBody,
} from './wire.ts';
import type { WorkloadCall, WorkloadClient, WorkloadRequest } from './workload.ts';

/** How long a node may take to send `init_ok`. Five JVMs on two busy cores have taken 7 seconds. */
const STARTUP_TIMEOUT_MS = 30_000;
/** Two lines written within this time are likely to arrive in a single read. */
const SAME_READ_WINDOW_US = 2_000;
const MAX_ATTEMPTS = 3;
const PROTOCOL_FIELDS = ['type', 'msg_id', 'in_reply_to'];

/** A client on the network. It validates responses and records each call in the trace and in `calls`. */
export class MaelstromNetworkClient implements WorkloadClient {
  readonly index: number;
  readonly node: string;
  readonly process: string;
  readonly random: () => number;
  readonly #name: string;
  readonly #network: MaelstromNetwork;
  readonly #timeoutMs: number;
  readonly #calls: WorkloadCall[];
  #lastMessageId = 0;
  #onResponse: ((body: MaelstromBody) => void) | undefined;

  constructor(index: number, network: MaelstromNetwork, settings: MaelstromSettings, calls: WorkloadCall[]) {
    this.index = index;
    this.node = getElementOrThrow(settings.nodeIds, index % settings.nodeIds.length);
    this.#name = `c${index + 1}`;
    this.process = `${this.#name}@${this.node}`;
    this.random = createRandomStream(settings.seed, this.#name);
    this.#network = network;
    this.#timeoutMs = settings.timeoutMs;
    this.#calls = calls;
    network.clients.set(this.#name, (body) => {
      const inReplyTo = body.in_reply_to;
      if (inReplyTo === this.#lastMessageId) this.#onResponse?.(body);
      else if (typeof inReplyTo !== 'number' || inReplyTo > this.#lastMessageId)
        network.warn(
          'stray',
          `${this.process} ignored ${formatJsonExcerpt(body)}. A response must set in_reply_to to the request's msg_id.`,
        );
    });
  }

  /** Sends a request before the load starts. If it does not succeed, the run ends. */
  async sendSetupRequest(body: WorkloadRequest<unknown>['body']): Promise<void> {
    const response = await this.#exchange(body, Math.max(STARTUP_TIMEOUT_MS, this.#timeoutMs));
    if (response?.type === `${body.type}_ok`) return;
    const problem = response
      ? `responded to ${body.type} with ${formatJsonExcerpt(response)} instead of ${body.type}_ok.`
      : `did not respond to ${body.type} within ${STARTUP_TIMEOUT_MS / 1000} s. Make sure that you end each message with a newline and flush stdout.`;
    this.#network.stop(
      new SubmittedProgramError(
        `${this.node} ${problem}${getOrThrow(this.#network.nodes, this.node).formatStderrTail()}`,
      ),
    );
  }

  async send<R>(request: WorkloadRequest<R>): Promise<WorkloadCall<R>> {
    const { clock, events, lastInputAtUs } = this.#network;
    const { body, key = '', value = null } = request;
    const invocation = { op: events.length, process: this.process, f: body.type, key, value };
    const invoke = clock.nowUs();
    const arrivedTogether = invoke - (lastInputAtUs.get(this.node) ?? 0) < SAME_READ_WINDOW_US;
    events.push({ at: invoke, kind: 'invoke', ...invocation });
    const response = await this.#exchange(body, this.#timeoutMs);
    if (!response && arrivedTogether && !clock.isStopped && !this.#network.hasHadFault)
      this.#network.warn(
        'burst',
        `${this.node} did not respond to requests that arrived together. This can happen if you call select or poll while the next line is already in your read buffer.`,
      );
    const error = response?.type === 'error' ? response : undefined;
    const missingKeyReply = error?.code === KEY_NOT_FOUND_CODE ? request.missingKeyReply : undefined;
    const reply = response && !error ? this.#parseReply(request, response) : missingKeyReply;
    const outcome = reply ? 'ok' : DEFINITELY_NOT_APPLIED_CODES.includes(error?.code) ? 'fail' : 'unknown';
    const result = {
      outcome,
      value: reply && request.formatResult ? request.formatResult(reply) : value,
    } as const;
    const call = { ...invocation, ...result, node: this.node, invoke, return: clock.nowUs(), reply, error };
    events.push({ at: call.return, kind: 'return', op: call.op, ...result });
    this.#calls.push(call);
    return call;
  }

  async sendWithRetries<R>(request: WorkloadRequest<R>): Promise<WorkloadCall<R>> {
    for (let attempt = 1; ; attempt++) {
      const call = await this.send(request);
      if (call.reply || attempt === MAX_ATTEMPTS) return call;
      await this.#network.clock.sleep(100);
    }
  }

  #exchange(body: MaelstromBody, timeoutMs: number): Promise<MaelstromBody | undefined> {
    return new Promise((resolve) => {
      const giveUp = () => resolve(undefined);
      const cancel = this.#network.clock.schedule(timeoutMs, giveUp, giveUp);
      this.#onResponse = (response) => {
        cancel();
        resolve(response);
      };
      this.#network.sendDirectly(this.#name, this.node, { ...body, msg_id: ++this.#lastMessageId });
    });
  }

  #parseReply<R>({ body, reply }: WorkloadRequest<R>, response: MaelstromBody): R | undefined {
    const type = `${body.type}_ok`;
    const { data, error } = reply.safeParse(response);
    const issue = error?.issues[0];
    const problem =
      response.type === type
        ? issue && `${issue.path.join('.')}: ${issue.message}`
        : `type: expected ${type} or error`;
    if (problem) {
      this.#network.stop(
        new SubmittedProgramError(
          `${this.node} responded to ${formatJsonExcerpt(body)} with ${formatJsonExcerpt(response)}. Invalid field ${problem}.`,
        ),
      );
      return undefined;
    }
    const extraFields = Object.keys(response).filter(
      (name) => !PROTOCOL_FIELDS.includes(name) && !Object.hasOwn(data ?? {}, name),
    );
    if (extraFields.length > 0)
      this.#network.warn(
        type,
        `${type} has the extra fields ${formatJsonExcerpt(extraFields)}, which the real Maelstrom would reject.`,
      );
    return data;
  }
}
