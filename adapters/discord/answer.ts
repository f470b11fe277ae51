import { type GatewayMessageCreateDispatchData, InteractionType } from 'discord.js';
import { LRUCache } from 'lru-cache';
import type { Left } from '../../src/chat/adapter.ts';
import { reply, text } from '../../src/chat/index.ts';
import { conversations } from '../../src/chat/order.ts';
import { why } from './api.ts';
import type { Application } from './application.ts';
import { sayBusyTo } from './busy.ts';
import { decodeMessage, type Heard, type Surroundings } from './decode.ts';
import { interactions } from './interaction.ts';
import { isUnsure } from './line.ts';
import { mentions } from './mention.ts';
import type { Parts, Way } from './parts.ts';

const UNREAD =
  'Discord does not let me read this message. If it is meant for me or the transcript, mention me in it, or use the buttons.';

export interface Answers {
  interaction(raw: Heard): Promise<void>;
  message(raw: GatewayMessageCreateDispatchData, around: Surroundings): Promise<void>;
  /** answers what was left when the bot stopped */
  resume(left: Left): Promise<void>;
}

/** From an event to what the person sees: plan, acknowledge, handle, show. */
export function createAnswers(tools: Omit<Parts, 'inTurn'>, intent: Application['intent']): Answers {
  const { bot, log, inbox } = tools;
  const parts: Parts = { ...tools, inTurn: conversations() };
  const interaction = interactions(parts);
  const said = mentions(parts);

  const underWay = new Set<string>();

  /** Where acknowledgements time out, two deliveries of one event may both take it for theirs, and one deletes the answer. */
  async function first(raw: Heard): Promise<void> {
    if (underWay.has(raw.id)) return;
    underWay.add(raw.id);
    await interaction(raw).finally(() => underWay.delete(raw.id));
  }

  const warned = new LRUCache<string, true>({ max: 10_000 });

  /** Who writes an answer that the bot cannot read must not believe it was heard: told once a person and thread. */
  async function unread({ id, channel_id, author }: GatewayMessageCreateDispatchData): Promise<void> {
    const key = `${channel_id} ${author.id}`;
    if (warned.has(key)) return;
    warned.set(key, true);
    await tools.outbox.say(channel_id, reply(text(UNREAD)), id, id);
  }

  async function message(raw: GatewayMessageCreateDispatchData, around: Surroundings): Promise<void> {
    const incoming = await decodeMessage(raw, around);
    if (!incoming || bot.plan(incoming).how === 'nothing') return;
    const { id, channel_id } = raw;
    // asked of mentions too, which would else overtake what was written before them
    const listens = incoming.place.thread !== undefined && (await bot.listens(incoming.place));
    if (incoming.kind === 'say' && incoming.overheard) {
      if (!listens) return;
      if (incoming.text === '') return intent.reads ? undefined : unread(raw);
    }
    const plan = bot.plan(incoming);
    const busy = inbox.busy?.(incoming, plan);
    if (busy) return void (await busy.tell((words) => sayBusyTo(parts, raw, incoming, words)));
    const way = { message: { id, channel_id } } satisfies Way;
    await inbox.take(incoming, plan, way, () => told(way.message, incoming)).done;
  }

  const guarded =
    <A extends readonly unknown[]>(what: string, step: (...args: A) => Promise<void>) =>
    (...args: A) =>
      step(...args).catch((error: unknown) => log.error(why(error), what));
  /** What Discord has refused it would refuse again; anything else the inbox has tried again. */
  const told: typeof said = (raw, incoming) =>
    said(raw, incoming).catch((error: unknown) => {
      log.error(why(error), 'a message could not be answered');
      if (isUnsure(error)) throw new Error('Discord could not be reached');
    });
  return {
    interaction: guarded('an interaction could not be answered', first),
    message: guarded('a message could not be answered', message),
    resume(left) {
      const way = left.way as Way;
      return 'message' in way ? told(way.message, left.incoming) : interaction(way.interaction, left);
    },
  };
}

export const isInteraction = (raw: { type: InteractionType }): raw is Heard =>
  raw.type !== InteractionType.Ping;
