/** Turns text into a design that the tests can run, or says what is wrong with it. */

import { formatThousands } from '@quorum/util';
import { sortBy, uniqBy } from 'es-toolkit';
import type { Brief } from '../problem/brief.ts';
import { explainHiddenCharacters } from './characters.ts';
import { checkReferences } from './check.ts';
import { correctFailureTests, explainSyntaxErrors, findLostLineBreaks, mergeSymptoms } from './mistakes.ts';
import { expandNamedSteps } from './named-steps.ts';
import { listStatements } from './names.ts';
import { parseScript } from './parse.ts';
import { type Script, splitScript } from './sql/ddl/script.ts';
import { resolveSql } from './sql/resolve.ts';
import {
  COMPONENT_TYPES,
  type Component,
  type ComponentType,
  type FlowDesign,
  type NotationError,
} from './syntax.ts';
import { splitIntoLines } from './tokens.ts';

/** It doesn't count the statements of a schema, or their comments. */
export const MAX_DESIGN_LENGTH = 20_000;
/** The most characters of a design together with its schema. */
export const MAX_SCRIPT_LENGTH = 500_000;
const MAX_SCHEMA_PARTS = 1000;
const MAX_STATEMENTS = 100;
const MAX_DECLARATIONS = 40;

const EMPTY_DESIGN: FlowDesign = { components: [], tables: [], caches: [], flows: [], namedSteps: [] };

function findArrow(text: string): NotationError | undefined {
  const arrow = splitIntoLines(text).find(({ tokens }) =>
    tokens.some(({ value }) => ['->', '→', '~'].includes(value)),
  );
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
  const parts = tables.flatMap(({ columns = [], checks = [], uniqueKeys, indexes, line }) =>
    [...columns, ...checks, ...uniqueKeys, ...indexes].map(() => line),
  );
  const partLine = parts[MAX_SCHEMA_PARTS];
  if (partLine)
    return {
      line: partLine,
      message: `The tables that the flows use can have at most ${formatThousands(MAX_SCHEMA_PARTS)} columns, constraints and indexes in all.`,
    };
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

/** Returns undefined for a text that is too long to be parsed. */
export function splitIfShort(text: string): Script | undefined {
  const script = text.length <= MAX_SCRIPT_LENGTH ? splitScript(text) : undefined;
  return script && script.restLength <= MAX_DESIGN_LENGTH ? script : undefined;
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
  const refuse = (error: NotationError) => ({ design: EMPTY_DESIGN, errors: [error] });
  const script = splitIfShort(text);
  if (!script)
    return refuse({
      line: 1,
      message: `A design can have at most ${formatThousands(MAX_DESIGN_LENGTH)} characters, or ${formatThousands(MAX_SCRIPT_LENGTH)} with the SQL of its schema.`,
    });
  const parsed = parseScript(script);
  const { rest } = script;
  const fatalError = findLostLineBreaks(brief, text) ?? findArrow(rest) ?? findSizeError(parsed.design);
  if (fatalError) return refuse(fatalError);
  const expanded = expandNamedSteps(parsed.design, MAX_STATEMENTS);
  const resolved = resolveSql(brief, expanded.design, parsed.usesSql);
  const design = addImpliedComponents(resolved.design);
  // A line that could not be parsed may define a name, so unknown names are reported only once everything parses.
  const errors =
    [
      explainHiddenCharacters(text, explainSyntaxErrors(brief, rest, parsed.errors)),
      expanded.errors,
      resolved.errors,
    ]
      .find((stageErrors) => stageErrors.length > 0)
      ?.map(({ line, message }) => ({ line, message })) ?? checkReferences(brief, design);
  return {
    design,
    usesSql: parsed.usesSql,
    errors: mergeSymptoms(
      sortBy(
        uniqBy(correctFailureTests(rest, errors), ({ line, message }) => `${line} ${message}`),
        ['line'],
      ),
    ),
  };
}
