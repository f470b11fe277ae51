/** What the live simulator shows about each node. */

import { formatUsAsMs } from '../../src/lib/format.ts';
import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { ClocksParams } from './params.ts';
import type { ClocksStates } from './roles.ts';
import { formatClockTimestamp } from './timestamps.ts';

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
