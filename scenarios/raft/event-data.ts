import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data attached to Raft's trace events. */
type RaftEventData =
  /** A server starts a pre-vote, without incrementing its term. */
  | { readonly eventType: 'start pre-vote' }
  | { readonly eventType: 'start election'; readonly term: number }
  | { readonly eventType: 'vote'; readonly for: string; readonly term: number }
  | { readonly eventType: 'become leader'; readonly term: number }
  /**
   * A follower deletes entries that conflict with the leader's. `index` and `term` identify the first of
   * them.
   */
  | { readonly eventType: 'truncate'; readonly index: number; readonly term: number }
  | { readonly eventType: 'install snapshot' }
  /** A membership change is committed. */
  | { readonly eventType: 'change members'; readonly members: number }
  /** A leader appends a membership change to its log. */
  | { readonly eventType: 'propose members'; readonly members: readonly string[] };

export const { logEvent, findEvents, matchEvent } = createScenarioEventHelpers<RaftEventData>();
