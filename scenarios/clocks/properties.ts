import type { CorrectnessProperty } from '@quorum/sim';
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

const counterBreaksTie: CorrectnessProperty<ClocksParams, ClocksStates> = {
  kind: 'sometimes',
  description: 'A hybrid timestamp needs its counter to order events with the same time component.',
  isChecked: isHybridClockWorkload,
  monitor: () => ({
    changed: ({ role, node, after }) =>
      role === 'process' && after && (after.stamp[1] ?? 0) > 0 ? `${node} increments its counter` : undefined,
  }),
};

const clockIsStepped: CorrectnessProperty<ClocksParams, ClocksStates> = {
  kind: 'sometimes',
  description: 'NTP steps a clock instead of slewing it.',
  isChecked: isLeaseWorkload,
  monitor: () => ({
    changed: ({ role, node, after }) =>
      role === 'holder' && after && after.correction.initialOffsetUs !== 0
        ? `${node} steps its clock`
        : undefined,
  }),
};

const laterWriteLoses: CorrectnessProperty<ClocksParams, ClocksStates> = {
  kind: 'sometimes',
  description: 'An acknowledged write is discarded in favor of an older one.',
  isChecked: (params) => isLwwRegisterWorkload(params) && !hasCommitWait(params),
  monitor: (params) => createLostWriteMonitor(params, (text) => text),
};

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
