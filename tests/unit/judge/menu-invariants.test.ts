/** Whatever an `else` or an `on timeout` looks like, an edit in the menus changes only the part or the row that it names. */
import { globSync, readFileSync } from 'node:fs';
import {
  type Entry,
  type FormContext,
  flattenEntries,
  LineForm,
  listEntries,
  moveEntry,
  moveToFlow,
  removeEntry,
  replaceEntry,
} from '@quorum/judge/forms';
import {
  createBrief,
  flattenStatements,
  formatFlowDesign,
  parseFlowDesign,
  readFlowDesign,
  type Statement,
} from '@quorum/judge/notation';
import { isEqual, mapValues, partition, sortBy, uniqBy } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const loadBrief = async (problem: string) => createBrief((await loadJudgedProblem(problem))!.specification);
const payments = await loadBrief('payments');

const PARTS = ['call', 'else', 'on timeout'] as const;
type Part = (typeof PARTS)[number];

const { design: TIMER } = parseFlowDesign('every 1 s:\n  return');

/** Formats a statement without its branches. */
function formatStep(statement) {
  const statements = [{ ...statement, exit: undefined, onTimeout: undefined }];
  return formatFlowDesign({ ...TIMER, flows: [{ ...TIMER.flows[0]!, statements }] })
    .split('every 1 s:')[1]!
    .trim();
}

/** Returns what the parser makes of each part of the call on a line, and of the design's other steps. */
function readMeaning(text: string, line: number) {
  const { design, errors } = parseFlowDesign(text);
  const statements = [...design.flows, ...design.namedSteps].flatMap((one) =>
    flattenStatements(one.statements),
  );
  const call = statements.find((one) => one.line === line);
  if (!call) throw new Error(`Line ${line} has no step. ${errors[0]?.message}\n${text}`);
  const own = flattenStatements([call]);
  const others = statements.filter((one) => !own.includes(one));
  return {
    ...mapValues({ call: [call], else: call.exit, 'on timeout': call.onTimeout, others }, (steps) =>
      steps?.map(formatStep).join('; '),
    ),
    errors: errors.map(({ message }) => message),
  };
}

/** Lists what the form offers, each with the part that it may change. `isWhole` is set if it adds or removes all of it. */
function listEdits(form: LineForm): { part: Part; result: string | undefined; isWhole?: boolean }[] {
  const fields = form.listFields();
  const findPart = (count: number) =>
    fields
      .slice(0, count)
      .reduce<Part>((part, { text }) => PARTS.slice(1).find((one) => one === text) ?? part, 'call');
  const choices = fields.flatMap(({ text, options }, index) =>
    // One name stands for the others of its kind.
    uniqBy(
      options.filter((option) => option.text !== text),
      (option) => option.slot ?? option.text,
    ).map((option) => ({ part: findPart(index + 1), result: form.replace(index, option) })),
  );
  const parts = [...form.listAdditions(), ...form.listRemovals()].map(({ code, position, result }) => {
    const branch = PARTS.slice(1).find((one) => code.startsWith(one));
    return { part: branch ?? findPart(position), result, isWhole: branch !== undefined };
  });
  return [...choices, ...parts];
}

const editsByLine = new Map<string, ReturnType<typeof listEdits>>();
const listComments = (text: string) => text.match(/#.*/g) ?? [];

function checkEdits(brief: FormContext['brief'], text: string, entry: Entry) {
  const { line, branches } = entry;
  const before = readMeaning(text, line);
  expect(replaceEntry(text, entry, entry.text)).toBe(text);
  const form = new LineForm(
    { brief, design: readFlowDesign(brief, text).design, line, branches },
    entry.text,
  );
  expect(form.isValid, entry.text).toBe(true);
  const key = `${listEntries(text).findLast((flow) => flow.line < line)?.text} ${entry.text} ${branches.map((one) => one.text)}`;
  const separate = PARTS.slice(1).filter((part) => branches.some((one) => one.text.includes(part)));
  const edits = editsByLine.get(key) ?? listEdits(form);
  // In further layouts of a line, one edit of each kind is enough.
  editsByLine.set(
    key,
    uniqBy(edits, ({ part, isWhole, result = '' }) => `${part} ${isWhole} ${result.split(';').length}`),
  );
  // Each branch can be added if it is missing, or else removed, and in one way only. One that has a row is removed there.
  expect(edits.flatMap(({ part, isWhole }) => (isWhole ? part : [])).sort(), entry.text).toEqual(
    PARTS.slice(1).filter((part) => !separate.includes(part)),
  );
  for (const { part, result = '', isWhole } of edits) {
    const saved = replaceEntry(text, entry, result);
    const label = `${entry.text} → ${result}\n${saved}`;
    const after = readMeaning(saved, line);
    expect(after, label).toEqual({ ...before, [part]: readMeaning(`every 1 s:\n  ${result}`, 2)[part] });
    expect(after[part] ?? '', label).not.toMatch(/\w (return|else)\b/);
    if (isWhole) expect(after[part] === undefined, label).toBe(before[part] !== undefined);
    const isOwn = (comment: string) => comment.startsWith(`# ${part}`);
    const [kept, written] = [saved, text].map((one) =>
      listComments(one).filter((comment) => !isOwn(comment)),
    );
    expect(kept, label).toEqual(written);
  }
}

const listCalls = (text: string) =>
  flattenEntries(listEntries(text)).filter(
    ({ kind, text: line }) => kind === 'statement' && /^call /i.test(line),
  );

const toDesign = (trigger: string, call: string) => `table payments in postgres, key (purchase_id)
steps complete:
  call unlock
${trigger}:
${call.replace(/^/gm, '  ')}
  run complete
`;
const CALL = 'call charge idempotency key :purchase_id';
const UPDATE = "update payments set status = 'unknown'";

/** Writes a branch on the line before it, on a line of its own, and as a block. */
const listLayouts = (keyword: string, steps: readonly string[]) => {
  const opening = keyword === 'else' ? keyword : `${keyword}:`;
  return [
    ` ${opening} ${steps.join('; ')}`,
    `\n  ${opening} ${steps.join('; ')} # ${keyword}, beside`,
    `\n  ${opening}${[`# ${keyword}, inside`, ...steps].map((step) => `\n    ${step}`).join('')}`,
  ];
};

function listGeneratedCalls(): string[] {
  const bodies = [['return'], ['return retry'], ['call unlock', 'return'], ['run complete']];
  const [elses = [], timeouts = []] = PARTS.slice(1).map((keyword) =>
    bodies.flatMap((steps) => listLayouts(keyword, steps)),
  );
  const pairs = elses.flatMap((one) =>
    timeouts.flatMap((other) => [
      [one, other],
      [other, one],
    ]),
  );
  return [
    ...['', ...elses, ...timeouts],
    // Nothing can share a line with a comment or with the last step of a block.
    ...pairs.flatMap(([first = '', second = '']) =>
      first.startsWith('\n') && !second.startsWith('\n') ? [] : first + second,
    ),
  ].map((branches) => `call charge${branches}`);
}

describe('an edit changes only its own part', () => {
  it('of each combination of branches', { tags: 'slow' }, () => {
    for (const call of listGeneratedCalls()) {
      const text = toDesign('on change in payments', call);
      checkEdits(payments, text, listCalls(text)[1]!);
    }
  });

  it.each([
    `${CALL} else return`,
    `${CALL}\n  else return\n  on timeout:\n    # on timeout, why\n    ${UPDATE}\n    return`,
    `${CALL} else\n  ${UPDATE} # else, why\n  return declined\non timeout: return retry`,
    'call charge on timeout:\n  call unlock\n  return retry\nelse return declined',
    'call charge\n  else:\n    return\n  on timeout\n    return',
    'call charge else return else on timeout return retry',
    'CALL charge ELSE RETURN;\nON TIME OUT: CALL unlock; RETURN retry;',
  ])('of %j', (call) => {
    const text = toDesign('on buy', call);
    checkEdits(payments, text, listCalls(text)[1]!);
  });

  it('of each call in the listed designs', { tags: 'slow' }, async () => {
    const calls = globSync('content/problems/*/{accepted,rejected}/*.design').flatMap((file) => {
      const text = readFileSync(file, 'utf8');
      const lines = text.split('\n');
      const isMenuText = !parseFlowDesign(text).usesSql;
      return listCalls(text).flatMap((entry) => {
        const source = lines.slice(entry.line - 1, entry.lastLine).join('\n');
        return isMenuText ? { problem: file.split('/')[2]!, text, entry, source } : [];
      });
    });
    const distinct = uniqBy(calls, ({ source }) => source);
    expect(distinct.length).toBeGreaterThan(30);
    for (const { problem, text, entry } of distinct) checkEdits(await loadBrief(problem), text, entry);
  });
});

/** A step, a branch or anything at the top level, as the parser reads it. A branch has no line. */
interface Node {
  readonly label: string;
  readonly line?: number;
  readonly children: readonly Node[];
}

const POSITIONS_AND_BLOCKS = ['line', 'text', 'statements', 'exit', 'onTimeout'];

function toNode(
  source: { line: number } & Partial<Record<'statements' | 'exit' | 'onTimeout', readonly Statement[]>>,
): Node {
  const { line, statements = [], exit, onTimeout } = source;
  const label = JSON.stringify(source, (key, value) =>
    POSITIONS_AND_BLOCKS.includes(key) ? undefined : value,
  );
  const branches = Object.entries({ else: exit, 'on timeout': onTimeout }).flatMap(([keyword, steps]) =>
    steps ? { label: keyword, children: steps.map(toNode) } : [],
  );
  return { label, line, children: [...statements.map(toNode), ...branches] };
}

function readTree(text: string, label = text): Node[] {
  const { design, errors, usesSql } = parseFlowDesign(text);
  expect({ errors: errors.map(({ message }) => message), usesSql }, label).toEqual({
    errors: [],
    usesSql: false,
  });
  const { components, tables, caches, flows, namedSteps } = design;
  return sortBy([...components, ...tables, ...caches, ...flows, ...namedSteps].map(toNode), ['line']);
}

const flattenNodes = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...flattenNodes(node.children)]);
const outline = (nodes: readonly Node[]): string[] =>
  nodes.flatMap(({ label, children }) => [label, ...outline(children).map((line) => `  ${line}`)]);
const needsSteps = ({ label, line }: Node) => !line || /"verb":"(transaction|if|compensate)"/.test(label);

/** Returns the tree without some nodes, and without the blocks that this leaves empty. */
const prune = (nodes: readonly Node[], removed: readonly Node[], keepsChildren = false): Node[] =>
  nodes.flatMap((node) => {
    if (removed.includes(node)) return keepsChildren ? node.children : [];
    const children = prune(node.children, removed, keepsChildren);
    return children.length === 0 && needsSteps(node) ? [] : { ...node, children };
  });

/** Removes, moves and saves each row of a design. */
function checkRows(text: string): void {
  const tree = readTree(text);
  const entries = listEntries(text);
  for (const row of flattenEntries(entries)) {
    const isInRow = ({ line = 0 }: Node) => line >= row.line && line <= row.lastLine;
    const inRow = flattenNodes(tree).filter(isInRow);
    const own = inRow.slice(0, row.kind === 'branch' ? undefined : 1);
    const describeResult = (action: string, result: string) =>
      `${action} line ${row.line} of\n${text}\ngives\n${result}`;
    expect(own, `line ${row.line} of\n${text}`).not.toEqual([]);

    const removed = removeEntry(text, row);
    const label = describeResult('Removing', removed);
    expect(outline(readTree(removed, label)), label).toEqual(
      outline(prune(tree, own, row.kind === 'transaction')),
    );

    // The space makes the line differ from the row's, so that the row is written anew.
    const saved = replaceEntry(text, row, `${row.text} `);
    expect(outline(readTree(saved)), describeResult('Saving', saved)).toEqual(outline(tree));

    const otherFlow = entries.find(
      (one) => one.kind === 'flow' && (one.lastLine < row.line || one.line > row.line),
    );
    const moves = [
      moveEntry(text, row, 'up'),
      moveEntry(text, row, 'down'),
      row.kind === 'statement' && otherFlow ? moveToFlow(text, row, otherFlow) : undefined,
    ];
    for (const moved of moves.filter((one) => one !== undefined)) {
      const message = describeResult('Moving', moved);
      const after = readTree(moved, message);
      const others = flattenNodes(after)
        .filter((node) => isEqual(outline([node]), outline(own)))
        .map((node) => outline(prune(after, [node])));
      expect(others, message).toContainEqual(outline(prune(tree, own)));
    }
  }
}

const TRANSACTION = `transaction:\n  ${UPDATE}`;
const NESTED_BODIES = [
  TRANSACTION,
  `${TRANSACTION} else return\n  delete from payments\nreturn`,
  'if :purchase_id = 1: return',
  `call unlock\nif :purchase_id = 1:\n  ${TRANSACTION.replace('\n', '\n  ')}\nreturn`,
  `${UPDATE}\n  else return\nreturn retry`,
  'call unlock\n  on timeout:\n    call charge else return\n    return\nreturn',
];
const toBlock = (heading: string, body: string) => `${heading}\n${body.replace(/^/gm, '    ')}`;

/** Lists steps that have a nested block, with its heading in each place where it can be. */
function listNestedSteps(body: string): string[] {
  const calls = [
    ['else', 'on timeout'],
    ['on timeout', 'else'],
  ].flatMap(([keyword = '', other = '']) => {
    const nested = [` ${keyword}`, ` ${keyword}:`, `\n${keyword}:`, `\n  ${keyword}:`].map((one) =>
      toBlock(one, body),
    );
    const plain = listLayouts(other, [UPDATE, 'return']);
    const following = [...plain.slice(1), toBlock(`\n  ${other}:`, body)];
    return [
      ...nested,
      // A branch that is indented further than the one before would be among its steps.
      ...nested.flatMap((one) =>
        following.map((next) => one + (/^\n\w/.test(one) ? next.replaceAll('\n  ', '\n') : next)),
      ),
      ...plain.map((one) => one + nested.at(-1)),
    ];
  });
  const headings = [
    ...[' else', ' else: # why', '\n  else:', ' on ConditionalCheckFailed:'].map((one) => UPDATE + one),
    'insert into payments (:purchase_id) else on (purchase_id) return else',
    'call charge\n  on timeout: return retry else:',
    'if :purchase_id = 2:',
    'compensate:',
  ];
  return [...calls.map((one) => `call charge${one}`), ...headings.map((one) => toBlock(one, body))];
}

const toBusyDesign = (step: string) => toDesign('on change in payments', `delete from payments\n${step}`);

describe('removing, moving or saving a row changes only what the row stands for', () => {
  const checkShapes = (body: string) => {
    for (const step of listNestedSteps(body)) checkRows(toBusyDesign(step));
  };

  it('around a branch that holds a transaction', () => checkShapes(TRANSACTION));

  it.each(NESTED_BODIES.slice(1))('around a branch that holds %j', { tags: 'slow' }, checkShapes);

  it('around plain branches', { tags: 'slow' }, () => {
    for (const call of sampleSweep(listGeneratedCalls(), 40)) checkRows(toBusyDesign(call));
  });

  it('in the listed designs', { tags: 'slow' }, () => {
    const texts = globSync('content/problems/*/{accepted,rejected}/*.design')
      .sort()
      .map((file) => readFileSync(file, 'utf8'))
      .filter((text) => !parseFlowDesign(text).usesSql);
    const [nested, plain] = partition(texts, (text) =>
      flattenEntries(listEntries(text)).some(({ kind }) => kind === 'block' || kind === 'branch'),
    );
    expect(nested).not.toEqual([]);
    for (const text of [...nested, ...sampleSweep(plain, 20)]) checkRows(text);
  });
});

describe('a branch that has a row of its own', () => {
  const texts = listNestedSteps(TRANSACTION).map(toBusyDesign);

  it('is not offered again by the form of its call, whose edits leave it alone', () => {
    const calls = texts.flatMap((text) =>
      listCalls(text).flatMap((entry) => (entry.branches.length > 0 ? { text, entry } : [])),
    );
    expect(calls.length).toBeGreaterThan(10);
    for (const { text, entry } of calls) checkEdits(payments, text, entry);
  });

  it('follows a table that is renamed', () => {
    for (const text of texts)
      expect(replaceEntry(text, listEntries(text)[0]!, 'table sales in postgres, key (purchase_id)')).toBe(
        text.replaceAll('payments', 'sales'),
      );
  });

  const toCall = (...steps: string[]) => toBlock('call charge\n  on timeout:', steps.join('\n'));
  const findRow = (text: string, start: string) =>
    flattenEntries(listEntries(text)).find((row) => row.text.startsWith(start))!;

  it('is entered and left by a step that moves', () => {
    const stages = [
      `send to jobs\n${toCall('if found: return')}`,
      toCall('send to jobs', 'if found: return'),
      toCall('if found: return', 'send to jobs'),
      `${toCall('if found: return')}\nsend to jobs`,
    ].map(toBusyDesign);
    const move = (direction: 'up' | 'down') => (text: string) =>
      moveEntry(text, findRow(text, 'send'), direction);
    expect(stages.slice(0, -1).map(move('down'))).toEqual(stages.slice(1));
    expect(stages.slice(1).map(move('up'))).toEqual(stages.slice(0, -1));
  });

  it('gives up a step to another flow, although the step’s edit merges their rows', () => {
    const text = toBusyDesign(toCall(`${UPDATE} else return`, 'return'));
    expect(moveToFlow(text, findRow(text, 'update'), findRow(text, 'steps'), UPDATE)).toBe(
      toBusyDesign(toCall('return')).replace('  call unlock\n', `$&  ${UPDATE}\n`),
    );
  });
});
