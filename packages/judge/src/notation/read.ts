/** Turns text into a design that the tests can run, or says what is wrong with it. */

import { formatThousands } from '@quorum/util';
import { sortBy, sumBy, uniqBy } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { checkProducts } from './aws/check.ts';
import { checkAwsReads } from './aws/reads.ts';
import { explainHiddenCharacters } from './characters.ts';
import { checkReferences } from './check.ts';
import { adviseOnDeclarations } from './declarations.ts';
import { closeScripts } from './exits.ts';
import { checkKinds } from './kinds.ts';
import type { Line } from './lines.ts';
import {
  correctFailureTests,
  explainSyntaxErrors,
  findColumn,
  findLostLineBreaks,
  listTokensOn,
  mergeSymptoms,
} from './mistakes.ts';
import { expandNamedSteps } from './named-steps.ts';
import { listStatements } from './names.ts';
import { parseScript } from './parse.ts';
import { explainProse } from './prose.ts';
import { listOperands } from './queries.ts';
import { explainMisplacedSizes } from './sizes.ts';
import { markSparseIndexes } from './sparse-indexes.ts';
import { splitScript } from './sql/ddl/script.ts';
import { resolveSql } from './sql/resolve.ts';
import {
  COMPONENT_TYPES,
  type Component,
  type ComponentType,
  type FlowDesign,
  type Mistake,
  type NotationError,
} from './syntax.ts';
import { adviseOnTimeout } from './timeouts.ts';
import { splitShardedIndexes } from './write-sharding.ts';

/** The judge doesn't count the statements of a schema, or their comments. */
export const MAX_DESIGN_LENGTH = 20_000;
/** The most characters of a design together with its schema. */
const MAX_SCRIPT_LENGTH = 500_000;
const MAX_SCHEMA_PARTS = 3000;
/** Each mistake searches the tokens of its line, which in a schema can be very long. */
const MAX_BLAMED_COLUMN = 1000;
const MAX_STATEMENTS = 100;
const MAX_DECLARATIONS = 40;

const EMPTY_DESIGN: FlowDesign = { components: [], tables: [], caches: [], flows: [], namedSteps: [] };

function findArrow(lines: readonly Line[]): NotationError | undefined {
  const arrow = lines.find(({ tokens }) => tokens.some(({ value }) => ['->', '→', '~'].includes(value)));
  return (
    arrow && {
      line: arrow.number,
      message:
        "A design has no arrows. It has tables, and a flow of statements for each operation, from which the diagram is drawn. Begin with the problem's starter, or import your drawing.",
    }
  );
}

/** Adds the components that need no line of their own: `api` and `worker`, queues, workflows, and stores named after their type. */
function addImpliedComponents(design: FlowDesign): FlowDesign {
  const imply = (name: string, type: ComponentType, line: number): Component => ({
    name,
    type,
    size: {},
    line,
  });
  const implied = [
    ...design.flows.flatMap(({ service, line }) =>
      service === 'api' || service === 'worker' ? imply(service, 'service', line) : [],
    ),
    ...[...design.tables, ...design.caches].flatMap(({ store, line }) =>
      COMPONENT_TYPES.filter((type) => type === store).map((type) => imply(store, type, line)),
    ),
    ...design.flows.flatMap(({ workflow, line }) => (workflow ? imply(workflow.name, 'workflow', line) : [])),
    ...listStatements(design).flatMap((one) =>
      one.verb === 'send' && !one.command ? imply(one.queue, 'queue', one.line) : [],
    ),
  ].filter(({ name }) => !design.components.some((declared) => declared.name === name));
  return { ...design, components: [...design.components, ...uniqBy(implied, ({ name }) => name)] };
}

function findSizeError(design: FlowDesign): NotationError | undefined {
  const statements = listStatements(design);
  const { components, tables, caches, flows, namedSteps } = design;
  const declarations = sortBy([components, tables, caches, flows, namedSteps].flat(), ['line']);
  const [statement, declaration] = [statements[MAX_STATEMENTS], declarations[MAX_DECLARATIONS]];
  if (statement)
    return {
      line: statement.line,
      message: `A design can have at most ${MAX_STATEMENTS} statements, and this one has ${statements.length}. Most problems need about 10 to 20.`,
    };
  return (
    declaration && {
      line: declaration.line,
      message: `A design can have at most ${MAX_DECLARATIONS} components, tables, caches and flows in all.`,
    }
  );
}

function findSchemaSizeError({ tables }: FlowDesign): NotationError | undefined {
  let parts = 0;
  for (const { columns = [], checks = [], uniqueKeys, indexes, line } of tables) {
    parts += columns.length + uniqueKeys.length + indexes.length;
    parts += sumBy(checks, (check) => listOperands(check).length);
    if (parts > MAX_SCHEMA_PARTS)
      return {
        line,
        message: `The tables that the flows use can have at most ${formatThousands(MAX_SCHEMA_PARTS)} columns, indexes and checked values in all.`,
      };
  }
  return undefined;
}

function read(
  brief: Brief,
  text: string,
): { design: FlowDesign; mistakes: Mistake[]; lines: readonly Line[]; usesSql?: boolean } {
  const script = text.length <= MAX_SCRIPT_LENGTH && splitScript(text);
  if (!script || script.restLength > MAX_DESIGN_LENGTH) {
    const message = `A design can have at most ${formatThousands(MAX_DESIGN_LENGTH)} characters, or ${formatThousands(MAX_SCRIPT_LENGTH)} with the SQL of its schema.`;
    return { design: EMPTY_DESIGN, mistakes: [{ line: 1, message }], lines: [] };
  }
  const parsed = parseScript(script);
  const { usesSql } = parsed;
  // A schema's strings can have any characters, so those are not to blame for a mistake.
  const tokens = script.statements
    .flatMap((line) => line.tokens)
    .filter(({ kind, column }) => kind !== 'string' && column <= MAX_BLAMED_COLUMN);
  const lines = [...parsed.lines, { number: 1, indent: 0, tokens, block: [] }];
  const fatal =
    findLostLineBreaks(brief, text) ??
    findArrow(parsed.lines) ??
    findSizeError(parsed.design) ??
    findSchemaSizeError(parsed.design);
  if (fatal) return { design: EMPTY_DESIGN, mistakes: explainProse(text, parsed.errors, [fatal]), lines };
  const expanded = expandNamedSteps(parsed.design, MAX_STATEMENTS);
  const resolved = resolveSql(brief, expanded.design, usesSql);
  const design = closeScripts(markSparseIndexes(addImpliedComponents(resolved.design)));
  // A line that could not be parsed may define a name, so until everything parses, only the problem's names are checked.
  const unreadable = [
    explainHiddenCharacters(lines, explainMisplacedSizes(script, parsed, explainSyntaxErrors(brief, parsed))),
    expanded.errors,
    resolved.errors.map(({ line, message }) => ({ line, message })),
  ].find((stage) => stage.length > 0);
  const references = unreadable && parsed.errors.length === 0 ? [] : checkReferences(brief, design);
  const found = unreadable
    ? [...unreadable, ...references.filter(({ kind }) => kind === 'not in the problem')]
    : references;
  const distinct = uniqBy(
    [
      ...parsed.refusals,
      ...checkProducts(brief, design),
      ...(unreadable ? [] : checkAwsReads(brief, design)),
      ...(found.length > 0
        ? correctFailureTests(parsed.lines, found)
        : checkKinds(brief, splitShardedIndexes(design))),
    ],
    ({ line, message }) => `${line} ${message}`,
  );
  const advice = adviseOnDeclarations(brief, script, parsed);
  const advised = sortBy(distinct, ['line']).map((one) => {
    const tokens = listTokensOn(parsed.lines, one.line);
    const isInFlow = !parsed.lines.some(({ number }) => number === one.line);
    const isUnexpected = parsed.errors.some(({ line, unexpected }) => line === one.line && unexpected);
    const message = advice.get(one.line) ?? adviseOnTimeout(tokens, { isInFlow, isUnexpected });
    return message ? { line: one.line, message } : one;
  });
  const otherErrors = parsed.errors.filter(({ line }) => !advice.has(line));
  const mistakes = mergeSymptoms(explainProse(text, otherErrors, advised));
  return { design, mistakes, lines, usesSql };
}

/**
 * Reads a design for a problem. Its cost is small and bounded, so an editor can call it on every change.
 *
 * @returns The mistakes in order of line, and the design, which is incomplete if there are any. `usesSql` says that the
 *   text has spellings that only SQL has, which menus must not edit.
 */
export function readFlowDesign(
  brief: Brief,
  text: string,
): { design: FlowDesign; errors: NotationError[]; usesSql?: boolean } {
  const { design, mistakes, usesSql } = read(brief, text);
  return { design, usesSql, errors: mistakes.map(({ line, message }) => ({ line, message })) };
}

/**
 * Lists the errors of `readFlowDesign` for tools that want `file:line:column`.
 *
 * @param runErrors Those of a verdict, which are located instead if only a run showed them.
 * @returns Each with a column, starting at 1. If no token is to blame, it is where the line's text starts.
 */
export function locateErrors(
  brief: Brief,
  text: string,
  runErrors: readonly NotationError[] = [],
): (NotationError & { readonly column: number })[] {
  const { mistakes, lines } = read(brief, text);
  return (mistakes.length > 0 ? mistakes : runErrors).map((one) => ({
    line: one.line,
    column: findColumn(lines, one),
    message: one.message,
  }));
}
