import { booleanParam, distributionParam, intParam, latencyParam, type ParamValues } from '@quorum/sim';

const defineDuration = (what: string, defaultMs: number, min: number) =>
  intParam({ description: what, unit: 'ms', default: defaultMs, min, max: 300_000 });

/** AWS published the order of events but none of these numbers. They are chosen to fit on one timeline. */
export const dnsRaceParams = {
  enactors: intParam({
    description: 'number of DNS Enactors, which apply plans independently',
    default: 3,
    min: 1,
    max: 5,
  }),
  planEvery: defineDuration('interval between new DNS plans', 3000, 500),
  rest: distributionParam({
    description: 'how long an Enactor waits before fetching the next plan',
    default: 'uniform:3000:8000',
  }),
  work: distributionParam({
    description: 'time an Enactor spends on other endpoints, both before and after this one',
    default: 'uniform:1500:2500',
  }),
  delay: defineDuration('one-time delay between e1’s check and its write', 16_000, 0),
  keep: intParam({ description: 'number of older plans that cleanup keeps', default: 2, min: 0, max: 100 }),
  conditional: booleanParam({
    description: 'use a conditional write that rejects plans older than the active one',
    default: false,
  }),
  spareActive: booleanParam({ description: 'cleanup never deletes the active plan', default: false }),
  ttl: defineDuration('how long clients cache a DNS response, including an empty one', 5000, 500),
  operator: defineDuration('time for operators to repair an empty record', 15_000, 1000),
  latency: latencyParam('uniform:80:160'),
  duration: defineDuration('length of the run', 50_000, 1000),
};

export type DnsRaceParams = ParamValues<typeof dnsRaceParams>;
