import { formatUsAsMs } from '../../src/lib/format.ts';
import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { StatesByRole } from '../../src/sim/scenario.ts';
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
  replica: ({ current, stamp, pendingCommits }, { clock }) => ({
    fields: {
      Value: current?.value ?? null,
      'Write timestamp': current && formatClockTimestamp(current.stamp, clock),
      'Written at': current?.replica,
      'Latest timestamp': formatClockTimestamp(stamp, clock),
      'In commit wait': pendingCommits.length || undefined,
    },
  }),
  client: ({ highestStamp }, { clock }) => ({
    fields: { 'Highest timestamp seen': highestStamp && formatClockTimestamp(highestStamp, clock) },
  }),
  lock: ({ holder, grant }) => ({
    fields: { 'Lease holder': holder, 'Leases granted': grant },
  }),
  holder: ({ lease, currentTask, lastMeasurement }) => ({
    fields: {
      Lease: lease?.grant ?? null,
      Working: currentTask !== null,
      'Last NTP offset': lastMeasurement ? formatUsAsMs(lastMeasurement.offset) : undefined,
      'NTP round trip': lastMeasurement ? formatUsAsMs(lastMeasurement.roundTrip) : undefined,
    },
  }),
});
