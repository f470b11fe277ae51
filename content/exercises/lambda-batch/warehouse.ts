import {
  createScenarioEventHelpers,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { withMessageValidation } from '../../../src/grader/service.ts';
import { FAULTS_END_US, ORDER_COUNT, type Params } from './params.ts';

export const { logEvent, matchEvent } = createScenarioEventHelpers<
  /** A call fails, or gets no prompt response. The function may be waiting for it until `untilUs`. */
  | { eventType: 'fault'; orderId: number; untilUs: number }
  | { eventType: 'success'; orderId: number; isDuplicate: boolean; startedAtUs: number }
>();

export const MAX_SLOW_CALL_MS = 5990;

const shipSchema = z.object({
  id: z.union([z.number(), z.string()]),
  orderId: z.int().min(0).lt(ORDER_COUNT),
  token: z.string().max(200).nullish(),
});
type Ship = { type: 'Ship' } & z.infer<typeof shipSchema>;
type ShipResult = { type: 'Shipped' | 'Duplicate' | 'Failed'; id: Ship['id'] };

/** The state is the set of stored tokens. */
const warehouse: Protocol<Set<string>, Ship | ShipResult, 'finish', Params, 'Ship'> = {
  start: () => [new Set()],
  onMessage: {
    Ship(tokens, call, _from, ctx) {
      const { orderId } = call;
      const { lostCalls, lostResponses, slow } = ctx.params;
      const happens = (rate: number) => ctx.uptimeUs < FAULTS_END_US && ctx.random() < rate;
      const untilUs = ctx.uptimeUs + MAX_SLOW_CALL_MS * US_PER_MS;
      const logFault = (text: string) =>
        logEvent(`${text} for order ${orderId}`, { eventType: 'fault', orderId, untilUs });
      if (happens(lostCalls)) return [tokens, logFault('loses the call')];
      const isSilent = happens(lostResponses);
      const isSlow = happens(slow);
      const durationMs = isSlow ? ctx.randomInt(100, MAX_SLOW_CALL_MS) : ctx.randomInt(5, 50);
      return [
        tokens,
        ...(isSlow ? [logFault(`will take ${durationMs} ms to finish the call`)] : []),
        ...(isSilent ? [logFault('will not respond to the call')] : []),
        scheduleUncancelableTimer('finish', durationMs * US_PER_MS, {
          ...call,
          isSilent,
          startedAtUs: ctx.uptimeUs,
        }),
      ];
    },
  },
  onTimer: {
    finish(tokens, ctx, data) {
      const { id, orderId, token, isSilent, startedAtUs } = data as Ship & {
        isSilent: boolean;
        startedAtUs: number;
      };
      const order = `order ${orderId}`;
      const respond = (type: ShipResult['type']) => [
        setStateLabel(type.toLowerCase(), order),
        ...(isSilent ? [] : [send('fn', { type, id }, order)]),
      ];
      if (orderId === ctx.params.poison || (ctx.uptimeUs < FAULTS_END_US && ctx.random() < ctx.params.failed))
        return [
          tokens,
          logEvent(`fails to ship ${order}`, { eventType: 'fault', orderId, untilUs: ctx.uptimeUs }),
          ...respond('Failed'),
        ];
      const isDuplicate = typeof token === 'string' && tokens.has(token);
      if (typeof token === 'string') tokens.add(token);
      const text = isDuplicate ? `skips ${order}, because it has seen the token ${token}` : `ships ${order}`;
      return [
        tokens,
        logEvent(text, { eventType: 'success', orderId, isDuplicate, startedAtUs }),
        ...respond(isDuplicate ? 'Duplicate' : 'Shipped'),
      ];
    },
  },
};

export const warehouseProtocol = withMessageValidation(warehouse, { Ship: shipSchema });
