/** Suggests what can be typed at a position in a design. The grammar itself says what it expects there. */
import type { Brief } from '../problem/brief.ts';
import { findEnclosingFlow, findKnownNames, listColumns, listNewNames, listStatements } from './names.ts';
import { parseFlowDesign } from './parse.ts';
import { flattenStatements } from './queries.ts';
import { readFlowDesign } from './read.ts';
import { FAILED_STATUS, type FlowDesign, RETRY_STATUS, TABLE_TYPES } from './syntax.ts';
import { formatKeyword, type Slot } from './token-reader.ts';

export interface Completion {
  readonly label: string;
  readonly kind:
    | 'keyword'
    | 'table'
    | 'column'
    | 'name'
    | 'component'
    | 'queue'
    | 'call'
    | 'steps'
    | 'workflow'
    | 'signal'
    | 'operation'
    | 'reply';
}

/** No rule of the grammar accepts this, so parsing stops at it and reports what was expected. */
export const CURSOR_MARK = '‸';

/**
 * @param offset The position of the cursor in `text`.
 * @returns The options, each of which replaces the text from `from` to the cursor. They are not filtered by that text.
 */
export function listCompletions(
  brief: Brief,
  text: string,
  offset: number,
): { from: number; options: Completion[] } {
  const lineStart = text.slice(0, offset).lastIndexOf('\n') + 1;
  const from =
    offset -
    (/(?:\B:)?\w{0,60}$/.exec(text.slice(Math.max(lineStart, offset - 61), offset))?.[0].length ?? 0);
  const before = text.slice(0, from);
  const lineEnd = `${text}\n`.indexOf('\n', offset);
  const { design } = readFlowDesign(brief, text.slice(0, lineStart) + text.slice(lineEnd));
  const expected = parseFlowDesign(before + CURSOR_MARK).errors.find(
    ({ unexpected }) => unexpected?.token?.value === CURSOR_MARK,
  )?.unexpected;
  if (!expected) return { from, options: [] };

  const line = before.split('\n').length;
  const lineText = text.slice(lineStart, lineEnd);
  const candidates = listCandidates(brief, design, line, lineText);
  const keywords = expected.keywords.filter((keyword) => /^\w/.test(keyword)).map(formatKeyword);
  const groups = [...new Set(expected.slots)].map((slot) => candidates[slot] ?? (['keyword', []] as const));
  return {
    from,
    options: [...groups, ['keyword', keywords] as const].flatMap(([kind, labels]) =>
      [...new Set(labels)].map((label) => ({ label, kind })),
    ),
  };
}

/**
 * Lists the identifiers that each kind of slot can hold on one line.
 *
 * @param lineText The line with its indentation, which tells a statement from a declaration.
 */
export function listCandidates(
  brief: Brief,
  design: FlowDesign,
  line: number,
  lineText: string,
): Partial<Record<Slot, [Completion['kind'], readonly string[]]>> {
  const flow = /^\s/.test(lineText) ? findEnclosingFlow(design, line) : undefined;
  const earlier = flattenStatements(flow?.statements ?? []).filter((one) => (one.runLine ?? one.line) < line);
  const tables = [...design.tables, ...design.caches].map(({ name }) => name);
  const tablesOnLine = tables.filter((name) =>
    lineText
      .toLowerCase()
      .split(/[^\w-]+/)
      .includes(name),
  );
  const allFields = [...Object.values(brief.operations), ...Object.values(brief.data)].flatMap(
    ({ fields }) => fields,
  );
  const names = flow
    ? [
        ...(findKnownNames(brief, design).fromTrigger.get(flow) ?? []),
        ...listColumns(design, flow.forEachRow?.table ?? ''),
        ...(flow.lease ? ['token'] : []),
        ...earlier.flatMap((statement) => listNewNames(brief, statement)),
      ]
    : allFields;
  const columns = (tablesOnLine.length > 0 ? tablesOnLine : tables).flatMap((name) =>
    listColumns(design, name),
  );
  const listComponents = (isQueue: boolean) =>
    design.components
      .filter(({ type }) => type !== 'workflow' && (type === 'queue' || type === 'stream') === isQueue)
      .map(({ name }) => name);
  const refusals =
    flow?.trigger.kind === 'operation' ? brief.operations[flow.trigger.operation]?.refusals : [];

  return {
    'a table': ['table', [...tables, ...(design.unusedTables ?? [])]],
    'a column': ['column', lineText.startsWith('table') ? allFields : columns],
    'a :name': ['name', names.map((name) => `:${name}`)],
    'a component': ['component', [...listComponents(false), ...TABLE_TYPES]],
    'a queue': [
      'queue',
      [
        ...listComponents(true),
        ...design.components.flatMap(({ name, type }) => (type === 'local' ? name : [])),
      ],
    ],
    'a call': ['call', Object.keys(brief.calls)],
    'a name of steps': ['steps', design.namedSteps.map(({ name }) => name)],
    'a workflow': ['workflow', design.flows.flatMap(({ workflow }) => workflow?.name ?? [])],
    'a signal': ['signal', listStatements(design).flatMap((one) => ('signal' in one && one.signal) || [])],
    'an operation': ['operation', Object.keys(brief.operations)],
    'a reply': ['reply', ['ok', ...(refusals ?? []), flow?.workflow ? FAILED_STATUS : RETRY_STATUS]],
  };
}
