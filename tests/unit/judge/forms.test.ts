import { readdirSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import {
  addDeclaration,
  addMissingConsumers,
  addSteps,
  draftPatterns,
  draftSteps,
  type Entry,
  findLineForStep,
  flattenEntries,
  formatPhrases,
  isComplete,
  LineForm,
  listEntries,
  moveEntry,
  moveToFlow,
  removeEntry,
  replaceEntry,
  splitIntoPhrases,
  wrapInTransaction,
} from '@quorum/judge/forms';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { requireDefined } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const payments = (await loadJudgedProblem('payments'))!.specification;
const brief = createBrief(payments);
const DESIGN = `db: postgres # the main store
table orders in db, key (purchase_id)

on buy:
  insert into orders (:purchase_id, status = 'new') on conflict do nothing
  call charge else
    # Nothing was taken.
    call unlock
    return
  return ok

on receipts:
  # To do.
`;

const find = (text: string, start: string): Entry =>
  requireDefined(
    flattenEntries(listEntries(text)).find((entry) => entry.text.startsWith(start)),
    start,
  );
const createContext = (line: number) => ({ brief, design: readFlowDesign(brief, DESIGN).design, line });
const createForm = (line: string) => new LineForm(createContext(6), line);

describe('forms', () => {
  it('can show every line of every accepted design', { tags: 'slow' }, () => {
    const files = readdirSync('content/problems', { recursive: true, encoding: 'utf8' }).filter((file) =>
      /accepted.*\.design$/.test(file),
    );
    const entries = files.flatMap((file) =>
      flattenEntries(listEntries(readFileSync(`content/problems/${file}`, 'utf8'))),
    );
    const lines = new Set(entries.flatMap(({ kind, text }) => (kind === 'transaction' ? [] : text)));
    expect(lines.size).toBeGreaterThan(300);
    const normalize = (line: string) => line.toLowerCase().replace(/[ ,]/g, '');
    // `CASE` is SQL, which the menus don't offer.
    for (const line of [...lines].filter((one) => !one.includes('case when'))) {
      const phrases = splitIntoPhrases(line);
      expect([normalize(formatPhrases(phrases)), isComplete(phrases)]).toEqual([normalize(line), true]);
    }
  });

  it.each([
    'db: postgres, 8 vCPUs',
    'table orders in db, key (purchase_id)',
    'on change in orders, batch 5 s:',
    "update orders set status = 'done' where purchase_id = :purchase_id else return",
    'if not found: call unlock; return',
    'compensate: call unlock',
  ])('offers only choices that lead to a line that parses, for `%s`', (line) => {
    const form = createForm(line);
    const results = [
      ...form
        .listFields()
        .flatMap(({ options }, index) =>
          options.map((option) => form.replace(index, option) ?? `${index}: ${option.text}`),
        ),
      ...[...form.listAdditions(), ...form.listRemovals()].map(({ result }) => result),
    ];
    expect(results.filter((result) => !isComplete(splitIntoPhrases(result)))).toEqual([]);
  });

  it('keeps the rest of a line when a choice needs more words or fewer', () => {
    const form = createForm("insert into orders (:purchase_id, status = 'new') on conflict do nothing");
    expect(form.replace(4, { text: 'book', slot: 'a column' })).toBe(
      "insert into orders (book = :book, status = 'new') on conflict do nothing",
    );
    expect(form.replace(6, { text: ':book', slot: 'a :name' })).toBe(
      'insert into orders (:purchase_id, :book) on conflict do nothing',
    );
  });

  it('names parts in plain words, and offers no fragment of a clause', () => {
    const table = createForm('table orders in db, key (purchase_id), index (reader)');
    expect(table.listRemovals()).toMatchObject([{ title: 'Index', code: 'index (reader)' }]);
    expect(table.listAdditions().slice(0, 2)).toMatchObject([
      { title: 'Key column', after: 'purchase_id' },
      { title: 'Index column', after: 'reader' },
    ]);
    expect(
      createForm('on buy:')
        .listAdditions()
        .filter(({ description }) => !description),
    ).toEqual([]);
  });

  it('makes a unit agree with its number', () => {
    expect(createForm('worker: service, 1 instance').replace(4, { text: '30', slot: 'a number' })).toBe(
      'worker: service, 30 instances',
    );
  });

  it('offers no constant as an idempotency key', () => {
    const key = createForm('call charge idempotency key :book').listFields().at(-1);
    expect(key?.options.map(({ text }) => text).sort()).toEqual([
      '(',
      ':book',
      ':purchase_id',
      ':reader',
      'uuid ( )',
    ]);
  });

  it.each([', ttl 90 days', ' TTL 90 days'])('expires the rows of a table that ends with `%s`', (ending) => {
    const { design, errors } = readFlowDesign(brief, DESIGN.replace('key (purchase_id)', `$&${ending}`));
    expect(errors).toEqual([]);
    expect(JSON.stringify(design.flows)).toContain(`"ttlSeconds":${90 * 86_400}`);
  });

  it('names the reply of a new exit, wherever it goes, and of no other', () => {
    const listResults = (line: string) =>
      createForm(line)
        .listAdditions()
        .map(({ result }) => result);
    expect(listResults('call charge else return')).toContain(
      'call charge else return on timeout: return retry',
    );
    expect(listResults('call charge on timeout: return')).toContain(
      'call charge else return declined on timeout: return',
    );
  });

  it('offers an exit below a transaction', () => {
    const { design } = readFlowDesign(brief, wrapInTransaction(DESIGN, find(DESIGN, 'insert')));
    expect(new LineForm({ brief, design, line: 7 }, 'call charge').listAdditions()).toContainEqual(
      expect.objectContaining({ code: 'else return declined' }),
    );
  });

  it('adds and removes the steps of an exit', () => {
    expect(
      createForm('call unlock else return')
        .listAdditions()
        .map(({ result }) => result),
    ).toContain('call unlock else call charge; return');
    expect(
      createForm('call unlock else call charge; return')
        .listRemovals()
        .map(({ result }) => result),
    ).toEqual(['call unlock', 'call unlock else return']);
  });
});

describe('edits', () => {
  it('renames a component or a table everywhere, and keeps comments', () => {
    expect(replaceEntry(DESIGN, find(DESIGN, 'db'), 'main: postgres')).toBe(DESIGN.replaceAll('db', 'main'));
    expect(replaceEntry(DESIGN, find(DESIGN, 'table'), 'table sales in db, key (purchase_id)')).toBe(
      DESIGN.replaceAll('orders', 'sales'),
    );
  });

  it('treats a statement and the block of its exit as one line', () => {
    const entry = find(DESIGN, 'call charge');
    expect(entry.text).toBe('call charge else call unlock; return');
    expect(replaceEntry(DESIGN, entry, 'call charge')).toContain('  call charge\n  return ok');
    expect(replaceEntry(DESIGN, entry, 'call charge else call unlock; return retry')).toBe(
      DESIGN.replace('    return\n', '    return retry\n'),
    );
  });

  it('moves statements into and out of a transaction, which goes once it is empty', () => {
    const wrapped = wrapInTransaction(DESIGN, find(DESIGN, 'insert'));
    const entered = moveEntry(wrapped, find(wrapped, 'call charge'), 'up') ?? '';
    expect(find(entered, 'transaction').children).toHaveLength(2);
    expect(moveEntry(entered, find(entered, 'call charge'), 'down')).toBe(wrapped);
    expect(moveEntry(wrapped, find(wrapped, 'insert'), 'up')).toBe(DESIGN);
    expect(removeEntry(wrapped, find(wrapped, 'transaction'))).toBe(DESIGN);
    expect(moveEntry(DESIGN, find(DESIGN, 'insert'), 'up')).toBeUndefined();
  });

  it('adds a step before the reply, and moves one to another flow', () => {
    expect(addSteps(DESIGN, find(DESIGN, 'on buy'), ['send to jobs'])).toContain(
      '  send to jobs\n  return ok',
    );
    expect(moveToFlow(DESIGN, find(DESIGN, 'return ok'), find(DESIGN, 'on receipts'))).toContain(
      '    return\n\non receipts:\n  # To do.\n  return ok',
    );
  });
});

it('adds the work of an outbox before the step that marks it as done, but a return after it', () => {
  const done = "  update orders set status = 'done' where purchase_id = :purchase_id\n";
  const text = `on change in orders where status = 'pending':\n${done}`;
  expect(addSteps(text, find(text, 'on change'), ['call charge'])).toContain(`  call charge\n${done}`);
  expect(addSteps(text, find(text, 'on change'), ['return'])).toContain(`${done}  return`);
});

describe('drafts', () => {
  const flow = find(DESIGN, 'on buy');
  const context = createContext(findLineForStep(DESIGN, flow));

  it('have no mistakes, except that a new queue has no consumer yet', () => {
    const mistaken = draftSteps(context).filter(
      ({ line }) => readFlowDesign(brief, addSteps(DESIGN, flow, [line])).errors.length > 0,
    );
    expect(mistaken.map(({ line }) => line)).toEqual(['send to jobs']);
  });

  it('have patterns that are valid, but are not an answer', () => {
    const empty = 'table orders in postgres, key (purchase_id)\non buy:\non receipts:\n';
    const patterns = draftPatterns({ brief, design: readFlowDesign(brief, empty).design, line: 3 });
    expect(patterns).toHaveLength(4);
    for (const { steps, flow: added } of patterns) {
      const text = addSteps(empty, find(empty, 'on buy'), steps);
      expect(judgeDesign(payments, added ? addDeclaration(text, added) : text)).toMatchObject({
        verdict: 'rejected',
        errors: [],
      });
    }
  });

  it('offer a sweeper for a table with holds, and a fenced write under a lease', () => {
    const text = `table orders in postgres, key (purchase_id)
on buy, with lease on :reader:
  insert into orders (:purchase_id, status = 'held', expires = now + 1 min) on conflict do nothing
on receipts:
`;
    const patterns = draftPatterns({ brief, design: readFlowDesign(brief, text).design, line: 4 }).slice(4);
    expect(patterns.map(({ title }) => title)).toEqual(['Sweeper of expired holds', 'Fenced write']);
    for (const { steps, flow: added } of patterns) {
      const edited = addSteps(text, find(text, 'on buy'), steps);
      expect(readFlowDesign(brief, added ? addDeclaration(edited, added) : edited).errors).toEqual([]);
    }
  });
});

it('adds one flow to receive from a new queue', () => {
  const step = 'send to jobs';
  const text = addMissingConsumers(addSteps(DESIGN, find(DESIGN, 'on buy'), [step]), step);
  expect(readFlowDesign(brief, text).errors).toEqual([]);
  expect(addMissingConsumers(text, step)).toBe(text);
});

it('records a row at the step that writes it, and only there', () => {
  const text = readFileSync('content/problems/payments/rejected/3-save-then-send.design', 'utf8');
  const changing = judgeDesign(payments, text).counterexample.filter(({ changes }) => changes);
  expect(changing).toMatchObject([
    { event: { label: 'insert payments' }, changes: [{ table: 'payments', row: { status: 'pending' } }] },
  ]);
});
