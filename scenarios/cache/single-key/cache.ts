import {
  addTraceNote,
  cancelTimer,
  type Protocol,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import type { SingleKeyParams } from '../params.ts';
import { type CacheMessage, logEvent, OLD_PRICE, usesLeases } from './messages.ts';

interface CacheState {
  readonly entry?: { readonly price: number; readonly isExpired: boolean };
  /** The only token with which the key can be filled. */
  readonly leaseToken?: number;
}

/** The rules of a lease. Each mutant leaves one out. */
type CacheLeaseRule = 'exclusive' | 'revoked by delete' | 'expires';

/** Creates a cache server with leases (Nishtala et al. 2013, §3.2.1). A restart empties it. */
export const createCacheProtocol = (
  omittedRule?: CacheLeaseRule,
): Protocol<CacheState, CacheMessage, 'ttl' | 'lease', SingleKeyParams, 'Get' | 'Set' | 'Delete'> => ({
  start: ({ params, uptimeUs }) =>
    params.expired && uptimeUs === 0
      ? [{ entry: { price: OLD_PRICE, isExpired: true } }, setStateLabel('expired')]
      : [{}, setStateLabel('empty')],
  onMessage: {
    Get(state, { request }, from, ctx) {
      const { entry } = state;
      const { params } = ctx;
      if (entry && !entry.isExpired) return [state, send(from, { type: 'Hit', request, ...entry })];
      if (!usesLeases(params)) return [state, send(from, { type: 'Miss', request })];
      if (state.leaseToken !== undefined && omittedRule !== 'exclusive')
        return entry && params.protection === 'stale-while-revalidate'
          ? [state, send(from, { type: 'Hit', request, ...entry })]
          : [state, send(from, { type: 'Wait', request })];
      const leaseToken = ctx.nextId();
      return [
        { ...state, leaseToken },
        addTraceNote(`grants a lease to ${from}`),
        setStateLabel('leased', `to ${from}`),
        send(from, { type: 'Miss', request, lease: leaseToken }),
        ...(omittedRule === 'expires' ? [] : [setTimer('lease', params.leaseTime * US_PER_MS)]),
      ];
    },
    Set(state, { price, lease }, from, { params }) {
      if (usesLeases(params) && lease !== state.leaseToken)
        return [
          state,
          logEvent(`rejects $${price} from ${from}, whose lease is no longer valid`, {
            eventType: 'reject',
            price,
          }),
        ];
      const isUnchanged = state.entry?.price === price && !state.entry.isExpired;
      return [
        { entry: { price, isExpired: false } },
        ...(isUnchanged
          ? []
          : [
              logEvent(`stores $${price} from ${from}`, { eventType: 'fill', price }),
              setStateLabel('holds', `$${price}`),
            ]),
        cancelTimer('lease'),
        setTimer('ttl', params.ttl * US_PER_MS),
      ];
    },
    Delete(state, _, from) {
      const keepsLease = state.leaseToken !== undefined && omittedRule === 'revoked by delete';
      const revokesLease = state.leaseToken !== undefined && !keepsLease;
      return [
        keepsLease ? { leaseToken: state.leaseToken } : {},
        logEvent(`deletes the key${revokesLease ? ' and revokes the lease' : ''}`, { eventType: 'delete' }),
        ...(keepsLease ? [] : [setStateLabel('empty'), cancelTimer('lease')]),
        cancelTimer('ttl'),
        send(from, { type: 'Deleted' }),
      ];
    },
  },
  onTimer: {
    ttl: ({ entry }) => [
      { entry: entry && { ...entry, isExpired: true } },
      logEvent('expires the entry', { eventType: 'expire' }),
      setStateLabel('expired'),
    ],
    lease: ({ entry }) => [
      { entry },
      logEvent('expires the unused lease', { eventType: 'expire-lease' }),
      setStateLabel(entry ? 'expired' : 'empty'),
    ],
  },
});
