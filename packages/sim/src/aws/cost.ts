import { formatDollars } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { INSTANCE_PRICES } from './instance-prices.ts';
import { AWS_PRICES, type AwsPrice } from './prices.ts';

const ALL_PRICES = { ...AWS_PRICES, ...INSTANCE_PRICES };

/** Identifies a price, such as `sqs.standard` or `ec2.m7g.large`. */
export type AwsPriceId = keyof typeof ALL_PRICES;

/** One component's monthly usage, in the unit of the price, such as requests, hours or GB-months. */
export interface MonthlyResourceUsage {
  readonly component: string;
  readonly price: AwsPriceId;
  readonly quantity: number;
}

/** One line of an estimate. It bills `quantity` of `unit` at `price` dollars for every `perQuantity` units. */
export interface CostLine
  extends Pick<AwsPrice, 'description' | 'unit' | 'perQuantity' | 'source' | 'url' | 'accessedOn'> {
  readonly component: string;
  readonly quantity: number;
  readonly price: number;
  readonly dollars: number;
}

/**
 * An estimated monthly cost in US dollars. Always show `note` with it, because it says what the estimate
 * leaves out.
 */
export interface MonthlyCostEstimate {
  readonly lines: readonly CostLine[];
  readonly dollars: number;
  readonly note: string;
}

export const HOURS_PER_MONTH = 730;

/** We assume that a response of unstated size is a small JSON document with its headers. */
export const DEFAULT_RESPONSE_KB = 4;

const COST_ESTIMATE_DISCLAIMER = `This estimate uses list prices in US East (N. Virginia) and a 730-hour month. It excludes free tiers, Savings Plans, discounts and taxes. Data transfer covers responses to clients (${DEFAULT_RESPONSE_KB} KB each unless the design implies a size) and calls that the design places across zones or Regions, but not replication, NAT gateways or requests to third parties.`;

/** SQS counts each send, and a receive and a delete for each batch that a consumer takes. */
export const countBillableSqsRequests = (sends: number, receives: number): number => sends + 2 * receives;

/** Returns the instance-hours of that many instances running all month. */
export const toMonthlyInstanceHours = (instances: number): number => instances * HOURS_PER_MONTH;

/**
 * Estimates the monthly cost. With tiered pricing, the usage of all components accumulates in the order
 * given, and each tier gets its own line.
 *
 * @throws RangeError if a quantity is negative or not finite.
 */
export function estimateMonthlyCost(usages: readonly MonthlyResourceUsage[]): MonthlyCostEstimate {
  const usedSoFar = new Map<AwsPriceId, number>();
  const lines = usages.flatMap((usage) => {
    if (!(usage.quantity >= 0 && usage.quantity < Infinity))
      throw new RangeError(
        `${usage.component} uses ${usage.quantity} of ${usage.price}, but a quantity must be finite and at least 0`,
      );
    const from = usedSoFar.get(usage.price) ?? 0;
    usedSoFar.set(usage.price, from + usage.quantity);
    return buildCostLines(usage, from);
  });
  return {
    lines,
    dollars: sumBy(lines, (line) => line.dollars),
    note: COST_ESTIMATE_DISCLAIMER,
  };
}

/**
 * Splits usage into price tiers. `from` is how much earlier components have already used at the same price.
 */
function buildCostLines(usage: MonthlyResourceUsage, from: number): CostLine[] {
  const { dollars, volumeTiers = [], accessedOn, ...row }: AwsPrice = ALL_PRICES[usage.price];
  const tiers = [{ from: 0, dollars, accessedOn }, ...volumeTiers];
  return tiers.flatMap((tier, index) => {
    const end = Math.min(from + usage.quantity, tiers[index + 1]?.from ?? Infinity);
    const quantity = end - Math.max(from, tier.from);
    if (quantity <= 0) return [];
    return {
      ...row,
      component: usage.component,
      quantity,
      price: tier.dollars,
      dollars: (quantity / row.perQuantity) * tier.dollars,
      accessedOn: tier.accessedOn ?? accessedOn,
    };
  });
}

const formatQuantity = (n: number): string => n.toLocaleString('en-US', { maximumSignificantDigits: 6 });

const formatUnitPrice = (dollars: number): string =>
  dollars.toLocaleString('en-US', { minimumFractionDigits: 2, maximumFractionDigits: 10 });

/** Formats a line such as `shop (EC2 m7g.large): 4,380 hours × $0.0816 = $357`. */
export const formatCostLine = (line: CostLine): string =>
  `${line.component} (${line.description}): ${formatQuantity(line.quantity)} ${line.unit} × $${formatUnitPrice(line.price)}${line.perQuantity === 1 ? '' : ` per ${formatQuantity(line.perQuantity)}`} = ${formatDollars(line.dollars)}`;
