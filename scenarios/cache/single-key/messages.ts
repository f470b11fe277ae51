import { createScenarioEventHelpers } from '@quorum/sim';
import type { SingleKeyParams } from '../params.ts';

/** `request` identifies a read, and `lease` is the token that allows its holder to fill the cache. */
export type CacheMessage =
  | { readonly type: 'Get'; readonly request: number }
  | { readonly type: 'Hit'; readonly request: number; readonly price: number; readonly isExpired: boolean }
  | { readonly type: 'Miss'; readonly request: number; readonly lease?: number }
  | { readonly type: 'Wait'; readonly request: number }
  | { readonly type: 'Query'; readonly request: number; readonly lease?: number }
  | { readonly type: 'Row'; readonly request: number; readonly lease?: number; readonly price: number }
  | { readonly type: 'Set'; readonly price: number; readonly lease?: number }
  | { readonly type: 'Update' }
  | { readonly type: 'Updated' }
  | { readonly type: 'Delete' }
  | { readonly type: 'Deleted' };

type CacheEventData =
  | { readonly eventType: 'fill'; readonly price: number }
  | { readonly eventType: 'reject'; readonly price: number }
  | {
      readonly eventType: 'answer';
      readonly price: number;
      readonly latencyUs: number;
      readonly isExpired: boolean;
    }
  | { readonly eventType: 'query' }
  | { readonly eventType: 'commit' }
  | { readonly eventType: 'delete' }
  | { readonly eventType: 'expire' }
  | { readonly eventType: 'expire-lease' };
export const { logEvent, findEvents, countEvents, matchEvent } = createScenarioEventHelpers<CacheEventData>();

export const CACHE_NODE_ID = 'cache';
export const DATABASE_NODE_ID = 'db';
export const KEY = 'price';
export const OLD_PRICE = 10;
export const NEW_PRICE = 12;
export const FIRST_READ_MS = 10;
/** How long a reader waits before asking again while another reader holds the lease. */
export const RETRY_MS = 50;

export const usesLeases = ({ protection }: SingleKeyParams): boolean =>
  protection === 'lease' || protection === 'stale-while-revalidate';

/** A run with a write is drawn as individual operations, and a run without one as charts of the load. */
export const hasWriter = ({ writeAt }: SingleKeyParams): boolean => writeAt > 0;
