import { choiceParam, intParam, latencyParam, numberParam, US_PER_MS } from '@quorum/sim';

/**
 * The parameters that both variants share. Kafka's timeouts last tens of seconds, so they are shortened here
 * until they fit in one diagram with the messages.
 */
export const sharedParams = {
  focus: choiceParam({
    description:
      'what to simulate: one partition on three brokers (replication), or a consumer group reading a topic (consumers)',
    choices: ['replication', 'consumers'],
    default: 'replication',
  }),
  records: intParam({
    description: 'number of records to produce',
    unit: 'records',
    default: 6,
    min: 1,
    max: 200,
  }),
  interval: numberParam({ description: 'time between records', unit: 'ms', default: 100, min: 1, max: 5000 }),
  sessionTimeout: numberParam({
    description:
      'time without a heartbeat after which a broker or a consumer is considered dead (broker.session.timeout.ms and session.timeout.ms)',
    unit: 'ms',
    default: 240,
    min: 60,
    max: 60_000,
  }),
  latency: latencyParam('uniform:8:12'),
  duration: numberParam({
    description: 'duration of the run',
    unit: 'ms',
    default: 1100,
    min: 100,
    max: 20_000,
  }),
};

export const rejectSlowDisk = (
  _params: unknown,
  { fault }: { readonly fault: string },
): string | undefined =>
  fault === 'slow-disk'
    ? 'Kafka writes to the page cache, so this simulation has no disk latency. Use pause or delay to slow a node down.'
    : undefined;

/** Kafka's documentation recommends a heartbeat interval of at most a third of the session timeout. */
export const getHeartbeatIntervalUs = (params: { readonly sessionTimeout: number }): number =>
  (params.sessionTimeout * US_PER_MS) / 3;
