import { createScenarioEventHelpers } from '@quorum/sim';

/** Structured data that the control plane, the instances, and their callers attach to trace events. */
type RdsEventData =
  /** A primary started accepting writes. */
  | { readonly eventType: 'accept writes' }
  /** A primary fenced itself because RDS did not renew its lease. */
  | { readonly eventType: 'fence' }
  /** A primary started committing without its standby. */
  | { readonly eventType: 'commit without standby' }
  /** RDS cannot fail over because the standby is missing commits. */
  | { readonly eventType: 'failover blocked' }
  /** RDS chose a new primary. */
  | { readonly eventType: 'fail over' }
  /** The DNS record now points to another writer. */
  | { readonly eventType: 'update dns' }
  /** An application server is committing again. */
  | { readonly eventType: 'recover' }
  /** An application server sent a group of `count` commits. */
  | { readonly eventType: 'send commits'; readonly count: number };

export const { logEvent, toEventData, findEvents, matchEvent } = createScenarioEventHelpers<RdsEventData>();
