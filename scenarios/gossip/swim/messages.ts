import type { ProtocolMessage } from '@quorum/sim';

/**
 * SWIM membership (Das, Gupta & Motivala, DSN 2002) with Lifeguard's local health (Dadgar, Phillips & Currey
 * 2018). In every protocol period, each member probes one other member, in shuffled order.
 *
 *    Ping   member → target      Probes the target.
 *    Ack    target → member      Answers a probe, directly or through a helper.
 *    Ask    member → k helpers   Requests an indirect probe (ping-req in the paper).
 *
 * Membership updates are piggybacked on all three. They are ordered by incarnation and then by alive <
 * suspect < dead, and the greater one always wins. Only a member itself raises its incarnation, which it does
 * to refute an update. As in HashiCorp's memberlist, a member declared dead can rejoin with a higher
 * incarnation; in the paper, dead is final.
 */
type TypedMessage<T extends string, B = unknown> = ProtocolMessage & { readonly type: T } & Readonly<B>;

type SwimStatus = 'alive' | 'suspect' | 'dead';

export interface SwimMembershipUpdate {
  readonly member: string;
  readonly status: SwimStatus;
  readonly incarnation: number;
}

export type SwimMessage =
  | TypedMessage<'Ping', { seq: number; updates: readonly SwimMembershipUpdate[] }>
  | TypedMessage<'Ack', { seq: number; updates: readonly SwimMembershipUpdate[] }>
  | TypedMessage<'Ask', { seq: number; target: string; updates: readonly SwimMembershipUpdate[] }>;

const STATUS_PRECEDENCE: Readonly<Record<SwimStatus, number>> = { alive: 0, suspect: 1, dead: 2 };

/** Returns whether update `a` overrides update `b` about the same member. */
export const isNewerMembershipUpdate = (
  a: Omit<SwimMembershipUpdate, 'member'>,
  b: Omit<SwimMembershipUpdate, 'member'>,
): boolean =>
  a.incarnation > b.incarnation ||
  (a.incarnation === b.incarnation && STATUS_PRECEDENCE[a.status] > STATUS_PRECEDENCE[b.status]);
