import { VCPUS } from '@quorum/judge/catalog';
import { memoize } from 'es-toolkit';
import {
  computeBudget,
  REFERENCE_SOLUTIONS,
  sizeDesign,
} from '../../../src/features/exam/rules/design/budget.ts';
import { judgeExamDesign } from '../../../src/features/exam/rules/design/grading.ts';
import { VERIFY_CPU_MS } from '../../../src/features/exam/rules/design/specification.ts';
import {
  DESIGN_VARIANTS,
  type DesignTask,
  type DesignVariant,
} from '../../../src/features/exam/rules/design/variants.ts';

export const createTask = memoize(
  (variant: DesignVariant): DesignTask => ({ ...variant, monthlyBudget: computeBudget(variant) }),
);

/** Returns the reference solution on PostgreSQL. */
export const solveVariant = memoize(
  (variant: DesignVariant): string => sizeDesign(REFERENCE_SOLUTIONS[0]!, variant).text,
);

export const setInstances = (text: string, count: number): string =>
  text.replace(/api: service, \d+/, `api: service, ${count}`);

/** No design that carries a variant's load has fewer instances, because verifying the ballots alone fills these. */
export const countFewestInstances = ({ votesPerSecond }: DesignVariant): number =>
  Math.ceil((votesPerSecond * VERIFY_CPU_MS) / 1000 / VCPUS.service);

const getInstanceCost = memoize((): number => {
  const variant = DESIGN_VARIANTS[0]!;
  const { components } = judgeExamDesign(createTask(variant), setInstances(solveVariant(variant), 1000));
  return components.find(({ name }) => name === 'api')!.monthlyCost / 1000;
});

/** Returns the US dollars per month that a design costs under any load, if it can carry this variant's. */
export const computeCostFloor = (variant: DesignVariant): number =>
  countFewestInstances(variant) * getInstanceCost();

/** Lists the variants with the same limit and at most the same load, starting with the variant itself. */
export const listVariantsAtOrBelow = (variant: DesignVariant): DesignVariant[] =>
  DESIGN_VARIANTS.filter(
    ({ limit, votesPerSecond }) => limit === variant.limit && votesPerSecond <= variant.votesPerSecond,
  ).reverse();
