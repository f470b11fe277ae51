/** Whatever a call's `else` and `on timeout` look like, an edit in the menus changes only the part that it names. */
import { globSync, readFileSync } from 'node:fs';
import {
  type Entry,
  type FormContext,
  flattenEntries,
  LineForm,
  listEntries,
  replaceEntry,
} from '@quorum/judge/forms';
import {
  createBrief,
  flattenStatements,
  formatFlowDesign,
  parseFlowDesign,
  readFlowDesign,
} from '@quorum/judge/notation';
import { mapValues, uniqBy } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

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
  const own = [call, ...(call.exit ?? []), ...(call.onTimeout ?? [])];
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
  const { line } = entry;
  const before = readMeaning(text, line);
  expect(replaceEntry(text, entry, entry.text)).toBe(text);
  const form = new LineForm({ brief, design: readFlowDesign(brief, text).design, line }, entry.text);
  expect(form.isValid, entry.text).toBe(true);
  const key = `${listEntries(text).findLast((flow) => flow.line < line)?.text} ${entry.text}`;
  const edits = editsByLine.get(key) ?? listEdits(form);
  // In further layouts of a line, one edit of each kind is enough.
  editsByLine.set(
    key,
    uniqBy(edits, ({ part, isWhole, result = '' }) => `${part} ${isWhole} ${result.split(';').length}`),
  );
  // Each branch can be added if it is missing, or else removed, and in one way only.
  expect(edits.flatMap(({ part, isWhole }) => (isWhole ? part : [])).sort(), entry.text).toEqual(
    PARTS.slice(1),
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
