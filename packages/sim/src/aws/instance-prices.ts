import { type AwsPrice, citePriceList, definePrice, HOURLY_PRICE_UNIT, type PriceSource } from './prices.ts';

/** Defines the hourly on-demand Linux price of each instance size. */
const defineHourlyPrices = <const S extends Readonly<Record<string, number>>, const K extends string>(
  key: K,
  name: string,
  source: PriceSource,
  sizes: S,
) =>
  Object.fromEntries(
    Object.entries(sizes).map(([size, dollars]) => [
      `${key}.${size}`,
      definePrice(`${name}, ${size}`, dollars, HOURLY_PRICE_UNIT, source),
    ]),
  ) as { readonly [Size in keyof S & string as `${K}.${Size}`]: AwsPrice };

/** Within an instance family, the price is proportional to the vCPU count, and a `large` has two vCPUs. */
const definePricePerVcpu = (name: string, largeDollars: number, source: PriceSource) =>
  definePrice(name, largeDollars / 2, [1, 'vCPU-hours'], source);

const EC2 = citePriceList('AmazonEC2', '2026-07-20');
const NEWER = citePriceList('AmazonEC2', '2026-11-12');
const RDS = citePriceList('AmazonRDS', '2026-11-13');
const POSTGRES = citePriceList('AmazonRDS', '2026-07-28');
const CACHE = citePriceList('AmazonElastiCache', '2026-10-02');

/**
 * Hourly instance prices in US East (N. Virginia). A database's price depends on its engine and covers one
 * Availability Zone. A standby in a second zone doubles the cost, including storage.
 */
export const INSTANCE_PRICES = {
  ...defineHourlyPrices('ec2', 'EC2', NEWER, { 't4g.medium': 0.0336, 'm7g.large': 0.0816 }),
  ...defineHourlyPrices('ec2', 'EC2', EC2, {
    't3.medium': 0.0416,
    'm7g.xlarge': 0.1632,
    'm7g.2xlarge': 0.3264,
    'm7i.large': 0.1008,
    'm7i.xlarge': 0.2016,
    'c7g.large': 0.0725,
    'c7g.xlarge': 0.145,
    'r7g.large': 0.1071,
    'r7g.xlarge': 0.2142,
  }),
  ...defineHourlyPrices('rds.mysql', 'RDS MySQL', RDS, {
    'm7g.large': 0.168,
    'm7g.xlarge': 0.337,
    'r7g.large': 0.239,
    'r7g.xlarge': 0.478,
  }),
  ...defineHourlyPrices('rds.mysql', 'RDS MySQL', citePriceList('AmazonRDS', '2026'), {
    't4g.medium': 0.065,
  }),
  ...defineHourlyPrices('rds.postgresql', 'RDS PostgreSQL', POSTGRES, {
    'm6g.large': 0.159,
    'm6g.xlarge': 0.318,
    'r6g.large': 0.225,
    'r6g.xlarge': 0.45,
    'r7g.xlarge': 0.478,
    'r7g.2xlarge': 0.956,
  }),
  ...defineHourlyPrices('aurora.postgresql', 'Aurora PostgreSQL', POSTGRES, {
    'r6g.large': 0.26,
    'r6g.xlarge': 0.519,
    'r7g.xlarge': 0.553,
  }),
  'ec2.m7g.vcpu': definePricePerVcpu('EC2, m7g', 0.0816, NEWER),
  'rds.postgresql.m6g.vcpu': definePricePerVcpu('RDS PostgreSQL, m6g', 0.159, POSTGRES),
  'opensearch.m6g.vcpu': definePricePerVcpu(
    'OpenSearch Service, m6g',
    0.128,
    citePriceList('AmazonES', '2026'),
  ),
  ...defineHourlyPrices('cache.redis', 'ElastiCache Redis OSS', CACHE, {
    't4g.small': 0.032,
    'm7g.large': 0.158,
    'r7g.large': 0.219,
  }),
  ...defineHourlyPrices('cache.valkey', 'ElastiCache Valkey', CACHE, {
    't4g.small': 0.0256,
    'm7g.large': 0.1264,
    'r7g.large': 0.1752,
  }),
};
