import {
  type Protocol,
  recordSample,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import type { SingleKeyParams } from '../params.ts';
import { type CacheMessage, hasWriter, logEvent, NEW_PRICE, OLD_PRICE } from './messages.ts';

interface DatabaseState {
  readonly price: number;
  readonly runningQueries: number;
}

interface RunningQuery {
  readonly senderId: string;
  readonly requestId: number;
  readonly leaseToken?: number;
}

function showLoad(before: number, after: number, params: SingleKeyParams) {
  if (hasWriter(params)) return [];
  const describeLoad = (queries: number) => ['idle', 'querying'][queries] ?? 'repeating a query';
  return [
    recordSample('queries', after),
    ...(describeLoad(before) === describeLoad(after) ? [] : [setStateLabel(describeLoad(after))]),
  ];
}

/** Runs any number of queries at once. Each returns the value that is current when it finishes. */
export const databaseProtocol: Protocol<
  DatabaseState,
  CacheMessage,
  'finish',
  SingleKeyParams,
  'Query' | 'Update'
> = {
  start({ params }, disk) {
    const price = (disk as number | undefined) ?? OLD_PRICE;
    return [
      { price, runningQueries: 0 },
      hasWriter(params) ? setStateLabel('holds', `$${price}`) : setStateLabel('idle'),
      ...showLoad(0, 0, params),
    ];
  },
  onMessage: {
    Query: ({ price, runningQueries }, { request, lease }, senderId, { params }) => [
      { price, runningQueries: runningQueries + 1 },
      logEvent(`starts a query for ${senderId}`, { eventType: 'query' }),
      ...showLoad(runningQueries, runningQueries + 1, params),
      scheduleUncancelableTimer('finish', params.queryTime * US_PER_MS, {
        senderId,
        requestId: request,
        leaseToken: lease,
      }),
    ],
    Update: (state, _, from) => [
      { ...state, price: NEW_PRICE },
      saveToDisk(NEW_PRICE),
      logEvent(`commits $${NEW_PRICE}`, { eventType: 'commit' }),
      setStateLabel('updated', `$${NEW_PRICE}`),
      send(from, { type: 'Updated' }),
    ],
  },
  onTimer: {
    finish({ price, runningQueries }, { params }, data) {
      const { senderId, requestId, leaseToken } = data as RunningQuery;
      return [
        { price, runningQueries: runningQueries - 1 },
        ...showLoad(runningQueries, runningQueries - 1, params),
        send(senderId, { type: 'Row', request: requestId, lease: leaseToken, price }),
      ];
    },
  },
};
