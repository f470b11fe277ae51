import type { ProtocolMessage } from '@quorum/sim';

/**
 * Rumor spreading follows Demers et al., Epidemic Algorithms for Replicated Database Maintenance (PODC 1987).
 * In every round, each node contacts one random peer.
 *
 *    Write   client → node   Writes a new version of the single item, or deletes it.
 *    Push    node → peer     Carries the sender's newest version.
 *    Pull    node → peer     Asks for any version newer than the sender's.
 *    Swap    node → peer     Pushes and pulls at once.
 *    News    peer → node     Answers a Pull or Swap if the peer has a newer version.
 *    Known   peer → node     Answers a redundant Push, so the sender may lose interest (§1.4).
 *
 * A deleted item leaves a death certificate, which is a version without a value. Otherwise older copies would
 * resurrect it (§2).
 */
export interface VersionedRumorValue {
  readonly version: number;
  /** A null value means that the item was deleted. */
  readonly value: string | null;
}

type TypedMessage<T extends string, B = unknown> = ProtocolMessage & { readonly type: T } & Readonly<B>;

export type RumorMessage =
  | TypedMessage<'Write', { op: number; value: string | null }>
  | TypedMessage<'Push', { item: VersionedRumorValue }>
  | TypedMessage<'Pull', { version: number }>
  | TypedMessage<'Swap', { item: VersionedRumorValue | null }>
  | TypedMessage<'News', { item: VersionedRumorValue }>
  | TypedMessage<'Known', { version: number }>
  | TypedMessage<'Done', { op: number }>;
