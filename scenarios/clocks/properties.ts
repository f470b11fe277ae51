import type { CorrectnessProperty, PropertyMonitor } from '@quorum/sim';
import {
  accurateDurationsProperty,
  isLeaseWorkload,
  ntpErrorBoundProperty,
  singleLeaseHolderProperty,
} from './lease-properties.ts';
import type { ClocksParams } from './params.ts';
import {
  createLostWriteMonitor,
  externalConsistencyProperty,
  hasCommitWait,
  isLwwRegisterWorkload,
  laterWriteWinsProperty,
  registerConvergenceProperty,
  writeFollowsSessionProperty,
} from './register-properties.ts';
import type { ClocksStates } from './roles.ts';
import {
  clockConditionProperty,
  hlcMaxOffsetProperty,
  hlcNotAheadOfAllClocksProperty,
  hlcNotBehindWallClockProperty,
  isHybridClockWorkload,
  monotonicTimestampsProperty,
  strongClockConditionProperty,
} from './timestamp-properties.ts';

const createSometimesProperty = (
  description: string,
  judged: (params: ClocksParams) => boolean,
  monitor: (params: ClocksParams) => PropertyMonitor<ClocksStates>,
): CorrectnessProperty<ClocksParams, ClocksStates> => ({
  kind: 'sometimes',
  description,
  isChecked: judged,
  monitor,
});

const counterBreaksTie = createSometimesProperty(
  'A hybrid timestamp needs its counter to order events with the same time component.',
  isHybridClockWorkload,
  () => ({
    changed: ({ role, node, after }) =>
      role === 'process' && after && (after.stamp[1] ?? 0) > 0 ? `${node} increments its counter` : undefined,
  }),
);

const clockIsStepped = createSometimesProperty(
  'NTP steps a clock instead of slewing it.',
  isLeaseWorkload,
  () => ({
    changed: ({ role, node, after }) =>
      role === 'holder' && after && after.correction.initialOffsetUs !== 0
        ? `${node} steps its clock`
        : undefined,
  }),
);

const laterWriteLoses = createSometimesProperty(
  'An acknowledged write is discarded in favor of an older one.',
  (params) => isLwwRegisterWorkload(params) && !hasCommitWait(params),
  (params) => createLostWriteMonitor(params, (text) => text),
);

export const clocksProperties = {
  'clock condition': clockConditionProperty,
  'strong clock condition': strongClockConditionProperty,
  'monotonic timestamps': monotonicTimestampsProperty,
  'never behind the wall clock': hlcNotBehindWallClockProperty,
  'bounded drift from wall clocks': hlcNotAheadOfAllClocksProperty,
  'maximum offset enforced': hlcMaxOffsetProperty,
  'external consistency': externalConsistencyProperty,
  'later writes win': laterWriteWinsProperty,
  'writes follow reads': writeFollowsSessionProperty,
  converged: registerConvergenceProperty,
  'one lease holder at a time': singleLeaseHolderProperty,
  'accurate durations': accurateDurationsProperty,
  'bounded NTP error': ntpErrorBoundProperty,
  'counter breaks a tie': counterBreaksTie,
  'clock step': clockIsStepped,
  'lost write': laterWriteLoses,
};
