import type { StatesByRole } from '@quorum/sim';
import { describeNodesByRole } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { lwwClientProtocol } from './client.ts';
import { createLeaseHolderProtocol, leaseServerProtocol, ntpServerProtocol } from './lease.ts';
import type { ClocksParams } from './params.ts';
import { createTimestampingProcessProtocol } from './process.ts';
import { createLwwReplicaProtocol } from './register.ts';
import { formatClockTimestamp } from './timestamps.ts';

export const clocksRoles = {
  process: createTimestampingProcessProtocol(),
  replica: createLwwReplicaProtocol(),
  client: lwwClientProtocol,
  time: ntpServerProtocol,
  lock: leaseServerProtocol,
  holder: createLeaseHolderProtocol(),
};

export type ClocksStates = StatesByRole<typeof clocksRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<ClocksStates, ClocksParams>({
  process: ({ stamp }, { clock }) => ({
    fields: { Timestamp: formatClockTimestamp(stamp, clock) },
  }),
  replica: ({ currentVersion, latestTimestamp, pendingCommits }, { clock }) => ({
    fields: {
      Value: currentVersion?.value ?? null,
      'Write timestamp': currentVersion && formatClockTimestamp(currentVersion.stamp, clock),
      'Written at': currentVersion?.replica,
      'Latest timestamp': formatClockTimestamp(latestTimestamp, clock),
      'In commit wait': pendingCommits.length || undefined,
    },
  }),
  client: ({ highestStamp }, { clock }) => ({
    fields: { 'Highest timestamp seen': highestStamp && formatClockTimestamp(highestStamp, clock) },
  }),
  lock: ({ holder, latestGrantNumber }) => ({
    fields: { 'Lease holder': holder, 'Leases granted': latestGrantNumber },
  }),
  holder: ({ lease, currentTask, lastMeasurement }) => ({
    fields: {
      Lease: lease?.grantNumber ?? null,
      Working: currentTask !== null,
      'Last NTP offset': lastMeasurement ? formatUsAsMs(lastMeasurement.offsetUs) : undefined,
      'NTP round trip': lastMeasurement ? formatUsAsMs(lastMeasurement.roundTripUs) : undefined,
    },
  }),
});
