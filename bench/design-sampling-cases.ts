import type { DesignFault } from '../src/design/model/design.ts';

/** A design that stresses one part of the sampling method, at a load that a full simulation can still run. */
export interface SamplingCase {
  readonly name: string;
  /** The design, with `;` between its statements. */
  readonly text: string;
  readonly faults?: readonly DesignFault[];
}

const SLOS = 'p99 < 200 ms; 99.9% availability';
const THREE_TIERS = 'users -> front -> api -> orders';

const createFault = (effect: DesignFault['effect'], atSeconds: number, seconds: number): DesignFault => ({
  atMs: atSeconds * 1000,
  durationMs: seconds * 1000,
  effect,
});

export const SAMPLING_CASES: readonly SamplingCase[] = [
  {
    name: 'single-slot instances at 80%, random routing',
    text: `users: client, 20,000/s; front: load balancer, random; api: service, 250 instances, concurrency 1, 10 ms; users -> front -> api; ${SLOS}`,
  },
  {
    name: 'single-slot instances at 80%, round robin',
    text: `users: client, 20,000/s; api: service, 250 instances, concurrency 1, 10 ms; users -> api; p99 < 300 ms`,
  },
  {
    name: 'thread pools at 90%, two choices',
    text: `users: client, 20,000/s; front: load balancer; api: service, 55 instances, concurrency 8, 20 ms; users -> front -> api; ${SLOS}`,
  },
  {
    name: 'overloaded service',
    text: `users: client, 20,000/s; api: service, 10 instances, 20 ms; users -> api; ${SLOS}`,
  },
  {
    name: 'saturated cores',
    text: `users: client, 20,000/s; api: service, 20 instances, 4 vCPU, 5 ms of CPU, 10 ms; orders: database, 400 connections; users -> api -> orders; ${SLOS}`,
  },
  {
    name: 'busy cores',
    text: `users: client, 20,000/s; api: service, 32 instances, 4 vCPU, 5 ms of CPU, 10 ms; orders: database, 400 connections; users -> api -> orders; ${SLOS}`,
  },
  {
    name: 'saturated database behind thread pools',
    text: `users: client, 20,000/s; front: load balancer; api: service, 20 instances, 2 ms; orders: database, 60 connections; ${THREE_TIERS}; ${SLOS}`,
  },
  {
    name: 'saturated database that refuses requests',
    text: `users: client, 20,000/s; front: load balancer; api: service, 100 instances, 2 ms; orders: database, 60 connections; ${THREE_TIERS}; ${SLOS}`,
  },
  {
    name: 'hot row',
    text: `users: client, 20,000/s; orders: database, 16 shards, 50% writes, hot key 3%; users -> orders; ${SLOS}`,
  },
  {
    name: 'hot shard',
    text: `users: client, 20,000/s; api: service, 60 instances, 2 ms; orders: database, 16 shards, 20 connections, 30% of traffic on one shard; users -> api -> orders; ${SLOS}`,
  },
  {
    name: 'hot key in Cassandra',
    text: `users: client, 20,000/s; events: cassandra, 12 nodes, 2 vCPU, hot key 50%; users -> events; ${SLOS}`,
  },
  {
    name: 'hot DynamoDB partition with retries',
    text: `users: client, 20,000/s; api: service, 60 instances, 2 ms; items: DynamoDB, 30,000 read units, 10,000 write units, keys hot:0.4; users -> api; api -> items: 2 retries; ${SLOS}`,
  },
  {
    name: 'search cluster',
    text: `users: client, 12,000/s; index: search, 30 nodes, 3 shards; users -> index; ${SLOS}`,
  },
  {
    name: 'retry storm after a slowdown',
    text: `users: client, 20,000/s; api: service, 200 instances, 2 ms; orders: database, 140 connections, queue of 10,000; users -> api; api -> orders: timeout 100 ms, 3 retries; ${SLOS}`,
    faults: [createFault({ kind: 'slow', component: 'orders', factor: 10 }, 6, 3)],
  },
  {
    name: 'retries within a budget after a slowdown',
    text: `users: client, 20,000/s; api: service, 200 instances, 2 ms; orders: database, 200 connections; users -> api; api -> orders: timeout 100 ms, 3 retries, retry budget 10%; ${SLOS}`,
    faults: [createFault({ kind: 'slow', component: 'orders', factor: 10 }, 6, 3)],
  },
  {
    name: 'loss of one instance',
    text: `users: client, 20,000/s; front: load balancer, health checks 5 s; api: service, 16 instances; orders: database, 200 connections; ${THREE_TIERS}; ${SLOS}`,
    faults: [createFault({ kind: 'kill', component: 'api', instances: 1 }, 5, Number.POSITIVE_INFINITY)],
  },
  {
    name: 'loss of a zone',
    text: `users: client, 20,000/s; front: load balancer, round robin, health checks 2 s; api: service, 9 instances; users -> front -> api; ${SLOS}`,
    faults: [createFault({ kind: 'lose-zone', zone: 'a' }, 5, Number.POSITIVE_INFINITY)],
  },
  {
    name: 'cold cache',
    text: `users: client, 20,000/s; api: service, 100 instances, 2 ms; popular: cache; links: database, 25 connections; users -> api -> popular; api -> links: on a miss; ${SLOS}`,
    faults: [createFault({ kind: 'cold-cache', component: 'popular' }, 6, 1)],
  },
  {
    name: 'priorities under overload',
    text: 'buyers: client, 4,000/s, high priority; browsers: client, 16,000/s, low priority; api: service, 10 instances, 20 ms; buyers -> api; browsers -> api; 99.9% availability for buyers; 99.9% availability for browsers',
  },
  {
    name: 'Kafka consumers that fall behind',
    text: 'users: client, 20,000/s; events: kafka, 30 partitions; billing: service, 10 instances, 2 ms; users -> events -> billing; consumer lag < 2 s',
  },
  {
    name: 'Kafka consumers that batch',
    text: 'users: client, 20,000/s; events: kafka, 30 partitions, batch size 100; billing: service, 10 instances, 20 ms; orders: database, 20 connections; users -> events -> billing -> orders; consumer lag < 2 s',
  },
  {
    name: 'queue workers that fall behind',
    text: 'users: client, 20,000/s; jobs: queue; workers: service, 10 instances, 20 ms; users -> jobs -> workers; message age < 2 s',
  },
  {
    name: 'Lambda at its concurrency limit',
    text: `users: client, 20,000/s; resize: lambda, 80 ms; users -> resize; ${SLOS}`,
  },
  {
    name: 'rate limiter',
    text: `users: client, 20,000/s; guard: rate limiter, limit 15,000/s; api: service, 20 instances; users -> guard -> api; ${SLOS}`,
  },
];
