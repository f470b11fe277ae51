/** What a problem’s specification is written with: its types, the history that rules read, and common rules. */

export { CLIENTS, getReplyKey, History, NO_REPLY, type Observations } from './history.ts';
export {
  atMostOnce,
  chargedAtMostOnce,
  createCardCalls,
  createLateRetry,
  createOverlappingRetry,
  declineCard,
  findForAnyClient,
  isPaid,
  succeeds,
} from './rules.ts';
export {
  type CallSpecification,
  type Client,
  type Fields,
  type FollowUp,
  getFollowUp,
  type Hint,
  listRequestedOperations,
  MAX_FOLLOW_UPS,
  type ObserverLog,
  type Request,
  type Rule,
  type Scenario,
  type Script,
  SEQUENCE_STEP,
  type Situation,
  type Specification,
  START_TIME,
  type Traffic,
  type Value,
} from './specification.ts';
export { TIMING } from './timing.ts';
