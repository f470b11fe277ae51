import {
  countBillableSqsRequests,
  estimateMonthlyCost,
  type MonthlyResourceUsage,
  toMonthlyInstanceHours,
} from '@quorum/sim/aws/cost';
import { INSTANCE_PRICES } from '@quorum/sim/aws/instance-prices';
import { AWS_PRICES, type AwsPrice } from '@quorum/sim/aws/prices';
import { describe, expect, it } from 'vitest';

const estimateDollars = (...usages: Omit<MonthlyResourceUsage, 'component'>[]) =>
  estimateMonthlyCost(usages.map((usage) => ({ component: 'shop', ...usage }))).dollars;

describe('monthly cost, checked against manual calculations', () => {
  it('bills an SQS message as three requests, or 1.2 when received in batches of ten', () => {
    expect(
      estimateDollars({ price: 'sqs.standard', quantity: countBillableSqsRequests(1_000_000, 1_000_000) }),
    ).toBeCloseTo(1.2);
    expect(
      estimateDollars({ price: 'sqs.standard', quantity: countBillableSqsRequests(1_000_000, 100_000) }),
    ).toBeCloseTo(0.48);
  });

  it('a million Lambda requests of 200 ms with 512 MB are 100,000 GB-seconds', () => {
    const usages = [
      { price: 'lambda.requests', quantity: 1_000_000 },
      { price: 'lambda.x86', quantity: 1_000_000 * 0.2 * 0.5 },
    ] as const;
    expect(estimateDollars(...usages)).toBeCloseTo(0.2 + 1.66667, 5);
  });

  it('bills cross-zone transfer in both directions', () => {
    expect(estimateDollars({ price: 'transfer.zones', quantity: 100 })).toBeCloseTo(2);
  });

  it('bills a database per hour by engine', () => {
    // The expected values are 2 × 730 hours × $0.239 and 2 × 730 hours × $0.225.
    expect(
      estimateDollars({ price: 'rds.mysql.r7g.large', quantity: toMonthlyInstanceHours(2) }),
    ).toBeCloseTo(348.94);
    expect(
      estimateDollars({ price: 'rds.postgresql.r6g.large', quantity: toMonthlyInstanceHours(2) }),
    ).toBeCloseTo(328.5);
  });

  it('applies price tiers to the usage of all components combined', () => {
    const { lines, dollars } = estimateMonthlyCost([
      { component: 'api', price: 'transfer.internet', quantity: 10_000 },
      { component: 'files', price: 'transfer.internet', quantity: 50_000 },
    ]);
    expect(lines.map(({ component, quantity, price }) => [component, quantity, price])).toEqual([
      ['api', 10_000, 0.09],
      ['files', 240, 0.09],
      ['files', 40_960, 0.085],
      ['files', 8800, 0.07],
    ]);
    expect(dollars).toBeCloseTo(900 + 21.6 + 3481.6 + 616);
  });
});

it('gives each line a description, quantity, source and date, and labels the total an estimate', () => {
  const { lines, note } = estimateMonthlyCost([
    { component: 'cdn', price: 'cloudfront.data', quantity: 20_000 },
  ]);
  expect(lines).toMatchObject([
    {
      description: expect.stringContaining('CloudFront'),
      quantity: 10_240,
      unit: 'GB',
      perQuantity: 1,
      accessedOn: '2026-10-20',
    },
    { source: 'AWS price list, AmazonCloudFront', quantity: 9760, price: 0.08, accessedOn: '2025-11-28' },
  ]);
  expect(note).toMatch(/^This estimate .*excludes free tiers, Savings Plans, discounts and taxes/);
});

it('rejects a quantity that is negative or not finite', () => {
  for (const quantity of [Number.NaN, -1, Number.POSITIVE_INFINITY])
    expect(() => estimateDollars({ price: 's3.reads', quantity })).toThrow(
      /shop uses .* of s3\.reads, but a quantity must be/,
    );
});

it('every price has a source and a date, and its tiers get cheaper', () => {
  for (const [id, row] of Object.entries<AwsPrice>({ ...AWS_PRICES, ...INSTANCE_PRICES })) {
    const tiers = [{ from: 0, ...row }, ...(row.volumeTiers ?? [])];
    const isDecreasing = tiers.every((tier, index) => {
      const next = tiers[index + 1];
      return tier.dollars > 0 && (!next || (next.from > tier.from && next.dollars < tier.dollars));
    });
    expect(isDecreasing, id).toBe(true);
    expect(row.url, id).toMatch(/^https:\/\/(pricing\.us-east-1\.amazonaws|aws\.amazon)\.com\//);
    for (const { accessedOn } of tiers)
      expect(accessedOn ?? row.accessedOn, id).toMatch(/^20\d\d(-[01]\d(-[0-3]\d)?)?$/);
  }
});
