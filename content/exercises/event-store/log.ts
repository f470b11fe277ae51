import { createScenarioEventHelpers, type Protocol, recordSample, send, setStateLabel } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import * as z from 'zod';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const ACCOUNT_STREAMS = ['alice', 'bob'] as const;
const PAGE_SIZE = 10;

const commonFields = { id: z.int(), stream: z.enum(ACCOUNT_STREAMS) };
const readSchema = z.object({ ...commonFields, after: z.int().min(0) });
const appendSchema = z.object({ ...commonFields, amount: z.int(), expected: z.int().min(0).optional() });
type EventLogMessage =
  | ({ type: 'Read' } & z.infer<typeof readSchema>)
  | ({ type: 'Append' } & z.infer<typeof appendSchema>)
  | { type: 'Events' | 'Appended' | 'Conflict'; [field: string]: unknown };

/**
 * Each stream's balance at every version from 0. An event's amount is the difference between two consecutive
 * balances.
 */
type BalanceHistoryByStream = Readonly<Record<string, number[]>>;

/** @throws Error if the stream does not exist. The message schemas admit only existing streams. */
export const getStreamBalances = (streams: BalanceHistoryByStream, stream: string): number[] =>
  requireDefined(streams[stream], `the stream ${stream}`);

export type EventLogEventData =
  | { eventType: 'read'; by: string; id: number; stream: string; after: number; upTo: number }
  | { eventType: 'append'; by: string; id: number; stream: string; amount: number; balance: number };
export const { logEvent, matchEvent } = createScenarioEventHelpers<EventLogEventData>();

const protocol: Protocol<BalanceHistoryByStream, EventLogMessage, never, unknown, 'Read' | 'Append'> = {
  start(ctx) {
    const generateHistory = () => [
      0,
      ...Array.from({ length: ctx.randomInt(12, 25) }, () => 10 * ctx.randomInt(0, 9)),
    ];
    const streams = Object.fromEntries(ACCOUNT_STREAMS.map((stream) => [stream, generateHistory()]));
    return [
      streams,
      setStateLabel('ok'),
      ...ACCOUNT_STREAMS.map((stream) =>
        recordSample(stream, getElementOrThrow(getStreamBalances(streams, stream), -1)),
      ),
    ];
  },
  onMessage: {
    Read(streams, { id, stream, after }, by) {
      const balances = getStreamBalances(streams, stream);
      const events = balances.slice(after + 1, after + 1 + PAGE_SIZE).map((balance, i) => ({
        version: after + i + 1,
        amount: balance - getElementOrThrow(balances, after + i),
      }));
      const upTo = after + events.length;
      const label = events.length > 0 ? `${stream} v${after + 1} to v${upTo}` : `no new events in ${stream}`;
      return [
        streams,
        logEvent(`reads ${label} for ${by}`, { eventType: 'read', by, id, stream, after, upTo }),
        send(by, { type: 'Events', id, stream, events, more: upTo < balances.length - 1 }, label),
      ];
    },
    Append(streams, { id, stream, amount, expected }, by) {
      const balances = getStreamBalances(streams, stream);
      const version = balances.length;
      if (expected !== undefined && expected !== version - 1)
        return [streams, send(by, { type: 'Conflict', id, stream }, `${stream} is at v${version - 1}`)];
      const balance = getElementOrThrow(balances, -1) + amount;
      balances.push(balance);
      return [
        streams,
        setStateLabel(balance < 0 ? 'overdrawn' : 'ok'),
        recordSample(stream, balance),
        logEvent(`appends ${amount} to ${stream} as v${version}, making the balance ${balance}`, {
          eventType: 'append',
          by,
          id,
          stream,
          amount,
          balance,
        }),
        send(by, { type: 'Appended', id, stream, version }, `${stream} v${version}`),
      ];
    },
  },
  onTimer: {},
};

/** An event log with conditional appends and paged reads. It does not enforce any rule about accounts. */
export const eventLogProtocol = withMessageValidation(protocol, { Read: readSchema, Append: appendSchema });
