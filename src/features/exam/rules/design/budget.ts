/**
 * Derives a variant's budget by having the judge size and price reference solutions, so that it follows the judge's
 * catalog. Candidates never see the solutions.
 */
import { judgeDesign } from '@quorum/judge';
import { COMPONENT_SIZES } from '@quorum/judge/catalog';
import type { Verdict } from '@quorum/judge/verdict';
import { requireDefined } from '@quorum/util';
import { createExamSpecification } from './specification.ts';
import type { DesignVariant } from './variants.ts';

/** A solution is sized so that nothing is busier than this at the peak. */
const MAX_UTILIZATION = 2 / 3;
/** The budget is this multiple of what the more expensive solution costs, so that other sound designs fit too. */
const BUDGET_MARGIN = 1.25;
const MAX_PIECES = 256;

/** `pieces` is the number of ways in which an act's counter is split. */
type Sizes = Readonly<Record<'pieces' | 'vcpus' | 'instances', number>>;

/** Writes a design that enforces a limit, with the given sizes. */
export type DesignTemplate = (limit: DesignVariant['limit'], sizes: Sizes) => string;

const writeSolution = (
  store: string,
  { who, per }: DesignVariant['limit'],
  { instances, pieces }: Sizes,
): string => `api: service, ${instances} instances
db: ${store}
table votes in db, key (${who}, ${per})
table totals in db, key (act), split ${pieces} ways
cache shown of totals in local, ttl 5 s${store === 'dynamodb' ? ', consistent' : ''}

on vote:
  call verify else return forged
  insert into votes (:${who}, :${per}, :ballot, counted = 0)
    on conflict do update set ballot = :ballot where ballot = :ballot
    else return duplicate
  transaction:
    update votes set counted = 1 where ${who} = :${who} and ${per} = :${per} and counted = 0 else return ok
    insert into totals (:act, n = 1) on conflict do update set n = n + 1
  return ok

on total:
  select n from shown where act = :act else return 0
  return :n
`;

export const REFERENCE_SOLUTIONS: readonly DesignTemplate[] = [
  (limit, sizes) => writeSolution(`postgres, ${sizes.vcpus} vCPUs, standby`, limit, sizes),
  (limit, sizes) => writeSolution('dynamodb', limit, sizes),
];

/** Finds the smallest whole number in a range that fits, by doubling and then bisecting. It is `max` if none does. */
function findSmallest(min: number, max: number, fits: (size: number) => boolean): number {
  let [tooSmall, enough] = [min - 1, min];
  while (enough < max && !fits(enough)) [tooSmall, enough] = [enough, Math.min(max, 2 * enough)];
  while (enough - tooSmall > 1) {
    const middle = Math.floor((tooSmall + enough) / 2);
    if (fits(middle)) enough = middle;
    else tooSmall = middle;
  }
  return enough;
}

/**
 * Gives a design the smallest sizes that carry a variant's load comfortably.
 *
 * @returns The design, and its cost in US dollars per month.
 * @throws Error if no sizes do.
 */
export function sizeDesign(
  template: DesignTemplate,
  variant: DesignVariant,
): { readonly text: string; readonly monthlyCost: number } {
  // With no scenarios and no money, the judge goes straight to the Capacity test and stops there.
  const specification = { ...createExamSpecification({ ...variant, monthlyBudget: 0 }), scenarios: [] };
  const judge = (sizes: Sizes) => judgeDesign(specification, template(variant.limit, sizes));
  const fits = ({ components }: Verdict) =>
    components.every(({ utilization }) => (utilization ?? 0) <= MAX_UTILIZATION);
  const vcpuRange = requireDefined(COMPONENT_SIZES.postgres.vcpus, 'the sizes of PostgreSQL');
  const instanceRange = requireDefined(COMPONENT_SIZES.service.instances, 'the sizes of a service');
  let sizes: Sizes = { pieces: 1, vcpus: vcpuRange.max, instances: instanceRange.max };
  for (const [name, { min, max }] of [
    ['pieces', { min: 1, max: MAX_PIECES }],
    ['vcpus', vcpuRange],
    ['instances', instanceRange],
  ] as const) {
    sizes = { ...sizes, [name]: findSmallest(min, max, (size) => fits(judge({ ...sizes, [name]: size }))) };
  }
  const verdict = judge(sizes);
  const { monthlyCost, headline } = verdict;
  if (monthlyCost === null || !fits(verdict))
    throw new Error(
      `A solution to the design exam cannot be sized for ${JSON.stringify(variant)}: ${headline}`,
    );
  return { text: template(variant.limit, sizes), monthlyCost };
}

/** Returns US dollars per month, to three significant digits. It judges some dozens of designs, so call it in a worker. */
export function computeBudget(variant: DesignVariant): number {
  const costs = REFERENCE_SOLUTIONS.map((template) => sizeDesign(template, variant).monthlyCost);
  return Number((BUDGET_MARGIN * Math.max(...costs)).toPrecision(3));
}
