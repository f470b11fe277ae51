import {
  createScenarioEventHelpers,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import type { SqsParams } from '../../../scenarios/sqs/params.ts';
import { createSqsQueueProtocol, DEFAULT_SQS_QUEUE_RULES } from '../../../scenarios/sqs/queue.ts';
import type { SqsQueueState } from '../../../scenarios/sqs/queue-state.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const { logEvent, matchEvent } = createScenarioEventHelpers<
  | { eventType: 'delete' | 'begin'; key: string; by: string }
  | { eventType: 'end'; key: string; by: string; credited: boolean }
>();

const baseQueue = createSqsQueueProtocol(DEFAULT_SQS_QUEUE_RULES);
const adaptedQueue: typeof baseQueue = {
  ...baseQueue,
  onMessage: {
    ...baseQueue.onMessage,
    Send: (state, message, from, ctx) =>
      ctx.nodesWithRole('producer').includes(from)
        ? baseQueue.onMessage.Send(state, message, from, ctx)
        : [state],
    Receive: (state, message, from, ctx) =>
      baseQueue.onMessage.Receive(
        state,
        { ...message, serial: ctx.uptimeUs, waitUs: ctx.params.wait * US_PER_MS },
        from,
        ctx,
      ),
    Delete(state, message, by, ctx) {
      const step = baseQueue.onMessage.Delete(state, message, by, ctx);
      const findPaymentKey = ({ messages }: SqsQueueState) =>
        messages.find(({ id }) => id === message.id)?.body.key;
      const key = findPaymentKey(state);
      return key && !findPaymentKey(step[0])
        ? [...step, logEvent(`deletes ${key} for ${by}`, { eventType: 'delete', key, by })]
        : step;
    },
  },
};
const receiptSchema = z.object({ id: z.int(), receipt: z.int() });

/**
 * The queue of the SQS scenario, with long polling on every receive. A message's body does not reveal whether
 * it is poison.
 */
export const paymentQueueProtocol = withMessageValidation(adaptedQueue, {
  Receive: z.object({}),
  Delete: receiptSchema,
  Extend: receiptSchema,
  Send: z.object({ body: z.object({ key: z.string(), group: z.string() }) }),
});

type Credit = { type: 'Credit'; key: string; token?: string };
type LedgerMessage =
  | Credit
  | { type: 'Lookup'; key: string }
  | { type: 'Credited' | 'Duplicate' | 'Failed' | 'Found'; key: string; credited?: boolean };
type LedgerState = Readonly<Record<'tried' | 'credited' | 'tokens', Set<string>>>;

const ledgerProtocol: Protocol<LedgerState, LedgerMessage, 'commit', SqsParams, 'Credit' | 'Lookup'> = {
  start: () => [{ tried: new Set(), credited: new Set(), tokens: new Set() }],
  onMessage: {
    Lookup: (state, { key }, by) => [
      state,
      send(by, { type: 'Found', key, credited: state.credited.has(key) }, key),
    ],
    Credit: (state, message, by, ctx) => [
      state,
      logEvent(`starts crediting ${message.key} for ${by}`, { eventType: 'begin', key: message.key, by }),
      scheduleUncancelableTimer('commit', ctx.sampleUs(ctx.params.work), { ...message, by }),
    ],
  },
  onTimer: {
    commit(state, ctx, data) {
      const { key, token, by } = data as Credit & { by: string };
      const respond = (type: 'Credited' | 'Duplicate' | 'Failed', stateLabel: string) =>
        [
          state,
          setStateLabel(stateLabel, key),
          logEvent(`returns ${type} to ${by} for ${key}`, {
            eventType: 'end',
            key,
            by,
            credited: type === 'Credited',
          }),
          send(by, { type, key }, key),
        ] as const;
      // Only the first attempt can fail at random, so bad luck alone never sends a payment to the dead-letter
      // queue.
      const failsByChance = !state.tried.has(key) && ctx.random() < ctx.params.failure;
      state.tried.add(key);
      if (failsByChance || key === `m${ctx.params.poison}`) return respond('Failed', 'failed');
      if (token !== undefined && state.tokens.has(token)) return respond('Duplicate', 'duplicate');
      if (token !== undefined) state.tokens.add(token);
      const stateLabel = state.credited.has(key) ? 'twice' : 'credited';
      state.credited.add(key);
      return respond('Credited', stateLabel);
    },
  },
};
const key = z.string().regex(/^m[1-9]$/, 'expected the payment key from body.key');

export const paymentTableProtocol = withMessageValidation(ledgerProtocol, {
  Credit: z.object({ key, token: z.string().max(200).optional() }),
  Lookup: z.object({ key }),
});
