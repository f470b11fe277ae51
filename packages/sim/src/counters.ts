/** Metrics that only count messages or events. A scenario declares them, and the simulator does the counting. */
import { sumBy } from 'es-toolkit/math';
import type { MetricCounter, MetricDefinition } from './metrics.ts';
import type { MetricsCollector } from './scenario.ts';

/** Counts the messages of the given types, or all messages if none are given. Lost ones and duplicates count too. */
export const countMessages = (...messageTypes: readonly string[]): MetricCounter => ({ messageTypes });

/** Defines one row of a breakdown of messages by type. A run that sends none of them omits the row. */
export const defineMessageCountMetric = (description: string, ...messageTypes: readonly string[]) =>
  ({
    unit: 'messages',
    description,
    counter: { messageTypes, isOmittedIfZero: true },
  }) satisfies MetricDefinition;

/** Creates a collector for those of the metrics that have a `counter`. */
export function createCounterCollector(
  metrics: readonly (readonly [string, MetricDefinition])[],
): MetricsCollector {
  const counters = metrics.flatMap(([name, { counter }]) =>
    counter ? { name, ...counter, eventCount: 0 } : [],
  );
  const eventCounters = counters.filter(({ matchesEvent }) => matchesEvent);
  return {
    // Messages are counted by the network, so a run without event counters needs no events at all.
    eventKinds: eventCounters.length > 0 ? ['note', 'send', 'state'] : [],
    event(event) {
      for (const counter of eventCounters) if (counter.matchesEvent?.(event)) counter.eventCount++;
      return undefined;
    },
    end({ traffic: { sent } }) {
      const values: Record<string, number> = {};
      for (const { name, messageTypes, eventCount, isOmittedIfZero } of counters) {
        const types = messageTypes?.length === 0 ? [...sent.keys()] : (messageTypes ?? []);
        const count = eventCount + sumBy(types, (type) => sent.get(type) ?? 0);
        if (count > 0 || !isOmittedIfZero) values[name] = count;
      }
      return values;
    },
  };
}
