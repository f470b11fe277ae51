import type { CorrectnessProperty, TraceEventOfKind } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import { createClientCallMonitor } from '../../../src/grader/script.ts';
import { KeyValuePutHistory } from '../../../src/grader/write-history.ts';
import { getItemReadUnits, matchEvent } from './table.ts';

/** How long a product page may keep showing a price that was replaced. */
const MAX_STALENESS_US = 2_000_000;
const MAX_ATTEMPTS = 20;

/** The history records a basket's keys as one space-separated string. */
const getKeys = ({ key }: TraceEventOfKind<'invoke'>) => key.split(' ');

export const pricesAreFreshProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description:
    'A checkout gets the latest price, and a product page gets a price that is at most 2 s out of date.',
  monitor() {
    const writes = new KeyValuePutHistory();
    return createClientCallMonitor({
      onInvoke: (call) => writes.recordInvocation(call),
      onComplete(call) {
        writes.recordCompletion(call);
        const { f, answer, at } = call;
        if (f === 'put' || answer === undefined) return undefined;
        const keys = getKeys(call);
        const prices = f === 'basket' ? answer : [answer];
        if (!Array.isArray(prices) || prices.length !== keys.length)
          return `A basket got the wrong number of prices: expected an array of ${keys.length}, but got ${formatSubmissionValue(answer)}`;
        const subject = f === 'browse' ? 'A product page' : `A ${f}`;
        for (const [i, key] of keys.entries()) {
          if (writes.isNeverWritten(key, prices[i]))
            return `${subject} got a price that ${key} never had: the response was ${formatSubmissionValue(prices[i])}`;
          const newerWrite = writes.findOverwrite(
            key,
            prices[i],
            f === 'browse' ? at - MAX_STALENESS_US : at,
          );
          const priceText = prices[i] === null ? 'no price' : `the stale price ${prices[i]}`;
          if (newerWrite)
            return [
              `${subject} got ${priceText} for ${key}: the table had acknowledged the new price (${newerWrite.value}) ${formatUsAsMs(at - newerWrite.endUs)} before the request`,
              newerWrite,
            ];
        }
        return undefined;
      },
    });
  },
};

export const allRequestsAnsweredProperty: CorrectnessProperty<unknown> = {
  kind: 'eventually',
  description: 'Every request gets a response within 5 s.',
  monitor: () =>
    createClientCallMonitor({
      onComplete: ({ process, f, key, answer, at }) =>
        answer === undefined
          ? `${process} timed out after 5 s: its ${f} request for ${key} at ${formatUsAsMs(at)} got no response`
          : undefined,
    }),
};

export const boundedReadAttemptsProperty: CorrectnessProperty<unknown> = {
  kind: 'always',
  description: `Each request makes at most ${MAX_ATTEMPTS} attempts per item.`,
  monitor() {
    const requestsByKey = new Map<string, { request: TraceEventOfKind<'invoke'>; attempts: number }>();
    let blamedOps: number[] | undefined;
    return {
      eventKinds: ['invoke', 'note'],
      event(event) {
        if (event.kind === 'invoke')
          for (const key of getKeys(event)) requestsByKey.set(key, { request: event, attempts: 0 });
        for (const key of matchEvent(event, 'read')?.keys ?? []) {
          const item = requestsByKey.get(key);
          if (!item || ++item.attempts <= MAX_ATTEMPTS) continue;
          blamedOps = [item.request.op];
          return `One request read ${key} ${item.attempts} times in ${formatUsAsMs(event.at - item.request.at)}: use exponential backoff between attempts`;
        }
        return undefined;
      },
      getCounterexample: () => blamedOps,
    };
  },
};

export const noWastedReadUnitsProperty: CorrectnessProperty<unknown> = {
  kind: 'eventually',
  description:
    'Reads use at most 10% more capacity than necessary, which is half a unit per product page and one unit per item at checkout.',
  monitor() {
    let neededUnits = 0;
    let spentUnits = 0;
    return {
      eventKinds: ['invoke', 'note'],
      event(event) {
        spentUnits += matchEvent(event, 'read')?.units ?? 0;
        if (event.kind !== 'invoke' || event.f === 'put') return undefined;
        neededUnits += getKeys(event).length * getItemReadUnits(event.f !== 'browse');
        return undefined;
      },
      end: () =>
        spentUnits > neededUnits * 1.1
          ? `Reads used ${spentUnits} capacity units instead of ${neededUnits}: strongly consistent reads cost twice as much, and repeated reads are charged again`
          : undefined,
    };
  },
};
