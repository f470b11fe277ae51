import { renameLegacyFields } from '@quorum/util';

/** Converts the session checkpoint that an earlier version left in a shard's lease, so that its session can resume. */
export const upgradeCheckpoint = <Checkpoint extends object>(stored: Checkpoint): Checkpoint =>
  renameLegacyFields(stored, { reads: 'canReadMessages' });
