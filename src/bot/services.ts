import type { Messenger } from '../chat/adapter.ts';
import type { ClusterCoordination } from '../chat/cluster.ts';
import type { Platform } from '../chat/index.ts';

/** What the process offers every feature. A feature extends this in its `services.ts`. */
export interface ProcessServices {
  /** The other processes. It is absent when this is the only one. */
  readonly cluster?: ClusterCoordination;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  /** Returns a random number in [0, 1). */
  random(): number;
  /** Returns the messenger of a platform, or `undefined` while it is not connected. */
  messenger(platform: Platform): Messenger | undefined;
}
