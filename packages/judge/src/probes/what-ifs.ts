/**
 * Lists small changes to a design of the kind that a colleague might suggest in a review. Each takes away one
 * safeguard, which the design may or may not need. `index.ts` finds out which.
 */
import { findEnclosingFlow } from '../notation/names.ts';
import { flattenStatements } from '../notation/queries.ts';
import type { Flow, FlowDesign, Statement } from '../notation/syntax.ts';
import { COMMENT } from '../notation/tokens.ts';

export interface WhatIf {
  /** Completes the sentence "Suppose that …". Code is in backticks. */
  readonly description: string;
  /** The changed design, in which the other lines keep their numbers. It may have mistakes. */
  readonly text: string;
  /** The flow that is changed, unless the change is to a table or a queue. */
  readonly flow?: Flow;
}

/** Each pattern matches a clause that can be left out. */
const OPTIONAL_CLAUSES = [
  / idempotency key .*?(?= else\b|$)/,
  / for update(?: skip locked)?/,
  / and (?:(?! and | or | else\b| returning\b| order by\b| limit\b| for update\b)[^()])+(?=$| and | else\b| returning\b| order by\b| limit\b| for update\b)(?<!:)/,
  /(?<=^\s+transaction) (?:repeatable read|serializable)/,
  /, with lease on :\w+/,
  /, routed by :\w+(?: one at a time)?/,
  /, unique \([^)]*\)(?: where (?:\([^)]*\)|[^,(])+)?/,
  /(?<=: (?:queue|stream)\b.*), key \([^)]*\)/,
].map((pattern) => new RegExp(pattern, 'i'));

export function listWhatIfs(design: FlowDesign, text: string): WhatIf[] {
  const lines = text.split('\n').map((line) => line.replace(COMMENT, '').trimEnd());
  const getLine = (number: number) => lines[number - 1] ?? '';
  const createWhatIf = (description: string, line: number, changes: Record<number, string>): WhatIf => ({
    description,
    text: lines.map((original, index) => changes[index + 1] ?? original).join('\n'),
    flow: /^\s|:$/.test(getLine(line)) ? findEnclosingFlow(design, line + 1) : undefined,
  });
  const quote = (line: number) => `line ${line}, \`${getLine(line).trim()}\`,`;
  const getIndent = (line: number) => getLine(line).search(/\S/);
  // In SQL, a statement can go on at the same indentation, or share its line with others.
  const removeSpaces = (source: string) => source.replace(/\s/g, '');
  const startsLine = ({ text, line }: Statement) =>
    removeSpaces(getLine(line)).startsWith(removeSpaces(text));
  const isOneLine = (one: Statement) =>
    one.verb !== 'transaction' && startsLine(one) && getIndent(one.line + 1) <= getIndent(one.line);

  const dropClauses = (original: string, index: number) =>
    OPTIONAL_CLAUSES.flatMap((pattern) => {
      const clause = pattern.exec(original)?.[0].replace(/^[, ]+/, '');
      if (!clause) return [];
      const line = index + 1;
      return createWhatIf(`${quote(line)} loses \`${clause}\``, line, {
        [line]: original.replace(pattern, ''),
      });
    });

  function changeStatement(statement: Statement, next: Statement | undefined): WhatIf[] {
    const { verb, line } = statement;
    if (verb === 'transaction' && getLine(line).endsWith(':')) {
      const end = lines.findIndex((one, i) => i >= line && one !== '' && getIndent(i + 1) <= getIndent(line));
      const extraIndent = getIndent(statement.statements[0]?.line ?? line) - getIndent(line);
      const body = lines
        .slice(line, end < 0 ? undefined : end)
        .map((one, i) => [line + 1 + i, one.slice(extraIndent)]);
      const description = `the statements of the transaction on line ${line} run without a transaction`;
      return [createWhatIf(description, line, { [line]: '', ...Object.fromEntries(body) })];
    }
    if (verb === 'return' || !isOneLine(statement)) return [];
    const whatIfs: WhatIf[] = [];
    if (verb === 'if' || verb === 'delete')
      whatIfs.push(createWhatIf(`${quote(line)} is removed`, line, { [line]: '' }));
    if (next && next.line > line && isOneLine(next))
      whatIfs.push(
        createWhatIf(`${quote(next.line)} runs before \`${getLine(line).trim()}\``, line, {
          [line]: getLine(next.line),
          [next.line]: getLine(line),
        }),
      );
    return whatIfs;
  }

  const blocks = [...design.flows, ...design.namedSteps].flatMap(({ statements }) => [
    statements,
    ...flattenStatements(statements).flatMap((one) => (one.verb === 'transaction' ? [one.statements] : [])),
  ]);
  return [
    ...lines.flatMap(dropClauses),
    // Named steps are changed where they are written, and not once more in each flow that has copies of them.
    ...blocks.flatMap((block) =>
      block.flatMap((statement, i) =>
        statement.runLine ? [] : changeStatement(statement, block[i + 1]?.runLine ? undefined : block[i + 1]),
      ),
    ),
  ];
}
