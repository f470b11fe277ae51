import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { countMessages } from '@quorum/sim';
import { getIncompleteUploadMib, UPLOAD_OBJECT_KEYS } from './bucket.ts';
import { countEvents } from './event-data.ts';
import type { MultipartStates } from './roles.ts';

export const multipartMetrics = {
  visible_ms: {
    title: 'time until the object is visible',
    unit: 'ms',
    description: 'time from the start of the first upload until its object was readable',
  },
  parts_repeated: {
    title: 'parts retried',
    unit: 'parts',
    description: 'parts retried',
    counter: countEvents('retry part'),
  },
  invalid_parts: {
    unit: 'responses',
    description: '400 InvalidPart responses, caused by completing an upload before all its parts were stored',
    counter: countMessages('Invalid'),
  },
  billed_mib_s: {
    unit: 'MiB × s',
    description: 'storage billed for incomplete uploads (size × time stored)',
  },
  aborted: { unit: 'uploads', description: 'uploads aborted by the lifecycle rule' },
} satisfies MetricDefinitions;

export function createMultipartMetricsCollector() {
  let startedAt: number | undefined;
  let visibleAfterUs: number | undefined;
  let billedMibSeconds = 0;
  let lastChangeAt = 0;
  let billedMib = 0;
  const accrueCost = (now: number, nextBilledMib: number) => {
    billedMibSeconds += ((now - lastChangeAt) / 1e6) * billedMib;
    lastChangeAt = now;
    billedMib = nextBilledMib;
  };
  return {
    eventKinds: ['invoke'],
    changed({ role, after }, world) {
      if (role !== 'vault' || !after) return undefined;
      accrueCost(world.now, getIncompleteUploadMib(after));
      if (
        visibleAfterUs === undefined &&
        startedAt !== undefined &&
        after.partsByObjectKey[UPLOAD_OBJECT_KEYS[0]]
      )
        visibleAfterUs = world.now - startedAt;
      return undefined;
    },
    event(event) {
      if (event.kind === 'invoke' && event.f === 'upload' && event.key === UPLOAD_OBJECT_KEYS[0])
        startedAt = event.at;
      return undefined;
    },
    end(world) {
      accrueCost(world.now, 0);
      const state = world.getState('vault');
      return {
        ...(visibleAfterUs !== undefined && { visible_ms: visibleAfterUs / 1000 }),
        billed_mib_s: billedMibSeconds,
        ...(state && { aborted: state.abortedUploadCount }),
      };
    },
  } satisfies MetricsCollector<MultipartStates>;
}

export type MultipartMetrics = RunMetrics<typeof multipartMetrics, typeof createMultipartMetricsCollector>;
