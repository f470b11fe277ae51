/** Rewrites designs in ways that keep their meaning, so that a test can require the same verdict. */

import {
  type Condition,
  createBrief,
  type Expression,
  type FlowDesign,
  formatFlowDesign,
  listColumns,
  normalizeDesign,
  readFlowDesign,
  type Statement,
} from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import type { Verdict } from '@quorum/judge/verdict';
import { cloneDeepWith, isEqual, mapValues } from 'es-toolkit';

type Comparison = Extract<Condition, { kind: 'comparison' }>;
type Rewrite = (design: FlowDesign, specification: Specification) => FlowDesign;

/** Rebuilds a tree from its leaves up. `change` also gets the name of the property that has the node. */
// biome-ignore lint/suspicious/noExplicitAny: It visits every kind of node.
function transform<Tree>(tree: Tree, change: (node: any, key: string) => unknown, key = ''): Tree {
  if (Array.isArray(tree)) return tree.map((one) => transform(one, change, key)) as Tree;
  const isNode = typeof tree === 'object' && tree !== null;
  return change(
    isNode ? mapValues(tree, (one, name) => transform(one, change, String(name))) : tree,
    key,
  ) as Tree;
}

const contains = (tree: unknown, ...kinds: string[]) =>
  kinds.some((kind) => JSON.stringify(tree).includes(`"kind":"${kind}"`));

/** Replaces each comparison of two single values. With `isAnyStore` false, it spares stores that limit what a condition can say. */
function mapComparisons(
  design: FlowDesign,
  isAnyStore: boolean,
  replace: (comparison: Comparison, right: Expression) => Condition,
): FlowDesign {
  const rewrite = <Tree>(tree: Tree) =>
    transform(tree, (node) =>
      node?.kind === 'comparison' && node.right.length === 1 && !node.isIn && !node.isNotIn
        ? replace(node, node.right[0])
        : node,
    );
  const isInPostgres = (name: string) =>
    design.tables.some(
      (table) =>
        table.name === name &&
        design.components.some(({ name, type }) => name === table.store && type === 'postgres'),
    );
  const flows = transform(design.flows, (node) => {
    if (node?.verb === 'if') return { ...node, condition: rewrite(node.condition) };
    return node?.where && node.table && (isAnyStore || isInPostgres(node.table))
      ? { ...node, where: rewrite(node.where) }
      : node;
  });
  return { ...design, flows };
}

const MIRRORS = { '=': '=', '!=': '!=', '<': '>', '<=': '>=', '>': '<', '>=': '<=' } as const;
const and = (...operands: Condition[]): Condition => ({ kind: 'and', operands });
const toLiteral = (value: number): Expression => ({ kind: 'literal', value, isDuration: false });
const isNumber = (value: Expression) => value.kind === 'literal' && typeof value.value === 'number';

const flipComparisons: Rewrite = (design) =>
  mapComparisons(design, true, (one, right) => ({
    ...one,
    left: right,
    operator: MIRRORS[one.operator],
    right: [one.left],
  }));

const reverseOperands: Rewrite = (design) =>
  transform(design, (node) => (node?.operands ? { ...node, operands: node.operands.toReversed() } : node));

const addRedundantTests: Rewrite = (design) =>
  mapComparisons(design, false, (one) =>
    'name' in one.left ? and({ kind: 'null', value: one.left, isNegated: true }, one, one) : one,
  );

/** Writes what `between` stands for: `n = 5` becomes a range of one value, and a limit on a time gets a far end. */
const addRanges: Rewrite = (design) =>
  mapComparisons(design, false, (one, right) => {
    if (one.operator === '=' && isNumber(right))
      return and({ ...one, operator: '>=' }, { ...one, operator: '<=' });
    return one.operator.startsWith('<') && contains(right, 'now')
      ? and({ ...one, operator: '>=', right: [toLiteral(0)] }, one)
      : one;
  });

/** Turns `a < b` into `0 < b - a`. */
const moveTerms: Rewrite = (design) =>
  mapComparisons(design, false, (one, right) =>
    isNumber(right) || contains(one, 'now', '+', '-')
      ? { ...one, left: toLiteral(0), right: [{ kind: '-', left: right, right: one.left }] }
      : one,
  );

/** Gives a name to each of the largest values that `canName` accepts, just before the statement that uses it. */
function nameValues(design: FlowDesign, canName: (value: Expression) => boolean): FlowDesign {
  let count = 0;
  function rewriteBlock(block: readonly Statement[]): Statement[] {
    return block.flatMap(({ exit, otherwise, onTimeout, ...body }): Statement[] => {
      if (body.verb === 'transaction') return [{ ...body, statements: rewriteBlock(body.statements) }];
      const results: { name: string; value: Expression }[] = [];
      const named = cloneDeepWith(body, (node, key) => {
        // These must be written out: the condition of a partial index, the length of a bucket and a reply's word.
        if (key === 'conflictTarget' || node?.kind === 'floor' || node?.verb === 'return') return node;
        if (!node?.kind || node.kind === 'comparison' || !canName(node)) return undefined;
        results.push({ name: `value_${++count}`, value: node });
        return { kind: 'name', name: `value_${count}` };
      });
      return [
        ...(results.length > 0 ? [{ verb: 'compute', results, text: '', line: 0 } as const] : []),
        {
          ...named,
          exit: exit && rewriteBlock(exit),
          otherwise: otherwise && rewriteBlock(otherwise),
          onTimeout: onTimeout && rewriteBlock(onTimeout),
        },
      ];
    });
  }
  return {
    ...design,
    flows: design.flows.map((flow) => ({ ...flow, statements: rewriteBlock(flow.statements) })),
  };
}

const isFormula = (value: Expression) =>
  (value.kind === 'literal' ? value.value !== null : ['+', '-', '*', 'now'].includes(value.kind)) &&
  !contains(value, 'column', 'uuid', 'uuidv7', 'snowflake', 'nextval', 'random', 'hash');

const nameConstants: Rewrite = (design) =>
  nameValues(design, (one) => isFormula(one) && !contains(one, 'now'));

/** A named time comes from the service's clock, so this rightly breaks a design that needs the one clock of its store. */
const nameTimes: Rewrite = (design) => nameValues(design, (one) => isFormula(one) && contains(one, 'now'));

const COLUMN_KEYS = ['column', 'columns', 'parentColumns', 'pickedBy', 'refusedBy'];
const NAME_KEYS = [
  'name',
  'table',
  'store',
  'source',
  'loadedFrom',
  'parent',
  'queue',
  'service',
  'lease',
  'id',
  'key',
];

/** The new names sort in the opposite order. A column keeps a field's name where a trigger makes a `:name` of it. */
const renameAll: Rewrite = (design, { fields, calls = {} }) => {
  const exposed = design.flows
    .flatMap(({ trigger, forEachRow }) =>
      [trigger.kind === 'change' ? trigger.table : [], forEachRow?.table ?? []].flat(),
    )
    .flatMap((table) => listColumns(design, table));
  const names = [...design.components, ...design.tables, ...design.caches]
    .map(({ name }) => name)
    .concat(design.tables.flatMap(({ name }) => listColumns(design, name)))
    .filter((name) => !['n', 'name', 'token', 'offset'].includes(name) && !(name in calls))
    .sort();
  const rename = (name: string, isColumn: boolean) =>
    names.includes(name) && (!(name in fields) || (isColumn && !exposed.includes(name)))
      ? `item_${999 - names.indexOf(name)}`
      : name;
  const renameColumn = (name: string) => rename(name, true);
  return transform(design, (node, key) => {
    if (typeof node === 'string')
      return COLUMN_KEYS.includes(key) || NAME_KEYS.includes(key)
        ? rename(node, COLUMN_KEYS.includes(key))
        : node;
    if (node?.kind === 'column' || key === 'columns')
      return { ...node, name: renameColumn(node.name), quoted: undefined };
    return key === 'tables' || key === 'indexes' ? { ...node, key: node.key.map(renameColumn) } : node;
  });
};

/** Each applies several rewrites at once, because a search is costly. */
export const REWRITES = {
  respelled: [addRedundantTests, flipComparisons, reverseOperands, nameConstants],
  rearranged: [addRanges, moveTerms],
  'with named times': [nameTimes],
  renamed: [renameAll],
} satisfies Record<string, Rewrite[]>;

/** The flows already have their named steps in them, and no line declares a workflow's engine. */
const format = (design: FlowDesign) =>
  formatFlowDesign({
    ...design,
    components: design.components.filter(({ type }) => type !== 'workflow'),
    namedSteps: [],
  });

/** @returns The new text, and whether the judge reads it as the very same design, in which case no search is needed. */
export function rewriteDesign(specification: Specification, text: string, rewrites: readonly Rewrite[]) {
  const brief = createBrief(specification);
  const written = readFlowDesign(brief, text).design;
  const describe = (source: string) => {
    const { design, errors } = readFlowDesign(brief, source);
    return errors.length > 0 ? errors : format(normalizeDesign(brief, design));
  };
  const rewritten = format(rewrites.reduce((design, rewrite) => rewrite(design, specification), written));
  return { text: rewritten, isSame: isEqual(describe(rewritten), describe(format(written))) };
}

/** Says how far a design got in the tests up to Races. A moved term can rightly change what the later ones find. */
export const describeRaces = ({ verdict, test, passedTests, requirement, errors }: Verdict): string =>
  passedTests.includes('Races') || (test !== 'Paths' && test !== 'Races' && errors.length === 0)
    ? 'passes'
    : `${verdict} by ${test}: ${requirement ?? errors[0]?.message ?? ''}`;
