import { judgeDesign } from '@quorum/judge';
import {
  createBrief,
  createStarter,
  listCompletions,
  NOTATION_HELP,
  parseFlowDesign,
  readFlowDesign,
} from '@quorum/judge/notation';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

const { specification, designs } = (await loadJudgedProblem('payments'))!;
const brief = createBrief(specification);
const rightText = designs[0]!.text;
const TABLE = 'table t in postgres, key (purchase_id)';
const INSERT = "insert into t (:purchase_id, status = 'new') on conflict do nothing";
const inFlow = (...statements: string[]) =>
  [TABLE, 'on buy:', ...[INSERT, ...statements].map((line) => `  ${line}`)].join('\n');

describe('mistakes', () => {
  it.each([
    ['an unknown statement', inFlow('selct 1 from t'), 4, 'Did you mean `select`?'],
    [
      'an unknown column',
      inFlow('select staus from t'),
      4,
      '`t` has no column `staus`, because nothing writes one. Did you mean `status`?',
    ],
    ['a string without quotes', inFlow('select 1 from t where status = paid'), 4, "a string `'paid'`"],
    ['an unknown name', inFlow('return :purchase'), 4, 'Did you mean `:purchase_id`?'],
    ['an unknown table', inFlow('delete from orders'), 4, 'There is no table `orders`'],
    ['an unknown reply', inFlow('return success'), 4, 'It can return `ok`, `declined`, `owned`, `retry`'],
    ['an unknown call', inFlow('call chrge'), 4, 'Did you mean `charge`?'],
    ['a misspelled type of store', 'table t in postgress, key (a)', 1, 'Did you mean `postgres`?'],
    ['a misspelled store', 'ledger: postgres\ntable t in leger, key (a)', 2, 'Did you mean `ledger`?'],
    ['an undeclared store', 'table t in db, key (a)', 1, 'such as `db: postgres`'],
    ['an if without a colon', inFlow('if found return ok'), 4, 'Put a colon after the condition'],
    ['a table without a key', 'table t in postgres', 1, 'has no key'],
    [
      'an insert that ignores duplicates silently',
      inFlow('insert into t (:purchase_id)'),
      4,
      'Say what happens if the key is taken',
    ],
    ['a nested exit', inFlow('call charge else call unlock else return'), 4, 'cannot branch'],
    ['a queue without a consumer', inFlow('send to jobs'), 4, 'Nothing receives from `jobs`'],
    ['a stated speed', 'db: postgres, 5 ms', 1, 'Speeds and hit rates come from the catalog'],
    ['an impossible machine', 'db: postgres, 4096 vCPUs', 1, '2 to 128 vCPUs'],
    ['a statement outside a flow', 'return ok', 1, 'Indent it'],
    [
      'caches of each other',
      'cache a of b in redis, ttl 1 s\ncache b of a in redis, ttl 1 s',
      1,
      'must end at a table',
    ],
    ['a name that every object has', 'table constructor in postgres, key (a)', 1, 'is reserved'],
    [
      '200 steps',
      inFlow(...Array(200).fill('call unlock')),
      103,
      'at most 100 statements, and this one has 201',
    ],
    ['deep parentheses', inFlow(`select 1 from t where ${'('.repeat(5000)}`), 4, 'at most 250 words'],
    ['a diagram of arrows', 'users -> shop -> db', 1, 'A design has no arrows'],
  ])('%s gets a specific error', (_, text, line, message) => {
    const { verdict, errors } = judgeDesign(specification, text);
    expect(verdict).toBe('not-judged');
    expect(errors[0]).toEqual({ line, message: expect.stringContaining(message) });
  });

  it.each([
    ['on message in jobs, with lease on :purchase_id:\n  return'],
    ['on message in jobs:\n  lease :purchase_id'],
    ['on message in jobs:\n  send to log\nlog: stream, key (purchase_id)\non message in log:\n  return'],
  ])('a name that only some senders know cannot be a key: %j', (flow) => {
    const text = `on buy:\n  send to jobs\non receipts:\n  send to jobs\n${flow}`;
    expect(readFlowDesign(brief, text).errors).toMatchObject([
      { message: expect.stringContaining("Only some of this flow's messages have `:purchase_id`") },
    ]);
  });

  it('no edit of a right design makes the judge or the completions throw', { tags: 'slow' }, () => {
    const words = rightText.split(/(?<=\s)/);
    const edits = fc.array(
      fc.tuple(fc.nat(words.length - 1), fc.constantFrom('', '\n', '(', ':', ...words)),
      { minLength: 1, maxLength: 3 },
    );
    fc.assert(
      fc.property(edits, fc.nat(rightText.length), (replacements, offset) => {
        const text = replacements.reduce((edited, [index, word]) => edited.with(index, word), words).join('');
        judgeDesign({ ...specification, faults: [] }, text, { effort: 0.05 });
        listCompletions(brief, text, Math.min(offset, text.length));
      }),
      { numRuns: chooseSweepSize({ quick: 60, full: 600 }) },
    );
  });
});

it.each([
  ['else on its own line', 'call charge\n    else call unlock; return'],
  ['a block after else', 'call charge else\n    call unlock\n    return'],
  ['a block after if', 'if not found:\n    return declined'],
  ['capitals, curly quotes and a semicolon', 'SELECT 1 FROM t WHERE status IN (‘new’, "old");'],
])('%s is understood', (_, statement) => {
  expect(readFlowDesign(brief, inFlow(statement)).errors).toEqual([]);
});

it('the starter has no mistakes', () => {
  expect(readFlowDesign(brief, createStarter(brief)).errors).toEqual([]);
});

it.each([
  ['  sel', 'select'],
  ['  select 1 from ', 't'],
  ['  select 1 from t where st', 'status'],
  ['  call charge idempotency key :', ':purchase_id'],
  ['  call ', 'unlock'],
  ['  return ', 'declined'],
  ['db: ', 'postgres'],
  ['on ', 'receipts'],
])('completes %j with %s', (line, label) => {
  const text = `${inFlow()}\n${line}`;
  expect(listCompletions(brief, text, text.length).options.map((option) => option.label)).toContain(label);
});

it.each([
  ['kinesis', { type: 'stream', size: { kinesis: 1 } }],
  ['Kinesis, 4 shards', { type: 'stream', size: { kinesis: 1, partitions: 4 } }],
  ['cloudfront', { type: 'cdn' }],
])('reads the product in `events: %s`', (definition, component) => {
  expect(parseFlowDesign(`events: ${definition}`)).toMatchObject({
    errors: [],
    design: { components: [component] },
  });
});

it('says what to write for a product that the catalog lacks', () => {
  expect(readFlowDesign(brief, 'jobs: RabbitMQ').errors[0]?.message).toContain('Write `queue`');
});

describe('help', () => {
  it('has topics that fit in a chat message, and examples that parse', () => {
    expect(NOTATION_HELP.filter(({ markdown }) => markdown.length > 1800)).toEqual([]);
    for (const { markdown } of [NOTATION_HELP[0]!, NOTATION_HELP[2]!])
      expect(parseFlowDesign(markdown.split('```')[1]!).errors).toEqual([]);
  });

  it('is the reference page', async () => {
    const page = [
      '# Judge notation',
      "<!-- A snapshot test generates this page from the judge's help. Don't edit it by hand. -->",
      'This is the notation in which you answer a problem.',
      ...NOTATION_HELP.flatMap(({ title, markdown }) => [`## ${title}`, markdown]),
    ];
    await expect(`${page.join('\n\n')}\n`).toMatchFileSnapshot('../../../docs/reference/judge-notation.md');
  });
});
