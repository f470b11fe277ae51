/**
 * Finds each number that a design compares with a quantity that can grow past it, such as `tries > 5`, and scales it
 * down so that a scenario passes it too. The second attempt then stands for the sixth.
 *
 * All the numbers that go with one quantity move by the same amount, so `n <= 99` and `n >= 100` still fit together.
 * The rules are not scaled, so a number stays as it is if it is one of the problem's `limits`, or if it may only cut a page.
 */

import { cloneDeepWith, maxBy, partition, sumBy, uniq } from 'es-toolkit';
import { RETRY_DELAY_SECONDS } from '../../interpreter/frame.ts';
import { GENERATED, type Lineage } from '../../notation/lineage.ts';
import { getTable, listStatements } from '../../notation/names.ts';
import {
  findFixedDelay,
  flattenStatements,
  isTableStatement,
  listAssignments,
  listComparisons,
  listFlowConditions,
  listNonlinearParts,
  listReferences,
  listTerms,
  receivesFrom,
} from '../../notation/queries.ts';
import type { Condition } from '../../notation/syntax.ts';
import {
  type ComparisonOperator,
  type Expression,
  type Flow,
  type FlowDesign,
  MIRRORED_OPERATORS,
} from '../../notation/syntax.ts';
import { type Scenario, type Specification, START_TIME } from '../../problem/specification.ts';
import type { SimulationOptions } from '../../simulation/index.ts';
import { countMostRows } from './limits.ts';

/** We assume that requests fail for this long when a server is lost. */
const FAILOVER_SECONDS = 60;

/** An expression in its place. Its columns belong to `table`. A table's first rows have no flow. */
interface Term {
  readonly expression: Expression;
  readonly flow?: Flow;
  readonly table: string;
  readonly line: number;
}

/** A value that a statement or a table's first rows give to a column. */
type Write = Term & { readonly column: string };

/** A number in the text, with the quantity that it is compared with, assigned to, or added to. */
interface NumberUse {
  readonly literal: Expression;
  /** It differs from the literal if other numbers are added to that, as in `n + 1 > 5`, where it is 4. */
  readonly value: number;
  /** A budget is where a counter that runs down starts, and a distance is added or subtracted. */
  readonly role: 'threshold' | 'equality' | 'budget' | 'value' | 'distance';
  /** The largest whole number on the near side: 5 for `n > 5`, and 4 for `n >= 5`. */
  readonly lastBefore: number;
  readonly quantity: Quantity;
  readonly line: number;
}

interface Quantity {
  /** The columns, counted tables and fields from which it comes. */
  readonly sources: readonly string[];
  /** The largest value that the problem allows, as far as that is known. */
  readonly most: number;
  /** It counts rows or events, as opposed to holding a field or a sum. */
  readonly isCount: boolean;
  /** The flows that add to it or subtract from it. */
  readonly countingFlows: readonly Flow[];
}

/** The numbers that go with one quantity. */
export interface Threshold {
  /** The first of them that the quantity meets. */
  readonly value: number;
  readonly line: number;
  readonly literals: readonly Expression[];
  /** With this much taken off each, only the values up to 1 are on the near side. */
  readonly excess: number;
  /** One more may come off, which leaves only 0 on the near side. */
  readonly canGoLower: boolean;
  readonly isCount: boolean;
  /** The problem's scenarios, with only the rules that are still promised when the quantity is that large. */
  readonly scenarios: readonly Scenario[];
  /** The same for simulation. */
  readonly simulation: Pick<SimulationOptions, 'strengths' | 'maxFaults'>;
}

const isArithmetic = (expression: Expression) => 'left' in expression;

const isTime = (term: Expression): boolean =>
  term.kind === 'now' ||
  (term.kind === 'literal' && (term.isDuration === true || Number(term.value) > START_TIME / 2));

/** Moving a number by an amount keeps its meaning only where the quantity is a plain sum. A default for null is harmless. */
const isSum = (expression: Expression): boolean =>
  listNonlinearParts(expression).every(({ kind }) => kind === 'coalesce');

/** Lists the parts of a sum, each with 1 if it is added and -1 if it is subtracted. */
const listAddends = (part: Expression, sign: number): { part: Expression; sign: number }[] =>
  part.kind === '+' || part.kind === '-'
    ? [...listAddends(part.left, sign), ...listAddends(part.right, part.kind === '-' ? -sign : sign)]
    : [{ part, sign }];

const getNumber = (part: Expression): number =>
  part.kind === 'literal' && typeof part.value === 'number' ? part.value : 0;

/** Lists the values that a `min`, a `max` or a `CASE` chooses between, or else the value itself. */
const listAlternatives = (value: Expression): Expression[] =>
  value.kind === 'min' || value.kind === 'max' || value.kind === 'case'
    ? [value.left, value.right].flatMap(listAlternatives)
    : [value];

const listWrites = ({ tables, flows }: FlowDesign): Write[] => [
  ...tables.flatMap(({ name, initialRows, line }) =>
    (initialRows?.values ?? []).map(({ column, value }) => ({
      expression: value,
      table: name,
      column,
      line,
    })),
  ),
  ...flows.flatMap((flow) =>
    flattenStatements(flow.statements)
      .filter(isTableStatement)
      .flatMap((statement) =>
        listAssignments(statement).flatMap(({ column, value }) => {
          const { table, line } = statement;
          return listAlternatives(value).map((expression) => ({ expression, flow, table, column, line }));
        }),
      ),
  ),
];

const isIncrement = ({ expression, column }: Write): boolean =>
  isArithmetic(expression) && listReferences('column', [expression]).includes(column);

/** Returns the same scenarios with the rules that must survive a fault weakened, so that the search injects none. */
export const withoutFaults = (scenarios: readonly Scenario[]): Scenario[] =>
  scenarios.map((scenario) => ({
    ...scenario,
    rules: scenario.rules.map((rule) =>
      rule.holds === 'always' ? { ...rule, holds: 'without faults' } : rule,
    ),
  }));

class ThresholdFinder {
  readonly #specification: Specification;
  readonly #design: FlowDesign;
  readonly #lineage: Lineage;
  readonly #writes: readonly Write[];

  constructor(specification: Specification, design: FlowDesign, lineage: Lineage) {
    this.#specification = specification;
    this.#design = design;
    this.#lineage = lineage;
    this.#writes = listWrites(design);
  }

  /** Returns the most that a counter in this table can count, which is known if its whole key has a `has`. */
  #countMostPerRow(table: string): number {
    const { fields, traffic } = this.#specification;
    const counts = getTable(this.#design, table).key.map((column) =>
      this.#lineage
        .listColumnOrigins(table, column)
        .flatMap((origin) => [fields[origin]?.has, ...traffic.map(({ has }) => has?.[origin])])
        .flatMap((has) => Object.values(has ?? {})),
    );
    return counts.every(({ length }) => length > 0) ? Math.max(...counts.flat()) : Infinity;
  }

  #traceQuantity({ expression, flow, table }: Term): Quantity {
    const { fields } = this.#specification;
    const { origins, columns, counts } = this.#lineage.traceSources(expression, flow, table);
    const givenFields = origins.filter((origin) => origin in fields);
    const writes = this.#writes.filter((write) =>
      columns.some(({ table, column }) => table === write.table && column === write.column),
    );
    const steps = writes.filter((write) => isArithmetic(write.expression));
    const limits = [
      // A field that has this many different whole values has one that is at least as large.
      ...givenFields.map((field) =>
        Math.max(fields[field]?.distinct ?? 0, Number(fields[field]?.value) || 0),
      ),
      ...counts.map((query) => countMostRows(this.#specification, this.#design, this.#lineage, query)),
      ...steps.map((step) => {
        const isByLiteral = listReferences('name', [step.expression]).length === 0;
        if (!isIncrement(step) || !isByLiteral) return Infinity;
        // A counter that starts at a field, such as the free doors, stays within that field.
        return givenFields.length > 0 ? 0 : this.#countMostPerRow(step.table);
      }),
    ];
    const formulas = [expression, ...writes.map((write) => write.expression)];
    const canScale = !listTerms(formulas).some(isTime) && formulas.every(isSum);
    return {
      sources: [
        ...givenFields,
        ...columns.map(({ table, column }) => `${table}.${column}`),
        ...counts.map(({ table }) => `${table}.*`),
      ],
      // The difference of two large values can be small.
      most: !canScale || expression.kind === '-' ? 0 : Math.max(0, ...limits),
      isCount: givenFields.length === 0 && origins.includes(GENERATED),
      countingFlows: uniq(steps.flatMap(({ flow }) => flow ?? [])),
    };
  }

  /** Describes a literal, unless it is no number, or so small that every scenario reaches it. */
  #listUse(
    literal: Expression,
    role: NumberUse['role'],
    of: Term,
    isNearSide: boolean,
    value = getNumber(literal),
  ): NumberUse[] {
    if (literal.kind !== 'literal' || isTime(literal) || value <= 1) return [];
    const lastBefore = isNearSide ? value : value - 1;
    return [{ literal, value, role, lastBefore, quantity: this.#traceQuantity(of), line: of.line }];
  }

  #listDistances(term: Term): NumberUse[] {
    const terms = isArithmetic(term.expression) && isSum(term.expression) ? listTerms([term.expression]) : [];
    return terms.flatMap((literal) => this.#listUse(literal, 'distance', term, true));
  }

  /** Solves a comparison for its quantity, so that `n < 100`, `n + 1 < 101` and `100 - n > 0` all have one bound. */
  #listComparedUses(difference: Term, operator: ComparisonOperator): NumberUse[] {
    const [constants, variables] = partition(
      listAddends(difference.expression, 1),
      ({ part }) => part.kind === 'literal',
    );
    const side = variables[0]?.sign;
    if (!side) return [];
    if (variables.some(({ sign }) => sign !== side)) return this.#listDistances(difference);
    const getShare = ({ part, sign }: (typeof constants)[number]) => -side * sign * getNumber(part);
    const literal = maxBy(
      constants.filter(({ sign }) => sign !== side),
      getShare,
    )?.part;
    if (!literal || constants.some(({ part }) => isTime(part))) return [];
    const expression = variables
      .map(({ part }) => part)
      .reduce((left, right) => ({ kind: '+', left, right }));
    const role = operator === '=' || operator === '!=' ? 'equality' : 'threshold';
    const isNearSide = ['>', '<='].includes(side > 0 ? operator : MIRRORED_OPERATORS[operator]);
    return this.#listUse(
      literal,
      role,
      { ...difference, expression },
      isNearSide,
      sumBy(constants, getShare),
    );
  }

  listUses(): NumberUse[] {
    const { flows, tables } = this.#design;
    const conditions = [
      ...flows.flatMap((flow) => listFlowConditions(flow).map((one) => ({ ...one, flow }))),
      ...tables.flatMap(({ name, checks = [], line }) =>
        checks.map((where) => ({ where, table: name, line, flow: undefined })),
      ),
    ];
    // To store `min(n + 1, 100)` is to test `n + 1 > 100`.
    const caps = flows.flatMap((flow) =>
      flattenStatements(flow.statements)
        .filter(isTableStatement)
        .flatMap((statement) =>
          listAssignments(statement).flatMap(({ value }) => {
            if (value.kind !== 'min') return [];
            const where: Condition = {
              kind: 'comparison',
              left: value.left,
              operator: '>',
              right: [value.right],
            };
            return { where, flow, table: statement.table, line: statement.line };
          }),
        ),
    );
    const compared = [...conditions, ...caps].flatMap(({ where, flow, table, line }) =>
      listComparisons(where).flatMap(({ left, operator, right }) =>
        right.flatMap((one) =>
          this.#listComparedUses(
            { expression: { kind: '-', left, right: one }, flow, table, line },
            operator,
          ),
        ),
      ),
    );
    const assigned = this.#writes.flatMap((write) => {
      const { expression, table, column } = write;
      const runsDown = this.#writes.some(
        (one) =>
          one.table === table && one.column === column && isIncrement(one) && one.expression.kind === '-',
      );
      const target: Term = { ...write, expression: { kind: 'column', name: column } };
      return [
        ...this.#listUse(expression, runsDown ? 'budget' : 'value', target, false),
        ...this.#listDistances(write),
      ];
    });
    return [...compared, ...assigned];
  }

  /** Returns the seconds between the attempts of a flow. A message that is sent again with a delay is a backoff. */
  #getRetrySeconds(flow: Flow): number {
    if (flow.trigger.kind === 'timer') return flow.trigger.periodSeconds;
    const delays = listStatements(this.#design).map(
      (one) => (one.verb === 'send' && receivesFrom(flow, one.queue) && findFixedDelay(one)) || 0,
    );
    return Math.max(RETRY_DELAY_SECONDS, ...delays);
  }

  /** Returns for how long the third parties that these flows call can be down. */
  #getOutageSeconds(flows: readonly Flow[]): number {
    const { faults, calls } = this.#specification;
    const parties = flows
      .flatMap(({ statements }) => flattenStatements(statements))
      .map((one) => one.verb === 'call' && calls?.[one.name]?.party);
    return sumBy(faults, (fault) =>
      fault.kind === 'outage' && parties.includes(fault.party) ? fault.seconds : 0,
    );
  }

  /** Returns the threshold that these numbers make up, unless scaling them could change what the design means. */
  createThreshold(uses: readonly NumberUse[]): Threshold | undefined {
    const { scenarios, operations, limits = [] } = this.#specification;
    const [first] = uses.filter(isReachableBound).toSorted((a, b) => a.lastBefore - b.lastBefore);
    if (!first) return undefined;
    const { literal, value, line, lastBefore, quantity } = first;
    const distances = uses.filter(({ role }) => role === 'distance');
    const moved = uses.filter((use) => use.role === 'distance' || canBePassed(use));
    const outageSeconds = this.#getOutageSeconds(quantity.countingFlows);
    // No rule says how often to try a call, so a match with such a number is a coincidence.
    const isRequired =
      outageSeconds === 0 &&
      limits.some(
        (limit) =>
          [lastBefore, lastBefore + 1].includes(limit.value) &&
          (limit.field ? quantity.sources.includes(limit.field) : quantity.isCount),
      );
    const canCutPage =
      (quantity.isCount || distances.length > 0) &&
      Object.values(operations).some(({ pageSize = Infinity }) => pageSize <= value);
    if (isRequired || canCutPage || distances.some((use) => Math.abs(use.value - value) > 1))
      return undefined;

    const retrySeconds = Math.max(
      RETRY_DELAY_SECONDS,
      ...quantity.countingFlows.map((flow) => this.#getRetrySeconds(flow)),
    );
    // One fault may stand for all the attempts only if a failure that the problem lists can last that long.
    const canFailuresReach =
      !quantity.isCount || (lastBefore - 1) * retrySeconds < Math.max(outageSeconds, FAILOVER_SECONDS);
    // These are attempts at a call, and there are enough of them for its longest outage.
    if (!canFailuresReach && outageSeconds > 0) return undefined;

    // A large count can be a backlog, which excuses a deadline. And only a pause lets a run fall a long distance behind.
    const isUnusual = ({ withinSeconds }: Scenario) =>
      distances.length > 0 || (quantity.isCount && withinSeconds !== undefined);
    const promised = scenarios
      .map((one) => ({
        ...one,
        rules: one.rules.filter(({ holds }) => !isUnusual(one) || holds !== 'normally'),
      }))
      .filter(({ rules }) => rules.length > 0);
    const excess = Math.min(...moved.map((use) => use.lastBefore)) - 1;
    return {
      value: getNumber(literal),
      line,
      literals: moved.map(({ literal }) => literal),
      excess,
      canGoLower: distances.length === 0 && (quantity.isCount ? canFailuresReach : excess > 0),
      isCount: quantity.isCount,
      scenarios: canFailuresReach ? promised : withoutFaults(promised),
      simulation: {
        ...(scenarios.some(isUnusual) && { strengths: ['without faults', 'always'] }),
        ...(!canFailuresReach && { maxFaults: 0 }),
      },
    };
  }
}

/** A bound at the problem's own maximum, such as `free < 100` for 100 doors, only restates the problem. */
const canBePassed = ({ lastBefore, quantity }: NumberUse): boolean => lastBefore + 1 < quantity.most;

/** A count passes through every number, so an equality bounds it too. */
const isReachableBound = (use: NumberUse): boolean =>
  (use.role === 'threshold' || use.role === 'budget' || (use.role === 'equality' && use.quantity.isCount)) &&
  canBePassed(use);

/** A design can keep one quantity in two ways, such as a counter and a `count(*)`, which then have the same bound. */
const areRelated = (a: NumberUse, b: NumberUse): boolean =>
  a.quantity.sources.some((source) => b.quantity.sources.includes(source)) ||
  (isReachableBound(a) && isReachableBound(b) && a.lastBefore === b.lastBefore);

/** Lists the thresholds that the problem's figures can exceed, and that the problem doesn't ask for. */
export function listThresholds(
  specification: Specification,
  design: FlowDesign,
  lineage: Lineage,
): Threshold[] {
  const finder = new ThresholdFinder(specification, design, lineage);
  const ungrouped = new Set(finder.listUses());
  const groups: NumberUse[][] = [];
  for (const seed of ungrouped) {
    const group = [seed];
    ungrouped.delete(seed);
    for (const use of group)
      for (const other of ungrouped) if (areRelated(use, other) && ungrouped.delete(other)) group.push(other);
    groups.push(group);
  }
  return groups.flatMap((group) => finder.createThreshold(group) ?? []);
}

/** Returns the design with an amount added to a threshold's numbers. Its text stays, so that a trace quotes the learner. */
export const moveThreshold = (design: FlowDesign, { literals }: Threshold, amount: number): FlowDesign =>
  cloneDeepWith(design, (node) =>
    literals.includes(node) ? { ...node, value: node.value + amount } : undefined,
  );
