import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { getCompletedOperations, REJECTION_STYLE, REQUEST_STYLE, RESPONSE_STYLE } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';

/** This file has the timeline styles and helpers that the DynamoDB replication scenarios share. */

export const dynamoDbApiMessageStyles = {
  Request: REQUEST_STYLE,
  Answer: RESPONSE_STYLE,
  Refusal: REJECTION_STYLE,
} as const satisfies ScenarioDisplayConfig<never>['messages'];

/** Crops the idle end of the run from the timeline. Properties are still checked over the whole run. */
export function getTimeWindowWithoutIdleEnd(run: SimulationRun) {
  let lastEventAt = 0;
  for (const event of run.events) if (event.kind !== 'sample') lastEventAt = event.at;
  const marginUs = 0.04 * run.durationUs;
  return { from: 0, to: Math.min(run.durationUs, Math.ceil(lastEventAt + marginUs)) };
}

/**
 * Finds the stalest read and returns the period from the acknowledged write that it missed to the start of
 * the read, which is how `staleness_ms` is measured.
 */
export function findStalestReadSpan(run: SimulationRun, f: 'get' | 'read') {
  const succeeded = getCompletedOperations(run).filter(({ end }) => end.outcome === 'ok');
  const puts = succeeded.filter(({ call }) => call.f === 'put');
  const stale = succeeded.flatMap((read) => {
    if (read.call.f !== f) return [];
    const sourcePut = puts.find(({ call }) => call.value === read.end.value);
    const put = puts.find(
      ({ call, end }) =>
        call.key === read.call.key && end.at < read.call.at && (!sourcePut || call.at > sourcePut.end.at),
    );
    return put && (sourcePut || read.end.value === null) ? [{ read, put }] : [];
  });
  const [worst] = stale.sort((a, b) => b.read.call.at - b.put.end.at - (a.read.call.at - a.put.end.at));
  if (!worst) return undefined;
  const { put, read } = worst;
  return {
    from: put.end.at,
    to: read.call.at,
    label: `${read.call.process} still reads ${read.end.value ?? 'nil'} after ${formatUsAsMs(read.call.at - put.end.at)}`,
  };
}
