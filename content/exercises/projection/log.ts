import {
  addTraceNote,
  broadcast,
  type Protocol,
  pickRandomElement,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const PROJECTION_ACCOUNT_NAMES = ['alice', 'bob'] as const;
const EVENT_COUNT = 30;
const WRITE_INTERVAL_US = 50 * US_PER_MS;

export interface AccountLogEntry {
  readonly position: number;
  readonly account: string;
  readonly amount: number;
}
type AccountLogMessage =
  | { type: 'Read'; after: number }
  | { type: 'Events'; events: readonly AccountLogEntry[] };

/**
 * Returns the last position written by the given time. Writing ends early in the run, so no later event
 * reveals that the last one was lost.
 */
export const getLastLogPositionAt = (timeUs: number): number =>
  Math.max(0, Math.min(EVENT_COUNT, Math.floor(timeUs / WRITE_INTERVAL_US)));

const protocol: Protocol<readonly AccountLogEntry[], AccountLogMessage, 'write', unknown, 'Read'> = {
  start: () => [[], setStateLabel('growing'), scheduleUncancelableTimer('write', WRITE_INTERVAL_US)],
  onMessage: {
    Read: (events, { after }, from) => [
      events,
      send(
        from,
        { type: 'Events', events: events.slice(after) },
        after < events.length ? `up to #${events.length}` : 'none',
      ),
    ],
  },
  onTimer: {
    write(events, ctx) {
      const position = events.length + 1;
      const event = {
        position,
        account: pickRandomElement(ctx, PROJECTION_ACCOUNT_NAMES),
        // Amounts repeat, and they can be zero or negative.
        amount: 10 * ctx.randomInt(-3, 6),
      };
      return [
        [...events, event],
        addTraceNote(`appends #${position}: ${event.amount} for ${event.account}`),
        ...broadcast<AccountLogMessage>(
          ctx.nodesWithRole('server'),
          { type: 'Events', events: [event] },
          `#${position}`,
        ),
        position < EVENT_COUNT
          ? scheduleUncancelableTimer('write', WRITE_INTERVAL_US)
          : setStateLabel('idle', `#${position}`),
      ];
    },
  },
};

/** The write side of the system, which appends events on its own schedule. */
export const accountLogProtocol = withMessageValidation(protocol, {
  Read: z.object({ after: z.int().min(0) }),
});
