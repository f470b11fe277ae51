/** Explains and measures how the consumers of queues and logs behave. */

import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { type Design, type DesignComponent, getDesignComponent } from '../model/design.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { listSubscriptions } from '../model/subscriptions.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import type { DesignStaticCheckIssue } from '../text/diagnostic.ts';

const formatNames = (names: readonly string[]): string => joinWithAnd(names.map((name) => `\`${name}\``));

/** Returns warnings about messaging that behaves differently from what its author may expect. */
export const checkMessaging = (design: Design): readonly DesignStaticCheckIssue[] =>
  design.components.flatMap((component) =>
    [describeCompetingConsumers, describeIdleConsumers, describeUnreplayableInput]
      .flatMap((describe) => describe(design, component))
      .map((message) => ({ line: component.line, message, isBlocking: false })),
  );

type Check = (design: Design, component: DesignComponent) => readonly string[];

const describeCompetingConsumers: Check = (design, { name, kind }) =>
  (kind === 'queue' ? listSubscriptions(design, name) : [])
    .map((calls) => [...new Set(calls.map(({ to }) => to))])
    .filter((consumers) => consumers.length > 1)
    .map(
      (consumers) =>
        `${formatNames(consumers)} compete for the messages in \`${name}\`, so each message goes to only one of them. To give each one a copy (fan-out), write \`${name}: kafka\`.`,
    );

const describeIdleConsumers: Check = (design, { name, kind, settings }) =>
  (kind === 'kafka' ? listSubscriptions(design, name) : []).flatMap((calls) => {
    const consumers = calls.map(({ to }) => getDesignComponent(design, to));
    const instances = sumBy(
      consumers.filter((consumer) => componentKinds[consumer.kind].stores === undefined),
      (consumer) => Number(consumer.settings.instances ?? 0),
    );
    const partitions = Number(settings.partitions);
    return instances > partitions
      ? `\`${name}\` has ${formatCountWithNoun(partitions, 'partition')} for the ${instances} instances of ${formatNames(consumers.map((consumer) => consumer.name))}. A partition has one consumer per group, so ${formatCountWithNoun(instances - partitions, 'instance')} will be idle. Add partitions to use them.`
      : [];
  });

const describeUnreplayableInput: Check = (design, { name, kind }) => {
  const sources = design.calls
    .filter(({ to }) => to === name)
    .map(({ from }) => getDesignComponent(design, from))
    .filter((source) => source.kind !== 'kafka' && source.kind !== 'stream');
  return kind === 'processor' && sources.length > 0
    ? [
        `\`${name}\` can replay records from a checkpoint only if it reads them from Kafka or a stream, so its recovery is not simulated for ${formatNames(sources.map((source) => source.name))}.`,
      ]
    : [];
};

/**
 * Returns an upper bound, in milliseconds, on the age of the data that a component receives or passes on: the
 * longest waits and the aggregation windows along the slowest path to it.
 */
export function computeFreshnessMs(run: DesignRunMetrics, name: string): number {
  const delaysMs = new Map<string, number>();
  const getMessages = (component: string) => run.components.find((c) => c.name === component)?.messages;
  const getInputDelayMs = (component: string): number => {
    const known = delaysMs.get(component);
    if (known !== undefined) return known;
    // A component that is reached again through a cycle adds nothing.
    delaysMs.set(component, 0);
    const pathDelaysMs = run.calls
      .filter(({ to }) => to === component)
      .map(({ from }) => {
        const messages = getMessages(from);
        const lag = messages?.consumerLag.find(({ consumers }) => consumers.includes(component));
        return getInputDelayMs(from) + (messages?.windowMs ?? 0) + (lag?.maxMs ?? 0);
      });
    delaysMs.set(component, Math.max(0, ...pathDelaysMs));
    return Math.max(0, ...pathDelaysMs);
  };
  const messages = getMessages(name);
  return getInputDelayMs(name) + (messages?.windowMs ?? 0) + (messages?.maxAgeMs ?? 0);
}
