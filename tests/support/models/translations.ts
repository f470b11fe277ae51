/** Descriptions that can be written down as a rejected design or as an accepted one, and a model that translates them. */
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { type ScriptedTurn, startScriptedModelServer } from './llm-server.ts';

function createCase(problem: string, fileName: string, words: Record<string, string>) {
  const read = (ending: string) =>
    readFileSync(
      new URL(`../../fixtures/translations/${fileName}-${ending}.design`, import.meta.url),
      'utf8',
    );
  return {
    problem,
    asSaid: read('as-said'),
    repaired: read('repaired'),
    description: Object.values(words).join(' '),
    quotes: Object.entries(words).flatMap(([ids, quote]) =>
      ids.split(' ').map((decision) => ({ decision, quote })),
    ),
  };
}

export const PAYMENTS_CASE = createCase('payments', 'payments', {
  storage: 'Purchases are in Postgres with 16 vCPUs and a standby, keyed by reader and purchase ID.',
  'buy.order buy.atomicity': 'I write a pending row, put a message on the queue and say OK.',
  'buy.retry': 'If the row is already there, it’s a retry, so I just say OK.',
  'jobs.order jobs.atomicity': 'A worker charges, stops on a decline, then marks it paid and then unlocks.',
  'jobs.retry': 'A redelivery repeats it all, with the purchase ID as the charge’s idempotency key.',
  'receipts.source': 'Receipts counts the paid rows in that table.',
});

export const WALLET_CASE = createCase('digital-wallet', 'wallet', {
  storage:
    'Accounts, transfers and credits are in 16 Postgres shards by account, with 32 vCPUs and standbys.',
  'transfer.order transfer.atomicity': 'In a transaction, I read the balance, and if it’s enough I debit it.',
  'transfer.retry': 'It first inserts the transfer, and says OK if that is already there.',
  'transfers.order transfers.atomicity transfers.retry':
    'Off the change stream, one transaction inserts a credit, stops if it exists, and adds the money.',
  'balance.source': 'Balance just reads the account row.',
});

const requestSchema = z.strictObject({
  model: z.string(),
  max_tokens: z.int().positive(),
  tool_choice: z.enum(['auto', 'none']),
  tools: z.array(
    z.strictObject({
      type: z.literal('function'),
      function: z.strictObject({
        name: z.string().regex(/^[\w-]{1,64}$/),
        description: z.string().max(1024),
        parameters: z.object({ type: z.literal('object'), properties: z.object({}) }),
      }),
    }),
  ),
  messages: z
    .array(
      z.strictObject({
        role: z.string(),
        content: z.string(),
        tool_calls: z.array(z.object({ id: z.string() })).optional(),
        tool_call_id: z.string().optional(),
      }),
    )
    .refine((all) => /^su(?:a(?:u|t+))*$/.test(all.map(({ role }) => role[0]).join('')))
    .refine(
      (all) =>
        all.flatMap(({ tool_calls = [] }) => tool_calls.map(({ id }) => id)).join() ===
        all.flatMap(({ tool_call_id }) => tool_call_id ?? []).join(),
    ),
});

/**
 * Starts a server that refuses unknown fields, roles out of order and unanswered tool calls. A translator takes the next
 * of `translations`. An interviewer asks for a translation if one is waiting, and otherwise tries to go on.
 */
export async function startStrictModelServer() {
  const translations: ScriptedTurn[] = [];
  const server = await startScriptedModelServer((request) => {
    const { data } = requestSchema.safeParse(request);
    if (!data) return 400;
    if (data.tools[0]?.function.name === 'write_design') return translations.shift() ?? 500;
    if (data.messages.at(-1)?.role === 'tool') return 'I see.';
    return { [translations.length > 0 ? 'translate_design' : 'next_question']: {} };
  });
  const willWrite = (design: string, quotes: readonly object[], rest = {}) =>
    void translations.push({ write_design: { design, quotes, ...rest } });
  return { ...server, translations, willWrite };
}
