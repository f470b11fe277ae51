import { formatCountWithNoun, getElementOrThrow, getOrThrow, requireDefined } from '@quorum/util';
import * as z from 'zod';
import type { MaelstromSettings } from '../settings.ts';
import { ackOnlyReplySchema, createNullableListSchema } from '../wire.ts';
import type { MaelstromWorkload, WorkloadCall, WorkloadClient, WorkloadSession } from '../workload.ts';
import { createKafkaLogChecks, type KafkaLogHistory } from './kafka-checks.ts';
import { KeyPool } from './key-pool.ts';

const sendReplySchema = z.object({ offset: z.int().nonnegative() });
const pollReplySchema = z.object({
  msgs: z.record(z.string(), createNullableListSchema(z.tuple([z.int(), z.int()]))),
});
const listReplySchema = z.object({ offsets: z.record(z.string(), z.int()) });

type RequestMethod = 'send' | 'sendWithRetries';

export const kafkaWorkload: MaelstromWorkload = {
  title: 'append-only logs with committed consumer offsets',
  createSession: (settings) => new KafkaSession(settings),
};

class KafkaSession implements WorkloadSession {
  readonly #logs = new Map<string, KafkaLogHistory>();
  /** The offset from which each client continues reading each log. */
  readonly #positions = new Map<string, number>();
  readonly #unanswered: WorkloadCall[] = [];
  readonly #keys: KeyPool;
  readonly #clients: number;
  #sentCount = 0;
  readonly checks = createKafkaLogChecks(this.#logs, this.#unanswered);

  constructor(settings: MaelstromSettings) {
    this.#keys = new KeyPool(settings);
    this.#clients = settings.clients;
  }

  async sendNextRequest(client: WorkloadClient): Promise<void> {
    const roll = client.random();
    const logs = [...new Set([this.#pickLog(client), this.#pickLog(client)])];
    if (roll < 0.5) return this.#send(client, getElementOrThrow(logs, 0));
    if (roll < 0.6) return this.#listOffsets(client, 'send', logs);
    const advanced = await this.#poll(client, 'send', logs);
    // As in a consumer group, only one client commits for each log, so that the last commit is well defined.
    const ownLogs = advanced.filter(({ key }) => Number(key) % this.#clients === client.index);
    if (ownLogs.length === 0) return;
    const offsets = Object.fromEntries(ownLogs.map((log) => [log.key, this.#getPosition(client, log) - 1]));
    const call = await client.send({
      body: { type: 'commit_offsets', offsets },
      reply: ackOnlyReplySchema,
      value: offsets,
    });
    for (const log of ownLogs)
      log.commits.push({ call, offset: requireDefined(offsets[log.key], 'the offset of the log') });
  }

  readonly readFinalState = async (client: WorkloadClient): Promise<void> => {
    for (const log of this.#logs.values()) {
      // Each unanswered request takes several timeouts, and one is enough to fail the run.
      if (this.#unanswered.length > 0) {
        log.unfinishedFinalReads++;
        continue;
      }
      this.#positions.delete(`${client.index} ${log.key}`);
      for (let polls = 0; polls <= log.sends.length; polls++)
        if ((await this.#poll(client, 'sendWithRetries', [log])).length === 0) break;
      await this.#listOffsets(client, 'sendWithRetries', [log]);
    }
  };

  /** Keys consist of digits, because Maelstrom sends no others and programs parse them as numbers. */
  #pickLog(client: WorkloadClient): KafkaLogHistory {
    const key = String(this.#keys.pickKey(client.random));
    if (!this.#logs.has(key))
      this.#logs.set(key, {
        key,
        sends: [],
        polls: [],
        commits: [],
        offsetListings: [],
        unfinishedFinalReads: 0,
      });
    return getOrThrow(this.#logs, key);
  }

  #getPosition(client: WorkloadClient, { key }: KafkaLogHistory): number {
    return this.#positions.get(`${client.index} ${key}`) ?? 0;
  }

  async #send(client: WorkloadClient, { key, sends }: KafkaLogHistory): Promise<void> {
    this.#keys.recordWrite(Number(key));
    const msg = ++this.#sentCount;
    const call = await client.send({
      body: { type: 'send', key, msg },
      reply: sendReplySchema,
      key: `${msg} to log ${key}`,
      formatResult: ({ offset }) => `offset ${offset}`,
    });
    sends.push({ call, msg, offset: call.reply?.offset });
  }

  /** Returns the logs in which the client advanced. */
  async #poll(
    client: WorkloadClient,
    mode: RequestMethod,
    logs: readonly KafkaLogHistory[],
  ): Promise<KafkaLogHistory[]> {
    const offsets = Object.fromEntries(logs.map((log) => [log.key, this.#getPosition(client, log)]));
    const call = await client[mode]({
      body: { type: 'poll', offsets },
      reply: pollReplySchema,
      // A log with no messages need not exist. If it should have some, the final polls will miss them.
      missingKeyReply: { msgs: {} },
      formatResult: ({ msgs }) => formatCountWithNoun(Object.values(msgs).flat().length, 'message'),
    });
    if (!call.reply) {
      if (mode === 'sendWithRetries') {
        this.#unanswered.push(call);
        for (const log of logs) log.unfinishedFinalReads++;
      }
      return [];
    }
    const advanced: KafkaLogHistory[] = [];
    for (const log of logs) {
      const fromOffset = requireDefined(offsets[log.key], 'the offset of the log');
      const entries = (call.reply.msgs[log.key] ?? []).map(([offset, msg]) => ({ call, offset, msg }));
      log.polls.push({ call, fromOffset, entries, isFinal: mode === 'sendWithRetries' });
      const lastOffset = entries.at(-1)?.offset ?? -1;
      if (lastOffset < fromOffset) continue;
      this.#positions.set(`${client.index} ${log.key}`, lastOffset + 1);
      advanced.push(log);
    }
    return advanced;
  }

  async #listOffsets(
    client: WorkloadClient,
    mode: RequestMethod,
    logs: readonly KafkaLogHistory[],
  ): Promise<void> {
    const body = { type: 'list_committed_offsets', keys: logs.map(({ key }) => key) };
    const call = await client[mode]({
      body,
      reply: listReplySchema,
      missingKeyReply: { offsets: {} },
      formatResult: ({ offsets }) => offsets,
    });
    const isFinal = mode === 'sendWithRetries';
    if (call.reply)
      for (const log of logs) log.offsetListings.push({ call, offset: call.reply.offsets[log.key], isFinal });
    else if (isFinal) this.#unanswered.push(call);
  }
}
